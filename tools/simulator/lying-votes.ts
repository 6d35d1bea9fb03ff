/** The ways in which a liar misuses its own votes and those of others. */
import type { PeerMessage } from '../../cluster/messages.js'
import type { NodeId } from '../../cluster/ports.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import type { Vote } from '../../proto/decisions/votes.js'
import type { LiarContext } from './liar-context.js'

type BatchMessage = PeerMessage & { readonly kind: 'batch' }

/**
 * Replaces the broadcast of the liar's votes: withholds them, sends them to one node only, or sends conflicting ones.
 */
export function sendVotesDishonestly(liar: LiarContext, message: BatchMessage): void {
  const { chance } = liar
  if (liar.has('withheld-votes') && chance.happens(0.6)) {
    liar.lied('withheld-votes')
  } else if (liar.has('votes-to-one') && chance.happens(0.7)) {
    liar.lied('votes-to-one')
    liar.send(message, [chance.pick(liar.others())])
  } else if (liar.has('contrary-votes') && chance.happens(0.8)) {
    liar.lied('contrary-votes')
    sendConflictingVotes(liar, message, liar.others())
  } else if (liar.has('two-faced-votes') && chance.happens(0.8)) {
    liar.lied('two-faced-votes')
    const deceived = liar.half()
    liar.send(
      message,
      liar.others().filter((id) => !deceived.includes(id)),
    )
    sendConflictingVotes(liar, message, deceived)
  } else liar.send(message, liar.others())
}

/** Sends votes for the same rounds and phases, but with other values. */
function sendConflictingVotes(
  liar: LiarContext,
  { batch }: BatchMessage,
  to: readonly NodeId[],
): void {
  for (const vote of batch.votes) {
    const other = liar.sign({ ...vote, value: liar.otherValue(vote) })
    if (other !== undefined) liar.send({ kind: 'batch', batch: other }, to)
  }
}

/** Votes for whatever another member has voted for, and sends that vote to that member or to half of the nodes. */
export function voteForSameValue(liar: LiarContext, vote: Vote, from: NodeId): void {
  const { chance } = liar
  if (liar.self === undefined || vote.value === undefined || !chance.happens(0.5)) return
  const phases = chance.happens(0.5) ? (['prevote', 'precommit'] as const) : ([vote.phase] as const)
  const audience = chance.happens(0.6) ? [from] : liar.half()
  for (const phase of phases) {
    const batch = liar.sign({ ...vote, phase })
    if (batch === undefined) continue
    liar.lied('echoed-votes')
    liar.send({ kind: 'batch', batch }, audience)
  }
}

/** Sends a vote for an arbitrary round, possibly far ahead, of the current or the previous epoch. */
export function sendFarVote(liar: LiarContext): void {
  const { chance, stage: world } = liar
  const { registry, census } = world.promises
  const slots = [...registry.slots()]
  if (liar.self === undefined || slots.length === 0) return
  const key = chance.pick(slots)
  const value = hexToBytes(chance.pick(registry.rivals(key)))
  const epoch = Math.max(0, census.newest.epoch - chance.below(2))
  const round = chance.happens(0.5) ? 1 + chance.below(4) : 1_000_000 + chance.below(9)
  const phase = chance.pick(['prevote', 'precommit'] as const)
  const { federationId } = world
  const batch = liar.sign({ federationId, epoch, slot: hexToBytes(key), round, phase, value })
  if (batch === undefined) return
  liar.lied('far-rounds')
  liar.send({ kind: 'batch', batch }, liar.half())
}

/** Tells a restarted member that it has sent more vote batches than it knows of, with a forged proof or none. */
export function sendFalseBatchNumber(
  liar: LiarContext,
  { epoch, member }: PeerMessage & { readonly kind: 'want-batch-number' },
  to: NodeId,
): void {
  const { federationId, promises } = liar.stage
  const slot = promises.census.newest.id
  const nil: Vote = { federationId, epoch, slot, round: 0, phase: 'prevote', value: undefined }
  const signature = liar.sign(nil)?.signature
  const isProved = signature !== undefined && liar.chance.happens(0.7)
  const position = { member, batchNumber: 1e9, leafCount: 1, leafIndex: 0, path: [] }
  const vote = isProved ? { vote: nil, proof: { ...position, signature } } : undefined
  liar.lied('false-batch-numbers')
  liar.send({ kind: 'batch-number', epoch, member, vote }, [to])
}
