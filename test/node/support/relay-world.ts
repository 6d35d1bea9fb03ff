/** A test world for the relay. Its database is real, and time and the other nodes are simulated. */
import { join } from 'node:path'
import { RelayError } from '../../../cluster/overlay/relay-streams.js'
import type { NodeId, StoredCertificate, Timers } from '../../../cluster/ports.js'
import { type MailboxDatabase, openMailboxDatabase } from '../../../node/mailboxes/database.js'
import type { OutboxLimits } from '../../../node/relay/outbox.js'
import { createRelay, type Relay } from '../../../node/relay/relay.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { RegistrationContent } from '../../../proto/names/registration.js'
import type { RelayedMessage, RelayOutcome } from '../../../proto/requests/relay.js'
import type { Refusal } from '../../../proto/requests/responses.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { createVirtualTime } from '../../../tools/clock/virtual-time.js'
import { createRandomStream, type RandomStream } from '../../../tools/simulator/random-streams.js'
import {
  certify,
  claimName,
  labelBytes,
  testFederation,
  testPolicy,
  testSigner,
  testTimeMs,
} from '../../support/federation.js'
import { type CleanUp, temporaryDirectory } from './directory.js'

export const federation = testFederation(1, undefined, 'relaying')
export const retentionMs = testPolicy.retentionMs
const keyOf = (label: string) => testSigner(`${label} node`).publicKey
export const nodeIdOf = (label: string): NodeId => bytesToHex(keyOf(label))
export const selfLabel = 'this one'

export const receiptKeyOf = (label: string): Uint8Array => labelBytes(`receipt of ${label}`)

export function relayed(recipient: string, label: string, envelopeBytes = 40): RelayedMessage {
  return {
    recipient,
    messageId: labelBytes(label, 16),
    sentAtMs: testTimeMs,
    envelope: new Uint8Array(envelopeBytes).fill(label.length),
    receiptHash: sha256(receiptKeyOf(label)),
  }
}

export const nameOf = ({ recipient, messageId }: Pick<RelayedMessage, 'recipient' | 'messageId'>) =>
  `${recipient} ${bytesToHex(messageId)}`

export function refusalOf(code: Refusal['code'], retryAfterMs = 0): Refusal {
  return { code, sentence: 'No.', retry: true, retryAfterMs }
}

/** A simulated node that the relay delivers messages to. */
export interface SimulatedNode {
  readonly id: NodeId
  isConnected: boolean
  isHeard: boolean
  /** Selects the messages that the node receives but never answers. */
  isSilent: (message: RelayedMessage) => boolean
  /** Whether every message sent to this node is lost. */
  isBroken: boolean
  refusal: Refusal | undefined
  latencyMs: number
  /** The number of received messages that the node has not answered yet. */
  underWay: number
  /** A log of every delivery to this node. */
  readonly brought: { readonly message: RelayedMessage; readonly atMs: number }[]
  /** The messages that the node has stored, keyed by `nameOf` (recipient and message id). */
  readonly has: Map<string, RelayedMessage>
}

export interface World {
  readonly relay: Relay
  readonly database: MailboxDatabase
  readonly nowMs: number
  readonly chance: RandomStream
  readonly faults: unknown[]
  /** Records deliveries to the mailboxes of the relaying node itself. */
  readonly here: SimulatedNode
  /** The probability that a relayed message or its outcome is lost. */
  lossProbability: number
  /** The number of name lookups so far. */
  lookups: number
  readonly members: NodeId[]
  node(label: string): SimulatedNode
  /**
   * Certifies a registration of the name with these home nodes, given by label. The action `retire` retires the name.
   */
  register(name: string, homes: readonly string[], action?: RegistrationContent['action']): void
  newest(name: string): StoredCertificate | undefined
  /** Forgets the name's newest certificate, as after restoring an old copy of the name store. */
  forget(name: string): void
  connect(label: string): void
  disconnect(label: string): void
  /** Offsets the wall clock by `ms`, forwards or backwards. */
  setClock(ms: number): void
  advance(ms: number): Promise<void>
  /**
   * Advances time until `isSo` holds, for at most `msMax`.
   * @returns The elapsed milliseconds.
   */
  advanceUntil(isSo: () => boolean, msMax: number): Promise<number>
  /** Simulates a crash and restart of the process. */
  crash(): void
  take(message: RelayedMessage): Promise<{ readonly untilMs: number }>
}

export function openWorld(t: CleanUp, seed = 1, limits?: OutboxLimits): World {
  const path = join(temporaryDirectory(t), 'messages.sqlite')
  const time = createVirtualTime(Number.MAX_SAFE_INTEGER)
  const chance = createRandomStream(seed, 'relay')
  const nodes = new Map<NodeId, SimulatedNode>()
  const names = new Map<string, StoredCertificate>()
  let setMs = 0
  const nowMs = () => testTimeMs + time.nowMs + setMs
  const timers: Timers = {
    now: nowMs,
    after: (ms, run) => time.after(ms, run),
    defer: (run) => {
      setImmediate(run)
    },
  }
  const members: NodeId[] = []
  const faults: unknown[] = []

  function newNode(label: string): SimulatedNode {
    const one = {
      id: nodeIdOf(label),
      isConnected: false,
      isHeard: false,
      isSilent: () => false,
      isBroken: false,
      latencyMs: 20,
      underWay: 0,
      refusal: undefined,
      brought: [],
      has: new Map(),
    }
    nodes.set(one.id, one)
    return one
  }

  function answer(one: SimulatedNode, message: RelayedMessage): RelayOutcome {
    one.brought.push({ message, atMs: nowMs() })
    const { recipient, messageId } = message
    if (one.refusal === undefined) one.has.set(nameOf(message), message)
    return { recipient, messageId, refusal: one.refusal }
  }

  const isLost = () => chance.happens(world.lossProbability)
  function bring(to: NodeId, message: RelayedMessage): Promise<RelayOutcome> {
    const one = nodes.get(to)
    return new Promise((resolve, reject) => {
      const cut = () => reject(new RelayError('cut', 'The stream has ended.'))
      if (one === undefined || !one.isConnected) {
        reject(new RelayError('not-connected', 'There is no connection to this node.'))
        return
      }
      one.underWay += 1
      time.after(one.latencyMs, () => {
        if (one.isSilent(message)) return
        one.underWay -= 1
        if (!one.isConnected || one.isBroken || isLost()) return cut()
        const outcome = answer(one, message)
        if (isLost()) cut()
        else resolve(outcome)
      })
    })
  }

  const here = newNode(selfLabel)
  function start() {
    const database = openMailboxDatabase(path)
    const life = { isOver: false }
    const relay = createRelay({
      database,
      timers,
      members: () => members,
      retentionMs: () => retentionMs,
      sentTimes: { toDate: (timeMs) => timeMs, ofDate: (dateMs) => dateMs },
      relay: bring,
      random: () => chance.between(0, 1),
      limits,
      names: {
        newest(name) {
          world.lookups += 1
          return names.get(name)
        },
      },
      self: here.id,
      peers: () => [...nodes.values()].filter((one) => one.isConnected).map(({ id }) => id),
      isPresent: (id) => nodes.get(id)?.isHeard ?? false,
      present: () => [...nodes.values()].filter((one) => one.isHeard).map(({ id }) => id),
      deliverHere: async (message) => answer(here, message),
      onFault: (fault) => {
        if (!life.isOver) faults.push(fault)
      },
    })
    return { database, relay, life }
  }

  let run = start()
  t.teardown(async () => {
    await run.relay.close()
    run.database.close()
  })
  const world: World = {
    chance,
    faults,
    here,
    members,
    lossProbability: 0,
    lookups: 0,
    get relay() {
      return run.relay
    },
    get database() {
      return run.database
    },
    get nowMs() {
      return nowMs()
    },
    node: (label) => nodes.get(nodeIdOf(label)) ?? newNode(label),
    register(name, homes, action = 'claim') {
      const before = names.get(name)?.certificate.registration
      const registration = claimName(federation, name, {
        homeNodes: homes.map(keyOf),
        action: before === undefined ? action : action === 'claim' ? 'update' : action,
        ...(before && { sequence: before.sequence + 1, previous: before.id }),
      })
      names.set(name, { certificate: certify(federation, registration), storedAtMs: nowMs() })
      run.relay.registered(name)
    },
    newest: (name) => names.get(name),
    forget: (name) => void names.delete(name),
    connect(label) {
      const one = world.node(label)
      if (one.isConnected) return
      one.isConnected = true
      run.relay.connected(one.id)
    },
    disconnect(label) {
      world.node(label).isConnected = false
    },
    setClock(ms) {
      setMs += ms
    },
    async advance(ms) {
      await world.advanceUntil(() => false, ms)
    },
    async advanceUntil(isSo, msMax) {
      const from = time.nowMs
      const end = from + msMax
      await quiet()
      while (!isSo() && time.nowMs < end) {
        time.runUntil(Math.min(end, time.nextAtMs ?? end))
        await quiet()
      }
      return time.nowMs - from
    },
    crash() {
      run.life.isOver = true
      void run.relay.close()
      run.database.close()
      run = start()
    },
    take: (message) => run.relay.take(message),
  }
  return world
}

/** Yields for several turns of the event loop, so that pending work and the transactions between turns can finish. */
async function quiet(): Promise<void> {
  for (let i = 0; i < 6; i++) await new Promise((resolve) => setImmediate(resolve))
}

export const hourMs = 3_600_000
export const dayMs = 24 * hourMs
export const stateOf = (world: World, recipient: string, label: string) =>
  world.relay.stateOf(recipient, labelBytes(label, 16), receiptKeyOf(label))
export const isEmpty = (world: World) => () => world.relay.counts().queued === 0
export const envelopes = ({ database }: World) =>
  database.sql.prepare('SELECT count(envelope) FROM outbox').pluck().get()
