/**
 * A federation of four members that an older version has founded, and whose nodes can each run any version. The nodes
 * run in this process. They reach each other over TCP, and clients reach them through an in-memory mixnet.
 */
import { join } from 'node:path'
import process from 'node:process'
import type { Test } from 'tap'
import type * as connecting from '../../client/core/connect.js'
import type * as creating from '../../client/library/create-rookery.js'
import type * as places from '../../client/library/homes/storage-location.js'
import type { Rookery, RookeryOptions } from '../../client/library/index.js'
import type * as listening from '../../client/library/listeners.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { fetchNodeStatus, isNodeHealthy } from '../../tools/cluster/node-status.js'
import { temporaryFolder } from '../client/local-federation.js'
import { run } from '../package/install.js'
import { until } from '../support/until.js'
import { importFrom, type Version } from './earlier-version.js'
import { startMemoryMixnet } from './memory-mixnet.js'
import { runNodeCommand } from './node-command.js'

export interface FederationNode {
  readonly name: string
  /**
   * The node's data directory. Do not open the databases in it while an older version runs there: that version has its
   * own copy of SQLite, and file locks do not separate two copies in one process.
   */
  readonly directory: string
  /**
   * Starts the node, and resolves with an invite when it is ready.
   * @throws Error With the node's output, if it does not start.
   */
  start(version: Version): Promise<string>
  stop(): Promise<void>
}

export interface MixedFederation {
  readonly nodes: readonly [FederationNode, ...FederationNode[]]
  /** Returns the running node that has this key. */
  nodeWithKey(key: Uint8Array): Promise<FederationNode>
  /** Opens a client, in memory unless `options` names a data directory. It is closed at the end of the test. */
  open(version: Version, options?: RookeryOptions): Promise<Rookery>
  /** Opens a client that can vote, which a client behind a nym-client cannot. It is closed at the end of the test. */
  openVoter(version: Version): Promise<Rookery>
  /** Resolves when every node is healthy and all have the same names. */
  untilSynchronised(): Promise<void>
}

interface Member {
  readonly name: string
  readonly multiaddr: string
  readonly data: string
}

/** Calls must not time out on a busy machine while a node is being replaced. */
const timeoutMs = 240_000

export async function startFederation(t: Test, earlier: Version): Promise<MixedFederation> {
  const folder = temporaryFolder('rookery-mixed-')
  t.teardown(folder.remove)
  const { stdout } = await run(process.execPath, [
    join(earlier.folder, 'dist/tools/cluster/main.js'),
    ...['genesis', '--json', '--nodes', '4', '--admission-bits', '1'],
    ...['--data', join(folder.path, 'fed')],
  ])
  const { nodes: members } = JSON.parse(stdout) as { readonly nodes: readonly Member[] }
  const mixnet = startMemoryMixnet(t)
  const nodes = (await Promise.all(
    members.map(async (member) => controlNode(member, (await mixnet.addClient()).url)),
  )) as [FederationNode, ...FederationNode[]]
  t.teardown(() => Promise.all(nodes.map((node) => node.stop())))
  const untilSynchronised = () =>
    until(async () => {
      const statuses = await Promise.all(nodes.map(({ directory }) => fetchNodeStatus(directory)))
      const roots = new Set(statuses.map((status) => status?.namesRoot))
      return (
        roots.size === 1 && statuses.every((status) => isNodeHealthy({ state: 'running', status }))
      )
    })
  const [invite = ''] = await Promise.all(nodes.map((node) => node.start(earlier)))
  await untilSynchronised()

  const open = async ({ library }: Version, options: RookeryOptions = { memory: true }) => {
    const connection = { invite, mixnet: await mixnet.addClient(), timeoutMs }
    const rookery = await library.openRookery({ ...connection, ...options })
    t.teardown(() => rookery.close())
    return rookery
  }
  const openVoter = async (version: Version) => {
    const rookery = await openOnNetwork(version, mixnet.network, invite)
    t.teardown(() => rookery.close())
    return rookery
  }
  const nodeWithKey = async (key: Uint8Array) => {
    for (const node of nodes) {
      if ((await fetchNodeStatus(node.directory))?.nodeKey === bytesToHex(key)) return node
    }
    throw new Error('No running node has this key.')
  }
  return { nodes, nodeWithKey, open, openVoter, untilSynchronised }
}

async function openOnNetwork(
  version: Version,
  network: MemoryNetwork,
  invite: string,
): Promise<Rookery> {
  const [{ connect }, { createRookery }, { createInMemoryStorage }, { createListeners }] =
    await Promise.all([
      importFrom<typeof connecting>(version, 'client/core/connect.js'),
      importFrom<typeof creating>(version, 'client/library/create-rookery.js'),
      importFrom<typeof places>(version, 'client/library/homes/storage-location.js'),
      importFrom<typeof listening>(version, 'client/library/listeners.js'),
    ])
  const place = createInMemoryStorage()
  const client = await connect({
    invite,
    openCarrier: (carrier) => network.open(carrier),
    openSeparateCarrier: (carrier) => network.open(carrier),
    keys: place.keys,
    memory: place.memory,
    nodeShareMs: timeoutMs / 4,
  })
  const { federationId } = client
  const listeners = createListeners(() => {})
  return createRookery({ place, client, federationId, options: { timeoutMs }, listeners })
}

function controlNode(
  { name, multiaddr, data: directory }: Member,
  nymClientUrl: string,
): FederationNode {
  const args = [
    ...['start', '--json', '--data', directory, '--listen', multiaddr],
    ...['--mixnet', 'nym-client', '--nym-client', nymClientUrl],
  ]
  let stop = async () => {}
  async function start(version: Version): Promise<string> {
    let requestStop = (_signal: string) => {}
    const stopRequested = new Promise<string>((resolve) => {
      requestStop = resolve
    })
    let invite: string | undefined
    const onOutput = (line: string) => {
      invite = JSON.parse(line).invite
    }
    let hasEnded = false
    const ended = runNodeCommand(version, args, { stopRequested, onOutput }).finally(() => {
      hasEnded = true
    })
    stop = async () => {
      requestStop('SIGTERM')
      await ended
    }
    await until(() => hasEnded || invite !== undefined)
    if (invite === undefined) throw new Error(`${name} did not start: ${(await ended).stderr}`)
    return invite
  }
  return { name, directory, start, stop: () => stop() }
}
