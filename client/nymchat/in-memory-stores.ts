/** In-memory stores for the contacts and the seen messages of a nymCHAT client. They last as long as the process. */
import type { NymchatContacts, NymchatSeen } from './ports.js'

/** The most message ids that are kept to detect duplicates. */
const seenMax = 4_096

export function createInMemorySeen(): NymchatSeen {
  const seen = new Set<string>()
  return {
    has: async (id) => seen.has(id),
    async add(id) {
      if (seen.size >= seenMax)
        for (const oldest of [...seen].slice(0, seenMax / 2)) seen.delete(oldest)
      seen.add(id)
    },
  }
}

export function createInMemoryContacts(): NymchatContacts {
  const keys = new Map<string, Uint8Array>()
  const namesWithHistory = new Set<string>()
  const addresses = new Map<string, string>()
  return {
    keyOf: async (name) => keys.get(name),
    async pin(name, key) {
      if (!keys.has(name)) keys.set(name, key)
    },
    async replace(name, key) {
      keys.set(name, key)
      addresses.delete(name)
    },
    hasHistory: async (name) => namesWithHistory.has(name),
    async noteHistory(name) {
      namesWithHistory.add(name)
    },
    addressOf: async (name) => addresses.get(name),
    async noteAddress(name, address) {
      addresses.set(name, address)
    },
  }
}
