/**
 * Maintains the verified chain of manifests, starting from the pinned genesis, and uses it to verify the identities of
 * nodes and the certificates and absences that they return.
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

/** A node that has introduced itself: it has answered a Hello, and its presence is verified. */
export interface IntroducedNode {
  readonly address: string
  readonly presence: Verified<Presence>
  /** The offset that converts the local time to this node's time. It is 0 unless the clocks are far apart. */
  readonly clockOffsetMs: number
  /** Whether the node has a blob store, and supports the requests for files. */
  readonly hasShelf: boolean
  /** Whether the node supports the requests for push notifications. */
  readonly hasRings: boolean
  /** Whether the node supports contact tokens, which reserve mailbox space for contacts (docs/protocol/messages.md). */
  readonly knowsWords: boolean
  /** Whether the node supports the requests for polls and passes. */
  readonly knowsPolls: boolean
  /** Whether the node signs tickets with its share of an absent member's key. */
  readonly hasKeyShares: boolean
}

type HelloBody = Extract<RequestBody, { kind: 'hello' }>

/** The type of the successful response to a request. */
export type AnswerTo<Body extends RequestBody> = Extract<ResponseBody, { kind: Body['kind'] }>

export interface Answer<Body extends RequestBody> {
  readonly requestId: Uint8Array
  readonly body: AnswerTo<Body>
}

/** The knowledge about nodes that all lanes of one user share. */
export interface Learned {
  readonly nodes: KnownNodes
  /** The introduced nodes by address, each with the time of its Hello by the monotonic clock. */
  readonly introduced: Map<string, IntroducedNode & { readonly atMs: number }>
  /** The Hello requests in flight, by address. Lanes share them. */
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
  /**
   * Sends a request to one node.
   * @throws ClientError `refused`, `timeout`, and the other errors of `Federation.ask`
   */
  readonly ask: <Body extends RequestBody>(
    address: string,
    request: Body,
    deadline: Deadline,
  ) => Promise<Answer<Body>>
  /** Called when member discovery should run again: after a new epoch, or after a long time. */
  readonly onNews: () => void
  /**
   * Called when a node responds at an address that it has moved away from.
   * @throws ClientError `aborted`, `closed`
   */
  readonly onLeft: (node: IntroducedNode, deadline: Deadline) => Promise<void>
}

/** The maximum number of pages of manifests. More pages would mean a chain of thousands of epochs. */
const manifestPagesMax = 256
/**
 * The age above which a presence shows that its node has moved. A node signs a new presence every few seconds, but not
 * for an address that it has left.
 */
const presenceAgeMsMax = 30_000
/**
 * The age after which a node's introduction is repeated. A node that has moved may give up its old address after a day,
 * so the client must notice the move sooner.
 */
const introductionMsMax = 12 * 3_600_000

/**
 * Loads and verifies the stored chain of manifests. Returns undefined if none is stored.
 * @throws ClientError `memory` if the stored chain is damaged or belongs to another federation
 */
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

  /** The verified chain of manifests. It is available after the first node's introduction. */
  get chain(): ManifestChain {
    if (this.#learned.chain === undefined) throw new Error('No node has introduced itself yet')
    return this.#learned.chain
  }

  get newest(): Manifest {
    return newestOf(this.chain).manifest
  }

  /**
   * Returns the verified identity of the node at an address. Sends a Hello, unless a cached result from the last few
   * hours is still usable.
   * @throws ClientError as `hello`
   */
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
   * Sends a Hello, and verifies the missing manifests and the node's own presence in the response.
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

  /**
   * Records a node's capabilities and clock offset from its response to Hello. The node read its clock about half a
   * round trip ago.
   */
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
    // A concurrent request may have adopted a longer chain meanwhile. Both chains were verified from the same genesis.
    if (known !== undefined && chain.length <= known.length) return
    learned.chain = chain
    if (known !== undefined) this.#parts.onNews()
  }

  #remember(met: readonly Presence[]): Promise<void> {
    const latestMs = this.#parts.clock.nowMs() + clockSkewMaxMs
    return this.#learned.nodes.remember(met, this.newest, latestMs)
  }

  /**
   * Verifies and stores the presences that a node returned about other nodes. Invalid ones are skipped without blame,
   * since the node may only be forwarding them. If one names an unknown later epoch, the manifests are first fetched
   * from that node.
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
   * Fetches the manifests up to an epoch that a node claims to be in, unless they are known already.
   * @throws ClientError `misbehaviour` (manifest) if the node has no manifest for that epoch, and the errors of `hello`
   */
  async reach(epoch: number, node: string, deadline: Deadline): Promise<void> {
    if (epoch <= this.newest.epoch) return
    await this.hello(node, deadline)
    if (epoch <= this.newest.epoch) return
    throw misbehaviour(node, 'manifest', `it claims epoch ${epoch}, but has no manifest for it.`)
  }

  /**
   * Verifies a node's certificate for a name, fetching newer manifests from that node if necessary.
   * @throws ClientError `misbehaviour` (certificate), and the errors of `hello`
   */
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

  /**
   * Verifies a node's signed statement that a name is free, fetching newer manifests from that node if necessary.
   * @throws ClientError `misbehaviour` (absence), `outdated`, `refused`, and the errors of `hello`
   */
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

  /** Fetches the node's newer manifests, and repeats a verification that needed the manifest of an unknown epoch. */
  async #openLater<T>(open: () => T | undefined, node: string, deadline: Deadline) {
    await this.hello(node, deadline)
    return open()
  }
}
