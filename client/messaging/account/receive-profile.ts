/** Handles incoming profiles: those of contacts, and our own when another of our devices has changed it. */

import { hasKeyChanged } from '../contacts/contacts.js'
import { deleteDisplayNameAndPicture } from '../contacts/drop-profile.js'
import type { ProfileContent } from '../content/content.js'
import { isLaterProfile } from '../content/profile.js'
import type { Member } from '../mls/group.js'
import { strangerProfilesMax } from '../runtime/limits.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { rememberForRequest, scheduleReceipt, stopRequestingResend } from '../send/receipts.js'
import { recordProfileConfirmed } from '../send/send-profile.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** Stores a profile, unless a newer one is stored already. */
export function storeProfileUnlessOutdated(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
  { id, displayName, picture, setAtMs }: Omit<ProfileContent, 'kind'>,
): void {
  const row = transaction.find('profiles', name) ?? { key: name }
  const { removedId: _, ...others } = row
  const before = row.said
  if (before !== undefined && !isLaterProfile({ id, setAtMs }, before)) return
  const hasPicture = picture.length > 0
  const isSameName = before?.displayName === displayName
  const sinceMs = isSameName ? before.sinceMs : deps.timeMs()
  const said = { id, displayName, hasPicture, setAtMs, sinceMs }
  transaction.put('profiles', { ...others, said })
  if (hasPicture) transaction.put('pictures', { key: name, picture })
  else if (before?.hasPicture) transaction.remove('pictures', name)
  transaction.emitAfterCommit({ kind: 'profile-changed', name })
}

/**
 * Handles a received profile. The profile of another name is accepted only in the direct conversation with it, never in
 * a group.
 */
export async function handleProfile(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  sender: Member,
  content: ProfileContent,
): Promise<void> {
  const { name } = sender
  const { conversation } = group
  if (name === deps.name) return handleOwnProfile(deps, transaction, group, sender, content)
  const contact = transaction.find('contacts', name)
  // No receipt is sent, so the sender repeats the profile weeks later, when the user may have accepted its key or
  // unblocked it.
  if (
    conversation !== directConversationKey(name) ||
    !contact ||
    contact.isBlocked ||
    hasKeyChanged(contact)
  )
    return
  const standing = transaction.find('conversations', conversation)?.standing
  if (
    standing === undefined ||
    (standing === 'request' && hasTooManyStrangerProfiles(transaction, name))
  )
    return
  const receiptTarget = { conversation, sender: name }
  const removedId = transaction.find('profiles', name)?.removedId
  if (removedId !== undefined)
    stopRequestingResend(transaction, { ...receiptTarget, id: removedId })
  scheduleReceipt(deps, transaction, { ...receiptTarget, id: content.id })
  storeProfileUnlessOutdated(deps, transaction, name, content)
}

function hasTooManyStrangerProfiles(transaction: Transaction, name: string): boolean {
  const ofStrangers = transaction.list('profiles').filter(({ key, said }) => {
    const isStranger =
      transaction.find('conversations', directConversationKey(key))?.standing === 'request'
    return key !== name && said !== undefined && isStranger
  })
  return ofStrangers.length >= strangerProfilesMax
}

async function handleOwnProfile(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  sender: Member,
  content: ProfileContent,
): Promise<void> {
  storeProfileUnlessOutdated(deps, transaction, deps.name, content)
  recordProfileConfirmed(deps, transaction, sender, [content.id])
  const receipt = { kind: 'receipt', ids: [content.id], knowsReactions: true } as const
  await encryptAndQueueContent(deps, transaction, group, receipt, {
    names: [deps.name],
    devices: [sender.deviceKey],
    isCopy: true,
    isExpendable: true,
  })
}

/**
 * Deletes a contact's profile after the user has blocked the contact or deleted its message request. The profile is
 * requested again if the user reverses that decision.
 */
export function removeRejectedContactProfile(transaction: Transaction, name: string): void {
  const said = transaction.find('profiles', name)?.said
  if (said === undefined) return
  deleteDisplayNameAndPicture(transaction, name, { removedId: said.id })
  rememberForRequest(transaction, {
    conversation: directConversationKey(name),
    sender: name,
    id: said.id,
  })
}
