/**
 * Chooses the node for each request, and fails over. A node receives requests only after its introduction, that is, a
 * verified response to Hello. If it does not respond or misbehaves, the next node is tried.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { FederationInvite } from '../../../proto/invites/invite.js'
import type { Manifest, ManifestChain, Member } from '../../../proto/members/manifest.js'
import { suspendedRefusalCode } from '../../../proto/orders/refusal.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import {
  type Deadline,
  deadlineWithStopwatch,
  narrowDeadline,
  remainingMs,
  sleep,
} from '../deadlines.js'
import { ClientError } from '../errors.js'
import type { Tell } from '../events.js'
import { createRecoveryState, type RecoveryState } from '../federation-recovery/state.js'
import {
  addressAgeMsMax,
  deadlineSplitMax,
  refusalAttemptsMax,
  refusedPauseMinMs,
  slowHelloTimeoutMs,
} from '../limits.js'
import { LookupBatcher } from '../names/lookup-batcher.js'
import type { Clock, Memory, RandomBytes } from '../ports.js'
import { askInTurn } from '../requests/ask-in-turn.js'
import { PrefetchedChallenges } from '../requests/challenges.js'
import type { AskOptions, NodeResponse, RequestExchange } from '../requests/exchange.js'
import {
  isNodeTimeout,
  mostInformativeError,
  rethrowUnlessFailoverHelps,
} from '../requests/failures.js'
import { SharedWork } from '../requests/shared-work.js'
import { NodeWaitStopwatch } from '../stopwatch.js'
import { KnownNodes, type KnownNodesView } from './known-nodes.js'
import { NodeClocks } from './node-clocks.js'
import {
  type AnswerTo,
  type IntroducedNode,
  loadStoredChain,
  type MatchedResponse,
  type NodeKnowledge,
  VerifiedAnswers,
} from './verified-answers.js'

export interface FederationOptions {
  readonly invite: FederationInvite
  readonly exchange: RequestExchange
  readonly memory: Memory
  readonly signatures: SignatureVerifier
  readonly clock: Clock
  readonly random: RandomBytes
  readonly tell: Tell
  /** The time that one node gets to respond before the next one is tried. */
  readonly nodeShareMs: number
  /** Called when member discovery should run again: after a new epoch, or after a long time. */
  readonly onNews: () => void
  /**
   * Called when a node responds at an address that it has moved away from.
   * @throws ClientError `aborted`, `closed`
   */
  readonly onLeft: (node: IntroducedNode, deadline: Deadline) => Promise<void>
}

export class Federation {
  /** Verifies the responses of nodes. */
  readonly answers: VerifiedAnswers
  readonly challenges: PrefetchedChallenges
  /** The running requests for the members' addresses, by the address of the node that is asked. */
  readonly discoveries = new SharedWork<object>()
  readonly #options: FederationOptions
  readonly #knowledge: NodeKnowledge
  readonly #lookups: LookupBatcher
  /** True if this instance uses an additional lane. It then spreads its requests over the members at random. */
  readonly #isSeparate: boolean

  /**
   * Creates an instance from the stored nodes and manifests.
   * @throws ClientError `memory` if the stored data is damaged or belongs to another federation
   */
  static async load(options: FederationOptions): Promise<Federation> {
    const { memory, invite, signatures } = options
    const nodes = await KnownNodes.load(memory, invite.addresses, options)
    const chain = await loadStoredChain(memory, invite.federationId, signatures)
    const clocks = new NodeClocks(options.clock)
    const greetings = new SharedWork<IntroducedNode>()
    const recovery = createRecoveryState(invite.recoveryId)
    const knowledge = { nodes, introduced: new Map(), greetings, clocks, chain, recovery }
    return new Federation(options, knowledge, { isSeparate: false })
  }

  private constructor(
    options: FederationOptions,
    knowledge: NodeKnowledge,
    { isSeparate }: { readonly isSeparate: boolean },
  ) {
    const { invite, memory, signatures, clock, tell, onNews, onLeft } = options
    this.#options = options
    this.#knowledge = knowledge
    this.#lookups = new LookupBatcher(options.exchange)
    this.#isSeparate = isSeparate
    this.challenges = new PrefetchedChallenges(clock, async (address, purpose, deadline) => {
      const { body } = await this.ask(address, { kind: 'challenge', purpose }, deadline)
      return body.challenge
    })
    this.answers = new VerifiedAnswers(
      {
        federationId: invite.federationId,
        invite,
        memory,
        signatures,
        clock,
        tell,
        challenges: this.challenges,
        ask: (address, request, deadline) => this.ask(address, request, deadline),
        onNews,
        onLeft: (node, deadline) => onLeft(node, this.deadlineShareForNode(deadline, 2)),
      },
      knowledge,
    )
  }

  /**
   * Returns an instance that sends its requests on another lane. Both instances share all knowledge about nodes and
   * manifests.
   */
  copyForLane(exchange: RequestExchange): Federation {
    return new Federation({ ...this.#options, exchange }, this.#knowledge, { isSeparate: true })
  }

  /** Returns an instance on the same lane that tries the members in random order, instead of preferring one. */
  inRandomOrder(): Federation {
    return this.#isSeparate ? this : this.copyForLane(this.#options.exchange)
  }

  get signatures(): FederationOptions['signatures'] {
    return this.#options.signatures
  }

  get #nodes(): KnownNodes {
    return this.#knowledge.nodes
  }

  get id(): Uint8Array {
    return this.#options.invite.federationId
  }

  /** The verified chain of manifests. It is available after the first node's introduction. */
  get chain(): ManifestChain {
    return this.answers.chain
  }

  get newest(): Manifest {
    return this.answers.newest
  }

  get recovery(): RecoveryState {
    return this.#knowledge.recovery
  }

  get nodeShareMs(): number {
    return this.#options.nodeShareMs
  }

  /**
   * Returns the deadline for one of `among` nodes that divide the remaining time. The time is divided by four at most,
   * or with many mirrors no node would get enough.
   * @param round The per-node limit doubles with each round, because failing over early does not help if all nodes are
   *   slow.
   */
  deadlineShareForNode(deadline: Deadline, among = 1, round = 1): Deadline {
    const part = remainingMs(deadline) / Math.min(among, deadlineSplitMax)
    return narrowDeadline(deadline, Math.min(this.#options.nodeShareMs * 2 ** (round - 1), part))
  }

  /** The time without a response after which a node is probably down. */
  get silenceMs(): number {
    return this.#options.exchange.roundTrips.silenceMs
  }

  /** The time without a response after which another node may be asked in parallel. */
  get doubtMs(): number {
    return this.#options.exchange.roundTrips.doubtMs
  }

  /** Returns a deadline for a request that a working node answers immediately: twice `silenceMs`. */
  quickRequestDeadline(deadline: Deadline): Deadline {
    return narrowDeadline(deadline, 2 * this.silenceMs)
  }

  /** The addresses of the known nodes, in the order in which they are tried. */
  get addresses(): readonly string[] {
    return this.#addressesPreferring(undefined)
  }

  #addressesPreferring(nodeKey: Uint8Array | undefined): readonly string[] {
    return this.#isSeparate
      ? this.#nodes.shuffledAddresses(nodeKey && this.addressOf(nodeKey))
      : this.#nodes.addresses
  }

  /** A read-only view of the known nodes, from which invites are built. */
  get knownNodes(): KnownNodesView {
    return this.#nodes
  }

  addressOf(nodeKey: Uint8Array): string | undefined {
    return this.#nodes.addressOf(nodeKey)
  }

  /** Returns a node's address if the node has introduced itself in this run. */
  introducedAddressOf(nodeKey: Uint8Array): string | undefined {
    const address = this.addressOf(nodeKey)
    return address !== undefined && this.#knowledge.introduced.has(address) ? address : undefined
  }

  /** Returns what the node at an address has last said about itself in this run. */
  introductionOf(address: string): IntroducedNode | undefined {
    return this.#knowledge.introduced.get(address)
  }

  /** Prefers a node that has proved its answer to one that could not. */
  async preferFreshNode(fresh: string, outdated: string): Promise<void> {
    this.#nodes.markOutdated(outdated)
    // The main lane must not follow another lane, or the node could link the two.
    if (!this.#isSeparate) await this.#nodes.moveToFrontAndSave(fresh)
  }

  /** Whether a request to this node has gone unanswered within the last minute. */
  timedOutInLastMinute(nodeKey: Uint8Array): boolean {
    const address = this.addressOf(nodeKey)
    return address !== undefined && this.#nodes.timedOutInLastMinute(address)
  }

  /** Whether a node other than the given ones is known that has not been unresponsive within the last hour. */
  hasOtherResponsiveNode(nodeKeys: readonly Uint8Array[]): boolean {
    const except = nodeKeys.map((key) => this.addressOf(key))
    return this.addresses.some(
      (one) => !except.includes(one) && !this.#nodes.timedOutInLastHour(one),
    )
  }

  /** Saves which nodes were unresponsive, for the next run. */
  saveUnresponsiveNodes(): Promise<void> {
    return this.#nodes.saveUnresponsiveNodes()
  }

  /** The members of the newest epoch whose address is unknown. */
  get membersWithoutAddress(): readonly Member[] {
    return this.newest.members.filter(({ nodeKey }) => this.#nodes.addressOf(nodeKey) === undefined)
  }

  /**
   * Whether the members' addresses should be fetched: one is missing, or they are so old that all members may have
   * moved.
   */
  get needsDiscovery(): boolean {
    const sinceMs = this.#options.clock.nowMs() - addressAgeMsMax
    return this.membersWithoutAddress.length > 0 || this.#nodes.areOlderThan(sinceMs)
  }

  /** The current time according to the clocks of the nodes contacted so far. */
  get timeMs(): number {
    return this.#knowledge.clocks.timeMs
  }

  /**
   * The earliest time that it can be now, while it is unclear whether the local clock was set or the computer slept.
   */
  get earliestTimeMs(): number {
    return this.#knowledge.clocks.earliestTimeMs
  }

  /**
   * Runs an operation at the first known node that responds, and fails over to the next node if it fails. While a node
   * does not answer its Hello, further nodes are contacted in parallel. A node that misbehaved is not tried again.
   * @param except Addresses that must not be tried.
   * @param preferred The key of a member that an additional lane tries first, unless it has lately failed.
   * @throws ClientError of the operation or, if no node is left, the most informative of the nodes' failures
   */
  async withNodeFailover<T>(
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    except: Iterable<string> = [],
    preferred?: Uint8Array,
  ): Promise<T> {
    const failures: ClientError[] = []
    const skipped = new Set<string>(except)
    for (let round = 1; ; round++) {
      const candidates = this.#addressesPreferring(preferred).filter((one) => !skipped.has(one))
      if (candidates.length === 0 || (failures.length > 0 && remainingMs(deadline) === 0)) {
        throw mostInformativeError(failures.length > 0 ? failures : this.#nodes.caught)
      }
      const deadlineFor = (position: number) =>
        candidates.length === 1
          ? deadline
          : this.deadlineShareForNode(deadline, candidates.length - position, round)
      const stopwatch = new NodeWaitStopwatch(deadline.clock)
      const introductions = askInTurn(candidates, {
        clock: this.#options.clock,
        stopwatch,
        doubtMs: () => this.doubtMs,
        ask: (address, position) =>
          this.answers.cachedOrFreshIntroduction(
            address,
            deadlineWithStopwatch(deadlineFor(position), stopwatch),
          ),
        onDoubt: (address) => this.#nodes.markUnresponsive(address),
      })
      let position = 0
      for await (const { asked: address, answer } of introductions) {
        try {
          const node = await answer
          const result = await operation(node, deadlineFor(position))
          this.#nodes.markResponsive(address)
          if (this.#isSeparate) return result
          // Prefer the node's newest address next time, unless an attempt in this call failed, possibly at that
          // address.
          const newest = failures.length === 0 && this.addressOf(node.presence.nodeKey)
          await this.#nodes.moveToFrontAndSave(newest || address)
          return result
        } catch (error) {
          const failure = rethrowUnlessFailoverHelps(error)
          failures.push(failure)
          // Only a timeout may be a temporary fault of the network, so only then is the node tried again in the next
          // round.
          if (failure.code !== 'timeout') skipped.add(address)
          else if (isNodeTimeout(failure)) this.#markUnresponsive(address)
          const isLast = candidates.every((one) => skipped.has(one))
          if (failure.code === 'misbehaviour') this.#excludeMisbehavingNode(failure, address)
          else if (!isLast)
            this.#options.tell({ kind: 'next-node', node: address, reason: failure })
        }
        position++
      }
    }
  }

  /** Marks a node as unresponsive. For a while it is tried after the others, and it needs a new introduction. */
  #markUnresponsive(address: string): void {
    this.#nodes.markUnresponsive(address)
    this.#knowledge.introduced.delete(address)
  }

  /**
   * Like `withNode`, but uses only one address. It waits only briefly for the response to Hello, because the caller has
   * other nodes or retries later.
   * @param isPatient Whether to wait longer for the Hello, in case this node is slower than all others.
   */
  async withNodeAt<T>(
    address: string,
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    { isPatient = false } = {},
  ): Promise<T> {
    // Wait less for a node that recently timed out, but still long enough for a normal round trip.
    const usualTimeoutMs = this.#nodes.timedOutInLastHour(address) ? this.doubtMs : this.silenceMs
    try {
      const helloTimeoutMs = isPatient
        ? Math.max(usualTimeoutMs, slowHelloTimeoutMs)
        : usualTimeoutMs
      const node = await this.answers.cachedOrFreshIntroduction(
        address,
        narrowDeadline(deadline, helloTimeoutMs),
      )
      const result = await operation(node, deadline)
      this.#nodes.markResponsive(address)
      return result
    } catch (error) {
      if (isNodeTimeout(error)) this.#markUnresponsive(address)
      if (error instanceof ClientError && error.code === 'misbehaviour')
        this.#excludeMisbehavingNode(error, address)
      throw error
    }
  }

  /**
   * Like `withNode`, but uses only the node with the given key. A node that misbehaved is not contacted.
   * @param waitOptions The options of `withNodeAt`.
   * @throws ClientError `misbehaviour`, also for earlier misbehaviour; `unreachable` if the node's address is unknown
   */
  async withMemberNode<T>(
    { nodeKey }: Pick<Member, 'nodeKey'>,
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    waitOptions?: { readonly isPatient: boolean },
  ): Promise<T> {
    const address = this.addressOf(nodeKey)
    if (address === undefined)
      throw new ClientError('unreachable', 'The address of this node is not known.')
    const reason = this.#nodes.misbehaviourOf(address)
    if (reason !== undefined) throw reason
    const checkedOperation = (node: IntroducedNode, nodeDeadline: Deadline) => {
      if (equalBytes(node.presence.nodeKey, nodeKey)) return operation(node, nodeDeadline)
      throw new ClientError('unreachable', 'Another node answers at this address.', {
        node: address,
      })
    }
    return this.withNodeAt(address, deadline, checkedOperation, waitOptions)
  }

  #excludeMisbehavingNode(reason: ClientError, node: string): void {
    this.#nodes.excludeMisbehavingNode(node, reason)
    this.#knowledge.introduced.delete(node)
    this.#options.tell({ kind: 'misbehaviour', node, reason })
  }

  /**
   * Sends a request to one node. After a temporary refusal, waits as long as the refusal says and retries with a new
   * request id, since a node answers a repeated id from its cache.
   * @throws ClientError `refused`, and the errors of `Exchange.ask`
   */
  async ask<Body extends RequestBody>(
    address: string,
    request: Body,
    deadline: Deadline,
    options?: AskOptions,
  ): Promise<MatchedResponse<Body>> {
    for (let attempt = 1; ; attempt++) {
      const { requestId, body } = await this.#requestOnce(address, request, deadline, options)
      if (body.kind !== 'refusal') return { requestId, body: body as AnswerTo<Body> }
      const pauseMs = Math.max(body.retryAfterMs, refusedPauseMinMs)
      // A full mailbox empties only when its owner comes online, which is unlikely to happen during this call.
      const isTemporary = body.retry && body.code !== 'mailbox-full'
      const shouldRetry = isTemporary && attempt < refusalAttemptsMax
      if (!shouldRetry || pauseMs >= remainingMs(deadline)) {
        // Only a lookup can prove a suspension, so a node's claim is not passed on as a fact.
        const isClaim = body.code === suspendedRefusalCode && request.kind !== 'register'
        const message = isClaim
          ? ({ code: 'suspension-claimed' } as const)
          : (body.reason ?? body.sentence)
        throw new ClientError('refused', message, { refusal: body, node: address })
      }
      await sleep(pauseMs, deadline)
    }
  }

  async #requestOnce(
    address: string,
    request: RequestBody,
    deadline: Deadline,
    options: AskOptions | undefined,
  ): Promise<NodeResponse> {
    if (request.kind === 'lookup')
      return this.#lookups.ask(address, request.name, deadline, request)
    const { exchange } = this.#options
    const { introduced } = this.#knowledge
    const wantsReason = request.kind !== 'hello' && introduced.get(address)?.givesReasons
    const response = await exchange.ask(address, request, deadline, { ...options, wantsReason })
    if (!wantsReason || !isMalformedRefusal(response)) return response
    // The operator may have gone back to a version without extensions since the node's Hello.
    const plain = await exchange.ask(address, withoutExtensions(request), deadline, options)
    if (!isMalformedRefusal(plain)) introduced.delete(address)
    return plain
  }
}

function withoutExtensions(request: RequestBody): RequestBody {
  if (request.kind === 'login') return { ...request, wantsPosition: false }
  return request.kind === 'send' ? { ...request, isLasting: false } : request
}

function isMalformedRefusal({ body }: NodeResponse): boolean {
  return body.kind === 'refusal' && body.code === 'malformed'
}
