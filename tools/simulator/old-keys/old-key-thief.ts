/**
 * An attacker who has every voting key of every closed epoch, and runs a mirror. Once a checkpoint has sealed an epoch, it
 * also uses that epoch's keys under the node keys of former members and of an accomplice, and against nodes that have not
 * learned of the next epoch. See docs/protocol/old-keys.md.
 */
import type { PeerMessage } from '../../../cluster/messages.js'
import type { NodeId } from '../../../cluster/ports.js'
import { emptySummary, rangeSetOf } from '../../../cluster/rules/range-set.js'
import {
  answerRangeRequest,
  childPrefixesOf,
  type RangeMessage,
  readRangeRequest,
} from '../../../cluster/rules/reconciliation.js'
import type { Hex } from '../../../cluster/rules/slot.js'
import { bytesToHex, compareBytes, equalBytes } from '../../../proto/basics/bytes.js'
import type { Checkpoint } from '../../../proto/checkpoints/checkpoint.js'
import type { SlotLock } from '../../../proto/decisions/epoch-close.js'
import { timeMsMax } from '../../../proto/limits.js'
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import { type Certificate, encodeCertificate } from '../../../proto/names/certificate.js'
import type { VirtualTime } from '../../clock/virtual-time.js'
import { describeMessage } from '../describe.js'
import { worldStartMs } from '../node-identity.js'
import type { RandomStream } from '../random-streams.js'
import { EpochKeys, type RegistrationPlan, registrationOf } from './epoch-keys.js'
import type { OldKeyScenario } from './old-key-scenario.js'
import type { WholeNode } from './whole-node.js'

export const thiefId: NodeId = 'thief'

interface WorldOfThief {
  readonly scenario: OldKeyScenario
  readonly time: VirtualTime
  readonly random: RandomStream
  readonly nodes: readonly WholeNode[]
  readonly chain: readonly CertifiedManifest[]
  readonly certified: ReadonlyMap<Hex, Certificate>
  trace(line: () => string): void
}

/** Everything that the thief signs with the keys of one epoch. */
interface Forgeries {
  /** The claim of a free name, and a second owner for a registered one. */
  readonly certificates: readonly [Certificate, Certificate]
  /** A lock on a name that is in quarantine. */
  readonly lock: SlotLock
  readonly attacks: readonly (() => readonly PeerMessage[])[]
}

export class OldKeyThief {
  readonly forgedCloses = new Set<Hex>()
  /** The epochs before this one are sealed at all nodes that were running. */
  sealingEpoch = 0
  readonly #world: WorldOfThief
  readonly #forgeries = new Map<number, Forgeries>()
  readonly #accompliceCloses = new Map<number, readonly PeerMessage[]>()
  /** The newest genuine checkpoint, which the thief's mirror offers as bait. */
  #checkpoint: Checkpoint | undefined

  constructor(world: WorldOfThief) {
    this.#world = world
  }

  /** Sends a node some forgeries of one closed epoch. */
  attack(node: WholeNode): void {
    const { random, chain, scenario, nodes } = this.#world
    const epochs = Math.max(node.epoch, Math.min(this.sealingEpoch, node.epoch + 1))
    if (epochs === 0 || node.running === undefined) return
    const epoch = random.below(epochs)
    const members = scenario.history[chain.length - 1] ?? []
    const former = scenario.history[epoch]?.filter((index) => !members.includes(index)) ?? []
    // Three members tolerate no liar. A backup has the founder's node key all the same, and a sealed node withstands it.
    const stolen = [...former, scenario.accomplice ?? (node.running.checkpoints.newest ? 0 : -1)]
    const identities =
      epoch < this.sealingEpoch
        ? nodes.filter((one) => one !== node && stolen.includes(one.index))
        : []
    const from = identities.length > 0 && random.happens(0.7) ? random.pick(identities).id : thiefId
    for (const messages of random.some(this.#forgeriesOf(epoch).attacks, 3)) {
      for (const message of messages()) this.#send(from, node, message)
    }
    if (this.#checkpoint && random.happens(0.3))
      this.#send(thiefId, node, { kind: 'checkpoint', checkpoint: this.#checkpoint })
  }

  /** Handles a message to the thief's mirror. It serves forgeries in place of the checkpoint's set, or corrupt copies. */
  hear(node: WholeNode, message: PeerMessage): void {
    const { time, scenario, certified } = this.#world
    if (message.kind === 'checkpoint') this.#checkpoint = message.checkpoint
    const isRequest =
      message.kind === 'want-checkpoint-ranges' ||
      message.kind === 'want-ranges' ||
      message.kind === 'want-certificates'
    if (!isRequest || node.epoch === 0) return
    const served =
      scenario.seed % 2
        ? this.#forgeriesOf(0).certificates
        : [...certified.values()].map(withCorruptRotation)
    const reply = (answer: PeerMessage) => time.after(1, () => this.#send(thiefId, node, answer))
    if (message.kind === 'want-certificates') {
      const certificates = served
        .filter(({ registration }) =>
          message.slots.some((slot) => equalBytes(slot, registration.slot)),
        )
        .map((one) => ({ bytes: encodeCertificate(one), storedAtMs: worldStartMs }))
      reply({ kind: 'certificates', certificates })
      return
    }
    const ranges = answerRangeRequest(setOf(served), readRangeRequest(message.ranges))
    if (message.kind === 'want-ranges') reply({ kind: 'ranges', ranges })
    else {
      const { namesRoot } = message
      reply({
        kind: 'checkpoint-ranges',
        namesRoot,
        ranges: scenario.seed % 3 ? ranges : withMisplacedRoot(namesRoot),
      })
    }
  }

  /**
   * Returns what a node sends in place of a message. The accomplice hides checkpoints, and adds forgeries of a sealed epoch
   * to its own epoch close.
   */
  tamper(from: WholeNode, message: PeerMessage): readonly PeerMessage[] {
    const { scenario } = this.#world
    if (from.index !== scenario.accomplice) return [message]
    if (message.kind === 'checkpoint') return []
    if (message.kind !== 'closing' || message.closing.member !== from.index) return [message]
    const { epoch, member } = message.closing
    // With another member offline, the others need this close. One more fault would only stop the federation.
    const isNeeded = scenario.history[epoch]?.includes(scenario.latecomer.node)
    if (epoch === 0 || isNeeded) return [message]
    const {
      certificates: [certificate],
      lock,
    } = this.#forgeriesOf(0)
    const closes =
      this.#accompliceCloses.get(epoch) ??
      this.#keysOf(epoch)
        .closes(scenario.seed % 2 ? [certificate.registration] : [], [lock])
        .slice(member, member + 1)
    this.#accompliceCloses.set(epoch, closes)
    return [...closes, { kind: 'certificate', certificate }]
  }

  #send(from: NodeId, to: WholeNode, message: PeerMessage): void {
    this.#world.trace(
      () => `thief as ${from.slice(0, 6)} -> ${to.index}  ${describeMessage(message)}`,
    )
    to.receive(from, message)
  }

  #keysOf(epoch: number): EpochKeys {
    const { chain, scenario } = this.#world
    const manifest = chain[epoch]?.manifest
    if (manifest === undefined) throw new RangeError(`Epoch ${epoch} has not begun`)
    return new EpochKeys(manifest, scenario.history[epoch] ?? [])
  }

  #forgeriesOf(epoch: number): Forgeries {
    const known = this.#forgeries.get(epoch) ?? this.#forge(this.#keysOf(epoch))
    this.#forgeries.set(epoch, known)
    return known
  }

  #forge(keys: EpochKeys): Forgeries {
    const { certified, time } = this.#world
    const newest = (name: string) =>
      [...certified.values()].findLast(({ registration }) => registration.name === name)
        ?.registration
    const own = (plan: Omit<RegistrationPlan, 'owner'>) =>
      registrationOf(keys.manifest, { ...plan, owner: 'thief' })
    const [free, rival] = [
      own({ name: 'free', action: 'claim' }),
      own({ name: 'alice', action: 'claim' }),
    ]
    const early = own({ name: 'carol', action: 'claim', previous: newest('carol') })
    const certificates = [keys.certificate(free), keys.certificate(rival)] as const
    const lock = keys.lock(early)
    const asMessages = (...some: Certificate[]) =>
      some.map((certificate) => ({ kind: 'certificate', certificate }) as const)
    const attacks: Forgeries['attacks'] = [
      () => asMessages(...certificates, keys.certificate(early)),
      () => {
        const previous = newest('alice')
        const rotation = own({ name: 'alice', action: 'rotate', previous, oldOwner: 'thief' })
        const afterGap = own({ name: 'alice', action: 'update', previous: rotation })
        const takeovers = [afterGap, rotation, own({ name: 'alice', action: 'update', previous })]
        return asMessages(...takeovers.map((one) => keys.certificate(one)))
      },
      () => {
        const closes = keys.closes([free, rival], [])
        for (const { closing } of closes) this.forgedCloses.add(bytesToHex(closing.bytes))
        return [...closes, ...asMessages(...certificates)]
      },
      () => [
        { ...lock, kind: 'polka', slot: early.slot, value: early.id },
        { kind: 'claim', claim: { kind: 'registration', registration: early } },
      ],
      () => {
        const [first, second] = [free, rival].map(
          ({ id }) => keys.votes({ slot: free.slot, id }, 'prevote')[0],
        )
        return first && second
          ? [{ kind: 'evidence', evidence: { kind: 'votes', first, second } }]
          : []
      },
      () => [
        {
          kind: 'order',
          order: keys.order({ kind: 'suspend', name: 'alice', reason: 'spam' }, timeMsMax),
        },
        { kind: 'order', order: keys.order({ kind: 'lift', name: 'mallory' }, timeMsMax) },
      ],
      () => {
        const timeMs = Math.floor(worldStartMs + time.nowMs)
        return [
          {
            kind: 'checkpoint',
            checkpoint: keys.checkpoint(setOf(certificates).summary('').digest, timeMs),
          },
        ]
      },
    ]
    return { certificates, lock, attacks: attacks.map(once) }
  }
}

function once<Value>(make: () => Value): () => Value {
  let value: Value | undefined
  return () => {
    value ??= make()
    return value
  }
}

function setOf(certificates: readonly Certificate[]) {
  const pairs = certificates.map(({ registration: { slot, id } }) => ({ slot, id }))
  return rangeSetOf(pairs.sort((a, b) => compareBytes(a.slot, b.slot)))
}

/** Returns an answer that hashes to the root, although it calls fifteen of the sixteen ranges empty. */
function withMisplacedRoot(digest: Uint8Array): RangeMessage {
  const summaryOf = (prefix: string) => (prefix === '0' ? { count: 1, digest } : emptySummary)
  return {
    ranges: childPrefixesOf('').map((prefix) => ({
      kind: 'summary',
      prefix,
      ...summaryOf(prefix),
    })),
  }
}

function withCorruptRotation(certificate: Certificate): Certificate {
  const { registration } = certificate
  const previousSignature = registration.previousSignature?.toReversed()
  return { ...certificate, registration: { ...registration, previousSignature } }
}
