/**
 * Implements `rookery.devices`: lists, adds and removes the devices of a name, and lets this home become one of them.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { loginKeys, type Registration } from '../../../proto/names/registration.js'
import { ClientError } from '../../core/errors.js'
import { normalName } from '../../core/names/lookup.js'
import { systemClock } from '../../core/ports.js'
import { expectGoingOn, pause } from '../../core/waiting.js'
import { canRepeat } from '../../messaging/runtime/messenger-parts.js'
import type { Place } from '../homes/storage-location.js'
import type { Listeners } from '../listeners.js'
import type { ActiveName } from '../messenger/active-name.js'
import type { ChangeOptions, Device, Devices } from '../rookery.js'
import { parseDeviceCode } from './device-code.js'
import { requestDevice, requestedCode, waitingRequests } from './device-requests.js'
import { devicesIn, devicesWith, devicesWithout } from './listed-devices.js'
import { dropOtherDevices, takeOwnerKey } from './lost-device.js'
import { heldNow, ownedNow } from './registrations.js'

export interface DevicesParts {
  readonly activeName: ActiveName
  readonly place: Place
  /** The id of the federation, 32 bytes. */
  readonly federationId: Uint8Array
  readonly tell: Listeners['tell']
}

export function devicesOf({ activeName, place, federationId, tell }: DevicesParts): Devices {
  const { keys, memory } = place
  const requesting = { keys, memory, federationId }
  const timed = (call: ChangeOptions = {}) => ({ timeoutMs: activeName.timeoutMs, ...call })
  /**
   * The most recent `request` call. Calls run one after another, so that a concurrent call finds the key of the first
   * instead of creating another.
   */
  let lastRequest: Promise<unknown> = Promise.resolve()

  async function change(
    name: string,
    devices: readonly Uint8Array[],
    { onRegistered, ...call }: ChangeOptions,
  ): Promise<readonly Device[]> {
    const updated = await activeName.expectClient().update(name, { ...call, devices })
    const { registration } = updated.certificate
    onRegistered?.(registration, updated.changed)
    return follow(registration)
  }

  async function follow(registration: Registration): Promise<readonly Device[]> {
    // The conversations of another name are updated when that name is active.
    if (activeName.name === registration.name) await syncConversations()
    return devicesIn(registration, await keys.list())
  }

  /**
   * Updates the conversations to the new list of devices. A failure is only a warning, because the registration has
   * already changed.
   */
  async function syncConversations(): Promise<void> {
    try {
      const messenger = await activeName.messenger()
      // Needed without conversations, too: the next one would start from the cached list of devices.
      await messenger.syncDevices()
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      const sentence = `Your conversations were not updated yet: ${error.message}`
      tell({ kind: 'warning', code: 'trouble', sentence })
    }
  }

  /**
   * Whether the name's current registration lists this device. Returns false after a temporary failure.
   * @throws ClientError `unknown-name`, `aborted`, `closed`
   */
  async function isListed(name: string, signal: AbortSignal | undefined): Promise<boolean> {
    const client = activeName.expectClient()
    expectGoingOn(signal)
    try {
      const registration = await heldNow(client, name, timed(signal && { signal }))
      return devicesIn(registration, await keys.list()).some(({ isHere }) => isHere)
    } catch (error) {
      if (canRepeat(error)) return false
      throw error
    }
  }

  return {
    async list(call) {
      const registration = await heldNow(
        activeName.expectClient(),
        activeName.expectName(),
        timed(call),
      )
      return devicesIn(registration, await keys.list())
    },
    async request(text) {
      activeName.expectOpen()
      const name = normalName(text)
      const code = lastRequest.then(() => requestDevice(requesting, name))
      lastRequest = code.catch(() => undefined)
      return code
    },
    requests: () => waitingRequests(requesting),
    async joined(text, { signal } = {}) {
      const name = normalName(text)
      if ((await requestedCode(requesting, name)) === undefined) {
        throw new ClientError('invalid-input', `No device was requested here for '${name}'.`)
      }
      const ended = signal ? AbortSignal.any([signal, activeName.signal]) : activeName.signal
      const startedMs = systemClock.elapsedMs()
      while (!(await isListed(name, signal))) {
        const delayMs = askAgainInMs(systemClock.elapsedMs() - startedMs)
        // If the pause is aborted, the next `isListed` call throws the matching error.
        await pause(delayMs, { clock: systemClock, signal: ended }).catch(() => undefined)
      }
      activeName.registered(name)
    },
    async add(text, given) {
      const client = activeName.expectClient()
      const { name, key } = parseDeviceCode(text, federationId)
      const call = timed(given)
      const registration = await ownedNow(client, keys, name, call)
      const devices = devicesWith(name, loginKeys(registration), key)
      if (devices !== undefined) return change(name, devices, call)
      call.onRegistered?.(registration, false)
      return devicesIn(registration, await keys.list())
    },
    async remove(asked, given) {
      const name = activeName.expectName()
      const call = timed(given)
      const registration = await ownedNow(activeName.expectClient(), keys, name, call)
      const entries = await keys.list()
      const key = typeof asked === 'function' ? asked(devicesIn(registration, entries)) : asked
      return change(name, devicesWithout(registration, key, entries), call)
    },
    async lost({ backup, passphrase = '', onRegistered, ...given } = {}) {
      const client = activeName.expectClient()
      const name = activeName.expectName()
      const call = timed(given)
      let held: Registration | undefined
      if (backup !== undefined) {
        const { ownerKeysIn } = await import('../homes/restoring.js')
        const found = await ownerKeysIn(place.cipher, backup, passphrase, name)
        held = await heldNow(client, name, call)
        await takeOwnerKey(place, held, found, 'backup')
      }
      const registration = await dropOtherDevices(place, client, name, call, held)
      activeName.registered(name)
      onRegistered?.(registration, true)
      return follow(registration)
    },
    toBring: async () => (await (await activeName.reading()).history()).size(),
    async bring(device) {
      const registration = await heldNow(
        activeName.expectClient(),
        activeName.expectName(),
        timed(),
      )
      const listed = devicesIn(registration, await keys.list())
      if (!listed.some(({ key, isHere }) => !isHere && equalBytes(key, device))) {
        throw new ClientError('invalid-input', 'This is not one of your other devices.')
      }
      const { messenger, history } = await activeName.messaging()
      // Adds the other device to the conversations, if that has not happened yet.
      await messenger.syncDevices()
      return (await history()).bring(device)
    },
    async bringing() {
      const { messenger, history } = await activeName.messaging()
      if (messenger.transfers.list().length === 0) return []
      const transfers = await history()
      transfers.goOn()
      return transfers.list()
    },
    stopBringing: async (device) => (await (await activeName.messaging()).history()).stop(device),
  }
}

const askingFromMs = 3_000
const askingMsMax = 300_000

/**
 * Returns the delay before the next check: a quarter of the time waited so far, within limits. It grows because each
 * check costs a lookup.
 */
function askAgainInMs(waitedMs: number): number {
  return Math.min(Math.max(askingFromMs, waitedMs / 4), askingMsMax)
}
