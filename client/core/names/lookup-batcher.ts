/**
 * Batches concurrent lookups at the same node into one request. A request costs the mixnet and both ends far more than
 * an additional name in it does. See docs/protocol/requests.md, "Names".
 */
import { lookupNamesMax } from '../../../proto/limits.js'
import type { LookupOutcome, ResponseBody } from '../../../proto/requests/requests.js'
import {
  type Deadline,
  deadlineWithStopwatch,
  pauseAllowancesWithRequest,
  remainingMs,
  resultWithinDeadline,
} from '../deadlines.js'
import { misbehaviour } from '../errors.js'
import { lookupBatchDelayMs } from '../limits.js'
import { type NodeResponse, type RequestExchange, timeoutError } from '../requests/exchange.js'
import { NodeWaitStopwatch } from '../stopwatch.js'

/** A call that is waiting for the response about one name. */
interface WaitingLookup {
  readonly name: string
  readonly deadline: Deadline
  readonly stopwatch: NodeWaitStopwatch
  readonly resolve: (answered: NodeResponse) => void
  readonly reject: (reason: unknown) => void
  /** True once the call has its response or has stopped waiting. */
  isOver: boolean
  /** Called when the call ends while a request for it is in flight. */
  onOver: () => void
}

/** What a lookup asks for besides the certificate. Older nodes refuse these fields. */
export interface LookupExtras {
  readonly withOrders?: boolean | undefined
  readonly withProofs?: boolean | undefined
  readonly withInclusion?: boolean | undefined
}

/** The lookups for one node. */
interface NodeQueue {
  readonly address: string
  readonly extras: LookupExtras
  /** The calls that are not part of a request yet. */
  waiting: WaitingLookup[]
  requestsInFlight: number
  cancelTimer: (() => void) | undefined
  /** The maximum number of names per request. It drops to 1 when an older node refuses a batch. */
  namesMax: number
}

export class LookupBatcher {
  readonly #exchange: Pick<RequestExchange, 'ask' | 'outage'>
  readonly #queues = new Map<string, NodeQueue>()

  constructor(exchange: Pick<RequestExchange, 'ask' | 'outage'>) {
    this.#exchange = exchange
  }

  /**
   * Looks up one name at one node, without verifying the response. The request is sent at once, unless another lookup
   * at that node is in flight.
   * @returns The node's response or refusal for this name alone.
   * @throws ClientError as `Exchange.ask`
   */
  async ask(
    address: string,
    name: string,
    deadline: Deadline,
    { withOrders, withProofs, withInclusion }: LookupExtras = {},
  ): Promise<NodeResponse> {
    const extras = {
      ...(withOrders && { withOrders }),
      ...(withProofs && { withProofs }),
      ...(withInclusion && { withInclusion }),
    }
    const queue = this.#queueFor(address, extras)
    const { promise, ...settlers } = withSettlers<NodeResponse>()
    // Avoids an unhandled rejection if the caller has stopped waiting.
    promise.catch(() => {})
    const stopwatch = new NodeWaitStopwatch(deadline.clock)
    pauseAllowancesWithRequest(deadline, stopwatch)
    const lookup: WaitingLookup = {
      name,
      deadline,
      stopwatch,
      ...settlers,
      isOver: false,
      onOver: () => {},
    }
    queue.waiting.push(lookup)
    this.#sendOrScheduleBatches(queue)
    try {
      const answered = await resultWithinDeadline(promise, deadline)
      if (answered === undefined)
        throw timeoutError(address, deadline, stopwatch, this.#exchange.outage)
      return answered
    } finally {
      lookup.isOver = true
      queue.waiting = queue.waiting.filter((one) => one !== lookup)
      lookup.onOver()
    }
  }

  #queueFor(address: string, extras: LookupExtras): NodeQueue {
    const key = `${address} ${Object.keys(extras)}`
    const known = this.#queues.get(key)
    if (known !== undefined) return known
    const queue: NodeQueue = {
      address,
      extras,
      waiting: [],
      requestsInFlight: 0,
      cancelTimer: undefined,
      namesMax: lookupNamesMax,
    }
    this.#queues.set(key, queue)
    return queue
  }

  /**
   * Sends full batches immediately. The remainder follows at once if no request is in flight, or else after the
   * batching delay.
   */
  #sendOrScheduleBatches(queue: NodeQueue): void {
    while (distinctNamesOf(queue.waiting).length >= queue.namesMax) this.#sendNextBatch(queue)
    const [first] = queue.waiting
    if (first === undefined) return
    // The microtask lets the other calls of this turn join the batch.
    if (queue.requestsInFlight === 0) queueMicrotask(() => this.#sendNextBatch(queue))
    else
      queue.cancelTimer ??= first.deadline.clock.startTimer(lookupBatchDelayMs, () =>
        this.#sendNextBatch(queue),
      )
  }

  #sendNextBatch(queue: NodeQueue): void {
    queue.cancelTimer?.()
    queue.cancelTimer = undefined
    const names = distinctNamesOf(queue.waiting).slice(0, queue.namesMax)
    if (names.length === 0) return
    const lookups = queue.waiting.filter(({ name }) => names.includes(name))
    queue.waiting = queue.waiting.filter((one) => !lookups.includes(one))
    queue.requestsInFlight += 1
    void this.#requestBatchAndResolve(queue, names, lookups)
      .catch((error: unknown) => {
        for (const lookup of lookups) lookup.reject(error)
      })
      .finally(() => {
        queue.requestsInFlight -= 1
        this.#sendOrScheduleBatches(queue)
      })
  }

  async #requestBatchAndResolve(
    queue: NodeQueue,
    names: readonly string[],
    lookups: readonly WaitingLookup[],
  ) {
    const [name = '', ...more] = names
    const body = {
      kind: 'lookup',
      name,
      ...(more.length > 0 && { more }),
      ...queue.extras,
    } as const
    const answered = await this.#exchange.ask(queue.address, body, batchDeadline(lookups))
    if (isBatchUnsupported(answered.body, names)) queue.namesMax = 1
    const responses = splitResponseByName(names, answered, queue)
    for (const lookup of lookups) {
      const answer = responses.get(lookup.name)
      if (answer !== undefined) lookup.resolve(answer)
    }
    const leftOut = lookups.filter((one) => !responses.has(one.name) && !one.isOver)
    queue.waiting.unshift(...leftOut)
  }
}

/** Returns the distinct names of the calls, in order. */
function distinctNamesOf(lookups: readonly WaitingLookup[]): readonly string[] {
  return [...new Set(lookups.map(({ name }) => name))]
}

/** Returns a deadline for the batch that lasts as long as any of its calls is waiting. */
function batchDeadline(lookups: readonly WaitingLookup[]): Deadline {
  const [last] = lookups
    .map(({ deadline }) => deadline)
    .toSorted((a, b) => remainingMs(b) - remainingMs(a))
  if (last === undefined) throw new RangeError('Nobody asks')
  const stop = new AbortController()
  for (const lookup of lookups) {
    lookup.onOver = () => {
      if (lookups.every(({ isOver }) => isOver)) stop.abort()
    }
  }
  const shared: Deadline = { ...last, signal: stop.signal }
  return lookups.reduce(
    (deadline, { stopwatch }) => deadlineWithStopwatch(deadline, stopwatch),
    shared,
  )
}

/** Whether an older node refused the batch. Such nodes accept only one name per Lookup. */
function isBatchUnsupported(body: ResponseBody, names: readonly string[]): boolean {
  return names.length > 1 && body.kind === 'refusal' && body.code === 'malformed'
}

/**
 * Splits a batch response by name. Names that are missing from the result must be requested again.
 *
 * A refusal applies to the first name only. The node may be able to answer the others, and if its reason applies to all
 * of them, it will refuse each in turn.
 * @throws ClientError `misbehaviour`
 */
function splitResponseByName(
  names: readonly string[],
  answered: NodeResponse,
  { address }: NodeQueue,
): ReadonlyMap<string, NodeResponse> {
  const { requestId, body } = answered
  if (isBatchUnsupported(body, names)) return new Map()
  if (body.kind !== 'lookup') return new Map(names.slice(0, 1).map((name) => [name, answered]))
  const { more = [], checkpoint, ...first } = body
  const outcomes: readonly LookupOutcome[] = [first, ...more]
  if (outcomes.length > names.length) {
    const reason = `it gives ${outcomes.length} outcomes to a lookup of ${names.length}.`
    throw misbehaviour(address, 'answer', reason)
  }
  return new Map(
    outcomes.flatMap((outcome, i) => {
      const name = names[i]
      const alone: ResponseBody = { ...outcome, kind: 'lookup', ...(checkpoint && { checkpoint }) }
      return name === undefined ? [] : [[name, { requestId, body: alone }] as const]
    }),
  )
}

function withSettlers<T>() {
  let resolve: (value: T) => void = () => {}
  let reject: (reason: unknown) => void = () => {}
  const promise = new Promise<T>((...settlers) => {
    ;[resolve, reject] = settlers
  })
  return { promise, resolve, reject }
}
