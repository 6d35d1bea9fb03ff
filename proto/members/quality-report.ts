/**
 * Quality reports: a node's measurements of how well its requests reach other nodes through the mixnet, signed with its
 * node key. See docs/protocol/peer-wire.md, "Quality of service".
 */

import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectStrictlyAscending,
  expectTimestampMs,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  hashBytes,
  membersMax,
  nodeKeyBytes,
  nymNodesMax,
  qualityReportBytesMax,
  signatureBytes,
  signedQualityReportBytesMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

/**
 * Statistics of the requests to one node in the last hour. For a mix node or gateway, they cover the latest requests.
 */
export interface MeasuredNode {
  readonly nodeKey: Uint8Array
  readonly asked: number
  readonly answered: number
  /** The median round-trip time of the answered requests, or 0 if none was answered. */
  readonly roundTripMs: number
}

export interface QualityReportContent {
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
  readonly issuedAtMs: number
  /** The measured members, sorted by node key, without duplicates. */
  readonly nodes: readonly MeasuredNode[]
  /** The mix nodes and gateways of the federation's own mixnet, sorted by identity. */
  readonly nymNodes: readonly MeasuredNode[]
}

export interface QualityReport extends QualityReportContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function signQualityReport(content: QualityReportContent, signer: Signer): QualityReport {
  const nodes = [...content.nodes]
  const bytes = encode(wire.QualityReport, { ...content, nodes, nymNodes: [...content.nymNodes] })
  return { ...content, bytes, signature: signer.sign(domainSeparatedBytes('quality', bytes)) }
}

export function encodeQualityReport({ bytes, signature }: QualityReport): Uint8Array {
  return encode(wire.SignedQualityReport, { report: bytes, signature })
}

/**
 * Decodes a signed quality report, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeQualityReport(encoded: Uint8Array): QualityReport {
  const what = 'Signed quality report'
  const signed = decodeCanonical(
    wire.SignedQualityReport,
    encoded,
    signedQualityReportBytesMax,
    what,
  )
  const { report: bytes, signature } = signed
  const one = decodeCanonical(wire.QualityReport, bytes, qualityReportBytesMax, 'Quality report')
  return {
    bytes,
    signature: expectLength(signature, signatureBytes, 'Quality report signature'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
    issuedAtMs: expectTimestampMs(one.issuedAtMs, 'Time of issue'),
    nodes: readNodes(one.nodes, membersMax),
    nymNodes: readNodes(one.nymNodes, nymNodesMax),
  }
}

function readNodes(
  nodes: readonly wire.MeasuredNode.$Properties[],
  countMax: number,
): readonly MeasuredNode[] {
  return expectStrictlyAscending(
    nodes.map(readNode),
    ({ nodeKey }) => nodeKey,
    countMax,
    'Quality report',
  )
}

function readNode(node: wire.MeasuredNode.$Properties): MeasuredNode {
  const { nodeKey, asked, answered, roundTripMs } = expectPresent(node, 'Measured node')
  const one = {
    nodeKey: expectLength(nodeKey ?? new Uint8Array(), nodeKeyBytes, 'Node key'),
    asked: asked ?? 0,
    answered: answered ?? 0,
    roundTripMs: roundTripMs ?? 0,
  }
  if (one.answered <= one.asked) return one
  throw new RefusedError('malformed', 'Quality report: more answers than requests.')
}

/**
 * Verifies the signature against the node key in the report. It does not check the federation, nor which node the key
 * belongs to.
 * @throws RefusedError `bad-signature`
 */
export function verifyQualityReport(
  one: QualityReport,
  signatures: SignatureVerifier,
): Verified<QualityReport> {
  return verifyNodeSignature(
    one,
    'quality',
    signatures,
    'The quality report is not signed by its node.',
  )
}
