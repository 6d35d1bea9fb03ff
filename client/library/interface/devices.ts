/** The interface of `rookery.devices`. */
import type { Certificate } from '../../../proto/names/certificate.js'
import type { CallOptions } from '../../core/connect.js'
import type { DeviceLabel } from '../../messaging/content/device-labels.js'
import type { HistoryProgress } from '../../messaging/events.js'
import type { BackupFile } from '../homes/read-backup.js'
import type { NewKeyOptions, WordsOptions } from './paper-keys.js'

/** A device of a name: a home on disk or in a browser, which can act as the name with a key of its own. */
export interface Device {
  /** The device's public key: P-256, SEC1 compressed. */
  readonly key: Uint8Array
  /** The fingerprint of `key`, for people to compare. */
  readonly fingerprint: string
  /** Whether this entry is the current device. */
  readonly isHere: boolean
  /** Whether the device's key is the name's owner key. */
  readonly isOwner: boolean
}

/**
 * A new device's request to be added to a name. The new device shows the code as text or as a QR code, and the device
 * with the owner key passes it to `devices.add`.
 */
export interface DeviceRequest {
  readonly name: string
  /** The device code, `rookery-device:…`. It is valid only in this federation. */
  readonly code: string
}

/** Options of the calls that change the devices or home nodes of a name. */
export interface ChangeOptions extends CallOptions, WordsOptions {
  /**
   * Called with the resulting registration, before conversations or mailboxes are updated. `changed` is false if the
   * registration needed no change.
   */
  readonly onRegistered?: (registration: Certificate['registration'], changed: boolean) => void
}

/** Options of `devices.lost`. If this device does not have the owner key, they supply it from a backup or as `words`. */
export interface LossOptions extends ChangeOptions, NewKeyOptions {
  /** A backup that was made on a device with the owner key. */
  readonly backup?: BackupFile
  /** The passphrase of the backup. */
  readonly passphrase?: string
}

/** The size of the history that `devices.bring` would transfer to another device. */
export interface HistorySize {
  readonly messages: number
  /** The estimated duration of the transfer while both devices are online. */
  readonly aboutMs: number
}

/**
 * Manages the devices of a name. To add a device, call `request` on it and show the code, pass the code to `add` on the
 * device with the owner key, and then call `joined` and `login` on the new device. The new device joins the
 * conversations soon after it has logged in. `bring` transfers earlier messages to it.
 */
export interface Devices {
  /** Returns the devices of the active name, according to its newest registration. */
  list(options?: CallOptions): Promise<readonly Device[]>
  /** Returns the names and dates of the devices, as far as this one knows them. Devices exchange them in any shared conversation. */
  labels(): Promise<readonly DeviceLabel[]>
  /**
   * Names a device. Neither nodes nor contacts learn the name.
   * @throws ClientError `invalid-input` (the name is empty or too long, or the device is not listed)
   */
  rename(device: Uint8Array, name: string): Promise<void>
  /**
   * Prepares this home to become a device of a name that was registered elsewhere. The first call creates a device key,
   * and later calls reuse it. Makes no network request.
   * @returns the device code, to be passed to `add` on the device with the owner key
   * @throws ClientError `invalid-input` (this device has the owner key, and needs no request), `invalid-name`
   */
  request(name: string): Promise<string>
  /**
   * Returns the device requests of this home that are still pending, according to locally stored data. It includes
   * requests for all names, not only the active one, so that a program can resume them after a restart.
   */
  requests(): Promise<readonly DeviceRequest[]>
  /**
   * Resolves when the name lists the device that `request` has prepared. This home can then act as the name, which
   * becomes the active name unless another one is active. It looks the name up every few seconds at first, and then
   * less and less often.
   * @throws ClientError `unknown-name` (the name is not registered), `invalid-input` (`request` was not called),
   *   `aborted`
   */
  joined(name: string, options?: Pick<CallOptions, 'signal'>): Promise<void>
  /**
   * Adds the device that this code identifies. Like `remove`, it needs the name's owner key, and returns the updated
   * list of devices. It also updates the conversations; if that has to wait, it emits a `warning` event.
   * @throws ClientError `invalid-input` (the text is not a device code or has a typo, or the name has too many
   *   devices), `not-owner` (this device does not have the owner key)
   */
  add(code: string, options?: ChangeOptions): Promise<readonly Device[]>
  /**
   * Removes a device from the active name and from its conversations. The device receives no further messages, but
   * keeps those that it has. `key` is the device's key, or a function that picks the key from the current devices.
   * @throws ClientError `invalid-input` (the device is not listed, is the only one, or is this device), `not-owner`
   */
  remove(
    key: Uint8Array | ((devices: readonly Device[]) => Uint8Array),
    options?: ChangeOptions,
  ): Promise<readonly Device[]>
  /**
   * Secures the active name after a device was lost or stolen: replaces the owner key, and removes all devices except
   * this one. The removed devices, including any that a thief has added, receive no further messages and cannot add
   * devices. Earlier backups and recovery phrases no longer control the name. A thief who has a device with the owner
   * key can do the same, and may be first. A paper key prevents that.
   * @throws ClientError `not-owner` (neither this device nor the backup has the owner key, or the key was replaced
   *   first by someone else), `superseded` (the key was replaced after the backup was made); HomeError `passphrase`,
   *   `backup`
   */
  lost(options?: LossOptions): Promise<readonly Device[]>
  /** Returns the size of the history that `bring` would transfer from this device. Makes no network request. */
  toBring(): Promise<HistorySize>
  /**
   * Transfers the message history to another device of the active name. `device` is the `key` of that device. Messages
   * travel newest first through the name's home nodes, encrypted for that device alone.
   *
   * The call resolves when the transfer has started. The transfer continues while both programs run, and resumes after
   * a restart. Both devices emit `history-progress` events. Messages that the other device already has are not
   * duplicated, and none count as unread.
   * @throws ClientError `invalid-input` (the device is not listed, or is this device), and the errors of requests to
   *   nodes
   */
  bring(device: Uint8Array): Promise<HistoryProgress>
  /**
   * Returns the progress or outcome of the history transfers in both directions. It also resumes unfinished transfers
   * in a short-lived command, which does not resume them by itself.
   */
  bringing(): Promise<readonly HistoryProgress[]>
  /**
   * Cancels the history transfer on both devices. Messages that were already transferred are kept. `device` is the
   * `key` of the other device.
   */
  stopBringing(device: Uint8Array): Promise<void>
}
