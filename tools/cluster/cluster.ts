/** Runs a mixnet and the nodes of one federation on this machine, as child processes. */
import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { ExclusiveFileLock } from '../../client/platform/sqlite/file-lock.js'
import { ensureFolderForPrivateFiles } from '../../client/platform/system/private-paths.js'
import type { SiteServer } from '../../client/web/serve-site.js'
import type { TransportName } from '../../node/mixnet/node-transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { inviteAddressesMax } from '../../proto/limits.js'
import { type ChildProgram, startProgramUntilReady } from './child-program.js'
import { ClusterError, exitCodes } from './cluster-error.js'
import {
  assertLoopbackOnly,
  assertValidLayout,
  type ClusterLayout,
  type ClusterPaths,
  type ClusterPlan,
  clusterPaths,
  formatPathForShell,
  loadOrCreatePlan,
  type PlannedNode,
  portOf,
} from './cluster-plan.js'
import { type HandleRequest, listenOnControlSocket } from './control-server.js'
import { lockClusterDirectory, waitForPreviousCluster } from './directory-lock.js'
import { isPortFree, loadOrAllocatePort, loadOrAllocatePorts, reservePort } from './free-ports.js'
import {
  createMissingMirrors,
  type FoundingOptions,
  initialiseCluster,
  localAdmissionBits,
} from './initialise-cluster.js'
import { runRegistrationLoad } from './load.js'
import {
  cutOffFrom,
  formatGroups,
  type PartitionGroups,
  parsePartitionGroups,
  resolveNodeName,
} from './node-names.js'
import { fetchNodeStatus, type NodeOverview } from './node-status.js'
import { addNymNodes, setBlockedPeers } from './operator-requests.js'
import { type NodeVariant, SupervisedNode } from './supervised-node.js'

export interface ClusterOptions {
  readonly directory: string
  readonly wishes: ClusterLayout
  readonly founding: FoundingOptions
  readonly meanDelayMs: number
  /** The fraction of packets that each link of the mixnet loses, 0 to 1. A route has three links. */
  readonly loss?: number | undefined
  /** Gives the mixnet the public network's delay and loss. Nodes and the page then use their public defaults. */
  readonly likePublic?: boolean
  /** The seed for the mixnet's packet loss. Random if absent. */
  readonly seed?: string | undefined
  /**
   * A folder in which each node records everything that it receives, as NODE.jsonl. If undefined, nothing is recorded,
   * as in normal operation.
   */
  readonly recordsIn?: string | undefined
  /** The `--transport` of the nodes. */
  readonly transport?: TransportName | undefined
  /** If set, the last node cheats in polls: it runs tools/demo/dishonest-node.ts with these arguments. */
  readonly cheating?: readonly string[] | undefined
  /** Whether the first node has a dashboard. */
  readonly dashboard?: boolean
  /** Aborts a start that is in progress. */
  readonly signal: AbortSignal
  /** Called with a description of each event of a node, the mixnet or the cluster. */
  readonly onEvent: (source: string, text: string) => void
}

export interface RunningMixnet {
  readonly child: ChildProgram
  /** A nym-api URL that forwards to the first running node. Clients ask the nodes directly: see `Cluster.apiUrls`. */
  readonly apiUrl: string
  readonly countersUrl: string
  /** The `HOST:PORT` of every mix and gateway, at which it serves its self-description. */
  readonly nymNodes: readonly string[]
  /** The identity keys of the gateways. */
  readonly gateways: readonly string[]
}

/** The cluster's response to a `status` request. */
export interface ClusterOverview {
  readonly running: true
  /** Present while the cluster is shutting down. */
  readonly stopping?: true
  readonly pid: number
  readonly since: string
  readonly data: string
  readonly federationId: string | undefined
  readonly invite: string | undefined
  readonly mixnet: {
    /** The value of `--mixnet` for clients. They must also pass `apiUrls`. */
    readonly kind: 'nym' | 'local'
    readonly apiUrl: string
    /** The nym-api URL of each node. Every node serves nym-api for the mixnet. */
    readonly apiUrls: readonly string[]
    readonly countersUrl: string
    readonly pid: number
  }
  /** The URL of the chat page, if it is served. */
  readonly web?: string
  /** The URL of the dashboard, while its node is running. */
  readonly dashboard?: string
  /** The groups of nodes that cannot reach each other, or null if the network is not partitioned. */
  readonly partition: PartitionGroups | null
  readonly nodes: readonly NodeOverview[]
}

/** The node that serves a dashboard. One is enough, because it shows the whole federation. */
const dashboardNode = 'node-1'
const readyMsMax = 120_000
const pollIntervalMs = 100
/** The most nodes that start at once. More would only slow each other down. */
const startsAtOnceMax = 8

export class Cluster {
  readonly paths: ClusterPaths
  readonly mixnet: RunningMixnet
  readonly nodes: readonly SupervisedNode[]
  /**
   * Resolves when the cluster should shut down: with undefined after `down`, or with the reason if it cannot continue.
   */
  readonly over: Promise<string | undefined>
  readonly #options: ClusterOptions
  readonly #sinceMs = Date.now()
  #groups: PartitionGroups | undefined
  #end: (reason: string | undefined) => void = () => {}
  #stopping: Promise<void> | undefined
  #closeControl: () => Promise<void> = async () => {}
  #web: SiteServer | undefined

  /**
   * Locks the directory, creates what is missing in it, and starts the mixnet. The nodes are started by `startAll`.
   * @throws ClusterError, and the errors of creating the federation and starting the mixnet. Nothing is left running
   *   then.
   */
  static async open(options: ClusterOptions): Promise<Cluster> {
    const { directory, wishes, founding, signal } = options
    const paths = clusterPaths(directory)
    assertValidLayout(wishes)
    ensureFolderForPrivateFiles(directory)
    const lock = await lockClusterDirectory(paths, options)
    try {
      const plan = await loadOrCreatePlan(paths, wishes)
      assertLoopbackOnly(plan)
      await waitForPreviousCluster(paths, plan, options)
      mkdirSync(dirname(paths.log('node-1')), { recursive: true, mode: 0o700 })
      // The mixnet takes a moment to start, so the keys are generated in the meantime.
      const apiPorts = await reserveNodePorts(paths, plan)
      const starting = startMixnet(paths, options, [...apiPorts.values()].map(apiUrlAt))
      starting.catch(() => {})
      try {
        const wishes = { admissionBitsDefault: localAdmissionBits, ...founding }
        initialiseCluster(paths, plan, wishes)
        createMissingMirrors(paths, plan, founding)
      } catch (error) {
        await starting.then(({ child }) => child.stop()).catch(() => {})
        throw error
      }
      const mixnet = await starting
      const dashboardPort = options.dashboard ? await storedDashboardPortOrZero(paths) : undefined
      const ports = { dashboard: dashboardPort, nymApi: apiPorts }
      const cluster = new Cluster(options, paths, plan, mixnet, lock, ports)
      try {
        signal.throwIfAborted()
        cluster.#closeControl = await listenOnControlSocket(paths.controlSocket, cluster.#handle)
      } catch (error) {
        await mixnet.child.stop()
        throw error
      }
      return cluster
    } catch (error) {
      lock.release()
      throw error
    }
  }

  private constructor(
    options: ClusterOptions,
    paths: ClusterPaths,
    plan: ClusterPlan,
    mixnet: RunningMixnet,
    private readonly lock: ExclusiveFileLock,
    private readonly ports: {
      readonly dashboard: number | undefined
      readonly nymApi: ReadonlyMap<string, number>
    },
  ) {
    this.#options = options
    this.paths = paths
    this.mixnet = mixnet
    this.over = new Promise((resolve) => {
      this.#end = resolve
    })
    this.nodes = plan.nodes.map((node, i) => {
      return this.#createSupervisedNode(node, { isLast: i === plan.nodes.length - 1 })
    })
    mixnet.child.ended.then((how) => {
      if (this.#stopping !== undefined) return
      options.onEvent('mixnet', `ended by itself (${how})`)
      this.#end(
        `The mixnet ended by itself (${how}); see ${formatPathForShell(paths.log('mixnet'))}.`,
      )
    })
  }

  #createSupervisedNode(
    { name, role, multiaddr }: PlannedNode,
    { isLast }: { readonly isLast: boolean },
  ): SupervisedNode {
    const { meanDelayMs, likePublic, founding } = this.#options
    const { passphraseFile } = founding
    return new SupervisedNode({
      name,
      role,
      readyMsMax,
      variant: this.#programVariantForNode(name, { isLast }),
      args: () => [
        ...['start', '--json', '--data', this.paths.node(name)],
        ...['--mixnet', this.mixnetKind, '--mixnet-api', this.#apiUrlsFor(name).join()],
        ...['--serve-nym-api', String(this.ports.nymApi.get(name))],
        ...(likePublic ? [] : ['--mixnet-hop-delay-ms', String(meanDelayMs)]),
        ...(this.#options.transport ? ['--transport', this.#options.transport] : []),
        ...['--listen', multiaddr, '--fault-injection'],
        ...(this.ports.dashboard === undefined || name !== dashboardNode
          ? []
          : ['--http', `${this.ports.dashboard}`]),
        ...(passphraseFile === undefined ? [] : ['--passphrase-file', passphraseFile]),
      ],
      logFile: this.paths.log(name),
      onEvent: (text) => this.#options.onEvent(name, text),
    })
  }

  #programVariantForNode(
    name: string,
    { isLast }: { readonly isLast: boolean },
  ): NodeVariant | undefined {
    const { recordsIn, cheating } = this.#options
    if (cheating !== undefined && isLast) return { program: 'dishonest-node', args: cheating }
    if (recordsIn === undefined) return undefined
    return { program: 'watched-node', args: [join(recordsIn, `${name}.jsonl`)] }
  }

  /**
   * The value of `--mixnet`. `nym` reaches this mixnet only together with `apiUrls`; without them it means the public
   * network.
   */
  get mixnetKind(): 'nym' | 'local' {
    return this.#options.likePublic ? 'nym' : 'local'
  }

  /** The base URLs of nym-api, which every node serves for the mixnet. */
  get apiUrls(): readonly string[] {
    return this.nodes.map(({ name }) => this.#apiUrlOf(name))
  }

  #apiUrlOf(name: string): string {
    return apiUrlAt(this.ports.nymApi.get(name) ?? 0)
  }

  /** Returns the nym-api URLs for a node, with its own first. */
  #apiUrlsFor(name: string): readonly string[] {
    const own = this.#apiUrlOf(name)
    return [own, ...this.apiUrls.filter((url) => url !== own)]
  }

  get names(): readonly string[] {
    return this.nodes.map(({ name }) => name)
  }

  /**
   * Returns the node that `text` names, such as `node-2` or `2`.
   * @throws ClusterError if there is no such node
   */
  node(text: string): SupervisedNode {
    const name = resolveNodeName(text, this.names)
    const node = this.nodes.find((one) => one.name === name)
    if (node === undefined) throw new RangeError(`${name} is not supervised`)
    return node
  }

  /** The groups of the current partition, or undefined if there is none. */
  get groups(): PartitionGroups | undefined {
    return this.#groups
  }

  get running(): readonly SupervisedNode[] {
    return this.nodes.filter(({ state }) => state === 'running')
  }

  /** The URL of the dashboard, while its node is running. */
  get dashboard(): string | undefined {
    return this.running.find(({ name }) => name === dashboardNode)?.ready?.dashboard
  }

  /**
   * An invite with all nodes that have ever been ready, up to the number that an invite can hold. Undefined until the
   * first node is ready.
   */
  get invite(): string | undefined {
    const [first, ...others] = this.nodes.flatMap(({ ready }) => ready ?? [])
    if (first === undefined) return undefined
    const addresses = [first, ...others].map(({ address }) => address).slice(0, inviteAddressesMax)
    return formatInvite({ ...parseInvite(first.invite), addresses })
  }

  /**
   * Starts all nodes that are not running, a few at a time. A node that fails to start is reported through `onEvent`,
   * and does not keep the others from starting.
   */
  async startAll(): Promise<void> {
    const waiting = this.nodes.filter(({ pid }) => pid === undefined)
    const startSome = async (): Promise<void> => {
      for (let node = waiting.shift(); node !== undefined; node = waiting.shift()) {
        await this.#start(node).catch((error: unknown) => {
          if (!(error instanceof ClusterError) && !this.#options.signal.aborted) throw error
        })
      }
    }
    await Promise.all(Array.from({ length: startsAtOnceMax }, startSome))
    this.#options.signal.throwIfAborted()
  }

  /**
   * Serves the chat page with the current invite until the cluster closes.
   * @returns the page's URL, or undefined if no node has been ready yet or if `onProblem` was called with a reason
   */
  async serveChatPage(onProblem: (reason: string) => void): Promise<string | undefined> {
    const { paths, invite, apiUrls, mixnetKind } = this
    if (invite === undefined) return undefined
    // Loaded on demand, because many users of `Cluster` do not need the page.
    const { serveClusterWeb } = await import('./cluster-web.js')
    this.#web = await serveClusterWeb(paths, { invite, mixnetKind, apiUrls, tell: onProblem })
    return this.#web?.url
  }

  async #start(node: SupervisedNode): Promise<void> {
    this.#assertNotStopping()
    const starting = node.start(this.#options.signal)
    // A member must be given the nym-nodes. Otherwise it cannot connect to the mixnet, and never becomes ready.
    if (node.role === 'member') await this.#addNymNodes(node, starting)
    await starting
    // The node may have started during a partition, and the other nodes may not have known its key when that was
    // applied.
    if (this.#groups !== undefined) await this.#applyPartition()
  }

  /**
   * Adds the mixnet's nym-nodes at a member, retrying until that succeeds or the member's start is over. Every member
   * adds all of them, so that no nym-node is lost when a member leaves.
   */
  async #addNymNodes({ name }: SupervisedNode, starting: Promise<unknown>): Promise<void> {
    let isOver = false
    const over = starting.then(
      () => true,
      () => true,
    )
    while (!isOver) {
      const isAdded = await addNymNodes(this.paths.node(name), this.mixnet.nymNodes)
      if (isAdded) return
      isOver = await Promise.race([over, pause(pollIntervalMs, false)])
    }
  }

  async startNode(text: string): Promise<void> {
    await this.#start(this.node(text))
  }

  /** Partitions the network: nodes in different groups can no longer reach each other, in either direction. */
  async partition(texts: readonly string[]): Promise<PartitionGroups> {
    const groups = parsePartitionGroups(texts, this.names)
    this.#groups = groups
    await this.#applyPartition()
    this.#options.onEvent('network', `cut: ${formatGroups(groups)}`)
    return groups
  }

  async heal(): Promise<void> {
    if (this.#groups === undefined)
      throw new ClusterError('There is no partition.', exitCodes.usage)
    this.#groups = undefined
    await this.#applyPartition()
    this.#options.onEvent('network', 'connected again')
  }

  async #applyPartition(): Promise<void> {
    const keyOf = new Map(this.nodes.map(({ name, ready }) => [name, ready?.nodeKey]))
    await Promise.all(
      this.running.map(({ name }) => {
        const others = cutOffFrom(name, this.#groups).flatMap((other) => keyOf.get(other) ?? [])
        return setBlockedPeers(this.paths.node(name), others)
      }),
    )
  }

  async overview(): Promise<ClusterOverview> {
    const { apiUrl, countersUrl, child } = this.mixnet
    const { apiUrls } = this
    const nodes = await Promise.all(this.nodes.map((node) => this.#overviewOf(node)))
    const invite = this.invite
    const web = this.#web?.url
    const { dashboard } = this
    return {
      running: true,
      ...(this.#stopping !== undefined && { stopping: true }),
      pid: process.pid,
      since: new Date(this.#sinceMs).toISOString(),
      data: this.paths.directory,
      federationId: invite && bytesToHex(parseInvite(invite).federationId),
      invite,
      mixnet: { kind: this.mixnetKind, apiUrl, apiUrls, countersUrl, pid: child.pid },
      ...(web !== undefined && { web }),
      ...(dashboard !== undefined && { dashboard }),
      partition: this.#groups ?? null,
      nodes,
    }
  }

  async #overviewOf(node: SupervisedNode): Promise<NodeOverview> {
    const { name, role } = node
    const data = this.paths.node(name)
    const asked = node.state === 'running' || node.state === 'starting'
    const status = asked ? await fetchNodeStatus(data) : undefined
    const { text, atMs } = node.lastEvent
    return {
      name,
      role,
      state: node.state,
      pid: node.pid,
      event: text,
      eventAtMs: atMs,
      data,
      log: this.paths.log(name),
      status,
    }
  }

  readonly #handle: HandleRequest = async (request, progress, signal) => {
    if (request.ask !== 'status') this.#assertNotStopping()
    switch (request.ask) {
      case 'status':
        return { ...(await this.overview()) }
      case 'down':
        return this.#handleDownRequest()
      case 'heal':
        await this.heal()
        return { partition: null }
      case 'partition':
        return { partition: await this.partition(request.groups) }
      case 'load':
        return runRegistrationLoad(this, request, progress, signal)
      case 'kill':
      case 'start':
      case 'stop':
        return this.#startStopOrKillNode(request.ask, request.node)
    }
  }

  async #startStopOrKillNode(ask: 'kill' | 'start' | 'stop', text: string) {
    const node = this.node(text)
    const { pid } = node
    if (ask === 'start') await this.#start(node)
    else if (ask === 'stop') await node.stop()
    else await node.kill()
    return { node: node.name, state: node.state, pid: node.pid ?? pid, event: node.lastEvent.text }
  }

  async #handleDownRequest() {
    const names = this.running.map(({ name }) => name)
    await this.stop()
    this.#end(undefined)
    return { stopped: names, pid: process.pid }
  }

  #assertNotStopping(): void {
    if (this.#stopping !== undefined) throw new ClusterError('The cluster is stopping.')
  }

  /** Stops the nodes and then the mixnet cleanly. The control socket keeps answering. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stopNodesThenMixnet()
    return this.#stopping
  }

  async #stopNodesThenMixnet(): Promise<void> {
    const active = this.nodes.filter(({ state }) => state === 'running' || state === 'starting')
    await Promise.all(active.map((node) => node.stop()))
    await this.mixnet.child.stop()
  }

  /** Stops everything and releases the directory's lock. */
  async close(): Promise<void> {
    await this.stop()
    await this.#web?.close()
    await this.#closeControl()
    this.lock.release()
  }
}

const apiUrlAt = (port: number): string => `http://127.0.0.1:${port}/api`

/** Reserves all ports of the nodes, and returns those of their Nym APIs. */
async function reserveNodePorts(
  paths: ClusterPaths,
  { nodes }: ClusterPlan,
): Promise<ReadonlyMap<string, number>> {
  const taken = nodes.flatMap(({ multiaddr }) => portOf(multiaddr) ?? [])
  const names = nodes.map(({ name }) => name)
  const apiPorts = await loadOrAllocatePorts(paths.nymApiPorts, names, taken)
  await Promise.all([...taken, ...apiPorts.values()].map(reservePort))
  return apiPorts
}

/** Returns the dashboard's stored port, or 0 (any free port) if another program has taken that one. */
async function storedDashboardPortOrZero(paths: ClusterPaths): Promise<number> {
  const kept = await loadOrAllocatePort(paths.dashboardPort)
  return (await isPortFree(kept)) ? kept : 0
}

async function startMixnet(
  paths: ClusterPaths,
  { meanDelayMs, loss, likePublic, seed, signal }: ClusterOptions,
  apiUrls: readonly string[],
): Promise<RunningMixnet> {
  mkdirSync(paths.mixnet, { recursive: true, mode: 0o700 })
  const child = await startProgramUntilReady({
    program: 'rookery-cluster',
    args: [
      ...['mixnet', '--json', '--data', paths.mixnet, '--api-port', '0'],
      ...['--gateways', '2', '--mixes', '2'],
      ...apiUrls.flatMap((url) => ['--nym-api', url]),
      ...(meanDelayMs === 0 ? ['--mean-delay-ms', '0'] : []),
      ...(loss === undefined ? [] : ['--loss', String(loss)]),
      ...(likePublic ? ['--like-public'] : []),
      ...(seed === undefined ? [] : ['--seed', seed]),
    ],
    logFile: paths.log('mixnet'),
    signal,
  })
  const { apiUrl, countersUrl, gateways, nymNodes } = child.ready
  return {
    child,
    apiUrl: String(apiUrl),
    nymNodes: nymNodes as readonly string[],
    countersUrl: String(countersUrl),
    gateways: (gateways as { readonly identity: string }[]).map(({ identity }) => identity),
  }
}
