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
  normalName,
} from '../../library/helpers.js'
import { asTyped } from '../../rpc/failures.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { offerMessages } from './bring-messages.js'

/** Lists the devices of any name. It needs no passphrase, because device keys are public. */
export function listDevices(running: Running, asked: string): Promise<ExitCode> {
  const name = normalName(asked)
  const wanted = { as: undefined, isNameless: true, uses: 'names' } as const
  return withCalls(running, wanted, async ({ ask }) => {
    running.feedback.doing('Looking up the name')
    const { sequence, devices } = await ask('devices.list', { name })
    running.feedback.done()
    running.print(
      { ok: true, name, sequence, devices },
      table(
        devices.map(({ key, fingerprint, isHere, isOwner }, i) => {
          const what = [isHere ? 'this one' : '', isOwner ? 'the owner key itself' : '']
          const said = what.filter((text) => text !== '').join(', ')
          return [`${i + 1}`, [`${fingerprint}${said && `  (${said})`}`, key]] as const
        }),
      ),
    )
    return exitCodes.ok
  })
}

/**
 * Runs on the new device: creates a device key, and prints the code that the user enters on the device with the owner
 * key.
 */
export function requestDevice(running: Running, asked: string): Promise<ExitCode> {
  const name = normalName(asked)
  const wanted = { as: undefined, isNameless: true, uses: 'home' } as const
  return withCalls(running, wanted, async ({ ask }) => {
    const requested = await asTyped(() => ask('devices.request', { name }))
    running.print({ ok: true, ...requested }, [
      requested.code,
      ...table([['fingerprint', requested.fingerprint]]),
      `On the device with the owner key of '${name}', run: rookery devices add CODE`,
      forHome('Then, on this device: rookery login', running.options.typedHome),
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
  running: Running,
  code: string,
  isBringing: boolean,
): Promise<ExitCode> {
  const as = await asTyped(() => nameInDeviceCode(code))
  return withCalls(running, { as, isNameless: true }, async ({ ask }) => {
    const answer = await asTyped(() => ask('devices.add', { code }))
    if (!answer.changed) {
      return reportDevices(running, answer, [`This device is already added to '${answer.name}'.`])
    }
    running.feedback.show(`Added the device ${fingerprintIn(answer.device)}`)
    reportDevices(running, answer, [
      'Device added. On the new device, run: rookery login',
      forHome(
        'To add it to your conversations, run rookery login on this device after that.',
        running.options.typedHome,
      ),
      forHome(
        'To copy your earlier messages to it, run: rookery devices bring',
        running.options.typedHome,
      ),
    ])
    return offerMessages(running, ask, answer.device, isBringing)
  })
}

/**
 * Removes a device from the registration.
 * @param device Its number in the list, its device code, or the first digits of its key or fingerprint.
 * @param as The name that the device belongs to. It is ignored for a device code, which contains the name.
 */
export async function removeDevice(
  running: Running,
  device: string,
  as: string | undefined,
): Promise<ExitCode> {
  const owner = isDeviceCode(device) ? await asTyped(() => nameInDeviceCode(device)) : undefined
  const wanted = owner === undefined ? { as } : { as: owner, isNameless: true }
  return withCalls(running, wanted, async ({ name, ask }) => {
    if (owner !== undefined && name !== owner) {
      const sentence = `This device does not have the owner key of '${owner}'. Run this command on the device that has it.`
      throw new ClientError('not-owner', sentence)
    }
    const answer = await asTyped(() => ask('devices.remove', { device }))
    running.feedback.show(`Removed the device ${fingerprintIn(answer.device)}`)
    return reportDevices(running, answer, [
      'Device removed. It no longer receives messages.',
      'Earlier messages stay on it.',
    ])
  })
}

function fingerprintIn(key: string): string {
  return fingerprintOf(hexToBytes(key))
}

export interface ChangedDevices {
  readonly name: string
  readonly sequence: number
  readonly changed: boolean
  /** The devices, each with its public key in hex. */
  readonly devices: readonly { readonly key: string }[]
}

export function reportDevices(
  running: Running,
  { name, sequence, changed, devices }: ChangedDevices,
  sentences: readonly string[],
): ExitCode {
  running.feedback.done()
  const keys = devices.map(({ key }) => key)
  running.print({ ok: true, name, sequence, changed, devices: keys }, [
    ...table([['devices', keys.map(fingerprintIn)]]),
    ...sentences,
  ])
  return exitCodes.ok
}
