/** The stored rows of contacts, their profiles and their contact tokens. Property names are part of the stored format. */

import type { ContactToken } from '../../../../proto/requests/contact-tokens.js'
import type { Suspension } from '../../../core/names/suspension.js'
import type { DeviceLabel } from '../../content/device-labels.js'
import type { KeyChange } from './history-rows.js'
import type { Row } from './row.js'

/** A contact. The key is its name. Our own name has a row too. */
export interface ContactRow extends Row {
  /** The owner key that the user trusts: that of the first registration seen, or the one accepted last. */
  readonly pinnedKey: Uint8Array
  readonly ownerKey: Uint8Array
  /**
   * The sequence number of the contact's registration, or -1 if this device has not seen one
   * (`../../membership/pending-changes.ts`).
   */
  readonly sequence: number
  /** Takes precedence over `sequence` (`../../mail/registration-order.ts`). */
  readonly recoveryEpoch?: number
  readonly devices: readonly Uint8Array[]
  /** When this device last saw the list of devices change. */
  readonly devicesSinceMs?: number
  /** The earliest time at which each later device may have been listed, by its key (hex). */
  readonly earliestListingMs?: Readonly<Record<string, number>>
  /**
   * When devices were recently removed from the registration, by device key in hex (`../../membership/removed-senders.ts`).
   */
  readonly unlistedAtMs?: Readonly<Record<string, number>>
  /** The devices in `unlistedAtMs` that may have been lost at any earlier time. */
  readonly lostEarlier?: readonly Uint8Array[]
  /** The earliest time at which each removed device (hex) may have been removed (`../../contacts/late-removals.ts`). */
  readonly earliestRemovalMs?: Readonly<Record<string, number>>
  /** When the latest registration that this device has never seen was replaced. */
  readonly unseenUntilMs?: number
  /** When the name was retired. Its last devices have had no rights since then. */
  readonly retiredAtMs?: number
  /** The latest time at which `devices` is known to have been current, by the nodes' clocks. */
  readonly listedAtMs?: number
  /** The lowest history position that the name's recent edits and backdated messages have reached, and their latest arrival. */
  readonly backdated?: { readonly place: number; readonly atMs: number }
  readonly firstSeenMs: number
  /** The contact's mixnet addresses for direct mode, by device key (hex). */
  readonly addresses: Readonly<Record<string, { address: string; untilMs: number }>>
  /** Until when the mixnet address that we gave the contact is valid. */
  readonly toldUntilMs: number
  /** True if the user has blocked the contact. */
  readonly isBlocked?: boolean
  /** When the user last blocked or unblocked the contact, on any device, by the nodes' clocks. */
  readonly blockedAtMs?: number
  /** The last groups to which this name has invited us while blocked, and which this device has not declined. */
  readonly unwantedGroups?: readonly string[]
  /** For our own name, the groups that the user has deleted last. Their other rows may be gone. */
  readonly deletedGroups?: readonly {
    readonly conversation: string
    readonly clearedUntilMs: number
  }[]
  /** For our own name, when this device first saw itself listed. Earlier versions did not record that. */
  readonly inUseSinceMs?: number
  /** For our own name, the labels of its devices, and the devices that this one has sent them to. */
  readonly deviceLabels?: readonly DeviceLabel[]
  readonly labelsSentTo?: readonly Uint8Array[]
  /** The name's suspension, as last seen by this messenger (`../../groups/sync-suspensions.ts`). */
  readonly suspension?: Suspension
  /** The time of the order that has lifted the name's last suspension. */
  readonly liftedAtMs?: number
  /** Why the owner key has changed, if it is not the pinned one. */
  readonly keyChange?: KeyChange | undefined
  /**
   * The devices whose client supports reactions, edits, deletions, lifetimes and attachments
   * (`../../legacy/update-support.ts`).
   */
  readonly reactingDevices?: readonly Uint8Array[]
  /**
   * True if a history transfer has reported which key the user trusts on another of our devices. Only the first such
   * report counts.
   */
  readonly isPinBrought?: boolean
  /**
   * In our own row: when each of our other devices (hex) was last told that this one supports message updates, by the
   * nodes' clocks.
   */
  readonly toldDevices?: Readonly<Record<string, number>>
}

/** The latest profile that a name has sent, without its picture. */
export interface StoredProfile {
  /** The id of this version of the profile: 16 bytes. */
  readonly id: Uint8Array
  /** The display name, or empty for none. */
  readonly displayName: string
  readonly hasPicture: boolean
  /** When the profile was set, by its owner's clock. */
  readonly setAtMs: number
  /** Since when this device has had this display name, by the nodes' clocks. */
  readonly sinceMs: number
}

/** The profile of a name, and which of its devices have ours. The key is the name. Our own name has a row too. */
export interface ProfileRow extends Row {
  /** The name's profile. Absent if it has sent none, or the profile was removed on this device. */
  readonly said?: StoredProfile
  /** The id of a profile that was removed on this device, so that it can be requested again. */
  readonly removedId?: Uint8Array
  /** For each of the name's devices (hex): the id of our profile that it was sent, and when, by the nodes' clocks. */
  readonly told?: Readonly<Record<string, SentProfile>>
}

export interface SentProfile {
  readonly id: Uint8Array
  readonly atMs: number
  /** The MLS group in which an unconfirmed profile was sent. */
  readonly group?: string
  /** Whether the device has confirmed that it has the profile. */
  readonly isConfirmed: boolean
}

/**
 * The contact tokens by which a name's home nodes recognise envelopes from its contacts (`words` is their stored name).
 * The key is the name. Our own name has a row too.
 */
export interface ContactTokensRow extends Row {
  /** The tokens, newest first. For other names only the newest is kept. */
  readonly words: readonly ContactToken[]
  /** When the newest token arrived or was created, by the nodes' clocks. */
  readonly sinceMs: number
  /** For another name, its owner key at that time. */
  readonly ownerKey?: Uint8Array
  /** For our own name: the number of the newest token that each home node (hex) has, and since when. */
  readonly leftAt?: Readonly<Record<string, { readonly number: number; readonly atMs: number }>>
}

/** The picture of a profile, a small JPEG. The key is the name. */
export interface PictureRow extends Row {
  readonly picture: Uint8Array
}
