/** The `devices lost` command: replaces the owner key and removes all other devices, in a single registration. */
import { resolve } from 'node:path'
import { tryEachPassphraseReading } from '../../library/home.js'
import type { NewKeyOptions, WordsOptions } from '../../library/index.js'
import { toReportableFailure, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { CommandContext } from '../command-context.js'
import { promptForLine as askPerson, askYesOrNo } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { findOwnerKeyLocation, paperConfirmedText, replaceOwnerKey } from '../paper-key.js'
import type { PaperOptions } from '../paper-options.js'
import { type ChangedDevices, printChangedDevices } from './devices.js'
import { logInAndReportReachability, loginTimeoutMsOf } from './reachability.js'

export interface LostDevicesOptions extends PaperOptions {
  /** The user's name to act as. If undefined, the home's only name. */
  readonly as?: string | undefined
  /** A backup file that contains the owner key, for the case that this device does not have it. */
  readonly backup: string | undefined
  readonly backupPassphraseFile: string | undefined
  /** Whether to skip the confirmation. */
  readonly yes: boolean
}

export async function removeLostDevices(
  context: CommandContext,
  options: LostDevicesOptions,
): Promise<ExitCode> {
  if (!options.yes) await confirmRemovingAllOtherDevices(context)
  return withHomeCalls(context, { as: options.as }, async (calls) => {
    const { name, ask } = calls
    const known = await findOwnerKeyLocation(calls, name)
    const backup =
      options.backup ?? (known === 'elsewhere' ? await askForBackup(context, name) : undefined)
    // A backup supplies the key, so the command need not ask for words first.
    const location = known === 'elsewhere' && backup !== undefined ? 'device' : known
    const { result, isOnPaper } = await replaceOwnerKey(
      // In this command, --yes confirms only the removal, and does not choose a paper key.
      { ...context, options: { ...context.options, yes: false } },
      { ...options, name, location },
      (keys) => removeOtherDevices(context, calls, { ...options, backup }, keys),
    )
    printChangedDevices(context, { ...result, isOnPaper }, [
      `'${name}' has a new owner key, and this is its only device. The other devices get no more messages and cannot add devices.`,
      'Earlier messages stay on them. Your contacts will be asked to accept the new key.',
      isOnPaper
        ? paperConfirmedText
        : 'Old backups can no longer recover the name. Make a new one: rookery export FILE',
    ])
    // This device may have been added by this very change, and so may never have logged in.
    await logInAndReportReachability(context, name, async () => {
      return (await ask('login', { timeoutMs: loginTimeoutMsOf(context.options) })).homes
    })
    return exitCodes.ok
  })
}

/**
 * Removes all other devices. If this device lacks the owner key, the key is read from a backup.
 * @throws `not-owner`, `superseded`, `backup`, `passphrase`
 */
async function removeOtherDevices(
  context: CommandContext,
  { name, ask }: HomeCalls,
  options: LostDevicesOptions,
  keys: WordsOptions & NewKeyOptions,
): Promise<ChangedDevices> {
  const { feedback, terminal } = context
  const text = `Replacing the owner key of '${name}' and removing other devices`
  feedback.doing(text)
  try {
    return await ask('devices.lost', keys)
  } catch (error) {
    if (toReportableFailure(error)?.code !== 'not-owner') throw error
    feedback.done()
    const file = options.backup
    if (file === undefined || keys.words !== undefined) throw error
    const passphraseInput = await terminal.passphrase({
      file: options.backupPassphraseFile ?? context.options.passphraseFile,
      question: 'Passphrase of the backup: ',
      isNew: false,
    })
    feedback.doing(text)
    const backup = resolve(terminal.folder, file)
    return tryEachPassphraseReading(passphraseInput, (passphrase) =>
      ask('devices.lost', { ...keys, backup, passphrase }),
    )
  }
}

/** Prompts for the path of a backup. Returns undefined if there is no terminal or the user enters nothing. */
async function askForBackup(context: CommandContext, name: string): Promise<string | undefined> {
  if (!isInteractive(context)) return undefined
  context.feedback.show(
    `This device does not have the owner key of '${name}'. A backup may have it. To use your 24 words instead, press Enter.`,
  )
  return (await askPerson(context, 'Backup file: ')) || undefined
}

/**
 * Asks for confirmation at a terminal.
 * @throws UsageError if the user declines
 */
async function confirmRemovingAllOtherDevices(context: CommandContext): Promise<void> {
  if (!isInteractive(context)) return
  context.feedback.show(
    'Your name gets a new owner key, and all other devices are removed. Your 24 words stop working, and you get new ones. Your contacts will be asked to accept the new key.',
  )
  if (await askYesOrNo(context, 'Do you want to remove all other devices')) return
  throw new UsageError('Nothing was changed.')
}

function isInteractive({ terminal }: CommandContext): boolean {
  return !terminal.isLent && terminal.screen !== undefined && terminal.feedback.isTTY
}
