/** Extracts what a node can learn about users from its recorded frames and peer messages. */
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { decodeRequest, protocolVersion, type RequestBody } from '../../proto/requests/requests.js'
import type { ObservedUserAction } from './link-names.js'
import type { RecordingEntry } from './recording.js'

/** A timestamped event that was caused by a user or concerns one. */
export interface UserEvent {
  readonly atMs: number
  readonly name: string
}

export interface ObservedBallot {
  readonly atMs: number
  readonly choice: number
}

export interface NodeObservations {
  readonly facts: readonly ObservedUserAction[]
  /** The envelopes by message id, each with its recipient and the time at which the node first saw it. */
  readonly letters: ReadonlyMap<string, UserEvent>
  /**
   * Envelopes whose sender tag shows that the recipient is also the sender. These are copies for the user's other
   * devices.
   */
  readonly copies: readonly UserEvent[]
  readonly logins: readonly UserEvent[]
  /** Fetch and acknowledge requests of logged-in users. */
  readonly readings: readonly UserEvent[]
  /** Requests about a name, from any sender: lookups, requests for key packages, and queries for delivery status. */
  readonly questions: readonly UserEvent[]
  /** File uploads, each with the name at whose home node the file is stored. */
  readonly files: readonly UserEvent[]
  /**
   * The starts of downloads of files that were uploaded here. Each has the name of the upload, because the downloader
   * is anonymous.
   */
  readonly takes: readonly UserEvent[]
  /** The names that requested a ballot ticket. */
  readonly draws: readonly UserEvent[]
  /** The ballots by their key, each with the time at which the node first saw it. */
  readonly ballots: ReadonlyMap<string, ObservedBallot>
  /** The number of requests with a sender tag since the node last started, for comparison with the node's own count. */
  readonly requests: number
}

export function collectObservations(entries: readonly RecordingEntry[]): NodeObservations {
  const collector = new ObservationCollector()
  for (const entry of entries) collector.addRecordingEntry(entry)
  return collector
}

/** Collects observations incrementally while a node runs, without keeping the frames. */
export class ObservationCollector implements NodeObservations {
  readonly facts: ObservedUserAction[] = []
  letters = new Map<string, UserEvent>()
  copies: UserEvent[] = []
  logins: UserEvent[] = []
  readings: UserEvent[] = []
  questions: UserEvent[] = []
  files: UserEvent[] = []
  takes: UserEvent[] = []
  readonly draws: UserEvent[] = []
  readonly ballots = new Map<string, ObservedBallot>()
  requests = 0
  /** The usernames by the sender tags with which they logged in. */
  readonly #names = new Map<string, string>()
  readonly #factKeys = new Set<string>()
  /**
   * The uploads by file id: the name at whose home node the file is stored, and the sender tags that have downloaded
   * it.
   */
  readonly #uploads = new Map<string, { readonly name: string; readonly takers: Set<string> }>()

  addRecordingEntry(entry: RecordingEntry): void {
    if (entry.kind === 'start') this.requests = 0
    if (entry.kind === 'peer') this.#handlePeerMessage(entry.atMs, entry.said)
    if (entry.kind !== 'frame') return
    const { atMs, tag } = entry
    const bytes = hexToBytes(entry.hex)
    if (bytes[0] !== protocolVersion) return
    if (tag !== undefined) this.requests += 1
    const body = tryDecodeBody(bytes)
    if (body === undefined) return
    this.#addUserActionIfNew(observedActionOfRequest(body, tag))
    this.#recordRequestTime(body, atMs, tag === undefined ? undefined : this.#names.get(tag))
    this.#recordFileTime(body, atMs, tag)
    if (body.kind === 'login' && tag !== undefined) this.#names.set(tag, body.name)
  }

  /**
   * Discards the timing data so far, so that attacks do not use it. The links between names and identifiers are kept.
   */
  discardTimingData(): void {
    this.letters = new Map()
    this.copies = []
    this.logins = []
    this.readings = []
    this.questions = []
    this.files = []
    this.takes = []
  }

  /**
   * Handles a message from another node. Such messages concern names and never reveal the requester, but a relayed
   * envelope has its message id.
   */
  #handlePeerMessage(atMs: number, message: unknown): void {
    const { kind, recipient, messageId } = message as Record<string, unknown>
    if (kind !== 'relayed') return
    const id = messageId instanceof Uint8Array ? bytesToHex(messageId) : String(messageId)
    this.#addUserActionIfNew({ marks: [`message ${id}`], asked: [String(recipient)] })
    this.#addEnvelopeIfNew(id, { atMs, name: String(recipient) })
  }

  /** Stores a fact unless it is already known. Requests are retried, and the pings of each minute add nothing. */
  #addUserActionIfNew(fact: ObservedUserAction): void {
    const key = JSON.stringify(fact)
    if (this.#factKeys.has(key)) return
    this.#factKeys.add(key)
    this.facts.push(fact)
  }

  #addEnvelopeIfNew(id: string, envelope: UserEvent): boolean {
    if (this.letters.has(id)) return false
    this.letters.set(id, envelope)
    return true
  }

  /**
   * Records the time of a request.
   * @param own The requester's name, if the requester is logged in.
   */
  #recordRequestTime(body: RequestBody, atMs: number, own: string | undefined): void {
    switch (body.kind) {
      case 'send': {
        const { recipient: name, messageId } = body
        const isNew = this.#addEnvelopeIfNew(bytesToHex(messageId), { atMs, name })
        if (isNew && own === name) this.copies.push({ atMs, name })
        return
      }
      case 'login':
        this.logins.push({ atMs, name: body.name })
        return
      case 'lookup':
        for (const name of [body.name, ...(body.more ?? [])]) this.questions.push({ atMs, name })
        return
      case 'records':
      case 'take-key-package':
        this.questions.push({ atMs, name: body.name })
        return
      case 'status':
      case 'read-commit':
        this.questions.push({ atMs, name: body.recipient })
        return
      case 'draw-ballot':
        this.draws.push({ atMs, name: body.name })
        return
      case 'cast-ballot': {
        const { ticket, choice } = body.ballot
        const key = bytesToHex(ticket.key)
        if (!this.ballots.has(key)) this.ballots.set(key, { atMs, choice })
        return
      }
      case 'fetch':
      case 'acknowledge':
        if (own !== undefined) this.readings.push({ atMs, name: own })
    }
  }

  /** Records the start of an upload or download. Files travel in chunks, and only the first chunk is of interest. */
  #recordFileTime(body: RequestBody, atMs: number, tag = ''): void {
    if (body.kind !== 'shelve' && body.kind !== 'take-piece') return
    const id = bytesToHex(body.fileId)
    const file = this.#uploads.get(id)
    if (body.kind === 'shelve') {
      if (file !== undefined) return
      this.#uploads.set(id, { name: body.name, takers: new Set() })
      this.files.push({ atMs, name: body.name })
    } else if (file !== undefined && !file.takers.has(tag)) {
      file.takers.add(tag)
      this.takes.push({ atMs, name: file.name })
    }
  }
}

function tryDecodeBody(bytes: Uint8Array): RequestBody | undefined {
  try {
    return decodeRequest(bytes).body
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

const deviceIdentifier = (key: Uint8Array) => `device ${bytesToHex(key)}`
const messageIdentifier = (id: Uint8Array) => `message ${bytesToHex(id)}`
const fileIdentifier = (id: Uint8Array) => `file ${bytesToHex(id)}`

function observedActionOfRequest(body: RequestBody, tag: string | undefined): ObservedUserAction {
  const marks = tag === undefined ? [] : [`tag ${tag}`]
  switch (body.kind) {
    case 'register': {
      const { name, ownerKey, devices } = body.registration
      return { marks: [...marks, ...[ownerKey, ...devices].map(deviceIdentifier)], own: name }
    }
    case 'login':
    case 'logout':
      return { marks: [...marks, deviceIdentifier(body.device)], own: body.name }
    case 'draw-ballot':
      return { marks: [...marks, deviceIdentifier(body.device)], own: body.name }
    case 'sign-ticket':
      return { marks, own: body.name }
    case 'cast-ballot':
      // Treat a ballot like a name, since it too belongs to one user.
      return { marks, asked: [`ballot-${bytesToHex(body.ballot.ticket.key)}`] }
    case 'lookup':
      return { marks, asked: [body.name, ...(body.more ?? [])] }
    case 'records':
    case 'take-key-package':
      return { marks, asked: [body.name] }
    case 'shelve':
      return { marks: [...marks, fileIdentifier(body.fileId)], asked: [body.name] }
    case 'take-piece':
    case 'shelf-state':
      // Only the sender and the recipients know a file's id, so it links them.
      return { marks: [...marks, fileIdentifier(body.fileId)] }
    case 'status':
      return { marks: [...marks, messageIdentifier(body.messageId)], asked: [body.recipient] }
    case 'read-commit':
      return { marks, asked: [body.recipient], group: bytesToHex(body.order.group) }
    case 'send':
      return {
        marks: [...marks, messageIdentifier(body.messageId)],
        asked: [body.recipient],
        ...(body.order && { group: bytesToHex(body.order.group) }),
      }
    default:
      return { marks }
  }
}
