/** Fetches the labels and contacts that a quorum of operators has given to the members. See docs/protocol/orders.md. */
import { bytesToHex, compareBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import type { LabelEntry } from '../../../proto/orders/entry.js'
import { openMemberLabel } from '../../../proto/orders/proof.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { Federation } from './federation.js'

/** The label of a member. Two members can have the same label, so show it beside the prefix of `nodeKey`. */
export interface MemberLabel {
  readonly nodeKey: Uint8Array
  readonly label: string
  /** How to reach the member's operator, as plain text. It may be empty. */
  readonly contact: string
}

/**
 * Asks one node for the labels of the current members. The node cannot invent a label, but it can withhold one or
 * return an earlier one.
 * @returns The labels in the order of the members. The list is empty if no node that answers supports labels.
 * @throws ClientError the errors of node requests
 */
export async function fetchMemberLabels(
  federation: Federation,
  deadline: Deadline,
): Promise<MemberLabel[]> {
  let hasOlderNode = false
  try {
    return await federation.withNodeFailover(deadline, async (node, share) => {
      if (node.supportsOrders) return fetchAllPages(federation, node.address, share)
      hasOlderNode = true
      throw new ClientError('refused', 'This node has no labels.', { node: node.address })
    })
  } catch (error) {
    if (hasOlderNode && error instanceof ClientError && error.code === 'refused') return []
    throw error
  }
}

async function fetchAllPages(
  federation: Federation,
  node: string,
  deadline: Deadline,
): Promise<MemberLabel[]> {
  const found = new Map<string, MemberLabel>()
  let after: Uint8Array | undefined
  for (let more = true; more; ) {
    const { body } = await federation.ask(node, { kind: 'labels', after }, deadline)
    for (const proof of body.labels) {
      const { nodeKey, label, contact } = await verifyLabel(federation, proof, node, deadline)
      // Each page must advance, or a node could keep this client asking.
      if (after !== undefined && compareBytes(nodeKey, after) <= 0)
        throw misbehaviour(node, 'answer', 'its labels are not sorted.')
      after = nodeKey
      if (label !== '') found.set(bytesToHex(nodeKey), { nodeKey, label, contact })
    }
    more = body.more && body.labels.length > 0
  }
  return federation.newest.members.flatMap(({ nodeKey }) => found.get(bytesToHex(nodeKey)) ?? [])
}

/** @throws ClientError `misbehaviour` (order) */
async function verifyLabel(
  federation: Federation,
  proof: Uint8Array,
  node: string,
  deadline: Deadline,
): Promise<LabelEntry> {
  for (let isFirst = true; ; isFirst = false) {
    try {
      return openMemberLabel(proof, federation.chain, federation.signatures)
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      if (!isFirst || error.code !== 'unknown-epoch')
        throw misbehaviour(node, 'order', error.message, error)
      await federation.answers.hello(node, deadline)
    }
  }
}
