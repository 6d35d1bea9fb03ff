/**
 * What is verified of the nodes' answers: the manifest chain from the pinned genesis on, and by it who a node is, and
 * the certificates and absences that it gives.
 */

import { RefusedError } from '../../../proto/errors.js'
import { type Manifest, type ManifestChain, newestOf } from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import type { Absence } from '../../../proto/names/absence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import {
  contactWordsVersion,
  helloVersions,
  keySharesVersion,
  pollVersion,
  type RequestBody,
  type ResponseBody,
  ringVersion,
  shelfVersion,
} from '../../../proto/requests/requests.js'
import type { Signatures, Verified } from '../../../proto/signatures/signatures.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { Tell } from '../events.js'
import {
  type AbsenceQuestion,
  expectPresenceIn,
  expectPresenceOf,
  followManifests,
  openAbsenceFor,
  openCertificateFor,
} from '../names/trust.js'
import type { Clock, Memory } from '../ports.js'
import type { SharedWork } from '../requests/shared-work.js'
import type { Deadline } from '../waiting.js'
import type { ClocksSeen } from './clocks-seen.js'
import type { KnownNodes } from './known-nodes.js'
import { clockSkewMaxMs, clockSkewMs } from './nodes-time.js'

/** A node that has said who it is. */
export interface IntroducedNode {
  readonly address: string
  readonly presence: Verified<Presence>
  /** Added to the local clock for what this node reads: 0 unless the clocks are far apart. */
  readonly clockOffsetMs: number
  /** Whether it keeps files, and knows the requests about them. */
  readonly hasShelf: boolean
  /** Whether it knows the requests about rings of sleeping pages. */
  readonly hasRings: boolean
  /** Whether it keeps room for contacts (docs/protocol/messages.md). */
  readonly knowsWords: boolean
  /** Whether it knows the requests about polls and passes. */
  readonly knowsPolls: boolean
  /** Whether it signs tickets with its share of an absent member's key. */
  readonly hasKeyShares: boolean
}

type HelloBody = Extract<RequestBody, { kind: 'hello' }>

/** What answers a request when it is not refused. */
export type AnswerTo<Body extends RequestBody> = Extract<ResponseBody, { kind: Body['kind'] }>

export interface Answer<Body extends RequestBody> {
  readonly requestId: Uint8Array
  readonly body: AnswerTo<Body>
}

/** The knowledge about nodes that all lanes of one user share. */
export interface Learned {
  readonly nodes: KnownNodes
  /** With the time when each did, by the clock that never jumps. */
  readonly introduced: Map<string, IntroducedNode & { readonly atMs: number }>
  /** The Hellos that are under way, by address. Lanes share them. */
  readonly greetings: SharedWork<IntroducedNode>
  readonly clocks: ClocksSeen
  chain: ManifestChain | undefined
}

export interface VerifiedAnswersParts {
  readonly federationId: Uint8Array
  readonly memory: Memory
  readonly signatures: Signatures
  readonly clock: Clock
  readonly tell: Tell
  /** Asks one node. @throws ClientError `refused`, `timeout` and the like */
  readonly ask: <Body extends RequestBody>(
    address: string,
    request: Body,
    deadline: Deadline,
  ) => Promise<Answer<Body>>
  /** Called when there may be members to meet: in a later epoch, or after a long time. */
  readonly onNews: () => void
  /** Called when a node answers at an address that it has left. @throws ClientError `aborted`, `closed` */
  readonly onLeft: (node: IntroducedNode, deadline: Deadline) => Promise<void>
}

/** More pages of manifests than this would be a chain of thousands of epochs. */
const manifestPagesMax = 256
/** A node signs its presence anew every few seconds, but not that of an address which it has left. */
const presenceAgeMsMax = 30_000
/** After a day a node may be gone from an address that it has left, so it is asked again in time. */
const introductionMsMax = 12 * 3_600_000

/** @throws ClientError `memory` when what is remembered is damaged or of another federation */
export async function rememberedChain(
  memory: Memory,
  federationId: Uint8Array,
  signatures: Signatures,
): Promise<ManifestChain | undefined> {
  const manifests = await memory.loadManifests()
  if (manifests.length === 0) return undefined
  try {
    return followManifests(undefined, manifests, federationId, signatures, 'memory')
  } catch (error) {
    const sentence =
      'The saved manifests are damaged, or belong to a different federation than the invite.'
    throw new ClientError('memory', sentence, {}, { cause: error })
  }
}

export class VerifiedAnswers {
  readonly #parts: VerifiedAnswersParts
  readonly #learned: Learned

  constructor(parts: VerifiedAnswersParts, learned: Learned) {
    this.#parts = parts
    this.#learned = learned
  }

  /** Known after the first introduction. */
  get chain(): ManifestChain {
    if (this.#learned.chain === undefined) throw new Error('No node has introduced itself yet')
    return this.#learned.chain
  }

  get newest(): Manifest {
    return newestOf(this.chain).manifest
  }

  /** Who answers at an address: as it said some hours ago at most, or says now. @throws ClientError as `hello` */
  async introduce(address: string, deadline: Deadline): Promise<IntroducedNode> {
    const { clock, onNews } = this.#parts
    const known = this.#learned.introduced.get(address)
    const isOld = known !== undefined && clock.elapsedMs() - known.atMs > introductionMsMax
    if (isOld) onNews()
    const isToAsk = known === undefined || isOld || this.#learned.clocks.isDoubtful(address)
    if (!isToAsk) return known
    return this.#learned.greetings.run(address, deadline, (own) => this.hello(address, own))
  }

  /**
   * Says Hello: fetches the manifests that are missing here and the node's own presence, and verifies them.
   * @throws ClientError `misbehaviour`, `timeout`, `refused`
   */
  async hello(address: string, deadline: Deadline): Promise<IntroducedNode> {
    const { clock, signatures, federationId, ask } = this.#parts
    let chain = this.#learned.chain
    for (let page = 0; page < manifestPagesMax; page++) {
      const before = chain?.length ?? 0
      const knownEpoch = chain && newestOf(chain).manifest.epoch
      const askedAtMs = clock.elapsedMs()
      const versions = helloVersions
      const { body } = await ask(address, { kind: 'hello', versions, knownEpoch }, deadline)
      const roundTripMs = clock.elapsedMs() - askedAtMs
      if (!versions.includes(body.version)) {
        const sentence = `it chooses version ${body.version}, which was not offered.`
        throw misbehaviour(address, 'answer', sentence)
      }
      chain = followManifests(chain, body.manifests, federationId, signatures, address)
      if (body.more && chain.length > before) continue
      if (body.more) throw misbehaviour(address, 'manifest', 'it promises more and gives none.')
      const presence = expectPresenceOf(address, body.self, chain, signatures)
      await this.#adopt(chain)
      await this.#remember([presence])
      const node = this.#keepIntroduction(address, presence, body, roundTripMs)
      const isLeft = body.timeMs - presence.issuedAtMs > presenceAgeMsMax
      const isLost = isLeft && this.#learned.nodes.addressOf(presence.nodeKey) === address
      if (isLost) await this.#parts.onLeft(node, deadline)
      return node
    }
    throw misbehaviour(address, 'manifest', 'its chain has no end.')
  }

  /** @param hello with what the node's clock said, half a round trip ago */
  #keepIntroduction(
    address: string,
    presence: Verified<Presence>,
    { timeMs, version }: AnswerTo<HelloBody>,
    roundTripMs: number,
  ): IntroducedNode {
    const { clock, tell } = this.#parts
    const aheadMs = clock.nowMs() - roundTripMs / 2 - timeMs
    const isSkewed = Math.abs(aheadMs) > clockSkewMs + roundTripMs
    if (isSkewed) {
      const isSigned = Math.abs(aheadMs) <= clockSkewMaxMs
      tell({ kind: 'clock-skew', node: address, aheadMs, isSigned })
    }
    const node = {
      address,
      presence,
      clockOffsetMs: isSkewed ? -aheadMs : 0,
      hasShelf: version >= shelfVersion,
      hasRings: version >= ringVersion,
      knowsWords: version >= contactWordsVersion,
      knowsPolls: version >= pollVersion,
      hasKeyShares: version >= keySharesVersion,
    }
    this.#learned.nodes.noteAnswer(address)
    this.#learned.clocks.note(address, Math.abs(aheadMs) > roundTripMs ? aheadMs : 0)
    this.#learned.introduced.set(address, { ...node, atMs: clock.elapsedMs() })
    return node
  }

  async #adopt(chain: ManifestChain): Promise<void> {
    const learned = this.#learned
    if (learned.chain !== undefined && chain.length <= learned.chain.length) return
    await this.#parts.memory.saveManifests(chain)
    const known = learned.chain
    // Another request may have adopted a longer one meanwhile; both were verified from the same genesis.
    if (known !== undefined && chain.length <= known.length) return
    learned.chain = chain
    if (known !== undefined) this.#parts.onNews()
  }

  #remember(met: readonly Presence[]): Promise<void> {
    const latestMs = this.#parts.clock.nowMs() + clockSkewMaxMs
    return this.#learned.nodes.remember(met, this.newest, latestMs)
  }

  /**
   * Takes over what a node says about the others. Statements that do not hold are left out, since the node may only be
   * passing them on. One of a later epoch than is known here says that the node has manifests for us.
   * @throws ClientError as `hello`
   */
  async meet(
    node: string,
    nodes: readonly Presence[],
    deadline: Deadline,
  ): Promise<Verified<Presence>[]> {
    if (nodes.some(({ epoch }) => epoch > this.newest.epoch)) await this.hello(node, deadline)
    const held = nodes.flatMap((presence) => {
      try {
        return [expectPresenceIn(presence, this.chain, this.#parts.signatures)]
      } catch (error) {
        if (error instanceof RefusedError) return []
        throw error
      }
    })
    await this.#remember(held)
    return held
  }

  /**
   * Fetches the manifests up to an epoch in which a node says it stands.
   * @throws ClientError `misbehaviour` (manifest) when it has none of that epoch, and as `hello`
   */
  async reach(epoch: number, node: string, deadline: Deadline): Promise<void> {
    if (epoch <= this.newest.epoch) return
    await this.hello(node, deadline)
    if (epoch <= this.newest.epoch) return
    throw misbehaviour(node, 'manifest', `it claims epoch ${epoch}, but has no manifest for it.`)
  }

  /** @throws ClientError `misbehaviour` (certificate), and as `hello` */
  async openCertificate(
    name: string,
    certificate: Certificate,
    node: string,
    deadline: Deadline,
  ): Promise<Verified<Certificate>> {
    const { signatures } = this.#parts
    const open = () => openCertificateFor(name, certificate, this.chain, signatures, node)
    const opened = open() ?? (await this.#openLater(open, node, deadline))
    if (opened !== undefined) return opened
    const sentence = `it is of epoch ${certificate.epoch}, for which the node has no manifest.`
    throw misbehaviour(node, 'certificate', sentence)
  }

  /** @throws ClientError `misbehaviour` (absence), `outdated`, `refused`, and as `hello` */
  async openAbsence(
    question: AbsenceQuestion,
    absence: Absence,
    deadline: Deadline,
  ): Promise<Verified<Absence>> {
    const { signatures } = this.#parts
    const open = () => openAbsenceFor(question, absence, this.chain, signatures)
    const opened = open() ?? (await this.#openLater(open, question.node, deadline))
    if (opened !== undefined) return opened
    const sentence = `it is of epoch ${absence.epoch}, for which the node has no manifest.`
    throw misbehaviour(question.node, 'absence', sentence)
  }

  /** What is of a later epoch than is known here needs that epoch's manifest first. */
  async #openLater<T>(open: () => T | undefined, node: string, deadline: Deadline) {
    await this.hello(node, deadline)
    return open()
  }
}
