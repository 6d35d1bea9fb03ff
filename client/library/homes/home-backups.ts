/** Writes and reads the backups of a home folder step by step, for programs that show progress and ask for passphrases. */

import type { CallOptions, Client } from '../../core/connect.js'
import { throwIfAborted } from '../../core/deadlines.js'
import type { BackupHeader, BackupPart } from '../../store/backup-content.js'
import type { Home } from '../../store/home.js'
import { type PassphraseReadings, tryEachPassphraseReading } from '../../store/passphrase.js'
import type { PassphraseSource } from '../../store/sealed-keys.js'
import { asOwner } from '../devices/as-owner.js'
import type { WordsOptions } from '../interface/paper-keys.js'
import type { RestoredHome } from './read-backup.js'

/** A summary of the contents of a backup. */
export interface BackupSummary {
  readonly names: string[]
  readonly nymchatNames: string[]
  readonly ownerKeys: number
  readonly contacts: number
  readonly messages: number
}

/** A backup that is produced while it is read. */
export interface NewBackup {
  /** The bytes of the encrypted file. */
  readonly content: AsyncIterable<Uint8Array>
  /** Call this after all of `content` has been read. */
  summary(): BackupSummary
}

/**
 * Starts a backup of the home. `onProgress` receives the number of messages that have been read so far.
 * @throws ClientError `aborted` while `content` is read
 */
export async function createBackup(
  home: Home,
  passphrase: string,
  {
    signal,
    onProgress,
  }: {
    readonly signal?: AbortSignal | undefined
    readonly onProgress?: (messages: number) => void
  } = {},
): Promise<NewBackup> {
  const { streamBackupParts } = await import('./backup.js')
  const { encodeVerifiedBackup } = await import('../../store/backup-content.js')
  const { encryptBackupStream } = await import('../../store/backup-file.js')
  const { parts, told } = trackBackupSummary(streamBackupParts(home), (messages) => {
    throwIfAborted(signal)
    onProgress?.(messages)
  })
  return {
    content: encryptBackupStream(encodeVerifiedBackup(parts), passphrase, undefined, signal),
    summary() {
      const { facts, messages } = told()
      const { ownerKeys, formerDevices, accounts, nymchat } = facts
      const others = accounts.flatMap((one) => one.contacts.filter(({ key }) => key !== one.name))
      return {
        names: [...new Set([...ownerKeys, ...formerDevices].map(({ name }) => name))],
        nymchatNames: nymchat.map(({ name }) => name),
        ownerKeys: ownerKeys.length,
        contacts: others.length,
        messages,
      }
    },
  }
}

/** Passes the parts of a backup through, and records its header and the number of messages for the summary. */
function trackBackupSummary(all: AsyncIterable<BackupPart>, onMessage: (messages: number) => void) {
  let facts: BackupHeader | undefined
  let messages = 0
  async function* parts(): AsyncGenerator<BackupPart, void, undefined> {
    for await (const part of all) {
      if ('facts' in part) facts = part.facts
      if ('said' in part) onMessage(++messages)
      yield part
    }
  }
  const told = () => {
    if (facts === undefined) throw new Error('A backup without facts.')
    return { facts, messages }
  }
  return { parts: parts(), told }
}

/** A file that has been recognized as a backup. */
export interface LockedBackup {
  /** @throws HomeError `passphrase` if the passphrase is wrong */
  unlock(passphrase: string | PassphraseReadings): Promise<UnlockedBackup>
}

/** A backup whose passphrase was right. */
export interface UnlockedBackup {
  /**
   * Creates a home from the backup, either completely or not at all.
   * @throws HomeError as `restoreHome` does
   */
  restore(folder: string, passphrase: PassphraseSource): Promise<RestoredHome>
}

/**
 * Reads the beginning of a backup, so that a wrong file is refused before the user is asked for a passphrase.
 * @param description The name by which error messages refer to the file.
 * @throws HomeError `backup`, ClientError `aborted`
 */
export async function openLockedBackup(
  content: AsyncIterable<Uint8Array>,
  description: string,
  signal: AbortSignal,
): Promise<LockedBackup> {
  const { decodeBackup } = await import('../../store/backup-content.js')
  const { readSealedBackupHeader } = await import('../../store/backup-file.js')
  const { makeRestoredHome } = await import('./restore-home.js')
  const backup = await readSealedBackupHeader(
    streamUntilAborted(content, signal),
    description,
    signal,
  )
  return {
    async unlock(given) {
      const opened = await tryEachPassphraseReading(given, (text) => backup.open(text))
      return {
        async restore(folder, passphrase) {
          const parts = decodeBackup(backup.format, opened, description)
          const { facts, devices, messages } = await makeRestoredHome(
            { folder, passphrase, signal },
            parts,
          )
          const nymchatNames = facts.nymchat.map(({ name, server }) => ({ name, server }))
          return { madeAtMs: facts.madeAtMs, devices, messages, nymchatNames }
        },
      }
    },
  }
}

async function* streamUntilAborted(
  content: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const bytes of content) {
    throwIfAborted(signal)
    yield bytes
  }
}

/**
 * Changes the registration of a name so that it lists the device of this restored home instead of the devices on which the backup was made.
 * @throws ClientError as `replaceDevices` of a Rookery does
 */
export async function replaceFormerDevices(
  home: Home,
  client: Client,
  name: string,
  options: CallOptions & WordsOptions,
): Promise<void> {
  const { replaceBackedUpDevices } = await import('../devices/replace-devices.js')
  await asOwner({ storage: home, client, name }, options, (owner) =>
    replaceBackedUpDevices(owner.storage, owner.client, name, options),
  )
}
