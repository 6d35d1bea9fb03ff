import type { GatewayStore, StoreLimits } from '../gateway/gateway-store.js'
import type { Clock } from '../network/counters.js'
import { createClientTable } from './client-table.js'
import { createQueueIndex } from './queue-index.js'

/** Creates an in-memory gateway store, which is lost when the process ends. */
export function createMemoryStore(limits: StoreLimits, clock: Clock): GatewayStore {
  const clients = createClientTable(limits.clientsMax)
  const index = createQueueIndex<Buffer>(limits)
  let sequence = 0

  const forget = (client: string): void => {
    clients.delete(client)
    index.removeThrough(client, sequence)
  }

  return {
    registration: clients.get,
    clients: clients.clients,
    clientCount: clients.size,
    async register(client, key, mayForget) {
      const evicted = clients.findClientToEvict(client, mayForget)
      if (evicted !== undefined) forget(evicted)
      clients.setKey(client, key)
    },
    async setAuthenticated(client, timestampSeconds) {
      clients.setAuthenticated(client, timestampSeconds)
    },
    setBandwidth: clients.setBandwidth,
    forget,
    async forgetAll() {
      for (const client of [...clients.clients(), ...index.clients()]) forget(client)
    },
    enqueue(client, message, durable) {
      if (!index.fits(client, message.length)) return false
      // Copy the message, because it is a view that would keep its whole packet in memory.
      const body = Buffer.from(message)
      index.add(client, { sequence: ++sequence, atMs: clock(), length: body.length, body })
      durable()
      return true
    },
    peek: (client, max) =>
      index.oldest(client, max).map((e) => ({ sequence: e.sequence, message: e.body })),
    removeThrough(client, through) {
      index.removeThrough(client, through)
    },
    totals: index.totals,
    expire: () => index.expire(clock() - limits.messageAgeMsMax),
    async close() {},
  }
}
