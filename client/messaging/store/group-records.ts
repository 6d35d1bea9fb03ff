/**
 * Typed access to the small records that belong to a group. They share one table, and are
 * deleted with their group. A key is `group/kind/id`, without the parts that are empty. The kinds are stored names too.
 */

import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { SettingSignature } from '../content/content-extensions.js'
import type { CommitRatchet } from '../mls/own-commit-digest.js'
import type { GroupRow, PendingCommitRow } from './rows/group-rows.js'
import type { StoredEnvelope } from './rows/queue-rows.js'
import type { RowReader, Transaction } from './transactions.js'

/** The fields of a record. Every record has a time, by the nodes' clocks unless its kind says otherwise. */
type Dated<Fields> = Fields & { readonly atMs: number }

export interface GroupRecords<Fields = unknown> {
  find(reading: RowReader, group: string, id?: string | number): Dated<Fields> | undefined
  put(transaction: Transaction, group: string, fields: Dated<Fields>, id?: string | number): void
  remove(transaction: Transaction, group: string, id?: string | number): void
  /** Returns the group, id and time of all records of this kind. */
  list(reading: RowReader): Dated<{ readonly group: string; readonly id: string }>[]
}

function recordsOfKind<Fields>(kind: string): GroupRecords<Fields> {
  const keyOf = (group: string, id: string | number = ''): string =>
    [group, kind, id].filter((part) => part !== '').join('/')
  const infix = `/${kind}`
  return {
    find: (reading, group, id) =>
      reading.find('groupRecords', keyOf(group, id)) as Dated<Fields> | undefined,
    put: (transaction, group, fields, id) =>
      transaction.put('groupRecords', { ...fields, key: keyOf(group, id), shelf: group }),
    remove(transaction, group, id) {
      if (transaction.find('groupRecords', keyOf(group, id)))
        transaction.remove('groupRecords', keyOf(group, id))
    },
    list: (reading) =>
      reading
        .list('groupRecords')
        .filter(({ key }) => key.includes(infix))
        .flatMap(({ key, atMs }) => {
          const [group = '', found, id = ''] = key.split('/')
          return found === kind ? [{ group, id, atMs }] : []
        }),
  }
}

/** The time up to which a device's rejoin requests count as handled. The id is its key (hex). */
export const handledRejoins: Omit<GroupRecords, 'list'> = recordsOfKind('')

/** The doubts about the time of a removal whose commit has no time of arrival. */
export interface RemovalDoubts {
  readonly isUndated?: boolean
  /** True if neither an announcement nor a leave note has explained the commit. */
  readonly isUnexplained?: boolean
  /** The time that the commit states, but not before this device went away. */
  readonly statedAtMs?: number
}

/** When a device left or was removed, and so lost its rights. The id is its key (hex). */
export const removedDevices: GroupRecords<{ readonly name?: string } & RemovalDoubts> =
  recordsOfKind('removed')

/** When the last membership of a device ended, and the epoch in which its name was invited again. The id is its key (hex). */
export const earlierRemovals: GroupRecords<{ readonly rejoinedEpoch: number }> =
  recordsOfKind('earlier-removal')

/** When the messages of a replaced group were resent to a device that could not read them there. The id is its key (hex). */
export const resentInSuccessor: GroupRecords<{
  /** The successor and its epoch in which they were encrypted. Absent once the device is known to lack the keys. */
  readonly sentIn?: { readonly group: string; readonly epoch: number }
  /** How often they were resent, or a note was sent in their place. */
  readonly times?: number
}> = recordsOfKind('resent-in-successor')

/** Our commit that had no answer when a resync began or a successor replaced the group. It is kept until its epoch ends. */
export const abandonedCommits: GroupRecords<{ readonly pending: PendingCommitRow }> =
  recordsOfKind('abandoned-commit')

/** The commits that this device has made in an epoch. The record is kept until that epoch ends. */
export interface MadeCommits {
  readonly epoch: number
  /** The ratchet from before the first of them. */
  readonly ratchet: CommitRatchet
  readonly digests: readonly Uint8Array[]
}

export const madeCommits: GroupRecords<MadeCommits> = recordsOfKind('made-commits')

export interface UnvouchedJoin {
  readonly atMs: number
  /** The keys of the admins' devices that have answered that they have joined in the same way. */
  readonly unvouchedDevices?: readonly Uint8Array[]
  /** Since when that includes all devices of all admins. */
  readonly believesMembersSinceMs?: number
}

/** When this device was added by a member whose word for the settings does not count. It ends when an admin vouches for them. */
export const unvouchedJoins: GroupRecords<UnvouchedJoin> = recordsOfKind('unvouched-join')

/** When this device last took a member's word for the admins. Only the `trusted` ones may delete earlier messages. */
export const adminsSince: GroupRecords<{ readonly trusted?: readonly string[] }> =
  recordsOfKind('admins-since')

/** When messages of later epochs last turned out to be a false alarm. */
export const falseAlarms: GroupRecords = recordsOfKind('false-alarm')

/** When this device asked for another Welcome after refusing or losing one. */
export const refusedWelcomes: GroupRecords = recordsOfKind('refused-welcome')

/** When the resync after an absence ended without a member's answer, and the ids of its last rejoin requests. */
export const unansweredAbsences: GroupRecords<{ readonly asked?: readonly Uint8Array[] }> =
  recordsOfKind('unconfirmed-absence')

/** When and in which epoch our leave note was last sent. */
export const sentLeaveNotes: GroupRecords<{ readonly epoch?: number }> = recordsOfKind('left')

/** When and in which epoch 0.3.0 last sent a setting. The id is `renamed` or `group-link`. */
export const sentSettings: GroupRecords<{ readonly epoch: number }> = recordsOfKind('sent')

export interface KeptUpdate {
  readonly atMs: number
  readonly commit: Uint8Array
  /** The key of the device that made the update. */
  readonly committer: Uint8Array
  /** True if the commit also adds or removes a device. */
  readonly changesDevices?: boolean
  /** For how many epochs all clients had been current. Absent if the group had an older client before or after the commit. */
  readonly epochsSinceOlderClient?: number
  /** When the update was last repeated, by this device's clock. Absent unless our name made it, and it is unconfirmed. */
  readonly repeatedAtMs?: number
}

/** A leaf update that is kept for absent members. The id is the epoch that it ended. */
export const keptUpdates: GroupRecords<KeptUpdate> = recordsOfKind('update')

/** The epoch to which the leaf updates lead that were resent to a device. The id is its key (hex). */
export const resentUpdates: GroupRecords<{ readonly epoch: number }> = recordsOfKind('caught-up')

/** Since when the keys of an old epoch are retained. The id is the epoch. */
export const retainedEpochs: GroupRecords = recordsOfKind('retained-epoch')

/** One of the last epochs, with the arrival of the commit that has ended it. The id is the epoch. */
export const endedEpochs: GroupRecords<{ readonly authenticator: Uint8Array }> =
  recordsOfKind('ended-epoch')

/** The roles that the last commits have replaced, oldest first. A period without `roles` had no admins. */
export const formerRoles: GroupRecords<{
  readonly periods: readonly (Pick<GroupRow, 'roles'> & {
    readonly lastEpoch: number
    readonly untilMs: number
  })[]
}> = recordsOfKind('former-roles')

/** When the commit arrived that has added a device which may not have updated its leaf since. The id is its key (hex). */
export const addedDevices: GroupRecords = recordsOfKind('added')

/** When a leave note arrived that this device could not verify, or a member's report of one. The id is the leaver's name. */
export const unprovenDepartures: GroupRecords<{ readonly isReported?: true }> =
  recordsOfKind('unproven-departure')

/** The first slot of the commit that has led to `epoch`. */
export const lastSlots: GroupRecords<{
  readonly epoch: number
  readonly order: CommitOrder
  /** The standby node that had replaced the sequencer when the commit was made or fetched, if any. */
  readonly replacement?: Uint8Array | undefined
}> = recordsOfKind('last-slot')

/**
 * The outcome of a read that has found no commit to apply.
 * - `current`: the sequencer has our last commit, and none after it.
 * - `incomplete`: the sequencer is gone, has lost commits, or holds one that this device cannot apply.
 * - `unavailable`: the sequencer did not answer, and is asked again.
 * - `unsupported`: the sequencer is too old to serve its log.
 */
export type LogVerdict = 'current' | 'incomplete' | 'unavailable' | 'unsupported'

/** The last read of the sequencer's log. `atMs` is its start, by this device's clock. */
export const logReads: GroupRecords<{
  readonly epoch: number
  readonly verdict: LogVerdict
  /** The number of reads in a row that have failed. */
  readonly failures: number
  /** Since when the sequencer has not answered while other nodes did, by the nodes' clocks. */
  readonly silentSinceMs?: number | undefined
}> = recordsOfKind('log-read')

/** Our last move, until the old sequencer `node` has answered its offer. `dueAtMs` is by this device's clock. */
export const unrecordedMoves: GroupRecords<
  StoredEnvelope & {
    readonly order: CommitOrder
    readonly recipient: string
    readonly node: Uint8Array
    readonly dueAtMs: number
  }
> = recordsOfKind('unrecorded-move')

/** When this device found that it may have been restored, and the epoch in which it has since skipped message keys. */
export const restores: GroupRecords<{ readonly skippedIn?: number }> = recordsOfKind('restored')

/** An admin's signature of the present title or lifetime, which was set at `atMs`. The id is `rename` or `timer`. */
export const signedSettings: GroupRecords<{
  readonly value: string
  readonly signature: SettingSignature
}> = recordsOfKind('signed-setting')

/** The inviter whose first settings count without a signature, with the arrival of its Welcome. */
export const believedInviters: GroupRecords<{
  readonly inviter: string
  readonly deviceKey?: Uint8Array
}> = recordsOfKind('believed-inviter')

/** The standby node whose copy of the log has supplied the commit that led to `epoch`. */
export const logCopyReads: GroupRecords<{ readonly epoch: number; readonly node: Uint8Array }> =
  recordsOfKind('log-copy-read')

/** When an undecryptable message last started a resync. */
export const forkChecks: GroupRecords = recordsOfKind('fork-check')

/** How often an admin has overridden a member's changes since `atMs`. The id is the member's name. */
export const restatements: GroupRecords<{ readonly count: number }> = recordsOfKind('restatements')

/** When a read of the log reached the commits that the mailbox has too. */
export const reachedMailboxes: GroupRecords = recordsOfKind('reached-mailbox')

/** When the MLS group of a direct conversation was created, according to its creator. */
export const creationTimes: GroupRecords = recordsOfKind('created')

/** The picture of a group, which is empty after its removal. The time is that of the setting, and the digest is in hex. */
export const groupPictures: GroupRecords<{
  readonly picture: Uint8Array
  readonly digest: string
}> = recordsOfKind('picture')

/** When failed claims were last made due because of a message, by this device's clock. The time may be in the near future. */
export const repeatedClaims: GroupRecords = recordsOfKind('repeated-claims')

/** When a message of the group first got an `unconfirmedLifetime`. Without this record, the history need not be searched for one. */
export const unconfirmedLifetimes: GroupRecords = recordsOfKind('unconfirmed-lifetime')

/** When a member's first message arrived after an admin had set the lifetime at `setAtMs`. The id is the member's name. */
export const firstMessagesUnderLifetime: GroupRecords<{
  readonly setAtMs: number
  readonly seconds?: number
}> = recordsOfKind('first-under-lifetime')
