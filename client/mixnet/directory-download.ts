/** Downloads the documents that describe the network from the first of several nym-api URLs that responds. */
import { describeFetchError } from './fetch-errors.js'

export interface SkimmedNode {
  readonly node_id: number
  readonly ed25519_identity_pubkey: string
  readonly ip_addresses: readonly string[]
  readonly mix_port: number
  readonly x25519_sphinx_pubkey: string
  readonly entry: {
    readonly hostname: string | null
    readonly ws_port: number
    readonly wss_port: number | null
  } | null
  readonly performance: string
}

interface NodeList {
  readonly metadata: { readonly absolute_epoch_id: number; readonly rotation_id: number }
  readonly nodes: { readonly pagination: object; readonly data: readonly SkimmedNode[] }
}

export interface NymApiDocuments {
  readonly rotation: {
    readonly key_rotation_state: { validity_epochs: number; initial_epoch_id: number }
    readonly current_absolute_epoch_id: number
    readonly current_epoch_start: string
    readonly epoch_duration: { readonly secs: number; readonly nanos: number }
  }
  readonly rewarded: { readonly epoch_id: number } & {
    readonly [layer in `layer${1 | 2 | 3}`]?: readonly number[]
  }
  readonly mixes: NodeList
  readonly gateways: NodeList
}

/** The paths of the documents, relative to a base URL. */
const paths: Readonly<Record<keyof NymApiDocuments, string>> = {
  rotation: 'v1/epoch/key-rotation-info',
  rewarded: 'v1/nym-nodes/rewarded-set',
  mixes: 'v2/unstable/nym-nodes/skimmed/mixnodes/active',
  gateways: 'v2/unstable/nym-nodes/skimmed/entry-gateways',
}
const documentNames = Object.keys(paths) as (keyof NymApiDocuments)[]

const answerMsMaxDefault = 15_000
/** The time without any response after which the next URL is tried in parallel, as in RFC 8305. */
const headStartMs = 2_000

export interface DirectorySource {
  /** The base URLs of nym-api, tried in this order. */
  readonly apiUrls: readonly string[]
  readonly fetch: typeof globalThis.fetch
  /** The timeout for the download from one URL, in milliseconds. */
  readonly answerMsMax?: number
}

export interface DirectoryDownload {
  readonly documents: NymApiDocuments
  /** The URL that has responded. */
  readonly apiUrl: string
  /** The time of the download by the wall clock, which keeps running while the machine sleeps. */
  readonly atMs: number
}

/** No nym-api URL returned usable documents. The message lists the failure of each URL. */
export class DirectoryError extends Error {
  override readonly name = 'DirectoryError'
}

/** Returns the name of the document that a URL asks for, if any. */
export function documentNameAt(url: string): keyof NymApiDocuments | undefined {
  return documentNames.find((name) => new URL(url).pathname.endsWith(`/${paths[name]}`))
}

/**
 * Downloads the documents.
 * @param onBytes Called with the transferred size of each document.
 * @throws DirectoryError
 */
export async function downloadDirectory(
  { apiUrls, fetch, answerMsMax = answerMsMaxDefault }: DirectorySource,
  onBytes: (bytes: number) => void,
): Promise<DirectoryDownload> {
  const controllers: AbortController[] = []
  let isDone = false
  const attempt = async (apiUrl: string, startNext: () => void): Promise<DirectoryDownload> => {
    if (isDone) throw new Error('another URL has responded')
    const controller = new AbortController()
    controllers.push(controller)
    const timeout = setTimeout(
      () => controller.abort(new DOMException('The download timed out.', 'TimeoutError')),
      answerMsMax,
    )
    const headStart = setTimeout(startNext, headStartMs)
    const get = async (url: string): Promise<Response> => {
      // Bypass the caches of browsers and proxies, which could return an outdated list of gateways.
      const response = await fetch(url, { signal: controller.signal, cache: 'no-store' })
      // A second download would only slow this one down.
      clearTimeout(headStart)
      return response
    }
    try {
      return { documents: await downloadDocuments(apiUrl, get, onBytes), apiUrl, atMs: Date.now() }
    } catch (error) {
      startNext()
      throw new Error(`${apiUrl}: ${describeFetchError(error)}`)
    } finally {
      clearTimeout(timeout)
      clearTimeout(headStart)
    }
  }
  const attempts: Promise<DirectoryDownload>[] = []
  let turn = Promise.resolve()
  for (const apiUrl of apiUrls) {
    const ownTurn = turn
    turn = new Promise((startNext) => attempts.push(ownTurn.then(() => attempt(apiUrl, startNext))))
  }
  try {
    return await Promise.any(attempts)
  } catch (error) {
    const problems = (error as AggregateError).errors.map(({ message }: Error) => message)
    throw new DirectoryError(`nym-api does not answer (${problems.join('; ')})`)
  } finally {
    isDone = true
    for (const controller of controllers) controller.abort()
  }
}

async function downloadDocuments(
  apiUrl: string,
  get: (url: string) => Promise<Response>,
  onBytes: (bytes: number) => void,
): Promise<NymApiDocuments> {
  const base = apiUrl.replace(/\/*$/, '/')
  const entries = await Promise.all(
    documentNames.map(async (name) => {
      const response = await get(`${base}${paths[name]}`)
      if (!response.ok) {
        throw new Error(
          `${paths[name]} gives status ${response.status}${missingApiSuffixHint(base)}`,
        )
      }
      const text = await response.text()
      onBytes(await transferredBytesOf(response, text))
      return [name, parseJsonResponse(text, base)] as const
    }),
  )
  const documents = Object.fromEntries(entries) as unknown as NymApiDocuments
  checkDocumentsAreConsistent(documents)
  return documents
}

/**
 * Returns the size of a response on the wire. nym-api states no length when it compresses, so that size is estimated
 * with gzip. A page cannot read `content-encoding` from another origin.
 */
async function transferredBytesOf({ headers, type }: Response, text: string): Promise<number> {
  const stated = Number(headers.get('content-length'))
  if (stated > 0) return stated
  const isCompressed = type === 'cors' || headers.has('content-encoding')
  if (!isCompressed || typeof CompressionStream === 'undefined') return text.length
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))
  return (await new Response(compressed).arrayBuffer()).byteLength
}

/**
 * Checks that the documents come from a nym-api and name the same epoch. The Nym client refuses a topology that mixes
 * epochs.
 * @throws Error
 */
function checkDocumentsAreConsistent({
  rotation,
  rewarded,
  mixes,
  gateways,
}: NymApiDocuments): void {
  const epoch = rewarded?.epoch_id
  if (!Number.isInteger(epoch) || typeof rotation?.current_epoch_start !== 'string') {
    throw new Error('its answer is not that of a nym-api')
  }
  for (const { metadata, nodes } of [mixes, gateways]) {
    if (!Array.isArray(nodes?.data)) throw new Error('its answer is not that of a nym-api')
    if (metadata?.absolute_epoch_id !== epoch) throw new Error('its epoch is just changing')
  }
}

/** Parses a response as JSON. A web site that is not a nym-api may answer every path with an HTML page. */
function parseJsonResponse(text: string, base: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error(`its answer is not that of a nym-api${missingApiSuffixHint(base)}`)
  }
}

/** Returns a hint for the most common mistake in a base URL: the missing `/api` at its end. */
function missingApiSuffixHint(base: string): string {
  return new URL(base).pathname.endsWith('/api/') ? '' : '; such an address mostly ends with /api'
}
