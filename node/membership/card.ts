/**
 * Member cards. A node's operator gives its card to the members of a federation, so that they can add the node. A card
 * is a presence signed by the node, plus readable fields for people, which must match it.
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { hashBytes } from '../../proto/limits.js'
import {
  decodePresence,
  encodePresence,
  type Presence,
  type PresenceContent,
  signPresence,
  verifyPresenceSignature,
} from '../../proto/members/presence.js'
import type { SignatureVerifier, Signer, Verified } from '../../proto/signatures/signatures.js'
import { programVersion } from '../version.js'
import { MembershipError } from './members-count.js'

/** The placeholder for the federation id in the card of a founder, whose federation does not exist yet. */
const noFederation = new Uint8Array(hashBytes)

export interface CardContent {
  /** The federation id. Undefined in the card of a founder. */
  readonly federationId: Uint8Array | undefined
  /**
   * The epoch of the newest manifest that the node knows, or 0 before a genesis. The voting key is for the next epoch.
   */
  readonly epoch: number
  readonly votingKey: Uint8Array
  readonly multiaddrs: readonly string[]
  readonly issuedAtMs: number
}

export type Card = Verified<Presence>

export function signMemberCard(content: CardContent, nodeKey: Signer): Presence {
  const { federationId = noFederation, epoch, votingKey, multiaddrs, issuedAtMs } = content
  const unknown = { namesCount: 0, packetsSentLastSecond: 0, packetsReceivedLastSecond: 0 }
  const presence: PresenceContent = {
    federationId,
    epoch,
    multiaddrs,
    issuedAtMs,
    ...unknown,
    nodeKey: nodeKey.publicKey,
    nextVotingKey: votingKey,
    mixnetAddress: '',
    version: programVersion,
    role: 'mirror',
    state: 'starting',
    loopProbesSent: 0,
    loopProbesReturned: 0,
  }
  return signPresence(presence, nodeKey)
}

/** Whether a presence has the fixed fields of `signMemberCard`, and offers a voting key. */
export function hasShapeOfCard({ nextVotingKey, mixnetAddress, role, state }: Presence): boolean {
  return (
    nextVotingKey !== undefined && mixnetAddress === '' && role === 'mirror' && state === 'starting'
  )
}

export function isFounderCard({ federationId }: Presence): boolean {
  return equalBytes(federationId, noFederation)
}

/** Returns the card as the JSON object that is printed and passed to other operators. */
export function memberCardToJson(card: Presence): object {
  return {
    rookery: 'member card',
    version: 1,
    federationId: isFounderCard(card) ? null : bytesToHex(card.federationId),
    nodeKey: bytesToHex(card.nodeKey),
    votingKey: card.nextVotingKey === undefined ? null : bytesToHex(card.nextVotingKey),
    votingKeyEpoch: isFounderCard(card) ? 0 : card.epoch + 1,
    multiaddrs: card.multiaddrs,
    presence: Buffer.from(encodePresence(card)).toString('base64'),
  }
}

/**
 * Validates a card that was parsed from JSON, including its signature.
 * @param label The name of the card in error messages.
 * @throws MembershipError
 */
export function parseAndVerifyMemberCard(
  parsed: unknown,
  signatures: SignatureVerifier,
  label: string,
): Card {
  const { rookery, version, presence, ...readableFields } = (parsed ?? {}) as Record<
    string,
    unknown
  >
  if (rookery !== 'member card' || version !== 1 || typeof presence !== 'string') {
    throw new MembershipError(`${label} is not a member card of this version.`)
  }
  let card: Card
  try {
    const bytes = new Uint8Array(Buffer.from(presence, 'base64'))
    card = verifyPresenceSignature(decodePresence(bytes), signatures)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new MembershipError(`${label} is not valid: ${cause.message}`, { cause })
  }
  const signed = memberCardToJson(card) as Record<string, unknown>
  for (const [key, value] of Object.entries(readableFields)) {
    if (JSON.stringify(signed[key]) === JSON.stringify(value)) continue
    throw new MembershipError(`${label} was changed: its ${key} is not the one that was signed.`)
  }
  return card
}
