/**
 * Marks the messages that a device may have written after its name removed it, if we learn of the removal late or do not know its
 * exact time. Nodes serve only a name's newest registration. After a missed one, the removal can therefore lie anywhere after the
 * last lookup that listed the device.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { checkpointFreshMs } from '../../../proto/limits.js'
import { putChangedMessage } from '../conversations/history.js'
import type { RecipientInfo } from '../mail/mail.js'
import { hasKey } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { iterateDescending } from '../store/row-pages.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'

/** A search for late messages begins this long before the removal, because the history is sorted by the time of sending. */
const searchMarginMs = 3_600_000

const lowestUsualPosition = (arrivedAtMs: number): number => (arrivedAtMs - searchMarginMs) * 1_000

/** A prefix tells the devices of one name apart, and keeps the rows small. */
const shortKeyOf = (deviceKey: Uint8Array): string => bytesToHex(deviceKey.subarray(0, 8))

/**
 * Returns the fields that record which device has written or edited a message, with the mark if it may have been removed by then.
 * @throws LookupNeeded
 */
export function authorshipFieldsOf(
  deps: MessengerDeps,
  transaction: Transaction,
  { sender, arrivedAtMs }: { readonly sender: Member; readonly arrivedAtMs: number },
  before?: HistoryRow,
): Pick<HistoryRow, 'arrivals' | 'isAfterRemoval'> {
  const contact = transaction.find('contacts', sender.name)
  const device = shortKeyOf(sender.deviceKey)
  // The id of an orphan stream has only this prefix of its author's key.
  const [, removedMs] =
    Object.entries(contact?.earliestRemovalMs ?? {}).find(([key]) => key.startsWith(device)) ?? []
  const isAfterRemoval = removedMs !== undefined && arrivedAtMs >= removedMs
  // A retired name may have been registered again with the same device.
  if (isAfterRemoval && hasKey(contact?.devices ?? [], sender.deviceKey))
    deps.nameCache.requireRecentLookup(sender.name)
  const latestMs = Math.max(arrivedAtMs, before?.arrivals?.[device] ?? 0)
  return {
    arrivals: { ...before?.arrivals, [device]: latestMs },
    ...(isAfterRemoval && { isAfterRemoval }),
  }
}

/** Widens a later search if a sender has written far back in the history, by an edit or with an old date. */
export function recordIfBackdated(
  transaction: Transaction,
  { sender, place = 0 }: HistoryRow,
  arrivedAtMs: number,
): void {
  const contact = transaction.find('contacts', sender)
  if (contact === undefined || place >= lowestUsualPosition(arrivedAtMs)) return
  const { backdated: earlier, listedAtMs = 0 } = contact
  if (earlier && earlier.atMs >= arrivedAtMs && earlier.place <= place) return
  const backdated =
    earlier && earlier.atMs >= listedAtMs
      ? { place: Math.min(place, earlier.place), atMs: Math.max(arrivedAtMs, earlier.atMs) }
      : { place, atMs: arrivedAtMs }
  transaction.put('contacts', { ...contact, backdated })
}

/** Records that a confirmed lookup has listed the contact's devices. */
export async function recordDevicesListed(deps: MessengerDeps, name: string): Promise<void> {
  const answer = deps.mail.remembered(name)
  const known = deps.transactions.find('contacts', name)
  if (known === undefined || answer?.addressee?.sequence !== known.sequence || answer.isUnconfirmed)
    return
  const listedAtMs = Math.floor(deps.timeMs() - answer.ageMs - checkpointFreshMs)
  // Smaller steps are not worth a write.
  if (listedAtMs < (known.listedAtMs ?? known.firstSeenMs) + checkpointFreshMs) return
  await deps.transactions.step(async (transaction) => {
    const contact = transaction.find('contacts', name)
    if (contact) transaction.put('contacts', { ...contact, listedAtMs })
  })
}

type Listing = Pick<RecipientInfo, 'sequence' | 'issuedAtMs' | 'devices'>

/**
 * Marks the stored messages of the devices that a later registration has removed.
 * @returns The field of the contact by which their further messages are marked.
 */
export async function markMessagesOfRemovedDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  before: ContactRow,
  after: Listing,
): Promise<Pick<ContactRow, 'earliestRemovalMs'>> {
  const removed = before.devices.filter((key) => !hasKey(after.devices, key))
  if (removed.length === 0 && before.earliestRemovalMs === undefined) return {}
  const isNext = after.sequence === before.sequence + 1
  const sinceMs = Math.min(after.issuedAtMs, isNext ? deps.timeMs() : (before.listedAtMs ?? 0))
  for (const { key, kind } of removed.length > 0 ? transaction.list('conversations') : []) {
    if (kind === 'group' || before.key === deps.name || key === directConversationKey(before.key))
      await markStoredMessages(transaction, key, before, removed, sinceMs)
  }
  const listed = after.devices.map(bytesToHex)
  // Once the record in `unlistedAtMs` has expired, everything from that device is refused.
  const earlier = Object.entries(before.earliestRemovalMs ?? {}).filter(
    ([device]) => before.unlistedAtMs?.[device] !== undefined && !listed.includes(device),
  )
  return {
    earliestRemovalMs: Object.fromEntries([
      ...earlier,
      ...removed.map((key) => [bytesToHex(key), sinceMs]),
    ]),
  }
}

/** Marks the messages that a name's devices have written since its retirement, and those that follow. */
export async function applyRetirement(
  deps: MessengerDeps,
  name: string,
  retirement: Omit<Listing, 'devices'>,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const before = transaction.find('contacts', name)
    if (before === undefined || retirement.sequence <= before.sequence) return
    if (before.devices.every((key) => bytesToHex(key) in (before.earliestRemovalMs ?? {}))) return
    const field = await markMessagesOfRemovedDevices(deps, transaction, before, {
      ...retirement,
      devices: [],
    })
    transaction.put('contacts', {
      ...before,
      ...field,
      retiredAtMs: Math.min(retirement.issuedAtMs, deps.timeMs()),
    })
  })
}

/** Marks the messages of a conversation that these devices of a name have written or edited since a time. */
export async function markStoredMessages(
  transaction: Transaction,
  conversation: string,
  { key: name, backdated }: ContactRow,
  removed: readonly Uint8Array[],
  sinceMs: number,
): Promise<void> {
  const devices = removed.map(shortKeyOf)
  const usual = lowestUsualPosition(sinceMs)
  const lowest = backdated && backdated.atMs >= sinceMs ? Math.min(usual, backdated.place) : usual
  const isLate = ({ sender, arrivals }: HistoryRow) =>
    sender === name && devices.some((device) => (arrivals?.[device] ?? -1) >= sinceMs)
  for await (const row of iterateDescending((before, limit) =>
    transaction.readHistoryPage(conversation, before, limit),
  )) {
    if ((row.place ?? 0) < lowest) break
    if (isLate(row) && !row.isAfterRemoval)
      putChangedMessage(transaction, { ...row, isAfterRemoval: true })
  }
}
