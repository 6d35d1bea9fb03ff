/** States the title, picture, lifetime and join link of a conversation as ordinary contents, for devices that may lack them. */

import { messageIdBytes } from '../../../proto/limits.js'
import type { Content } from '../content/content.js'
import { supportsMessageUpdates } from '../legacy/update-support.js'
import { hasKey, memberNamesOf, peekMlsState } from '../membership/group-states.js'
import { hasPermission, isAdmin } from '../membership/permissions.js'
import { signIfAdminSetting, withStoredSignature } from '../membership/relayed-settings.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import { announcesMessageUpdates, supportsStreams } from '../mls/leaf-capabilities.js'
import { snapshotSourcesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { areEpochKeysDeleted } from '../send/outdated-messages.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Setting } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { scheduleRequest } from '../streams/gap-requests.js'
import { streamsRowOf, supportingDevicesOf, updateStreamsRow } from '../streams/streams.js'
import { reportedPictureOf } from './group-picture.js'
import { reportedTitleOf } from './group-title.js'

/** Returns the settings that all members share, as far as our name may change or relay them. */
export async function sharedSettingsOf(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  isWanted: (setting: Setting) => boolean = () => true,
): Promise<Content[]> {
  const {
    lifetime,
    door,
    formerMembers: former = [],
  } = transaction.find('conversations', group.conversation) ?? {}
  const includes = (setting: Setting): boolean =>
    isWanted(setting) &&
    (hasPermission(group, deps.name, setting) ||
      (setting !== 'manage' && group.upkeep !== undefined))
  const signed = (setting: Setting, content: Content): Content =>
    hasPermission(group, deps.name, setting)
      ? signIfAdminSetting(deps, group, content)
      : withStoredSignature(transaction, group, content)
  const title = includes('rename') && (await reportedTitleOf(deps, transaction, group))
  const contents: Content[] = title ? [signed('rename', title)] : []
  const picture = includes('rename') && reportedPictureOf(transaction, group.key)
  if (picture) contents.push(signed('rename', picture))
  if (lifetime && includes('timer'))
    contents.push(
      signed('timer', {
        kind: 'lifetime',
        id: deps.random(messageIdBytes),
        lifetime,
        isKnown: true,
      }),
    )
  if ((door || former.length > 0) && includes('manage')) {
    // Without a link the time is 1, so that any real link is newer.
    const { id, link, setAtMs } = door ?? { id: deps.random(messageIdBytes), setAtMs: 1 }
    contents.push({ kind: 'group-link', id, link, setAtMs, former })
  }
  return contents
}

/** Sends the shared settings to devices that have not asked for them. Each travels alone, so that older clients can read it. */
export async function sendSharedSettings(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  devices: readonly Pick<Member, 'deviceKey'>[],
  isWanted?: (setting: Setting) => boolean,
): Promise<void> {
  const group = devices.length > 0 && transaction.find('groups', key)
  if (!group) return
  const keys = devices.map(({ deviceKey }) => deviceKey)
  const readers = readerNamesOf(transaction, group)
  const names = memberNamesOf({
    members: group.members.filter((one) => hasKey(keys, one.deviceKey)),
  })
  // One envelope serves all devices of a name. Older clients would show a title that they know as a change.
  const leaves = group.members.filter(
    ({ name, deviceKey }) =>
      readers.includes(name) && (group.upkeep ? names.includes(name) : hasKey(keys, deviceKey)),
  )
  for (const content of await sharedSettingsOf(deps, transaction, group, isWanted)) {
    const state = await peekMlsState(deps, transaction, key)
    const members = leaves.filter(({ name, leafIndex }) =>
      content.kind === 'group-picture'
        ? supportsStreams(state, leafIndex)
        : content.kind === 'group-note' ||
          announcesMessageUpdates(state, leafIndex) ||
          supportsMessageUpdates(transaction, group, state, name),
    )
    if (members.length === 0) continue
    await encryptAndQueueContent(
      deps,
      transaction,
      transaction.find('groups', key) ?? group,
      content,
      {
        names: memberNamesOf({ members }),
        devices: members.map(({ deviceKey }) => deviceKey),
      },
    )
  }
}

/** Whether this device has changed a setting so recently that the change may still be on its way to a member. */
export function hasChangedRecently(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
  conversation: string,
  setting: Setting,
): boolean {
  return (
    (streamsRowOf(reading, conversation).ownChanges?.[setting]?.atMs ?? 0) >
    timeMs() - timings.waitingMs
  )
}

/** Repeats the changes that this device has sent since `sinceMs` in an epoch whose keys the members have deleted. */
export async function resendOutdatedSettings(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  sinceMs: number,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined) return
  // A lifetime gets receipts, and is resent like a message.
  for (const setting of ['rename', 'manage'] as const) {
    const { ownChanges } = streamsRowOf(transaction, group.conversation)
    const change = ownChanges?.[setting]
    if (change === undefined || change.atMs < sinceMs || !areEpochKeysDeleted(group, change))
      continue
    const repeated = { atMs: deps.timeMs(), epoch: group.epoch }
    updateStreamsRow(transaction, group.conversation, {
      ownChanges: { ...ownChanges, [setting]: repeated },
    })
    await sendSharedSettings(deps, transaction, key, group.members, (one) => one === setting)
  }
}

/**
 * Asks a few more members, admins first, for the settings of a group that we have joined, because the inviter may have missed or withheld
 * one. An inviter with an older client may send none. Then all members are asked, because any few of them may be away.
 */
export function requestFurtherSnapshots(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  inviter: string,
): void {
  const row = streamsRowOf(transaction, group.conversation)
  const isInviterOlder = row.readers.some((one) => one.name === inviter && !one.isSupported)
  const names = readerNamesOf(transaction, group)
    .filter((one) => one !== deps.name && one !== inviter)
    .filter((one) => supportingDevicesOf(row, one).length > 0)
    .sort((a, b) => Number(isAdmin(group, b)) - Number(isAdmin(group, a)))
  for (const name of isInviterOlder ? names : names.slice(0, snapshotSourcesMax))
    scheduleRequest(deps, transaction, group.conversation, name, { isProbe: true })
}
