/**
 * The first step of obtaining a ticket, which limits each name to one ticket even if several owners collude. Each
 * member acknowledges only one blinded ticket per name, and signs only tickets that a quorum has acknowledged.
 * Otherwise three names could spread their requests over four members, so that each member signs three tickets and four
 * tickets get three signatures each.
 *
 * On the wire, obtaining a ticket is called drawing, and an acknowledgement is a note. See docs/protocol/polls.md,
 * "Obtaining a ticket".
 */
import { asciiBytes, concatBytes, uint32BigEndianBytes } from '../basics/bytes.js'
import type { Member } from '../members/manifest.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier } from '../signatures/signatures.js'

/** A name's request for a ticket. */
export interface TicketRequest {
  readonly pollId: Uint8Array
  /** For a pass, the number of days since its first day. For a vote it is 0. */
  readonly day: number
  readonly name: string
  /** The blinded ticket, from `blind`. Members see only this form. */
  readonly blinded: Uint8Array
}

/** A member's signed acknowledgement that this is the only ticket it has seen for the name. */
export interface TicketAck {
  /** The member's index in the manifest. */
  readonly member: number
  /** The signature of the member's node key over `ticketAckSigningBytes`. */
  readonly signature: Uint8Array
}

/** The fields of a manifest that are needed to verify acknowledgements. */
export interface AcknowledgingMembers {
  readonly members: readonly Pick<Member, 'nodeKey'>[]
  readonly quorum: number
}

export function ticketRequestBytes({ pollId, day, name, blinded }: TicketRequest): Uint8Array {
  const nameBytes = asciiBytes(name)
  return concatBytes(
    pollId,
    uint32BigEndianBytes(day),
    Uint8Array.of(nameBytes.length),
    nameBytes,
    blinded,
  )
}

export function ticketAckSigningBytes(request: TicketRequest): Uint8Array {
  return domainSeparatedBytes('draw-note', ticketRequestBytes(request))
}

/**
 * Whether a quorum has acknowledged the request, so that members may sign the ticket. Any two quorums share an honest
 * member, so this holds for at most one ticket per name.
 * @param acks The acknowledgements, sorted by member index.
 * @param manifest The manifest of the poll's epoch.
 */
export function isAcknowledgedByQuorum(
  request: TicketRequest,
  acks: readonly TicketAck[],
  { members, quorum }: AcknowledgingMembers,
  signatures: SignatureVerifier,
): boolean {
  const signed = ticketAckSigningBytes(request)
  const isAscending = acks.every(({ member }, i) => member > (acks[i - 1]?.member ?? -1))
  return (
    isAscending &&
    acks.length >= quorum &&
    acks.every(({ member, signature }) => {
      const nodeKey = members[member]?.nodeKey
      return nodeKey !== undefined && signatures.verifyEd25519(nodeKey, signed, signature)
    })
  )
}
