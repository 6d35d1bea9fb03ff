/**
 * Builds a client's context, which assigns requests to lanes: the main lane for our first name, one lane for each
 * further name of ours, and short-lived lanes for other users' names.
 */
import type { Context, DedicatedLane } from './context.js'
import type { Deadline } from './deadlines.js'
import { createOnlineNames } from './names/online-names.js'
import { isOwnName } from './names/own-keys.js'
import { RecentClaims } from './names/recent-claims.js'
import type { Federation } from './nodes/federation.js'
import type { ExchangeOptions, RequestExchange } from './requests/exchange.js'
import { LanePool } from './requests/lane-pool.js'
import {
  createPushListeners,
  createPushSubscribers,
  type PushListeners,
} from './requests/pushed-messages.js'

/**
 * Opens an additional lane.
 * @throws ClientError `unreachable`, `aborted`
 */
export type OpenLane = (
  listeners: Pick<ExchangeOptions, 'onUnasked' | 'onForeign'>,
  deadline: Deadline,
) => Promise<RequestExchange>

export interface ContextDeps
  extends Pick<
    Context,
    | 'federation'
    | 'keys'
    | 'memory'
    | 'clock'
    | 'random'
    | 'tell'
    | 'closed'
    | 'suspensions'
    | 'freshness'
    | 'assurance'
  > {
  /** The exchange of the main lane. `unasked` has the listeners for its unsolicited messages. */
  readonly exchange: RequestExchange
  readonly unasked: PushListeners
  /** Opens an additional lane. Undefined if the transport has only one. */
  readonly openAnother: OpenLane | undefined
  /**
   * Returns a new default deadline. Several calls may wait for one lane to open, so no single call's deadline applies.
   */
  readonly until: () => Deadline
}

export interface OpenContext {
  readonly context: Context
  /** Closes all lanes except the main lane. */
  close(): Promise<void>
}

/** A lane that is used only for requests about one name. */
interface NameLane {
  readonly federation: Federation
  close(): Promise<void>
}

export function createContext(deps: ContextDeps): OpenContext {
  const { federation, keys, memory, clock, random, tell, closed, exchange, openAnother } = deps
  const separate: LanePool<NameLane> | undefined =
    openAnother &&
    new LanePool({
      clock,
      async open() {
        const laneExchange = await openAnother(
          { onUnasked: () => {}, onForeign: () => {} },
          deps.until(),
        )
        return {
          federation: federation.copyForLane(laneExchange),
          close: () => laneExchange.close(),
        }
      },
    })
  const onlineLanes = new Set<RequestExchange>()
  const dedicatedLanes = new Set<DedicatedLane>()
  const context: Context = {
    federation,
    keys,
    memory,
    clock,
    random,
    tell,
    recentClaims: new RecentClaims(clock),
    suspensions: deps.suspensions,
    freshness: deps.freshness,
    assurance: deps.assurance,
    async about(name, deadline, work) {
      if (await isOwnName(context, name)) return work(context)
      return context.apart(name, deadline, work)
    },
    async apart(name, deadline, work) {
      if (separate === undefined) return work(context)
      return separate.withLaneForName(name, deadline, (client) =>
        work(contextForName(name, context, client.federation)),
      )
    },
    pinReason: async (...given) =>
      (await import('./federation-recovery/pins.js')).pinReasonOf(...given),
    canBeApart: openAnother !== undefined,
    async openFresh(deadline) {
      if (openAnother === undefined) return { federation, close: async () => {} }
      const laneExchange = await openAnother({ onUnasked: () => {}, onForeign: () => {} }, deadline)
      let closing: Promise<void> | undefined
      const client: DedicatedLane = {
        federation: federation.copyForLane(laneExchange),
        close() {
          closing ??= laneExchange.close().finally(() => dedicatedLanes.delete(client))
          return closing
        },
      }
      dedicatedLanes.add(client)
      // The client was closed while this lane was opening.
      if (closed.aborted) await client.close()
      return client
    },
    onlineAs: createOnlineNames({
      first: () => context,
      openFurther:
        openAnother &&
        (async (name, deadline) => {
          const unasked = createPushListeners()
          // The main lane's listeners verify and store a certificate that is pushed for this name.
          unasked.unasked.add((body) => body.kind === 'decided' && deps.unasked.onUnasked(body))
          const laneExchange = await openAnother(unasked, deadline)
          onlineLanes.add(laneExchange)
          return {
            context: contextForOnlineName(name, context, laneExchange, unasked),
            async leave() {
              onlineLanes.delete(laneExchange)
              await laneExchange.close()
            },
          }
        }),
    }),
    get address() {
      return exchange.address
    },
    ...createPushSubscribers(deps.unasked),
    onReconnected: exchange.onReconnected,
    sendForeign: (address, bytes) => exchange.sendRawBytesOnce(address, bytes),
    closed,
  }
  return {
    context,
    async close() {
      const others = [...onlineLanes, ...dedicatedLanes]
      await Promise.all([separate?.close(), ...others.map((one) => one.close())])
    },
  }
}

function contextForName(name: string, context: Context, federation: Federation): Context {
  const separate: Context = {
    ...context,
    federation,
    about: (other, deadline, work) =>
      other === name ? work(separate) : context.about(other, deadline, work),
    apart: (other, deadline, work) =>
      other === name ? work(separate) : context.apart(other, deadline, work),
  }
  return separate
}

/** Returns the context of one of our names that logs in on its own lane. */
function contextForOnlineName(
  name: string,
  context: Context,
  laneExchange: RequestExchange,
  unasked: PushListeners,
): Context {
  const online: Context = {
    ...contextForName(name, context, context.federation.copyForLane(laneExchange)),
    ...createPushSubscribers(unasked),
    onReconnected: laneExchange.onReconnected,
    about: (other, deadline, work) =>
      other === name ? work(online) : context.about(other, deadline, work),
    apart: context.apart,
    get address() {
      return laneExchange.address
    },
    sendForeign: (address, bytes) => laneExchange.sendRawBytesOnce(address, bytes),
  }
  return online
}
