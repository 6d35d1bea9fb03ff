/**
 * This node's position in its federation: the manifest chain, its member index in each epoch, and whether it may vote.
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  firstValidEpochOf,
  type Manifest,
  type ManifestChain,
  manifestAtEpoch,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { EpochStatusMessage } from '../messages.js'
import type { DriverDeps, NodeId, NotVoting } from '../ports.js'
import { epochInfoOf } from '../rules/close-and-settle.js'
import type { EpochInfo } from '../rules/slot.js'
import { RestartCheckState } from './batch-numbers.js'
import type { Turn } from './turn.js'

export class OwnMembership {
  readonly #deps: Pick<DriverDeps, 'keys' | 'nodeKey'>
  readonly nodeId: NodeId
  #chain: ManifestChain
  #settledEpoch: number
  /** The newest epoch that this member has closed or will never close. */
  #closedEpoch = -1
  /** The restart checks by epoch: for the current epoch, and for the previous one while it is not closed. */
  readonly #checks = new Map<number, RestartCheckState>()
  /**
   * A cache of the members of the current epoch (`nodes`), and of the current and the previous epoch together
   * (`lately`).
   */
  #members = { epoch: -1, nodes: new Set<NodeId>(), lately: new Set<NodeId>() }
  /** A cache of the epoch parameters for the rules. It is cleared whenever the voting state changes. */
  readonly #epochs = new Map<number, EpochInfo>()

  constructor(deps: Pick<DriverDeps, 'keys' | 'nodeKey' | 'store'>, chain: ManifestChain) {
    this.#deps = deps
    this.nodeId = bytesToHex(deps.nodeKey)
    this.#chain = chain
    // Like the genesis, a recovery has no epoch closes to settle by.
    this.#settledEpoch = Math.max(deps.store.settledEpoch(), firstValidEpochOf(chain))
    const { epoch } = this.current
    for (const one of epoch === 0 ? [0] : [epoch - 1, epoch])
      this.recordRestartCheckAnswer(one, this.nodeId)
  }

  get chain(): ManifestChain {
    return this.#chain
  }

  // ---------------------------------------------------------------- state changes

  /**
   * Appends the next manifest to the chain. A member that has passed its restart check does not repeat it; any other
   * member asks again, under its new key.
   */
  enterNextEpoch(next: CertifiedManifest): void {
    const before = this.current
    const isSure =
      this.ownMemberIndexIn(before) !== undefined && this.isSureOfOwnVotes(before.epoch)
    this.#chain = [...this.#chain, next]
    const { epoch, members } = next.manifest
    this.#checks.delete(epoch - 2)
    const answered = isSure ? members.map((one) => bytesToHex(one.nodeKey)) : []
    for (const nodeId of [this.nodeId, ...answered]) this.recordRestartCheckAnswer(epoch, nodeId)
  }

  onVotingKeysRemoved(): void {
    this.#epochs.clear()
  }

  markCurrentEpochSettled(): void {
    this.#settledEpoch = this.current.epoch
    this.#epochs.clear()
  }

  /** Records that a member of this epoch knows of no vote by this member that is later than those on our disk. */
  recordRestartCheckAnswer(epoch: number, nodeId: NodeId): void {
    const { members } = manifestAtEpoch(this.#chain, epoch)
    const index = members.findIndex(({ nodeKey }) => bytesToHex(nodeKey) === nodeId)
    if (index !== -1) this.#restartCheckOf(epoch).recordAnswerFrom(index)
    this.#epochs.clear()
  }

  /**
   * Records that a peer has a later vote by this member than our disk has. The member then stops voting in that epoch.
   */
  onLaterVote(epoch: number, theirs: number, ours: number): void {
    this.#restartCheckOf(epoch).refusal =
      `This node was restored from an old copy: the other members have ${theirs} batches of its votes, ` +
      `its disk only ${ours}.`
    this.#epochs.clear()
  }

  /** Records that this member has written its close of the epoch, or never will. */
  markOwnCloseDone(epoch: number): void {
    this.#closedEpoch = Math.max(this.#closedEpoch, epoch)
  }

  // ---------------------------------------------------------------- the restart check

  #restartCheckOf(epoch: number): RestartCheckState {
    const check = this.#checks.get(epoch) ?? new RestartCheckState()
    this.#checks.set(epoch, check)
    return check
  }

  /** Whether this member knows that its disk holds all its votes of an epoch. */
  isSureOfOwnVotes(epoch: number): boolean {
    return this.#restartCheckOf(epoch).isPassed(manifestAtEpoch(this.#chain, epoch).quorum)
  }

  isRestoredCopy(epoch: number): boolean {
    return this.#restartCheckOf(epoch).refusal !== undefined
  }

  /**
   * The previous epoch, if this member still has to close it. That happens if it learned of the next epoch before it
   * was sure of its own votes, when its close might have left out a lock.
   */
  get epochToClose(): Manifest | undefined {
    const before = this.#chain.at(-2)?.manifest
    if (before === undefined || this.settled || this.#closedEpoch >= before.epoch) return undefined
    return this.ownVotingSignerFor(before) === undefined ? undefined : before
  }

  /** The epochs for which this member must still ask its peers about its last votes. */
  get asking(): Manifest[] {
    const asking: Manifest[] = []
    for (const manifest of [this.epochToClose, this.current]) {
      if (manifest === undefined || this.ownMemberIndexIn(manifest) === undefined) continue
      const { epoch } = manifest
      if (!this.isRestoredCopy(epoch) && !this.isSureOfOwnVotes(epoch)) asking.push(manifest)
    }
    return asking
  }

  // ---------------------------------------------------------------- epoch and membership

  get current(): Manifest {
    return newestManifestOf(this.#chain).manifest
  }

  get federationId(): Uint8Array {
    return this.#chain[0].manifest.federationId
  }

  get settled(): boolean {
    return this.#settledEpoch === this.current.epoch
  }

  /**
   * Whether this node can reliably report that a name is absent or has no newer certificate. It must have settled, and
   * a member must know that its disk is not an old copy.
   */
  get knows(): boolean {
    const isMember = this.ownMemberIndexIn(this.current) !== undefined
    return this.settled && (!isMember || this.isSureOfOwnVotes(this.current.epoch))
  }

  get standing(): EpochStatusMessage {
    return { kind: 'standing', epoch: this.current.epoch, settled: this.settled }
  }

  /**
   * Whether this node has the manifest of an epoch. If not, it sends its epoch status to the peer, which replies with
   * the missing manifests. A message of a later epoch never makes this node enter that epoch (rule 6).
   */
  hasManifestElseAskPeer(epoch: number, from: NodeId, turn: Turn): boolean {
    if (epoch <= this.current.epoch) return true
    turn.queueSend(this.standing, from)
    return false
  }

  /** Returns this node's index among the members of a manifest, or undefined for a mirror. */
  ownMemberIndexIn(manifest: Manifest): number | undefined {
    const index = manifest.members.findIndex((one) => equalBytes(one.nodeKey, this.#deps.nodeKey))
    return index === -1 ? undefined : index
  }

  /** Whether a node is a member of the current epoch. */
  isCurrentMember(node: NodeId): boolean {
    return this.#memberSets.nodes.has(node)
  }

  /**
   * Whether a node is a member of the current or the previous epoch. Previous members keep serving until the new epoch
   * works, unless a recovery has removed them.
   */
  wasMemberLately(node: NodeId): boolean {
    return this.#memberSets.lately.has(node)
  }

  get #memberSets() {
    const { current } = this
    if (this.#members.epoch !== current.epoch) {
      const previous = this.#chain.at(-1)?.recovery ? undefined : this.#chain.at(-2)?.manifest
      const [nodes, before] = [current, previous].map(
        (manifest) => manifest?.members.map(({ nodeKey }) => bytesToHex(nodeKey)) ?? [],
      )
      this.#members = {
        epoch: current.epoch,
        nodes: new Set(nodes),
        lately: new Set([...(nodes ?? []), ...(before ?? [])]),
      }
    }
    return this.#members
  }

  nodeIdOfMember(member: number, epoch: number): NodeId | undefined {
    const key = this.#chain[epoch]?.manifest.members[member]?.nodeKey
    return key && bytesToHex(key)
  }

  /**
   * Returns the key with which this member signs votes, proposals and the close of an epoch, if it still has that key.
   */
  ownVotingSignerFor(manifest: Manifest): Signer | undefined {
    const self = this.ownMemberIndexIn(manifest)
    const listed = self === undefined ? undefined : manifest.members[self]?.votingKey
    const signer = this.#deps.keys.signer(manifest.epoch)
    if (listed === undefined || signer === undefined) return undefined
    return equalBytes(signer.publicKey, listed) ? signer : undefined
  }

  /** True if this member currently votes, and otherwise the reason why it does not. */
  get voting(): true | NotVoting {
    const { current } = this
    const { epoch } = current
    const self = this.ownMemberIndexIn(current)
    if (self === undefined) return { code: 'mirror', reason: 'This node is a mirror.' }
    if (current.members[self]?.votingKey === undefined) {
      const reason = `This member has no voting key in epoch ${epoch}.`
      return { code: 'unlisted', reason }
    }
    if (this.ownVotingSignerFor(current) === undefined) {
      return { code: 'no-key', reason: `The voting key of epoch ${epoch} is missing.` }
    }
    if (!this.settled)
      return { code: 'settling', reason: `The change to epoch ${epoch} is not finished.` }
    const { refusal } = this.#restartCheckOf(epoch)
    if (refusal !== undefined) return { code: 'restored', reason: refusal }
    if (this.isSureOfOwnVotes(epoch)) return true
    return { code: 'asking', reason: 'Asking others for the last votes of this member.' }
  }

  epochInfoAt(number: number): EpochInfo {
    const known = this.#epochs.get(number) ?? this.#computeEpochInfo(number)
    this.#epochs.set(number, known)
    return known
  }

  #computeEpochInfo(number: number): EpochInfo {
    const manifest = manifestAtEpoch(this.#chain, number)
    const votes = number === this.current.epoch && this.voting === true
    return epochInfoOf(manifest, this.ownMemberIndexIn(manifest), votes)
  }
}
