/**
 * The `import` command: creates a home from a backup. The home is a new device, because a backup omits the device keys
 * and MLS state, which two devices must never share.
 */
import { createReadStream, type ReadStream } from 'node:fs'
import { resolve } from 'node:path'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { counted } from '../../../proto/basics/count-with-noun.js'
import { fingerprintOf, HomeError, showTime } from '../../library/helpers.js'
import {
  defaultHome,
  expectNoHome,
  openBackup,
  replaceFormerDevices,
  requestedCode,
  textOf,
  type UnlockedBackup,
} from '../../library/home.js'
import type { NewDevice, RestoredHome } from '../../library/index.js'
import { writingTo } from '../../platform/files/disk.js'
import { expandedPath } from '../../platform/files/folders.js'
import { table } from '../../tui/text/table.js'
import { confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { forHome } from '../next-steps.js'
import { withClient, withHome } from '../open-home.js'
import type { Running } from '../running.js'

export interface ImportOptions {
  readonly file: string
  readonly backupPassphraseFile: string | undefined
  /**
   * Whether this device replaces the lost devices in the registration. If undefined, the user is asked at a terminal.
   */
  readonly replaceDevice: boolean | undefined
}

export async function importHome(running: Running, options: ImportOptions): Promise<ExitCode> {
  const folder = resolve(running.options.home ?? defaultHome())
  expectNoHome(folder)
  const { restored, passphrase } = await readInto(running, folder, options).finally(() => {
    running.feedback.done()
  })
  const { madeAtMs, devices } = restored
  running.feedback.show(`Restored the backup of ${showTime(madeAtMs)} to ${folder}.`)
  const owned = devices.filter(({ isOwned, former }) => isOwned && former.length > 0)
  const isWanted =
    owned.length > 0 && (options.replaceDevice ?? (await askToReplace(running, owned)))
  const replaced = isWanted ? await replaceFormer(running, owned, passphrase) : []
  await report(running, folder, restored, replaced)
  return exitCodes.ok
}

async function readInto(
  running: Running,
  folder: string,
  { file, backupPassphraseFile }: ImportOptions,
): Promise<{ restored: RestoredHome; passphrase: string }> {
  const { options, terminal, signal, feedback } = running
  const isPiped = file === '-'
  const stream = isPiped ? createReadStream('', { fd: 0 }) : createReadStream(expandedPath(file))
  const what = isPiped ? 'The input on stdin' : file
  try {
    const backup = await openBackup(bytesOf(stream), what, signal)
    const said = await terminal.passphrase({
      file: backupPassphraseFile ?? options.passphraseFile,
      question: 'Passphrase of the backup: ',
      isNew: false,
    })
    feedback.doing('Decrypting')
    const unlocked = await backup.unlock(said)
    const passphrase = textOf(said)
    return { restored: await makeHome(running, folder, unlocked, passphrase), passphrase }
  } finally {
    stream.destroy()
  }
}

/** @throws HomeError `backup` */
async function* bytesOf(stream: ReadStream): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield* stream
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    throw new HomeError('backup', `The backup cannot be read: ${reason}`)
  }
}

function makeHome(
  { feedback, options, passphrase: ofHome }: Running,
  folder: string,
  backup: UnlockedBackup,
  backupPassphrase: string,
): Promise<RestoredHome> {
  // The new home gets the backup's passphrase, unless `--passphrase-file` gives another one.
  const passphrase = options.passphraseFile === undefined ? async () => backupPassphrase : ofHome
  feedback.doing('Restoring the backup')
  return writingTo(folder, () => backup.restore(folder, passphrase))
}

async function askToReplace(running: Running, owned: readonly NewDevice[]): Promise<boolean> {
  const names = owned.map(({ name }) => `'${name}'`).join(', ')
  const question = `Is the device that made the backup lost? Then this device can replace it for ${names}. Replace it`
  return confirm(running, question)
}

/**
 * Replaces the lost devices with this one in each registration.
 * @returns The names whose registration was updated.
 */
function replaceFormer(
  running: Running,
  owned: readonly NewDevice[],
  passphrase: string,
): Promise<readonly string[]> {
  const own =
    running.options.passphraseFile === undefined ? async () => passphrase : running.passphrase
  const { options, signal, feedback } = running
  const { timeoutMs } = options
  return withClient({ ...running, passphrase: own }, { keys: true }, async ({ home, client }) => {
    for (const { name } of owned) {
      feedback.doing('Looking up the name')
      await replaceFormerDevices(home, client, name, { timeoutMs, signal })
      feedback.done()
    }
    return owned.map(({ name }) => name)
  })
}

async function report(
  running: Running,
  folder: string,
  { madeAtMs, devices, messages, nymchatNames }: RestoredHome,
  replaced: readonly string[],
): Promise<void> {
  const codes = await withHome(running, { create: false }, (home) =>
    Promise.all(devices.map(async ({ name }) => [name, await requestedCode(home, name)] as const)),
  )
  const lines = devices.flatMap(({ name, publicKey, isOwned }) => {
    const code = codes.find(([one]) => one === name)?.[1] ?? ''
    const advice = replaced.includes(name)
      ? `This device was added to '${name}'. Next: rookery login ${name}`
      : isOwned
        ? `This device has not been added to '${name}' yet. Add it: rookery devices add ${code}`
        : `The backup does not have the owner key of '${name}'. On the device with that key, run: rookery devices add ${code}`
    return [
      ...table([
        ['name', name],
        ['device key', fingerprintOf(publicKey)],
      ]),
      isOwned || replaced.includes(name) ? forHome(advice, running.options.typedHome) : advice,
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
  running.print(data, [
    ...lines,
    ...nymchatNames.map(({ name, server }) => `'${name}' at the nymCHAT server ${server}`),
    `${counted(messages, 'message')} restored. This is a new device: chats continue with your next message, groups once a member has added it.`,
  ])
}
