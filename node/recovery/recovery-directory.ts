/**
 * The state of an unfinished recovery in a data directory. It is in a folder of its own, which is named after the history
 * that is to be recovered, so that installing one recovery cannot touch the keys of the next. Backups leave it out.
 *
 * - `voting-N.key`: a voting key that was moved here, so that no version of the node can vote with it. It is erased
 *   when its epoch has ended.
 * - `offered.key`: the new voting key in the node's export, which has signed nothing yet.
 * - `<record id>.key`: the same key, once it has signed the base of that record.
 * - `pending.json`: the recovery for which the node has stopped voting.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import type { RecoveryKeys } from '../../cluster/recovery/approve.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import { createKeyFile, KeyFileError, openKeyFile, readPublicKey } from '../keys/key-file.js'
import { openVotingKeyFiles } from '../keys/voting-keys.js'

/** A recovery that this node has stopped voting for, but has not installed. */
export interface PendingRecovery {
  readonly fingerprint: string
  /** The epoch that the recovery begins. */
  readonly epoch: number
  /** Whether this node's operator has `approved` it, or a recovered node has `announced` it. */
  readonly cause: 'approved' | 'announced'
}

const folderPattern = /^recovery-[0-9a-f]{16}$/
const offeredKeyName = 'offered.key'
const boundKeyName = (recordId: Uint8Array): string => `${bytesToHex(recordId)}.key`

/** Adds the remedy to the error of a key file. A member that loses a voting key cannot contradict itself, so deleting one is safe. */
function withRemedy<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof KeyFileError)
      error.message += '\nIf the file is damaged, delete it and repeat this command.'
    throw error
  }
}

const readOfferedKey = (path: string): Uint8Array =>
  withRemedy(() => readPublicKey(path, 'voting key'))

export class RecoveryDirectory implements Omit<RecoveryKeys, 'nodeKey'> {
  readonly #paths: DataPaths
  readonly #passphrase: Uint8Array | undefined
  readonly #folder: string
  readonly #epoch: number

  /** @param chain The chain in the node's store. */
  constructor(paths: DataPaths, chain: ManifestChain, passphrase?: Uint8Array | undefined) {
    const historyId = newestRecoveryOf(chain)?.recovery.id ?? chain[0].manifest.federationId
    this.#paths = paths
    this.#epoch = chain.length - 1
    this.#passphrase = passphrase
    this.#folder = join(paths.directory, `recovery-${bytesToHex(historyId.subarray(0, 8))}`)
  }

  /** Returns the public voting key that this node offers for the next attempt, and creates it if necessary. */
  offerKey(): Uint8Array {
    const path = this.#preparePath(offeredKeyName)
    if (!existsSync(path)) createKeyFile(path, 'voting key', this.#passphrase)
    return readOfferedKey(path)
  }

  attemptKey(recordId: Uint8Array): Signer | undefined {
    const names = [boundKeyName(recordId), offeredKeyName]
    return this.#openFirstKey(names.map((name) => join(this.#folder, name)))
  }

  bindAttemptKey(recordId: Uint8Array): void {
    const bound = join(this.#folder, boundKeyName(recordId))
    if (!existsSync(bound)) renameFile(join(this.#folder, offeredKeyName), bound)
    fsyncDirectory(this.#folder)
  }

  oldVotingKey(epoch: number): Signer | undefined {
    const path = this.#paths.votingKey(epoch)
    return this.#openFirstKey([join(this.#folder, basename(path)), path])
  }

  stopVoting(lastEpoch: number): void {
    const folder = this.#preparePath('.')
    for (const epoch of openVotingKeyFiles(this.#paths).epochs()) {
      if (epoch > lastEpoch) continue
      const path = this.#paths.votingKey(epoch)
      const moved = join(folder, basename(path))
      // A node that is behind creates another key for its next epoch at each start. No manifest lists that one.
      if (existsSync(moved)) rmSync(path)
      else renameFile(path, moved)
    }
    fsyncDirectory(folder)
    fsyncDirectory(this.#paths.directory)
  }

  /** Returns the recorded recovery. It only informs the operator, so a damaged file counts as none. */
  readPending(): PendingRecovery | undefined {
    try {
      const text = readFileSync(join(this.#folder, 'pending.json'), 'utf8')
      const { fingerprint, epoch, cause } = JSON.parse(text) as PendingRecovery
      return typeof fingerprint === 'string' ? { fingerprint, epoch, cause } : undefined
    } catch {
      return undefined
    }
  }

  writePending(pending: PendingRecovery): void {
    const text = `${JSON.stringify(pending)}\n`
    writeDurably(this.#preparePath('pending.json'), text, { replace: true })
  }

  /**
   * Returns the file of the key with which this node may vote after a recovery, from the folder of any history. A key
   * that has signed the base of another record is never returned, even if the manifest lists it.
   */
  findKeyForRecord(recordId: Uint8Array, listed: Uint8Array | undefined): string | undefined {
    return this.#allFolders()
      .flatMap((folder) => [join(folder, boundKeyName(recordId)), join(folder, offeredKeyName)])
      .find((path) => listed && existsSync(path) && equalBytes(readOfferedKey(path), listed))
  }

  /**
   * Erases the moved voting keys of epochs that have ended, which no recovery needs any more. Call it at startup and
   * after each new manifest, because an attempt may be abandoned and never installed.
   */
  eraseKeysOfEndedEpochs(): void {
    for (const folder of this.#allFolders()) {
      const moved = openVotingKeyFiles(dataPaths(folder))
      for (const epoch of moved.epochs()) {
        if (folder !== this.#folder || epoch < this.#epoch) moved.erase(epoch)
      }
    }
  }

  /** Erases the folders of earlier histories, with all keys that are still in them. */
  eraseEarlierHistories(): void {
    for (const folder of this.#allFolders()) {
      if (folder !== this.#folder) rmSync(folder, { recursive: true })
    }
    fsyncDirectory(this.#paths.directory)
  }

  #allFolders(): string[] {
    const { directory } = this.#paths
    const names = readdirSync(directory).filter((name) => folderPattern.test(name))
    return names.map((name) => join(directory, name))
  }

  #openFirstKey(paths: readonly string[]): Signer | undefined {
    const path = paths.find((one) => existsSync(one))
    if (path === undefined) return undefined
    return withRemedy(() => openKeyFile(path, 'voting key', this.#passphrase))
  }

  #preparePath(name: string): string {
    if (mkdirSync(this.#folder, { recursive: true, mode: 0o700 }) !== undefined) {
      fsyncDirectory(this.#paths.directory)
    }
    return join(this.#folder, name)
  }
}
