/** An unsigned ticket: a ballot's key, and the values derived from it until members have signed it. */
import { type PollTicket, ticketBytesToBlindSign } from '../../../proto/polls/ballot.js'
import type { TicketRequest } from '../../../proto/polls/ticket-request.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { fakeEd25519Signer } from '../signatures.js'
import {
  aggregateSignatures,
  fakeKeyFromSecret,
  hashToFakePoint,
  isSignedCheaply,
} from './cheap-tickets.js'
import type { PollWorld } from './poll-world.js'

export interface UnsignedTicket {
  readonly signer: Signer
  readonly message: Uint8Array
  readonly point: Uint8Array
}

export function createUnsignedTicket({ file }: PollWorld, label: string): UnsignedTicket {
  const signer = fakeEd25519Signer(label)
  const message = ticketBytesToBlindSign(file, { key: signer.publicKey, day: 0 })
  return { signer, message, point: hashToFakePoint(message) }
}

export function createTicketRequest(
  { file }: PollWorld,
  name: string,
  { point }: UnsignedTicket,
): TicketRequest {
  return { pollId: file.head.id, day: 0, name, blinded: point }
}

/**
 * Combines the members' signatures into a ticket.
 * @param answers The signatures, by member.
 * @returns undefined if too few are valid
 */
export function assembleTicket(
  { signers: needed }: PollWorld,
  { signer, message }: UnsignedTicket,
  answers: ReadonlyMap<number, Uint8Array>,
): PollTicket | undefined {
  const good = [...answers].filter(([member, answer]) => {
    return isSignedCheaply([fakeKeyFromSecret(member + 1)], message, answer)
  })
  if (good.length < needed) return undefined
  const chosen = good.slice(0, needed).sort(([a], [b]) => a - b)
  const signature = aggregateSignatures(chosen.map(([, answer]) => answer))
  return { key: signer.publicKey, day: 0, signers: chosen.map(([member]) => member), signature }
}
