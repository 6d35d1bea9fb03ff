/** Sends envelopes to mailboxes: to a home node of the recipient, or to another node that relays them there. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { CommitOrder, SendBody, SendOutcome } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import { type ClientError, misbehaviour } from '../../core/errors.js'
import type { IntroducedNode } from '../../core/nodes/verified-answers.js'
import { expectOtherHomeHelps, isSilence, worstOf } from '../../core/requests/failures.js'
import type { Deadline } from '../../core/waiting.js'
import { type Addressees, expectHomes } from './addressees.js'
import { withNodeOf } from './home-nodes.js'
import type { Addressee, Letter, Ordered, Posted } from './mail.js'

/** How long a home node that did not answer is skipped, so that not every envelope waits for its timeout. */
const silenceKeptMs = 60_000
const nowhere = new Uint8Array()

/** The state of one attempt to send an envelope. */
interface Posting {
  /** The context of the lane that sends the envelope. */
  readonly context: Context
  readonly letter: Letter
  readonly deadline: Deadline
  /** The error of each home node that has not accepted the envelope so far, by node key (hex). */
  readonly failures: Map<string, ClientError>
}

export class LetterSender {
  readonly #context: Context
  readonly #addressees: Addressees
  /** When each home node last failed to answer, by the monotonic clock. */
  readonly #silentAtMs = new Map<string, number>()

  constructor(context: Context, addressees: Addressees) {
    this.#context = context
    this.#addressees = addressees
  }

  /** Implements `Mail.post`, and throws the same errors. */
  post(letter: Letter, deadline: Deadline): Promise<Posted> {
    return this.#context.apart(letter.recipient, deadline, (context) =>
      this.#post({ context, letter, deadline, failures: new Map() }),
    )
  }

  /** Implements `Mail.postInOrder`, and throws the same errors. */
  postInOrder(
    letter: Letter,
    order: CommitOrder,
    sequencer: Uint8Array,
    deadline: Deadline,
  ): Promise<Ordered> {
    return this.#context.apart(letter.recipient, deadline, (context) =>
      withNodeOf(context, sequencer, deadline, 1, async (node, share) => {
        const answer = await send(context, letter, order, node, share)
        if (answer.outcome !== 'conflict') return { outcome: 'stored' }
        const { messageId, envelope } = answer
        if (!equalBytes(messageId, letter.messageId)) {
          return { outcome: 'conflict', messageId, envelope }
        }
        if (equalBytes(envelope, letter.envelope)) return { outcome: 'stored' }
        const sentence = 'it has another envelope under the id of the letter.'
        throw misbehaviour(node.address, 'answer', sentence)
      }),
    )
  }

  /** Tries the recipient's home nodes, then those of a newer registration, then a relay. */
  async #post(posting: Posting): Promise<Posted> {
    const { letter, deadline, failures } = posting
    let to = await this.#addressees.find(letter.recipient, deadline)
    // The cached registration may be some minutes old, and home nodes may have been added since.
    if (to.homeNodes.length === 0) {
      to = await this.#addressees.findNewest(letter.recipient, deadline)
    }
    const responsive = this.#responsive(expectHomes(to))
    const first = await this.#postAtHomes(posting, responsive)
    if (first !== undefined) return first
    const newer = responsive.length > 0 ? await this.#newerThan(to, posting) : undefined
    if (newer !== undefined) {
      failures.clear()
      to = newer
      const second = await this.#postAtHomes(posting, expectHomes(to))
      if (second !== undefined) return second
    }
    const refusals = to.homeNodes.map((node) => failures.get(bytesToHex(node)))
    const full = refusals.find((one) => one?.details.refusal?.code === 'mailbox-full')
    // If every home node is full, a relay would be refused too. A node that did not answer may have space, so then try
    // a relay.
    const areFull = refusals.every((one) => one?.details.refusal?.code === 'mailbox-full')
    if (full !== undefined && areFull) throw full
    const passedOver = to.homeNodes.filter((node) => !failures.has(bytesToHex(node)))
    try {
      // All possible relays may be down for good, so half of the time is reserved for the skipped home nodes.
      const share = this.#context.federation.share(deadline, 2)
      return await relay(
        passedOver.length > 0 ? { ...posting, deadline: share } : posting,
        to.homeNodes,
      )
    } catch (error) {
      // No relay has accepted the envelope, but a skipped home node may have come back.
      const last = await this.#postAtHomes(posting, passedOver)
      if (last === undefined) throw error
      return last
    }
  }

  /**
   * Tries each of these home nodes in turn. Returns undefined if none accepts the envelope; `failures` then has the
   * reasons.
   */
  async #postAtHomes(
    { context, letter, deadline, failures }: Posting,
    homes: readonly Uint8Array[],
  ): Promise<Posted | undefined> {
    const hasIt = (node: Uint8Array) => Number(equalBytes(node, letter.alreadyAt ?? nowhere))
    for (const [i, node] of [...homes].sort((a, b) => hasIt(a) - hasIt(b)).entries()) {
      const key = bytesToHex(node)
      try {
        // One extra share of the time is reserved for a relay.
        const among = homes.length - i + 1
        const answer = await withNodeOf(context, node, deadline, among, (introduced, share) =>
          send(context, letter, undefined, introduced, share),
        )
        this.#silentAtMs.delete(key)
        if (answer.outcome !== 'conflict') {
          return { outcome: answer.outcome, untilMs: answer.untilMs, node }
        }
      } catch (error) {
        const failure = expectOtherHomeHelps(error)
        if (isSilence(failure)) this.#silentAtMs.set(key, this.#context.clock.elapsedMs())
        failures.set(key, failure)
      }
    }
    return undefined
  }

  /**
   * Returns the home nodes that have not failed to answer recently. If all nodes seem silent, our own connection was
   * the cause, and none is skipped.
   */
  #responsive(homes: readonly Uint8Array[]): readonly Uint8Array[] {
    const responsive = homes.filter((node) => !this.#isSilent(node))
    const isAnybody = responsive.length > 0 || this.#context.federation.hasOthers(homes)
    return isAnybody ? responsive : homes
  }

  /** Whether a home node has recently failed to answer, either this sender or any other request. */
  #isSilent(node: Uint8Array): boolean {
    const { clock, federation } = this.#context
    const atMs = this.#silentAtMs.get(bytesToHex(node))
    const isSilentHere = atMs !== undefined && clock.elapsedMs() - atMs < silenceKeptMs
    return isSilentHere || federation.isSilent(node)
  }

  /** Looks the recipient up again, and returns the result if its registration is newer than the known one. */
  async #newerThan(
    known: Addressee,
    { deadline, failures }: Posting,
  ): Promise<Addressee | undefined> {
    try {
      const share = this.#context.federation.share(deadline, 2)
      const found = await this.#addressees.findNewest(known.name, share)
      return found.sequence > known.sequence ? found : undefined
    } catch (error) {
      failures.set('lookup', expectOtherHomeHelps(error))
      return undefined
    }
  }
}

/** Sends the envelope to any node other than the recipient's home nodes, which forwards it. */
async function relay(
  { context, letter, deadline, failures }: Posting,
  homes: readonly Uint8Array[],
): Promise<Posted> {
  const { federation } = context
  const except = homes.flatMap((node) => federation.addressOf(node) ?? [])
  try {
    return await federation.withNode(
      deadline,
      async (node, share) => {
        const answer = await send(context, letter, undefined, node, share)
        if (answer.outcome === 'conflict') throw new Error('Refused above')
        // Only a node that the known registration lists as a home node counts as storing the envelope, whatever this
        // one answers.
        return { outcome: 'queued', node: node.presence.nodeKey, untilMs: answer.untilMs }
      },
      except,
    )
  } catch (error) {
    throw worstOf([...failures.values(), expectOtherHomeHelps(error)])
  }
}

async function send(
  { federation }: Context,
  letter: Letter,
  order: CommitOrder | undefined,
  { address }: IntroducedNode,
  deadline: Deadline,
): Promise<SendOutcome> {
  const { recipient, messageId, envelope, receiptHash } = letter
  const body: SendBody = { kind: 'send', recipient, messageId, envelope, receiptHash, order }
  const answer = (await federation.ask(address, body, deadline)).body
  if (order === undefined && answer.outcome === 'conflict') {
    throw misbehaviour(address, 'answer', 'it finds a conflict where no order was asked for.')
  }
  if (order !== undefined && answer.outcome === 'queued') {
    throw misbehaviour(address, 'answer', 'it queues what has a place in an order.')
  }
  return answer
}
