/**
 * Who has been given two votes for one turn, and must have exposed the voter in the end.
 * docs/protocol/deciding.md, "Evidence". It asks no more than docs/protocol/deciding.md, "Bounds", allows: both votes
 * came while the member still kept votes of their round, and it was not busy with anything else.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import type { RoundId } from '../../proto/decisions/rounds.js'
import type { Vote, VoteBatch } from '../../proto/decisions/votes.js'
import { verifyBatch } from '../../proto/decisions/votes.js'
import { simulatedSignatures } from './signatures.js'
import type { MemberNode, Stage } from './stage.js'

/**
 * After this a vote that was heard is in the slot, if the slot is still open and the member has nothing left to do.
 * While it has, its disk may show a slot that is decided already, and a crash may cost it the evidence that it has
 * found.
 */
const takenMs = 1

export interface Witness {
  /** An honest node receives a message. */
  heard(node: MemberNode, message: PeerMessage): void
  /** Who was caught and is not exposed, where all is at rest. */
  unexposed(): string | undefined
}

export function createWitness(stage: Stage): Witness {
  const rounds = new HeardRounds()
  const hasLiars = stage.scenario.nodes.some(({ lies }) => lies !== undefined)
  /** By node and turn: the value of the first vote. */
  const first = new Map<string, Hex | undefined>()
  /** By node: members that it must have exposed. */
  const caught = new Map<MemberNode, Set<string>>()

  function keeps(node: MemberNode, { slot, epoch, round }: Vote): boolean {
    const key = bytesToHex(slot)
    const open = node.disk.slots().find((one) => one.key === key)
    return open?.epoch === epoch && rounds.newest(node, key, epoch) === round
  }

  function heard(node: MemberNode, message: PeerMessage): void {
    if (!hasLiars) return
    rounds.heard(node, message)
    if (message.kind !== 'batch' || !isByLiar(stage, message.batch)) return
    const { votes, member } = message.batch
    const { life } = node
    for (const vote of votes) {
      if (node.disk.unsynced > 0 || !keeps(node, vote)) continue
      stage.time.after(takenMs, () => {
        const isTaken =
          !node.isBusy && node.disk.unsynced === 0 && node.driver?.status.waiting === 0
        if (node.life === life && isTaken && keeps(node, vote)) note(node, vote, member)
      })
    }
  }

  function note(node: MemberNode, vote: Vote, member: number): void {
    const { slot, epoch, round, phase } = vote
    const turn = `${node.index} ${node.life} ${bytesToHex(slot)} ${epoch} ${round} ${phase} ${member}`
    const value = vote.value && bytesToHex(vote.value)
    if (!first.has(turn)) first.set(turn, value)
    else if (first.get(turn) !== value) {
      stage.tally.fault('two votes of one turn, seen')
      caught.set(node, (caught.get(node) ?? new Set()).add(`${epoch}/${member}`))
    }
  }

  return {
    heard,
    unexposed() {
      for (const [node, liars] of caught) {
        if (node.restored) continue
        const exposed = new Set(node.disk.evidence().map(exposedBy))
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
 * The newest round of each slot in which a node has heard any vote. It is in that round or the next, for only votes
 * move it on, and so it keeps the votes of that round. Its disk does not tell: a round is written with the next vote
 * in it, and the node may be two rounds further, where it has forgotten these votes.
 */
class HeardRounds {
  /** By slot, then by epoch and node. */
  readonly #newest = new Map<Hex, number[][]>()
  /** The same, by the very bytes of a slot: most votes are heard many times. */
  readonly #byBytes = new Map<Uint8Array, number[][]>()

  newest({ index }: MemberNode, slot: Hex, epoch: number): number | undefined {
    return this.#newest.get(slot)?.[epoch]?.[index]
  }

  heard(node: MemberNode, message: PeerMessage): void {
    switch (message.kind) {
      case 'batch':
        for (const vote of message.batch.votes) this.#hear(node, vote.slot, vote)
        break
      case 'votes':
        for (const { vote } of message.votes) this.#hear(node, vote.slot, vote)
        break
      case 'polka':
        this.#hear(node, message.slot, message)
        break
      case 'proposal': {
        const { slot, validRound } = message.offer.proposal
        if (validRound !== undefined) this.#hear(node, slot, validRound)
        break
      }
    }
  }

  #hear({ index }: MemberNode, slot: Uint8Array, { epoch, round }: RoundId): void {
    const epochs = this.#byBytes.get(slot) ?? this.#epochsOf(slot)
    const rounds = epochs[epoch] ?? []
    rounds[index] = Math.max(round, rounds[index] ?? 0)
    epochs[epoch] = rounds
  }

  #epochsOf(slot: Uint8Array): number[][] {
    const key = bytesToHex(slot)
    const epochs = this.#newest.get(key) ?? []
    this.#newest.set(key, epochs)
    this.#byBytes.set(slot, epochs)
    return epochs
  }
}

function isByLiar(stage: Stage, batch: VoteBatch): boolean {
  const members = stage.promises.census.manifest(batch.epoch)?.members ?? []
  const { nodeKey, votingKey } = members[batch.member] ?? {}
  if (nodeKey === undefined || votingKey === undefined) return false
  const id = bytesToHex(nodeKey)
  if (!stage.nodes.some((node) => node.liar && node.id === id)) return false
  try {
    verifyBatch(batch, votingKey, simulatedSignatures)
    return true
  } catch {
    return false
  }
}

/** epoch/member */
function exposedBy(evidence: Evidence): string {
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
