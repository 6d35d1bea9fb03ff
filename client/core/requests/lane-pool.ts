/**
 * Manages a pool of short-lived lanes, one for each name that is not ours. A lane is a Nym client with its own sender
 * tags on the shared connection. With a single tag, a node would see which names a logged-in user asks about.
 */
import { CarrierError } from '../../mixnet/transport.js'
import {
  type Deadline,
  pauseAllowancesWithRequest,
  remainingMs,
  resultWithinDeadline,
  resultWithinTimeout,
  throwIfAborted,
} from '../deadlines.js'
import { ClientError } from '../errors.js'
import { laneAgeMsMax, laneIdleMs, openLanesMax } from '../limits.js'
import type { Clock } from '../ports.js'
import { NodeWaitStopwatch } from '../stopwatch.js'

export interface LanePoolParts<NymClient> {
  readonly clock: Clock
  /**
   * Opens a lane.
   * @throws ClientError `unreachable`
   */
  readonly open: () => Promise<NymClient>
}

interface PooledLane<NymClient> {
  readonly client: Promise<NymClient>
  readonly openedAtMs: number
  /** The number of tasks that are using the lane. */
  users: number
  idleSinceMs: number
  cancelClosing: () => void
}

export class LanePool<NymClient extends { close(): Promise<void> }> {
  readonly #deps: LanePoolParts<NymClient>
  readonly #byName = new Map<string, PooledLane<NymClient>>()
  readonly #closing = new Set<Promise<void>>()
  /** Callbacks that wake the callers which are waiting for a free lane. */
  #waiting: (() => void)[] = []
  #isClosed = false

  constructor(deps: LanePoolParts<NymClient>) {
    this.#deps = deps
  }

  /**
   * Runs `work` on the lane for a name, and opens that lane if necessary.
   * @throws ClientError `unreachable`, `timeout`, `aborted`, `closed`, and any error of `work`
   */
  async withLaneForName<T>(
    name: string,
    deadline: Deadline,
    work: (client: NymClient) => Promise<T>,
  ): Promise<T> {
    const lane = await this.#acquire(name, deadline)
    try {
      const client = await resultWithinTimeout(lane.client, remainingMs(deadline), deadline)
      if (client === undefined) {
        throw new ClientError('unreachable', 'The mixnet could not be reached in time.')
      }
      return await work(client)
    } catch (error) {
      // The lane itself has failed, so the next caller gets a new one.
      const isBroken = error instanceof ClientError && error.cause instanceof CarrierError
      if (isBroken && this.#byName.get(name) === lane) this.#byName.delete(name)
      throw error
    } finally {
      this.#release(name, lane)
    }
  }

  async #acquire(name: string, deadline: Deadline): Promise<PooledLane<NymClient>> {
    for (;;) {
      throwIfAborted(deadline.signal)
      if (this.#isClosed) throw closedError()
      const known = this.#byName.get(name)
      if (known !== undefined && (known.users > 0 || this.#isWithinMaxAge(known))) {
        known.cancelClosing()
        known.users += 1
        return known
      }
      if (known !== undefined) this.#closeLane(name, known)
      if (this.#byName.size >= openLanesMax) this.#closeLongestIdleLane()
      if (this.#byName.size < openLanesMax) return this.#openLane(name)
      const isFree = new Promise<true>((resolve) => {
        this.#waiting.push(() => resolve(true))
      })
      // Waiting for a free lane is our own delay, so it does not count against any node.
      const waiting = new NodeWaitStopwatch(deadline.clock)
      pauseAllowancesWithRequest(deadline, waiting)
      const resume = waiting.pause()
      if ((await resultWithinDeadline(isFree, deadline).finally(resume)) === undefined) {
        const message = 'Too many lookups at the same time. Try again in a moment.'
        throw new ClientError('timeout', message)
      }
    }
  }

  #isWithinMaxAge({ openedAtMs }: PooledLane<NymClient>): boolean {
    return this.#deps.clock.elapsedMs() - openedAtMs < laneAgeMsMax
  }

  #openLane(name: string): PooledLane<NymClient> {
    const { clock, open } = this.#deps
    const nowMs = clock.elapsedMs()
    const lane: PooledLane<NymClient> = {
      client: open(),
      openedAtMs: nowMs,
      users: 1,
      idleSinceMs: nowMs,
      cancelClosing: () => {},
    }
    // A failure to open is reported to the callers of `use`.
    lane.client.catch(() => {})
    this.#byName.set(name, lane)
    return lane
  }

  #release(name: string, lane: PooledLane<NymClient>): void {
    const { clock } = this.#deps
    lane.users -= 1
    if (lane.users === 0) {
      lane.idleSinceMs = clock.elapsedMs()
      if (this.#byName.get(name) !== lane) this.#closeLane(name, lane)
      else lane.cancelClosing = clock.startTimer(laneIdleMs, () => this.#closeLane(name, lane))
    }
    for (const wake of this.#waiting.splice(0)) wake()
  }

  /** Closes the lane that has been idle for the longest time, if any. */
  #closeLongestIdleLane(): void {
    const idle = [...this.#byName].filter(([, { users }]) => users === 0)
    const [first] = idle.sort(([, a], [, b]) => a.idleSinceMs - b.idleSinceMs)
    if (first !== undefined) this.#closeLane(...first)
  }

  #closeLane(name: string, lane: PooledLane<NymClient>): void {
    lane.cancelClosing()
    if (this.#byName.get(name) === lane) this.#byName.delete(name)
    const closing = lane.client
      .then(
        (client) => client.close(),
        () => {},
      )
      .finally(() => this.#closing.delete(closing))
    this.#closing.add(closing)
    // A failure to close is reported by `close`.
    closing.catch(() => {})
  }

  /** Closes all lanes, including those in use. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const [name, lane] of [...this.#byName]) this.#closeLane(name, lane)
    for (const wake of this.#waiting.splice(0)) wake()
    await Promise.all(this.#closing)
  }
}

function closedError(): ClientError {
  return new ClientError('closed', 'The client is closed.')
}
