/**
 * Sends our requests to join groups by their links. The first member that the link names is asked at once. The others
 * get the same request some minutes later, unless we have joined by then. The approving member sends a Welcome, and the
 * mark in the link identifies its group as the one that we asked for. `knock` is the wire name of a join request.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { type GroupLink, groupFingerprintOf } from '../../../../proto/invites/group-link.js'
import { messageIdBytes } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { sendDecisionToOwnDevices } from '../../account/own-devices.js'
import {
  decodeJoinRefusal,
  encodeJoinRequest,
  hashLinkSecret,
  type JoinRefusal,
} from '../../content/join-request.js'
import { parseShowableGroupLink } from '../../content/showable-group-link.js'
import type { Joining } from '../../events.js'
import type { RecipientInfo } from '../../mail/mail.js'
import { ownJoinRequestsMax } from '../../runtime/limits.js'
import { type MessengerDeps, newRequestDeadline } from '../../runtime/messenger-deps.js'
import { joinRequestSpacingMs, joinRequestUnansweredAfterMs } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import type { ConversationRow, JoiningRow } from '../../store/rows/conversation-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/**
 * Parses a join link.
 * @throws ClientError `invalid-input`, whose message says what is wrong with the link
 */
export function parseJoinLink(deps: Pick<MessengerDeps, 'federationId'>, text: string): GroupLink {
  try {
    return parseShowableGroupLink(deps.federationId, text)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new ClientError('invalid-input', cause.message, {}, { cause })
  }
}

/** Returns the key of the conversation that a link leads to, if we are a member already. */
export function findConversationByLink(
  { transactions }: Pick<MessengerDeps, 'transactions'>,
  link: Pick<GroupLink, 'secret' | 'mark'>,
): string | undefined {
  const isOpen = ({ kind, standing }: ConversationRow) => kind === 'group' && standing === 'open'
  const rows = transactions.list('conversations').filter(isOpen)
  return rows.find(({ groups }) => groups.some((group) => linkMatchesGroup(link, group)))?.key
}

function linkMatchesGroup(
  { secret, mark }: Pick<GroupLink, 'secret' | 'mark'>,
  group: string,
): boolean {
  return equalBytes(groupFingerprintOf(secret, hexToBytes(group)), mark)
}

/**
 * Sends a join request, replacing any earlier one for the same link.
 * @throws ClientError `unknown-name` if none of the link's members can be asked, or an error of the lookups
 */
export async function sendJoinRequest(deps: MessengerDeps, link: GroupLink): Promise<Joining> {
  const { federationId, engine, random, timeMs, name, transactions } = deps
  const members = await lookUpApprovers(deps, link)
  const id = random(messageIdBytes)
  const askedAtMs = timeMs()
  const message = encodeJoinRequest(federationId, engine.signer, {
    id,
    link: hashLinkSecret(link.secret),
    name,
    deviceKey: engine.deviceKey,
    sentAtMs: askedAtMs,
  })
  const { secret, title } = link
  const key = bytesToHex(link.mark)
  return transactions.step(async (transaction) => {
    dropQueuedRequests(transaction, key)
    const asked = members.map((one) => ({ name: one.name, devices: one.devices }))
    const row: JoiningRow = { key, secret, title, id, askedAtMs, asked }
    evictOldestRequests(transaction, key)
    transaction.put('joining', row)
    for (const [i, member] of members.entries()) {
      await sealAndQueueEnvelopes(deps, transaction, {
        conversation: joinRequestQueueNameOf(key),
        group: '',
        message,
        messageKind: 'knock',
        recipients: new Map([[member.name, member.devices]]),
        isExpendable: true,
        delayMs: i * joinRequestSpacingMs,
      })
    }
    return ownJoinRequestFromRow(row)
  })
}

async function lookUpApprovers(
  deps: MessengerDeps,
  { names }: GroupLink,
): Promise<readonly RecipientInfo[]> {
  const deadline = newRequestDeadline(deps)
  const found: RecipientInfo[] = []
  for (const name of names) {
    if (name === deps.name) continue
    try {
      const addressee = await deps.nameCache.lookUpAndNotify(name, deadline)
      if (addressee.devices.length > 0) found.push(addressee)
    } catch (error) {
      if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
    }
  }
  if (found.length > 0) return found
  throw new ClientError(
    'unknown-name',
    'This link no longer works: the people who could approve you are no longer available.',
  )
}

function joinRequestQueueNameOf(key: string): string {
  return `joining ${key}`
}

function dropQueuedRequests(transaction: Transaction, key: string): void {
  for (const { key: rowKey, lane } of transaction.list('outbox'))
    if (lane.startsWith(`${joinRequestQueueNameOf(key)}>`)) transaction.remove('outbox', rowKey)
}

function evictOldestRequests(transaction: Transaction, key: string): void {
  const others = transaction.list('joining').filter((row) => row.key !== key)
  const oldest = others.sort((a, b) => b.askedAtMs - a.askedAtMs).slice(ownJoinRequestsMax - 1)
  for (const row of oldest) dropOwnJoinRequest(transaction, row.key)
}

export function ownJoinRequestFromRow({
  key,
  title,
  askedAtMs,
  asked,
  isUnanswered,
}: JoiningRow): Joining {
  const isWithdrawn = asked.some(({ refusal }) => refusal === 'withdrawn')
  const isNoApproverLeft = asked.every(({ refusal }) => refusal === 'not-in-group')
  const waiting = isUnanswered ? 'unanswered' : 'asked'
  const state = isWithdrawn ? 'withdrawn' : isNoApproverLeft ? 'not-in-group' : waiting
  return { key, title, names: asked.map(({ name }) => name), askedAtMs, state }
}

export function joinTimeoutDueTimes({
  transactions,
  clock,
  earliestTimeMs,
}: MessengerDeps): WorkQueue[] {
  const waiting = transactions
    .list('joining')
    .filter((row) => ownJoinRequestFromRow(row).state === 'asked')
  return waiting.map(({ key, askedAtMs }) => ({
    queue: key,
    dueAtMs: askedAtMs + joinRequestUnansweredAfterMs + clock.nowMs() - earliestTimeMs(),
  }))
}

/** Tells the user that a join request has had no answer for a week. A member can still approve it. */
export async function runJoinTimeout(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const row = transaction.find('joining', key)
    if (row === undefined || deps.earliestTimeMs() < row.askedAtMs + joinRequestUnansweredAfterMs)
      return
    const after = { ...row, isUnanswered: true }
    transaction.put('joining', after)
    transaction.emitAfterCommit({ kind: 'joining-changed', joining: ownJoinRequestFromRow(after) })
  })
}

/** Drops a join request and its unsent envelopes. A member who has already received it can still add us. */
export function dropOwnJoinRequest(transaction: Transaction, key: string): void {
  dropQueuedRequests(transaction, key)
  transaction.remove('joining', key)
}

/**
 * Ends our join request for a group that has added us.
 * @returns Whether there was such a request.
 */
export function endFulfilledJoinRequest(transaction: Transaction, group: string): boolean {
  const rows = transaction.list('joining')
  const row = rows.find(({ key, secret }) =>
    linkMatchesGroup({ secret, mark: hexToBytes(key) }, group),
  )
  if (row !== undefined) dropOwnJoinRequest(transaction, row.key)
  return row !== undefined
}

export function hasRequestedToJoin(reading: RowReader, group: string): boolean {
  const rows = reading.list('joining')
  return rows.some(({ key, secret }) => linkMatchesGroup({ secret, mark: hexToBytes(key) }, group))
}

/**
 * Tells our other devices that the user has accepted the group. They do not know of the join request, and would take
 * the Welcome for a stranger's invitation.
 */
export function syncJoinAccepted(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const atMs = deps.timeMs()
  const content = { kind: 'decision', decision: 'accepted', name: '', atMs } as const
  return sendDecisionToOwnDevices(deps, transaction, conversation, content)
}

export async function handleJoinRefusal(deps: MessengerDeps, message: Uint8Array): Promise<void> {
  const { transactions, federationId, engine } = deps
  let refusal: JoinRefusal
  try {
    refusal = decodeJoinRefusal(federationId, engine.signatures, message)
  } catch (error) {
    if (error instanceof RefusedError) return
    throw error
  }
  await transactions.step(async (transaction) => {
    const row = transaction.list('joining').find(({ id }) => equalBytes(id, refusal.knock))
    if (row === undefined) return
    const asked = row.asked.map((one) => {
      const isFrom = one.devices.some((key) => equalBytes(key, refusal.deviceKey))
      return isFrom ? { ...one, refusal: refusal.reason } : one
    })
    const after = { ...row, asked }
    const joining = ownJoinRequestFromRow(after)
    if (joining.state === ownJoinRequestFromRow(row).state) return transaction.put('joining', after)
    dropQueuedRequests(transaction, row.key)
    transaction.put('joining', after)
    transaction.emitAfterCommit({ kind: 'joining-changed', joining })
  })
}
