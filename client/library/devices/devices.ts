/**
 * Implements `rookery.devices`: lists, adds and removes the devices of a name, and lets this home become one of them.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import { sleep, throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import { systemClock } from '../../core/ports.js'
import { isRetryable } from '../../messaging/runtime/messenger-deps.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { ChangeOptions, Device, Devices } from '../interface/devices.js'
import { deviceCheckDelayMsMax, deviceCheckDelayMsMin } from '../limits.js'
import type { EventListenerSet } from '../listeners.js'
import type { ActiveName } from '../messenger/active-name.js'
import { withMessengerWithin } from '../messenger/call-limits.js'
import { asOwner } from './as-owner.js'
import { parseDeviceCode } from './device-code.js'
import { ensureDeviceKeyAndGetCode, requestedDeviceCode } from './device-requests.js'
import { devicesInRegistration, withDeviceAdded, withDeviceRemoved } from './listed-devices.js'
import type { Owner } from './paper-key.js'
import { lookUpOwnedRegistration, lookUpRegistration } from './registrations.js'

export interface DevicesDeps {
  readonly activeName: ActiveName
  readonly place: HomeStorage
  /** The id of the federation, 32 bytes. */
  readonly federationId: Uint8Array
  readonly tell: EventListenerSet['tell']
}

export function createDevicesApi({
  activeName,
  place: storage,
  federationId,
  tell,
}: DevicesDeps): Omit<Devices, 'requests' | 'bringing'> {
  const { keys, memory } = storage
  const requestStorage = { keys, memory, federationId }
  const withDefaultTimeout = (call: ChangeOptions = {}) => ({
    timeoutMs: activeName.timeoutMs,
    ...call,
  })
  /**
   * The most recent `request` call. Calls run one after another, so that a concurrent call finds the key of the first
   * instead of creating another.
   */
  let lastRequest: Promise<unknown> = Promise.resolve()

  async function setRegisteredDevices(
    { client, name }: Owner,
    devices: readonly Uint8Array[],
    { onRegistered, ...call }: ChangeOptions,
  ): Promise<readonly Device[]> {
    const updated = await client.update(name, { ...call, devices })
    const { registration } = updated.certificate
    onRegistered?.(registration, updated.changed)
    return syncAndListDevices(registration, call.signal)
  }

  async function syncAndListDevices(
    registration: Registration,
    signal: AbortSignal | undefined,
  ): Promise<readonly Device[]> {
    // The conversations of another name are updated when that name is active.
    if (activeName.name === registration.name) await syncDevicesInConversations(signal)
    return devicesInRegistration(registration, await keys.list())
  }

  /**
   * Updates the conversations to the new list of devices. A failure is only a warning, because the registration has
   * already changed.
   */
  async function syncDevicesInConversations(signal: AbortSignal | undefined): Promise<void> {
    try {
      const open = () => activeName.getOrOpenMessenger()
      // Needed without conversations, too: the next one would start from the cached list of devices.
      await withMessengerWithin(open, { signal }, (messenger) => messenger.syncDevices())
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
  async function isThisDeviceListed(
    name: string,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    const client = activeName.requireClient()
    throwIfAborted(signal)
    try {
      const registration = await lookUpRegistration(
        client,
        name,
        withDefaultTimeout(signal && { signal }),
      )
      return devicesInRegistration(registration, await keys.list()).some(({ isHere }) => isHere)
    } catch (error) {
      if (isRetryable(error)) return false
      throw error
    }
  }

  return {
    async list(call) {
      const registration = await lookUpRegistration(
        activeName.requireClient(),
        activeName.requireName(),
        withDefaultTimeout(call),
      )
      return devicesInRegistration(registration, await keys.list())
    },
    labels: async () => (await activeName.messagingForReading()).messenger.deviceLabels(),
    rename: async (device, name) =>
      (await activeName.getOrOpenMessenger()).renameDevice(device, name),
    async request(text) {
      activeName.assertOpen()
      const name = normalizeName(text)
      const code = lastRequest.then(() => ensureDeviceKeyAndGetCode(requestStorage, name))
      lastRequest = code.catch(() => undefined)
      return code
    },
    async joined(text, { signal } = {}) {
      const name = normalizeName(text)
      if ((await requestedDeviceCode(requestStorage, name)) === undefined) {
        throw new ClientError('invalid-input', `No device was requested here for '${name}'.`)
      }
      const abortSignal = signal ? AbortSignal.any([signal, activeName.signal]) : activeName.signal
      const startedMs = systemClock.elapsedMs()
      while (!(await isThisDeviceListed(name, signal))) {
        const delayMs = nextCheckDelayMs(systemClock.elapsedMs() - startedMs)
        // If the pause is aborted, the next `isListed` call throws the matching error.
        await sleep(delayMs, { clock: systemClock, signal: abortSignal }).catch(() => undefined)
      }
      activeName.activateIfNoneActive(name)
    },
    async add(text, given) {
      const client = activeName.requireClient()
      const { name, key } = parseDeviceCode(text, federationId)
      const call = withDefaultTimeout(given)
      return asOwner({ storage, client, name }, call, async (owner) => {
        const registration = await lookUpOwnedRegistration(owner, call)
        const devices = withDeviceAdded(name, keysAllowedToLogIn(registration), key)
        if (devices !== undefined) return setRegisteredDevices(owner, devices, call)
        call.onRegistered?.(registration, false)
        return devicesInRegistration(registration, await keys.list())
      })
    },
    async remove(choice, given) {
      const name = activeName.requireName()
      const call = withDefaultTimeout(given)
      return asOwner({ storage, client: activeName.requireClient(), name }, call, async (owner) => {
        const registration = await lookUpOwnedRegistration(owner, call)
        const entries = await keys.list()
        const key =
          typeof choice === 'function'
            ? choice(devicesInRegistration(registration, entries))
            : choice
        return setRegisteredDevices(owner, withDeviceRemoved(registration, key, entries), call)
      })
    },
    async lost({ backup, passphrase = '', onRegistered, ...given } = {}) {
      const client = activeName.requireClient()
      const name = activeName.requireName()
      const call = withDefaultTimeout(given)
      const { dropOtherDevices, importOwnerKey } = await import('./lost-device.js')
      const registration = await asOwner({ storage, client, name }, given, async (owner) => {
        let current: Registration | undefined
        if (backup !== undefined) {
          const { readOwnerKeys } = await import('../homes/read-backup.js')
          const found = await readOwnerKeys(storage.cipher, backup, passphrase, name)
          current = await lookUpRegistration(client, name, call)
          await importOwnerKey(storage, current, found, 'backup')
        }
        return dropOtherDevices(owner.storage, owner.client, name, call, current)
      })
      activeName.activateIfNoneActive(name)
      onRegistered?.(registration, true)
      return syncAndListDevices(registration, call.signal)
    },
    toBring: async () =>
      (await (await activeName.messagingForReading()).history()).estimateTransferSize(),
    async bring(device) {
      const registration = await lookUpRegistration(
        activeName.requireClient(),
        activeName.requireName(),
        withDefaultTimeout(),
      )
      const listed = devicesInRegistration(registration, await keys.list())
      if (!listed.some(({ key, isHere }) => !isHere && equalBytes(key, device))) {
        throw new ClientError('invalid-input', 'This is not one of your other devices.')
      }
      const { messenger, history } = await activeName.getOrOpenMessaging()
      // Adds the other device to the conversations, if that has not happened yet.
      await messenger.syncDevices()
      return (await history()).startTransferTo(device)
    },
    stopBringing: async (device) =>
      (await (await activeName.getOrOpenMessaging()).history()).cancelTransfersWith(device),
  }
}

/**
 * Returns the delay before the next check: a quarter of the time waited so far, within limits. It grows because each
 * check costs a lookup.
 */
function nextCheckDelayMs(waitedMs: number): number {
  return Math.min(Math.max(deviceCheckDelayMsMin, waitedMs / 4), deviceCheckDelayMsMax)
}
