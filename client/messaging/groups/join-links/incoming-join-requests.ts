/**
 * Handles requests to join one of our groups by its link. The member who receives a request checks that the name lists
 * the requesting device, and adds the name if the link's rule allows that. Otherwise it forwards the request to the
 * other members, who can approve it too.
 *
 * `knock` is the wire and stored name of a join request, and `door` is the stored name of the link's state.
 */

import { RefusedError } from '../../../../proto/errors.js'
import { ClientError } from '../../../core/errors.js'
import type { MessageContext } from '../../account/message-context.js'
import { assertKeysTrusted, hasKeyChanged } from '../../contacts/contacts.js'
import { isSenderSuspended, suspensionOf } from '../../contacts/suspended-names.js'
import { formerNamesMax, type JoinRequestContent } from '../../content/group-link-content.js'
import {
  decodeJoinRequest,
  encodeJoinRefusal,
  type JoinRefusalReason,
  type JoinRequest,
  provesLinkSecret,
} from '../../content/join-request.js'
import { putConversationAndEmit } from '../../conversations/conversation-view.js'
import { namesSupportingUpdates } from '../../legacy/update-support.js'
import {
  activeGroupOf,
  hasKey,
  loadMlsState,
  memberNamesOf,
  requireGroupConversation,
} from '../../membership/group-states.js'
import { dropPendingChanges, queueGroupChange } from '../../membership/pending-changes.js'
import { assertPermission, hasPermission } from '../../membership/permissions.js'
import { acceptsSignedRequests } from '../../mls/leaf-capabilities.js'
import { joinRequestsMax, joinRequestsPerDayMax } from '../../runtime/limits.js'
import {
  clampDueTime,
  directConversationKey,
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
  retryAtMs,
} from '../../runtime/messenger-deps.js'
import { lookUpIfRegistered, stepWithLookups } from '../../runtime/step-with-lookups.js'
import { joinRequestAgeMsMax, randomBelow } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { encryptAndQueueContent, requireWritableGroup } from '../../send/outgoing-messages.js'
import type {
  ConversationRow,
  JoinLinkState,
  StoredJoinRequest,
} from '../../store/rows/conversation-rows.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { dueAfterFetch } from '../resync/fetch-progress.js'
import { isStateCurrent } from '../resync/resync-state.js'

const dayMs = 86_400_000

type Requester = Pick<JoinRequest, 'id' | 'name' | 'deviceKey'>
type ConversationWithLink = ConversationRow & { readonly door: JoinLinkState }

/** Handles a join request that was sent directly to us, outside MLS. */
export async function handleJoinRequest(deps: MessengerDeps, message: Uint8Array): Promise<void> {
  const { transactions } = deps
  const knock = verifyJoinRequest(deps, message)
  if (knock === undefined) return
  await transactions.step(async (transaction) => {
    // A successor has the link of the group that it continues, and goes first.
    const rows = transaction
      .list('conversations')
      .filter(hasLinkState)
      .sort((a, b) => Number('continuedIn' in a) - Number('continuedIn' in b))
    const row = rows.find(({ door }) => door.link && provesLinkSecret(knock, door.link.secret))
    const isGone = row && (row.standing === 'left' || row.standing === 'removed')
    if (isGone) return refuseJoinRequest(deps, transaction, row, knock, 'not-in-group')
    // Only a successor that we have joined counts, because any member can name one that does not exist.
    const isReplaced = transaction.find('conversations', row?.successor ?? '') !== undefined
    if (row !== undefined && !isReplaced) {
      if (row.standing === 'open')
        storeJoinRequest(deps, transaction, row, { ...knock, request: message }, 'unchecked')
      return
    }
    const ended =
      row ?? rows.find(({ door }) => door.former.some((secret) => provesLinkSecret(knock, secret)))
    if (ended !== undefined) await refuseJoinRequest(deps, transaction, ended, knock, 'withdrawn')
  })
}

/** Returns the request, if it is recent and signed by the device that it names. */
function verifyJoinRequest(deps: MessengerDeps, message: Uint8Array): JoinRequest | undefined {
  try {
    const knock = decodeJoinRequest(deps.federationId, deps.engine.signatures, message)
    const isRecent = Math.abs(deps.timeMs() - knock.sentAtMs) <= joinRequestAgeMsMax
    return isRecent && knock.name !== deps.name ? knock : undefined
  } catch (error) {
    // Strangers can send anything, so a warning would be of no use.
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function hasLinkState(row: ConversationRow): row is ConversationWithLink {
  return row.door !== undefined
}

/** Returns the group's daily request counter after one more request, or undefined if the daily limit is reached. */
function incrementedDailyRequestCount(deps: MessengerDeps, { knocksOfDay }: JoinLinkState) {
  const day = Math.floor(deps.timeMs() / dayMs)
  const count = knocksOfDay?.day === day ? knocksOfDay.count + 1 : 1
  return count > joinRequestsPerDayMax ? undefined : { day, count }
}

async function refuseJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationWithLink,
  { id, name, deviceKey }: Requester,
  reason: JoinRefusalReason,
): Promise<void> {
  const { federationId, engine } = deps
  const knocksOfDay = incrementedDailyRequestCount(deps, row.door)
  if (knocksOfDay === undefined) return
  transaction.put('conversations', { ...row, door: { ...row.door, knocksOfDay } })
  await sealAndQueueEnvelopes(deps, transaction, {
    conversation: row.key,
    group: '',
    message: encodeJoinRefusal(federationId, engine.signer, {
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
function storeJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationWithLink,
  { id, name, deviceKey, request }: Requester & Pick<StoredJoinRequest, 'request'>,
  state: StoredJoinRequest['state'],
): ConversationWithLink | undefined {
  if (transaction.find('contacts', name)?.isBlocked) return undefined
  const nowMs = deps.timeMs()
  const { door } = row
  const knocks = door.knocks.filter(({ atMs }) => Math.abs(nowMs - atMs) <= joinRequestAgeMsMax)
  const known = knocks.find((one) => one.name === name)
  if (known !== undefined && known.state !== 'unchecked') return undefined
  const others = knocks.filter((one) => one !== known)
  const waiting = others.filter((one) => one.state !== 'declined')
  const declined = others.filter((one) => one.state === 'declined').slice(-joinRequestsPerDayMax)
  const knocksOfDay = incrementedDailyRequestCount(deps, door)
  // The limits apply only to strangers, so that a flood through a published link cannot lock out our contacts.
  if (!isTrustedContact(transaction, { name, deviceKey })) {
    if (knocksOfDay === undefined || waiting.length >= joinRequestsMax) return undefined
  }
  const knock: StoredJoinRequest = {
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
  putConversationAndEmit(deps, transaction, after)
  return after
}

/** Updates the stored join request of a name, or removes it if `change` is undefined. */
function updateJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationWithLink,
  name: string,
  change: Partial<StoredJoinRequest> | undefined,
): void {
  const knocks = row.door.knocks.flatMap((one) => {
    if (one.name !== name) return [one]
    return change === undefined ? [] : [{ ...one, ...change }]
  })
  putConversationAndEmit(deps, transaction, { ...row, door: { ...row.door, knocks } })
}

/**
 * Whether the requester is an unblocked contact in an open direct conversation, with the trusted key and a device that
 * we know.
 */
function isTrustedContact(
  reading: RowReader,
  { name, deviceKey }: Pick<Requester, 'name' | 'deviceKey'>,
): boolean {
  const contact = reading.find('contacts', name)
  if (contact === undefined || hasKeyChanged(contact) || contact.isBlocked) return false
  const isOpen = reading.find('conversations', directConversationKey(name))?.standing === 'open'
  return isOpen && hasKey(contact.devices, deviceKey)
}

/** Whether the link's rule admits the requester without the user's approval. A former member always needs approval. */
function isAutoApproved(
  reading: RowReader,
  row: ConversationWithLink,
  requester: Requester,
): boolean {
  const contact = reading.find('contacts', requester.name)
  if (row.formerMembers?.includes(requester.name)) return false
  if (contact !== undefined && (hasKeyChanged(contact) || contact.isBlocked)) return false
  const entry = row.door.link?.entry
  return entry === 'anybody' || (entry === 'known' && isTrustedContact(reading, requester))
}

// ---------------------------------------------------------------- Verifying the requester's device

export function joinRequestDueTimes(deps: MessengerDeps): WorkQueue[] {
  const rows = deps.transactions.list('conversations').filter(hasLinkState)
  return rows.flatMap(({ key, door }) =>
    door.knocks
      .filter(({ state }) => state === 'unchecked')
      .map((knock) => ({
        queue: `${key} ${knock.name}`,
        dueAtMs: decisionDueAtMs(deps, key, knock),
      })),
  )
}

/** A decision waits for the group's unread messages, which may revoke the link or change its rule. Anybody can forge those. */
function decisionDueAtMs(deps: MessengerDeps, key: string, knock: StoredJoinRequest): number {
  const { clock, timings, transactions } = deps
  const fetchedAtMs = clock.nowMs() - Math.abs(deps.timeMs() - knock.atMs)
  const isBehind =
    !isStateCurrent(transactions, key) ||
    transactions.list('waiting').some(({ group }) => group === key)
  return Math.max(
    clampDueTime(deps, knock.dueAtMs, timings.repeatMaxMs),
    dueAfterFetch(deps, fetchedAtMs + (isBehind ? timings.catchUpMs : 0)),
  )
}

export async function runJoinRequest(deps: MessengerDeps, queue: string): Promise<void> {
  const [key = '', name = ''] = queue.split(' ')
  try {
    await lookUpIfRegistered(deps, name, newRequestDeadline(deps))
    await stepWithLookups(deps, (transaction) => decideJoinRequest(deps, transaction, key, name))
  } catch (error) {
    if (deps.signal.aborted) return
    rethrowIfFault(error)
    await deps.transactions.step(async (transaction) => {
      const { row, knock } = findJoinRequest(transaction, key, name)
      if (row === undefined || knock?.state !== 'unchecked') return
      const attempts = knock.attempts + 1
      updateJoinRequest(deps, transaction, row, name, {
        attempts,
        dueAtMs: retryAtMs(deps, attempts),
      })
    })
  }
}

function findJoinRequest(reading: RowReader, key: string, name: string) {
  const row = reading.find('conversations', key)
  if (row === undefined || !hasLinkState(row)) return {}
  return { row, knock: row.door.knocks.find((one) => one.name === name) }
}

/**
 * Checks that the name lists the requesting device, and then approves the request or forwards it to the other members.
 * @throws LookupNeeded
 */
async function decideJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): Promise<void> {
  const { row, knock } = findJoinRequest(transaction, key, name)
  if (row === undefined || knock?.state !== 'unchecked') return
  const group = activeGroupOf(transaction, row)
  const isListedDevice = deps.nameCache.isDeviceListed(name, knock.deviceKey)
  const isPossible = row.standing === 'open' && group && !memberNamesOf(group).includes(name)
  if (!isListedDevice || !isPossible || isSenderSuspended(deps, name))
    return updateJoinRequest(deps, transaction, row, name, undefined)
  if (hasPermission(group, deps.name, 'invite') && isAutoApproved(transaction, row, knock)) {
    queueGroupChange(deps, transaction, group.key, { want: 'add', name })
    return updateJoinRequest(deps, transaction, row, name, {
      state: 'waiting',
      ...admissionRuleFieldOf(row),
    })
  }
  updateJoinRequest(deps, transaction, row, name, { state: 'waiting' })
  await forwardJoinRequest(deps, transaction, group, knock)
}

async function forwardJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { id, name, deviceKey, atMs, request }: StoredJoinRequest,
): Promise<void> {
  const names = await namesSupportingUpdates(deps, transaction, group, memberNamesOf(group))
  const state = await loadMlsState(deps, transaction, group.key)
  const older = group.members
    .filter(
      ({ leafIndex }) => leafIndex !== group.ownLeaf && !acceptsSignedRequests(state, leafIndex),
    )
    .map((member) => member.name)
  const unsigned: JoinRequestContent = { kind: 'knock', id, name, deviceKey, sentAtMs: atMs }
  const variants = [
    [request ? { ...unsigned, request } : unsigned, names.filter((one) => !older.includes(one))],
    [unsigned, names.filter((one) => older.includes(one))],
  ] as const
  for (const [content, recipients] of variants) {
    const current = transaction.find('groups', group.key) ?? group
    if (recipients.length === 0) continue
    await encryptAndQueueContent(deps, transaction, current, content, { names: recipients })
  }
}

/**
 * Handles a request that another member has forwarded. That member could have invented it, to learn who our contacts are. So
 * only a request with the requester's signature is approved automatically.
 */
export function handleForwardedJoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, group }: Pick<MessageContext, 'conversation' | 'group'>,
  content: JoinRequestContent,
): void {
  if (conversation.standing !== 'open' || !hasLinkState(conversation)) return
  const { name, request } = content
  if (memberNamesOf(group).includes(name) || suspensionOf(deps, name) !== undefined) return
  if (request !== undefined && !isSignedBy(deps, conversation.door, content, request)) return
  // An unsigned request for the same name may have come first.
  const isWaiting = conversation.door.knocks.some(
    (one) => one.name === name && one.state === 'waiting',
  )
  const kept = isWaiting
    ? conversation
    : storeJoinRequest(deps, transaction, conversation, content, 'waiting')
  if (kept === undefined || request === undefined) return
  if (
    !hasPermission(group, deps.name, 'invite') ||
    !isAutoApproved(transaction, conversation, content)
  )
    return
  if (!deps.nameCache.isDeviceListed(name, content.deviceKey)) return
  // Several members may know the requester, and one commit is enough, so each waits a random time.
  const delayMs = randomBelow(deps.timings.spreadMs, deps.random)
  queueGroupChange(deps, transaction, group.key, { want: 'add', name, delayMs })
  updateJoinRequest(deps, transaction, kept, name, admissionRuleFieldOf(kept))
}

/** Whether the request is by the named device, and for the current link of this group. */
function isSignedBy(
  deps: MessengerDeps,
  { link }: JoinLinkState,
  { name, deviceKey }: Requester,
  request: Uint8Array,
): boolean {
  const knock = verifyJoinRequest(deps, request)
  if (knock === undefined || link === undefined || !provesLinkSecret(knock, link.secret))
    return false
  return knock.name === name && hasKey([knock.deviceKey], deviceKey)
}

function admissionRuleFieldOf({ door }: ConversationWithLink): Pick<StoredJoinRequest, 'admitted'> {
  return door.link === undefined ? {} : { admitted: door.link.entry }
}

// ---------------------------------------------------------------- The user's decisions

/**
 * Approves a join request by hand.
 * @throws ClientError `unknown-name` if there is no such request, `key-changed`, `refused`
 */
export async function approveJoinRequest(
  deps: MessengerDeps,
  key: string,
  name: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const group = requireWritableGroup(transaction, requireGroupConversation(transaction, key))
    assertPermission(group, deps.name, 'invite', 'approve requests to join')
    const row = requireJoinRequest(transaction, key, name)
    assertKeysTrusted(transaction, [name])
    const wanted = { want: 'add', name } as const
    queueGroupChange(deps, transaction, group.key, wanted)
    updateJoinRequest(deps, transaction, row, name, { admitted: 'by-hand' })
  })
}

/**
 * Hides a join request on this device. Neither the requester nor the members are told, and other members can still
 * approve it.
 */
export async function declineJoinRequest(
  deps: MessengerDeps,
  key: string,
  name: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const row = requireJoinRequest(transaction, key, name)
    updateJoinRequest(deps, transaction, row, name, { state: 'declined' })
  })
}

function requireJoinRequest(
  transaction: Transaction,
  key: string,
  name: string,
): ConversationWithLink {
  const { row, knock } = findJoinRequest(transaction, key, name)
  if (row !== undefined && knock !== undefined) return row
  throw new ClientError('unknown-name', { code: 'no-join-request', name })
}

/** Updates the join requests and the list of former members after a commit has added or removed names. */
export function settleJoinRequests(
  transaction: Transaction,
  row: ConversationRow,
  group: string,
  { added, removed }: { readonly added: readonly string[]; readonly removed: readonly string[] },
): ConversationRow {
  if (row.kind === 'pair' || added.length + removed.length === 0) return row
  // Another member approved the name at the same time. Our addition is dropped, or it would undo a removal that follows soon.
  dropPendingChanges(
    transaction,
    group,
    ({ want, name, deviceKey }) => want === 'add' && !deviceKey && added.includes(name),
  )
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
