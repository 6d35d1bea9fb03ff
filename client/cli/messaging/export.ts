/** The `export` command: writes a backup of the home as one encrypted file. */
import { resolve } from 'node:path'
import {
  type PassphraseReadings,
  passphraseForEncryption,
  tryEachPassphraseReading,
} from '../../library/home.js'
import { expandTilde } from '../../platform/files/folders.js'
import { runLocallyOrRemotely } from '../../rpc/connection/locked-home.js'
import { assertWritableTarget, writeBackup } from '../../rpc/server/write-backup.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import { type CommandContext, readHomePassphrase } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withOfflineHome } from '../open-home.js'

export interface ExportOptions {
  readonly file: string
  /** Whether to overwrite an existing file. */
  readonly force: boolean
  /** The file with the backup's passphrase. Without a separate passphrase, the backup uses that of the home. */
  readonly backupPassphraseFile: string | undefined
  /** Whether to prompt for a separate passphrase for the backup. */
  readonly askPassphrase: boolean
}

type BackupSummary = Awaited<ReturnType<typeof writeBackup>>

export async function exportHomeBackup(
  context: CommandContext,
  options: ExportOptions,
): Promise<ExitCode> {
  const path = resolve(context.terminal.folder, expandTilde(options.file))
  const target = { path, replace: options.force }
  assertWritableTarget(target)
  const { feedback, signal } = context
  const done = await runLocallyOrRemotely(
    context,
    () => {
      let homePassphrase: string | PassphraseReadings = ''
      const passphrase = async (isNew: boolean) => {
        homePassphrase = await context.passphrase(isNew)
        return homePassphrase
      }
      return withOfflineHome({ ...context, passphrase }, { create: false }, async (home) => {
        await home.keys.unlock()
        const separatePassphrase = await readSeparatePassphrase(context, options)
        feedback.doing('Writing the backup')
        return writeBackup(
          home,
          target,
          separatePassphrase ?? passphraseForEncryption(homePassphrase),
          {
            signal,
            tell: feedback.tell,
          },
        )
      })
    },
    async ({ request }) => {
      const separatePassphrase = await readSeparatePassphrase(context, options)
      // Although the other process has unlocked the home, its passphrase is needed again to encrypt the backup.
      const backupPassphrase = separatePassphrase ?? (await readHomePassphrase(context))
      feedback.doing('Writing the backup')
      return tryEachPassphraseReading(backupPassphrase, async (passphrase) => {
        const params = { ...target, passphrase, isNew: separatePassphrase !== undefined }
        return (await request('backup', params)) as BackupSummary
      })
    },
  ).finally(feedback.done)
  printBackupSummary(context, done)
  return exitCodes.ok
}

function printBackupSummary(context: CommandContext, done: BackupSummary): void {
  const { file, names, nymchatNames, ownerKeys, contacts, messages, bytes } = done
  context.print({ ok: true, ...done }, [
    ...formatLabelValueTable([
      ['file', file],
      ['names', names.length === 0 ? 'none' : names],
      ['owner keys', `${ownerKeys}`],
      ...(nymchatNames.length === 0 ? [] : [['at nymCHAT servers', nymchatNames] as const]),
      ['contacts', `${contacts}`],
      ['messages', `${messages}`],
      ['size', `${bytes} bytes`],
    ]),
    'The backup has no device keys and no group state: when you restore it, you get a new device.',
  ])
}

/**
 * Reads or prompts for a separate passphrase for the backup. Returns undefined if the home's passphrase is to be used.
 */
async function readSeparatePassphrase(
  { feedback, terminal }: CommandContext,
  { backupPassphraseFile: file, askPassphrase }: ExportOptions,
): Promise<string | undefined> {
  if (file === undefined && !askPassphrase) return undefined
  feedback.done()
  const newQuestion = 'New passphrase for the backup: '
  return passphraseForEncryption(await terminal.passphrase({ file, newQuestion, isNew: true }))
}
