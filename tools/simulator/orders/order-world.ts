/** Runs the production services for orders on nodes with skewed clocks, over a network that loses and reorders. */
import type { PeerMessage } from '../../../cluster/messages.js'
import { nodeIdsOf } from '../../../cluster/orders/closed-epoch-orders.js'
import type { OrderStore } from '../../../cluster/orders/order-book.js'
import {
  createOrderService,
  isAboutOrders,
  type OrderService,
} from '../../../cluster/orders/order-service.js'
import type { Driver, NodeId, Overlay, Timers } from '../../../cluster/ports.js'
import { bytesToHex, equalBytes, uint32BigEndianBytes } from '../../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  type Manifest,
  type ManifestChain,
  manifestAtEpoch,
} from '../../../proto/members/manifest.js'
import { defaultNameGrammar } from '../../../proto/names/names.js'
import { decodeOrder, type Order } from '../../../proto/orders/order.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import { createVirtualTime, type VirtualTime } from '../../clock/virtual-time.js'
import type { OrderFault } from '../faults/fault-names.js'
import { keyOfNode, nameOfNode, worldStartMs } from '../node-identity.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'
import { simulatedSignatures } from '../signatures.js'
import { votingSigner } from '../voting-keys.js'
import type { OrderScenario } from './order-scenario.js'

export const reconcileMs = 10_000
const skewMsMax = 120_000
const eventsMax = 1_000_000

export interface OrderWorldOptions {
  readonly planted?: OrderFault | undefined
  readonly trace?: ((line: string) => void) | undefined
}

/** An honest member or mirror. */
export interface OrderNode {
  readonly index: number
  readonly id: NodeId
  readonly store: OrderStore
  readonly timers: Timers
  readonly overlay: Overlay
  chain: ManifestChain
  /** Undefined while the node is stopped. */
  service: OrderService | undefined
  driver: Driver | undefined
}

export class OrderWorld {
  readonly scenario: OrderScenario
  readonly options: OrderWorldOptions
  readonly time: VirtualTime = createVirtualTime(eventsMax)
  readonly random: RandomStream
  /** The chain with all epochs of the scenario. Nodes learn of the second one at different times. */
  readonly chain: ManifestChain
  readonly nodes: readonly OrderNode[]
  readonly liars: readonly number[]
  /** Every order that an honest node has stored, by id. */
  readonly stored = new Map<string, Order>()
  /** The honest operators who have approved each order, by its id. */
  readonly approvers = new Map<string, Set<number>>()
  /** The ids of the forged orders that a member has sent during the handover. Nodes cannot tell them from real ones. */
  readonly forgedByMember = new Set<string>()
  /** The first broken promise. */
  broken: { readonly promise: string; readonly sentence: string } | undefined
  lossRate: number

  constructor(scenario: OrderScenario, options: OrderWorldOptions) {
    const { seed, members, liars } = scenario
    this.scenario = scenario
    this.options = options
    this.random = createRandomStream(seed, 'order world')
    this.lossRate = scenario.lossRate
    const founders = Array.from({ length: members }, (_, i) => i)
    const genesis = manifestOf(scenario.forgeries.length > 0 ? [0] : founders, {
      epoch: 0,
      random: sha256(uint32BigEndianBytes(seed)),
    })
    const { federationId, id: previous } = genesis.manifest
    const next = () => manifestOf(founders.with(0, members), { epoch: 1, federationId, previous })
    this.chain = scenario.epochChangeAtMs === undefined ? [genesis] : [genesis, next()]
    this.liars = founders.slice(members - liars)
    const honest = [...founders.slice(0, members - liars), members]
    this.nodes = honest.map((index) => this.#createNode(index))
    for (const node of this.nodes) this.start(node)
  }

  fail(promise: string, sentence: string): void {
    this.broken ??= { promise, sentence }
  }

  trace(line: string): void {
    this.options.trace?.(`${(this.time.nowMs / 1_000).toFixed(3)} s: ${line}`)
  }

  start(node: OrderNode): void {
    if (node.service !== undefined) return
    const { planted } = this.options
    const { index, store, timers, overlay } = node
    node.service = createOrderService({
      store,
      timers,
      overlay,
      reconcileMs,
      chain: () => node.chain,
      // These worlds have no checkpoints, so the handover never ends. The worlds of old keys have them.
      driver: {
        announcedCheckpoint: undefined,
        seal: undefined,
        acceptsInHandover: (_, from) =>
          node.chain.some(({ manifest }) => nodeIdsOf(manifest).includes(from)),
      },
      signatures: planted === 'orders-by-node-keys' ? this.#alsoNodeKeys() : simulatedSignatures,
      nodeKey: keyOfNode(index),
      keys: { signer: (epoch) => votingSigner(nameOfNode(index), epoch) },
      onSuspended: (name) => this.trace(`node ${index} suspends ${name}`),
    })
    for (const other of this.nodes.filter((one) => one !== node && one.service)) {
      node.service.connected(other.id)
      other.service?.connected(node.id)
    }
  }

  stop(node: OrderNode): void {
    node.service?.stop()
    node.service = undefined
  }

  /** Sends a message. No honest node may reject that of another, because it would cut that node off. */
  send(from: OrderNode | 'liar', to: OrderNode, message: PeerMessage): void {
    if (this.random.happens(this.lossRate)) return
    const sender = from === 'liar' ? from : from.id
    this.time.after(this.random.exponential(this.lossRate * 5_000 + 20), () => {
      if (!isAboutOrders(message)) {
        to.driver?.receive(sender, message)
      } else if (to.service?.receive(sender, message) === 'reject' && from !== 'liar') {
        this.fail('orders-converge', `Node ${to.index} rejects an honest ${message.kind}.`)
      }
    })
  }

  #createNode(index: number): OrderNode {
    const { time } = this
    const skewMs = this.random.between(-skewMsMax, skewMsMax)
    const orders = new Map<string, Uint8Array>()
    let notices: readonly Uint8Array[] = []
    const others = () => this.nodes.filter((one) => one !== node && one.service !== undefined)
    const node: OrderNode = {
      index,
      id: bytesToHex(keyOfNode(index).publicKey),
      chain: [this.chain[0]],
      service: undefined,
      driver: undefined,
      store: {
        orders: () => [...orders.values()],
        deleteOrder: (id) => orders.delete(bytesToHex(id)),
        notices: () => notices,
        replaceNotices(encoded) {
          notices = encoded
        },
        saveOrder: (id, encoded) => {
          const key = bytesToHex(id)
          orders.set(key, encoded)
          this.trace(`node ${index} stores order ${key.slice(0, 8)}`)
          if (!this.stored.has(key)) this.#checkApprovers(key, decodeOrder(encoded))
        },
      },
      timers: {
        now: () => Math.floor(worldStartMs + skewMs + time.nowMs),
        after: time.after,
        defer: (run) => time.after(0, run),
      },
      overlay: {
        peers: () => others().map(({ id }) => id),
        broadcast: (message) => {
          for (const to of others()) this.send(node, to, message)
        },
        send: (peer, message) => {
          const to = this.nodes.find(({ id }) => id === peer)
          if (to !== undefined) this.send(node, to, message)
        },
      },
    }
    return node
  }

  #checkApprovers(id: string, order: Order): void {
    this.stored.set(id, order)
    const { members, quorum } = manifestAtEpoch(this.chain, order.epoch)
    const liars = this.liars.filter((index) => index < members.length)
    const operators = (this.approvers.get(id)?.size ?? 0) + liars.length
    if (operators >= quorum || this.forgedByMember.has(id)) return
    this.fail('orders-need-q', `Order ${id.slice(0, 8)} applies, approved by ${operators} at most.`)
  }

  /** Returns the faulty verifier that accepts a member's node key in place of its voting key. */
  #alsoNodeKeys(): SignatureVerifier {
    const members = this.chain.flatMap(({ manifest }) => manifest.members)
    return {
      ...simulatedSignatures,
      verifyEd25519(key, message, signature) {
        const member = members.find(({ votingKey }) => votingKey && equalBytes(votingKey, key))
        return [key, member?.nodeKey ?? key].some((one) =>
          simulatedSignatures.verifyEd25519(one, message, signature),
        )
      },
    }
  }
}

/** Returns a manifest without approvals. The worlds of names check how manifests are decided. */
function manifestOf(
  nodes: readonly number[],
  content: Pick<Manifest, 'epoch'> & Partial<Manifest>,
): CertifiedManifest {
  const members = nodes.map((index) => ({
    nodeKey: keyOfNode(index).publicKey,
    votingKey: votingSigner(nameOfNode(index), content.epoch).publicKey,
    multiaddrs: [],
  }))
  const policy = { names: defaultNameGrammar, admissionBits: 0, quarantineMs: 0, retentionMs: 0 }
  const manifest = decodeManifest(encodeManifest({ ...content, members, policy }))
  return { manifest, approvals: [], round: 0, precommits: [] }
}
