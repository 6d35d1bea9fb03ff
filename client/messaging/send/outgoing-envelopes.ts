/**
 * Seals an MLS message into envelopes and queues them. Each name gets one envelope, sealed for its devices in the
 * group.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { devicesMax, receiptKeyBytes } from '../../../proto/limits.js'
import { p256PrivateKey, p256Signer } from '../../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { ClientError } from '../../core/errors.js'
import { createEnvelopeId } from '../contacts/contact-tokens.js'
import { encodeInner, type InnerKind } from '../content/inner-message.js'
import { sealEnvelope } from '../envelope/envelope.js'
import type { OutgoingEnvelope } from '../mail/mail.js'
import { hasKey, peekMlsState } from '../membership/group-states.js'
import { uncompressedKey } from '../mls/device-signatures.js'
import { supportsStreams } from '../mls/leaf-capabilities.js'
import { type MessengerDeps, queueTimeMs } from '../runtime/messenger-deps.js'
import { randomBelow } from '../runtime/timings.js'
import type { OutboxRow, StoredEnvelope } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'
import { addressesInUse, nextCopyDueAtMs, ownCopyQueueNameOf } from './own-copies.js'

/**
 * Nodes accept any 33 bytes as a device key. A key that is not on the curve is replaced by one whose secret is discarded, so that
 * it acts like a device that never reads, and the name's other devices still get the envelope.
 */
function usableKeyFor(deviceKey: Uint8Array, random: MessengerDeps['random']): Uint8Array {
  try {
    uncompressedKey(deviceKey)
    return deviceKey
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    return p256Signer(p256PrivateKey(random(48))).publicKey
  }
}

/**
 * Seals a message for the given devices of one name.
 * @throws ClientError `invalid-input` if the message is too large for an envelope
 */
export async function sealEnvelopeFor(
  deps: MessengerDeps,
  recipient: string,
  deviceKeys: readonly Uint8Array[],
  message: Uint8Array,
  kind: InnerKind = 'mls',
): Promise<StoredEnvelope> {
  const { federationId, random } = deps
  const inner = encodeInner(message, kind)
  try {
    const envelope = await sealEnvelope({
      federationId,
      name: recipient,
      deviceKeys: deviceKeys.map((key) => usableKeyFor(key, random)),
      inner,
      random,
    })
    const receiptKey = random(receiptKeyBytes)
    return { messageId: createEnvelopeId(deps, recipient, receiptKey), receiptKey, envelope }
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

export function outgoingEnvelopeOf(recipient: string, part: StoredEnvelope): OutgoingEnvelope {
  const { messageId, envelope, receiptKey } = part
  return { recipient, messageId, envelope, receiptHash: sha256(receiptKey) }
}

export interface OutgoingMessage {
  readonly conversation: string
  readonly group: string
  readonly message: Uint8Array
  /** The kind of the inner message. Defaults to an MLS message. */
  readonly messageKind?: InnerKind
  /** The device keys of the recipients, by name. This device and names without devices are skipped. */
  readonly recipients: ReadonlyMap<string, readonly Uint8Array[]>
  /** The key of the history row that this message carries. */
  readonly text?: string
  readonly isExpendable?: boolean
  readonly allowsOldLookup?: boolean
  /** See `OutboxRow.awaitsFetch`. */
  readonly awaitsFetch?: boolean
  readonly timesAgain?: number
  /** The delay before the first envelope is sent. It is at most ten minutes (`repeatMaxMs`). */
  readonly delayMs?: number
  /** If true, the envelope is delayed and batched like a message copy for our other devices. */
  readonly isCopy?: boolean
  /**
   * If true, the envelope gets a separate queue, so that no message waits for it. It may be too large for a nearly full
   * mailbox.
   */
  readonly isAside?: boolean
  /** True for a commit, Welcome or leave note that also goes to a second home node. See `queueRedundantCopy`. */
  readonly needsSpare?: boolean
  /** True for a Welcome, whose delivery to the recipients is tracked. */
  readonly isInvitation?: boolean
  /** True if nodes should keep the envelope as long as a Welcome, because an absent member cannot get it elsewhere. */
  readonly isLasting?: boolean
  /** For each name whose earlier Welcomes have expired, the time of its first invitation. */
  readonly invitedAtMs?: ReadonlyMap<string, number>
}

/**
 * Seals a message for each recipient and puts the envelopes into the outbox. They are sent once the transaction is
 * stored.
 */
export async function sealAndQueueEnvelopes(
  deps: MessengerDeps,
  transaction: Transaction,
  outgoing: OutgoingMessage,
): Promise<void> {
  const { conversation, group, text, isExpendable = false, isInvitation = false } = outgoing
  const { timesAgain = 0, delayMs = 0 } = outgoing
  const aside = outgoing.isAside ? '>aside' : ''
  const nowMs = deps.clock.nowMs()
  let dueAtMs = nowMs + delayMs
  for (const [recipient, deviceKeys] of outgoing.recipients) {
    const isCopy = outgoing.isCopy ?? (text !== undefined && recipient === deps.name)
    const keys = deviceKeysToSealFor(deps, transaction, recipient, deviceKeys)
    if (keys.length === 0) continue
    const part = await sealEnvelopeFor(
      deps,
      recipient,
      keys,
      outgoing.message,
      outgoing.messageKind,
    )
    // A node reports a Welcome as fetched as soon as one device has it, so no later check would cause a copy.
    const hasSeveralDevices = (transaction.find('contacts', recipient)?.devices ?? keys).length > 1
    const wantsLongRetention =
      (isInvitation || outgoing.isLasting) &&
      (await canUseOldWelcome(deps, transaction, group, keys))
    transaction.put('outbox', {
      key: text === undefined ? bytesToHex(part.messageId) : outboxKeyOf(text, recipient),
      place: transaction.nextNumber(),
      lane: isCopy ? ownCopyQueueNameOf(conversation) : `${conversation}>${recipient}${aside}`,
      recipient,
      group,
      isExpendable,
      ...(outgoing.allowsOldLookup && { allowsOldLookup: true }),
      ...(outgoing.awaitsFetch && { awaitsFetch: true }),
      ...part,
      ...(text !== undefined && { text, epoch: transaction.find('groups', group)?.epoch }),
      ...(isInvitation && {
        invited: keys,
        invitedAtMs: outgoing.invitedAtMs?.get(recipient) ?? deps.timeMs(),
      }),
      ...(wantsLongRetention && { wantsLongRetention }),
      ...((outgoing.needsSpare || (isInvitation && hasSeveralDevices)) && { needsSpare: true }),
      ...(timesAgain > 0 && { timesAgain }),
      ...(isCopy && addressesInUse(deps, transaction).length > 0 && { needsDirectSend: true }),
      stage: 'waiting',
      attempts: 0,
      dueAtMs: isCopy ? nextCopyDueAtMs(deps, transaction) : dueAtMs,
      madeAtMs: queueTimeMs(deps),
    })
    // The first envelope is due at once, and the others at random times within `spreadMs`.
    if (!isCopy) dueAtMs = nowMs + delayMs + randomBelow(deps.timings.spreadMs, deps.random)
  }
}

/** Whether all these devices catch up after an old Welcome. For older clients it has to expire, so that it is repeated. */
async function canUseOldWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  deviceKeys: readonly Uint8Array[],
): Promise<boolean> {
  const members = transaction.find('groups', group)?.members ?? []
  const leaves = members.filter(({ deviceKey }) => hasKey(deviceKeys, deviceKey))
  if (leaves.length === 0) return false
  const state = await peekMlsState(deps, transaction, group)
  return leaves.every(({ leafIndex }) => supportsStreams(state, leafIndex))
}

/**
 * Queues a commit or a Welcome for a second home node of its recipient. Messages go to whichever home node answers, and
 * a member who lacks a commit can decrypt none of them. So the commit must not be stored only at a node that may be
 * down when the recipient returns.
 * @param alreadyAt The home node that already has the envelope.
 */
export function queueRedundantCopy(
  deps: MessengerDeps,
  transaction: Transaction,
  {
    recipient,
    group,
    messageId,
    envelope,
    receiptKey,
    wantsLongRetention,
    slot,
  }: StoredEnvelope & Pick<OutboxRow, 'recipient' | 'group' | 'wantsLongRetention' | 'slot'>,
  alreadyAt: Uint8Array,
): void {
  if (deps.mail.remembered(recipient)?.addressee?.homeNodes.length === 1) return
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
    ...(slot && { slot }),
    ...(wantsLongRetention && { wantsLongRetention }),
    isExpendable: true,
    stage: 'waiting',
    attempts: 0,
    dueAtMs: deps.clock.nowMs(),
    madeAtMs: queueTimeMs(deps),
  })
}

/** Returns the outbox key of the envelope that carries a message to one name. */
export function outboxKeyOf(text: string, recipient: string): string {
  return `${text}>${recipient}`
}

/**
 * Returns the device keys to seal an envelope for, without this device. If there are more than the eight that fit, only
 * listed devices are kept.
 */
function deviceKeysToSealFor(
  { name, engine }: MessengerDeps,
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
