/** A mixnet and the nodes of one federation on this machine, as child processes of this one. */
import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { SiteServer } from '../../client/web/serve-site.js'
import type { Lock } from '../../node/store/lock.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { inviteAddressesMax } from '../../proto/limits.js'
import { type ChildProgram, startProgram } from './child-program.js'
import { ClusterError, exitCodes } from './cluster-error.js'
import {
  type ClusterPaths,
  type ClusterPlan,
  type ClusterWishes,
  clusterPaths,
  expectLoopback,
  expectPossible,
  type PlannedNode,
  portOf,
  settlePlan,
  shownPath,
} from './cluster-plan.js'
import { type HandleRequest, serveControl } from './control-server.js'
import {
  type FoundingWishes,
  foundCluster,
  localAdmissionBits,
  makeMirrors,
} from './found-cluster.js'
import { isFree, keptPort, keptPorts } from './free-ports.js'
import { takeDirectory, untilLeft } from './handover.js'
import { load } from './load.js'
import { block, nameNymNodes } from './node-asks.js'
import { askStatus, type NodeOverview } from './node-facts.js'
import { cutOffFrom, type Groups, nodeNamed, parseGroups, showGroups } from './node-names.js'
import { type NodeVariant, SupervisedNode } from './supervised-node.js'

export interface ClusterOptions {
  readonly directory: string
  readonly wishes: ClusterWishes
  readonly founding: FoundingWishes
  readonly meanDelayMs: number
  /** Part of the packets that each link of the mixnet loses, 0 to 1. A route has three links. */
  readonly loss?: number | undefined
  /** Gives the mixnet the public network's delay and loss. Nodes and the page then use their public defaults. */
  readonly likePublic?: boolean
  /** Of the mixnet's losses; random when absent. */
  readonly seed?: string | undefined
  /** A folder for all that the nodes hear, NODE.jsonl each; undefined: nothing is kept, as it should be. */
  readonly recordsIn?: string | undefined
  /** The last node cheats at votes, and is told this: tools/demo/dishonest-node.ts. */
  readonly cheating?: readonly string[] | undefined
  /** Whether the first node has a dashboard. */
  readonly dashboard?: boolean
  /** Ends a start that is under way. */
  readonly signal: AbortSignal
  /** Something happened: to a node, the mixnet, or the cluster. */
  readonly onEvent: (source: string, text: string) => void
}

export interface RunningMixnet {
  readonly child: ChildProgram
  /** Gives the answer of the first node that runs. Clients ask the nodes themselves: see `Cluster.apiUrls`. */
  readonly apiUrl: string
  readonly countersUrl: string
  /** `HOST:PORT` of every mix and gateway, where it tells what it is. */
  readonly nymNodes: readonly string[]
  /** Keys of the gateways. */
  readonly gateways: readonly string[]
}

/** The answer to `status`. */
export interface ClusterOverview {
  readonly running: true
  /** There while it ends. */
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
    /** Every node is a nym-api of the mixnet. */
    readonly apiUrls: readonly string[]
    readonly countersUrl: string
    readonly pid: number
  }
  /** Of the chat page, where that is served. */
  readonly web?: string
  /** Address of the dashboard, while its node runs. */
  readonly dashboard?: string
  /** Groups that cannot talk to each other; null: the network is whole. */
  readonly partition: Groups | null
  readonly nodes: readonly NodeOverview[]
}

/** One of them shows the whole federation. */
const dashboardNode = 'node-1'
const readyMsMax = 120_000
const lookMs = 100
/** More at once would only slow each other down. */
const startsAtOnceMax = 8

export class Cluster {
  readonly paths: ClusterPaths
  readonly mixnet: RunningMixnet
  readonly nodes: readonly SupervisedNode[]
  /** Resolves when it should end: it was told to, or (with the reason) it cannot go on. */
  readonly over: Promise<string | undefined>
  readonly #options: ClusterOptions
  readonly #sinceMs = Date.now()
  #groups: Groups | undefined
  #end: (reason: string | undefined) => void = () => {}
  #stopping: Promise<void> | undefined
  #closeControl: () => Promise<void> = async () => {}
  #web: SiteServer | undefined

  /**
   * Takes the directory, makes what is missing in it, and starts the mixnet; the nodes are started by
   * `startAll`.
   * @throws ClusterError, and what founding and starting throw; nothing is left running then
   */
  static async open(options: ClusterOptions): Promise<Cluster> {
    const { directory, wishes, founding, signal } = options
    const paths = clusterPaths(directory)
    expectPossible(wishes)
    mkdirSync(directory, { recursive: true, mode: 0o700 })
    const lock = await takeDirectory(paths, options)
    try {
      const plan = await settlePlan(paths, wishes)
      expectLoopback(plan)
      await untilLeft(paths, plan, options)
      mkdirSync(dirname(paths.log('node-1')), { recursive: true, mode: 0o700 })
      // The mixnet takes a moment to start, in which keys can be made.
      const apiPorts = await nymApiPortsOf(paths, plan)
      const starting = startMixnet(paths, options, [...apiPorts.values()].map(apiUrlAt))
      starting.catch(() => {})
      try {
        const wishes = { admissionBitsDefault: localAdmissionBits, ...founding }
        foundCluster(paths, plan, wishes)
        makeMirrors(paths, plan, founding)
      } catch (error) {
        await starting.then(({ child }) => child.stop()).catch(() => {})
        throw error
      }
      const mixnet = await starting
      const dashboardPort = options.dashboard ? await dashboardPortOf(paths) : undefined
      const ports = { dashboard: dashboardPort, nymApi: apiPorts }
      const cluster = new Cluster(options, paths, plan, mixnet, lock, ports)
      try {
        signal.throwIfAborted()
        cluster.#closeControl = await serveControl(paths.controlSocket, cluster.#handle)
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
    private readonly lock: Lock,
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
      return this.#supervise(node, { isLast: i === plan.nodes.length - 1 })
    })
    mixnet.child.ended.then((how) => {
      if (this.#stopping !== undefined) return
      options.onEvent('mixnet', `ended by itself (${how})`)
      this.#end(`The mixnet ended by itself (${how}); see ${shownPath(paths.log('mixnet'))}.`)
    })
  }

  #supervise(
    { name, role, multiaddr }: PlannedNode,
    { isLast }: { readonly isLast: boolean },
  ): SupervisedNode {
    const { meanDelayMs, likePublic, founding } = this.#options
    const { passphraseFile } = founding
    return new SupervisedNode({
      name,
      role,
      readyMsMax,
      variant: this.#variantOf(name, { isLast }),
      args: () => [
        ...['start', '--json', '--data', this.paths.node(name)],
        ...['--mixnet', this.mixnetKind, '--mixnet-api', this.#apiUrlsFor(name).join()],
        ...['--serve-nym-api', String(this.ports.nymApi.get(name))],
        ...(likePublic ? [] : ['--mixnet-hop-delay-ms', String(meanDelayMs)]),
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

  #variantOf(name: string, { isLast }: { readonly isLast: boolean }): NodeVariant | undefined {
    const { recordsIn, cheating } = this.#options
    if (cheating !== undefined && isLast) return { program: 'dishonest-node', args: cheating }
    if (recordsIn === undefined) return undefined
    return { program: 'watched-node', args: [join(recordsIn, `${name}.jsonl`)] }
  }

  /** The kind `nym` reaches this mixnet only with `apiUrls`. Without them it means the public network. */
  get mixnetKind(): 'nym' | 'local' {
    return this.#options.likePublic ? 'nym' : 'local'
  }

  /** Every node is a nym-api of the mixnet: these are their base URLs. */
  get apiUrls(): readonly string[] {
    return this.nodes.map(({ name }) => this.#apiUrlOf(name))
  }

  #apiUrlOf(name: string): string {
    return apiUrlAt(this.ports.nymApi.get(name) ?? 0)
  }

  /** A node asks itself first. */
  #apiUrlsFor(name: string): readonly string[] {
    const own = this.#apiUrlOf(name)
    return [own, ...this.apiUrls.filter((url) => url !== own)]
  }

  get names(): readonly string[] {
    return this.nodes.map(({ name }) => name)
  }

  /** @throws ClusterError for a node that is not there */
  node(text: string): SupervisedNode {
    const name = nodeNamed(text, this.names)
    const node = this.nodes.find((one) => one.name === name)
    if (node === undefined) throw new RangeError(`${name} is not supervised`)
    return node
  }

  /** How the network is cut; undefined: it is whole. */
  get groups(): Groups | undefined {
    return this.#groups
  }

  get running(): readonly SupervisedNode[] {
    return this.nodes.filter(({ state }) => state === 'running')
  }

  /** Address of the dashboard, while its node runs. */
  get dashboard(): string | undefined {
    return this.running.find(({ name }) => name === dashboardNode)?.ready?.dashboard
  }

  /** Of all nodes that were ever ready, as many as an invite may name; undefined before the first one. */
  get invite(): string | undefined {
    const [first, ...others] = this.nodes.flatMap(({ ready }) => ready ?? [])
    if (first === undefined) return undefined
    const { federationId } = parseInvite(first.invite)
    const addresses = [first, ...others].map(({ address }) => address).slice(0, inviteAddressesMax)
    return formatInvite({ federationId, addresses })
  }

  /**
   * Starts every node that does not run, some at a time. One that does not start is told of, and keeps
   * nobody from starting.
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

  /** Serves the chat page until the end, with the invite of now. @returns its address; undefined: `tell` knows why not */
  async serveWeb(tell: (sentence: string) => void): Promise<string | undefined> {
    const { paths, invite, apiUrls, mixnetKind } = this
    if (invite === undefined) return undefined
    // Not everybody who runs a cluster needs it.
    const { serveClusterWeb } = await import('./cluster-web.js')
    this.#web = await serveClusterWeb(paths, { invite, mixnetKind, apiUrls, tell })
    return this.#web?.url
  }

  async #start(node: SupervisedNode): Promise<void> {
    this.#expectGoingOn()
    const starting = node.start(this.#options.signal)
    // Without them it finds no way into the mixnet, and never gets ready.
    if (node.role === 'member') await this.#nameNymNodes(node, starting)
    await starting
    // It may have come up into a network that is cut; its key may have been unknown to the others.
    if (this.#groups !== undefined) await this.#applyGroups()
  }

  /** Every member names all of them, so that none is lost with a member. */
  async #nameNymNodes({ name }: SupervisedNode, starting: Promise<unknown>): Promise<void> {
    let isOver = false
    const over = starting.then(
      () => true,
      () => true,
    )
    while (!isOver) {
      const isNamed = await nameNymNodes(this.paths.node(name), this.mixnet.nymNodes)
      if (isNamed) return
      isOver = await Promise.race([over, pause(lookMs, false)])
    }
  }

  async startNode(text: string): Promise<void> {
    await this.#start(this.node(text))
  }

  /** Cuts the network: nodes of different groups no longer talk, in either direction. */
  async partition(texts: readonly string[]): Promise<Groups> {
    const groups = parseGroups(texts, this.names)
    this.#groups = groups
    await this.#applyGroups()
    this.#options.onEvent('network', `cut: ${showGroups(groups)}`)
    return groups
  }

  async heal(): Promise<void> {
    if (this.#groups === undefined)
      throw new ClusterError('There is no partition.', exitCodes.usage)
    this.#groups = undefined
    await this.#applyGroups()
    this.#options.onEvent('network', 'connected again')
  }

  async #applyGroups(): Promise<void> {
    const keyOf = new Map(this.nodes.map(({ name, ready }) => [name, ready?.nodeKey]))
    await Promise.all(
      this.running.map(({ name }) => {
        const others = cutOffFrom(name, this.#groups).flatMap((other) => keyOf.get(other) ?? [])
        return block(this.paths.node(name), others)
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
    const status = asked ? await askStatus(data) : undefined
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
    if (request.ask !== 'status') this.#expectGoingOn()
    switch (request.ask) {
      case 'status':
        return { ...(await this.overview()) }
      case 'down':
        return this.#down()
      case 'heal':
        await this.heal()
        return { partition: null }
      case 'partition':
        return { partition: await this.partition(request.groups) }
      case 'load':
        return load(this, request, progress, signal)
      case 'kill':
      case 'start':
      case 'stop':
        return this.#changeNode(request.ask, request.node)
    }
  }

  async #changeNode(ask: 'kill' | 'start' | 'stop', text: string) {
    const node = this.node(text)
    const { pid } = node
    if (ask === 'start') await this.#start(node)
    else if (ask === 'stop') await node.stop()
    else await node.kill()
    return { node: node.name, state: node.state, pid: node.pid ?? pid, event: node.lastEvent.text }
  }

  async #down() {
    const names = this.running.map(({ name }) => name)
    await this.stop()
    this.#end(undefined)
    return { stopped: names, pid: process.pid }
  }

  #expectGoingOn(): void {
    if (this.#stopping !== undefined) throw new ClusterError('The cluster is stopping.')
  }

  /** Stops nodes and mixnet in order; the socket still answers. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop()
    return this.#stopping
  }

  async #stop(): Promise<void> {
    const going = this.nodes.filter(({ state }) => state === 'running' || state === 'starting')
    await Promise.all(going.map((node) => node.stop()))
    await this.mixnet.child.stop()
  }

  /** Stops everything and gives the directory back. */
  async close(): Promise<void> {
    await this.stop()
    await this.#web?.close()
    await this.#closeControl()
    this.lock.release()
  }
}

const apiUrlAt = (port: number): string => `http://127.0.0.1:${port}/api`

function nymApiPortsOf(
  paths: ClusterPaths,
  { nodes }: ClusterPlan,
): Promise<ReadonlyMap<string, number>> {
  const taken = nodes.flatMap(({ multiaddr }) => portOf(multiaddr) ?? [])
  const names = nodes.map(({ name }) => name)
  return keptPorts(paths.nymApiPorts, names, taken)
}

/** @returns 0, for any that is free, where another program has taken the one of before */
async function dashboardPortOf(paths: ClusterPaths): Promise<number> {
  const kept = await keptPort(paths.dashboardPort)
  return (await isFree(kept)) ? kept : 0
}

async function startMixnet(
  paths: ClusterPaths,
  { meanDelayMs, loss, likePublic, seed, signal }: ClusterOptions,
  apiUrls: readonly string[],
): Promise<RunningMixnet> {
  mkdirSync(paths.mixnet, { recursive: true, mode: 0o700 })
  const child = await startProgram({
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
