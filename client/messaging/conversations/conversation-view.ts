/** Converts a stored conversation row to the public `Conversation`, and announces its changes. */

import { ClientError } from '../../core/errors.js'
import type { Conversation } from '../events.js'
import { latestSuccessorKeyOf } from '../legacy/successor-chain.js'
import {
  activeGroupOf,
  memberDevicesOf,
  memberNamesOf,
  namesWithOlderClients,
} from '../membership/group-states.js'
import { isLeafUpdateChange } from '../membership/pending-changes.js'
import { groupPictures } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

export function conversationOf(
  reading: RowReader,
  row: ConversationRow,
  ownName: string,
): Conversation {
  const { key, kind, title, creator, inviter, standing, successor, archived, lifetime, door } = row
  const { isAwaited } = row
  const continuedIn = latestSuccessorKeyOf(reading, key)
  const group = activeGroupOf(reading, row)
  const members = group === undefined ? [] : memberNamesOf(group).filter((name) => name !== ownName)
  const changes = reading.list('pendingChanges').filter((change) => change.group === group?.key)
  const isBeingAdded = (name: string) =>
    changes.some((one) => one.want === 'add' && one.name === name)
  const knocks = (standing === 'open' ? (door?.knocks ?? []) : [])
    .filter(({ state, name }) => state === 'waiting' && !reading.find('contacts', name)?.isBlocked)
    .map(({ name, atMs }) => ({ name, atMs, isComing: isBeingAdded(name) }))
  const picture = shownPictureOf(reading, key)?.digest
  const isNotes =
    kind === 'group' &&
    title === '' &&
    !door?.link &&
    [creator, ...members, ...(group?.awaited ?? []), ...changes.map(({ name }) => name)].every(
      (name) => name === ownName,
    )
  return {
    key,
    kind,
    title,
    ...(picture && { picture }),
    ...(isNotes && { isNotes }),
    creator,
    ...(inviter !== undefined && { inviter }),
    ...(row.isJoinedLate && { isJoinedLate: true }),
    standing,
    ...(isAwaited && standing === 'removed' && { isAwaited }),
    members: kind === 'pair' ? [key.slice(1)] : members,
    ownDevices: group === undefined ? 0 : memberDevicesOf(group, ownName).length,
    ...(successor !== undefined && { successor }),
    ...(continuedIn !== key && { continuedIn }),
    changesWaiting: changes.filter((change) => !isLeafUpdateChange(change)).length,
    isArchived: archived !== undefined,
    ...(row.isMuted && { isMuted: true }),
    ...(row.isPinned && { isPinned: true }),
    lifetimeMs: (lifetime?.seconds ?? 0) * 1_000,
    ...(door?.link && { entry: door.link.entry }),
    ...(knocks.length > 0 && { knocks }),
    ...(group?.roles && {
      roles: {
        admins: group.roles.admins,
        rights: group.roles.rights,
        olderClients: namesWithOlderClients(group),
      },
    }),
  }
}

/** Returns the picture of a group, if it has one. That of a stranger's group is hidden until the user accepts the invitation. */
export function shownPictureOf(
  reading: RowReader,
  key: string,
): { readonly picture: Uint8Array; readonly digest: string } | undefined {
  const record = groupPictures.find(reading, key)
  const { standing = 'request' } = reading.find('conversations', key) ?? {}
  return standing !== 'request' && record?.picture.length ? record : undefined
}

/** Saves a changed conversation, and emits `group-changed` once the transaction is committed. */
export function putConversationAndEmit(
  deps: { readonly name: string },
  transaction: Transaction,
  row: ConversationRow,
): void {
  transaction.put('conversations', row)
  const conversation = conversationOf(transaction, row, deps.name)
  transaction.emitAfterCommit({ kind: 'group-changed', conversation })
}

export function isNotesToSelf(reading: RowReader, key: string, ownName: string): boolean {
  const row = reading.find('conversations', key)
  return row !== undefined && conversationOf(reading, row, ownName).isNotes === true
}

/** @throws ClientError `refused` if the conversation is the user's notes to self */
export function assertNotNotes(reading: RowReader, key: string, ownName: string): void {
  if (isNotesToSelf(reading, key, ownName))
    throw new ClientError(
      'refused',
      'Your notes cannot be shared or renamed. Create a group instead.',
    )
}
