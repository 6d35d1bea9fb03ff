/**
 * Keeps the network's topology up to date. It is downloaded on a timer, once for all Nym
 * clients of a stream: a download for each new client would reveal to nym-api when we send to a contact.
 */
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import {
  type DirectoryDownload,
  type DirectorySource,
  documentNameAt,
  downloadDirectory,
  type NymApiDocuments,
  type SkimmedNode,
} from './directory-download.js'
import { directoryCheckMsMax, directoryDownloadMsMin } from './settings.js'

/** The state that outlives a worker thread, so that its replacement can reuse the last download and its URL. */
export interface DirectoryHistory {
  latest?: DirectoryDownload | undefined
  /** Since when every attempt to start a client has failed. */
  failingSinceMs?: number | undefined
}

export interface NetworkDirectoryDeps extends DirectorySource {
  readonly history?: DirectoryHistory
  /** Called when a download shows that the mixes no longer accept the keys that running clients have. */
  readonly onKeysExpired?: () => void
  /** Called after each successful download. */
  readonly onRefreshed?: (directory: NetworkDirectory) => void
}

/** A gateway as nym-api lists it. */
export interface ListedGateway {
  readonly identity: string
  /** The URL of the gateway's websocket without TLS. */
  readonly url: string
  /** The same with the gateway's IP address in place of its host name. */
  readonly addressUrl: string | undefined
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

/**
 * The number of downloads per epoch. A node must learn of new gateways quickly. A user's copy may be older, since mixes
 * accept their previous key for one more epoch.
 */
const downloadsPerEpoch = { node: 12, user: 4 }
/** The range of the pause between downloads during an outage. */
const outageAgeMs = { min: 1_000, max: 900_000 }
/** For this long, each attempt to connect downloads the documents, because the network may be just starting. */
const networkStartMs = 30_000

export class NetworkDirectory {
  readonly #deps: NetworkDirectoryDeps
  /** The keys of the gateways in the newest download. */
  #listed: ReadonlySet<string> = new Set()
  #apiUrls: readonly string[]
  #latest: DirectoryDownload | undefined
  /** Whether the newest download was the first of its key rotation. */
  #hasJustRotated = false
  #loading: Promise<NymApiDocuments> | undefined
  #failures = 0
  #retryAtMs = 0
  #receivedBytes = 0
  #periodMs = Number.POSITIVE_INFINITY

  constructor(deps: NetworkDirectoryDeps) {
    this.#deps = deps
    this.#apiUrls = deps.apiUrls
    const { latest, failingSinceMs = Date.now() } = deps.history ?? {}
    if (latest === undefined || !deps.apiUrls.includes(latest.apiUrl)) return
    this.#preferApiUrl(latest.apiUrl)
    const isLongOutage = Date.now() - failingSinceMs > networkStartMs
    if (isLongOutage && !isDueInOutage(Math.abs(Date.now() - latest.atMs), failingSinceMs))
      this.#latest = latest
  }

  get latest(): DirectoryDownload | undefined {
    return this.#latest
  }

  /** Whether the documents come from an earlier thread, and are recent enough for another attempt to connect. */
  get isInherited(): boolean {
    return this.#latest !== undefined && this.#latest === this.#deps.history?.latest
  }

  /**
   * Downloads the documents now.
   * @throws DirectoryError if no URL responds, even if older documents are available
   */
  async refresh(): Promise<void> {
    await this.#startOrJoinDownload()
  }

  /** The total size of all downloads. */
  get receivedBytes(): number {
    return this.#receivedBytes
  }

  /** Downloads the documents regularly, until the signal fires or this thread ends. */
  startPeriodicRefresh({ isUser }: { readonly isUser: boolean }, signal?: AbortSignal): void {
    const epochMs = this.rotations?.epochMs ?? 3_600_000
    const periodMs = Math.max(
      directoryDownloadMsMin,
      epochMs / downloadsPerEpoch[isUser ? 'user' : 'node'],
    )
    this.#periodMs = periodMs
    const timer = setInterval(
      () => this.#downloadIfDue(this.#isOutdated),
      Math.min(directoryCheckMsMax, periodMs),
    )
    signal?.addEventListener('abort', () => clearInterval(timer), { once: true })
  }

  /** Starts the regular download if it is due, even if the last one has just failed. Call it when the network is back. */
  refreshIfOutdated(): void {
    this.#retryAtMs = 0
    this.#downloadIfDue(this.#isOutdated)
  }

  /** Starts a download in the background, ever more rarely as the outage goes on. */
  refreshDuringOutage(outageSinceMs: number): void {
    this.#downloadIfDue(isDueInOutage(this.#ageMs, outageSinceMs))
  }

  get #isOutdated(): boolean {
    return this.#ageMs >= this.#periodMs - Math.min(directoryCheckMsMax, this.#periodMs)
  }

  /**
   * Downloads in the background. A failure only delays the next attempt: mixes keep their keys for a day, and gateways
   * keep their addresses, so the old documents usually still work.
   */
  #downloadIfDue(isDue: boolean): void {
    if (isDue && performance.now() >= this.#retryAtMs) this.#startOrJoinDownload().catch(() => {})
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
    const name = documentNameAt(url)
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
    const isUsable = this.#ageMs < 2 * this.#periodMs || performance.now() < this.#retryAtMs
    return isUsable ? known : this.#startOrJoinDownload().catch(() => known)
  }

  get #documents(): NymApiDocuments | undefined {
    return this.#latest?.documents
  }

  get #ageMs(): number {
    return Math.abs(Date.now() - (this.#latest?.atMs ?? Number.NEGATIVE_INFINITY))
  }

  #startOrJoinDownload(): Promise<NymApiDocuments> {
    this.#loading ??= this.#download().finally(() => {
      this.#loading = undefined
    })
    return this.#loading
  }

  async #download(): Promise<NymApiDocuments> {
    const download = await downloadDirectory({ ...this.#deps, apiUrls: this.#apiUrls }, (bytes) => {
      this.#receivedBytes += bytes
    }).catch((error: unknown) => {
      const delays = {
        firstMs: outageAgeMs.min,
        longestMs: Math.min(outageAgeMs.max, this.#periodMs),
      }
      this.#retryAtMs = performance.now() + retryDelayMs(2 * this.#failures++, delays)
      throw error
    })
    this.#failures = 0
    this.#preferApiUrl(download.apiUrl)
    this.#listed = new Set(
      download.documents.gateways.nodes.data.map((node) => node.ed25519_identity_pubkey),
    )
    const haveKeysExpired = this.#recordKeyRotation(download.documents)
    const documents = withAbsentGateways(download.documents, this.#documents)
    this.#latest = { ...download, documents }
    this.#deps.onRefreshed?.(this)
    if (haveKeysExpired) this.#deps.onKeysExpired?.()
    return documents
  }

  #preferApiUrl(apiUrl: string): void {
    this.#apiUrls = [...new Set([apiUrl, ...this.#deps.apiUrls])]
  }

  /**
   * Returns whether running Nym clients may have expired keys. Mixes accept their previous keys for one epoch, and a
   * client takes up to a twelfth of an epoch to read a download, so it may also have missed the one before a sleep.
   */
  #recordKeyRotation({ mixes, rotation }: NymApiDocuments): boolean {
    const before = this.#documents?.mixes ?? mixes
    const rotations = mixes.metadata.rotation_id - before.metadata.rotation_id
    const hasSlept =
      this.#ageMs > Math.max(directoryCheckMsMax, 0.75 * toKeyRotationSchedule(rotation).epochMs)
    const haveExpired = rotations > 1 || (hasSlept && (rotations > 0 || this.#hasJustRotated))
    this.#hasJustRotated = rotations > 0
    return haveExpired
  }
}

/** Whether documents of this age should be downloaded again: whenever an outage has become four times as long. */
function isDueInOutage(ageMs: number, outageSinceMs: number): boolean {
  return (
    ageMs >
    Math.min(outageAgeMs.max, Math.max(outageAgeMs.min, 0.75 * (Date.now() - outageSinceMs)))
  )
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
  const { entry } = node
  const [address] = node.ip_addresses.map((ip) => (ip.includes(':') ? `[${ip}]` : ip))
  if (entry === null) return undefined
  const addressUrl = websocketUrlOf('ws', address, entry.ws_port)
  const url = websocketUrlOf('ws', entry.hostname, entry.ws_port) ?? addressUrl
  if (url === undefined) return undefined
  return {
    identity: node.ed25519_identity_pubkey,
    url,
    addressUrl,
    tlsUrl: websocketUrlOf('wss', entry.hostname, entry.wss_port),
    performance: Number(node.performance),
  }
}

/** Returns undefined for a URL that would make a WebSocket throw. A gateway can announce any text as its host name. */
function websocketUrlOf(
  scheme: 'ws' | 'wss',
  host: string | null | undefined,
  port: number | null,
): string | undefined {
  if (!host || port === null) return undefined
  const url = `${scheme}://${host}:${port}/`
  try {
    const { href, origin } = new URL(url)
    return href === `${origin}/` ? url : undefined
  } catch {
    return undefined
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
