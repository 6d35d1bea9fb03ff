/**
 * Measures lookups with and without proofs through the mixnet, at one node of a federation of four. The node and the
 * clients are the real ones. Two further members only vote and sign checkpoints, and the fourth is off.
 */

import { join } from 'node:path'
import { type Client, connect } from '../../../client/core/connect.js'
import type { Memory } from '../../../client/core/ports.js'
import { createInMemoryStore } from '../../../client/core/store-in-memory.js'
import { openNymWasmTransport } from '../../../client/mixnet/nym-wasm-transport.js'
import { defaultCheckpointSettings } from '../../../cluster/checkpoints/settings.js'
import { nodeSignatures } from '../../../node/keys/signatures.js'
import { countReplyPackets } from '../../../proto/requests/reply-packets.js'
import {
  checkpointsVersion,
  decodeRequest,
  encodeRequest,
} from '../../../proto/requests/requests.js'
import { startLocalNode } from '../../cluster/local-node.js'
import { withSend } from '../../start/node-client.js'
import { type ClusterProcesses, pollUntil } from '../cluster-processes.js'
import { createResultRow, type Row, runAndTimeConcurrentJobs } from '../measure.js'
import { startMixnetProcess } from '../mixnet-process.js'
import { beginNextEpoch } from '../next-epoch.js'

/** Real names that are added to the synthetic ones, whose certificates no client would accept. */
const realNames = 128
/** Members sign the votes of a burst in one batch, which makes certificates larger, and can cost a second reply packet. */
const nameGroups = [
  { prefix: 'single-', width: 1, what: 'registered singly' },
  { prefix: 'burst-', width: realNames, what: 'registered in a burst' },
] as const
const rounds = ['without', 'with', 'with', 'without', 'with', 'without', 'without', 'with'] as const
const lookupsPerRound = 200
/** As in the section `service`, two clients have eight lookups under way, and put concurrent ones into one request. */
const clientsOfEachKind = 2
const concurrency = 8

type Kind = (typeof rounds)[number]

/** The clients of one kind, and what they have sent and received. */
interface Side {
  readonly kind: Kind
  readonly clients: Client[]
  requests: number
  /** The size of each response, in reply packets. */
  packets: number[]
}

export interface LookupTargets {
  /** The number of names in the members' stores. */
  readonly names: number
  readonly ratioMin: number
  /** Whether the names are from a closed epoch, so that an answer also proves their inclusion. */
  readonly isClosed?: boolean
}

export async function measureLookups(
  cluster: ClusterProcesses,
  targets: LookupTargets,
): Promise<Row[]> {
  const closers: (() => Promise<void> | void)[] = []
  try {
    await registerRealNames(cluster)
    if (targets.isClosed) await beginNextEpoch(cluster)
    const { apiUrl, invite } = await startFederation(cluster, closers)
    const sides: Record<Kind, Side> = {
      with: { kind: 'with', clients: [], requests: 0, packets: [] },
      without: { kind: 'without', clients: [], requests: 0, packets: [] },
    }
    // Only one member is on the mixnet, so a client without proofs would find no witnesses for a name of a closed epoch.
    // It uses the certificates that the others have stored.
    const { loadCertificate, saveCertificate } = createInMemoryStore()
    for (const side of Object.values(sides)) {
      for (let i = 0; i < clientsOfEachKind; i++) {
        const client = await openClient(invite, apiUrl, side, {
          ...createInMemoryStore(),
          loadCertificate,
          saveCertificate,
        })
        closers.push(() => client.close())
        side.clients.push(client)
      }
    }
    await pollUntil(
      async () =>
        (await sides.with.clients[0]?.lookup('single-0').catch(() => undefined))?.proof !==
        undefined,
    )
    const rows: Row[] = []
    for (const group of nameGroups) rows.push(...(await measureGroup(sides, group, targets)))
    return rows
  } finally {
    for (const close of closers.reverse()) await close()
  }
}

async function measureGroup(
  sides: Record<Kind, Side>,
  group: (typeof nameGroups)[number],
  { names, ratioMin, isClosed }: LookupTargets,
): Promise<Row[]> {
  const { prefix } = group
  for (const side of Object.values(sides)) await lookUp(side, prefix, realNames, concurrency)
  const alone = await lookUp(sides.with, prefix, realNames, 1)
  const aloneWithout = await lookUp(sides.without, prefix, realNames, 1)
  const seconds = { with: 0, without: 0 }
  for (const kind of rounds)
    seconds[kind] += (await lookUp(sides[kind], prefix, lookupsPerRound, concurrency)).seconds
  const count = (lookupsPerRound * rounds.length) / 2
  const what = `Proven lookups of names ${group.what}${isClosed ? ' in a closed epoch' : ''}, among ${names.toLocaleString('en-US')}`
  const compared = (figure: keyof typeof alone) => ({
    beside: { what: 'without checkpoints', value: aloneWithout[figure] },
  })
  return [
    createResultRow(what, count / seconds.with, 'per s', {
      beside: { what: 'without checkpoints', value: count / seconds.without },
      target: { of: 'ratio', atLeast: ratioMin },
    }),
    createResultRow('  one at a time', alone.perSecond, 'per s', compared('perSecond')),
    createResultRow('  requests for one', alone.requests, 'requests', {
      ...compared('requests'),
      target: { of: 'value', atMost: 1 },
    }),
    createResultRow('  reply packets, mean', alone.packets, 'packets', compared('packets')),
    createResultRow('  reply packets, most', alone.packetsMax, 'packets', {
      ...compared('packetsMax'),
      target: { of: 'value', atMost: 2 },
    }),
  ]
}

async function registerRealNames(cluster: ClusterProcesses): Promise<void> {
  const members = await Promise.all([cluster.start(0), cluster.start(1), cluster.start(2)])
  for (const { prefix, width } of nameGroups) {
    await members[0].ask('prepare', { prefix, count: realNames, owners: 1 })
    await members[0].ask('submit', { prefix, count: realNames, from: 0, width })
  }
  for (const member of members) await member.stop()
}

/** Starts the mixnet and three members. */
async function startFederation(cluster: ClusterProcesses, closers: (() => Promise<void> | void)[]) {
  const [[dataDirectory = ''], [listen = '']] = [cluster.directories, cluster.addresses]
  const mixnet = await startMixnetProcess('--mean-delay-ms', '0')
  closers.push(() => mixnet.stop())
  const others = await Promise.all([cluster.start(1), cluster.start(2)])
  for (const other of others) {
    closers.push(() => other.stop())
    await other.ask('checkpoints', { settings: defaultCheckpointSettings })
  }
  const { apiUrl } = mixnet
  const logFile = join(dataDirectory, '..', 'node.log')
  const node = await startLocalNode({ dataDirectory, apiUrl, logFile, args: ['--listen', listen] })
  closers.push(() => node.child.stop())
  return { apiUrl, invite: node.invite }
}

/** A client without checkpoints does not offer their version in its Hello, and so treats the node as an older one. */
function openClient(invite: string, apiUrl: string, side: Side, memory: Memory): Promise<Client> {
  return connect({
    invite,
    memory,
    signatures: nodeSignatures,
    async openCarrier(events) {
      const carrier = await openNymWasmTransport(
        { apiUrl, coverTraffic: false, averageHopDelayMs: 0 },
        {
          ...events,
          onFrame(frame) {
            side.packets.push(countReplyPackets(frame.bytes.length))
            events.onFrame(frame)
          },
        },
      )
      return withSend(carrier, (address, bytes, replySurbs) => {
        const { id, body } = decodeRequest(bytes)
        side.requests += 1
        if (side.kind === 'with' || body.kind !== 'hello')
          return carrier.send(address, bytes, replySurbs)
        const versions = body.versions.filter((version) => version < checkpointsVersion)
        return carrier.send(address, encodeRequest({ id, body: { ...body, versions } }), replySurbs)
      })
    },
  })
}

/** Looks up the real names in turn. `requests` and `packets` are those of an average lookup. */
async function lookUp(side: Side, prefix: string, count: number, width: number) {
  side.requests = 0
  side.packets = []
  const { perSecond } = await runAndTimeConcurrentJobs(count, width, async (i) => {
    const found = await side.clients[i % side.clients.length]?.lookup(`${prefix}${i % realNames}`)
    if (found?.status !== 'held' || (found.proof !== undefined) !== (side.kind === 'with'))
      throw new Error(`A lookup ${side.kind} checkpoints has the wrong result`)
  })
  return {
    perSecond,
    seconds: count / perSecond,
    requests: side.requests / count,
    packets: side.packets.reduce((sum, one) => sum + one, 0) / count,
    packetsMax: Math.max(...side.packets),
  }
}
