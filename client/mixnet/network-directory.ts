/**
 * Downloads the network's topology from the first nym-api that answers. It does so on a timer, once for all Nym
 * clients of a stream: a download for each new client would tell nym-api when we write to somebody.
 */
import { fetchReason } from './fetch-reason.js'

export interface NetworkDirectoryParts {
  /** Base URLs of nym-api, tried in this order. */
  readonly apiUrls: readonly string[]
  readonly fetch: typeof globalThis.fetch
  /** How long one address may take, ms. */
  readonly answerMsMax?: number
  /** Told after each answer. */
  readonly onRefreshed?: (directory: NetworkDirectory) => void
}

/** One gateway as nym-api lists it. */
export interface ListedGateway {
  readonly identity: string
  /** Of its websocket without TLS. */
  readonly url: string
  /** With TLS; a gateway need not offer it. */
  readonly tlsUrl: string | undefined
  /** Share of the last day's test packets that it passed on, 0 to 1. */
  readonly performance: number
}

/** When the mixes change their keys: each `lengthMs`, counted from `startMs`, in ms since 1970. */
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

interface Documents {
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

/** Paths below a base URL. */
const paths: Readonly<Record<keyof Documents, string>> = {
  rotation: 'v1/epoch/key-rotation-info',
  rewarded: 'v1/nym-nodes/rewarded-set',
  mixes: 'v2/unstable/nym-nodes/skimmed/mixnodes/active',
  gateways: 'v2/unstable/nym-nodes/skimmed/entry-gateways',
}
const documentNames = Object.keys(paths) as (keyof Documents)[]

const answerMsMaxDefault = 15_000
/** A node has to know new gateways soon. Mixes accept their former key for an epoch, so a user's copy may be older. */
const downloadsPerEpoch = { node: 12, user: 4 }
/** The age is checked this often, so that a download follows soon when the machine wakes up. */
const checkMsMax = 30_000
const downloadMsMin = 500
/** For who misses something in them, they are old sooner. */
const askedAgainMs = 1_000

/** No address of nym-api gave what is needed; the message says what each of them did. */
export class DirectoryError extends Error {
  override readonly name = 'DirectoryError'
}

export class NetworkDirectory {
  readonly #parts: NetworkDirectoryParts
  /** Keys of the gateways in the newest answer. */
  #listed: ReadonlySet<string> = new Set()
  #known: Documents | undefined
  #knownAtMs = Number.NEGATIVE_INFINITY
  #loading: Promise<Documents> | undefined
  #receivedBytes = 0
  #periodMs = Number.POSITIVE_INFINITY

  constructor(parts: NetworkDirectoryParts) {
    this.#parts = parts
  }

  /** @throws DirectoryError when no address answers, also when older documents are known */
  async refresh(): Promise<void> {
    await this.#load()
  }

  /** The bytes of all downloads, as compressed where the server has stated that size. */
  get receivedBytes(): number {
    return this.#receivedBytes
  }

  /** Downloads the documents regularly, for as long as this thread lives. */
  keepFresh({ isUser }: { readonly isUser: boolean }): void {
    const epochMs = this.rotations?.epochMs ?? 3_600_000
    const periodMs = Math.max(downloadMsMin, epochMs / downloadsPerEpoch[isUser ? 'user' : 'node'])
    this.#periodMs = periodMs
    const checkMs = Math.min(checkMsMax, periodMs)
    setInterval(() => {
      // Mixes keep their keys for a day, and gateways their addresses: after a failure, the old documents still lead somewhere.
      if (this.#ageMs >= periodMs - checkMs) this.#load().catch(() => {})
    }, checkMs)
  }

  /** Asks again in the background, unless that was done just now. */
  refreshSoon(): void {
    if (this.#ageMs > askedAgainMs) this.#load().catch(() => {})
  }

  /** As it was last listed; undefined also before the first answer. */
  gateway(identity: string): ListedGateway | undefined {
    return this.gateways().find((one) => one.identity === identity)
  }

  gateways(): readonly ListedGateway[] {
    return (this.#known?.gateways.nodes.data ?? []).flatMap((node) => listedGateway(node) ?? [])
  }

  /**
   * Whether clients that start now find a gateway. One that just left the list stays in `gateways`, for who knows it.
   * A list without any says nothing.
   */
  isListed(identity: string): boolean {
    return this.#listed.size === 0 || this.#listed.has(identity)
  }

  get rotations(): KeyRotations | undefined {
    return this.#known && keyRotations(this.#known.rotation)
  }

  /** Stands in for `fetch` of the Nym client, which asks one address and gives up on it for minutes. */
  readonly fetch = async (input: RequestInfo | URL, init?: RequestInit): Promise<Response> => {
    const url = input instanceof Request ? input.url : String(input)
    const name = documentNames.find((one) => new URL(url).pathname.endsWith(`/${paths[one]}`))
    if (name === undefined) return this.#parts.fetch(input, init)
    const documents = await this.#current()
    const response = new Response(JSON.stringify(documents[name]), {
      headers: { 'content-type': 'application/json' },
    })
    // The client reads it, and a response made by hand has none.
    return Object.defineProperty(response, 'url', { value: url })
  }

  /** Downloads only if the timer has missed its turns, as after sleep. @throws DirectoryError when nothing was ever known */
  async #current(): Promise<Documents> {
    const known = this.#known
    if (known === undefined) return this.#load()
    return this.#ageMs < 2 * this.#periodMs ? known : this.#load().catch(() => known)
  }

  /** By the wall clock, which also runs while the machine sleeps. */
  get #ageMs(): number {
    return Math.abs(Date.now() - this.#knownAtMs)
  }

  #load(): Promise<Documents> {
    this.#loading ??= this.#ask().finally(() => {
      this.#loading = undefined
    })
    return this.#loading
  }

  async #ask(): Promise<Documents> {
    const problems: string[] = []
    for (const apiUrl of this.#parts.apiUrls) {
      try {
        const documents = await this.#askOne(apiUrl)
        this.#listed = new Set(
          documents.gateways.nodes.data.map((node) => node.ed25519_identity_pubkey),
        )
        this.#known = withAbsentGateways(documents, this.#known)
        this.#knownAtMs = Date.now()
        this.#parts.onRefreshed?.(this)
        return this.#known
      } catch (error) {
        problems.push(`${apiUrl}: ${fetchReason(error)}`)
      }
    }
    throw new DirectoryError(`nym-api does not answer (${problems.join('; ')})`)
  }

  async #askOne(apiUrl: string): Promise<Documents> {
    const signal = AbortSignal.timeout(this.#parts.answerMsMax ?? answerMsMaxDefault)
    const base = apiUrl.replace(/\/*$/, '/')
    const entries = await Promise.all(
      documentNames.map(async (name) => {
        // A browser or a proxy on the way would tell of yesterday's gateways.
        const asked = { signal, cache: 'no-store' } as const
        const response = await this.#parts.fetch(`${base}${paths[name]}`, asked)
        if (!response.ok) {
          throw new Error(`${paths[name]} gives status ${response.status}${adviceFor(base)}`)
        }
        const text = await response.text()
        this.#receivedBytes += Number(response.headers.get('content-length')) || text.length
        return [name, jsonOf(text, base)] as const
      }),
    )
    const documents = Object.fromEntries(entries) as unknown as Documents
    checkDocuments(documents)
    return documents
  }
}

/** The client refuses a topology whose parts are of different epochs. @throws Error */
function checkDocuments({ rotation, rewarded, mixes, gateways }: Documents): void {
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
 * A gateway that nym-api could not reach for a moment is missing from its list, and without it the client can
 * neither write to anybody there nor answer from there. Its keys hold until the rotation ends, so it stays.
 */
function withAbsentGateways(documents: Documents, before: Documents | undefined): Documents {
  const { metadata, nodes } = documents.gateways
  if (before?.gateways.metadata.rotation_id !== metadata.rotation_id) return documents
  const listed = new Set(nodes.data.map((node) => node.node_id))
  const absent = before.gateways.nodes.data.filter((node) => !listed.has(node.node_id))
  if (absent.length === 0) return documents
  const data = [...nodes.data, ...absent]
  const pagination = { total: data.length, page: 0, size: data.length }
  return { ...documents, gateways: { metadata, nodes: { pagination, data } } }
}

function listedGateway(node: SkimmedNode): ListedGateway | undefined {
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

function keyRotations(rotation: Documents['rotation']): KeyRotations {
  const { key_rotation_state: state, epoch_duration: duration } = rotation
  const epochMs = duration.secs * 1_000 + duration.nanos / 1e6
  const epochsBefore = rotation.current_absolute_epoch_id - state.initial_epoch_id
  return {
    startMs: Date.parse(rotation.current_epoch_start) - epochsBefore * epochMs,
    lengthMs: state.validity_epochs * epochMs,
    epochMs,
  }
}

/** A web site that is no nym-api may answer everything, with a page. */
function jsonOf(text: string, base: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error(`its answer is not that of a nym-api${adviceFor(base)}`)
  }
}

/** What is missing is mostly the end of the address. */
function adviceFor(base: string): string {
  return new URL(base).pathname.endsWith('/api/') ? '' : '; such an address mostly ends with /api'
}
