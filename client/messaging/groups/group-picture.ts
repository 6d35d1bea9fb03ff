/** Keeps the picture of a group alike on all devices. It needs the right to rename, and the later picture wins. */

import type { MessageContext } from '../account/message-context.js'
import { assertNotSuspended } from '../contacts/suspended-names.js'
import { type GroupPictureContent, pictureDigestOf } from '../content/group-picture.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { addSystemMessage } from '../conversations/history.js'
import { requireGroupConversation } from '../membership/group-states.js'
import { assertPermission } from '../membership/permissions.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import { isFromFuture, type MessengerDeps, nextSettingTimeMs } from '../runtime/messenger-deps.js'
import { encryptAndQueueSetting, requireWritableGroup } from '../send/outgoing-messages.js'
import { groupPictures } from '../store/group-records.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { refreshReaders } from '../streams/readers.js'
import { streamsRowOf, supportingDevicesOf } from '../streams/streams.js'
import { titleAheadMsMax } from './group-title.js'

/**
 * Sets the picture of a group, or removes it if `picture` is empty.
 * @throws ClientError `unknown-name`, `refused`, `suspended`
 */
export function setGroupPicture(
  deps: MessengerDeps,
  key: string,
  picture: Uint8Array,
): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const conversation = requireGroupConversation(transaction, key)
    const group = requireWritableGroup(transaction, conversation)
    assertPermission(group, deps.name, 'rename', 'change its picture')
    assertNotSuspended(deps)
    const known = groupPictures.find(transaction, key)
    if (picture.length === 0 && !known?.picture.length) return
    const setAtMs = nextSettingTimeMs(deps, known?.atMs ?? 0)
    const content = { kind: 'group-picture', picture, setAtMs, isReported: false } as const
    await refreshReaders(deps, transaction, group)
    const devicesOf = (name: string): Uint8Array[] =>
      supportingDevicesOf(streamsRowOf(transaction, key), name)
    const names = readerNamesOf(transaction, group).filter((name) => devicesOf(name).length > 0)
    await encryptAndQueueSetting(deps, transaction, group, content, {
      names,
      devices: names.flatMap(devicesOf),
    })
    applyGroupPicture(
      deps,
      transaction,
      { conversation, sender: deps, arrivedAtMs: deps.timeMs() },
      content,
    )
  })
}

/** Applies a picture from a member who may set it or pass it on. */
export function applyGroupPicture(
  deps: MessengerDeps,
  transaction: Transaction,
  {
    conversation,
    sender,
    arrivedAtMs,
  }: Pick<MessageContext, 'conversation' | 'arrivedAtMs'> & {
    readonly sender: { readonly name: string }
  },
  { picture, setAtMs, isReported }: GroupPictureContent,
): void {
  const { key, standing } = conversation
  if (standing === 'left') return
  const known = groupPictures.find(transaction, key)
  const digest = pictureDigestOf(picture)
  const atMs = Math.floor(Math.min(setAtMs, arrivedAtMs + titleAheadMsMax))
  const isLater =
    known === undefined ||
    atMs > known.atMs ||
    (atMs === known.atMs && digest > known.digest) ||
    isFromFuture(deps, known.atMs)
  if (isLater) {
    groupPictures.put(transaction, key, { atMs, digest, picture })
    putConversationAndEmit(deps, transaction, conversation)
  }
  const isChange = isLater && (known === undefined ? picture.length > 0 : digest !== known.digest)
  if (isReported && !isChange) return
  addSystemMessage(deps, transaction, {
    conversation: key,
    note: 'picture',
    sender: sender.name,
    names: isReported ? [] : [sender.name],
    atMs: arrivedAtMs,
  })
}

/** Returns the content that passes on the group's picture. A picture that we have only from our inviter is not passed on. */
export function reportedPictureOf(
  reading: RowReader,
  key: string,
): GroupPictureContent | undefined {
  const { picture, atMs: setAtMs = 0 } = groupPictures.find(reading, key) ?? {}
  return picture && setAtMs > 1
    ? { kind: 'group-picture', picture, setAtMs, isReported: true }
    : undefined
}
