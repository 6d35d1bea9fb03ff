/**
 * Decodes a group's state to the same value as `decodeGroupState` of ts-mls, but faster. A state has the trees of several
 * epochs, which share most of their nodes, and it is loaded for most messages. So decoded nodes are cached.
 */
import type { GroupState } from 'ts-mls'
import { decodeOptional } from 'ts-mls/codec/optional.js'
import { type Decoder, mapDecoder, mapDecoders } from 'ts-mls/codec/tlsDecoder.js'
import { decodeBigintMap, decodeVarLenData, decodeVarLenType } from 'ts-mls/codec/variableLength.js'
import { decodeGroupActiveState } from 'ts-mls/groupActiveState.js'
import { decodeGroupContext } from 'ts-mls/groupContext.js'
import { decodeKeySchedule } from 'ts-mls/keySchedule.js'
import { decodePrivateKeyPath } from 'ts-mls/privateKeyPath.js'
import { decodeNode, extendRatchetTree, type Node } from 'ts-mls/ratchetTree.js'
import { decodeSecretTree } from 'ts-mls/secretTree.js'
import { decodeUnappliedProposals } from 'ts-mls/unappliedProposals.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'

const cachedNodesMax = 2_048
/** Larger nodes are not cached, because a member chooses the size of its leaf. */
const cachedNodeBytesMax = 1_024

/** The nodes by their first bytes, which include the start of their public key. Nodes are immutable and contain no secrets. */
const decodedNodes = new Map<string, { readonly bytes: Uint8Array; readonly node: Node }>()

const decodeCachedNode: Decoder<Node> = (state, offset) => {
  const key = bytesToHex(state.subarray(offset, offset + 12))
  const known = decodedNodes.get(key)
  if (known && equalBytes(known.bytes, state.subarray(offset, offset + known.bytes.length)))
    return [known.node, known.bytes.length]
  const decoded = decodeNode(state, offset)
  if (decoded === undefined || decoded[1] > cachedNodeBytesMax) return decoded
  // The fields of a node are views of its input. A copy keeps the state's secrets out of the cache.
  const bytes = Uint8Array.from(state.subarray(offset, offset + decoded[1]))
  const copy = decodeNode(bytes, 0)
  if (decodedNodes.size >= cachedNodesMax) decodedNodes.clear()
  if (copy) decodedNodes.set(key, { bytes, node: copy[0] })
  return copy
}

/** Returns a decoder that reads the fields of an object in the order in which they are listed. */
function decodeFields<Value>(
  fields: { [Name in keyof Value]: Decoder<Value[Name]> },
): Decoder<Value> {
  const names = Object.keys(fields)
  return mapDecoders(
    Object.values<Decoder<unknown>>(fields),
    (...values) => Object.fromEntries(names.map((name, i) => [name, values[i]])) as Value,
  )
}

const decodeTree = mapDecoder(decodeVarLenType(decodeOptional(decodeCachedNode)), extendRatchetTree)

export const decodeState: Decoder<GroupState> = decodeFields({
  groupContext: decodeGroupContext,
  keySchedule: decodeKeySchedule,
  secretTree: decodeSecretTree,
  ratchetTree: decodeTree,
  privatePath: decodePrivateKeyPath,
  signaturePrivateKey: decodeVarLenData,
  unappliedProposals: decodeUnappliedProposals,
  confirmationTag: decodeVarLenData,
  historicalReceiverData: decodeBigintMap(
    decodeFields({
      resumptionPsk: decodeVarLenData,
      secretTree: decodeSecretTree,
      ratchetTree: decodeTree,
      senderDataSecret: decodeVarLenData,
      groupContext: decodeGroupContext,
    }),
  ),
  groupActiveState: decodeGroupActiveState,
})
