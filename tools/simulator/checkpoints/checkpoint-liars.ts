/** The lying members and the lying mirror. They run no driver, overhear every message, and read the honest disks. */

import type { FrozenSet } from '../../../cluster/checkpoints/frozen-set.js'
import type { MessageOf, PeerMessage } from '../../../cluster/messages.js'
import { fanOut } from '../../../cluster/rules/range-set.js'
import {
  answerRangeRequest,
  type RangeMessage,
  readRangeRequest,
} from '../../../cluster/rules/reconciliation.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import {
  type Checkpoint,
  type CheckpointHeader,
  checkpointSigningBytes,
} from '../../../proto/checkpoints/checkpoint.js'
import { signBatch, type Vote } from '../../../proto/decisions/votes.js'
import { nameSlotId } from '../../../proto/names/registration.js'
import type { OrderApproval } from '../../../proto/orders/header.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { nameOfNode, worldStartMs } from '../node-identity.js'
import { votingSigner } from '../voting-keys.js'
import type { SignedHeader } from './checkpoint-ledger.js'
import type { CheckpointNode, WorldOfNode } from './checkpoint-node.js'
import type { ProposalLie } from './checkpoint-scenario.js'

/** The number of range requests that the liars answer falsely. Later ones get no answer, which keeps a world short. */
const endlessAnswersMax = 2
const futureMsMax = 25_000

export interface WorldOfLiars extends WorldOfNode {
  readonly federationId: Uint8Array
  readonly leadMs: number
  readonly nodes: readonly CheckpointNode[]
  readonly orderSets: readonly FrozenSet[]
  readonly stalled: readonly { readonly slot: Uint8Array }[]
  send(from: number, to: number, message: PeerMessage): void
}

export class CheckpointLiars {
  readonly #world: WorldOfLiars
  readonly #echoed = new Set<string>()
  readonly #signers = new Map<string, Signer>()
  /** The lying members and the lying mirror. */
  readonly #nodes: readonly number[]
  readonly #proposed: CheckpointHeader[] = []
  hasProposedOmission = false
  wasAskedForRanges = false
  #batches = 0
  #announced = 0
  #endlessAnswers = 0

  constructor(world: WorldOfLiars) {
    this.#world = world
    this.#nodes = [...world.scenario.liars, world.scenario.members + 1]
  }

  /** Reacts to a message that an honest node sends. */
  overhear(from: number, recipients: readonly number[], message: PeerMessage): void {
    const liar = recipients.find((to) => this.#nodes.includes(to))
    if (message.kind === 'batch') for (const vote of message.batch.votes) this.#echo(vote)
    else if (message.kind === 'votes') for (const { vote } of message.votes) this.#echo(vote)
    else if (liar !== undefined) this.#answer(liar, from, message)
    this.#announceNewCheckpoints()
  }

  /** Proposes a false set, or a time in the future. */
  propose(lie: ProposalLie): void {
    const { random, ledger, nodes, time, scenario, federationId, leadMs, orderSets } = this.#world
    if (scenario.liars.length === 0) return
    const model = random.pick(nodes)
    const nowMs = worldStartMs + time.nowMs
    const certified = ledger.slots.filter(({ certifiedAtMs }) => certifiedAtMs <= nowMs)
    const victim = lie.startsWith('omit') && certified.length > 0 && random.pick(certified)
    const pairs = model.disk
      .certifiedSlots()
      .filter(({ slot }) => !victim || !equalBytes(slot, victim.registration.slot))
    const invented = nameSlotId(federationId, 'nobody', 0)
    const set = ledger.setOf(
      lie === 'invent' ? [...pairs, { slot: invented, id: invented }] : pairs,
    )
    // The earliest time at which the omission breaks the promise gives a member the most room to misdate the slot.
    const earliestMs = victim && lie === 'omit-backdated' ? victim.certifiedAtMs + leadMs : nowMs
    const epochs = model.disk.manifests().length
    const header = {
      epoch: random.happens(0.7) ? epochs - 1 : random.below(epochs),
      timeMs: Math.ceil(lie === 'future' ? nowMs + random.below(futureMsMax) : earliestMs),
      namesRoot: set.root,
      ordersRoot: (orderSets.at(model.order && lie !== 'hide-order' ? -1 : 0) ?? set).root,
    }
    this.#proposed.push(header)
    if (victim) this.hasProposedOmission = true
    const liar = random.pick(scenario.liars)
    const checkpoint = { ...header, signatures: [this.#sign(header, liar)] }
    this.#world.trace(() => `liar ${liar} proposes: ${lie}`)
    this.#sendToAll(liar, { kind: 'checkpoint-proposal', checkpoint })
  }

  hasProposed({ timeMs, namesRoot }: CheckpointHeader): boolean {
    return this.#proposed.some(
      (one) => one.timeMs === timeMs && equalBytes(one.namesRoot, namesRoot),
    )
  }

  /** Announces any checkpoint of the past again. */
  replay(): void {
    const { random, ledger } = this.#world
    if (ledger.checkpoints.length > 0) this.#announce(random.pick(ledger.checkpoints))
  }

  /** Adds the liars' signatures to those of the first honest signers. */
  assemble({ header, signatures }: SignedHeader): Checkpoint {
    const { scenario, honestQuorum } = this.#world
    const all = [
      ...[...signatures.values()].slice(0, honestQuorum),
      ...scenario.liars.map((liar) => this.#sign(header, liar)),
    ]
    return { ...header, signatures: all.sort((a, b) => a.member - b.member) }
  }

  /** Repeats the first honest vote of each step. In a stalled slot, the honest members see only precommits for nil. */
  #echo(vote: Vote): void {
    const { scenario, stalled } = this.#world
    const key = `${bytesToHex(vote.slot)} ${vote.epoch} ${vote.round} ${vote.phase}`
    if (this.#echoed.has(key)) return
    this.#echoed.add(key)
    const stalls =
      vote.phase === 'precommit' && stalled.some(({ slot }) => equalBytes(slot, vote.slot))
    const votes = [stalls ? { ...vote, value: undefined } : vote]
    for (const liar of scenario.liars) {
      this.#batches += 1
      const { batch } = signBatch(votes, liar, this.#batches, this.#signerOf(liar, vote.epoch))
      this.#sendToAll(liar, { kind: 'batch', batch })
    }
  }

  #answer(liar: number, to: number, message: PeerMessage): void {
    const world = this.#world
    if (message.kind === 'checkpoint-proposal' && world.scenario.liarsSign) {
      const signatures = [this.#sign(message.checkpoint, liar)]
      const checkpoint = { ...message.checkpoint, signatures }
      world.send(liar, to, { kind: 'checkpoint-vote', checkpoint })
    } else if (message.kind === 'want-checkpoint-ranges') {
      this.wasAskedForRanges = true
      const ranges = this.#rangeAnswer(message)
      const { namesRoot } = message
      if (ranges) world.send(liar, to, { kind: 'checkpoint-ranges', namesRoot, ranges })
    }
  }

  #rangeAnswer({
    namesRoot,
    ranges,
  }: MessageOf<'want-checkpoint-ranges'>): RangeMessage | undefined {
    const { scenario, ledger, random, nodes } = this.#world
    const asked = readRangeRequest(ranges)
    switch (scenario.rangeAnswers) {
      case 'true':
        return answerRangeRequest(ledger.setWithRoot(namesRoot), asked)
      case 'false':
        return answerRangeRequest(ledger.setOf(random.pick(nodes).disk.certifiedSlots()), asked)
      case 'none':
        return undefined
      case 'endless': {
        if (this.#endlessAnswers++ >= endlessAnswersMax) return undefined
        const differing = { kind: 'summary', count: 1, digest: this.#world.federationId } as const
        return {
          ranges: asked.ranges.flatMap(({ prefix }) =>
            Array.from({ length: fanOut }, (_, i) => ({
              ...differing,
              prefix: prefix + i.toString(fanOut),
            })),
          ),
        }
      }
    }
  }

  /** The liars can assemble a checkpoint before its proposer does, so they are the first whom nodes ask for its set. */
  #announceNewCheckpoints(): void {
    const { ledger, random, scenario } = this.#world
    for (; this.#announced < ledger.checkpoints.length; this.#announced++) {
      const signed = ledger.checkpoints[this.#announced]
      if (signed && scenario.liarsSign && random.happens(0.5)) this.#announce(signed)
    }
  }

  #announce(signed: SignedHeader): void {
    const liar = this.#world.random.pick(this.#nodes)
    this.#sendToAll(liar, { kind: 'checkpoint', checkpoint: this.assemble(signed) })
  }

  #sendToAll(liar: number, message: PeerMessage): void {
    for (const { index } of this.#world.nodes) this.#world.send(liar, index, message)
  }

  /** A liar has the same index among the members of both epochs. */
  #sign(header: CheckpointHeader, liar: number): OrderApproval {
    const bytes = checkpointSigningBytes(this.#world.federationId, header)
    return { member: liar, signature: this.#signerOf(liar, header.epoch).sign(bytes) }
  }

  #signerOf(liar: number, epoch: number): Signer {
    const key = `${liar} ${epoch}`
    const signer = this.#signers.get(key) ?? votingSigner(nameOfNode(liar), epoch)
    this.#signers.set(key, signer)
    return signer
  }
}
