/**
 * Sends our requests to join groups by their links. The first member that the link names is asked at once. The others
 * get the same request some minutes later, unless we have joined by then. The approving member sends a Welcome, and the
 * mark in the link identifies its group as the one that we asked for. `knock` is the wire name of a join request.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { type GroupLink, markOf } from '../../../../proto/invites/group-link.js'
import { messageIdBytes } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import {
  decodeKnockRefusal,
  encodeKnock,
  type KnockRefusal,
  linkProof,
} from '../../content/knock.js'
import { shownGroupLink } from '../../content/shown-group-link.js'
import type { Joining } from '../../events.js'
import type { Addressee } from '../../mail/mail.js'
import { joiningMax } from '../../runtime/limits.js'
import { callDeadline, type MessengerParts } from '../../runtime/messenger-parts.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { putLetters } from '../../send/letters.js'
import { tellOwnDevices } from '../../send/own-devices.js'
import type { ConversationRow, JoiningRow } from '../../store/message-store.js'
import type { Reading, Transaction } from '../../store/transactions.js'

/** The delay between the requests to the members that the link names. */
const nextAfterMs = 3 * 60_000
const unansweredAfterMs = 7 * 86_400_000

/**
 * Parses a join link.
 * @throws ClientError `invalid-input`, whose message says what is wrong with the link
 */
export function readLink(parts: Pick<MessengerParts, 'federationId'>, text: string): GroupLink {
  try {
    return shownGroupLink(parts.federationId, text)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new ClientError('invalid-input', cause.message, {}, { cause })
  }
}

/** Returns the key of the conversation that a link leads to, if we are a member already. */
export function conversationBy(
  { transactions }: Pick<MessengerParts, 'transactions'>,
  link: Pick<GroupLink, 'secret' | 'mark'>,
): string | undefined {
  const isOpen = ({ kind, standing }: ConversationRow) => kind === 'group' && standing === 'open'
  const rows = transactions.list('conversations').filter(isOpen)
  return rows.find(({ groups }) => groups.some((group) => isMarked(link, group)))?.key
}

function isMarked({ secret, mark }: Pick<GroupLink, 'secret' | 'mark'>, group: string): boolean {
  return equalBytes(markOf(secret, hexToBytes(group)), mark)
}

/**
 * Sends a join request, replacing any earlier one for the same link.
 * @throws ClientError `unknown-name` if none of the link's members can be asked, or an error of the lookups
 */
export async function knock(parts: MessengerParts, link: GroupLink): Promise<Joining> {
  const { federationId, engine, random, timeMs, name, transactions } = parts
  const members = await addressees(parts, link)
  const id = random(messageIdBytes)
  const askedAtMs = timeMs()
  const message = encodeKnock(federationId, engine.signer, {
    id,
    link: linkProof(link.secret),
    name,
    deviceKey: engine.deviceKey,
    sentAtMs: askedAtMs,
  })
  const { secret, title } = link
  const key = bytesToHex(link.mark)
  return transactions.step(async (transaction) => {
    dropLetters(transaction, key)
    const asked = members.map((one) => ({ name: one.name, devices: one.devices }))
    const row: JoiningRow = { key, secret, title, id, askedAtMs, asked }
    makeRoom(transaction, key)
    transaction.put('joining', row)
    for (const [i, member] of members.entries()) {
      await putLetters(parts, transaction, {
        conversation: laneOf(key),
        group: '',
        message,
        messageKind: 'knock',
        recipients: new Map([[member.name, member.devices]]),
        isExpendable: true,
        delayMs: i * nextAfterMs,
      })
    }
    return joiningOf(row)
  })
}

async function addressees(
  parts: MessengerParts,
  { names }: GroupLink,
): Promise<readonly Addressee[]> {
  const deadline = callDeadline(parts)
  const found: Addressee[] = []
  for (const name of names) {
    if (name === parts.name) continue
    try {
      const addressee = await parts.nameCache.ask(name, deadline)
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

function laneOf(key: string): string {
  return `joining ${key}`
}

function dropLetters(transaction: Transaction, key: string): void {
  for (const { key: letter, lane } of transaction.list('outbox'))
    if (lane.startsWith(`${laneOf(key)}>`)) transaction.remove('outbox', letter)
}

function makeRoom(transaction: Transaction, key: string): void {
  const others = transaction.list('joining').filter((row) => row.key !== key)
  const oldest = others.sort((a, b) => b.askedAtMs - a.askedAtMs).slice(joiningMax - 1)
  for (const row of oldest) forgetJoining(transaction, row.key)
}

export function joiningOf({ key, title, askedAtMs, asked, isUnanswered }: JoiningRow): Joining {
  const isWithdrawn = asked.some(({ refusal }) => refusal === 'withdrawn')
  const isNobodyIn = asked.every(({ refusal }) => refusal === 'not-in-group')
  const waiting = isUnanswered ? 'unanswered' : 'asked'
  const state = isWithdrawn ? 'withdrawn' : isNobodyIn ? 'not-in-group' : waiting
  return { key, title, names: asked.map(({ name }) => name), askedAtMs, state }
}

export function dueUnanswered({
  transactions,
  clock,
  earliestTimeMs,
}: MessengerParts): WorkQueue[] {
  const waiting = transactions.list('joining').filter((row) => joiningOf(row).state === 'asked')
  return waiting.map(({ key, askedAtMs }) => ({
    queue: key,
    dueAtMs: askedAtMs + unansweredAfterMs + clock.nowMs() - earliestTimeMs(),
  }))
}

/** Tells the user that a join request has had no answer for a week. A member can still approve it. */
export async function runUnanswered(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const row = transaction.find('joining', key)
    if (row === undefined || parts.earliestTimeMs() < row.askedAtMs + unansweredAfterMs) return
    const after = { ...row, isUnanswered: true }
    transaction.put('joining', after)
    transaction.tell({ kind: 'joining-changed', joining: joiningOf(after) })
  })
}

/** Drops a join request and its unsent envelopes. A member who has already received it can still add us. */
export function forgetJoining(transaction: Transaction, key: string): void {
  dropLetters(transaction, key)
  transaction.remove('joining', key)
}

/**
 * Ends our join request for a group that has added us.
 * @returns Whether there was such a request.
 */
export function settleJoining(transaction: Transaction, group: string): boolean {
  const rows = transaction.list('joining')
  const row = rows.find(({ key, secret }) => isMarked({ secret, mark: hexToBytes(key) }, group))
  if (row !== undefined) forgetJoining(transaction, row.key)
  return row !== undefined
}

export function isAskedFor(reading: Reading, group: string): boolean {
  const rows = reading.list('joining')
  return rows.some(({ key, secret }) => isMarked({ secret, mark: hexToBytes(key) }, group))
}

/**
 * Tells our other devices that the user has accepted the group. They do not know of the join request, and would take
 * the Welcome for a stranger's invitation.
 */
export function tellAccepted(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const atMs = parts.timeMs()
  const content = { kind: 'decision', decision: 'accepted', name: '', atMs } as const
  return tellOwnDevices(parts, transaction, conversation, content)
}

export async function takeKnockRefusal(parts: MessengerParts, message: Uint8Array): Promise<void> {
  const { transactions, federationId, engine } = parts
  let refusal: KnockRefusal
  try {
    refusal = decodeKnockRefusal(federationId, engine.signatures, message)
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
    const joining = joiningOf(after)
    if (joining.state === joiningOf(row).state) return transaction.put('joining', after)
    dropLetters(transaction, row.key)
    transaction.put('joining', after)
    transaction.tell({ kind: 'joining-changed', joining })
  })
}
