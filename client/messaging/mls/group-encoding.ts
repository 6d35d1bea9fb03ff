/**
 * Encodes a group's state to the same bytes as `encodeGroupState` of ts-mls, but faster. The state is saved for every
 * message sent or received, and consists mostly of the members' public keys, which rarely change. So the encoding of
 * each tree node is cached.
 */
import type { ClientState } from 'ts-mls'
import { optionalEncoder } from 'ts-mls/codec/optional.js'
import {
  type BufferEncoder,
  contramapBufferEncoder,
  contramapBufferEncoders,
  encode,
} from 'ts-mls/codec/tlsEncoder.js'
import {
  bigintMapEncoder,
  varLenDataEncoder,
  varLenTypeEncoder,
} from 'ts-mls/codec/variableLength.js'
import type { EpochReceiverData } from 'ts-mls/epochReceiverData.js'
import { groupActiveStateEncoder } from 'ts-mls/groupActiveState.js'
import { groupContextEncoder } from 'ts-mls/groupContext.js'
import { keyScheduleEncoder } from 'ts-mls/keySchedule.js'
import { privateKeyPathEncoder } from 'ts-mls/privateKeyPath.js'
import { encodeNode, type Node, type RatchetTree, stripBlankNodes } from 'ts-mls/ratchetTree.js'
import { unappliedProposalsEncoder } from 'ts-mls/unappliedProposals.js'
import { secretTreeEncoder } from './secret-tree-encoding.js'

/** The cached encodings. Caching is safe because tree nodes are immutable and contain no secrets. */
const encodedNodes = new WeakMap<Node, Uint8Array>()

const nodeEncoder: BufferEncoder<Node> = (node) => {
  const bytes = encodedNodes.get(node) ?? encodeNode(node)
  encodedNodes.set(node, bytes)
  return [bytes.length, (offset, buffer) => new Uint8Array(buffer, offset).set(bytes)]
}

const treeEncoder: BufferEncoder<RatchetTree> = contramapBufferEncoder(
  varLenTypeEncoder(optionalEncoder(nodeEncoder)),
  stripBlankNodes,
)

/** A tuple of the types of the named properties, in this order. */
type FieldTypes<Whole, Names extends readonly (keyof Whole)[]> = {
  -readonly [At in keyof Names]: Whole[Names[At]]
}
type EpochFields = [
  'resumptionPsk',
  'secretTree',
  'ratchetTree',
  'senderDataSecret',
  'groupContext',
]
type StateFields = [
  'groupContext',
  'keySchedule',
  'secretTree',
  'ratchetTree',
  'privatePath',
  'signaturePrivateKey',
  'unappliedProposals',
  'confirmationTag',
  'historicalReceiverData',
  'groupActiveState',
]

const epochEncoder = contramapBufferEncoders(
  [varLenDataEncoder, secretTreeEncoder, treeEncoder, varLenDataEncoder, groupContextEncoder],
  (epoch: EpochReceiverData): FieldTypes<EpochReceiverData, EpochFields> => [
    epoch.resumptionPsk,
    epoch.secretTree,
    epoch.ratchetTree,
    epoch.senderDataSecret,
    epoch.groupContext,
  ],
)

export const encodeState = encode(
  contramapBufferEncoders(
    [
      groupContextEncoder,
      keyScheduleEncoder,
      secretTreeEncoder,
      treeEncoder,
      privateKeyPathEncoder,
      varLenDataEncoder,
      unappliedProposalsEncoder,
      varLenDataEncoder,
      bigintMapEncoder(epochEncoder),
      groupActiveStateEncoder,
    ],
    (state: ClientState): FieldTypes<ClientState, StateFields> => [
      state.groupContext,
      state.keySchedule,
      state.secretTree,
      state.ratchetTree,
      state.privatePath,
      state.signaturePrivateKey,
      state.unappliedProposals,
      state.confirmationTag,
      state.historicalReceiverData,
      state.groupActiveState,
    ],
  ),
)
