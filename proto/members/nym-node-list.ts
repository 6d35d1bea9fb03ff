/**
 * The list of mix nodes and gateways that a member contributes to the federation's own mixnet, signed with its node
 * key. See docs/protocol/nym.md, "The federation's own mixnet".
 */

import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectSafeInteger,
  expectStrictlyAscending,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  hashBytes,
  hostLengthMax,
  namedNymNodesMax,
  nodeKeyBytes,
  nymNodeListBytesMax,
  signatureBytes,
  signedNymNodeListBytesMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

/** The identity key and HTTP address of a nym-node. */
export interface NamedNymNode {
  /** The nym-node's Ed25519 identity key, 32 bytes. */
  readonly identity: Uint8Array
  /** A host name, or an IP address without brackets. */
  readonly host: string
  readonly httpPort: number
  /** True for a gateway, and false for a mix node. */
  readonly isGateway: boolean
}

export interface NymNodeListContent {
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
  /** The sequence number. A later list from the same member has a higher one. */
  readonly number: number
  /** Sorted by identity, without duplicates. */
  readonly nodes: readonly NamedNymNode[]
}

export interface NymNodeList extends NymNodeListContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function signNymNodeList(content: NymNodeListContent, signer: Signer): NymNodeList {
  const bytes = encode(wire.NymNodeList, { ...content, nodes: [...content.nodes] })
  return { ...content, bytes, signature: signer.sign(domainSeparatedBytes('nym-nodes', bytes)) }
}

export function encodeNymNodeList({ bytes, signature }: NymNodeList): Uint8Array {
  return encode(wire.SignedNymNodeList, { list: bytes, signature })
}

/**
 * Decodes a signed list of nym-nodes, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeNymNodeList(encoded: Uint8Array): NymNodeList {
  const what = 'Signed list of nym-nodes'
  const signed = decodeCanonical(wire.SignedNymNodeList, encoded, signedNymNodeListBytesMax, what)
  const { list: bytes, signature } = signed
  const one = decodeCanonical(wire.NymNodeList, bytes, nymNodeListBytesMax, 'List of nym-nodes')
  return {
    bytes,
    signature: expectLength(signature, signatureBytes, 'Signature of a list of nym-nodes'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
    number: expectSafeInteger(one.number, 'Number of a list of nym-nodes'),
    nodes: expectStrictlyAscending(
      one.nodes.map(readNode),
      ({ identity }) => identity,
      namedNymNodesMax,
      'List of nym-nodes',
    ),
  }
}

function readNode(node: wire.NamedNymNode.$Properties): NamedNymNode {
  const { identity, host, httpPort, isGateway } = expectPresent(node, 'Nym-node')
  const one = {
    identity: expectLength(identity ?? new Uint8Array(), nodeKeyBytes, 'Identity of a nym-node'),
    host: host ?? '',
    httpPort: httpPort ?? 0,
    isGateway: isGateway ?? false,
  }
  if (isHostNameOrIpAddress(one.host) && one.httpPort > 0 && one.httpPort < 65_536) return one
  throw new RefusedError('malformed', 'Nym-node: not at a host and a port.')
}

/** Whether the text has the syntax of a host name or an IP address. It does not check that the host exists. */
export function isHostNameOrIpAddress(text: string): boolean {
  if (text.length > hostLengthMax) return false
  if (text.includes(':')) return /^(?=.*:.*:)[\da-f:]{2,39}$/.test(text)
  return /^(?!-)[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})*$/.test(text)
}

/**
 * Verifies the signature against the node key in the list. It does not check the federation, nor that the signer is a
 * member.
 * @throws RefusedError `bad-signature`
 */
export function verifyNymNodeList(
  one: NymNodeList,
  signatures: SignatureVerifier,
): Verified<NymNodeList> {
  return verifyNodeSignature(
    one,
    'nym-nodes',
    signatures,
    'The list of nym-nodes is not signed by its member.',
  )
}
