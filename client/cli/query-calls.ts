/** Lets `lookup`, `resolve` and `verify` ask the home's federation, or any other one without a home. */
import { equalBytes } from '../../proto/basics/bytes.js'
import { formatInvite, normalizeName, parseEnteredInvite, parseInvite } from '../library/helpers.js'
import { defaultHome, hasHome, parseStoredMixnet } from '../library/home.js'
import { UsageError } from '../rpc/failures.js'
import { reportProgressToCaller } from '../rpc/server/current-caller.js'
import type { ParametersOf, ResultOf } from '../rpc/server/methods.js'
import { queryRequests } from '../rpc/server/query-requests.js'
import type { CommandContext } from './command-context.js'
import { withHomeCalls } from './home-calls.js'
import { fetchInviteWithNotice, parseInviteUrl } from './invite-site.js'
import { pinSiteFederation } from './known-sites.js'
import { mergeMixnetConfiguration } from './mixnet.js'
import { readHomeSettings } from './open-home.js'

export interface QueryCalls {
  readonly connectMs: number
  ask<Name extends 'lookup' | 'resolve' | 'verify'>(
    method: Name,
    params: ParametersOf<Name>,
  ): Promise<ResultOf<Name>>
}

export interface QueryTarget {
  readonly name: string
  /** An invite or a web site. Undefined stands for the home's federation. */
  readonly federation: string | undefined
}

/** Parses `shop` or `shop@community.example`. @throws UsageError, ClientError `invalid-name` */
export function parseQueryTarget(input: string, invite: string | undefined): QueryTarget {
  const [, name, site] = /^\s*(@?[^@]+)@([^@]+)$/.exec(input) ?? []
  if (!name || !site || !parseInviteUrl(site))
    return { name: normalizeName(input), federation: invite }
  if (invite !== undefined) throw new UsageError('Give NAME@SITE or --invite, not both.')
  return { name: normalizeName(name), federation: site }
}

export async function withQueryCalls<T>(
  context: CommandContext,
  federation: QueryTarget['federation'],
  work: (calls: QueryCalls) => Promise<T>,
): Promise<T> {
  const withHome = (): Promise<T> =>
    withHomeCalls(context, { isNameless: true, uses: 'names' }, work)
  if (federation === undefined) return withHome()
  const { options, feedback, signal } = context
  const stored = hasHome(options.home) ? await readHomeSettings(context) : undefined
  const mixnet = mergeMixnetConfiguration(
    options,
    stored?.mixnet ? parseStoredMixnet(stored.mixnet) : undefined,
  )
  const site = parseInviteUrl(federation)
  const invite = site ? await fetchInviteWithNotice(context, site) : parseEnteredInvite(federation)
  const { federationId } = invite
  const isOwn = stored?.invite && equalBytes(parseInvite(stored.invite).federationId, federationId)
  if (site && stored)
    pinSiteFederation(options.home ?? defaultHome(), site, isOwn ? { federationId } : invite)
  // The home remembers keys and records, and decides about recoveries itself.
  if (isOwn) return withHome()
  if (mixnet.kind === 'nym-client' && stored && 'holder' in stored)
    throw new UsageError('A nym-client serves one program at a time, and this home is using it.')
  const { openNames } = await import('../library/names.js')
  const startedMs = performance.now()
  feedback.doing('Connecting to the mixnet')
  const rookery = await openNames({
    invite: formatInvite(invite),
    mixnet,
    signal,
    timeoutMs: options.timeoutMs,
    onEvent: (event) => reportProgressToCaller(feedback, event),
  }).finally(() => feedback.done())
  try {
    return await work({
      connectMs: performance.now() - startedMs,
      async ask(method, params) {
        const call = { signal, tell: feedback.tell }
        const answer = await queryRequests[method].answer(params, { rookery }, call)
        return answer as ResultOf<typeof method>
      },
    })
  } finally {
    feedback.done()
    await rookery.close()
  }
}
