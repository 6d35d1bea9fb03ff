/**
 * Tickets and ballots. A ticket is a quorum's blind signature on a key that none of the members has seen. That key
 * signs the voter's choice, so a copied ballot cannot be used for another choice. A pass is a ticket without a choice.
 * See docs/protocol/polls.md, "Tickets".
 */
import { hasBit, packIndicesIntoBitSet } from '../basics/bits.js'
import { equalBytes, uint32BigEndianBytes } from '../basics/bytes.js'
import { decodeCanonical, encode, expectLength, expectPresent } from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  ballotBytesMax,
  blsSignatureBytes,
  hashBytes,
  membersMax,
  nodeKeyBytes,
  signatureBytes,
  signersBytes,
} from '../limits.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../signatures/domains.js'
import type { Signer } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import type { PollFile } from './poll-file.js'

export interface PollTicket {
  /** An Ed25519 public key generated for this ticket. Only the voter knows it until the ticket is used. */
  readonly key: Uint8Array
  /** For a pass, the number of days since its first day. For a vote it is 0. */
  readonly day: number
  /** The signers' indices in the manifest, in ascending order. */
  readonly signers: readonly number[]
  readonly signature: Uint8Array
}

export interface Ballot {
  readonly ticket: PollTicket
  /** The index of the chosen option, counted from 0. */
  readonly choice: number
  readonly signature: Uint8Array
}

// ---------------------------------------------------------------- tickets

/** Returns the message that members sign blindly to issue a ticket. */
export function ticketBytesToBlindSign(
  { hash }: Pick<PollFile, 'hash'>,
  { key, day }: Pick<PollTicket, 'key' | 'day'>,
): Uint8Array {
  return domainSeparatedBytes('ticket', hash, uint32BigEndianBytes(day), key)
}

export function ticketToWire({
  key,
  day,
  signers,
  signature,
}: PollTicket): wire.Ticket.$Properties {
  return { key, day, signers: packIndicesIntoBitSet(signers, membersMax), signature }
}

/**
 * Converts a ticket from its wire form, without verifying it.
 * @throws RefusedError `malformed`
 */
export function readTicket(message: wire.Ticket.$Properties | null | undefined): PollTicket {
  const { key, day, signers, signature } = expectPresent(message, 'Ticket')
  const none = new Uint8Array()
  const bits = expectLength(signers ?? none, signersBytes, 'Signers of a ticket')
  const indices = Array.from({ length: membersMax }, (_, i) => i)
  return {
    key: expectLength(key ?? none, nodeKeyBytes, 'Key of a ticket'),
    day: day ?? 0,
    signers: indices.filter((i) => hasBit(bits, i)),
    signature: expectLength(signature ?? none, blsSignatureBytes, 'Signature of a ticket'),
  }
}

// ---------------------------------------------------------------- ballots

export function voteSigningBytes({ hash }: Pick<PollFile, 'hash'>, choice: number): Uint8Array {
  return domainSeparatedBytes('vote', hash, uint32BigEndianBytes(choice))
}

/**
 * Creates a ballot by signing a choice.
 * @param signer Holds the private key of the ticket.
 */
export function signBallot(
  file: Pick<PollFile, 'hash'>,
  ticket: PollTicket,
  choice: number,
  signer: Signer,
): Ballot {
  if (!equalBytes(signer.publicKey, ticket.key)) throw new RangeError('This is another ticket.')
  return { ticket, choice, signature: signer.sign(voteSigningBytes(file, choice)) }
}

export function ballotToWire({ ticket, choice, signature }: Ballot): wire.Ballot.$Properties {
  return { ticket: ticketToWire(ticket), choice, signature }
}

/**
 * Converts a ballot from its wire form, without verifying it.
 * @throws RefusedError `malformed`
 */
export function readBallot(message: wire.Ballot.$Properties | null | undefined): Ballot {
  const { ticket, choice, signature } = expectPresent(message, 'Ballot')
  return {
    ticket: readTicket(ticket),
    choice: choice ?? 0,
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Signature of a ballot'),
  }
}

/**
 * Returns a ballot's 32-byte id. It depends only on the ticket's key and the choice, not on which members signed the
 * ticket.
 */
export function ballotId({ ticket, choice }: Pick<Ballot, 'ticket' | 'choice'>): Uint8Array {
  return domainSeparatedHash('ballot', ticket.key, uint32BigEndianBytes(choice))
}

export function encodeBallot(ballot: Ballot): Uint8Array {
  return encode(wire.Ballot, ballotToWire(ballot))
}

/**
 * Decodes a ballot, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeBallot(bytes: Uint8Array): Ballot {
  return readBallot(decodeCanonical(wire.Ballot, bytes, ballotBytesMax, 'Ballot'))
}

// ---------------------------------------------------------------- members' statements about ballots

/** Returns the bytes that a member signs as a receipt once it has stored a ballot on disk. */
export function receiptSigningBytes({ hash }: Pick<PollFile, 'hash'>, id: Uint8Array): Uint8Array {
  return domainSeparatedBytes('ballot', hash, id)
}

/**
 * Returns the bytes that a member signs after the poll has ended, to list all ballots that it holds.
 * @param ids The ballot ids in ascending order.
 */
export function ballotListSigningBytes(
  { hash }: Pick<PollFile, 'hash'>,
  ids: readonly Uint8Array[],
): Uint8Array {
  const all = new Uint8Array(ids.length * hashBytes)
  for (const [i, id] of ids.entries()) all.set(id, i * hashBytes)
  return domainSeparatedBytes(
    'ballots',
    hash,
    uint32BigEndianBytes(ids.length),
    domainSeparatedHash('ballots', all),
  )
}

/**
 * Splits concatenated ballot ids. It does not check their order.
 * @throws RefusedError `malformed`
 */
export function readBallotIds(joined: Uint8Array): readonly Uint8Array[] {
  if (joined.length % hashBytes !== 0) {
    throw new RefusedError('malformed', 'Ids of ballots have 32 bytes each.')
  }
  return Array.from({ length: joined.length / hashBytes }, (_, i) => {
    return joined.slice(i * hashBytes, (i + 1) * hashBytes)
  })
}
