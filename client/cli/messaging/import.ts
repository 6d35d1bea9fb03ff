/**
 * The `import` command: creates a home from a backup. The home is a new device, because a backup omits the device keys
 * and MLS state, which two devices must never share.
 */
import { createReadStream, type ReadStream } from 'node:fs'
import { resolve } from 'node:path'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import { showTime } from '../../../proto/basics/show-time.js'
import { fingerprintOf, HomeError } from '../../library/helpers.js'
import {
  assertNoHome,
  defaultHome,
  findRequestedDeviceCode,
  openLockedBackup,
  passphraseForEncryption,
  replaceFormerDevices,
  type UnlockedBackup,
} from '../../library/home.js'
import type { NewDevice, RestoredHome } from '../../library/index.js'
import { withDiskErrors } from '../../platform/files/disk-errors.js'
import { expandTilde } from '../../platform/files/folders.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { askYesOrNo } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withConnectedClient, withOfflineHome } from '../open-home.js'
import { addHomeOption } from '../suggested-commands.js'
import { askingForWords } from '../typed-words.js'

export interface ImportOptions {
  readonly file: string
  readonly backupPassphraseFile: string | undefined
  /**
   * Whether this device replaces the lost devices in the registration. If undefined, the user is asked at a terminal.
   */
  readonly replaceDevice: boolean | undefined
}

export async function importHomeFromBackup(
  context: CommandContext,
  options: ImportOptions,
): Promise<ExitCode> {
  const folder = resolve(context.options.home ?? defaultHome())
  assertNoHome(folder)
  const { restored, passphrase } = await restoreIntoFolder(context, folder, options).finally(() => {
    context.feedback.done()
  })
  const { madeAtMs, devices } = restored
  context.feedback.show(`Restored the backup of ${showTime(madeAtMs)} to ${folder}.`)
  const owned = devices.filter(
    ({ isOwned, isOnPaper, former }) => (isOwned || isOnPaper) && former.length > 0,
  )
  const shouldReplace =
    owned.length > 0 && (options.replaceDevice ?? (await askToReplace(context, owned)))
  const replaced = shouldReplace
    ? await replaceLostDevicesWithThisOne(context, owned, passphrase)
    : []
  await printRestoredHome(context, folder, restored, replaced)
  return exitCodes.ok
}

async function restoreIntoFolder(
  context: CommandContext,
  folder: string,
  { file, backupPassphraseFile }: ImportOptions,
): Promise<{ restored: RestoredHome; passphrase: string }> {
  const { options, terminal, signal, feedback } = context
  const isPiped = file === '-'
  const stream = isPiped ? createReadStream('', { fd: 0 }) : createReadStream(expandTilde(file))
  const sourceLabel = isPiped ? 'The input on stdin' : file
  try {
    const backup = await openLockedBackup(readBackupChunks(stream), sourceLabel, signal)
    const passphraseInput = await terminal.passphrase({
      file: backupPassphraseFile ?? options.passphraseFile,
      question: 'Passphrase of the backup: ',
      isNew: false,
    })
    feedback.doing('Decrypting')
    const unlocked = await backup.unlock(passphraseInput)
    const passphrase = passphraseForEncryption(passphraseInput)
    return {
      restored: await restoreHomeFromBackup(context, folder, unlocked, passphrase),
      passphrase,
    }
  } finally {
    stream.destroy()
  }
}

/** @throws HomeError `backup` */
async function* readBackupChunks(stream: ReadStream): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield* stream
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    throw new HomeError('backup', `The backup cannot be read: ${reason}`)
  }
}

function restoreHomeFromBackup(
  { feedback, options, passphrase: homePassphrase }: CommandContext,
  folder: string,
  backup: UnlockedBackup,
  backupPassphrase: string,
): Promise<RestoredHome> {
  // The new home gets the backup's passphrase, unless `--passphrase-file` gives another one.
  const passphrase =
    options.passphraseFile === undefined ? async () => backupPassphrase : homePassphrase
  feedback.doing('Restoring the backup')
  return withDiskErrors(folder, () => backup.restore(folder, passphrase))
}

async function askToReplace(
  context: CommandContext,
  owned: readonly NewDevice[],
): Promise<boolean> {
  const names = owned.map(({ name }) => `'${name}'`).join(', ')
  const question = `Is the device that made the backup lost? Then this device can replace it for ${names}. Replace it`
  return askYesOrNo(context, question)
}

/**
 * Replaces the lost devices with this one in each registration.
 * @returns The names whose registration was updated.
 */
function replaceLostDevicesWithThisOne(
  context: CommandContext,
  owned: readonly NewDevice[],
  passphrase: string,
): Promise<readonly string[]> {
  const own =
    context.options.passphraseFile === undefined ? async () => passphrase : context.passphrase
  const { options, signal, feedback } = context
  const { timeoutMs } = options
  return withConnectedClient(
    { ...context, passphrase: own },
    { keys: true },
    async ({ home, client }) => {
      for (const { name } of owned) {
        feedback.doing('Looking up the name')
        await askingForWords(context, [], (words) =>
          replaceFormerDevices(home, client, name, { timeoutMs, signal, ...words }),
        )
        feedback.done()
      }
      return owned.map(({ name }) => name)
    },
  )
}

async function printRestoredHome(
  context: CommandContext,
  folder: string,
  { madeAtMs, devices, messages, nymchatNames }: RestoredHome,
  replaced: readonly string[],
): Promise<void> {
  const codes = await withOfflineHome(context, { create: false }, (home) =>
    Promise.all(
      devices.map(async ({ name }) => [name, await findRequestedDeviceCode(home, name)] as const),
    ),
  )
  const lines = devices.flatMap(({ name, publicKey, isOwned, isOnPaper }) => {
    const code = codes.find(([one]) => one === name)?.[1] ?? ''
    const advice = replaced.includes(name)
      ? `This device was added to '${name}'. Next: rookery login ${name}`
      : isOwned || isOnPaper
        ? `This device has not been added to '${name}' yet. Add it: rookery devices add ${code}`
        : `The backup does not have the owner key of '${name}'. On the device with that key, run: rookery devices add ${code}`
    return [
      ...formatLabelValueTable([
        ['name', name],
        ['device key', fingerprintOf(publicKey)],
      ]),
      isOwned || isOnPaper || replaced.includes(name)
        ? addHomeOption(advice, context.options.typedHome)
        : advice,
      '',
    ]
  })
  const data = {
    ok: true,
    home: folder,
    nymchatNames,
    madeAt: showTime(madeAtMs),
    messages,
    names: devices.map(({ name, publicKey, isOwned }) => ({
      name,
      device: bytesToHex(publicKey),
      isOwned,
      isReplaced: replaced.includes(name),
      code: codes.find(([one]) => one === name)?.[1],
    })),
  }
  context.print(data, [
    ...lines,
    ...nymchatNames.map(({ name, server }) => `'${name}' at the nymCHAT server ${server}`),
    `${countWithNoun(messages, 'message')} restored. This is a new device: chats continue with your next message, groups once a member has added it.`,
  ])
}
