/**
 * The order of a group's commits, which its sequencer keeps: what is asked of it, what it shows, and which commit has
 * been taken without its word. docs/protocol/messages.md, "Order of commits".
 */
import { hexToBytes } from '../../../../proto/basics/bytes.js'
import { devicesMax } from '../../../../proto/limits.js'
import type { CommitOrder } from '../../../../proto/requests/messages.js'
import { ClientError } from '../../../core/errors.js'
import { decodeInner } from '../../content/envelope-content.js'
import { open } from '../../envelope/envelope.js'
import { epochKey } from '../../mls/epoch-key.js'
import { decodeGroup, type Group } from '../../mls/group.js'
import { orderOf } from '../../mls/order.js'
import { unprovenMax } from '../../runtime/limits.js'
import type { MessengerParts } from '../../runtime/messenger-parts.js'
import { sealLetter } from '../../send/letters.js'
import type { GroupRow, OrderedPart, PendingRow, UnprovenRow } from '../../store/message-store.js'
import type { Transaction } from '../../store/transactions.js'
import { dropCommits } from '../group-states.js'

/**
 * The letter for the sequencer goes to the creator's name. It is sealed for the creator's devices, which get it
 * that way, and for the epoch's key, so that any member can open it that loses the place to it.
 * @param group before the commit
 */
export async function sealForOrder(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  group: Group,
  message: Uint8Array,
): Promise<OrderedPart> {
  const { publicKey } = await epochKey(parts.engine, group)
  const leaves = row.members.filter(({ name }) => name === row.creator)
  const listed = transaction.find('contacts', row.creator)?.devices ?? []
  const devices = leaves.length > 0 ? leaves.map(({ deviceKey }) => deviceKey) : listed
  const readers = [publicKey, ...devices].slice(0, devicesMax)
  const letter = await sealLetter(parts, row.creator, readers, message)
  return { ...letter, order: await orderOf(parts.engine, group) }
}

/** By which the sequencer knows the place of a commit. */
export function placeOf({ key, epoch, order }: PendingRow | UnprovenRow): CommitOrder {
  return order ?? { group: hexToBytes(key), epoch }
}

/** The place is taken, so long ago that nobody can say by which commit. */
export function isForgotten(error: unknown): boolean {
  return error instanceof ClientError && error.details.refusal?.code === 'superseded'
}

/** @param group in the epoch of the place @returns the commit that has it; undefined when it is none that we can open */
export async function openOrdered(
  parts: MessengerParts,
  group: Group,
  creator: string,
  envelope: Uint8Array,
): Promise<Uint8Array | undefined> {
  const { opener } = await epochKey(parts.engine, group)
  const recipient = { federationId: parts.federationId, name: creator }
  const bytes = await open(envelope, recipient, [opener, parts.opener])
  const inner = bytes && decodeInner(bytes)
  return inner?.kind === 'mls' ? inner.message : undefined
}

/**
 * A commit that came from its maker: whether it has its place, only the sequencer can say.
 * @param row of the group before the commit, whose state is still the one in the rows
 * @param isHeld it is not taken before that is known
 */
export async function unprovenOf(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  message: Uint8Array,
  isHeld: boolean,
): Promise<UnprovenRow> {
  const { key, epoch } = row
  const before = await stateOf(transaction, key)
  const letter = await sealForOrder(
    parts,
    transaction,
    row,
    decodeGroup(parts.engine, before),
    message,
  )
  const nowMs = parts.clock.nowMs()
  return {
    key,
    epoch,
    ...letter,
    commit: message,
    before,
    isHeld,
    isOwn: false,
    takenAtMs: nowMs,
    attempts: 0,
    dueAtMs: nowMs,
  }
}

/** Our own commit, which the sequencer has placed. It is asked once more, in case it told others something else. */
export async function ownUnprovenOf(
  parts: MessengerParts,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  { messageId, envelope, receiptKey, order, commit }: PendingRow,
): Promise<UnprovenRow> {
  const nowMs = parts.clock.nowMs()
  return {
    key,
    epoch,
    messageId,
    envelope,
    receiptKey,
    commit,
    isHeld: false,
    isOwn: true,
    ...(order && { order }),
    before: await stateOf(transaction, key),
    takenAtMs: nowMs,
    attempts: 0,
    dueAtMs: nowMs + parts.timings.catchUpMs,
  }
}

async function stateOf(transaction: Transaction, key: string): Promise<Uint8Array> {
  const row = await transaction.get('states', key)
  if (row === undefined) throw new Error('A group without a state.')
  return row.state
}

/** Removes all changes of a group that goes on in another one. */
export function dropChanges(transaction: Transaction, key: string): void {
  dropCommits(transaction, key)
  for (const change of transaction.list('wishes'))
    if (change.group === key) transaction.remove('wishes', change.key)
}

/** Something does not fit the commit that was taken last: the sequencer is asked at once. */
export function doubt(transaction: Transaction, key: string): void {
  const row = transaction.find('unproven', key)
  if (row?.isOwn && row.attempts === 0) transaction.put('unproven', { ...row, dueAtMs: 0 })
}

/** Whether the group's last commit is by another, and may have no place: nothing is built on it. */
export function isUnproven(transaction: Pick<Transaction, 'find'>, key: string): boolean {
  return transaction.find('unproven', key)?.isOwn === false
}

/**
 * Whether the next commit of another member has to wait for the word of the sequencer. It does not once the sequencer has failed
 * to answer: that may last for weeks, and nothing that members write could be read meanwhile.
 */
export function holdsNextCommit(transaction: Pick<Transaction, 'find'>, key: string): boolean {
  const row = transaction.find('unproven', key)
  if (row === undefined || row.isOwn) return false
  const all = [row, ...(row.later ?? [])]
  return row.attempts === 0 || all.length >= unprovenMax || all.some(({ isHeld }) => isHeld)
}

/** @param earlier what was unproven when `next` came */
export function withLater(earlier: UnprovenRow | undefined, next: UnprovenRow): UnprovenRow {
  if (earlier === undefined || earlier.isOwn) return next
  return { ...earlier, later: [...(earlier.later ?? []), next] }
}
