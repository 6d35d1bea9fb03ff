/** Connects the nodes of a world with checkpoints by a network that loses messages, and hides stalled slots. */
import { FrozenSet } from '../../../cluster/checkpoints/frozen-set.js'
import type { PeerMessage } from '../../../cluster/messages.js'
import type { NodeId, Overlay } from '../../../cluster/ports.js'
import { requiredSubscriptions } from '../../../cluster/wire/topics.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { orderLeafOf } from '../../../proto/checkpoints/name-proof.js'
import type { Vote } from '../../../proto/decisions/votes.js'
import { orderSaltBytes } from '../../../proto/limits.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import { slotIdOfClaim } from '../../../proto/names/claim.js'
import { encodeOrderEntry } from '../../../proto/orders/entry.js'
import { createOrder, type Order } from '../../../proto/orders/order.js'
import { createVirtualTime, type VirtualTime } from '../../clock/virtual-time.js'
import { describeMessage } from '../describe.js'
import { genesisOf } from '../genesis.js'
import { createNetwork, type SimulatedNetwork } from '../network.js'
import { keyOfNode, worldStartMs } from '../node-identity.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'
import { createWorldEventCounters } from '../tally.js'
import type { CheckpointFault, CheckpointPromise } from './checkpoint-faults.js'
import { CheckpointLedger } from './checkpoint-ledger.js'
import { CheckpointLiars } from './checkpoint-liars.js'
import { CheckpointNode } from './checkpoint-node.js'
import { activeMs, type CheckpointScenario, ownedNames } from './checkpoint-scenario.js'

const eventsMax = 2_000_000
const connectMs = 5

export interface CheckpointWorldOptions {
  readonly planted?: CheckpointFault | undefined
  readonly trace?: ((line: string) => void) | undefined
}

export class CheckpointWorld {
  readonly scenario: CheckpointScenario
  readonly options: CheckpointWorldOptions
  readonly time: VirtualTime = createVirtualTime(eventsMax)
  readonly random: RandomStream
  readonly chain: ManifestChain
  readonly federationId: Uint8Array
  readonly honestQuorum: number
  /** The largest lead that an honest clock ever has. */
  readonly leadMs: number
  readonly network: SimulatedNetwork
  readonly ledger: CheckpointLedger
  readonly liars: CheckpointLiars
  readonly nodes: readonly CheckpointNode[]
  /** The only order of the world, and the sets of orders without and with it. */
  readonly order: Order | undefined
  readonly orderSets: readonly FrozenSet[]
  /** The slots that the liars stall. */
  readonly stalled: { readonly slot: Uint8Array; readonly hiddenFrom: readonly number[] }[] = []
  /** The first broken promise. */
  broken: { readonly promise: CheckpointPromise; readonly sentence: string } | undefined
  losesCloses = false
  /** The checkpoint that was announced last. Each is announced many times in a row. */
  #announced: object | undefined
  readonly #ids: readonly NodeId[]
  /** The honest nodes by index, with gaps for the liars. */
  readonly #nodesByIndex: readonly (CheckpointNode | undefined)[]

  constructor(scenario: CheckpointScenario, options: CheckpointWorldOptions) {
    const { seed, members, liars, clocks, lossRate } = scenario
    this.scenario = scenario
    this.options = options
    this.random = createRandomStream(seed, 'checkpoint world')
    this.chain = [genesisOf({ seed, members, quarantineMs: 0, invitations: undefined })]
    const { federationId, quorum } = this.chain[0].manifest
    this.federationId = federationId
    this.honestQuorum = quorum - liars.length
    this.leadMs = Math.max(
      0,
      ...clocks.map(({ offsetMs }, i) => (liars.includes(i) ? 0 : offsetMs)),
    )
    this.order = scenario.orderAtMs && suspensionOf(federationId, ownedNames[0])
    const leaves = this.order ? [[], [orderLeafOf(federationId, ownedNames[0], this.order)]] : [[]]
    this.orderSets = leaves.map((pairs) => FrozenSet.of(pairs))
    this.#ids = Array.from({ length: members + 2 }, (_, i) => bytesToHex(keyOfNode(i).publicKey))
    this.ledger = new CheckpointLedger(this)
    this.liars = new CheckpointLiars(this)
    this.#nodesByIndex = clocks.map((clock, i) =>
      liars.includes(i) ? undefined : new CheckpointNode(this, i, clock),
    )
    this.nodes = this.#nodesByIndex.filter((node) => node !== undefined)
    this.network = createNetwork(
      {
        time: this.time,
        chance: this.random,
        tally: createWorldEventCounters(),
        nodes: this.#ids.length,
        isUp: (i) => this.#nodesByIndex[i] === undefined || !!this.#nodesByIndex[i].driver,
        deliver: (from, to, message) => this.#deliver(from, to, message),
      },
      {
        delayMinMs: 5,
        delayMeanMs: 30 + lossRate * 1_000,
        loss: lossRate,
        repetition: lossRate / 4,
      },
    )
  }

  fail(promise: CheckpointPromise, sentence: string): void {
    this.broken ??= { promise, sentence }
  }

  trace(line: () => string): void {
    this.options.trace?.(`${(this.time.nowMs / 1_000).toFixed(3)} s: ${line()}`)
  }

  /** Tells a node and the honest nodes that it can reach that they are connected. */
  connect(node: CheckpointNode, others: readonly CheckpointNode[] = this.nodes): void {
    // At the start of the world, the nodes have nothing to tell each other.
    if (this.time.nowMs === 0) return
    this.time.after(connectMs, () => {
      for (const other of others) {
        if (other === node || !this.network.canReach(node.index, other.index)) continue
        node.connected(this.#idOf(other.index))
        other.connected(this.#idOf(node.index))
      }
    })
  }

  overlayOf({ index }: CheckpointNode): Overlay {
    const others = [...this.#ids.keys()].filter((other) => other !== index)
    const send = (recipients: readonly number[], message: PeerMessage) => {
      if (message.kind === 'checkpoint-proposal' || message.kind === 'checkpoint-vote')
        this.ledger.signed(message.checkpoint)
      else if (message.kind === 'checkpoint') this.#recordAnnouncement(message)
      else if (message.kind === 'batch') this.#recordPrecommits(index, message.batch.votes)
      this.liars.overhear(index, recipients, message)
      for (const to of recipients) this.send(index, to, message)
    }
    return {
      broadcast: (message) => send(others, message),
      send: (peer, message) => send([this.#ids.indexOf(peer)], message),
      peers: () =>
        others.filter((other) => this.network.canReach(index, other)).map((i) => this.#idOf(i)),
    }
  }

  /** Sends a message to an honest node. Like the real overlay, it skips a peer that lacks the required subscription. */
  send(from: number, to: number, message: PeerMessage): void {
    const node = this.#nodesByIndex[to]
    if (node === undefined) return
    const isUnsubscribed = !node.isUpgraded && requiredSubscriptions[message.kind] === 'checkpoints'
    if (isUnsubscribed && this.options.planted !== 'sends-to-older-members') return
    if (!this.#isWithheld(to, message)) this.network.send(from, to, message)
  }

  /** The ledger sees the disks too, but must not depend on a member storing a lock for each precommit. */
  #recordPrecommits(node: number, votes: readonly Vote[]): void {
    for (const { slot, epoch, round, phase, value } of votes) {
      if (phase === 'precommit' && value !== undefined)
        this.ledger.precommitted(node, bytesToHex(slot), { epoch, round, value: bytesToHex(value) })
    }
  }

  #recordAnnouncement({ checkpoint }: Extract<PeerMessage, { kind: 'checkpoint' }>): void {
    if (this.#announced !== checkpoint) this.ledger.signed(checkpoint)
    this.#announced = checkpoint
  }

  #deliver(from: number, to: number, message: PeerMessage): void {
    this.trace(() => `${from} -> ${to}  ${describeMessage(message)}`)
    this.#nodesByIndex[to]?.receive(this.#idOf(from), message)
  }

  #isWithheld(to: number, message: PeerMessage): boolean {
    if (this.time.nowMs >= activeMs) return false
    if (message.kind === 'closing') return this.losesCloses
    return this.stalled.some(
      ({ slot, hiddenFrom }) => hiddenFrom.includes(to) && mayReveal(message, slot),
    )
  }

  #idOf(index: number): NodeId {
    return this.#ids[index] ?? ''
  }
}

function mayReveal(message: PeerMessage, slot: Uint8Array): boolean {
  switch (message.kind) {
    case 'claim':
      return equalBytes(slotIdOfClaim(message.claim), slot)
    case 'batch':
      return message.batch.votes.some((vote) => equalBytes(vote.slot, slot))
    case 'votes':
      return message.votes.some(({ vote }) => equalBytes(vote.slot, slot))
    case 'polka':
      return equalBytes(message.slot, slot)
    case 'proposal':
      return equalBytes(message.offer.proposal.slot, slot)
    case 'certificate':
      return equalBytes(message.certificate.registration.slot, slot)
    default:
      return message.kind === 'certificates'
  }
}

function suspensionOf(federationId: Uint8Array, name: string): Order {
  const salt = new Uint8Array(orderSaltBytes)
  const encodedEntries = [encodeOrderEntry({ kind: 'suspend', name, reason: 'spam' }, salt)]
  return createOrder({ federationId, epoch: 0, issuedAtMs: worldStartMs, encodedEntries })
}
