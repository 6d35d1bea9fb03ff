/** Keeps a copy of a group's log of commits at another home node of its creator, for reading while the sequencer is away. */
import { bytesToHex, concatBytes, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { type MessengerDeps, newRequestDeadline } from '../runtime/messenger-deps.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import { outgoingEnvelopeOf } from './outgoing-envelopes.js'

/**
 * Returns the home nodes that can stand in for a sequencer, ranked by rendezvous hashing. All members get the same order,
 * which stays when other nodes leave the list.
 */
export function standbyNodesOf(
  homeNodes: readonly Uint8Array[],
  group: string,
  sequencer: Uint8Array,
): Uint8Array[] {
  const rank = (node: Uint8Array): string =>
    bytesToHex(sha256(concatBytes(hexToBytes(group), node)))
  return homeNodes
    .filter((node) => !equalBytes(node, sequencer))
    .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
}

/** Puts a commit that has won its slot into the same slot at a standby node. Each attempt tries the next one. */
export async function postLogCopy(
  deps: MessengerDeps,
  row: OutboxRow,
  slot: CommitOrder,
  sequencer: Uint8Array,
): Promise<void> {
  const { recipient, group, attempts } = row
  const { homeNodes } = await deps.mail.addressee(recipient, newRequestDeadline(deps))
  const nodes = standbyNodesOf(homeNodes, group, sequencer)
  const node = nodes[attempts % nodes.length]
  if (node)
    await deps.mail.postInOrder(
      outgoingEnvelopeOf(recipient, row),
      slot,
      node,
      newRequestDeadline(deps),
    )
  await deps.transactions.step(async (transaction) => transaction.remove('outbox', row.key))
}
