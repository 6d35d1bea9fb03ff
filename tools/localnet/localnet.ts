import { randomInt } from 'node:crypto'
import { networkInterfaces } from 'node:os'
import { base58 } from '@scure/base'
import type { NetworkView } from '../../proto/nym-api/documents.js'
import type { AdvertisedAddress } from './api/advertised-address.js'
import { createNymApiServer } from './api/api.js'
import type { DocumentServer } from './api/document-server.js'
import { handleFaultRequest } from './api/fault-requests.js'
import { createNodeInformationServer } from './api/node-information.js'
import { type CheckedOptions, OptionError, validateAndFillDefaults } from './checked-options.js'
import { createFaultInjectors, type FaultDeps, type LocalnetFaults } from './faults.js'
import { EpochSchedule } from './network/epochs.js'
import { followExternalEpochSchedule } from './network/follow-epochs.js'
import { ListenError, listenAndGetPort } from './network/listen.js'
import { Router } from './network/router.js'
import { seededRandom } from './network/seeded-random.js'
import type { LocalnetOptions } from './options.js'
import { openingRoundTrips } from './profiles.js'
import {
  buildNodeReport,
  createAndAttachNode,
  type GatewayNode,
  type NodeReport,
  nymApiEntryOf,
  type RunningNode,
} from './running-node.js'
import { countGateways, countMixes, growNetwork, type NetworkState } from './store/network-state.js'
import { type NetworkStorage, openStorage } from './store/storage.js'

/** A running local mixnet. */
export interface Localnet {
  /** The URL that the Nym SDKs take as their nym-api URL: `http://127.0.0.1:PORT/api`. */
  readonly apiUrl: string
  /** The URL that serves the counters of all nodes as JSON. */
  readonly countersUrl: string
  readonly gateways: readonly LocalnetGateway[]
  /** The `HOST:PORT` at which each node describes itself over HTTP. Empty without the `nymApi` option. */
  readonly nymNodes: readonly string[]
  readonly seed: string
  /** Messages for the user about differences from the previous run, such as a changed port. */
  readonly notices: readonly string[]
  readonly faults: LocalnetFaults
  counters(): LocalnetCounters
  /**
   * Stops a gateway, as if its machine were down.
   * @throws RangeError
   */
  stopGateway(index: number): Promise<void>
  /**
   * Restarts a gateway with the same port, keys and clients.
   * @throws RangeError, ListenError
   */
  startGateway(index: number): Promise<void>
  /** Stops the whole network. It is safe to call this twice. */
  close(): Promise<void>
}

export interface LocalnetGateway {
  /** The gateway's Ed25519 public key in base58, which the SDKs take as their preferred gateway. */
  readonly identity: string
  /** The current websocket URL. It changes when the gateway moves. */
  readonly url: string
}

export interface LocalnetCounters {
  /** The packets that are currently between nodes, including those that a mix is delaying. */
  readonly inTransit: { readonly packets: number; readonly bytes: number }
  readonly nodes: readonly NodeReport[]
}

const defaultCount = 2

/**
 * Starts a whole mixnet in this process: nym-api, gateways and three layers of mixes.
 * @throws OptionError, ListenError or StorageError, in which case nothing is left running
 */
export async function startLocalnet(options: LocalnetOptions = {}): Promise<Localnet> {
  const checked = validateAndFillDefaults(options)
  const clock = () => Date.now()
  const storage = await openStorage(checked.dataDirectory, checked.limits)
  const closers: (() => Promise<void>)[] = [() => storage.close()]
  try {
    return await startComponents(checked, storage, clock, closers)
  } catch (error) {
    await runClosersInReverse(closers)
    throw error
  }
}

async function startComponents(
  options: CheckedOptions,
  storage: NetworkStorage,
  clock: () => number,
  closers: (() => Promise<void>)[],
): Promise<Localnet> {
  const { state } = storage
  growNetworkToOptions(state, options)
  const epochs = new EpochSchedule(clock, options.epochs, state.epochs)
  state.epochs = epochs.origin
  // Save the keys before any client can register, since a crash would otherwise lose them. The ports are saved below.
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
    const followed = followExternalEpochSchedule(options.nymApi, epochs, storage)
    closers.push(() => followed.close())
    const running = () => (followed.areKnown ? nodes : [])
    await startNodeInformationServers(state, running, epochs, options, closers)
  }
  const environment = { router, storage, options, epochs, clock }
  for (const node of state.nodes) nodes.push(await createAndAttachNode(node, environment))
  const gateways = nodes.filter((node): node is GatewayNode => node.gateway !== undefined)
  await startGateways(gateways, options, closers)

  const counters = (): LocalnetCounters => ({
    inTransit: router.inTransitTotals(),
    nodes: nodes.map(buildNodeReport),
  })
  const nymApi = { isAway: false, isSilent: false }
  const mixes = nodes.filter(({ gateway }) => gateway === undefined)
  const isApiExternal = options.nymApi !== undefined
  const controls = createGatewayAndFaultControls({
    options,
    storage,
    gateways,
    mixes,
    epochs,
    router,
    api: nymApi,
    isApiExternal,
  })
  const view = (reached: AdvertisedAddress) =>
    buildNetworkView(nodes, epochs, reached, options, clock())
  const api = createNymApiServer({
    view,
    elsewhere: options.nymApi,
    announced: options.host === anyAddress ? hostToAnnounceToNymApi(options.host) : undefined,
    counters,
    delayMs: openingRoundTrips * options.accessMs,
    isAway: () => nymApi.isAway,
    isSilent: () => nymApi.isSilent,
    handleFaultRequest: (request, response) => handleFaultRequest(request, response, controls),
    limits: options.limits,
  })
  const notices: string[] = []
  state.apiPort = await listenOnChosenOrSavedPort(api, options, state.apiPort, notices)
  closers.push(() => api.close())
  await storage.saveState()
  const { seed, host } = options
  const origin = `http://${localUrlHostFor(host)}:${state.apiPort}`
  let closing: Promise<void> | undefined
  return {
    apiUrl: `${origin}/api`,
    countersUrl: `${origin}/counters`,
    nymNodes: isApiExternal
      ? state.nodes.map(
          ({ mixPort }) => `${localUrlHostFor(hostToAnnounceToNymApi(host))}:${mixPort}`,
        )
      : [],
    seed,
    notices,
    counters,
    ...controls,
    close() {
      closing ??= runClosersInReverse(closers)
      return closing
    },
  }
}

async function startGateways(
  gateways: readonly GatewayNode[],
  { gatewayPort }: CheckedOptions,
  closers: (() => Promise<void>)[],
): Promise<void> {
  for (const [index, { state, gateway }] of gateways.entries()) {
    const chosen = gatewayPort > 0 ? gatewayPort + index : 0
    const ports = { ws: chosen > 0 ? chosen : state.gatewayPort, wss: state.gatewayTlsPort }
    const started = gateway.door.start(ports)
    const { ws, wss } = await started.catch(chosen > 0 ? undefined : throwSavedPortError)
    state.gatewayPort = ws
    // In a run without TLS, keep the saved TLS port for the next run with TLS.
    if (wss > 0) state.gatewayTlsPort = wss
    closers.push(() => gateway.door.stop())
  }
}

/** Creates the methods that stop and start gateways and inject faults into a running network. */
function createGatewayAndFaultControls({
  options,
  gateways,
  ...parts
}: Omit<FaultDeps, 'gatewayAt' | 'urlOf'> & {
  readonly options: CheckedOptions
  readonly gateways: readonly GatewayNode[]
}): Pick<Localnet, 'gateways' | 'faults' | 'stopGateway' | 'startGateway'> {
  const gatewayAt = (index: number): GatewayNode => {
    const gateway = gateways[index]
    if (gateway !== undefined) return gateway
    throw new RangeError(`there is no gateway ${index}, only 0 to ${gateways.length - 1}`)
  }
  const urlOf = ({ state }: RunningNode): string =>
    `ws://${localUrlHostFor(options.host)}:${state.gatewayPort}`
  return {
    gateways: gateways.map((node) => ({
      identity: base58.encode(node.state.signing.rawPublicKey),
      get url() {
        return urlOf(node)
      },
    })),
    faults: createFaultInjectors({ ...parts, gatewayAt, urlOf }),
    stopGateway: async (index) => gatewayAt(index).gateway.door.stop(),
    async startGateway(index) {
      const { gateway, state } = gatewayAt(index)
      await gateway.door.start({ ws: state.gatewayPort, wss: state.gatewayTlsPort })
    },
  }
}

function buildNetworkView(
  nodes: readonly RunningNode[],
  epochs: EpochSchedule,
  reached: AdvertisedAddress,
  { tls }: CheckedOptions,
  nowMs: number,
): NetworkView {
  const epoch = epochs.current()
  const listed = nodes.filter(({ listing }) => !listing.isHidden)
  return {
    epoch,
    origin: epochs.origin,
    nowMs,
    nodes: listed.map((node) => nymApiEntryOf(node, epoch, reached, tls?.hostname)),
  }
}

/** Starts an HTTP server at each node's mix port, through which the node describes itself. */
async function startNodeInformationServers(
  state: NetworkState,
  nodes: () => readonly RunningNode[],
  epochs: EpochSchedule,
  { host, tls, limits }: CheckedOptions,
  closers: (() => Promise<void>)[],
): Promise<void> {
  for (const node of state.nodes) {
    const information = createNodeInformationServer({
      node: () =>
        nodes().find((one) => one.state === node && one.isRunning() && !one.listing.isHidden),
      host: hostToAnnounceToNymApi(host),
      hostname: tls?.hostname,
      epoch: () => epochs.current(),
      limits,
    })
    node.mixPort = await listenOnMixPort(information, host, node.mixPort)
    closers.push(() => information.close())
  }
}

/**
 * The range of replacement mix ports. It lies below the ports of a cluster's nodes, which must be able to keep theirs, and
 * above 10080, which `fetch` refuses.
 */
const mixPorts = { from: 10_081, to: 20_000 }
const mixPortAttempts = 50

/**
 * Listens at the saved port if it is free, because packets in transit are addressed to it. Otherwise tries random
 * ports.
 * @returns the port
 * @throws ListenError
 */
async function listenOnMixPort(
  { server }: DocumentServer,
  host: string,
  savedPort: number,
): Promise<number> {
  const anyPort = () => randomInt(mixPorts.from, mixPorts.to)
  // Older versions never opened the mix port, and saved port numbers above the range.
  const first = savedPort < mixPorts.to ? savedPort : anyPort()
  for (let attempt = 0, port = first; ; attempt++) {
    try {
      return await listenAndGetPort(server, host, port, 'a node')
    } catch (error) {
      const isInUse = error instanceof ListenError && error.isInUse
      if (!isInUse || attempt === mixPortAttempts) throw error
      port = anyPort()
    }
  }
}

/**
 * Adds nodes until the network has the requested size. A saved network never shrinks, because clients are registered at
 * its gateways.
 */
function growNetworkToOptions(state: NetworkState, options: CheckedOptions): void {
  const saved = { gateways: countGateways(state), mixes: countMixes(state, 1) }
  const gateways = options.gateways ?? Math.max(saved.gateways, defaultCount)
  const mixes = options.mixesPerLayer ?? Math.max(saved.mixes, defaultCount)
  const minimumMessage = (count: number) =>
    `must be at least ${count}, as many as the data directory holds`
  if (gateways < saved.gateways) throw new OptionError('gateways', minimumMessage(saved.gateways))
  if (mixes < saved.mixes) throw new OptionError('mixesPerLayer', minimumMessage(saved.mixes))
  if (options.gatewayPort > 0 && options.gatewayPort + gateways > 65_536) {
    throw new OptionError('gatewayPort', 'must leave a port below 65536 for every gateway')
  }
  growNetwork(state, gateways, mixes)
}

/**
 * Listens at the port in the options, or else at the saved port. If another program uses the saved port, takes any free
 * one.
 * @returns the port
 */
async function listenOnChosenOrSavedPort(
  { server }: DocumentServer,
  { host, apiPort }: CheckedOptions,
  savedPort: number,
  notices: string[],
): Promise<number> {
  const open = (port: number) => listenAndGetPort(server, host, port, 'the API')
  if (apiPort > 0 || savedPort === 0) return open(apiPort)
  try {
    return await open(savedPort)
  } catch (error) {
    if (!(error instanceof ListenError) || !error.isInUse) throw error
    const port = await open(0)
    notices.push(`Another program uses port ${savedPort}, so nym-api is at port ${port} now.`)
    return port
  }
}

/**
 * Rethrows an error, adding advice if a gateway's saved port is in use. Clients store their gateway's URL, so the
 * network cannot simply pick another port.
 * @throws always
 */
function throwSavedPortError(error: unknown): never {
  if (!(error instanceof ListenError) || !error.isInUse) throw error
  const advice =
    'its clients remember this port. End the program that uses it, or choose another with --gateway-port; the clients then need new identities'
  throw new ListenError(`${error.message}; ${advice}`, { cause: error.cause })
}

/** Runs the closers in reverse order of starting. If one fails, the others still run. */
async function runClosersInReverse(closers: (() => Promise<void>)[]): Promise<void> {
  const failures: unknown[] = []
  for (const close of closers.splice(0).reverse()) {
    await close().catch((error: unknown) => failures.push(error))
  }
  if (failures.length > 0) throw failures[0]
}

/** Returns the host part of a URL by which this machine reaches a server that listens on `host`. */
function localUrlHostFor(host: string): string {
  const plain = wildcardToLoopback(host)
  return plain.includes(':') ? `[${plain}]` : plain
}

const anyAddress = '0.0.0.0'

/**
 * Returns the address that nodes announce to an external nym-api. If they listen on all interfaces, it is one that
 * other machines can reach.
 */
function hostToAnnounceToNymApi(host: string): string {
  if (host !== anyAddress) return wildcardToLoopback(host)
  const addresses = Object.values(networkInterfaces()).flat()
  const outer = addresses.find((one) => one?.family === 'IPv4' && !one.internal)
  return outer?.address ?? wildcardToLoopback(host)
}

function wildcardToLoopback(host: string): string {
  if (host === anyAddress) return '127.0.0.1'
  return host === '::' ? '::1' : host
}
