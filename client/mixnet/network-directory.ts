/**
 * Downloads the network's topology from the first nym-api that responds. It does so on a timer, once for all Nym
 * clients of a stream: a download for each new client would reveal to nym-api when we send to a contact.
 */
import { describeFetchError } from './fetch-errors.js'
import {
  directoryCheckMsMax,
  directoryDownloadMsMin,
  directoryRefreshSoonAgeMs,
} from './settings.js'

export interface NetworkDirectoryDeps {
  /** The base URLs of nym-api, tried in this order. */
  readonly apiUrls: readonly string[]
  readonly fetch: typeof globalThis.fetch
  /** The timeout for the download from one URL, in milliseconds. */
  readonly answerMsMax?: number
  /** Called after each successful download. */
  readonly onRefreshed?: (directory: NetworkDirectory) => void
}

/** A gateway as nym-api lists it. */
export interface ListedGateway {
  readonly identity: string
  /** The URL of the gateway's websocket without TLS. */
  readonly url: string
  /** The URL of the gateway's websocket with TLS, if it offers one. */
  readonly tlsUrl: string | undefined
  /** The share of the last day's test packets that the gateway forwarded, from 0 to 1. */
  readonly performance: number
}

/**
 * The schedule by which the mixes rotate their keys: every `lengthMs`, counted from `startMs` (milliseconds since
 * 1970).
 */
export interface KeyRotations {
  readonly startMs: number
  readonly lengthMs: number
  readonly epochMs: number
}

interface SkimmedNode {
  readonly node_id: number
  readonly ed25519_identity_pubkey: string
  readonly ip_addresses: readonly string[]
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

interface NymApiDocuments {
  readonly rotation: {
    readonly key_rotation_state: { validity_epochs: number; initial_epoch_id: number }
    readonly current_absolute_epoch_id: number
    readonly current_epoch_start: string
    readonly epoch_duration: { readonly secs: number; readonly nanos: number }
  }
  readonly rewarded: { readonly epoch_id: number }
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
/**
 * The number of downloads per epoch. A node must learn of new gateways quickly. A user's copy may be older, since mixes
 * accept their previous key for one more epoch.
 */
const downloadsPerEpoch = { node: 12, user: 4 }

/** No nym-api URL returned usable documents. The message lists the failure of each URL. */
export class DirectoryError extends Error {
  override readonly name = 'DirectoryError'
}

export class NetworkDirectory {
  readonly #deps: NetworkDirectoryDeps
  /** The keys of the gateways in the newest download. */
  #listed: ReadonlySet<string> = new Set()
  #documents: NymApiDocuments | undefined
  #downloadedAtMs = Number.NEGATIVE_INFINITY
  #loading: Promise<NymApiDocuments> | undefined
  #receivedBytes = 0
  #periodMs = Number.POSITIVE_INFINITY

  constructor(deps: NetworkDirectoryDeps) {
    this.#deps = deps
  }

  /**
   * Downloads the documents now.
   * @throws DirectoryError if no URL responds, even if older documents are available
   */
  async refresh(): Promise<void> {
    await this.#startOrJoinDownload()
  }

  /** The total size of all downloads. The compressed size counts where the server has stated it. */
  get receivedBytes(): number {
    return this.#receivedBytes
  }

  /** Downloads the documents regularly, for as long as this thread lives. */
  startPeriodicRefresh({ isUser }: { readonly isUser: boolean }): void {
    const epochMs = this.rotations?.epochMs ?? 3_600_000
    const periodMs = Math.max(
      directoryDownloadMsMin,
      epochMs / downloadsPerEpoch[isUser ? 'user' : 'node'],
    )
    this.#periodMs = periodMs
    const checkMs = Math.min(directoryCheckMsMax, periodMs)
    setInterval(() => {
      // A failure is ignored. Mixes keep their keys for a day, and gateways keep their addresses, so the old documents
      // still work.
      if (this.#ageMs >= periodMs - checkMs) this.#startOrJoinDownload().catch(() => {})
    }, checkMs)
  }

  /** Starts a download in the background, unless one has just finished. */
  refreshInBackgroundIfDue(): void {
    if (this.#ageMs > directoryRefreshSoonAgeMs) this.#startOrJoinDownload().catch(() => {})
  }

  /** Returns a gateway as it was last listed. Undefined if it is unknown, or before the first download. */
  lastListingOfGateway(identity: string): ListedGateway | undefined {
    return this.gateways().find((one) => one.identity === identity)
  }

  gateways(): readonly ListedGateway[] {
    return (this.#documents?.gateways.nodes.data ?? []).flatMap(
      (node) => toListedGateway(node) ?? [],
    )
  }

  /**
   * Whether the newest download lists a gateway, so that newly started clients can find it. A gateway that has just
   * left the list still appears in `gateways`. An empty list proves nothing, so the result is then true.
   */
  isGatewayListedNow(identity: string): boolean {
    return this.#listed.size === 0 || this.#listed.has(identity)
  }

  get rotations(): KeyRotations | undefined {
    return this.#documents && toKeyRotationSchedule(this.#documents.rotation)
  }

  /**
   * Replaces the Nym client's `fetch`, and serves the documents from this cache. The client itself would use only one
   * URL, and give up on it for minutes after a failure.
   */
  readonly fetch = async (input: RequestInfo | URL, init?: RequestInit): Promise<Response> => {
    const url = input instanceof Request ? input.url : String(input)
    const name = documentNames.find((one) => new URL(url).pathname.endsWith(`/${paths[one]}`))
    if (name === undefined) return this.#deps.fetch(input, init)
    const documents = await this.#getOrDownloadDocuments()
    const response = new Response(JSON.stringify(documents[name]), {
      headers: { 'content-type': 'application/json' },
    })
    // The Nym client reads `url`, which is empty in a constructed Response.
    return Object.defineProperty(response, 'url', { value: url })
  }

  /**
   * Returns the cached documents. Downloads them only if the timer has missed its turns, as after sleep.
   * @throws DirectoryError if no download has ever succeeded
   */
  async #getOrDownloadDocuments(): Promise<NymApiDocuments> {
    const known = this.#documents
    if (known === undefined) return this.#startOrJoinDownload()
    return this.#ageMs < 2 * this.#periodMs ? known : this.#startOrJoinDownload().catch(() => known)
  }

  /** The age of the documents by the wall clock, which keeps running while the machine sleeps. */
  get #ageMs(): number {
    return Math.abs(Date.now() - this.#downloadedAtMs)
  }

  #startOrJoinDownload(): Promise<NymApiDocuments> {
    this.#loading ??= this.#downloadFromAnyApi().finally(() => {
      this.#loading = undefined
    })
    return this.#loading
  }

  async #downloadFromAnyApi(): Promise<NymApiDocuments> {
    const problems: string[] = []
    for (const apiUrl of this.#deps.apiUrls) {
      try {
        const documents = await this.#downloadFrom(apiUrl)
        this.#listed = new Set(
          documents.gateways.nodes.data.map((node) => node.ed25519_identity_pubkey),
        )
        this.#documents = withAbsentGateways(documents, this.#documents)
        this.#downloadedAtMs = Date.now()
        this.#deps.onRefreshed?.(this)
        return this.#documents
      } catch (error) {
        problems.push(`${apiUrl}: ${describeFetchError(error)}`)
      }
    }
    throw new DirectoryError(`nym-api does not answer (${problems.join('; ')})`)
  }

  async #downloadFrom(apiUrl: string): Promise<NymApiDocuments> {
    const signal = AbortSignal.timeout(this.#deps.answerMsMax ?? answerMsMaxDefault)
    const base = apiUrl.replace(/\/*$/, '/')
    const entries = await Promise.all(
      documentNames.map(async (name) => {
        // Bypass the caches of browsers and proxies, which could return an outdated list of gateways.
        const requestOptions = { signal, cache: 'no-store' } as const
        const response = await this.#deps.fetch(`${base}${paths[name]}`, requestOptions)
        if (!response.ok) {
          throw new Error(
            `${paths[name]} gives status ${response.status}${missingApiSuffixHint(base)}`,
          )
        }
        const text = await response.text()
        this.#receivedBytes += Number(response.headers.get('content-length')) || text.length
        return [name, parseJsonResponse(text, base)] as const
      }),
    )
    const documents = Object.fromEntries(entries) as unknown as NymApiDocuments
    checkDocumentsAreConsistent(documents)
    return documents
  }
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

/**
 * Keeps gateways from the previous download that are missing in the new one, until the key rotation ends and their keys
 * expire. nym-api omits a gateway that it briefly could not reach, and without the entry the client could neither send
 * to addresses there nor reply from there.
 */
function withAbsentGateways(
  documents: NymApiDocuments,
  before: NymApiDocuments | undefined,
): NymApiDocuments {
  const { metadata, nodes } = documents.gateways
  if (before?.gateways.metadata.rotation_id !== metadata.rotation_id) return documents
  const listed = new Set(nodes.data.map((node) => node.node_id))
  const absent = before.gateways.nodes.data.filter((node) => !listed.has(node.node_id))
  if (absent.length === 0) return documents
  const data = [...nodes.data, ...absent]
  const pagination = { total: data.length, page: 0, size: data.length }
  return { ...documents, gateways: { metadata, nodes: { pagination, data } } }
}

function toListedGateway(node: SkimmedNode): ListedGateway | undefined {
  const { entry, ip_addresses: addresses } = node
  const host = entry?.hostname ?? addresses[0]
  if (entry === null || host === undefined) return undefined
  const hasTls = entry.hostname !== null && entry.wss_port !== null
  return {
    identity: node.ed25519_identity_pubkey,
    url: `ws://${host}:${entry.ws_port}/`,
    tlsUrl: hasTls ? `wss://${entry.hostname}:${entry.wss_port}/` : undefined,
    performance: Number(node.performance),
  }
}

function toKeyRotationSchedule(rotation: NymApiDocuments['rotation']): KeyRotations {
  const { key_rotation_state: state, epoch_duration: duration } = rotation
  const epochMs = duration.secs * 1_000 + duration.nanos / 1e6
  const epochsBefore = rotation.current_absolute_epoch_id - state.initial_epoch_id
  return {
    startMs: Date.parse(rotation.current_epoch_start) - epochsBefore * epochMs,
    lengthMs: state.validity_epochs * epochMs,
    epochMs,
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
