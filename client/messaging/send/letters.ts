/** From an MLS message to letters: one for each name, sealed for its devices that are members. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { devicesMax, receiptKeyBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { ClientError } from '../../core/errors.js'
import { letterId } from '../contacts/contact-words.js'
import { encodeInner, type InnerKind } from '../content/envelope-content.js'
import { seal } from '../envelope/envelope.js'
import { hasKey } from '../groups/group-states.js'
import type { Letter } from '../mail/mail.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { drawnBelow } from '../runtime/timings.js'
import type { LetterPart, OutboxRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { copyDueAtMs, copyLane } from './own-copies.js'

/** @throws ClientError `invalid-input` for a message that fits no envelope */
export async function sealLetter(
  parts: MessengerParts,
  recipient: string,
  deviceKeys: readonly Uint8Array[],
  message: Uint8Array,
  kind: InnerKind = 'mls',
): Promise<LetterPart> {
  const { federationId, random } = parts
  const inner = encodeInner(message, kind)
  try {
    const envelope = await seal({ federationId, name: recipient, deviceKeys, inner, random })
    const receiptKey = random(receiptKeyBytes)
    return { messageId: letterId(parts, recipient, receiptKey), receiptKey, envelope }
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    throw new ClientError(
      'invalid-input',
      { code: 'envelope-too-large', name: recipient },
      {},
      { cause },
    )
  }
}

export function letterOf(recipient: string, part: LetterPart): Letter {
  const { messageId, envelope, receiptKey } = part
  return { recipient, messageId, envelope, receiptHash: sha256(receiptKey) }
}

export interface Mailing {
  readonly conversation: string
  readonly group: string
  readonly message: Uint8Array
  /** An MLS message when absent. */
  readonly messageKind?: InnerKind
  /** Who gets it, by name. Our own device is left out, and names without devices. */
  readonly recipients: ReadonlyMap<string, readonly Uint8Array[]>
  /** Key of the history row whose text it is. */
  readonly text?: string
  readonly isExpendable?: boolean
  readonly timesAgain?: number
  /** Before the first leaves; at most ten minutes (`repeatMaxMs`). */
  readonly delayMs?: number
  /** It waits like copies of texts. */
  readonly isCopy?: boolean
  /** Nothing waits until it has left: it is large, and a mailbox may have no room for it. */
  readonly isAside?: boolean
  /** It is a commit or a Welcome; see `putSpare`. */
  readonly isChange?: boolean
  /** It is a Welcome for the recipients. */
  readonly isInvitation?: boolean
  /** Since when names have been invited in vain. */
  readonly invitedAtMs?: ReadonlyMap<string, number>
}

/** Puts letters into the outbox. They leave once the step is durable. */
export async function putLetters(
  parts: MessengerParts,
  transaction: Transaction,
  mailing: Mailing,
): Promise<void> {
  const { conversation, group, text, isExpendable = false, isInvitation = false } = mailing
  const { timesAgain = 0, delayMs = 0 } = mailing
  const aside = mailing.isAside ? '>aside' : ''
  const nowMs = parts.clock.nowMs()
  let dueAtMs = nowMs + delayMs
  for (const [recipient, deviceKeys] of mailing.recipients) {
    const isCopy = mailing.isCopy ?? (text !== undefined && recipient === parts.name)
    const keys = sealedFor(parts, transaction, recipient, deviceKeys)
    if (keys.length === 0) continue
    const part = await sealLetter(parts, recipient, keys, mailing.message, mailing.messageKind)
    transaction.put('outbox', {
      key: text === undefined ? bytesToHex(part.messageId) : letterKey(text, recipient),
      place: transaction.nextNumber(),
      lane: isCopy ? copyLane(conversation) : `${conversation}>${recipient}${aside}`,
      recipient,
      group,
      isExpendable,
      ...part,
      ...(text !== undefined && { text, epoch: transaction.find('groups', group)?.epoch }),
      ...(isInvitation && {
        invited: keys,
        invitedAtMs: mailing.invitedAtMs?.get(recipient) ?? parts.timeMs(),
      }),
      ...(mailing.isChange && !conversation.startsWith('@') && { needsSpare: true }),
      ...(timesAgain > 0 && { timesAgain }),
      stage: 'waiting',
      attempts: 0,
      dueAtMs: isCopy ? copyDueAtMs(parts, transaction) : dueAtMs,
      madeAtMs: nowMs,
    })
    // The first leaves at once, the others by and by.
    if (!isCopy) dueAtMs = nowMs + delayMs + drawnBelow(parts.timings.spreadMs, parts.random)
  }
}

/**
 * Sends a change of a group to a second home node. Texts go to whichever one answers, and whoever lacks a change can read none of
 * them: so it must not lie only at a node that may be off when its recipient comes back.
 * @param alreadyAt the home node that has it
 */
export function putSpare(
  { mail, clock }: MessengerParts,
  transaction: Transaction,
  {
    recipient,
    group,
    messageId,
    envelope,
    receiptKey,
  }: LetterPart & Pick<OutboxRow, 'recipient' | 'group'>,
  alreadyAt: Uint8Array,
): void {
  if (mail.remembered(recipient)?.addressee?.homeNodes.length === 1) return
  const nowMs = clock.nowMs()
  transaction.put('outbox', {
    key: `${bytesToHex(messageId)}>spare`,
    place: transaction.nextNumber(),
    lane: `${group}>${recipient}>spare`,
    recipient,
    group,
    messageId,
    envelope,
    receiptKey,
    alreadyAt,
    isExpendable: true,
    stage: 'waiting',
    attempts: 0,
    dueAtMs: nowMs,
    madeAtMs: nowMs,
  })
}

/** The letter that carries a text to a name. */
export function letterKey(text: string, recipient: string): string {
  return `${text}>${recipient}`
}

/** An envelope is for eight devices at most; the listed ones come first. */
function sealedFor(
  { name, engine }: MessengerParts,
  transaction: Transaction,
  recipient: string,
  deviceKeys: readonly Uint8Array[],
): readonly Uint8Array[] {
  const keys =
    recipient === name ? deviceKeys.filter((key) => !hasKey([engine.deviceKey], key)) : deviceKeys
  if (keys.length <= devicesMax) return keys
  const listed = transaction.find('contacts', recipient)?.devices ?? keys
  return keys.filter((key) => hasKey(listed, key)).slice(0, devicesMax)
}
