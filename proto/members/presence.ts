/**
 * Presence: a node's announcement of its addresses and state, signed with its node key. See docs/protocol/requests.md,
 * "Getting to know the federation".
 */

import {
  decodeCanonical,
  encode,
  expectLength,
  expectMultiaddrs,
  expectPresent,
  expectPrintableLine,
  expectSafeInteger,
  expectTimestampMs,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  hashBytes,
  mixnetAddressLengthMax,
  nodeKeyBytes,
  presenceBytesMax,
  signatureBytes,
  signedPresenceBytesMax,
  versionLengthMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

export type Role = 'member' | 'mirror'
export type NodeState = 'starting' | 'synchronising' | 'serving' | 'stopping'

export interface PresenceContent {
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
  readonly issuedAtMs: number
  readonly mixnetAddress: string
  readonly multiaddrs: readonly string[]
  readonly nextVotingKey?: Uint8Array | undefined
  readonly version: string
  readonly role: Role
  readonly state: NodeState
  readonly epoch: number
  readonly namesRoot?: Uint8Array | undefined
  /** The number of certificates. A name has one for each change. */
  readonly namesCount: number
  readonly packetsSentLastSecond: number
  readonly packetsReceivedLastSecond: number
  readonly loopProbesSent: number
  readonly loopProbesReturned: number
}

/** A node's signed statement about itself: its address, role, state and version. */
export interface Presence extends PresenceContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

const roles: readonly (Role | undefined)[] = [undefined, 'member', 'mirror']
const states: readonly (NodeState | undefined)[] = [
  undefined,
  'starting',
  'synchronising',
  'serving',
  'stopping',
]

export function signPresence(content: PresenceContent, signer: Signer): Presence {
  const bytes = encode(wire.Presence, {
    ...content,
    multiaddrs: [...content.multiaddrs],
    nextVotingKey: content.nextVotingKey ?? new Uint8Array(),
    role: roles.indexOf(content.role),
    state: states.indexOf(content.state),
    namesRoot: content.namesRoot ?? new Uint8Array(),
  })
  return { ...content, bytes, signature: signer.sign(domainSeparatedBytes('presence', bytes)) }
}

export function presenceToWire(one: Presence): wire.SignedPresence.$Properties {
  return { presence: one.bytes, signature: one.signature }
}

export function encodePresence(one: Presence): Uint8Array {
  return encode(wire.SignedPresence, presenceToWire(one))
}

/**
 * Decodes a signed presence, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodePresence(bytes: Uint8Array): Presence {
  return readPresence(
    decodeCanonical(wire.SignedPresence, bytes, signedPresenceBytesMax, 'Signed presence'),
  )
}

/**
 * Converts a signed presence from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readPresence(signed: wire.SignedPresence.$Properties | null | undefined): Presence {
  const { presence, signature } = expectPresent(signed, 'Signed presence')
  const bytes = presence ?? new Uint8Array()
  const one = decodeCanonical(wire.Presence, bytes, presenceBytesMax, 'Presence')
  const role = roles[one.role]
  const state = states[one.state]
  if (role === undefined || state === undefined) {
    throw new RefusedError('malformed', 'Presence: unknown role or state.')
  }
  return {
    bytes,
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Presence signature'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
    issuedAtMs: expectTimestampMs(one.issuedAtMs, 'Time of issue'),
    mixnetAddress: expectPrintableLine(one.mixnetAddress, mixnetAddressLengthMax, 'Mixnet address'),
    multiaddrs: expectMultiaddrs(one.multiaddrs),
    nextVotingKey: one.nextVotingKey.length
      ? expectLength(one.nextVotingKey, nodeKeyBytes, 'Next voting key')
      : undefined,
    version: expectPrintableLine(one.version, versionLengthMax, 'Version'),
    role,
    state,
    epoch: one.epoch,
    namesRoot: one.namesRoot.length
      ? expectLength(one.namesRoot, hashBytes, 'Names root')
      : undefined,
    namesCount: expectSafeInteger(one.namesCount, 'Names count'),
    packetsSentLastSecond: one.packetsSentLastSecond,
    packetsReceivedLastSecond: one.packetsReceivedLastSecond,
    loopProbesSent: one.loopProbesSent,
    loopProbesReturned: one.loopProbesReturned,
  }
}

/**
 * Verifies the signature against the node key in the presence. It does not check the federation, nor which node the key
 * belongs to.
 * @throws RefusedError `bad-signature`
 */
export function verifyPresenceSignature(
  one: Presence,
  signatures: SignatureVerifier,
): Verified<Presence> {
  return verifyNodeSignature(one, 'presence', signatures, 'The presence is not signed by its node.')
}
