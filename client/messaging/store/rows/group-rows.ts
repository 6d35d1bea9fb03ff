import type { CommitOrder } from '../../../../proto/requests/messages.js'
import type { Upkeep } from '../../mls/group.js'
import type { Roles } from '../../mls/roles.js'
import type { StoredEnvelope } from './queue-rows.js'
import type { Row } from './row.js'

export interface LeafRow {
  readonly leafIndex: number
  readonly name: string
  readonly deviceKey: Uint8Array
}

/** A removal that was announced and is not committed yet. */
export interface AnnouncedRemoval {
  /** When the announcement arrived, by the nodes' clocks. */
  readonly atMs: number
  readonly name: string
  /** The member who announced the removal. */
  readonly by: string
  /** True if that member has since left the group, or was succeeded as admin. */
  readonly isAuthorGone?: boolean
  /** True if we know the removal only from a branch that has lost. It then ends at `dueAtMs`, unless an admin repeats it. */
  readonly isFromLostBranch?: boolean
  /** When this device commits the removal, if no other device has. */
  readonly dueAtMs: number
}

/** The state of an MLS group, without its secrets. */
export interface GroupRow extends Row {
  readonly conversation: string
  readonly epoch: number
  /** The name whose home node is the sequencer: the creator, or the member who has last moved the group. */
  readonly creator: string
  /** The key of the sequencer: the home node that orders the commits. */
  readonly sequencer: Uint8Array
  readonly members: readonly LeafRow[]
  readonly ownLeaf: number
  /** The admins and rights. Absent if the group has no admins. */
  readonly roles?: Roles
  /** In a group with admins, the keys of devices whose clients may not enforce roles. */
  readonly olderDevices?: readonly Uint8Array[]
  /**
   * The keys of member devices that only our inviter vouches for, and that were not looked up yet
   * (`../../groups/unchecked-members.ts`).
   */
  readonly unchecked?: readonly Uint8Array[]
  /** Those of them that a member has added under another member's name (`../../membership/device-upkeep.ts`). */
  readonly planted?: readonly Uint8Array[]
  /** Present if the clients of all devices let any member maintain devices, and can move to another sequencer. */
  readonly upkeep?: Upkeep | undefined
  /** Otherwise, in a group with admins, the keys of the devices whose clients do not. Rows of 0.3.0 have neither field. */
  readonly devicesWithoutUpkeep?: readonly Uint8Array[]
  readonly removals?: readonly AnnouncedRemoval[]
  /** The members that temporarily have no device in the group (`../../groups/departures.ts`). */
  readonly awaited?: readonly string[]
  /** The names that would be `awaited`, except that this device may have missed their removal. */
  readonly doubted?: readonly string[]
  /** Without admins, the names without a device that the commits show to be members (`../../membership/kept-names.ts`). */
  readonly kept?: readonly string[]
  /** Whether another member has sent a message in the group. */
  readonly isConfirmed: boolean
  /**
   * Until `isConfirmed`, the member whose Welcome told us the roles. That member may replace it with another Welcome.
   */
  readonly inviter?: string
  /** Whether a newer group has replaced this one. It is still read, but no longer written to. */
  readonly isSuperseded: boolean
  /** The number of messages that this device has encrypted since it last renewed its keys. */
  readonly encrypted: number
  /**
   * When this device next replaces its leaf key (`../../groups/commits/leaf-updates.ts`). Until `isReady`, it waits for a
   * message from another name.
   */
  readonly leafUpdate?: { readonly dueAtMs: number; readonly isReady: boolean }
}

/** The secret state of an MLS group, as `encodeGroup` serialises it. */
export interface GroupStateRow extends Row {
  readonly state: Uint8Array
}

/** The envelope that submits a commit to the sequencer. */
export interface StoredCommitEnvelope extends StoredEnvelope {
  /** The slot that the commit claims. Absent in rows of earlier versions, where it is the group's id and `epoch`. */
  readonly order?: CommitOrder
}

/** A commit of ours that the sequencer has not confirmed yet. The key is the group. */
export interface PendingCommitRow extends Row, StoredCommitEnvelope {
  readonly epoch: number
  readonly commit: Uint8Array
  readonly welcome?: Uint8Array
  /** True if the commit moves the group away from a sequencer that is gone, and so waits for no slot. */
  readonly isMove?: boolean
  /** True if the commit is applied before it has a slot. See `unordered-commits.ts`. */
  readonly isUnordered?: boolean
  /** The secret state of the group after the commit, which is used if the commit wins. */
  readonly next: Uint8Array
  readonly added: readonly { readonly name: string; readonly deviceKey: Uint8Array }[]
  /** The indices of the leaves that the commit removes only because their names no longer list them. */
  readonly unlisted?: readonly number[]
  /** The names without a device whose membership the commit ends. */
  readonly ended?: readonly string[]
  /** Since when the sequencer has not answered while other nodes did, by the nodes' clocks. */
  readonly silentSinceMs?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** The last commit of a group, until the sequencer has confirmed that it holds its slot. The key is the group. */
export interface UnprovenCommitRow extends Row, StoredCommitEnvelope {
  /** The epoch whose slot the commit claims. */
  readonly epoch: number
  readonly commit: Uint8Array
  /** The secret state of the group before the commit, for rolling back if another commit holds the slot. */
  readonly before: Uint8Array
  /** Whether the commit is not applied yet, because it removes this device. */
  readonly isHeld: boolean
  /** True if the held commit also adds this device again. */
  readonly isRenewal?: boolean
  /** When the last device was unlisted whose loss justifies the commit. The commit must not have taken its slot before. */
  readonly forbiddenUntilMs?: number
  /** Whether the commit is ours and has got its slot, so that the sequencer's answer is only checked again. */
  readonly isOwn: boolean
  /** The devices that the commit adds, if it is ours and was applied without a slot. */
  readonly unorderedAdditions?: PendingCommitRow['added']
  /** The epoch in which this device may commit without waiting for the confirmation. */
  readonly bypassedEpoch?: number | undefined
  /** True if the commit adds and removes no device. */
  readonly isLeafUpdate?: boolean
  /** For a move, the sequencer that the group has left. That node decides the slot if it still answers. */
  readonly movedFrom?: Pick<GroupRow, 'creator' | 'sequencer'>
  readonly takenAtMs: number
  /** When the commit reached our mailbox. Absent for our own commits, and in rows of earlier versions. */
  readonly arrivedAtMs?: number
  readonly attempts: number
  readonly dueAtMs: number
  /** Since when the sequencer has not answered, as in `PendingCommitRow`. */
  readonly silentSinceMs?: number | undefined
  /** The commits that followed while the sequencer did not answer. They are checked next, in this order. */
  readonly later?: readonly UnprovenCommitRow[]
}

/**
 * A pending change of a group, stored until a commit has made it. The partition is the group.
 */
export interface GroupChangeRow extends Row {
  readonly group: string
  /**
   * The kind of change. `refresh` renews our keys. `end-membership` also states that a name without a device is no member
   * any more. `renew` removes a device that has fallen behind and adds it again, in one commit. The last five change roles
   * (`../../groups/roles/role-changes.ts`); with `allow` and `restrict`, `name` is a right.
   */
  readonly want:
    | 'add'
    | 'remove'
    | 'refresh'
    | 'end-membership'
    | 'renew'
    | 'promote'
    | 'demote'
    | 'allow'
    | 'restrict'
    | 'succeed'
  readonly name: string
  /** For `renew`, the device's signed `RejoinRequest`, if it has sent one. */
  readonly request?: Uint8Array
  /** The device that the change applies to. Absent if it applies to every device of the name. */
  readonly deviceKey?: Uint8Array
  /** When the change was last asked for, by the nodes' clocks. Absent in rows of earlier versions. */
  readonly queuedAtMs?: number
  /** How long the device had already waited to be added when this change was queued. */
  readonly waitedMs?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** One of our key packages, with its secrets. The key is the package's reference. */
export interface KeyPackageRow extends Row {
  readonly package: Uint8Array
  readonly secrets: Uint8Array
  readonly isLastResort: boolean
  /** True if a Welcome has used this last-resort package. */
  readonly isUsed?: boolean
  /** Since when every home node has had a newer last-resort package, by the nodes' clocks. */
  readonly replacedAtMs?: number
  readonly untilMs: number
}

/**
 * A resync of a group that may have advanced while we were offline. `../../groups/resync/resync-state.ts` names
 * its states. The key is the group.
 */
export interface ResyncRow extends Row {
  /** When the resync began, by the nodes' clocks. */
  readonly sinceMs: number
  /** The ids of our rejoin requests. A receipt for one of them confirms that our state is current. */
  readonly asked: readonly Uint8Array[]
  /** Whether we have missed commits that the sequencer no longer has. */
  readonly isForgotten: boolean
  /** True if the cause is our own long absence, or a restored store. Other members can bring about every other cause. */
  readonly isAfterAbsence?: true
  /** True if the cause is a gap in a mailbox. No member is asked then, if the log confirms our state. */
  readonly isAfterGap?: true
  /** True if the sequencer has a commit of this device for our epoch, whose resulting state a restore has destroyed. */
  readonly hasLostOwnCommit?: true
  /** The member whose commit has removed this device and added it again. */
  readonly renewedBy?: string
  /** The epoch that this commit has ended. */
  readonly renewedEpoch?: number
  /** The names that have answered that they are no longer in the group. */
  readonly departed?: readonly string[]
  /** Our epoch when `isForgotten` was set. A member may still repeat the missing commits. */
  readonly forgottenEpoch?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** A small record of a group. `../group-records.ts` lists the kinds and their fields. The partition is the group. */
export interface GroupRecordRow extends Row {
  readonly atMs: number
}
