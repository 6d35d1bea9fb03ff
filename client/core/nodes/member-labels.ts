/** Fetches the labels and contacts that a quorum of operators has given to the members. See docs/protocol/orders.md. */

import { bytesToHex, compareBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { witnessesNeeded } from '../../../proto/decisions/quorum.js'
import { RefusedError } from '../../../proto/errors.js'
import type { LabelEntry } from '../../../proto/orders/entry.js'
import { type OrderedEntry, openMemberLabel } from '../../../proto/orders/proof.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import { rethrowUnlessNextNodeHelps } from '../requests/failures.js'
import { discoverMemberAddresses } from './discover-members.js'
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
  const labels = await fetchFromAnyNode(federation, deadline)
  const { epoch, members } = federation.newest
  // The keys of a closed epoch may be stolen, and checkpoints do not cover labels. So several members must have those.
  const hasOld = labels.some((one) => one.epoch < epoch)
  const witnessed = hasOld ? await fetchFromAllMembers(federation, deadline) : []
  const isWitnessed = ({ id, nodeKey }: OrderedLabel) =>
    witnessed.filter((one) => equalBytes(one.id, id) && equalBytes(one.nodeKey, nodeKey)).length >=
    witnessesNeeded(members.length)
  return labels
    .filter((one) => one.epoch === epoch || isWitnessed(one))
    .map(({ nodeKey, label, contact }) => ({ nodeKey, label, contact }))
}

type OrderedLabel = OrderedEntry<LabelEntry>

async function fetchFromAllMembers(
  federation: Federation,
  deadline: Deadline,
): Promise<OrderedLabel[]> {
  if (federation.membersWithoutAddress.length > 0)
    await discoverMemberAddresses(federation, deadline)
  const answers = federation.newest.members.map((member) =>
    federation
      .withMemberNode(member, federation.quickRequestDeadline(deadline), async (node, share) =>
        node.supportsOrders ? fetchAllPages(federation, node.address, share) : [],
      )
      .catch(rethrowUnlessNextNodeHelps),
  )
  return (await Promise.all(answers)).flatMap((one) => (one instanceof ClientError ? [] : one))
}

async function fetchFromAnyNode(
  federation: Federation,
  deadline: Deadline,
): Promise<OrderedLabel[]> {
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
): Promise<OrderedLabel[]> {
  const found = new Map<string, OrderedLabel>()
  let after: Uint8Array | undefined
  for (let more = true; more;) {
    const { body } = await federation.ask(node, { kind: 'labels', after }, deadline)
    for (const proof of body.labels) {
      const entry = await verifyLabel(federation, proof, node, deadline)
      const { nodeKey, label } = entry
      // Each page must advance, or a node could keep this client asking.
      if (after !== undefined && compareBytes(nodeKey, after) <= 0)
        throw misbehaviour(node, 'answer', 'its labels are not sorted.')
      after = nodeKey
      if (label !== '') found.set(bytesToHex(nodeKey), entry)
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
): Promise<OrderedLabel> {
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
