/**
 * Maintains the verified chain of manifests, starting from the pinned genesis, and uses it to verify the identities of
 * nodes and the certificates and absences that they return.
 */

import { RefusedError } from '../../../proto/errors.js'
import type { FederationInvite } from '../../../proto/invites/invite.js'
import {
  firstValidEpochOf,
  type Manifest,
  type ManifestChain,
  newestManifestOf,
} from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import type { SignedNameAbsence } from '../../../proto/names/absence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { welcomeExtension } from '../../../proto/requests/kept-welcomes.js'
import { positionExtension } from '../../../proto/requests/queue-position.js'
import { reasonExtension } from '../../../proto/requests/refusal-reasons.js'
import {
  blobStoreVersion,
  checkpointsVersion,
  contactTokensVersion,
  extensionsVersion,
  helloVersions,
  inclusionVersion,
  keySharesVersion,
  ordersVersion,
  pollVersion,
  pushKeysVersion,
  pushVersion,
  quickLoginVersion,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import type { SignatureVerifier, Verified } from '../../../proto/signatures/signatures.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { Tell } from '../events.js'
import type { RecoveryState } from '../federation-recovery/state.js'
import {
  clockSkewMaxMs,
  clockSkewMs,
  introductionMsMax,
  manifestPagesMax,
  presenceAgeMsMax,
} from '../limits.js'
import {
  type AbsenceRequest,
  verifyAbsenceFor,
  verifyAndExtendChain,
  verifyCertificateFor,
  verifyPresenceAt,
  verifyPresenceInChain,
} from '../names/verify-responses.js'
import type { Clock, Memory } from '../ports.js'
import type { PrefetchedChallenges } from '../requests/challenges.js'
import type { SharedWork } from '../requests/shared-work.js'
import { assertInvitedManifest } from './invited-manifest.js'
import type { KnownNodes } from './known-nodes.js'
import type { NodeClocks } from './node-clocks.js'

/** A node that has introduced itself: it has answered a Hello, and its presence is verified. */
export interface IntroducedNode {
  readonly address: string
  readonly presence: Verified<Presence>
  /** The offset that converts the local time to this node's time. It is 0 unless the clocks are far apart. */
  readonly clockOffsetMs: number
  /** Whether the node has a blob store, and supports the requests for files. */
  readonly hasBlobStore: boolean
  /** Whether the node supports the requests for push notifications. */
  readonly supportsPush: boolean
  /** Whether a push address that is stored at the node can have encryption keys. */
  readonly acceptsPushKeys: boolean
  /** Whether the node supports contact tokens, which reserve mailbox space for contacts (docs/protocol/messages.md). */
  readonly supportsContactTokens: boolean
  /** Whether the node supports the requests for polls and passes. */
  readonly supportsPolls: boolean
  /** Whether the node signs tickets with its share of an absent member's key. */
  readonly hasKeyShares: boolean
  /** Whether a login at the node can carry contact tokens. */
  readonly acceptsTokensInLogin: boolean
  /** Whether the node returns suspensions with lookups, and serves the labels of members. */
  readonly supportsOrders: boolean
  /** Whether a lookup can ask the node for a checkpoint and for proofs. */
  readonly supportsCheckpoints: boolean
  /** Whether the node can prove that its checkpoint includes a certificate. */
  readonly supportsInclusion: boolean
  /** Whether a commit slot can be read without claiming it. */
  readonly servesCommitLog: boolean
  /** Whether a request can ask for the reason of a refusal. */
  readonly givesReasons: boolean
  /** Whether a login can ask for the last position of the device's queue. */
  readonly givesPositions: boolean
  /** Whether a Send can ask for the longer retention of a Welcome. */
  readonly keepsWelcomes: boolean
  /** The name that this node announces for reports of abuse. One node's word is not enough: see report-recipient.ts. */
  readonly reportsTo?: string | undefined
}

type HelloBody = Extract<RequestBody, { kind: 'hello' }>

/** The type of the successful response to a request. */
export type AnswerTo<Body extends RequestBody> = Extract<ResponseBody, { kind: Body['kind'] }>

export interface MatchedResponse<Body extends RequestBody> {
  readonly requestId: Uint8Array
  readonly body: AnswerTo<Body>
}

/** The knowledge about nodes that all lanes of one user share. */
export interface NodeKnowledge {
  readonly nodes: KnownNodes
  /** The introduced nodes by address, each with the time of its Hello by the monotonic clock. */
  readonly introduced: Map<string, IntroducedNode & { readonly atMs: number }>
  /** The Hello requests in flight, by address. Lanes share them. */
  readonly greetings: SharedWork<IntroducedNode>
  readonly clocks: NodeClocks
  chain: ManifestChain | undefined
  readonly recovery: RecoveryState
}

export interface VerifiedAnswersDeps {
  readonly federationId: Uint8Array
  readonly invite: FederationInvite
  readonly memory: Memory
  readonly signatures: SignatureVerifier
  readonly clock: Clock
  readonly tell: Tell
  readonly challenges: Pick<PrefetchedChallenges, 'storeFromHello'>
  /**
   * Sends a request to one node.
   * @throws ClientError `refused`, `timeout`, and the other errors of `Federation.ask`
   */
  readonly ask: <Body extends RequestBody>(
    address: string,
    request: Body,
    deadline: Deadline,
  ) => Promise<MatchedResponse<Body>>
  /** Called when member discovery should run again: after a new epoch, or after a long time. */
  readonly onNews: () => void
  /**
   * Called when a node responds at an address that it has moved away from.
   * @throws ClientError `aborted`, `closed`
   */
  readonly onLeft: (node: IntroducedNode, deadline: Deadline) => Promise<void>
}

const loadRecoveryRules = () => import('../federation-recovery/divergent-hello.js')

/**
 * Loads and verifies the stored chain of manifests. Returns undefined if none is stored.
 * @throws ClientError `memory` if the stored chain is damaged or belongs to another federation
 */
export async function loadStoredChain(
  memory: Memory,
  federationId: Uint8Array,
  signatures: SignatureVerifier,
): Promise<ManifestChain | undefined> {
  const manifests = await memory.loadManifests()
  if (manifests.length === 0) return undefined
  // A recovery is stored only after the user has accepted it.
  const extend = firstValidEpochOf(manifests)
    ? (await loadRecoveryRules()).extendChainTrustingRecovery
    : undefined
  try {
    return verifyAndExtendChain(undefined, manifests, federationId, signatures, 'memory', extend)
  } catch (error) {
    const message =
      'The saved manifests are damaged, or belong to a different federation than the invite. If the invite is right, make a new home from a backup: on disk, the damaged file is rookery.db.'
    throw new ClientError('memory', message, {}, { cause: error })
  }
}

export class VerifiedAnswers {
  readonly #deps: VerifiedAnswersDeps
  readonly #reportedAsOld = new WeakSet<IntroducedNode>()
  readonly #knowledge: NodeKnowledge

  constructor(deps: VerifiedAnswersDeps, knowledge: NodeKnowledge) {
    this.#deps = deps
    this.#knowledge = knowledge
  }

  /** The verified chain of manifests. It is available after the first node's introduction. */
  get chain(): ManifestChain {
    if (this.#knowledge.chain === undefined) throw new Error('No node has introduced itself yet')
    return this.#knowledge.chain
  }

  get newest(): Manifest {
    return newestManifestOf(this.chain).manifest
  }

  /**
   * Returns the verified identity of the node at an address. Sends a Hello, unless a cached result from the last few
   * hours is still usable.
   * @throws ClientError as `hello`
   */
  async cachedOrFreshIntroduction(address: string, deadline: Deadline): Promise<IntroducedNode> {
    const { clock, onNews } = this.#deps
    const known = this.#knowledge.introduced.get(address)
    const isOld = known !== undefined && clock.elapsedMs() - known.atMs > introductionMsMax
    // The discovery comes through here too, and would restart itself for as long as its Hello fails.
    if (isOld && !this.#reportedAsOld.has(known)) {
      this.#reportedAsOld.add(known)
      onNews()
    }
    const needsHello =
      known === undefined || isOld || this.#knowledge.clocks.needsNewSample(address)
    if (!needsHello) return known
    return this.#knowledge.greetings.joinOrStart(address, deadline, (own) =>
      this.hello(address, own),
    )
  }

  /**
   * Sends a Hello, and verifies the missing manifests and the node's own presence in the response.
   * @throws ClientError `misbehaviour`, `timeout`, `refused`
   */
  async hello(address: string, deadline: Deadline): Promise<IntroducedNode> {
    const { clock, signatures, federationId, ask } = this.#deps
    let chain = this.#knowledge.chain
    for (let page = 0; page < manifestPagesMax; page++) {
      const before = chain?.length ?? 0
      const knownEpoch = chain && newestManifestOf(chain).manifest.epoch
      const askedAtMs = clock.elapsedMs()
      const versions = helloVersions
      const { body } = await ask(address, { kind: 'hello', versions, knownEpoch }, deadline)
      const roundTripMs = clock.elapsedMs() - askedAtMs
      if (!versions.includes(body.version)) {
        const message = `it chooses version ${body.version}, which was not offered.`
        throw misbehaviour(address, 'answer', message)
      }
      const divergent = this.#differsInRecoveries(body, chain)
        ? await (await loadRecoveryRules()).examineDivergentHello(this.#deps, this.#knowledge, {
            address,
            body,
            known: chain,
            deadline,
          })
        : undefined
      chain =
        divergent?.chain ??
        verifyAndExtendChain(chain, body.manifests, federationId, signatures, address)
      if (!divergent) {
        if (body.more && chain.length > before) continue
        if (body.more) throw misbehaviour(address, 'manifest', 'it promises more and gives none.')
        assertInvitedManifest(this.#deps.invite, this.#knowledge.chain, chain, address)
        this.#knowledge.recovery.divergent.delete(address)
      }
      const presence =
        divergent?.presence ?? verifyPresenceAt(address, body.self, chain, signatures)
      await this.#saveChainIfLonger(chain)
      if (divergent?.isVouchedFor ?? true) await this.#storePresences([presence])
      const node = this.#recordIntroduction(address, presence, body, roundTripMs)
      if (body.challenges) this.#deps.challenges.storeFromHello(address, body.challenges, askedAtMs)
      const hasMoved = body.timeMs - presence.issuedAtMs > presenceAgeMsMax
      const isNewAddressUnknown =
        hasMoved && this.#knowledge.nodes.addressOf(presence.nodeKey) === address
      if (isNewAddressUnknown) await this.#deps.onLeft(node, deadline)
      return node
    }
    throw misbehaviour(address, 'manifest', 'its chain has no end.')
  }

  /** Whether a node's newest recovery is not ours. Without a chain, ours is the one that the invite names. */
  #differsInRecoveries(body: AnswerTo<HelloBody>, chain: ManifestChain | undefined): boolean {
    const { chain: current = chain, recovery } = this.#knowledge
    if (current === undefined && recovery.invitedId) return true
    const ours = current?.[firstValidEpochOf(current)]?.recovery?.id
    return body.recoveryId?.join() !== ours?.join() || body.manifests.some((one) => one.recovery)
  }

  /**
   * Checks that a node has the same recoveries as we do, so that its directory is ours.
   * @throws ClientError `federation-recovery`, `outdated`, and the errors of `hello`
   */
  async assertSameRecoveries(node: string, deadline: Deadline): Promise<void> {
    const { divergent } = this.#knowledge.recovery
    // The node's operator may have installed the recovery since the last Hello.
    if (divergent.get(node) === 'behind') await this.hello(node, deadline)
    const divergence = divergent.get(node)
    if (divergence) throw (await loadRecoveryRules()).divergenceError(divergence, node)
  }

  /**
   * Checks whether signatures of an epoch have failed because the node has installed a recovery since its Hello, which
   * replaces our manifest of that epoch.
   * @throws ClientError as `assertSameRecoveries`
   */
  async assertNoNewRecovery(epoch: number, node: string, deadline: Deadline): Promise<void> {
    if (epoch > 0) await this.hello(node, deadline).catch(() => {})
    await this.assertSameRecoveries(node, deadline)
  }

  /** Makes the next operation at a node begin with a new Hello. */
  forgetIntroduction(address: string): void {
    this.#knowledge.introduced.delete(address)
  }

  /** Stores and uses a chain whose recovery the user has accepted. Every node then needs a new introduction. */
  async adoptRecoveredChain(chain: ManifestChain): Promise<void> {
    const knowledge = this.#knowledge
    const rules = await loadRecoveryRules()
    await this.#deps.memory.saveManifests(chain)
    knowledge.chain = chain
    knowledge.introduced.clear()
    await this.#storePresences(rules.resetForAcceptedChain(knowledge.recovery, chain))
  }

  /**
   * Records a node's capabilities and clock offset from its response to Hello. The node read its clock about half a
   * round trip ago.
   */
  #recordIntroduction(
    address: string,
    presence: Verified<Presence>,
    { timeMs, version, reportsTo, extensionTypes = [] }: AnswerTo<HelloBody>,
    roundTripMs: number,
  ): IntroducedNode {
    const { clock, tell } = this.#deps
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
      hasBlobStore: version >= blobStoreVersion,
      supportsPush: version >= pushVersion,
      acceptsPushKeys: version >= pushKeysVersion,
      supportsContactTokens: version >= contactTokensVersion,
      supportsPolls: version >= pollVersion,
      hasKeyShares: version >= keySharesVersion,
      acceptsTokensInLogin: version >= quickLoginVersion,
      supportsOrders: version >= ordersVersion,
      supportsCheckpoints: version >= checkpointsVersion,
      supportsInclusion: version >= inclusionVersion,
      servesCommitLog: version >= extensionsVersion,
      givesReasons: extensionTypes.includes(reasonExtension),
      givesPositions: extensionTypes.includes(positionExtension),
      keepsWelcomes: extensionTypes.includes(welcomeExtension),
      reportsTo,
    }
    this.#knowledge.nodes.markResponsive(address)
    this.#knowledge.clocks.recordClockOffset(address, Math.abs(aheadMs) > roundTripMs ? aheadMs : 0)
    this.#knowledge.introduced.set(address, { ...node, atMs: clock.elapsedMs() })
    return node
  }

  async #saveChainIfLonger(chain: ManifestChain): Promise<void> {
    const knowledge = this.#knowledge
    if (knowledge.chain !== undefined && chain.length <= knowledge.chain.length) return
    // A Hello that began before the user accepted a recovery must not undo that.
    if (firstValidEpochOf(chain) < firstValidEpochOf(knowledge.chain ?? [])) return
    await this.#deps.memory.saveManifests(chain)
    const known = knowledge.chain
    // A concurrent request may have adopted a longer chain meanwhile. Both chains were verified from the same genesis.
    if (known !== undefined && chain.length <= known.length) return
    knowledge.chain = chain
    if (known !== undefined) this.#deps.onNews()
  }

  #storePresences(presences: readonly Presence[]): Promise<void> {
    const latestMs = this.#deps.clock.nowMs() + clockSkewMaxMs
    return this.#knowledge.nodes.storePresences(presences, this.newest, latestMs)
  }

  /**
   * Verifies and stores the presences that a node returned about other nodes. Invalid ones are skipped without blame,
   * since the node may only be forwarding them. If one names an unknown later epoch, the manifests are first fetched
   * from that node.
   * @throws ClientError as `hello`
   */
  async verifyAndStorePresences(
    node: string,
    nodes: readonly Presence[],
    deadline: Deadline,
  ): Promise<Verified<Presence>[]> {
    if (nodes.some(({ epoch }) => epoch > this.newest.epoch)) await this.hello(node, deadline)
    // While a continuation is on offer, its members are the only ones that can be reached.
    const chain = this.#knowledge.recovery.continuation ?? this.chain
    const valid = nodes.flatMap((presence) => {
      try {
        return [verifyPresenceInChain(presence, chain, this.#deps.signatures)]
      } catch (error) {
        if (error instanceof RefusedError) return []
        throw error
      }
    })
    await this.#storePresences(valid)
    return valid
  }

  /**
   * Fetches the manifests up to an epoch that a node claims to be in, unless they are known already.
   * @throws ClientError `misbehaviour` (manifest) if the node has no manifest for that epoch, and the errors of `hello`
   */
  async fetchManifestsUpToEpoch(epoch: number, node: string, deadline: Deadline): Promise<void> {
    if (epoch <= this.newest.epoch) return
    await this.hello(node, deadline)
    await this.assertSameRecoveries(node, deadline)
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
    const { signatures } = this.#deps
    const verify = () => verifyCertificateFor(name, certificate, this.chain, signatures, node)
    let verified: Verified<Certificate> | undefined
    try {
      verified = verify()
    } catch (error) {
      await this.assertNoNewRecovery(certificate.epoch, node, deadline)
      throw error
    }
    verified ??= await this.#retryWithNewManifests(verify, node, deadline)
    if (verified !== undefined) return verified
    const message = `it is of epoch ${certificate.epoch}, for which the node has no manifest.`
    throw misbehaviour(node, 'certificate', message)
  }

  /**
   * Verifies a node's signed statement that a name is free, fetching newer manifests from that node if necessary.
   * @throws ClientError `misbehaviour` (absence), `outdated`, `refused`, and the errors of `hello`
   */
  async verifyAbsence(
    question: AbsenceRequest,
    absence: SignedNameAbsence,
    deadline: Deadline,
  ): Promise<Verified<SignedNameAbsence>> {
    const { signatures } = this.#deps
    const verify = () => verifyAbsenceFor(question, absence, this.chain, signatures)
    const verified =
      verify() ?? (await this.#retryWithNewManifests(verify, question.node, deadline))
    if (verified !== undefined) return verified
    const message = `it is of epoch ${absence.epoch}, for which the node has no manifest.`
    throw misbehaviour(question.node, 'absence', message)
  }

  /** Fetches the node's newer manifests, and repeats a verification that needed the manifest of an unknown epoch. */
  async #retryWithNewManifests<T>(verify: () => T | undefined, node: string, deadline: Deadline) {
    await this.hello(node, deadline)
    await this.assertSameRecoveries(node, deadline)
    return verify()
  }
}
