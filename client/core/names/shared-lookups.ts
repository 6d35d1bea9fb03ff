/**
 * Lookups at one node that are under way at the same time share requests: an exchange costs the mixnet and
 * both ends far more than another name in it does. docs/protocol/requests.md, "Names".
 */
import { lookupNamesMax } from '../../../proto/limits.js'
import type { LookupOutcome, ResponseBody } from '../../../proto/requests/requests.js'
import { misbehaviour } from '../errors.js'
import { type Answered, type Exchange, timeoutError } from '../requests/exchange.js'
import { Stopwatch } from '../stopwatch.js'
import { before, type Deadline, pauseWith, remainingMs, timedBy } from '../waiting.js'

/**
 * How long a name waits for company while a lookup at its node is under way. Little beside a round trip of
 * the public network, which takes about a second; on a machine that is at its limit, enough to meet others.
 */
const companyMs = 25

/** One call that waits for an answer about a name. */
interface Asker {
  readonly name: string
  readonly deadline: Deadline
  readonly stopwatch: Stopwatch
  readonly resolve: (answered: Answered) => void
  readonly reject: (reason: unknown) => void
  /** Has its answer, or waits no longer. */
  isOver: boolean
  /** Called when that happens while a request for it is under way. */
  onOver: () => void
}

/** What is asked of one node. */
interface NodeQueue {
  readonly address: string
  /** Of no request yet. */
  waiting: Asker[]
  requestsUnderWay: number
  cancelTimer: (() => void) | undefined
  /** One, at a node of an earlier version, which has refused several. */
  namesMax: number
}

export class SharedLookups {
  readonly #exchange: Pick<Exchange, 'ask'>
  readonly #queues = new Map<string, NodeQueue>()

  constructor(exchange: Pick<Exchange, 'ask'>) {
    this.#exchange = exchange
  }

  /**
   * Asks one node about one name. Goes out at once unless a lookup at that node is under way; not verified.
   * @returns the node's answer about this name alone, or a refusal of it
   * @throws ClientError what `Exchange.ask` throws
   */
  async ask(address: string, name: string, deadline: Deadline): Promise<Answered> {
    const queue = this.#queueFor(address)
    const { promise, ...settlers } = withSettlers<Answered>()
    // Whoever waits no longer misses nothing.
    promise.catch(() => {})
    const stopwatch = new Stopwatch(deadline.clock)
    pauseWith(deadline, stopwatch)
    const asker: Asker = { name, deadline, stopwatch, ...settlers, isOver: false, onOver: () => {} }
    queue.waiting.push(asker)
    this.#goOn(queue)
    try {
      const answered = await before(promise, deadline)
      if (answered === undefined) throw timeoutError(address, deadline, stopwatch)
      return answered
    } finally {
      asker.isOver = true
      queue.waiting = queue.waiting.filter((one) => one !== asker)
      asker.onOver()
    }
  }

  #queueFor(address: string): NodeQueue {
    const known = this.#queues.get(address)
    if (known !== undefined) return known
    const queue: NodeQueue = {
      address,
      waiting: [],
      requestsUnderWay: 0,
      cancelTimer: undefined,
      namesMax: lookupNamesMax,
    }
    this.#queues.set(address, queue)
    return queue
  }

  /** Sends what fills requests now, and the rest at once or after a short wait for company. */
  #goOn(queue: NodeQueue): void {
    while (namesOf(queue.waiting).length >= queue.namesMax) this.#send(queue)
    const [first] = queue.waiting
    if (first === undefined) return
    // After this turn's other calls have joined.
    if (queue.requestsUnderWay === 0) queueMicrotask(() => this.#send(queue))
    else queue.cancelTimer ??= first.deadline.clock.startTimer(companyMs, () => this.#send(queue))
  }

  #send(queue: NodeQueue): void {
    queue.cancelTimer?.()
    queue.cancelTimer = undefined
    const names = namesOf(queue.waiting).slice(0, queue.namesMax)
    if (names.length === 0) return
    const askers = queue.waiting.filter(({ name }) => names.includes(name))
    queue.waiting = queue.waiting.filter((one) => !askers.includes(one))
    queue.requestsUnderWay += 1
    void this.#request(queue, names, askers)
      .catch((error: unknown) => {
        for (const asker of askers) asker.reject(error)
      })
      .finally(() => {
        queue.requestsUnderWay -= 1
        this.#goOn(queue)
      })
  }

  async #request(queue: NodeQueue, names: readonly string[], askers: readonly Asker[]) {
    const [name = '', ...more] = names
    const body = { kind: 'lookup', name, ...(more.length > 0 && { more }) } as const
    const answered = await this.#exchange.ask(queue.address, body, deadlineOf(askers))
    if (isOfEarlierVersion(answered.body, names)) queue.namesMax = 1
    const told = answersTo(names, answered, queue)
    for (const asker of askers) {
      const answer = told.get(asker.name)
      if (answer !== undefined) asker.resolve(answer)
    }
    const leftOut = askers.filter((one) => !told.has(one.name) && !one.isOver)
    queue.waiting.unshift(...leftOut)
  }
}

/** All different, in order. */
function namesOf(askers: readonly Asker[]): readonly string[] {
  return [...new Set(askers.map(({ name }) => name))]
}

/** As long as any of them waits. */
function deadlineOf(askers: readonly Asker[]): Deadline {
  const [last] = askers
    .map(({ deadline }) => deadline)
    .toSorted((a, b) => remainingMs(b) - remainingMs(a))
  if (last === undefined) throw new RangeError('Nobody asks')
  const stop = new AbortController()
  for (const asker of askers) {
    asker.onOver = () => {
      if (askers.every(({ isOver }) => isOver)) stop.abort()
    }
  }
  const shared: Deadline = { ...last, signal: stop.signal }
  return askers.reduce((deadline, { stopwatch }) => timedBy(deadline, stopwatch), shared)
}

/** Earlier versions know a Lookup of one name only. */
function isOfEarlierVersion(body: ResponseBody, names: readonly string[]): boolean {
  return names.length > 1 && body.kind === 'refusal' && body.code === 'malformed'
}

/**
 * By name; those left out have to be asked for again. A refusal is of the first name: a node may know others,
 * and what it would refuse all of them, it will refuse each.
 * @throws ClientError `misbehaviour`
 */
function answersTo(
  names: readonly string[],
  answered: Answered,
  { address }: NodeQueue,
): ReadonlyMap<string, Answered> {
  const { requestId, body } = answered
  if (isOfEarlierVersion(body, names)) return new Map()
  if (body.kind !== 'lookup') return new Map(names.slice(0, 1).map((name) => [name, answered]))
  const { more = [], ...first } = body
  const outcomes: readonly LookupOutcome[] = [first, ...more]
  if (outcomes.length > names.length) {
    const sentence = `it gives ${outcomes.length} outcomes to a lookup of ${names.length}.`
    throw misbehaviour(address, 'answer', sentence)
  }
  return new Map(
    outcomes.flatMap((outcome, i) => {
      const name = names[i]
      const alone: ResponseBody = { ...outcome, kind: 'lookup' }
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
