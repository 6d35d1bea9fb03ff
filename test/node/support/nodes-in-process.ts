/** Helpers that run several nodes of one federation in this process, each with its own data directory. */
import { join } from 'node:path'
import { createMemoryNetwork, type MemoryNetwork } from '../../../client/mixnet/memory-carrier.js'
import type { ListenAddress } from '../../../client/platform/files/listen-address.js'
import type { HttpConfig } from '../../../node/http/config.js'
import {
  type FoundingResult,
  foundFederationIfMissing,
} from '../../../node/membership/found-locally.js'
import { buildInitialPolicy } from '../../../node/membership/new-data-directory.js'
import type { NodeSettings } from '../../../node/settings.js'
import { type NodeOptions, type RunningNode, startNode } from '../../../node/start-node.js'
import { createMemoryOverlay, type MemoryOverlay } from '../../../tools/year/memory-overlay.js'
import { type CleanUp, temporaryDirectory } from './directory.js'
import { memoryIdentity, nodeOptions } from './node.js'

export const freePolicy = buildInitialPolicy({ admissionBits: 0, quarantineMs: 0 })

/** Timings for a federation in one process, where no message is lost and little needs resending. */
export const inProcessTimings: Partial<NodeSettings> = {
  pendingMs: 60_000,
  deciding: {
    timeouts: { firstMs: 1_000, growthMs: 500 },
    resendMs: 200,
    reconcileMs: 300,
    firstQuorumMs: 50,
    queueMax: 4_096,
    slotsMax: 16_384,
  },
}

interface StartOptions {
  readonly faultInjection?: boolean
  /** Delays the node's connection to the mixnet until this promise resolves. */
  readonly until?: Promise<void>
  /** A separate mixnet for this node, so that it can fail without affecting the others. */
  readonly network?: MemoryNetwork
  readonly http?: HttpConfig
  readonly nymApi?: ListenAddress
  readonly push?: NodeOptions['push']
  readonly settings?: Partial<NodeSettings>
  readonly elapsedMs?: () => number
}

export interface TestNodeCluster {
  readonly root: string
  readonly directories: readonly string[]
  readonly founded: FoundingResult
  readonly wire: MemoryOverlay
  /** The mixnet on which clients reach the nodes. */
  readonly network: MemoryNetwork
  start(directory: string, options?: StartOptions): Promise<RunningNode>
}

/** Founds a federation of n members. */
export function foundTestNodeCluster(
  t: CleanUp,
  members: number,
  clock: () => number = Date.now,
): TestNodeCluster {
  const root = temporaryDirectory(t)
  const directories = Array.from({ length: members }, (_, i) => join(root, `n${i}`))
  const addresses = directories.map((_, i) => [`/ip4/127.0.0.1/tcp/${7_001 + i}`])
  const founded = foundFederationIfMissing({ directories, addresses, policy: freePolicy })
  const wire = createMemoryOverlay()
  const network = createMemoryNetwork()
  return {
    root,
    directories,
    founded,
    wire,
    network,
    async start(directory, chosen = {}) {
      const settings = { ...inProcessTimings, ...chosen.settings }
      const options = {
        network: chosen.network ?? network,
        identity: memoryIdentity(),
        settings,
        clock,
        http: chosen.http,
        nymApi: chosen.nymApi,
        push: chosen.push,
        ...(chosen.elapsedMs && { elapsedMs: chosen.elapsedMs }),
      }
      const { faultInjection = false } = chosen
      const overlay = { open: wire.open, listen: [`/ip4/127.0.0.1/tcp/1`], faultInjection }
      const made = nodeOptions(directory, options)
      const openCarrier: typeof made.openCarrier = async (...given) => {
        await chosen.until
        return made.openCarrier(...given)
      }
      const node = await startNode({ ...made, openCarrier, overlay })
      t.teardown(() => node.close())
      return node
    },
  }
}
