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

export interface BackupMetadata {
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
/** The database of suspensions and labels, which exists only once there has been one. */
export const ordersName = 'orders.sqlite'
export const databaseNames: readonly string[] = [
  ordersName,
  invitationsName,
  pollsName,
  mailboxesName,
  storeName,
]

/** Matches the files that are backed up in addition to the databases and, in a federation of one, the voting key. */
export const smallFilePattern =
  /^(node\.key|nymchat\.key|mirror|mixnet-address|mixnet-addresses\.json|nym-nodes\.json|mixnet-identity(-[1-9]\d{0,8})?)$/
const votingKeyFilePattern = /^voting-\d{1,9}\.key$/

/** Whether a backup has this file if the node has it. */
export function isInEveryBackup(name: string): boolean {
  return databaseNames.includes(name) || smallFilePattern.test(name)
}

const lengthBytes = 4
const metadataBytesMax = 2 ** 20

export function encodeBackupMetadata(metadata: BackupMetadata): Buffer {
  const text = Buffer.from(JSON.stringify(metadata))
  const length = Buffer.alloc(lengthBytes)
  length.writeUInt32BE(text.length)
  return Buffer.concat([length, text])
}

/** Reads the decrypted content of a backup as a stream: first the metadata, then the bytes of each file. */
export class ContentReader {
  readonly #chunks: AsyncIterator<Uint8Array>
  readonly #label: string
  #buffered: Uint8Array = new Uint8Array()

  /** @param label The name of the backup file in error messages. */
  constructor(chunks: AsyncIterable<Uint8Array>, label: string) {
    this.#chunks = chunks[Symbol.asyncIterator]()
    this.#label = label
  }

  /**
   * Reads and validates the metadata at the start of the backup.
   * @throws BackupError
   */
  async readMetadata(): Promise<BackupMetadata> {
    const length = Buffer.from(await this.#readExactly(lengthBytes)).readUInt32BE()
    if (length > metadataBytesMax) throw this.#invalidBackupError()
    const metadata: unknown = JSON.parse(Buffer.from(await this.#readExactly(length)).toString())
    if (!isBackupMetadata(metadata)) throw this.#invalidBackupError()
    return metadata
  }

  /**
   * Yields the next `length` bytes.
   * @throws BackupError if the backup has fewer
   */
  async *streamNextBytes(length: number): AsyncGenerator<Uint8Array> {
    for (let left = length; left > 0;) {
      if (this.#buffered.length === 0) await this.#bufferNextChunk()
      const part = this.#buffered.subarray(0, left)
      this.#buffered = this.#buffered.subarray(part.length)
      left -= part.length
      yield part
    }
  }

  /**
   * Checks that no content remains, which also ensures that the last chunk was authenticated.
   * @throws BackupError
   */
  async assertFullyRead(): Promise<void> {
    while (this.#buffered.length === 0) {
      const { done, value } = await this.#chunks.next()
      if (done === true) return
      this.#buffered = value
    }
    throw this.#invalidBackupError()
  }

  async #readExactly(length: number): Promise<Uint8Array> {
    const slices: Uint8Array[] = []
    for await (const part of this.streamNextBytes(length)) slices.push(part)
    return Buffer.concat(slices)
  }

  async #bufferNextChunk(): Promise<void> {
    const { done, value } = await this.#chunks.next()
    if (done === true) throw this.#invalidBackupError()
    this.#buffered = value
  }

  #invalidBackupError(): BackupError {
    return new BackupError(`${this.#label} is damaged, or not a backup of this version.`)
  }
}

function isBackupMetadata(value: unknown): value is BackupMetadata {
  if (typeof value !== 'object' || value === null) return false
  const { files, isOnlyMember, ...metadata } = value as Partial<
    Record<keyof BackupMetadata, unknown>
  >
  const isNumbered = [metadata.madeAtMs, metadata.epoch, metadata.names].every(Number.isSafeInteger)
  const isNamed = [metadata.program, metadata.federationId, metadata.nodeKey].every(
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
  return (
    databaseNames.includes(name) || smallFilePattern.test(name) || votingKeyFilePattern.test(name)
  )
}
