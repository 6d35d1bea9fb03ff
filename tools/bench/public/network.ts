/** Starts a mixnet with the public network's delay and loss, and four nodes of the current build on it. */
import { join } from 'node:path'
import { defaultPolicy } from '../../../node/membership/default-policy.js'
import { foundFederationIfMissing } from '../../../node/membership/found-locally.js'
import { formatInvite, parseInvite } from '../../../proto/invites/invite.js'
import { type ChildProgram, startProgramUntilReady } from '../../cluster/child-program.js'
import { findFreePorts } from '../../cluster/free-ports.js'
import { fetchNodeStatus, isNodeHealthy } from '../../cluster/node-status.js'
import type { GatewayTraffic } from '../../localnet/gateway/traffic-meter.js'
import type { LocalnetCounters } from '../../localnet/index.js'
import { pollUntil } from '../cluster-processes.js'
import { startMixnetProcess } from '../mixnet-process.js'

export interface InstalledBuild {
  readonly name: string
  /** The folder that contains this version's `dist`. */
  readonly folder: string
}

/** Gateway indexes. The nodes and all unmeasured users share the first gateway, and each measured user has its own. */
export const gateways = { shared: 0, user: 1, balanced: 2, 'save-data': 3, maximum: 4 } as const

/** A new Nym client opens one connection to register with its gateway, and then the one that it keeps. */
export const connectionsMin = 2

const members = 4

export type Network = Awaited<ReturnType<typeof startMixnetAndNodes>>

export async function startMixnetAndNodes(folder: string) {
  const mixnet = await startMixnetProcess(
    '--like-public',
    '--gateways',
    `${Object.keys(gateways).length}`,
  )
  const { apiUrl } = mixnet
  const gateway = (index: number): string => mixnet.gateways[index]?.identity ?? ''
  const startNode = (
    data: string,
    args: readonly string[],
    version?: InstalledBuild,
  ): Promise<ChildProgram> =>
    startProgramUntilReady({
      program: 'rookery-node',
      ...(version && { entry: join(version.folder, 'dist/node/main.js') }),
      args: [
        ...['start', '--json', '--data', data, '--mixnet', 'nym', '--mixnet-api', apiUrl],
        ...['--gateway', gateway(gateways.shared), ...args],
      ],
      logFile: `${data}.log`,
      readyMsMax: 120_000,
    })
  const addresses = (await findFreePorts(members)).map((port) => [`/ip4/127.0.0.1/tcp/${port}`])
  const directories = addresses.map((_, i) => join(folder, `node-${i + 1}`))
  foundFederationIfMissing({
    directories,
    addresses,
    policy: { ...defaultPolicy, admissionBits: 0 },
  })
  const nodes = await Promise.all(
    directories.map((data, i) => startNode(data, ['--listen', `${addresses[i]}`])),
  )
  const statuses = () => Promise.all(directories.map(fetchNodeStatus))
  await pollUntil(
    async () => (await statuses()).every((status) => isNodeHealthy({ state: 'running', status })),
    { everyMs: 250 },
  )
  const { federationId } = parseInvite(String(nodes[0]?.ready.invite))
  let names = 0
  return {
    folder,
    apiUrl,
    invite: formatInvite({
      federationId,
      addresses: nodes.map(({ ready }) => String(ready.address)),
    }),
    gateway,
    startNode,
    newName: (): string => `user-${++names}`,
    async traffic(index: number): Promise<GatewayTraffic> {
      const counters = (await (
        await fetch(new URL('/counters', apiUrl))
      ).json()) as LocalnetCounters
      const traffic = counters.nodes.find(({ identity }) => identity === gateway(index))?.traffic
      if (traffic === undefined) throw new RangeError(`There is no gateway ${index}.`)
      return traffic
    },
    /** Returns the total number of requests that the nodes have received. */
    async requests(): Promise<number> {
      const counts = (await statuses()).map((status) => status?.requests as { requests: number })
      return counts.reduce((sum, { requests }) => sum + requests, 0)
    },
    async close(): Promise<void> {
      await Promise.all(nodes.map((node) => node.stop()))
      await mixnet.stop()
    },
  }
}
