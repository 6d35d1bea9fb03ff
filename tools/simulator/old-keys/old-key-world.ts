/** Connects whole nodes and a thief by ordered links, as TCP does, and checks everything that a node stores. */
import type { PeerMessage } from '../../../cluster/messages.js'
import type { NodeId, Overlay, TurnWrites } from '../../../cluster/ports.js'
import { emptyWrites } from '../../../cluster/ports.js'
import type { Hex } from '../../../cluster/rules/slot.js'
import { expectSuccession } from '../../../cluster/rules/validity.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { catchRefusal } from '../../../proto/errors.js'
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import { encodeOrder, type Order } from '../../../proto/orders/order.js'
import { createVirtualTime, type VirtualTime } from '../../clock/virtual-time.js'
import { describeMessage } from '../describe.js'
import { genesisOf } from '../genesis.js'
import { worldStartMs } from '../node-identity.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'
import { simulatedSignatures } from '../signatures.js'
import { EpochKeys, type RegistrationPlan, registrationOf } from './epoch-keys.js'
import type { OldKeyScenario } from './old-key-scenario.js'
import { OldKeyThief, thiefId } from './old-key-thief.js'
import { WholeNode } from './whole-node.js'

const eventsMax = 500_000

export interface OldKeyWorldOptions {
  readonly planted?: string | undefined
  readonly trace?: ((line: string) => void) | undefined
}

export type OldKeyPromise = 'succession' | 'no-forgery' | 'complete' | 'converge' | 'no fault'

export class OldKeyWorld {
  readonly scenario: OldKeyScenario
  readonly options: OldKeyWorldOptions
  readonly time: VirtualTime = createVirtualTime(eventsMax)
  readonly random: RandomStream
  readonly nodes: readonly WholeNode[]
  readonly thief: OldKeyThief
  /** The manifests that some node has stored. */
  readonly chain: CertifiedManifest[]
  /** The registrations that their owners have signed and submitted, by id. */
  readonly genuine = new Map<Hex, Registration>()
  /** The genuine certificates that some node has stored, by the id of their registration. */
  readonly certified = new Map<Hex, Certificate>()
  /** The only genuine order, which the founders have. */
  readonly order: Order
  /** The situations that occurred, for the statistics of a run. */
  readonly situations = new Set<string>()
  broken: { readonly promise: OldKeyPromise; readonly sentence: string } | undefined
  /** The open links by sender and receiver, each with the time of its last delivery. */
  readonly #links = new Map<NodeId, Map<NodeId, { lastAtMs: number }>>()

  constructor(scenario: OldKeyScenario, options: OldKeyWorldOptions) {
    const { seed, history } = scenario
    const [founders = []] = history
    const genesis = genesisOf({
      seed,
      members: founders.length,
      quarantineMs: dayMs,
      invitations: undefined,
    })
    this.scenario = scenario
    this.options = options
    this.random = createRandomStream(seed, 'old key world')
    this.chain = [genesis]
    this.nodes = Array.from(
      { length: scenario.nodes },
      (_, index) =>
        new WholeNode({
          index,
          genesis,
          time: this.time,
          overlay: this.#overlayOf(index),
          onWrites: (node, writes) => this.#checkWrites(node, writes),
          onOrder: (node, { id, epoch }) => {
            if (!equalBytes(id, this.order.id)) this.#checkForgery(node, epoch, 'order')
          },
        }),
    )
    const keys = new EpochKeys(genesis.manifest, founders)
    this.order = keys.order({ kind: 'suspend', name: 'mallory', reason: 'spam' }, worldStartMs)
    this.#storeFirstNames(keys)
    this.thief = new OldKeyThief(this)
  }

  fail(promise: OldKeyPromise, sentence: string): void {
    this.broken ??= { promise, sentence }
    this.time.halt()
  }

  trace(line: () => string): void {
    this.options.trace?.(`${(this.time.nowMs / 1_000).toFixed(3)} s: ${line()}`)
  }

  /** Starts a node. The thief reaches it at once, and the other nodes one by one. */
  start(node: WholeNode): void {
    this.trace(() => `node ${node.index} starts in epoch ${node.epoch}`)
    for (const links of this.#links.values()) links.delete(node.id)
    const own = new Map<NodeId, { lastAtMs: number }>()
    this.#links.set(node.id, own)
    node.start()
    this.thief.attack(node)
    for (const other of this.nodes.filter((one) => one !== node && one.running)) {
      this.time.after(this.random.exponential(4 * this.scenario.delayMeanMs), () => {
        if (this.#links.get(node.id) !== own || own.has(other.id)) return
        own.set(other.id, { lastAtMs: 0 })
        this.#links.get(other.id)?.set(node.id, { lastAtMs: 0 })
        node.connected(other.id)
        other.connected(node.id)
      })
    }
  }

  #overlayOf(index: number): Overlay {
    const peers = () => [...(this.#links.get(this.nodes[index]?.id ?? '')?.keys() ?? []), thiefId]
    const send = (to: NodeId, message: PeerMessage) => {
      const from = this.nodes[index]
      if (from === undefined) return
      if (to === thiefId) this.thief.hear(from, message)
      else for (const one of this.thief.tamper(from, message)) this.#deliver(from, to, one)
    }
    return {
      peers,
      send,
      broadcast(message) {
        for (const to of peers()) send(to, message)
      },
    }
  }

  #deliver(from: WholeNode, id: NodeId, message: PeerMessage): void {
    const { time, random, scenario } = this
    const link = this.#links.get(from.id)?.get(id)
    const to = this.nodes.find((node) => node.id === id)
    if (link === undefined || to === undefined) return
    // The small gap keeps rounding from reordering two messages.
    link.lastAtMs =
      Math.max(link.lastAtMs, time.nowMs + random.exponential(scenario.delayMeanMs)) + 0.001
    time.after(link.lastAtMs - time.nowMs, () => {
      if (this.#links.get(from.id)?.get(id) !== link) return
      this.trace(() => `${from.index} -> ${to.index}  ${describeMessage(message)}`)
      to.receive(from.id, message)
    })
  }

  /** Gives the founders a name with a rotated key, a retired name in quarantine, and the order. */
  #storeFirstNames(keys: EpochKeys): void {
    const add = (plan: RegistrationPlan) => {
      const registration = registrationOf(keys.manifest, plan)
      this.genuine.set(bytesToHex(registration.id), registration)
      this.certified.set(bytesToHex(registration.id), keys.certificate(registration))
      return registration
    }
    const claim = (name: string, owner = name) => add({ name, action: 'claim', owner })
    add({
      name: 'alice',
      action: 'rotate',
      owner: 'alice',
      oldOwner: 'old',
      previous: claim('alice', 'old'),
    })
    add({ name: 'carol', action: 'retire', owner: 'carol', previous: claim('carol') })
    for (let i = 0; i < this.scenario.furtherNames; i++) claim(`user${i}`)
    const certificates = [...this.certified.values()].map((certificate) => ({
      certificate,
      storedAtMs: worldStartMs,
    }))
    for (const { disk, orders, index } of this.nodes.slice(0, keys.manifest.members.length)) {
      const batchNumbers = [{ epoch: 0, member: index, number: 1, vote: undefined }]
      disk.commit({ ...emptyWrites, certificates, batchNumbers }, () => {})
      orders.set(bytesToHex(this.order.id), encodeOrder(this.order))
    }
  }

  #checkWrites(node: WholeNode, writes: TurnWrites): void {
    for (const one of writes.manifests) {
      this.chain[one.manifest.epoch] ??= one
      this.time.after(0, () => this.thief.attack(node))
    }
    for (const { certificate } of writes.certificates)
      this.#checkCertificate(node, certificate, writes)
    for (const slot of writes.discarded ?? []) {
      this.situations.add('a discarded certificate')
      if (this.genuine.has(bytesToHex(node.disk.certifiedIdOfSlot(slot) ?? slot)))
        this.fail('complete', `Node ${node.index} discards a genuine certificate.`)
    }
    for (const { closing } of writes.closings) {
      // The own close of a misled latecomer can equal the thief's.
      const isOwn = this.scenario.history[closing.epoch]?.[closing.member] === node.index
      if (!isOwn && this.thief.forgedCloses.has(bytesToHex(closing.bytes)))
        this.#checkForgery(node, closing.epoch, 'epoch close')
    }
    for (const evidence of writes.evidence) {
      if (evidence.kind === 'votes') this.#checkForgery(node, evidence.first.vote.epoch, 'evidence')
    }
    if (writes.seal !== undefined) this.#checkSeal(node, writes.seal.epoch, writes)
  }

  #checkCertificate(node: WholeNode, certificate: Certificate, writes: TurnWrites): void {
    const { registration, epoch } = certificate
    const { name, sequence } = registration
    const before = [node.disk.certificateAt(name, sequence - 1), ...writes.certificates]
      .map((one) => one?.certificate.registration)
      .find((one) => one?.name === name && one.sequence === sequence - 1)
    const id = bytesToHex(registration.id)
    if (catchRefusal(() => expectSuccession(registration, before, simulatedSignatures)))
      this.fail(
        'succession',
        `Node ${node.index} stores ${name} ${sequence}, which does not follow.`,
      )
    else if (!this.genuine.has(id)) this.#checkForgery(node, epoch, `certificate of ${name}`)
    else if (!this.certified.has(id)) this.certified.set(id, certificate)
  }

  /** Only a node that believes a closed epoch to be the current one may store a forgery, and it must drop it later. */
  #checkForgery(node: WholeNode, epoch: number, what: string): void {
    if (epoch === node.epoch && epoch < this.chain.length - 1)
      this.situations.add('a misled latecomer')
    else
      this.fail(
        'no-forgery',
        `Node ${node.index} stores a forged ${what} of epoch ${epoch} in epoch ${node.epoch}.`,
      )
  }

  #checkSeal(node: WholeNode, epoch: number, writes: TurnWrites): void {
    if (node.disk.settledEpoch() < epoch) this.situations.add('settling by a checkpoint')
    for (const { registration, epoch: decidedIn } of this.certified.values()) {
      const ids = [
        node.disk.certifiedIdOfSlot(registration.slot),
        ...writes.certificates.map((one) => one.certificate.registration.id),
      ]
      if (decidedIn < epoch && !ids.some((id) => id && equalBytes(id, registration.id)))
        this.fail(
          'complete',
          `Node ${node.index} seals without ${registration.name} ${registration.sequence}.`,
        )
    }
  }
}
