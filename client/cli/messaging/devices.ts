/**
 * The `devices` commands: list, add and remove the devices of a name. Each device has its own key in its own home, and
 * the owner key signs the list.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import {
  ClientError,
  fingerprintOf,
  isDeviceCode,
  nameInDeviceCode,
  normalizeName,
} from '../../library/helpers.js'
import { withUsageErrors } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'
import { offerHistoryTransfer } from './history-transfer.js'

/**
 * Lists the devices of any name, which needs no passphrase because device keys are public. Without a name, it lists the
 * user's devices with their labels.
 */
export function listDevices(
  context: CommandContext,
  nameInput: string | undefined,
  as: string | undefined,
): Promise<ExitCode> {
  if (nameInput === undefined)
    return withHomeCalls(context, { as }, async (calls) =>
      printDevices(context, calls, await calls.ask('devices.labels', {})),
    )
  const name = normalizeName(nameInput)
  const needs = { as: undefined, isNameless: true, uses: 'names' } as const
  return withHomeCalls(context, needs, ({ ask }) =>
    printDevices(context, { ask, name }, { labels: [] }),
  )
}

export function renameDevice(
  context: CommandContext,
  device: string,
  label: string,
  as: string | undefined,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) =>
    printDevices(
      context,
      calls,
      await withUsageErrors(() => calls.ask('devices.rename', { device, label })),
    ),
  )
}

async function printDevices(
  context: CommandContext,
  { ask, name }: Pick<HomeCalls, 'ask' | 'name'>,
  { labels }: ResultOf<'devices.labels'>,
): Promise<ExitCode> {
  context.feedback.doing('Looking up the name')
  const { sequence, devices: listed } = await ask('devices.list', { name })
  const devices = listed.map((one) => ({ ...one, ...labels.find(({ key }) => key === one.key) }))
  context.feedback.done()
  context.print(
    { ok: true, name, sequence, devices },
    formatLabelValueTable(
      devices.map(({ key, fingerprint, isHere, isOwner, label, since }, i) => {
        const remarks = [isHere ? 'this one' : '', isOwner ? 'the owner key itself' : '']
        const remark = remarks.filter((text) => text !== '').join(', ')
        const heading =
          label === undefined ? [] : [since ? `${label}, in use since ${since}` : label]
        return [
          `${i + 1}`,
          [...heading, `${fingerprint}${remark && `  (${remark})`}`, key],
        ] as const
      }),
    ),
  )
  return exitCodes.ok
}

/**
 * Runs on the new device: creates a device key, and prints the code that the user enters on the device with the owner
 * key.
 */
export function createDeviceKeyAndPrintCode(
  context: CommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const name = normalizeName(nameInput)
  const needs = { as: undefined, isNameless: true, uses: 'home' } as const
  return withHomeCalls(context, needs, async ({ ask }) => {
    const requested = await withUsageErrors(() => ask('devices.request', { name }))
    context.print({ ok: true, ...requested }, [
      requested.code,
      ...formatLabelValueTable([['fingerprint', requested.fingerprint]]),
      `On the device with the owner key of '${name}', run: rookery devices add CODE`,
      addHomeOption('Then, on this device: rookery login', context.options.typedHome),
      'Your earlier messages can be copied here: the other device asks when you add this one.',
    ])
    return exitCodes.ok
  })
}

/**
 * Adds a device by its code, and offers to transfer the message history to it.
 * @param transfersHistory Whether `--bring` was given, which starts the transfer without asking.
 */
export async function addDevice(
  context: CommandContext,
  code: string,
  transfersHistory: boolean,
): Promise<ExitCode> {
  const as = await withUsageErrors(() => nameInDeviceCode(code))
  return withHomeCalls(context, { as, isNameless: true }, async ({ ask }) => {
    const answer = await withUsageErrors(() => ask('devices.add', { code }))
    if (!answer.changed) {
      return printChangedDevices(context, answer, [
        `This device is already added to '${answer.name}'.`,
      ])
    }
    context.feedback.show(`Added the device ${fingerprintOfHex(answer.device)}`)
    printChangedDevices(context, answer, [
      'Device added. On the new device, run: rookery login',
      addHomeOption(
        'To add it to your conversations, run rookery login on this device after that.',
        context.options.typedHome,
      ),
      addHomeOption(
        'To copy your earlier messages to it, run: rookery devices bring',
        context.options.typedHome,
      ),
    ])
    return offerHistoryTransfer(context, ask, answer.device, transfersHistory)
  })
}

/**
 * Removes a device from the registration.
 * @param device Its number in the list, its device code, or the first digits of its key or fingerprint.
 * @param as The name that the device belongs to. It is ignored for a device code, which contains the name.
 */
export async function removeDevice(
  context: CommandContext,
  device: string,
  as: string | undefined,
): Promise<ExitCode> {
  const owner = isDeviceCode(device)
    ? await withUsageErrors(() => nameInDeviceCode(device))
    : undefined
  const needs = owner === undefined ? { as } : { as: owner, isNameless: true }
  return withHomeCalls(context, needs, async ({ name, ask }) => {
    if (owner !== undefined && name !== owner) {
      const errorMessage = `This device does not have the owner key of '${owner}'. Run this command on the device that has it.`
      throw new ClientError('not-owner', errorMessage)
    }
    const answer = await withUsageErrors(() => ask('devices.remove', { device }))
    context.feedback.show(`Removed the device ${fingerprintOfHex(answer.device)}`)
    return printChangedDevices(context, answer, [
      'Device removed. It no longer receives messages.',
      'Earlier messages stay on it.',
    ])
  })
}

function fingerprintOfHex(key: string): string {
  return fingerprintOf(hexToBytes(key))
}

export interface ChangedDevices {
  readonly name: string
  readonly sequence: number
  readonly changed: boolean
  /** True if the change has made a new paper key. */
  readonly isOnPaper?: boolean
  /** The devices, each with its public key in hex. */
  readonly devices: readonly { readonly key: string }[]
}

export function printChangedDevices(
  context: CommandContext,
  { name, sequence, changed, devices, isOnPaper }: ChangedDevices,
  lines: readonly string[],
): ExitCode {
  context.feedback.done()
  const keys = devices.map(({ key }) => key)
  context.print(
    { ok: true, name, sequence, changed, devices: keys, ...(isOnPaper && { isOnPaper }) },
    [...formatLabelValueTable([['devices', keys.map(fingerprintOfHex)]]), ...lines],
  )
  return exitCodes.ok
}
