import { randomInt } from 'node:crypto'
import { networkInterfaces } from 'node:os'
import { base58 } from '@scure/base'
import type { NetworkView } from '../../proto/nym-api/documents.js'
import { createApi } from './api/api.js'
import type { DocumentServer } from './api/document-server.js'
import { answerFaultRequest } from './api/fault-requests.js'
import { createNodeInformation } from './api/node-information.js'
import type { ReachedBy } from './api/reached-by.js'
import { type CheckedOptions, checkOptions, OptionError } from './checked-options.js'
import { createFaults, type FaultParts, type LocalnetFaults } from './faults.js'
import { Epochs } from './network/epochs.js'
import { followEpochs } from './network/followed-epochs.js'
import { ListenError, listen } from './network/listen.js'
import { Router } from './network/router.js'
import { seededRandom } from './network/seeded-random.js'
import type { LocalnetOptions } from './options.js'
import { openingRoundTrips } from './profiles.js'
import {
  type GatewayNode,
  listNode,
  type NodeReport,
  type RunningNode,
  reportNode,
  startNode,
} from './running-node.js'
import { countGateways, countMixes, growNetwork, type NetworkState } from './store/network-state.js'
import { type NetworkStorage, openStorage } from './store/storage.js'

/** A running network. */
export interface Localnet {
  /** What SDKs call the nym-api URL: `http://127.0.0.1:PORT/api`. */
  readonly apiUrl: string
  /** Counters of all nodes as JSON. */
  readonly countersUrl: string
  readonly gateways: readonly LocalnetGateway[]
  /** `HOST:PORT` of every node, where it tells what it is; none without `nymApi`. */
  readonly nymNodes: readonly string[]
  readonly seed: string
  /** Sentences for whoever started it: what is not as it was the last time. */
  readonly notices: readonly string[]
  readonly faults: LocalnetFaults
  counters(): LocalnetCounters
  /** The gateway goes away, as if its machine were down. @throws RangeError */
  stopGateway(index: number): Promise<void>
  /** It comes back with the same port, keys and clients. @throws RangeError, ListenError */
  startGateway(index: number): Promise<void>
  /** Safe to call twice. */
  close(): Promise<void>
}

export interface LocalnetGateway {
  /** Ed25519 public key in base58: what SDKs call the preferred gateway. */
  readonly identity: string
  /** Follows a gateway that moves. */
  readonly url: string
}

export interface LocalnetCounters {
  /** Between nodes at this moment, delayed packets included. */
  readonly inTransit: { readonly packets: number; readonly bytes: number }
  readonly nodes: readonly NodeReport[]
}

const defaultCount = 2

/**
 * Starts a whole mixnet in this process: nym-api, gateways and three layers of mixes.
 * @throws OptionError, ListenError, StorageError; then nothing is left running
 */
export async function startLocalnet(options: LocalnetOptions = {}): Promise<Localnet> {
  const checked = checkOptions(options)
  const clock = () => Date.now()
  const storage = await openStorage(checked.dataDirectory, checked.limits)
  const closers: (() => Promise<void>)[] = [() => storage.close()]
  try {
    return await startParts(checked, storage, clock, closers)
  } catch (error) {
    await closeAll(closers)
    throw error
  }
}

async function startParts(
  options: CheckedOptions,
  storage: NetworkStorage,
  clock: () => number,
  closers: (() => Promise<void>)[],
): Promise<Localnet> {
  const { state } = storage
  fitNetwork(state, options)
  const epochs = new Epochs(clock, options.epochs, state.epochs)
  state.epochs = epochs.origin
  // Before anybody can register with keys that a crash would lose; the ports follow below.
  await storage.saveState()
  const router = new Router({
    random: seededRandom(options.seed),
    loss: options.loss,
    linkMs: options.linkMs,
    meanDelayMs: options.meanDelayMs,
    limits: options.limits,
  })
  closers.push(async () => router.close())
  const nodes: RunningNode[] = []
  if (options.nymApi !== undefined) {
    const followed = followEpochs(options.nymApi, epochs, storage)
    closers.push(() => followed.close())
    const running = () => (followed.areKnown ? nodes : [])
    await openNodeInformation(state, running, epochs, options, closers)
  }
  const surroundings = { router, storage, options, epochs, clock }
  for (const node of state.nodes) nodes.push(await startNode(node, surroundings))
  const gateways = nodes.filter((node): node is GatewayNode => node.gateway !== undefined)
  await openGateways(gateways, options, closers)

  const counters = (): LocalnetCounters => ({
    inTransit: router.inTransit(),
    nodes: nodes.map(reportNode),
  })
  const nymApi = { isAway: false }
  const mixes = nodes.filter(({ gateway }) => gateway === undefined)
  const isApiElsewhere = options.nymApi !== undefined
  const controls = createControls({
    options,
    storage,
    gateways,
    mixes,
    epochs,
    router,
    api: nymApi,
    isApiElsewhere,
  })
  const view = (reached: ReachedBy) => viewNetwork(nodes, epochs, reached, options, clock())
  const api = createApi({
    view,
    elsewhere: options.nymApi,
    announced: options.host === anyAddress ? announcedHost(options.host) : undefined,
    counters,
    delayMs: openingRoundTrips * options.accessMs,
    isAway: () => nymApi.isAway,
    provoke: (request, response) => answerFaultRequest(request, response, controls),
    limits: options.limits,
  })
  const notices: string[] = []
  state.apiPort = await listenApi(api, options, state.apiPort, notices)
  closers.push(() => api.close())
  await storage.saveState()
  const { seed, host } = options
  const origin = `http://${urlHost(host)}:${state.apiPort}`
  let closing: Promise<void> | undefined
  return {
    apiUrl: `${origin}/api`,
    countersUrl: `${origin}/counters`,
    nymNodes: isApiElsewhere
      ? state.nodes.map(({ mixPort }) => `${urlHost(announcedHost(host))}:${mixPort}`)
      : [],
    seed,
    notices,
    counters,
    ...controls,
    close() {
      closing ??= closeAll(closers)
      return closing
    },
  }
}

async function openGateways(
  gateways: readonly GatewayNode[],
  { gatewayPort }: CheckedOptions,
  closers: (() => Promise<void>)[],
): Promise<void> {
  for (const [index, { state, gateway }] of gateways.entries()) {
    const chosen = gatewayPort > 0 ? gatewayPort + index : 0
    const ports = { ws: chosen > 0 ? chosen : state.gatewayPort, wss: state.gatewayTlsPort }
    const started = gateway.door.start(ports)
    const { ws, wss } = await started.catch(chosen > 0 ? undefined : explainKeptPort)
    state.gatewayPort = ws
    // Without TLS the port is kept for the next time with it.
    if (wss > 0) state.gatewayTlsPort = wss
    closers.push(() => gateway.door.stop())
  }
}

/** What can be done to a running network. */
function createControls({
  options,
  gateways,
  ...parts
}: Omit<FaultParts, 'gatewayAt' | 'urlOf'> & {
  readonly options: CheckedOptions
  readonly gateways: readonly GatewayNode[]
}): Pick<Localnet, 'gateways' | 'faults' | 'stopGateway' | 'startGateway'> {
  const gatewayAt = (index: number): GatewayNode => {
    const gateway = gateways[index]
    if (gateway !== undefined) return gateway
    throw new RangeError(`there is no gateway ${index}, only 0 to ${gateways.length - 1}`)
  }
  const urlOf = ({ state }: RunningNode): string =>
    `ws://${urlHost(options.host)}:${state.gatewayPort}`
  return {
    gateways: gateways.map((node) => ({
      identity: base58.encode(node.state.signing.rawPublicKey),
      get url() {
        return urlOf(node)
      },
    })),
    faults: createFaults({ ...parts, gatewayAt, urlOf }),
    stopGateway: async (index) => gatewayAt(index).gateway.door.stop(),
    async startGateway(index) {
      const { gateway, state } = gatewayAt(index)
      await gateway.door.start({ ws: state.gatewayPort, wss: state.gatewayTlsPort })
    },
  }
}

function viewNetwork(
  nodes: readonly RunningNode[],
  epochs: Epochs,
  reached: ReachedBy,
  { tls }: CheckedOptions,
  nowMs: number,
): NetworkView {
  const epoch = epochs.current()
  const listed = nodes.filter(({ listing }) => !listing.isHidden)
  return {
    epoch,
    origin: epochs.origin,
    nowMs,
    nodes: listed.map((node) => listNode(node, epoch, reached, tls?.hostname)),
  }
}

/** Each node tells at its mix port what it is. */
async function openNodeInformation(
  state: NetworkState,
  nodes: () => readonly RunningNode[],
  epochs: Epochs,
  { host, tls, limits }: CheckedOptions,
  closers: (() => Promise<void>)[],
): Promise<void> {
  for (const node of state.nodes) {
    const information = createNodeInformation({
      node: () =>
        nodes().find((one) => one.state === node && one.isRunning() && !one.listing.isHidden),
      host: announcedHost(host),
      hostname: tls?.hostname,
      epoch: () => epochs.current(),
      limits,
    })
    node.mixPort = await listenNear(information, host, node.mixPort)
    closers.push(() => information.close())
  }
}

/** Below those of the nodes of a cluster, which must keep theirs. */
const mixPorts = { from: 10_000, to: 20_000 }
const mixPortAttempts = 50

/** At the port of before where that is free: what is on its way names it. @returns the port @throws ListenError */
async function listenNear(
  { server }: DocumentServer,
  host: string,
  keptPort: number,
): Promise<number> {
  const anyPort = () => randomInt(mixPorts.from, mixPorts.to)
  // Earlier versions never opened theirs, and took higher ones.
  const first = keptPort < mixPorts.to ? keptPort : anyPort()
  for (let attempt = 0, port = first; ; attempt++) {
    try {
      return await listen(server, host, port, 'a node')
    } catch (error) {
      const isInUse = error instanceof ListenError && error.isInUse
      if (!isInUse || attempt === mixPortAttempts) throw error
      port = anyPort()
    }
  }
}

/** Makes the network as large as it should be. A kept one grows; it does not shrink, because clients live there. */
function fitNetwork(state: NetworkState, options: CheckedOptions): void {
  const kept = { gateways: countGateways(state), mixes: countMixes(state, 1) }
  const gateways = options.gateways ?? Math.max(kept.gateways, defaultCount)
  const mixes = options.mixesPerLayer ?? Math.max(kept.mixes, defaultCount)
  const least = (count: number) => `must be at least ${count}, as many as the data directory holds`
  if (gateways < kept.gateways) throw new OptionError('gateways', least(kept.gateways))
  if (mixes < kept.mixes) throw new OptionError('mixesPerLayer', least(kept.mixes))
  if (options.gatewayPort > 0 && options.gatewayPort + gateways > 65_536) {
    throw new OptionError('gatewayPort', 'must leave a port below 65536 for every gateway')
  }
  growNetwork(state, gateways, mixes)
}

/** On the chosen port, or the kept one, or, when another program has that, on any. @returns the port */
async function listenApi(
  { server }: DocumentServer,
  { host, apiPort }: CheckedOptions,
  keptPort: number,
  notices: string[],
): Promise<number> {
  const open = (port: number) => listen(server, host, port, 'the API')
  if (apiPort > 0 || keptPort === 0) return open(apiPort)
  try {
    return await open(keptPort)
  } catch (error) {
    if (!(error instanceof ListenError) || !error.isInUse) throw error
    const port = await open(0)
    notices.push(`Another program uses port ${keptPort}, so nym-api is at port ${port} now.`)
    return port
  }
}

/** Clients keep the URL of their gateway, so another port is not ours to choose. @throws always */
function explainKeptPort(error: unknown): never {
  if (!(error instanceof ListenError) || !error.isInUse) throw error
  const wayOut =
    'its clients remember this port. End the program that uses it, or choose another with --gateway-port; the clients then need new identities'
  throw new ListenError(`${error.message}; ${wayOut}`, { cause: error.cause })
}

/** In reverse order of starting; one that fails does not keep the others open. */
async function closeAll(closers: (() => Promise<void>)[]): Promise<void> {
  const failures: unknown[] = []
  for (const close of closers.splice(0).reverse()) {
    await close().catch((error: unknown) => failures.push(error))
  }
  if (failures.length > 0) throw failures[0]
}

/** Where this machine reaches what listens on `host`. */
function urlHost(host: string): string {
  const plain = plainHost(host)
  return plain.includes(':') ? `[${plain}]` : plain
}

const anyAddress = '0.0.0.0'

/** Where nodes tell a nym-api that they are. If they listen everywhere, that is an address that other machines reach. */
function announcedHost(host: string): string {
  if (host !== anyAddress) return plainHost(host)
  const addresses = Object.values(networkInterfaces()).flat()
  const outer = addresses.find((one) => one?.family === 'IPv4' && !one.internal)
  return outer?.address ?? plainHost(host)
}

function plainHost(host: string): string {
  if (host === anyAddress) return '127.0.0.1'
  return host === '::' ? '::1' : host
}
