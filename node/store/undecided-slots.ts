/**
 * Stores one row for each undecided slot, with all that a member needs after a restart to contradict nothing that it
 * has signed (docs/protocol/deciding.md, "Rounds and steps"). Only its own votes and proposals are stored. Other
 * members send theirs again.
 */
import type Database from 'better-sqlite3'
import type {
  Hex,
  KnownProposal,
  KnownVote,
  Polka,
  Slot,
  Step,
  ValidClaim,
} from '../../cluster/rules/slot.js'
import { valueOfClaim } from '../../cluster/rules/slot.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { encode, expectLength } from '../../proto/codec.js'
import { proposalToWire, readProposal } from '../../proto/decisions/proposal.js'
import { proofToWire, readProof, type VoteProof } from '../../proto/decisions/votes.js'
import { hashBytes } from '../../proto/limits.js'
import { decodeClaim, encodeClaim } from '../../proto/names/claim.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import * as wire from '../../proto/wire.js'
import { StoreFault } from './fault.js'
import {
  decodeProvenVote,
  decodeRecord,
  encodeProvenVote,
  packRecords,
  unpackRecords,
} from './records.js'

/** This node's identity in an epoch. */
export interface OwnMembership {
  readonly federationId: Uint8Array
  /** This node's index in the epoch's manifest, or undefined if it is not a member. */
  readonly member: number | undefined
}

export interface UndecidedSlots {
  /** Stores a slot, replacing its earlier state. */
  put(slot: Slot): void
  drop(slot: Uint8Array): void
  all(): Slot[]
}

interface SlotRow {
  readonly slot: Uint8Array
  readonly epoch: number
  readonly round: number
  readonly step: string
  readonly locked: Uint8Array | null
  readonly valid: Uint8Array | null
  readonly claims: Uint8Array
  readonly votes: Uint8Array
  readonly proposals: Uint8Array
}

/**
 * Prepares the store of undecided slots.
 * @param membershipIn Returns this node's membership of an epoch. It throws a StoreFault if that epoch's manifest is
 *   not stored.
 */
export function createUndecidedSlots(
  database: Database.Database,
  membershipIn: (epoch: number) => OwnMembership,
): UndecidedSlots {
  const put = database.prepare<[SlotRow]>(
    `INSERT OR REPLACE INTO slots
       (slot, epoch, round, step, locked, valid, claims, votes, proposals)
     VALUES (@slot, @epoch, @round, @step, @locked, @valid, @claims, @votes, @proposals)`,
  )
  const drop = database.prepare<[Uint8Array]>('DELETE FROM slots WHERE slot = ?')
  const all = database.prepare<[], SlotRow>('SELECT * FROM slots ORDER BY slot')
  return {
    put: (slot) => put.run(slotToRow(slot, membershipIn(slot.epoch))),
    drop: (slot) => drop.run(slot),
    all: () => all.all().map(slotFromRow),
  }
}

function slotToRow(slot: Slot, { federationId, member }: OwnMembership): SlotRow {
  const { epoch, round, step } = slot
  const locked = encodePolka(slot.locked)
  const votes = slot.votes
    .filter((vote) => vote.member === member)
    .map((vote) => encodeVote(vote, { federationId, epoch, slot: slot.slot }))
  const proposals = slot.proposals
    .filter(({ proposal }) => proposal.member === member)
    .map(({ proposal }) => encode(wire.SignedProposal, proposalToWire(proposal)))
  return {
    slot: slot.slot,
    epoch,
    round,
    step,
    locked,
    valid: slot.valid === slot.locked ? locked : encodePolka(slot.valid),
    claims: packRecords([...slot.claims.values()].map(encodeClaim)),
    votes: packRecords(votes),
    proposals: packRecords(proposals),
  }
}

function slotFromRow(row: SlotRow): Slot {
  const { epoch, round } = row
  const slot = Uint8Array.from(expectLength(row.slot, hashBytes, 'Slot'))
  const claims = unpackRecords(row.claims).map((bytes): [Hex, ValidClaim] => {
    const claim = decodeClaim(bytes)
    return [valueOfClaim(claim), markAsVerified(claim)]
  })
  return {
    slot,
    key: bytesToHex(slot),
    epoch,
    round,
    step: parseConsensusStep(row.step),
    locked: row.locked === null ? undefined : decodePolka(row.locked),
    valid: row.valid === null ? undefined : decodePolka(row.valid),
    claims: new Map(claims),
    votes: unpackRecords(row.votes).map(decodeVote),
    proposals: unpackRecords(row.proposals).map(decodeProposal),
    timers: { prevote: false, precommit: false },
  }
}

function parseConsensusStep(text: string): Step {
  if (text === 'propose' || text === 'prevote' || text === 'precommit') return text
  throw new StoreFault(`A slot is in step ${text}.`)
}

/** Encodes a polka as packed records: its value, its round, and then each prevote. */
function encodePolka(polka: Polka | undefined): Uint8Array | null {
  if (polka === undefined) return null
  const { value, epoch, round, prevotes } = polka
  return packRecords([
    hexToBytes(value),
    encode(wire.RoundId, { epoch, round }),
    ...prevotes.map((proof) => encode(wire.VoteProof, proofToWire(proof))),
  ])
}

function decodePolka(column: Uint8Array): Polka {
  const [value, roundId, ...prevotes] = unpackRecords(column)
  if (value === undefined || roundId === undefined) throw new StoreFault('A lock has no value.')
  const { epoch, round } = decodeRecord(wire.RoundId, roundId)
  return {
    value: bytesToHex(expectLength(value, hashBytes, 'Value')),
    epoch,
    round,
    prevotes: prevotes.map((bytes): VoteProof => readProof(decodeRecord(wire.VoteProof, bytes))),
  }
}

function encodeVote(
  { round, phase, value, proof }: KnownVote,
  of: { readonly federationId: Uint8Array; readonly epoch: number; readonly slot: Uint8Array },
): Uint8Array {
  const vote = { ...of, round, phase, value: value === undefined ? undefined : hexToBytes(value) }
  return encodeProvenVote({ vote, proof })
}

function decodeVote(bytes: Uint8Array): KnownVote {
  const { vote, proof } = decodeProvenVote(bytes)
  const value = vote.value && bytesToHex(vote.value)
  return { member: proof.member, round: vote.round, phase: vote.phase, value, proof }
}

function decodeProposal(bytes: Uint8Array): KnownProposal {
  const proposal = readProposal(decodeRecord(wire.SignedProposal, bytes))
  const { round, value, validRound } = proposal
  return { round, value: bytesToHex(value), validRound, proposal: markAsVerified(proposal) }
}
