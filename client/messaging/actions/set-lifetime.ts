/**
 * Sets and receives the lifetime of disappearing messages in a conversation. Any member may set it, unless admins
 * restrict that right. Each message also carries the lifetime that its author knew.
 */

import { messageIdBytes } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { acceptOrWithholdUpdate, type MessageContext } from '../account/message-context.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { requireRecipients } from '../contacts/recipients.js'
import {
  isLaterLifetime,
  isSameLifetime,
  type LifetimeContent,
  lifetimeSecondsMax,
  lifetimeSecondsMin,
  type MessageLifetime,
} from '../content/message-lifetime.js'
import { conversationOf } from '../conversations/conversation-view.js'
import { addSystemMessage, nextSendTimeMs } from '../conversations/history.js'
import { applyLifetimeSince } from '../conversations/message-expiry.js'
import { putMessageUpdate } from '../conversations/message-updates.js'
import { confirmLifetime, doubtLifetime } from '../conversations/unconfirmed-lifetime.js'
import { activeGroupOf } from '../membership/group-states.js'
import { assertPermission, hasPermission } from '../membership/permissions.js'
import { isFromFuture, type MessengerDeps } from '../runtime/messenger-deps.js'
import { queueMessageUpdate } from '../send/outgoing-message-updates.js'
import { makePostponedWorkDueNow } from '../send/retry-now.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAfterSignOfLoss } from '../streams/gap-requests.js'

/**
 * Validates a lifetime in milliseconds and returns it in seconds.
 * @throws ClientError `invalid-input`
 */
export function validateLifetimeToSeconds(ms: number): number {
  const seconds = ms / 1_000
  const isInRange = seconds >= lifetimeSecondsMin && seconds <= lifetimeSecondsMax
  if (Number.isInteger(seconds) && (seconds === 0 || isInRange)) return seconds
  const sentence = 'The time must be 0 (off), or whole seconds from a minute to four weeks.'
  throw new ClientError('invalid-input', sentence)
}

/**
 * Sets the lifetime of all messages that are written in the conversation from now on.
 * @throws ClientError `unknown-name`, `refused`, `key-changed`
 */
export async function setLifetime(
  deps: MessengerDeps,
  key: string,
  seconds: number,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const row = transaction.find('conversations', key)
    if (row === undefined || row.isDeleted) {
      throw new ClientError('unknown-name', 'Conversation not found.')
    }
    if (row.standing !== 'open') {
      throw new ClientError('refused', { code: 'not-in-conversation' })
    }
    const group = activeGroupOf(transaction, row)
    if (group) assertPermission(group, deps.name, 'timer', 'set how long messages stay')
    const before = row.lifetime
    if (seconds === (before?.seconds ?? 0)) return
    const names = requireRecipients(deps, transaction, key)
    // The setting is dated after all known messages and settings, even if the clocks disagree, so that earlier messages
    // stay.
    const isKnown = before !== undefined && !isFromFuture(deps, before.setAtMs)
    const setAtMs = Math.max(
      await nextSendTimeMs(deps, transaction, key),
      isKnown ? before.setAtMs + 1 : 0,
    )
    const { lifetimeSinceMs: _, ...others } = row
    storeLifetimeAndNotify(deps, transaction, others, { seconds, setAtMs }, deps.name, 'set')
    // Without an MLS group there is no recipient yet. The peer gets a snapshot when the group is created.
    if (row.groups.length === 0) return
    const amends = {
      what: 'lifetime',
      writer: deps.name,
      id: deps.random(messageIdBytes),
      sentAtMs: setAtMs,
    } as const
    const update = { conversation: key, names, amends, text: `${seconds}`, atMs: setAtMs }
    await queueMessageUpdate(deps, transaction, putMessageUpdate(deps, transaction, update))
    makePostponedWorkDueNow(deps, transaction, key)
  })
}

/** `set`: the sender says that it has set the lifetime. `reported`: the sender only passes it on. */
type Source = 'set' | 'reported'

function storeLifetimeAndNotify(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationRow,
  lifetime: MessageLifetime,
  sender: string,
  source: Source,
): void {
  const { lifetimeBy: _, ...others } = row
  const after = { ...others, lifetime, ...(source === 'set' && { lifetimeBy: sender }) }
  transaction.put('conversations', after)
  // A report that changes nothing needs no note.
  if (source === 'set' || lifetime.seconds !== (row.lifetime?.seconds ?? 0)) {
    addSystemMessage(deps, transaction, {
      conversation: row.key,
      note: 'lifetime',
      text: `${lifetime.seconds}`,
      sender,
      ...(source === 'set' && { names: [sender] }),
    })
  }
  const conversation = conversationOf(transaction, after, deps.name)
  transaction.emitAfterCommit({ kind: 'group-changed', conversation })
}

export async function handleLifetime(
  deps: MessengerDeps,
  transaction: Transaction,
  scene: MessageContext,
  { id, lifetime, isKnown }: LifetimeContent,
): Promise<void> {
  const { sender } = scene
  const contact = transaction.find('contacts', sender.name)
  // After a key change the sender may be a different person. No receipt is sent, so the sender repeats the setting.
  if (contact && hasKeyChanged(contact)) {
    askAboutIgnoredLifetime(deps, transaction, scene.conversation, lifetime)
    return doubtLifetime(transaction, scene.group)
  }
  if (!acceptOrWithholdUpdate(deps, transaction, scene, id, '')) return
  // A setting from a wrong clock counts from its arrival.
  const isMisdated = !isKnown && isFromFuture(deps, lifetime.setAtMs)
  const dated = isMisdated ? { ...lifetime, setAtMs: Math.floor(scene.arrivedAtMs) } : lifetime
  await handleStatedLifetime(deps, transaction, scene, dated, isKnown ? 'reported' : 'set')
}

/** Asks a group about a lifetime from a name whose key we have not accepted. The members who have accepted it may vouch for it. */
export function askAboutIgnoredLifetime(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, kind, lifetime: known }: ConversationRow,
  stated: MessageLifetime | undefined,
): void {
  if (kind === 'group' && stated && takesPrecedence(deps, stated, known))
    probeAfterSignOfLoss(deps, transaction, key)
}

/** Handles the lifetime that a member has stated or relayed, or its statement that there is none. */
export async function handleStatedLifetime(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation: { key }, group, sender, arrivedAtMs }: MessageContext,
  lifetime: MessageLifetime | undefined,
  source: Source,
): Promise<void> {
  // A member may relay an outdated lifetime.
  if (hasPermission(group, sender.name, 'timer')) confirmLifetime(transaction, key)
  const row = transaction.find('conversations', key)
  if (row === undefined || lifetime === undefined) return
  // A message that reported the lifetime has overtaken its announcement.
  const revealsSetter =
    isSameLifetime(lifetime, row.lifetime) && source === 'set' && row.lifetimeBy === undefined
  if (!revealsSetter && !takesPrecedence(deps, lifetime, row.lifetime)) return
  // Our own devices send their copies late on purpose, and are trusted to give the right time of their own setting. One
  // that they only pass on may have been backdated by a member.
  const announcedAtMs =
    sender.name === deps.name && source === 'set' ? lifetime.setAtMs : arrivedAtMs
  const lifetimeSinceMs = revealsSetter
    ? Math.min(announcedAtMs, row.lifetimeSinceMs ?? 0)
    : announcedAtMs
  const updated = { ...row, lifetimeSinceMs }
  storeLifetimeAndNotify(deps, transaction, updated, lifetime, sender.name, source)
  await applyLifetimeSince(deps, transaction, key, lifetime, announcedAtMs)
}

/** The later setting wins, but one with an impossible date loses to any other. The order of arrival makes no difference. */
export function takesPrecedence(
  deps: MessengerDeps,
  stated: MessageLifetime,
  known: MessageLifetime | undefined,
): boolean {
  const isImpossible = isFromFuture(deps, stated.setAtMs)
  if (known && isImpossible !== isFromFuture(deps, known.setAtMs)) return !isImpossible
  return isLaterLifetime(stated, known)
}
