/** The `devices lost` command: replaces the owner key and removes all other devices, in a single registration. */
import { resolve } from 'node:path'
import { openedBy } from '../../library/home.js'
import { failureOf, UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { ask as askPerson, confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import type { Running } from '../running.js'
import { reachingMs, tellReachable } from './becoming-reachable.js'
import { type ChangedDevices, reportDevices } from './devices.js'

export interface LosingOptions {
  /** The user's name to act as. If undefined, the home's only name. */
  readonly as?: string | undefined
  /** A backup file that contains the owner key, for the case that this device does not have it. */
  readonly backup: string | undefined
  readonly backupPassphraseFile: string | undefined
  /** Whether to skip the confirmation. */
  readonly yes: boolean
}

export async function loseDevices(running: Running, options: LosingOptions): Promise<ExitCode> {
  if (!options.yes) await expectMeant(running)
  return withCalls(running, { as: options.as }, async (calls) => {
    const { name, ask } = calls
    reportDevices(running, await dropOthers(running, calls, options), [
      `'${name}' has a new owner key, and this is its only device. The other devices get no more messages and cannot add devices.`,
      'Earlier messages stay on them. Your contacts will be asked to accept the new key.',
      'Old backups can no longer recover the name. Make a new one: rookery export FILE',
    ])
    // This device may have been added by this very change, and so may never have logged in.
    await tellReachable(running, name, async () => {
      return (await ask('login', { timeoutMs: reachingMs(running.options) })).homes
    })
    return exitCodes.ok
  })
}

/**
 * Removes all other devices. If this device lacks the owner key, the key is read from a backup.
 * @throws `not-owner`, `superseded`, `backup`, `passphrase`
 */
async function dropOthers(
  running: Running,
  { name, ask }: HomeCalls,
  options: LosingOptions,
): Promise<ChangedDevices> {
  const { feedback, terminal } = running
  const text = `Replacing the owner key of '${name}' and removing other devices`
  feedback.doing(text)
  try {
    return await ask('devices.lost', {})
  } catch (error) {
    if (failureOf(error)?.code !== 'not-owner') throw error
    feedback.done()
    const file = options.backup ?? (await askForBackup(running, name))
    if (file === undefined) throw error
    const said = await terminal.passphrase({
      file: options.backupPassphraseFile ?? running.options.passphraseFile,
      question: 'Passphrase of the backup: ',
      isNew: false,
    })
    feedback.doing(text)
    const backup = resolve(terminal.folder, file)
    return openedBy(said, (passphrase) => ask('devices.lost', { backup, passphrase }))
  }
}

/** Prompts for the path of a backup. Returns undefined if there is no terminal or the user enters nothing. */
async function askForBackup(running: Running, name: string): Promise<string | undefined> {
  if (!isPersonHere(running)) return undefined
  running.feedback.show(
    `This device does not have the owner key of '${name}'. A backup may have it.`,
  )
  return (await askPerson(running, 'Backup file: ')) || undefined
}

/**
 * Asks for confirmation at a terminal.
 * @throws UsageError if the user declines
 */
async function expectMeant(running: Running): Promise<void> {
  if (!isPersonHere(running)) return
  running.feedback.show(
    'Your name gets a new owner key, and all other devices are removed. Your contacts will be asked to accept the new key.',
  )
  if (await confirm(running, 'Do you want to remove all other devices')) return
  throw new UsageError('Nothing was changed.')
}

function isPersonHere({ terminal }: Running): boolean {
  return !terminal.isLent && terminal.screen !== undefined && terminal.feedback.isTTY
}
