/** Fixture for poll tests: four members in this process, voters, and a clock that can jump forward. */

import { connect } from '../../client/core/connect.js'
import type { Clock } from '../../client/core/ports.js'
import { createRookery } from '../../client/library/create-rookery.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { createListeners } from '../../client/library/listeners.js'
import type { OwnBallot, Poll } from '../../client/library/polls/polls.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { RunningNode } from '../../node/start-node.js'
import { decodeResponse, encodeResponse, type ResponseBody } from '../../proto/requests/requests.js'
import { untilAllKnowEachOther } from '../client/four-members.js'
import { fastRetransmission } from '../client/rig.js'
import { foundTestNodeCluster } from '../node/support/nodes-in-process.js'

export const dayMs = 86_400_000

export interface LeapingClock extends Clock {
  /** Jumps forward by `ms`. Timers that become due fire immediately. */
  leap(ms: number): void
  /** Returns the correct time, which the nodes use. */
  rightMs(): number
  /** How far the voters' clock is set ahead of the correct time. */
  aheadMs: number
}

/** Creates a clock that shows the real time plus all jumps so far. */
export function leapingClock(): LeapingClock {
  interface Timer {
    readonly dueMs: number
    readonly callback: () => void
    timeout: NodeJS.Timeout
  }
  let leaptMs = 0
  const timers = new Set<Timer>()
  const elapsedMs = () => performance.now() + leaptMs
  const set = (timer: Omit<Timer, 'timeout'>) =>
    setTimeout(timer.callback, Math.max(0, timer.dueMs - elapsedMs()))
  const rightMs = () => Date.now() + leaptMs
  const clock: LeapingClock = {
    aheadMs: 0,
    rightMs,
    nowMs: () => rightMs() + clock.aheadMs,
    elapsedMs,
    startTimer(delayMs, callback) {
      const call = () => {
        timers.delete(timer)
        callback()
      }
      const made = { dueMs: elapsedMs() + delayMs, callback: call }
      const timer: Timer = { ...made, timeout: set(made) }
      timers.add(timer)
      return () => {
        timers.delete(timer)
        clearTimeout(timer.timeout)
      }
    },
    leap(ms) {
      leaptMs += ms
      for (const timer of timers) {
        clearTimeout(timer.timeout)
        timer.timeout = set(timer)
      }
    },
  }
  return clock
}

export type ResponseRewriter = (truth: ResponseBody) => ResponseBody

/**
 * Wraps a node's network so that `twist` can falsify its responses.
 * @param note Called with the requester's sender tag and each response.
 */
function twisted(
  network: MemoryNetwork,
  twist: ResponseRewriter,
  note: (asker: string, body: ResponseBody) => void,
): MemoryNetwork {
  return {
    open: async (...given) => {
      const carrier = await network.open(...given)
      const reply = carrier.reply.bind(carrier)
      return Object.assign(carrier, {
        reply(...[tag, bytes, ...more]: Parameters<typeof reply>) {
          const { requestId, body } = decodeResponse(bytes)
          note(tag, body)
          return reply(tag, encodeResponse({ requestId, body: twist(body) }), ...more)
        },
      })
    },
    interrupt: () => network.interrupt(),
    restore: () => network.restore(),
    get counts() {
      return network.counts
    },
  }
}

export interface Voter {
  readonly rookery: Rookery
  readonly events: RookeryEvent[]
  readonly place: HomeStorage
}

export interface VotersOptions {
  /** Functions that falsify the responses of some members, by member index. */
  readonly twists?: Readonly<Record<number, ResponseRewriter>>
  /** How long a client waits for an unresponsive member. */
  readonly nodeShareMs?: number
}

/**
 * Starts four members, and returns functions that open voters. The returned `answered` lists, for each Nym client that
 * got a certain kind of response from a member, all responses of that member to it.
 */
export async function votersWorld(
  t: { teardown(run: () => unknown): void },
  { twists = {}, nodeShareMs = 60_000 }: VotersOptions = {},
) {
  const clock = leapingClock()
  const several = foundTestNodeCluster(t, 4, clock.rightMs)
  const { network, directories } = several
  const responses = new Map<string, ResponseBody[]>()
  const start = (member: number): Promise<RunningNode> => {
    const own = twisted(network, twists[member] ?? ((truth) => truth), (asker, body) => {
      const place = `${member} ${asker}`
      responses.set(place, [...(responses.get(place) ?? []), body])
    })
    return several.start(directories[member] ?? '', { network: own })
  }
  const nodes: RunningNode[] = []
  for (const member of directories.keys()) nodes.push(await start(member))
  await untilAllKnowEachOther(nodes)
  const [{ invite }] = nodes as [RunningNode]

  /**
   * Opens a voter.
   * @param place A new storage by default, or that of an earlier run.
   */
  async function open(place: HomeStorage = createInMemoryStorage()): Promise<Voter> {
    const { keys, memory } = place
    const events: RookeryEvent[] = []
    const listeners = createListeners((event) => events.push(event))
    const client = await connect({
      invite,
      openCarrier: (carrier) => network.open(carrier),
      openSeparateCarrier: (carrier) => network.open(carrier),
      keys,
      memory,
      clock,
      patience: fastRetransmission,
      // All members share one process, so busy ones answer slowly.
      nodeShareMs,
      onEvent: listeners.tell,
    })
    while ((await memory.loadNodes()).length < directories.length) {
      await client.nodes()
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
    const rookery = await createRookery({
      place: { ...place, close: () => {} },
      client,
      federationId: client.federationId,
      options: { receiptDelayMs: 0 },
      listeners,
    })
    t.teardown(() => rookery.close())
    return { rookery, events, place }
  }

  async function enter(name: string, place?: HomeStorage): Promise<Voter> {
    const voter = await open(place)
    await voter.rookery.register(name)
    return voter
  }
  const answered = (kind: ResponseBody['kind']) =>
    [...responses.values()].filter((bodies) => bodies.some((body) => body.kind === kind))
  return { clock, nodes, start, open, enter, answered }
}

/**
 * Waits until the voter's own ballot has reached `state`.
 * @param clock If given, it jumps to the time at which the ballot is due.
 */
export async function waitForBallotState(
  { rookery }: Pick<Voter, 'rookery'>,
  link: string,
  state: OwnBallot['state'],
  clock?: LeapingClock,
): Promise<OwnBallot> {
  const endMs = Date.now() + 60_000
  for (;;) {
    const own = (await pollOf({ rookery }, link))?.own
    if (own?.state === state) return own
    if (Date.now() > endMs) throw new Error(`Not ${state} in time, but ${JSON.stringify(own)}`)
    if (clock !== undefined && own?.state === 'waiting') {
      const leftMs = own.leavesAtMs - clock.nowMs()
      // The clocks of the nodes may be some minutes behind.
      clock.leap(leftMs > 0 ? leftMs : 60_000)
    }
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}

export async function pollOf(
  { rookery }: Pick<Voter, 'rookery'>,
  link: string,
): Promise<Poll | undefined> {
  return (await rookery.polls.list()).find((one) => one.link === link)
}
