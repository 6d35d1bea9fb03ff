/** Sends envelopes to mailboxes: to a home node of the recipient, or to another node that relays them there. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { CommitOrder, SendBody, SendOutcome } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { type ClientError, misbehaviour } from '../../core/errors.js'
import type { IntroducedNode } from '../../core/nodes/verified-answers.js'
import {
  isNodeUnresponsive,
  mostInformativeError,
  rethrowUnlessNextNodeHelps,
} from '../../core/requests/failures.js'
import { withNodeByKey } from './home-nodes.js'
import type { OrderedPostResult, OutgoingEnvelope, PostResult, RecipientInfo } from './mail.js'
import { expectHomeNodes, type RecipientDirectory } from './recipient-directory.js'
import { isLaterRegistration } from './registration-order.js'
import { oldLookupMaxAgeMs, skipSilentNodeMs } from './timings.js'

const noNode = new Uint8Array()

/** The state of one attempt to send an envelope. */
interface SendAttempt {
  /** The context of the lane that sends the envelope. */
  readonly context: Context
  readonly letter: OutgoingEnvelope
  readonly deadline: Deadline
  /** The error of each home node that has not accepted the envelope so far, by node key (hex). */
  readonly failures: Map<string, ClientError>
}

export class EnvelopeSender {
  readonly #context: Context
  readonly #recipients: RecipientDirectory
  /** When each home node last failed to answer, by the monotonic clock. */
  readonly #silentAtMs = new Map<string, number>()

  constructor(context: Context, recipients: RecipientDirectory) {
    this.#context = context
    this.#recipients = recipients
  }

  /** Implements `Mail.post`, and throws the same errors. */
  post(outgoing: OutgoingEnvelope, deadline: Deadline): Promise<PostResult> {
    return this.#context.apart(outgoing.recipient, deadline, (context) =>
      this.#sendToHomeNodesOrRelay({ context, letter: outgoing, deadline, failures: new Map() }),
    )
  }

  /** Implements `Mail.postInOrder`, and throws the same errors. */
  postInOrder(
    outgoing: OutgoingEnvelope,
    order: CommitOrder,
    sequencer: Uint8Array,
    deadline: Deadline,
  ): Promise<OrderedPostResult> {
    return this.#context.apart(outgoing.recipient, deadline, (context) =>
      withNodeByKey(context, sequencer, deadline, 1, async (node, share) => {
        const answer = await sendToNode(context, outgoing, order, node, share)
        if (answer.outcome !== 'conflict') return { outcome: 'stored' }
        const { messageId, envelope } = answer
        if (!equalBytes(messageId, outgoing.messageId)) {
          return { outcome: 'conflict', messageId, envelope }
        }
        if (equalBytes(envelope, outgoing.envelope)) return { outcome: 'stored' }
        const reason = 'it has another envelope under the id of the letter.'
        throw misbehaviour(node.address, 'answer', reason)
      }),
    )
  }

  /** Tries the recipient's home nodes, then those of a newer registration, then a relay. */
  async #sendToHomeNodesOrRelay(attempt: SendAttempt): Promise<PostResult> {
    const { letter: outgoing, deadline, failures } = attempt
    const maxAgeMs = outgoing.allowsOldLookup ? oldLookupMaxAgeMs : undefined
    let to = await this.#recipients.find(outgoing.recipient, deadline, maxAgeMs)
    // The cached registration may be some minutes old, and home nodes may have been added since.
    if (to.homeNodes.length === 0) {
      to = await this.#recipients.findNewest(outgoing.recipient, deadline)
    }
    this.#context.suspensions.assertNone(to.name)
    const responsive = this.#responsiveHomeNodes(expectHomeNodes(to))
    const first = await this.#postAtHomes(attempt, responsive)
    if (first !== undefined) return first
    const newer = responsive.length > 0 ? await this.#findNewerRegistration(to, attempt) : undefined
    this.#context.suspensions.assertNone(to.name)
    if (newer !== undefined) {
      failures.clear()
      to = newer
      const second = await this.#postAtHomes(attempt, expectHomeNodes(to))
      if (second !== undefined) return second
    }
    const refusals = to.homeNodes.map((node) => failures.get(bytesToHex(node)))
    const full = refusals.find((one) => one?.details.refusal?.code === 'mailbox-full')
    // If every home node is full, a relay would be refused too. A node that did not answer may have space, so then try
    // a relay.
    const areFull = refusals.every((one) => one?.details.refusal?.code === 'mailbox-full')
    if (full !== undefined && areFull) throw full
    const skipped = to.homeNodes.filter((node) => !failures.has(bytesToHex(node)))
    try {
      // All possible relays may be down for good, so half of the time is reserved for the skipped home nodes.
      const share = this.#context.federation.deadlineShareForNode(deadline, 2)
      return await sendThroughRelay(
        skipped.length > 0 ? { ...attempt, deadline: share } : attempt,
        to.homeNodes,
      )
    } catch (error) {
      // No relay has accepted the envelope, but a skipped home node may have come back.
      const last = await this.#postAtHomes(attempt, skipped)
      if (last === undefined) throw error
      return last
    }
  }

  /**
   * Tries each of these home nodes in turn. Returns undefined if none accepts the envelope; `failures` then has the
   * reasons.
   */
  async #postAtHomes(
    { context, letter: outgoing, deadline, failures }: SendAttempt,
    homes: readonly Uint8Array[],
  ): Promise<PostResult | undefined> {
    const hasEnvelope = (node: Uint8Array) => Number(equalBytes(node, outgoing.alreadyAt ?? noNode))
    for (const [i, node] of [...homes].sort((a, b) => hasEnvelope(a) - hasEnvelope(b)).entries()) {
      const key = bytesToHex(node)
      try {
        // One extra share of the time is reserved for a relay.
        const among = homes.length - i + 1
        const answer = await withNodeByKey(context, node, deadline, among, (introduced, share) =>
          sendToNode(context, outgoing, undefined, introduced, share),
        )
        this.#silentAtMs.delete(key)
        if (answer.outcome !== 'conflict') {
          return { outcome: answer.outcome, untilMs: answer.untilMs, node }
        }
      } catch (error) {
        const failure = rethrowUnlessNextNodeHelps(error)
        if (isNodeUnresponsive(failure)) this.#silentAtMs.set(key, this.#context.clock.elapsedMs())
        failures.set(key, failure)
      }
    }
    return undefined
  }

  /**
   * Returns the home nodes that have not failed to answer recently. If all nodes seem silent, our own connection was
   * the cause, and none is skipped.
   */
  #responsiveHomeNodes(homes: readonly Uint8Array[]): readonly Uint8Array[] {
    const responsive = homes.filter((node) => !this.#hasRecentlyTimedOut(node))
    const isAnyNodeReachable =
      responsive.length > 0 || this.#context.federation.hasOtherResponsiveNode(homes)
    return isAnyNodeReachable ? responsive : homes
  }

  /** Whether a home node has recently failed to answer, either this sender or any other request. */
  #hasRecentlyTimedOut(node: Uint8Array): boolean {
    const { clock, federation } = this.#context
    const atMs = this.#silentAtMs.get(bytesToHex(node))
    const isSilentHere = atMs !== undefined && clock.elapsedMs() - atMs < skipSilentNodeMs
    return isSilentHere || federation.timedOutInLastMinute(node)
  }

  /** Looks the recipient up again, and returns the result if its registration is newer than the known one. */
  async #findNewerRegistration(
    known: RecipientInfo,
    { deadline, failures }: SendAttempt,
  ): Promise<RecipientInfo | undefined> {
    try {
      const share = this.#context.federation.deadlineShareForNode(deadline, 2)
      const found = await this.#recipients.findNewest(known.name, share)
      return isLaterRegistration(found, known) ? found : undefined
    } catch (error) {
      failures.set('lookup', rethrowUnlessNextNodeHelps(error))
      return undefined
    }
  }
}

/** Sends the envelope to any node other than the recipient's home nodes, which forwards it. */
async function sendThroughRelay(
  { context, letter: outgoing, deadline, failures }: SendAttempt,
  homes: readonly Uint8Array[],
): Promise<PostResult> {
  const { federation } = context
  const except = homes.flatMap((node) => federation.addressOf(node) ?? [])
  try {
    return await federation.withNodeFailover(
      deadline,
      async (node, share) => {
        // A relay cannot pass the flag on, so it need not learn that this is a Welcome.
        const unmarked = { ...outgoing, isLasting: false }
        const answer = await sendToNode(context, unmarked, undefined, node, share)
        if (answer.outcome === 'conflict') throw new Error('Refused above')
        // Only a node that the known registration lists as a home node counts as storing the envelope, whatever this
        // one answers.
        return { outcome: 'queued', node: node.presence.nodeKey, untilMs: answer.untilMs }
      },
      except,
    )
  } catch (error) {
    throw mostInformativeError([...failures.values(), rethrowUnlessNextNodeHelps(error)])
  }
}

async function sendToNode(
  { federation }: Context,
  outgoing: OutgoingEnvelope,
  order: CommitOrder | undefined,
  { address, keepsWelcomes }: IntroducedNode,
  deadline: Deadline,
): Promise<SendOutcome> {
  const { recipient, messageId, envelope, receiptHash, isBulk } = outgoing
  const body: SendBody = {
    kind: 'send',
    recipient,
    messageId,
    envelope,
    receiptHash,
    order,
    ...(outgoing.isLasting && keepsWelcomes && { isLasting: true }),
  }
  const answer = (await federation.ask(address, body, deadline, { isBulk })).body
  if (order === undefined && answer.outcome === 'conflict') {
    throw misbehaviour(address, 'answer', 'it finds a conflict where no order was asked for.')
  }
  if (order !== undefined && answer.outcome === 'queued') {
    throw misbehaviour(address, 'answer', 'it queues what has a place in an order.')
  }
  return answer
}
