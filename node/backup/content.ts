/**
 * The plaintext of a node's backup. It starts with the length (four bytes) of a JSON object that lists the files. That
 * object follows, and then the bytes of each file in order.
 *
 * A backup has no voting keys. A member that voted from an old copy would contradict what it has signed since, and a
 * key that is erased with its epoch must not survive elsewhere. A restored member therefore only follows, until it can
 * vote with a new key of its own. The exception is the only member of a federation: its voting key is backed up,
 * because no other member could ever give it a new one.
 */
import { BackupError } from './backup-file.js'

export interface BackupFacts {
  /** The time of the backup, in milliseconds since 1970. */
  readonly madeAtMs: number
  /** The version of the program that made the backup. */
  readonly program: string
  /** The federation id. This and `nodeKey` are in hex. */
  readonly federationId: string
  readonly nodeKey: string
  readonly epoch: number
  readonly names: number
  /** Whether the node was the only member, in which case the backup includes its voting key. */
  readonly isOnlyMember: boolean
  readonly files: readonly BackedUpFile[]
}

export interface BackedUpFile {
  /** The file's name in the data directory. */
  readonly name: string
  readonly bytes: number
}

export const storeName = 'names.sqlite'
export const mailboxesName = 'messages.sqlite'
/** The database of invitations, which exists only where names are by invitation. */
export const invitationsName = 'invitations.sqlite'
/** The database of polls, which exists only once there has been a poll. */
export const pollsName = 'polls.sqlite'
export const databaseNames: readonly string[] = [
  invitationsName,
  pollsName,
  mailboxesName,
  storeName,
]

/** Matches the files that are backed up in addition to the databases and, in a federation of one, the voting key. */
export const smallFile =
  /^(node\.key|nymchat\.key|mirror|mixnet-address|mixnet-addresses\.json|nym-nodes\.json|mixnet-identity(-[1-9]\d{0,8})?)$/
const votingKeyFile = /^voting-\d{1,9}\.key$/

const lengthBytes = 4
const factsBytesMax = 2 ** 20

export function encodeFacts(facts: BackupFacts): Buffer {
  const text = Buffer.from(JSON.stringify(facts))
  const length = Buffer.alloc(lengthBytes)
  length.writeUInt32BE(text.length)
  return Buffer.concat([length, text])
}

/** Reads the decrypted content of a backup as a stream: first the metadata, then the bytes of each file. */
export class ContentReader {
  readonly #pieces: AsyncIterator<Uint8Array>
  readonly #what: string
  #held: Uint8Array = new Uint8Array()

  /** @param label The name of the backup file in error messages. */
  constructor(pieces: AsyncIterable<Uint8Array>, what: string) {
    this.#pieces = pieces[Symbol.asyncIterator]()
    this.#what = what
  }

  /**
   * Reads and validates the metadata at the start of the backup.
   * @throws BackupError
   */
  async facts(): Promise<BackupFacts> {
    const length = Buffer.from(await this.#take(lengthBytes)).readUInt32BE()
    if (length > factsBytesMax) throw this.#foreign()
    const facts: unknown = JSON.parse(Buffer.from(await this.#take(length)).toString())
    if (!isFacts(facts)) throw this.#foreign()
    return facts
  }

  /**
   * Yields the next `length` bytes.
   * @throws BackupError if the backup has fewer
   */
  async *next(length: number): AsyncGenerator<Uint8Array> {
    for (let left = length; left > 0; ) {
      if (this.#held.length === 0) await this.#more()
      const part = this.#held.subarray(0, left)
      this.#held = this.#held.subarray(part.length)
      left -= part.length
      yield part
    }
  }

  /**
   * Checks that no content remains, which also ensures that the last chunk was authenticated.
   * @throws BackupError
   */
  async end(): Promise<void> {
    while (this.#held.length === 0) {
      const { done, value } = await this.#pieces.next()
      if (done === true) return
      this.#held = value
    }
    throw this.#foreign()
  }

  async #take(length: number): Promise<Uint8Array> {
    const parts: Uint8Array[] = []
    for await (const part of this.next(length)) parts.push(part)
    return Buffer.concat(parts)
  }

  async #more(): Promise<void> {
    const { done, value } = await this.#pieces.next()
    if (done === true) throw this.#foreign()
    this.#held = value
  }

  #foreign(): BackupError {
    return new BackupError(`${this.#what} is damaged, or not a backup of this version.`)
  }
}

function isFacts(value: unknown): value is BackupFacts {
  if (typeof value !== 'object' || value === null) return false
  const { files, isOnlyMember, ...facts } = value as Partial<Record<keyof BackupFacts, unknown>>
  const isNumbered = [facts.madeAtMs, facts.epoch, facts.names].every(Number.isSafeInteger)
  const isNamed = [facts.program, facts.federationId, facts.nodeKey].every(
    (one) => typeof one === 'string',
  )
  if (!isNumbered || !isNamed || typeof isOnlyMember !== 'boolean') return false
  return Array.isArray(files) && files.every(isBackedUpFile)
}

/**
 * Whether this is a valid entry of the file list. Only known names pass, so a restore writes no other file into a data
 * directory.
 */
function isBackedUpFile(value: unknown): value is BackedUpFile {
  if (typeof value !== 'object' || value === null) return false
  const { name, bytes } = value as Partial<Record<keyof BackedUpFile, unknown>>
  if (typeof name !== 'string' || !Number.isSafeInteger(bytes) || Number(bytes) < 0) return false
  return databaseNames.includes(name) || smallFile.test(name) || votingKeyFile.test(name)
}
