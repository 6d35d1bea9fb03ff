/**
 * Fetches an invite from a web site, so that a community can be joined by a name that is easy to say:
 * `community.example` publishes its invite in a small file.
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { normalizePastedText } from '../../proto/basics/pasted-text.js'
import { iterateStreamChunks } from '../../proto/basics/stream-chunks.js'
import {
  ClientError,
  describeFetchError,
  type FederationInvite,
  inviteFilePath,
  parseEnteredInvite,
  RefusedError,
} from '../library/helpers.js'
import { FileError } from '../platform/files/errors.js'
import { readStreamToEnd } from '../platform/files/read-bytes.js'
import { decodeTextStrictly } from '../platform/files/text-encoding.js'
import { UsageError } from '../rpc/failures.js'
import type { CommandContext } from './command-context.js'
import { sitePageBytesMax, siteRedirectsMax, siteTimeoutMsMax } from './limits.js'

/**
 * Returns the URL to fetch the invite from, if the input is the address of a web site.
 * @returns Undefined for any other input, such as an invite itself.
 * @throws UsageError for an insecure address, whose answer could be forged on the way
 */
export function parseInviteUrl(text: string): URL | undefined {
  const plain = text.normalize('NFKC').replace(/^[\s"'`<‹«“„]+|[\s"'`>›»”“.,]+$/gu, '')
  if (/rookery:/i.test(normalizePastedText(text)) || /\s/.test(plain)) return undefined
  const hasScheme = /^https?:\/\//i.test(plain)
  const host = /^([^/:@]+|\[[\da-f:]+\])(:\d+)?(\/|$)/i.exec(plain)?.[1]
  const isHost = host !== undefined && (/[^.]\.[^.]/.test(host) || isLoopback(host))
  if (!hasScheme && !isHost) return undefined
  const whole = hasScheme ? plain : `${isLoopback(host ?? '') ? 'http' : 'https'}://${plain}`
  if (!URL.canParse(whole)) return undefined
  const url = new URL(whole)
  if (url.pathname === '/') url.pathname = inviteFilePath
  return requireSecureUrl(url)
}

/**
 * Returns the URL if it uses https, or http on loopback.
 * @throws UsageError otherwise
 */
function requireSecureUrl(url: URL): URL {
  if (url.protocol === 'https:') return url
  if (url.protocol === 'http:' && isLoopback(url.hostname)) return url
  throw new UsageError(
    `${url.origin} is not secure: an attacker could replace the invite. Ask for the https:// address.`,
  )
}

export interface FetchOptions {
  readonly fetch: typeof globalThis.fetch
  readonly signal: AbortSignal
}

/**
 * Downloads an invite, following redirects.
 * @throws UsageError that names the address and the problem
 */
export async function fetchInvite(address: URL, options: FetchOptions): Promise<FederationInvite> {
  let url = address
  for (let redirects = 0; redirects <= siteRedirectsMax; redirects++) {
    try {
      const answer = await fetchWithoutRedirecting(url, options)
      if ('invite' in answer) return answer.invite
      url = resolveSameProtocolRedirect(answer.next, url)
    } catch (error) {
      if (error instanceof UsageError) throw error
      const reason = error instanceof FileError ? error.message : `${describeFetchError(error)}.`
      throw new UsageError(`Could not get an invite from ${url.href}: ${reason}`)
    }
  }
  throw new UsageError(`${address.href} redirects too many times.`)
}

type Answer = { readonly invite: FederationInvite } | { readonly next: string }

async function fetchWithoutRedirecting(url: URL, { fetch, signal }: FetchOptions): Promise<Answer> {
  const headers = { accept: 'text/plain, text/html;q=0.5' }
  const {
    status,
    headers: responseHeaders,
    body,
  } = await fetch(url, { redirect: 'manual', signal, headers })
  const next = responseHeaders.get('location')
  if (status === 200 && body !== null) return { invite: await readInviteFromBody(body, url) }
  await body?.cancel()
  if (status >= 300 && status < 400 && next !== null) return { next }
  throw new UsageError(
    `Could not get an invite from ${url.href}: HTTP status ${status}. Ask the community for its full invite, which begins with rookery:`,
  )
}

/**
 * Resolves the target of a redirect. It must keep the protocol, so that https is never downgraded.
 * @throws UsageError
 */
function resolveSameProtocolRedirect(next: string, from: URL): URL {
  const url = URL.canParse(next, from) ? new URL(next, from) : undefined
  if (url?.protocol === from.protocol) return requireSecureUrl(url)
  throw new UsageError(`${from.href} redirects to ${next}, which is not allowed for invites.`)
}

/** Reads the invite from a response body, which is either a plain invite file or a page that contains an invite. */
async function readInviteFromBody(
  body: ReadableStream<Uint8Array>,
  { href }: URL,
): Promise<FederationInvite> {
  const what = `The content of ${href}`
  const page = await readStreamToEnd(iterateStreamChunks(body), {
    what,
    bytesMax: sitePageBytesMax,
  })
  try {
    return parseEnteredInvite(decodeTextStrictly(page, what))
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw new UsageError(`${href} has no valid invite. ${error.message}`)
  }
}

/** Downloads an invite for a command, and tells the user what the site learns. */
export async function fetchInviteWithNotice(
  context: CommandContext,
  address: URL,
): Promise<FederationInvite> {
  const { feedback, signal, options } = context
  feedback.doing(`Getting the invite from ${address.host}`)
  const timeout = AbortSignal.timeout(Math.min(siteTimeoutMsMax, options.timeoutMs))
  try {
    const fetchOptions = { fetch, signal: AbortSignal.any([signal, timeout]) }
    const invite = await fetchInvite(address, fetchOptions)
    feedback.show(
      `${address.host} has an invite for federation ${bytesToHex(invite.federationId)}.`,
    )
    feedback.show(
      'That website can see who gets the invite, by your network address. An invite that begins with rookery: is more private.',
    )
    return invite
  } catch (error) {
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    throw error
  } finally {
    feedback.done()
  }
}
