/**
 * Domain separation for signatures and hashes. Every kind of statement has its own domain prefix. The prefix starts
 * with 0xFF, so it cannot be the start of a text that a nymCHAT client signs (docs/protocol/README.md, "Signatures").
 */

import { asciiBytes, concatBytes } from '../basics/bytes.js'
import { sha256OfParts } from './sha256.js'

const domains = [
  'registration', // the owner's signature, and the id of a registration
  'nymchat', // the hash of a registration that a nymCHAT client signs as its nonce
  'nymchat-message', // the id of a message between nymCHAT users
  'device-tag', // a device's MAC in the nonce of a registration, for another device of the name
  'admission', // proof of work
  'slot', // the slot of a name and sequence number
  'manifest-slot', // the slot of an epoch's manifest
  'vote-leaf',
  'vote-batch',
  'proposal',
  'manifest', // the approvals and the id of a manifest
  'approval-notice', // a member's notice that its operator has approved a proposal
  'order', // the approvals and the id of an order
  'order-leaf', // an entry of an order
  'recovery', // the approvals and the id of a recovery record
  'checkpoint', // a member's signature of a checkpoint
  'closing',
  'certified-leaf', // a certified slot in an epoch close, whose wire name is `closing`
  'lock', // the hash of one lock
  'lock-leaf', // a lock in an epoch close
  'presence',
  'absence',
  'register', // the owner's answer to a node's challenge
  'login',
  'logout',
  'quality', // a node's measurements of the mixnet
  'nym-nodes', // a member's list of nodes for the federation's own mixnet
  'rejoin', // a device's request to be added to its group again
  'removal', // a group member's notice that a name is no longer in the group
  'setting', // an admin's signature of a group's title or lifetime
  'records', // a device's signature of its name's record set
  'name-signature', // a device's signature of content for another program
  'voucher', // a member's voucher for the first registration of a name
  'invitation', // the hash of an invitation code
  'knock', // a request to join a group
  'knock-refusal', // a group member's refusal of a join request
  'poll', // the organiser's signature, and the id of a poll
  'poll-file', // the hash of a poll file
  'poll-key', // a member's key for a poll, and the proof that it knows the secret
  'draw-ballot', // a name's request for a ticket
  'draw-note', // a member's acknowledgement that it knows no other ticket of the name
  'ticket', // the message that members sign blindly
  'vote', // the choice on a ballot
  'ballot', // the id of a ballot, and a member's receipt for it
  'ballots', // a member's list of all ballots that it holds
] as const

export type Domain = (typeof domains)[number]

const prefixes = new Map<Domain, Uint8Array>(
  domains.map((kind) => [
    kind,
    concatBytes(Uint8Array.of(0xff), asciiBytes(`rookery/1/${kind}`), Uint8Array.of(0)),
  ]),
)

/** Returns 0xFF || "rookery/1/" || domain || 0x00. */
export function domainSeparationPrefix(domain: Domain): Uint8Array {
  const prefix = prefixes.get(domain)
  if (prefix === undefined) throw new RangeError(`Unknown domain ${domain}`)
  return prefix
}

/** Returns `domainSeparationPrefix` followed by the parts. */
export function domainSeparatedBytes(domain: Domain, ...parts: Uint8Array[]): Uint8Array {
  return concatBytes(domainSeparationPrefix(domain), ...parts)
}

/** Returns the SHA-256 of `domainSeparatedBytes`, which has 32 bytes. */
export function domainSeparatedHash(domain: Domain, ...parts: Uint8Array[]): Uint8Array {
  return sha256OfParts(domainSeparationPrefix(domain), ...parts)
}
