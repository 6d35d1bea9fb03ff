/**
 * Builds a client's context, which assigns requests to lanes: the main lane for our first name, one lane for each
 * further name of ours, and short-lived lanes for other users' names.
 */
import type { Context, FreshClient } from './context.js'
import { createOnlineNames } from './names/online-names.js'
import { isOwnName } from './names/own-keys.js'
import type { Federation } from './nodes/federation.js'
import type { Exchange, ExchangeOptions } from './requests/exchange.js'
import {
  createUnaskedMessages,
  subscriptionsTo,
  type UnaskedMessages,
} from './requests/pushed-messages.js'
import { SeparateClients } from './requests/separate-clients.js'
import type { Deadline } from './waiting.js'

/**
 * Opens an additional lane.
 * @throws ClientError `unreachable`, `aborted`
 */
export type OpenAnother = (
  listeners: Pick<ExchangeOptions, 'onUnasked' | 'onForeign'>,
  deadline: Deadline,
) => Promise<Exchange>

export interface ContextParts
  extends Pick<Context, 'federation' | 'keys' | 'memory' | 'clock' | 'random' | 'tell' | 'closed'> {
  /** The exchange of the main lane. `unasked` has the listeners for its unsolicited messages. */
  readonly exchange: Exchange
  readonly unasked: UnaskedMessages
  /** Opens an additional lane. Undefined if the transport has only one. */
  readonly openAnother: OpenAnother | undefined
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
interface SeparateClient {
  readonly federation: Federation
  close(): Promise<void>
}

export function createContext(parts: ContextParts): OpenContext {
  const { federation, keys, memory, clock, random, tell, closed, exchange, openAnother } = parts
  const separate: SeparateClients<SeparateClient> | undefined =
    openAnother &&
    new SeparateClients({
      clock,
      async open() {
        const own = await openAnother({ onUnasked: () => {}, onForeign: () => {} }, parts.until())
        return { federation: federation.askedBy(own), close: () => own.close() }
      },
    })
  const further = new Set<Exchange>()
  const fresh = new Set<FreshClient>()
  const context: Context = {
    federation,
    keys,
    memory,
    clock,
    random,
    tell,
    async about(name, deadline, work) {
      if (await isOwnName(context, name)) return work(context)
      return context.apart(name, deadline, work)
    },
    async apart(name, deadline, work) {
      if (separate === undefined) return work(context)
      return separate.use(name, deadline, (client) =>
        work(contextAbout(name, context, client.federation)),
      )
    },
    canBeApart: openAnother !== undefined,
    async openFresh(deadline) {
      if (openAnother === undefined) return { federation, close: async () => {} }
      const own = await openAnother({ onUnasked: () => {}, onForeign: () => {} }, deadline)
      let closing: Promise<void> | undefined
      const client: FreshClient = {
        federation: federation.askedBy(own),
        close() {
          closing ??= own.close().finally(() => fresh.delete(client))
          return closing
        },
      }
      fresh.add(client)
      // The client was closed while this lane was opening.
      if (closed.aborted) await client.close()
      return client
    },
    onlineAs: createOnlineNames({
      first: () => context,
      openFurther:
        openAnother &&
        (async (name, deadline) => {
          const unasked = createUnaskedMessages()
          const own = await openAnother(unasked, deadline)
          further.add(own)
          return {
            context: contextOnline(name, context, own, unasked),
            async leave() {
              further.delete(own)
              await own.close()
            },
          }
        }),
    }),
    get address() {
      return exchange.address
    },
    ...subscriptionsTo(parts.unasked),
    sendForeign: (address, bytes) => exchange.sendForeign(address, bytes),
    closed,
  }
  return {
    context,
    async close() {
      const others = [...further, ...fresh]
      await Promise.all([separate?.close(), ...others.map((one) => one.close())])
    },
  }
}

function contextAbout(name: string, context: Context, federation: Federation): Context {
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
function contextOnline(
  name: string,
  context: Context,
  own: Exchange,
  unasked: UnaskedMessages,
): Context {
  const online: Context = {
    ...contextAbout(name, context, context.federation.askedBy(own)),
    ...subscriptionsTo(unasked),
    about: (other, deadline, work) =>
      other === name ? work(online) : context.about(other, deadline, work),
    apart: context.apart,
    get address() {
      return own.address
    },
    sendForeign: (address, bytes) => own.sendForeign(address, bytes),
  }
  return online
}
