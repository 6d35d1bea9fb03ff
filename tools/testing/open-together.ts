/** Users for fast tests: real messengers and a real node in this process, on an in-memory mixnet. */
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import type { Rookery } from '../../client/library/rookery.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { HomeKeys } from '../../client/store/portable-home.js'
import { nodeP256Signer, nodeSignatures } from '../../node/keys/signatures.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { ClusterError } from '../cluster/cluster-error.js'
import { startMemoryNode } from './memory-node.js'

/**
 * Opens and registers the users. The node stops when the last of them is closed.
 * @returns the users, by name
 */
export async function openRegisteredUsers(
  names: readonly string[],
  receiptDelayMs: number,
): Promise<ReadonlyMap<string, Rookery>> {
  const network = createMemoryNetwork({ startTurn: setImmediate })
  const { node, close } = await startMemoryNode((events) => network.open(events))
  const invite = parseInvite(node.invite)
  const ways = {
    openCarrier: (events: Parameters<typeof network.open>[0]) => network.open(events),
    openSeparateCarrier: (events: Parameters<typeof network.open>[0]) => network.open(events),
  }
  let open = names.length
  const place = (): HomeStorage => {
    const { keys, ...kept } = createInMemoryStorage()
    const release = async () => {
      open -= 1
      if (open === 0) await close()
    }
    return { ...kept, keys: withNativeSigning(keys), close: release }
  }
  const opening = names.map(async (name) => {
    const parts = { place: place(), invite, ways, signatures: nodeSignatures, settings: {} }
    const rookery = await openInPlace({ ...parts, options: { receiptDelayMs } })
    return [name, rookery] as const
  })
  const opened = new Map(await Promise.all(opening))
  try {
    await Promise.all(
      [...opened].map(([name, rookery]) => registerAndAssertReachable(rookery, name)),
    )
    return opened
  } catch (error) {
    await Promise.all([...opened.values()].map((one) => one.close()))
    throw error
  }
}

async function registerAndAssertReachable(rookery: Rookery, name: string): Promise<void> {
  const { homes } = await rookery.register(name)
  const unready = homes.find(({ isSupplied }) => isSupplied !== true)
  if (unready === undefined) return
  throw new ClusterError(`'${name}' cannot be written to: ${unready.reason ?? unready.state}`)
}

/** Makes the keys sign with OpenSSL, because signing in plain JavaScript would take most of a short test's time. */
function withNativeSigning(keys: HomeKeys): HomeKeys {
  const signer = async (publicKey: Uint8Array) => {
    const key = await keys.privateKey(publicKey)
    return key && nodeP256Signer(key)
  }
  return {
    ...keys,
    signer,
    async create(label) {
      const made = await keys.create(label)
      return (await signer(made.publicKey)) ?? made
    },
  }
}
