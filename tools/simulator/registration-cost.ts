/**
 * Measures how the total cost of a registration grows with the number of members. It runs production drivers in one
 * process, with real signatures and encoded messages.
 *
 * Each message occupies one of a few shared cores for a while, so a large federation is slow here, as it is on a single
 * machine. That time is virtual, so the number of messages depends only on the options.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { createDriver } from '../../cluster/driver.js'
import type { PeerMessage } from '../../cluster/messages.js'
import type { Driver, DriverSettings, NodeId } from '../../cluster/ports.js'
import { validateClaim } from '../../cluster/slots/signature-checks.js'
import { decodePeerMessage, encodePeerMessage } from '../../cluster/wire/peer-message.js'
import { gossipTopicOf } from '../../cluster/wire/topics.js'
import { nodeEd25519Signer, nodeP256Signer, nodeSignatures } from '../../node/keys/signatures.js'
import { defaultSettings } from '../../node/settings.js'
import { asciiBytes, bytesToHex } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import { p256PrivateKey } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createVirtualTime, type VirtualTime } from '../clock/virtual-time.js'
import { createDisk } from './disk.js'
import { nameOfNode, worldStartMs } from './node-identity.js'

const cores = 2
/** The processing time of one stream or gossip message, including its signatures. */
const messageMs = 1.2
const linkMs = 0.3
const eventsMax = 100_000_000

export interface GrowthOptions {
  readonly members: number
  /** The number of registrations. They run one after the other, each submitted to the next member. */
  readonly registrations: number
  readonly settings?: Partial<DriverSettings> | undefined
}

/** The cost of one registration, summed over all members. */
export interface RegistrationCost {
  /** The number of messages between members. */
  readonly messages: number
  readonly bytes: number
  /** The processor time, excluding that of the network stack. */
  readonly processorMs: number
  /** The longest latency of any registration, in virtual time. */
  readonly latencyMs: number
}

export function measureRegistrationCost(plan: GrowthOptions): RegistrationCost {
  const { members, registrations } = plan
  const federation = new TrafficCountingFederation(plan, createVirtualTime(eventsMax))
  const { messages, bytes } = federation
  const started = process.cpuUsage()
  let latencyMs = 0
  for (let i = 0; i < registrations; i++) {
    latencyMs = Math.max(latencyMs, federation.register(i % members))
    federation.rest()
  }
  const { user, system } = process.cpuUsage(started)
  return {
    messages: (federation.messages - messages) / registrations,
    bytes: (federation.bytes - bytes) / registrations,
    processorMs: (user + system) / 1_000 / registrations,
    latencyMs,
  }
}

/** The federation counts as idle after this long without a message. Undecided slots would be resent sooner. */
const idleMs = 6_000
const registrationMsMax = 60_000

class TrafficCountingFederation {
  messages = 0
  bytes = 0
  readonly #time: VirtualTime
  readonly #genesis: CertifiedManifest
  readonly #ids: readonly NodeId[]
  readonly #drivers: readonly Driver[]
  readonly #freeAtMs = new Array<number>(cores).fill(0)
  readonly #owner = nodeP256Signer(p256PrivateKey(new Uint8Array(48).fill(7)))
  #names = 0

  constructor({ members, settings }: GrowthOptions, time: VirtualTime) {
    const signers = Array.from({ length: members }, (_, i) => signersOf(i))
    this.#time = time
    this.#genesis = createGenesis(signers)
    this.#ids = signers.map(({ node }) => bytesToHex(node.publicKey))
    this.#drivers = signers.map(({ node, voting }, self) =>
      createDriver({
        store: createDisk({
          nodeKey: node.publicKey,
          genesis: this.#genesis,
          after: time.after,
          syncMs: () => undefined,
          onDurable: () => undefined,
        }),
        overlay: {
          broadcast: (message) => this.#broadcast(self, message),
          send: (to, message) => this.#send(self, this.#ids.indexOf(to), message),
          peers: () => this.#ids.filter((_, i) => i !== self),
        },
        timers: {
          now: () => Math.floor(worldStartMs + time.nowMs),
          after: time.after,
          defer: (run) => time.after(0, run),
        },
        keys: { signer: (epoch) => (epoch === 0 ? voting : undefined), erase: () => undefined },
        signatures: nodeSignatures,
        nodeKey: node.publicKey,
        // Disable periodic reconciliation, whose cost does not belong to any registration.
        settings: { ...defaultSettings.deciding, reconcileMs: 1e9, ...settings },
        onFault: (fault) => {
          throw fault
        },
      }),
    )
    for (const driver of this.#drivers) for (const id of this.#ids) driver.connected(id)
    this.rest()
  }

  /**
   * Registers a new name through the given member.
   * @returns the latency in ms
   */
  register(member: number): number {
    const startedMs = this.#time.nowMs
    const claim = { kind: 'registration', registration: this.#newRegistration() } as const
    const parts = { chain: [this.#genesis], signatures: nodeSignatures } as const
    let outcome: string | undefined
    this.#drivers[member]?.submit(validateClaim(claim, undefined, parts), (answer) => {
      outcome = answer.outcome
    })
    while (outcome === undefined && this.#time.nowMs - startedMs < registrationMsMax) {
      this.#time.runUntil(this.#time.nextAtMs ?? this.#time.nowMs + 1)
    }
    if (outcome !== 'certified') throw new Error(`A registration was ${outcome ?? 'not decided'}`)
    return this.#time.nowMs - startedMs
  }

  rest(): void {
    for (let before = -1; before !== this.messages;) {
      before = this.messages
      this.#time.runUntil(this.#time.nowMs + idleMs)
    }
  }

  #newRegistration(): Registration {
    this.#names += 1
    const name = `name${this.#names}`
    return signRegistration(
      {
        federationId: this.#genesis.manifest.federationId,
        epoch: 0,
        name,
        sequence: 0,
        action: 'claim',
        scheme: 'native',
        ownerKey: this.#owner.publicKey,
        devices: [],
        homeNodes: [],
        issuedAtMs: worldStartMs,
        nonce: sha256(asciiBytes(name)).slice(0, 16),
      },
      this.#owner,
      0,
    )
  }

  /**
   * Sends a message to all other members. Certificates are skipped: they are published only to followers, and there are
   * none.
   */
  #broadcast(from: number, message: PeerMessage): void {
    const topic = gossipTopicOf(message)
    if (topic === 'certificates') return
    for (const to of this.#ids.keys()) if (to !== from) this.#send(from, to, message, topic)
  }

  #send(from: number, to: number, message: PeerMessage, topic?: string): void {
    const encoded = encodePeerMessage(message)
    this.messages += 1
    this.bytes += encoded.length
    this.#time.after(linkMs, () => this.#runOnCore(() => this.#receive(from, to, encoded, topic)))
  }

  #receive(from: number, to: number, encoded: Uint8Array, topic: string | undefined): void {
    const message = decodePeerMessage(encoded)
    if (message.kind === 'cover-part') return
    const isDirect = (message.kind === 'claim' || message.kind === 'polka') && topic === undefined
    this.#drivers[to]?.receive(this.#ids[from] ?? '', isDirect ? { ...message, isDirect } : message)
  }

  /** Runs `run` after occupying the core that is free first for `messageMs`. */
  #runOnCore(run: () => void): void {
    const freeAtMs = Math.min(...this.#freeAtMs)
    const doneAtMs = Math.max(this.#time.nowMs, freeAtMs) + messageMs
    this.#freeAtMs[this.#freeAtMs.indexOf(freeAtMs)] = doneAtMs
    this.#time.after(doneAtMs - this.#time.nowMs, run)
  }
}

interface MemberSigners {
  readonly node: Signer
  readonly voting: Signer
}

function signersOf(index: number): MemberSigners {
  const signer = (what: string) =>
    nodeEd25519Signer(sha256(asciiBytes(`${what} ${nameOfNode(index)}`)))
  return { node: signer('node key'), voting: signer('voting key') }
}

function createGenesis(signers: readonly MemberSigners[]): CertifiedManifest {
  const bytes = encodeManifest({
    epoch: 0,
    members: signers.map(({ node, voting }) => ({
      nodeKey: node.publicKey,
      votingKey: voting.publicKey,
      multiaddrs: [],
    })),
    policy: { names: defaultNameGrammar, admissionBits: 0, quarantineMs: 0, retentionMs: 0 },
    random: sha256(asciiBytes('growth')),
  })
  const manifest = decodeManifest(bytes)
  const approvals = signers.map(({ node }, i) =>
    signManifestApproval(manifest.federationId, bytes, i, node),
  )
  return { manifest, approvals, round: 0, precommits: [] }
}
