/**
 * Whom a client can ask. A node is asked anything only after it has introduced itself, and is given up for the next one
 * when it does not answer or is caught.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Invite } from '../../../proto/invites/invite.js'
import type { Manifest, ManifestChain, Member } from '../../../proto/members/manifest.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import type { Signatures } from '../../../proto/signatures/signatures.js'
import { ClientError } from '../errors.js'
import type { Tell } from '../events.js'
import { SharedLookups } from '../names/shared-lookups.js'
import type { Clock, Memory, RandomBytes } from '../ports.js'
import { askInTurn } from '../requests/ask-in-turn.js'
import { Challenges } from '../requests/challenges.js'
import type { Answered, Exchange } from '../requests/exchange.js'
import { expectOtherNodeHelps, isNodeTimeout, worstOf } from '../requests/failures.js'
import { SharedWork } from '../requests/shared-work.js'
import { Stopwatch } from '../stopwatch.js'
import { type Deadline, pause, remainingMs, sooner, timedBy } from '../waiting.js'
import { ClocksSeen } from './clocks-seen.js'
import { KnownNodes } from './known-nodes.js'
import {
  type Answer,
  type AnswerTo,
  type IntroducedNode,
  type Learned,
  rememberedChain,
  VerifiedAnswers,
} from './verified-answers.js'

export interface FederationOptions {
  readonly invite: Invite
  readonly exchange: Exchange
  readonly memory: Memory
  readonly signatures: Signatures
  readonly clock: Clock
  readonly random: RandomBytes
  readonly tell: Tell
  /** How long one of several nodes may keep us waiting before the next is tried. */
  readonly nodeShareMs: number
  /** Called when there may be members to meet: in a later epoch, or after a long time. */
  readonly onNews: () => void
  /** Called when a node answers at an address that it has left. @throws ClientError `aborted`, `closed` */
  readonly onLeft: (node: IntroducedNode, deadline: Deadline) => Promise<void>
}

/** A refused request is sent so many times in all. */
const refusedTriesMax = 3
const refusedPauseMinMs = 100
/** Of a node that answers at all. */
const slowestMs = 12_000
/** Time is shared among so many nodes at most. */
const sharersMax = 4
/** After a day without news of them, all other nodes may have moved. */
const addressAgeMsMax = 24 * 3_600_000

export class Federation {
  /** What nodes say is verified by it. */
  readonly answers: VerifiedAnswers
  readonly challenges: Challenges
  readonly #options: FederationOptions
  readonly #learned: Learned
  readonly #lookups: SharedLookups
  /** It asks on a lane of its own, and spreads its questions over the members. */
  readonly #isSeparate: boolean

  /** @throws ClientError `memory` when what is remembered is damaged or of another federation */
  static async load(options: FederationOptions): Promise<Federation> {
    const { memory, invite, signatures } = options
    const nodes = await KnownNodes.load(memory, invite.addresses, options)
    const chain = await rememberedChain(memory, invite.federationId, signatures)
    const clocks = new ClocksSeen(options.clock)
    const greetings = new SharedWork<IntroducedNode>()
    const learned = { nodes, introduced: new Map(), greetings, clocks, chain }
    return new Federation(options, learned, { isSeparate: false })
  }

  private constructor(
    options: FederationOptions,
    learned: Learned,
    { isSeparate }: { readonly isSeparate: boolean },
  ) {
    const { invite, memory, signatures, clock, tell, onNews, onLeft } = options
    this.#options = options
    this.#learned = learned
    this.#lookups = new SharedLookups(options.exchange)
    this.#isSeparate = isSeparate
    this.challenges = new Challenges(clock, async (address, purpose, deadline) => {
      const { body } = await this.ask(address, { kind: 'challenge', purpose }, deadline)
      return body.challenge
    })
    this.answers = new VerifiedAnswers(
      {
        federationId: invite.federationId,
        memory,
        signatures,
        clock,
        tell,
        ask: (address, request, deadline) => this.ask(address, request, deadline),
        onNews,
        onLeft: (node, deadline) => onLeft(node, this.share(deadline, 2)),
      },
      learned,
    )
  }

  /** The same federation, asked on another lane. What one of them learns, both know. */
  askedBy(exchange: Exchange): Federation {
    return new Federation({ ...this.#options, exchange }, this.#learned, { isSeparate: true })
  }

  get #nodes(): KnownNodes {
    return this.#learned.nodes
  }

  get id(): Uint8Array {
    return this.#options.invite.federationId
  }

  /** Known after the first introduction. */
  get chain(): ManifestChain {
    return this.answers.chain
  }

  get newest(): Manifest {
    return this.answers.newest
  }

  get nodeShareMs(): number {
    return this.#options.nodeShareMs
  }

  /**
   * How long one of several nodes may take. Four nodes share the time at most: there may be so many mirrors that none
   * would have enough of it.
   * @param round the time doubles with each: where all nodes are slow, asking the next one too early does not help
   */
  share(deadline: Deadline, among = 1, round = 1): Deadline {
    const part = remainingMs(deadline) / Math.min(among, sharersMax)
    return sooner(deadline, Math.min(this.#options.nodeShareMs * 2 ** (round - 1), part))
  }

  /** A node that has said nothing for so long is probably gone. */
  get silenceMs(): number {
    return this.#options.exchange.roundTrips.silenceMs
  }

  /** After so long without a word from a node another one may be asked besides. */
  get doubtMs(): number {
    return this.#options.exchange.roundTrips.doubtMs
  }

  /** For what a node answers at once, if it is there: twice the time after which it is probably gone. */
  soon(deadline: Deadline): Deadline {
    return sooner(deadline, 2 * this.silenceMs)
  }

  /** In the order in which they are asked. */
  get addresses(): readonly string[] {
    return this.#isSeparate ? this.#nodes.scattered : this.#nodes.addresses
  }

  addressOf(nodeKey: Uint8Array): string | undefined {
    return this.#nodes.addressOf(nodeKey)
  }

  /** Returns a node's address if the node has introduced itself in this run. */
  introducedAddressOf(nodeKey: Uint8Array): string | undefined {
    const address = this.addressOf(nodeKey)
    return address !== undefined && this.#learned.introduced.has(address) ? address : undefined
  }

  /** Whether a node was asked in vain lately. */
  isSilent(nodeKey: Uint8Array): boolean {
    const address = this.addressOf(nodeKey)
    return address !== undefined && this.#nodes.isSilent(address)
  }

  /** Whether there is another node that was not asked in vain lately. */
  hasOthers(nodeKeys: readonly Uint8Array[]): boolean {
    const except = nodeKeys.map((key) => this.addressOf(key))
    return this.addresses.some((one) => !except.includes(one) && !this.#nodes.wasSilent(one))
  }

  /** Tells the next run which nodes did not answer. */
  keepSilences(): Promise<void> {
    return this.#nodes.keepSilences()
  }

  /** Members of the newest epoch that no address is known of. */
  get membersWithoutAddress(): readonly Member[] {
    return this.newest.members.filter(({ nodeKey }) => this.#nodes.addressOf(nodeKey) === undefined)
  }

  /** Whether to ask for the members' addresses: one is missing, or all members may have moved by now. */
  get isOutdated(): boolean {
    const sinceMs = this.#options.clock.nowMs() - addressAgeMsMax
    return this.membersWithoutAddress.length > 0 || this.#nodes.areOlderThan(sinceMs)
  }

  /** The time by the nodes that were met. */
  get timeMs(): number {
    return this.#learned.clocks.timeMs
  }

  /** The same, while it is open whether the clock was set: the earliest time that it can be. */
  get earliestTimeMs(): number {
    return this.#learned.clocks.earliestTimeMs
  }

  /**
   * Runs an operation with the first known node that answers, and with the next one when that fails. While a node is
   * silent, others are asked who they are. A node that was caught is not asked again.
   * @param except addresses that are not asked
   * @throws ClientError of the operation; when no node is left, the most telling of what they did
   */
  async withNode<T>(
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    except: Iterable<string> = [],
  ): Promise<T> {
    const failures: ClientError[] = []
    const skipped = new Set<string>(except)
    for (let round = 1; ; round++) {
      const candidates = this.addresses.filter((one) => !skipped.has(one))
      if (candidates.length === 0 || (failures.length > 0 && remainingMs(deadline) === 0)) {
        throw worstOf(failures.length > 0 ? failures : this.#nodes.caught)
      }
      const shareOf = (place: number) =>
        candidates.length === 1 ? deadline : this.share(deadline, candidates.length - place, round)
      const stopwatch = new Stopwatch(deadline.clock)
      const introductions = askInTurn(candidates, {
        clock: this.#options.clock,
        stopwatch,
        doubtMs: () => this.doubtMs,
        ask: (address, place) =>
          this.answers.introduce(address, timedBy(shareOf(place), stopwatch)),
        onDoubt: (address) => this.#nodes.noteSilence(address),
      })
      let place = 0
      for await (const { asked: address, answer } of introductions) {
        try {
          const node = await answer
          const result = await operation(node, shareOf(place))
          this.#nodes.noteAnswer(address)
          if (this.#isSeparate) return result
          // Next time where it is now, unless that was just tried in vain.
          const newest = failures.length === 0 && this.addressOf(node.presence.nodeKey)
          await this.#nodes.prefer(newest || address)
          return result
        } catch (error) {
          const failure = expectOtherNodeHelps(error)
          failures.push(failure)
          // Only silence may be the network's fault, and end.
          if (failure.code !== 'timeout') skipped.add(address)
          else if (isNodeTimeout(failure)) this.#noteSilence(address)
          const isLast = candidates.every((one) => skipped.has(one))
          if (failure.code === 'misbehaviour') this.#distrust(failure, address)
          else if (!isLast)
            this.#options.tell({ kind: 'next-node', node: address, reason: failure })
        }
        place++
      }
    }
  }

  /** For a while the node is asked after the others. It has to introduce itself again. */
  #noteSilence(address: string): void {
    this.#nodes.noteSilence(address)
    this.#learned.introduced.delete(address)
  }

  /**
   * As `withNode`, at one address only. It waits just a short time for the node's Hello: there are other nodes, or the
   * caller tries again later.
   * @param isPatient whether it waits longer for that, too: a node may be slower than all others
   */
  async withNodeAt<T>(
    address: string,
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    { isPatient = false } = {},
  ): Promise<T> {
    // Somebody may have just waited for it in vain. An answer still has the time that answers take.
    const patienceMs = this.#nodes.wasSilent(address) ? this.doubtMs : this.silenceMs
    try {
      const greetingMs = isPatient ? Math.max(patienceMs, slowestMs) : patienceMs
      const node = await this.answers.introduce(address, sooner(deadline, greetingMs))
      const result = await operation(node, deadline)
      this.#nodes.noteAnswer(address)
      return result
    } catch (error) {
      if (isNodeTimeout(error)) this.#noteSilence(address)
      if (error instanceof ClientError && error.code === 'misbehaviour')
        this.#distrust(error, address)
      throw error
    }
  }

  /**
   * As `withNode`, at the node of one key and no other. One that was caught is not asked.
   * @param patience as `withNodeAt` has it
   * @throws ClientError `misbehaviour`, also of before; `unreachable` when no address of it is known
   */
  async withMember<T>(
    { nodeKey }: Pick<Member, 'nodeKey'>,
    deadline: Deadline,
    operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
    patience?: { readonly isPatient: boolean },
  ): Promise<T> {
    const address = this.addressOf(nodeKey)
    if (address === undefined)
      throw new ClientError('unreachable', 'The address of this node is not known.')
    const reason = this.#nodes.reasonAgainst(address)
    if (reason !== undefined) throw reason
    const asked = (node: IntroducedNode, share: Deadline) => {
      if (equalBytes(node.presence.nodeKey, nodeKey)) return operation(node, share)
      throw new ClientError('unreachable', 'Another node answers at this address.', {
        node: address,
      })
    }
    return this.withNodeAt(address, deadline, asked, patience)
  }

  #distrust(reason: ClientError, node: string): void {
    this.#nodes.distrust(node, reason)
    this.#learned.introduced.delete(node)
    this.#options.tell({ kind: 'misbehaviour', node, reason })
  }

  /**
   * Asks one node. A refusal that a repeat can mend is repeated after the time that it names, under a
   * new request id (a node answers a repeated id with the same answer).
   * @throws ClientError `refused`, and what `Exchange.ask` throws
   */
  async ask<Body extends RequestBody>(
    address: string,
    request: Body,
    deadline: Deadline,
  ): Promise<Answer<Body>> {
    for (let attempt = 1; ; attempt++) {
      const { requestId, body } = await this.#askOnce(address, request, deadline)
      if (body.kind !== 'refusal') return { requestId, body: body as AnswerTo<Body> }
      const pauseMs = Math.max(body.retryAfterMs, refusedPauseMinMs)
      // A mailbox is emptied when its owner comes, and not in the time of one call.
      const canMend = body.retry && body.code !== 'mailbox-full'
      const isWorthwhile = canMend && attempt < refusedTriesMax
      if (!isWorthwhile || pauseMs >= remainingMs(deadline)) {
        throw new ClientError('refused', body.sentence, { refusal: body, node: address })
      }
      await pause(pauseMs, deadline)
    }
  }

  #askOnce(address: string, request: RequestBody, deadline: Deadline): Promise<Answered> {
    if (request.kind === 'lookup') return this.#lookups.ask(address, request.name, deadline)
    return this.#options.exchange.ask(address, request, deadline)
  }
}
