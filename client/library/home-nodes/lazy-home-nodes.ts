/** Loads `rookery.homeNodes` on first use, because few visits to a page list or change the home nodes. */
import type { HomeStorage } from '../homes/storage-location.js'
import type { HomeNodes } from '../interface/home-nodes.js'
import type { ActiveName } from '../messenger/active-name.js'

export function createLazyHomeNodesApi(activeName: ActiveName, storage: HomeStorage): HomeNodes {
  const load = async () => (await import('./home-nodes.js')).createHomeNodesApi(activeName, storage)
  return {
    list: async (options) => (await load()).list(options),
    add: async (options) => (await load()).add(options),
    remove: async (node, options) => (await load()).remove(node, options),
    move: async (from, options) => (await load()).move(from, options),
  }
}
