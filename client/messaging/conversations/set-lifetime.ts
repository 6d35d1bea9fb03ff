/**
 * Sets and receives the lifetime of disappearing messages in a conversation. Any member may set it, unless admins
 * restrict that right. Each message also carries the lifetime that its author knew.
 */
import { messageIdBytes } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { isChanged } from '../contacts/contacts.js'
import {
  isLater,
  type LifetimeContent,
  lifetimeSecondsMax,
  lifetimeSecondsMin,
  type TextLifetime,
} from '../content/text-lifetime.js'
import { hasKey, openGroup, writingGroup } from '../groups/group-states.js'
import { expectAllowed } from '../groups/roles/permissions.js'
import type { Member } from '../mls/group.js'
import { announcesReactions } from '../mls/versions.js'
import { admit, type Scene } from '../receive/scene.js'
import { isFromFuture, type MessengerParts } from '../runtime/messenger-parts.js'
import { expectOthers } from '../send/amend-text.js'
import { queueAmendment } from '../send/outgoing-amendments.js'
import { queueContent } from '../send/outgoing-messages.js'
import { retryNow } from '../send/retry-now.js'
import type { ConversationRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { putAmendment } from './amendments.js'
import { endThoseSince } from './endings.js'
import { putNote, writingTimeMs } from './history.js'
import { conversationOf } from './views.js'

/**
 * Validates a lifetime in milliseconds and returns it in seconds.
 * @throws ClientError `invalid-input`
 */
export function expectLifetime(ms: number): number {
  const seconds = ms / 1_000
  const isOne = seconds >= lifetimeSecondsMin && seconds <= lifetimeSecondsMax
  if (Number.isInteger(seconds) && (seconds === 0 || isOne)) return seconds
  const sentence = 'The time must be 0 (off), or whole seconds from a minute to four weeks.'
  throw new ClientError('invalid-input', sentence)
}

/**
 * Sets the lifetime of all messages that are written in the conversation from now on.
 * @throws ClientError `unknown-name`, `refused`, `key-changed`
 */
export async function setLifetime(
  parts: MessengerParts,
  key: string,
  seconds: number,
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const row = transaction.find('conversations', key)
    if (row === undefined || row.isDeleted) {
      throw new ClientError('unknown-name', 'Conversation not found.')
    }
    if (row.standing !== 'open') {
      throw new ClientError('refused', { code: 'not-in-conversation' })
    }
    const group = writingGroup(transaction, row)
    if (group) expectAllowed(group, parts.name, 'timer', 'set how long messages stay')
    const before = row.lifetime
    if (seconds === (before?.seconds ?? 0)) return
    const names = expectOthers(parts, transaction, key)
    // The setting is dated after all known messages and settings, even if the clocks disagree, so that earlier messages
    // stay.
    const isKnown = before !== undefined && !isFromFuture(parts, before.setAtMs)
    const setAtMs = Math.max(
      await writingTimeMs(parts, transaction, key),
      isKnown ? before.setAtMs + 1 : 0,
    )
    adopt(parts, transaction, row, { seconds, setAtMs }, parts.name, 'set')
    // Without an MLS group there is no recipient yet. The first message will carry the lifetime.
    if (row.groups.length === 0) return
    const amends = {
      what: 'lifetime',
      writer: parts.name,
      id: parts.random(messageIdBytes),
      sentAtMs: setAtMs,
    } as const
    const said = { conversation: key, names, amends, text: `${seconds}`, atMs: setAtMs }
    await queueAmendment(parts, transaction, putAmendment(parts, transaction, said))
    retryNow(parts, transaction, key)
  })
}

/** `set`: the sender says that it has set the lifetime. `reported`: the sender only passes it on. */
type Source = 'set' | 'reported'

function adopt(
  parts: MessengerParts,
  transaction: Transaction,
  row: ConversationRow,
  lifetime: TextLifetime,
  sender: string,
  source: Source,
): void {
  const { lifetimeBy: _, ...others } = row
  const after = { ...others, lifetime, ...(source === 'set' && { lifetimeBy: sender }) }
  transaction.put('conversations', after)
  // A report that changes nothing needs no note.
  if (source === 'set' || lifetime.seconds !== (row.lifetime?.seconds ?? 0)) {
    putNote(parts, transaction, {
      conversation: row.key,
      note: 'lifetime',
      text: `${lifetime.seconds}`,
      sender,
      ...(source === 'set' && { names: [sender] }),
    })
  }
  const conversation = conversationOf(transaction, after, parts.name)
  transaction.tell({ kind: 'group-changed', conversation })
}

export async function takeLifetime(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  { id, lifetime, isKnown }: LifetimeContent,
): Promise<void> {
  const { sender } = scene
  const contact = transaction.find('contacts', sender.name)
  // After a key change the sender may be a different person. No receipt is sent, so the sender repeats the setting.
  if (contact && isChanged(contact)) return
  if (!admit(parts, transaction, scene, id, '')) return
  await learnLifetime(parts, transaction, scene, lifetime, isKnown ? 'reported' : 'set')
}

/** Handles the lifetime that a member with the right to set it has stated, or its statement that there is none. */
export async function learnLifetime(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation: { key }, sender, arrivedAtMs }: Scene,
  lifetime: TextLifetime | undefined,
  source: Source,
): Promise<void> {
  const stored = transaction.find('conversations', key)
  if (stored === undefined) return
  const { isLifetimeUnconfirmed, ...row } = stored
  if (isLifetimeUnconfirmed) transaction.put('conversations', row)
  if (lifetime === undefined) return
  const { setAtMs, seconds } = row.lifetime ?? {}
  // A message that reported the lifetime has overtaken its announcement.
  const isNamed =
    setAtMs === lifetime.setAtMs &&
    seconds === lifetime.seconds &&
    source === 'set' &&
    row.lifetimeBy === undefined
  const isImpossible = row.lifetime !== undefined && isFromFuture(parts, row.lifetime.setAtMs)
  const isNext = isImpossible && !isFromFuture(parts, lifetime.setAtMs)
  if (!isNamed && !isNext && !isLater(lifetime, row.lifetime)) return
  adopt(parts, transaction, row, lifetime, sender.name, source)
  // Our own devices send their copies late on purpose, and are trusted to give the right time.
  const announcedAtMs = sender.name === parts.name ? lifetime.setAtMs : arrivedAtMs
  await endThoseSince(parts, transaction, key, lifetime, announcedAtMs)
}

/**
 * Sends the current lifetime to newly added devices, so that their first messages disappear like those of the other
 * members.
 */
export async function tellLifetime(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const group = transaction.find('groups', key)
  const lifetime = group && transaction.find('conversations', group.conversation)?.lifetime
  if (group === undefined || lifetime === undefined || added.length === 0) return
  const opened = await openGroup(parts, transaction, key)
  const keys = added.map(({ deviceKey }) => deviceKey)
  const knowing = group.members.filter(
    ({ deviceKey, leafIndex }) => hasKey(keys, deviceKey) && announcesReactions(opened, leafIndex),
  )
  if (knowing.length === 0) return
  const id = parts.random(messageIdBytes)
  const content = { kind: 'lifetime', id, lifetime, isKnown: true } as const
  await queueContent(parts, transaction, group, content, {
    names: [...new Set(knowing.map(({ name }) => name))],
    devices: knowing.map(({ deviceKey }) => deviceKey),
    isExpendable: true,
  })
}
