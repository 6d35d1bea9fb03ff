/**
 * Handles requests to join one of our groups by its link. The member who receives a request checks that the name lists
 * the requesting device, and adds the name if the link's rule allows that. Otherwise it forwards the request to the
 * other members, who can approve it too.
 *
 * `knock` is the wire and stored name of a join request, and `door` is the stored name of the link's state.
 */
import { RefusedError } from '../../../../proto/errors.js'
import { ClientError } from '../../../core/errors.js'
import { expectTrusted, isChanged } from '../../contacts/contacts.js'
import { reactingNames } from '../../contacts/reacting-devices.js'
import { formerNamesMax, type KnockContent } from '../../content/group-door.js'
import {
  decodeKnock,
  encodeKnockRefusal,
  isOfLink,
  type Knock,
  type RefusalReason,
} from '../../content/knock.js'
import { conversationOf } from '../../conversations/views.js'
import { acceptsSignedRequests } from '../../mls/versions.js'
import type { Scene } from '../../receive/scene.js'
import { knocksMax, knocksOfDayMax } from '../../runtime/limits.js'
import {
  callDeadline,
  canRepeat,
  dueWithin,
  type MessengerParts,
  pairKey,
  repeatAtMs,
} from '../../runtime/messenger-parts.js'
import { askIfHeld, stepAsking } from '../../runtime/step-asking.js'
import { drawnBelow } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { putLetters } from '../../send/letters.js'
import { expectWriting, queueContent } from '../../send/outgoing-messages.js'
import type { ConversationRow, DoorPart, GroupRow, KnockPart } from '../../store/message-store.js'
import type { Reading, Transaction } from '../../store/transactions.js'
import { expectGroup, hasKey, namesOf, openGroup, writingGroup } from '../group-states.js'
import { putChange } from '../pending-changes.js'
import { expectAllowed, may } from '../roles/permissions.js'

const dayMs = 86_400_000
/**
 * The maximum age of a request, which is the longest time that an envelope can be in transit. After that, the requester
 * has to ask again.
 */
const ageMsMax = 28 * dayMs

type Asking = Pick<Knock, 'id' | 'name' | 'deviceKey'>
type WithDoor = ConversationRow & { readonly door: DoorPart }

/** Handles a join request that was sent directly to us, outside MLS. */
export async function takeKnock(parts: MessengerParts, message: Uint8Array): Promise<void> {
  const { transactions } = parts
  const knock = verifiedKnock(parts, message)
  if (knock === undefined) return
  await transactions.step(async (transaction) => {
    const rows = transaction.list('conversations').filter(hasDoor)
    const row = rows.find(({ door }) => door.link && isOfLink(knock, door.link.secret))
    const isGone = row && (row.standing === 'left' || row.standing === 'removed')
    if (isGone) return refuse(parts, transaction, row, knock, 'not-in-group')
    // Only a successor that we have joined counts, because any member can name one that does not exist.
    const isLeft = transaction.find('conversations', row?.successor ?? '') !== undefined
    if (row !== undefined && !isLeft) {
      if (row.standing === 'open')
        keepKnock(parts, transaction, row, { ...knock, request: message }, 'unchecked')
      return
    }
    const ended =
      row ?? rows.find(({ door }) => door.former.some((secret) => isOfLink(knock, secret)))
    if (ended !== undefined) await refuse(parts, transaction, ended, knock, 'withdrawn')
  })
}

/** Returns the request, if it is recent and signed by the device that it names. */
function verifiedKnock(parts: MessengerParts, message: Uint8Array): Knock | undefined {
  try {
    const knock = decodeKnock(parts.federationId, parts.engine.signatures, message)
    const isRecent = Math.abs(parts.timeMs() - knock.sentAtMs) <= ageMsMax
    return isRecent && knock.name !== parts.name ? knock : undefined
  } catch (error) {
    // Strangers can send anything, so a warning would be of no use.
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function hasDoor(row: ConversationRow): row is WithDoor {
  return row.door !== undefined
}

/** Returns the group's daily request counter after one more request, or undefined if the daily limit is reached. */
function counted(parts: MessengerParts, { knocksOfDay }: DoorPart) {
  const day = Math.floor(parts.timeMs() / dayMs)
  const count = knocksOfDay?.day === day ? knocksOfDay.count + 1 : 1
  return count > knocksOfDayMax ? undefined : { day, count }
}

async function refuse(
  parts: MessengerParts,
  transaction: Transaction,
  row: WithDoor,
  { id, name, deviceKey }: Asking,
  reason: RefusalReason,
): Promise<void> {
  const { federationId, engine } = parts
  const knocksOfDay = counted(parts, row.door)
  if (knocksOfDay === undefined) return
  transaction.put('conversations', { ...row, door: { ...row.door, knocksOfDay } })
  await putLetters(parts, transaction, {
    conversation: row.key,
    group: '',
    message: encodeKnockRefusal(federationId, engine.signer, {
      knock: id,
      reason,
      deviceKey: engine.deviceKey,
    }),
    messageKind: 'knock-refusal',
    recipients: new Map([[name, [deviceKey]]]),
    isExpendable: true,
  })
}

/**
 * Stores a join request and returns the updated conversation.
 * @returns Undefined if the request is known already, its sender is blocked or was declined, or a limit is reached.
 */
function keepKnock(
  parts: MessengerParts,
  transaction: Transaction,
  row: WithDoor,
  { id, name, deviceKey, request }: Asking & Pick<KnockPart, 'request'>,
  state: KnockPart['state'],
): WithDoor | undefined {
  if (transaction.find('contacts', name)?.isBlocked) return undefined
  const nowMs = parts.timeMs()
  const { door } = row
  const knocks = door.knocks.filter(({ atMs }) => Math.abs(nowMs - atMs) <= ageMsMax)
  const known = knocks.find((one) => one.name === name)
  if (known !== undefined && known.state !== 'unchecked') return undefined
  const others = knocks.filter((one) => one !== known)
  const waiting = others.filter((one) => one.state !== 'declined')
  const declined = others.filter((one) => one.state === 'declined').slice(-knocksOfDayMax)
  const knocksOfDay = counted(parts, door)
  // The limits apply only to strangers, so that a flood through a published link cannot lock out our contacts.
  if (!isAcquainted(transaction, { name, deviceKey })) {
    if (knocksOfDay === undefined || waiting.length >= knocksMax) return undefined
  }
  const knock: KnockPart = {
    name,
    id,
    deviceKey,
    atMs: nowMs,
    state,
    attempts: 0,
    dueAtMs: 0,
    ...(state === 'unchecked' && request && { request }),
  }
  const after = {
    ...row,
    door: {
      ...door,
      knocks: [...declined, ...waiting, knock],
      ...(knocksOfDay && { knocksOfDay }),
    },
  }
  putRow(parts, transaction, after)
  return after
}

function putRow(parts: MessengerParts, transaction: Transaction, row: ConversationRow): void {
  transaction.put('conversations', row)
  const conversation = conversationOf(transaction, row, parts.name)
  transaction.tell({ kind: 'group-changed', conversation })
}

/** Updates the stored join request of a name, or removes it if `change` is undefined. */
function putKnock(
  parts: MessengerParts,
  transaction: Transaction,
  row: WithDoor,
  name: string,
  change: Partial<KnockPart> | undefined,
): void {
  const knocks = row.door.knocks.flatMap((one) => {
    if (one.name !== name) return [one]
    return change === undefined ? [] : [{ ...one, ...change }]
  })
  putRow(parts, transaction, { ...row, door: { ...row.door, knocks } })
}

/**
 * Whether the requester is an unblocked contact in an open direct conversation, with the trusted key and a device that
 * we know.
 */
function isAcquainted(
  reading: Reading,
  { name, deviceKey }: Pick<Asking, 'name' | 'deviceKey'>,
): boolean {
  const contact = reading.find('contacts', name)
  if (contact === undefined || isChanged(contact) || contact.isBlocked) return false
  const isOpen = reading.find('conversations', pairKey(name))?.standing === 'open'
  return isOpen && hasKey(contact.devices, deviceKey)
}

/** Whether the link's rule admits the requester without the user's approval. A former member always needs approval. */
function comesIn(reading: Reading, row: WithDoor, asking: Asking): boolean {
  const contact = reading.find('contacts', asking.name)
  if (row.formerMembers?.includes(asking.name)) return false
  if (contact !== undefined && (isChanged(contact) || contact.isBlocked)) return false
  const entry = row.door.link?.entry
  return entry === 'anybody' || (entry === 'known' && isAcquainted(reading, asking))
}

// ---------------------------------------------------------------- Verifying the requester's device

export function dueKnocks(parts: MessengerParts): WorkQueue[] {
  const rows = parts.transactions.list('conversations').filter(hasDoor)
  return rows.flatMap(({ key, door }) =>
    door.knocks
      .filter(({ state }) => state === 'unchecked')
      .map(({ name, dueAtMs }) => ({
        queue: `${key} ${name}`,
        dueAtMs: dueWithin(parts, dueAtMs, parts.timings.repeatMaxMs),
      })),
  )
}

export async function runKnocks(parts: MessengerParts, queue: string): Promise<void> {
  const [key = '', name = ''] = queue.split(' ')
  try {
    await askIfHeld(parts, name, callDeadline(parts))
    await stepAsking(parts, (transaction) => answer(parts, transaction, key, name))
  } catch (error) {
    if (parts.signal.aborted) return
    canRepeat(error)
    await parts.transactions.step(async (transaction) => {
      const { row, knock } = knockOf(transaction, key, name)
      if (row === undefined || knock?.state !== 'unchecked') return
      const attempts = knock.attempts + 1
      putKnock(parts, transaction, row, name, { attempts, dueAtMs: repeatAtMs(parts, attempts) })
    })
  }
}

function knockOf(reading: Reading, key: string, name: string) {
  const row = reading.find('conversations', key)
  if (row === undefined || !hasDoor(row)) return {}
  return { row, knock: row.door.knocks.find((one) => one.name === name) }
}

/**
 * Checks that the name lists the requesting device, and then approves the request or forwards it to the other members.
 * @throws LookupNeeded
 */
async function answer(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  name: string,
): Promise<void> {
  const { row, knock } = knockOf(transaction, key, name)
  if (row === undefined || knock?.state !== 'unchecked') return
  const group = writingGroup(transaction, row)
  const isOfName = parts.nameCache.isListed(name, knock.deviceKey)
  const isPossible = row.standing === 'open' && group && !namesOf(group).includes(name)
  if (!isOfName || !isPossible) return putKnock(parts, transaction, row, name, undefined)
  if (may(group, parts.name, 'invite') && comesIn(transaction, row, knock)) {
    putChange(parts, transaction, group.key, { want: 'add', name })
    return putKnock(parts, transaction, row, name, { state: 'waiting', ...admittedBy(row) })
  }
  putKnock(parts, transaction, row, name, { state: 'waiting' })
  await tellOthers(parts, transaction, group, knock)
}

async function tellOthers(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { id, name, deviceKey, atMs, request }: KnockPart,
): Promise<void> {
  const names = await reactingNames(parts, transaction, group, namesOf(group))
  const state = await openGroup(parts, transaction, group.key)
  const older = group.members
    .filter(
      ({ leafIndex }) => leafIndex !== group.ownLeaf && !acceptsSignedRequests(state, leafIndex),
    )
    .map((member) => member.name)
  const unsigned: KnockContent = { kind: 'knock', id, name, deviceKey, sentAtMs: atMs }
  const variants = [
    [request ? { ...unsigned, request } : unsigned, names.filter((one) => !older.includes(one))],
    [unsigned, names.filter((one) => older.includes(one))],
  ] as const
  for (const [content, recipients] of variants) {
    const current = transaction.find('groups', group.key) ?? group
    if (recipients.length === 0) continue
    await queueContent(parts, transaction, current, content, { names: recipients })
  }
}

/**
 * Handles a request that another member has forwarded. That member could have invented it, to learn who our contacts are. So
 * only a request with the requester's signature is approved automatically.
 */
export function takeKnockOf(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, group }: Pick<Scene, 'conversation' | 'group'>,
  content: KnockContent,
): void {
  if (conversation.standing !== 'open' || !hasDoor(conversation)) return
  const { name, request } = content
  if (namesOf(group).includes(name)) return
  if (request !== undefined && !isSignedBy(parts, conversation.door, content, request)) return
  // An unsigned request for the same name may have come first.
  const isWaiting = conversation.door.knocks.some(
    (one) => one.name === name && one.state === 'waiting',
  )
  const kept = isWaiting
    ? conversation
    : keepKnock(parts, transaction, conversation, content, 'waiting')
  if (kept === undefined || request === undefined) return
  if (!may(group, parts.name, 'invite') || !comesIn(transaction, conversation, content)) return
  if (!parts.nameCache.isListed(name, content.deviceKey)) return
  // Several members may know the requester, and one commit is enough, so each waits a random time.
  const delayMs = drawnBelow(parts.timings.spreadMs, parts.random)
  putChange(parts, transaction, group.key, { want: 'add', name, delayMs })
  putKnock(parts, transaction, kept, name, admittedBy(kept))
}

/** Whether the request is by the named device, and for the current link of this group. */
function isSignedBy(
  parts: MessengerParts,
  { link }: DoorPart,
  { name, deviceKey }: Asking,
  request: Uint8Array,
): boolean {
  const knock = verifiedKnock(parts, request)
  if (knock === undefined || link === undefined || !isOfLink(knock, link.secret)) return false
  return knock.name === name && hasKey([knock.deviceKey], deviceKey)
}

function admittedBy({ door }: WithDoor): Pick<KnockPart, 'admitted'> {
  return door.link === undefined ? {} : { admitted: door.link.entry }
}

// ---------------------------------------------------------------- The user's decisions

/**
 * Approves a join request by hand.
 * @throws ClientError `unknown-name` if there is no such request, `key-changed`, `refused`
 */
export async function letIn(parts: MessengerParts, key: string, name: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const group = expectWriting(transaction, expectGroup(transaction, key))
    expectAllowed(group, parts.name, 'invite', 'approve requests to join')
    const row = expectKnock(transaction, key, name)
    expectTrusted(transaction, [name])
    const wanted = { want: 'add', name } as const
    putChange(parts, transaction, group.key, wanted)
    putKnock(parts, transaction, row, name, { admitted: 'by-hand' })
  })
}

/**
 * Hides a join request on this device. Neither the requester nor the members are told, and other members can still
 * approve it.
 */
export async function turnAway(parts: MessengerParts, key: string, name: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const row = expectKnock(transaction, key, name)
    putKnock(parts, transaction, row, name, { state: 'declined' })
  })
}

function expectKnock(transaction: Transaction, key: string, name: string): WithDoor {
  const { row, knock } = knockOf(transaction, key, name)
  if (row !== undefined && knock !== undefined) return row
  throw new ClientError('unknown-name', { code: 'no-join-request', name })
}

/** Updates the join requests and the list of former members after a commit has added or removed names. */
export function settleKnocks(
  transaction: Transaction,
  row: ConversationRow,
  group: string,
  { added, removed }: { readonly added: readonly string[]; readonly removed: readonly string[] },
): ConversationRow {
  if (row.kind === 'pair' || added.length + removed.length === 0) return row
  for (const change of transaction.list('wishes')) {
    const { want, name, deviceKey } = change
    // Another member approved the name at the same time. Our addition is dropped, or it would undo a removal that
    // follows soon.
    const isOver = want === 'add' && deviceKey === undefined && added.includes(name)
    if (isOver && change.group === group) transaction.remove('wishes', change.key)
  }
  const before = (row.formerMembers ?? []).filter((name) => !added.includes(name))
  const formerMembers = [...before.filter((name) => !removed.includes(name)), ...removed]
  const knocks = row.door?.knocks.filter(({ name }) => !added.includes(name)) ?? []
  const after: ConversationRow = {
    ...row,
    formerMembers: formerMembers.slice(-formerNamesMax),
    ...(row.door && { door: { ...row.door, knocks } }),
  }
  transaction.put('conversations', after)
  return after
}
