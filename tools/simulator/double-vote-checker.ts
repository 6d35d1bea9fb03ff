/**
 * Checks that a node which has received two conflicting votes eventually holds evidence against the voter. See
 * docs/protocol/deciding.md, "Evidence".
 *
 * The check demands no more than "Bounds" on that page allows: both votes must have arrived while the node still kept
 * the votes of their round, and while it had no other work.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import type { RoundId } from '../../proto/decisions/rounds.js'
import type { Vote, VoteBatch } from '../../proto/decisions/votes.js'
import { verifyBatch } from '../../proto/decisions/votes.js'
import { simulatedSignatures } from './signatures.js'
import type { MemberNode, WorldContext } from './world-context.js'

/**
 * After this delay, a received vote is in its slot, provided that the slot is still open and the node is idle. While
 * the node is busy, its disk may still show a slot that is already decided, and a crash may lose the evidence that it
 * has found.
 */
const processingMs = 1

export interface DoubleVoteChecker {
  /** Records a message that an honest node receives. */
  recordReceivedMessage(node: MemberNode, message: PeerMessage): void
  /**
   * Describes a double vote that a node received but has no evidence for, if there is one. Call it once the world is
   * idle.
   */
  unexposed(): string | undefined
}

export function createDoubleVoteChecker(world: WorldContext): DoubleVoteChecker {
  const rounds = new ReceivedRounds()
  const hasLiars = world.scenario.nodes.some(({ lies }) => lies !== undefined)
  /** The value of the first vote that each node received, by slot, epoch, round, phase and voter. */
  const first = new Map<string, Hex | undefined>()
  /** The members against which each node must hold evidence. */
  const caught = new Map<MemberNode, Set<string>>()

  function keepsVotesOfRound(node: MemberNode, { slot, epoch, round }: Vote): boolean {
    const key = bytesToHex(slot)
    const open = node.disk.undecidedSlots().find((one) => one.key === key)
    return open?.epoch === epoch && rounds.highestReceivedRound(node, key, epoch) === round
  }

  function recordReceivedMessage(node: MemberNode, message: PeerMessage): void {
    if (!hasLiars) return
    rounds.recordRoundsInMessage(node, message)
    if (message.kind !== 'batch' || !isByLiar(world, message.batch)) return
    const { votes, member } = message.batch
    const { life: incarnation } = node
    for (const vote of votes) {
      if (node.disk.unsynced > 0 || !keepsVotesOfRound(node, vote)) continue
      world.time.after(processingMs, () => {
        const isTaken =
          !node.isBusy && node.disk.unsynced === 0 && node.driver?.status.waiting === 0
        if (node.life === incarnation && isTaken && keepsVotesOfRound(node, vote))
          recordVoteAndDetectConflict(node, vote, member)
      })
    }
  }

  function recordVoteAndDetectConflict(node: MemberNode, vote: Vote, member: number): void {
    const { slot, epoch, round, phase } = vote
    const voteKey = `${node.index} ${node.life} ${bytesToHex(slot)} ${epoch} ${round} ${phase} ${member}`
    const value = vote.value && bytesToHex(vote.value)
    if (!first.has(voteKey)) first.set(voteKey, value)
    else if (first.get(voteKey) !== value) {
      world.tally.fault('two votes of one turn, seen')
      caught.set(node, (caught.get(node) ?? new Set()).add(`${epoch}/${member}`))
    }
  }

  return {
    recordReceivedMessage,
    unexposed() {
      for (const [node, liars] of caught) {
        if (node.restored) continue
        const exposed = new Set(node.disk.evidence().map(exposedMemberKeyOf))
        for (const liar of liars) {
          if (!exposed.has(liar)) {
            return `Node ${node.index} was given two votes of one turn and has not exposed ${liar}.`
          }
        }
      }
      return undefined
    },
  }
}

/**
 * Tracks the highest round of each slot in which a node has received any vote. Only votes advance a node, so it is in
 * that round or the next, and still keeps that round's votes.
 *
 * The node's disk cannot tell this: a round is written only with the node's next vote in it, so the node may be two
 * rounds further and have forgotten these votes.
 */
class ReceivedRounds {
  /** The highest rounds by slot, then by epoch and node. */
  readonly #newest = new Map<Hex, number[][]>()
  /**
   * The same arrays by the object identity of a slot's bytes. This is faster, since most votes are received many times.
   */
  readonly #byBytes = new Map<Uint8Array, number[][]>()

  highestReceivedRound({ index }: MemberNode, slot: Hex, epoch: number): number | undefined {
    return this.#newest.get(slot)?.[epoch]?.[index]
  }

  recordRoundsInMessage(node: MemberNode, message: PeerMessage): void {
    switch (message.kind) {
      case 'batch':
        for (const vote of message.batch.votes) this.#recordRound(node, vote.slot, vote)
        break
      case 'votes':
        for (const { vote } of message.votes) this.#recordRound(node, vote.slot, vote)
        break
      case 'polka':
        this.#recordRound(node, message.slot, message)
        break
      case 'proposal': {
        const { slot, validRound } = message.offer.proposal
        if (validRound !== undefined) this.#recordRound(node, slot, validRound)
        break
      }
    }
  }

  #recordRound({ index }: MemberNode, slot: Uint8Array, { epoch, round }: RoundId): void {
    const epochs = this.#byBytes.get(slot) ?? this.#roundsByEpochAndNode(slot)
    const rounds = epochs[epoch] ?? []
    rounds[index] = Math.max(round, rounds[index] ?? 0)
    epochs[epoch] = rounds
  }

  #roundsByEpochAndNode(slot: Uint8Array): number[][] {
    const key = bytesToHex(slot)
    const epochs = this.#newest.get(key) ?? []
    this.#newest.set(key, epochs)
    this.#byBytes.set(slot, epochs)
    return epochs
  }
}

function isByLiar(world: WorldContext, batch: VoteBatch): boolean {
  const members = world.promises.census.manifest(batch.epoch)?.members ?? []
  const { nodeKey, votingKey } = members[batch.member] ?? {}
  if (nodeKey === undefined || votingKey === undefined) return false
  const id = bytesToHex(nodeKey)
  if (!world.nodes.some((node) => node.liar && node.id === id)) return false
  try {
    verifyBatch(batch, votingKey, simulatedSignatures)
    return true
  } catch {
    return false
  }
}

/** Returns the member that the evidence exposes, as "epoch/member". */
function exposedMemberKeyOf(evidence: Evidence): string {
  switch (evidence.kind) {
    case 'votes': {
      const { vote, proof } = evidence.first
      return `${vote.epoch}/${proof.member}`
    }
    case 'hidden-lock':
      return `${evidence.closing.epoch}/${evidence.closing.member}`
    default:
      return `${evidence.first.epoch}/${evidence.first.member}`
  }
}
