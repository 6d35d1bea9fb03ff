/** The interface of `rookery.nameWarnings`. */

/** A change of one of the user's names that none of its devices has made, as far as this device can tell. */
export interface NameWarning {
  /** The id of the registration that made the change, in hex. */
  readonly id: string
  readonly name: string
  /** The sequence number of that registration. */
  readonly sequence: number
  /** When this device learned of the change, in milliseconds since 1970. */
  readonly noticedAtMs: number
  readonly isRetired: boolean
  /** Whether the name has a new owner key. The user's recovery phrase and backups then no longer control it. */
  readonly isOwnerKeyReplaced: boolean
  /** Whether the name no longer lists this device, which then receives no messages. */
  readonly isThisDeviceRemoved: boolean
  /** The fingerprints of the devices that were added. */
  readonly addedDevices: readonly string[]
  /** The fingerprints of the devices that were removed. Empty if the name was retired. */
  readonly removedDevices: readonly string[]
  readonly areHomeNodesChanged: boolean
  /** What has changed and what to do, in English. */
  readonly sentence: string
}

/** Reports a new warning. When a home connects, it also reports each warning that has not been dismissed. */
export interface NameWarningEvent {
  readonly kind: 'name-warning'
  readonly warning: NameWarning
}

/**
 * The warnings about all names of this home. A Rookery that is logged in learns of a change from its home nodes at once,
 * and from a lookup every ten minutes. A change on a new device, with the recovery phrase or a backup, raises a warning
 * on the old devices. So does a change on a device with an older version.
 */
export interface NameWarnings {
  /** Returns the warnings that have not been dismissed, oldest first. It also works offline, and without an active name. */
  list(): Promise<readonly NameWarning[]>
  /** Deletes the warning with this `id` on this device. An unknown id is ignored. */
  dismiss(id: string): Promise<void>
}
