/** Starts a node by building its services in order, and stops it by closing them in reverse. */

import type { SenderTag } from '../client/mixnet/transport.js'
import type { ListenAddress } from '../client/platform/files/listen-address.js'
import { bytesToHex } from '../proto/basics/bytes.js'
import type { MixnetAddresses } from './addresses/mixnet-addresses.js'
import { buildServices, type NodeDeps } from './build-services.js'
import { explainWithFindings } from './damage/remedies.js'
import { createFaultSignal } from './fault-signal.js'
import { createSteppedClock, type SteppedClock } from './faults/stepped-clock.js'
import type { HttpConfig } from './http/config.js'
import { startHttpServerIfConfigured } from './http/open-http.js'
import { type DataPaths, dataPaths, lastMixnetAddress } from './keys/data-directory.js'
import { isKeyFileUnencrypted } from './keys/key-file.js'
import { nodeSignatures } from './keys/signatures.js'
import { votingKeyFault } from './membership/federation.js'
import { MembershipChangeService } from './membership/membership.js'
import { announceStop, pruneSessionsAndWarnExpiring } from './mixnet/session-expiry.js'
import { encodeSnapshotWithHash } from './names/snapshot.js'
import { openNymApi } from './nym-api/open-nym-api.js'
import { lockDirectoryAndOpenStores, type NodeStores } from './open-stores.js'
import { listenOnOperatorSocket } from './operator/server.js'
import { OrderCommands } from './orders/order-commands.js'
import { type PresenceHeartbeat, startHeartbeat } from './peers/heartbeat.js'
import { needsOverlay, type OverlayConfig, openOverlayWithHandlers } from './peers/peering.js'
import { RecoveryWatch } from './recovery/recovery-watch.js'
import { createRateLimitReport } from './requests/rate-limit-report.js'
import { runReportingFault, type ServiceOptions } from './services/context.js'
import { finalRepliesTimeoutMs } from './settings.js'
import { ShutdownSequence, settlesWithin } from './shutdown.js'
import type { CheckpointWatch } from './status/checkpoint-status.js'
import { createOperatorHandlers, listAllProposals } from './status/operator-handlers.js'
import {
  checkNodeHealth,
  collectNodeStatus,
  type NodeLifecycle,
  type NodeStatus,
  ownStatusReport,
  type StatusDeps,
} from './status/status.js'
import { watchCheckpoints } from './status/watch-checkpoints.js'
import { startNamesRootUpdates } from './store/names-root-updates.js'
import { openNameStore } from './store/store.js'

export interface NodeOptions extends ServiceOptions {
  readonly passphrase?: Uint8Array | undefined
  /** The configuration of the libp2p overlay. If undefined, the node connects to no other node. */
  readonly overlay?: OverlayConfig | undefined
  /** The configuration of the HTTP server. If undefined, there is no HTTP server. */
  readonly http?: HttpConfig | undefined
  /** The address at which the node serves nym-api for the federation's own mixnet, if it does. */
  readonly nymApi?: ListenAddress | undefined
}

export interface RunningNode {
  /** The mixnet address for new clients. It changes when the node moves to another gateway. */
  readonly address: string
  /** The invite for new clients. It lists `address` and up to three other members, and changes with them. */
  readonly invite: string
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
  /** The addresses at which other nodes can dial this one. Empty if the node does not listen. */
  readonly multiaddrs: readonly string[]
  /** The URL of the dashboard, or undefined if there is none. */
  readonly http: string | undefined
  /** The base URL of the nym-api that this node serves, or undefined if it serves none. */
  readonly nymApi: string | undefined
  readonly paths: DataPaths
  /** Resolves with the error when the node can no longer serve. After that, only `close` should be called. */
  readonly faulted: Promise<unknown>
  /** Handles a frame as if it had arrived through the mixnet, and returns the reply. */
  handle(bytes: Uint8Array, senderTag: SenderTag | undefined): Promise<Uint8Array | undefined>
  status(): NodeStatus
  /**
   * Stops accepting requests, answers the accepted ones within a time limit, and releases all resources. A mixnet
   * client that is still starting cannot be stopped, and ends by itself later.
   */
  close(): Promise<void>
}

/**
 * Starts a node. If that fails, everything built so far is closed again.
 * @throws LockedError, StoreFault, KeyFileError, FederationError, RefusedError (a broken manifest chain), CarrierError
 */
export async function startNode(options: NodeOptions): Promise<RunningNode> {
  const shutdown = new ShutdownSequence()
  try {
    return await buildAndStartServices(options, shutdown)
  } catch (error) {
    await shutdown.run().catch(() => undefined)
    explainWithFindings(error, dataPaths(options.dataDirectory), options.passphrase)
    throw error
  }
}

async function buildAndStartServices(
  given: NodeOptions,
  shutdown: ShutdownSequence,
): Promise<RunningNode> {
  const steppedClock = allowsFaultInjection(given) ? createSteppedClock(given.clock) : undefined
  const options = { ...given, clock: steppedClock?.now ?? given.clock }
  const { settings, loggers, clock } = options
  const lifecycle: NodeLifecycle = { state: 'starting', mixnetAddress: '', startedAtMs: clock() }
  const fault = createFaultSignal()
  let hasFaulted = false
  const paths = dataPaths(options.dataDirectory)
  const data = openDataDirectory(options, paths, shutdown)
  const built: Partial<NodeDeps> = {}
  shutdown.add(() => data.files.stop())
  registerShutdownSteps(built, shutdown)
  shutdown.add(() => {
    lifecycle.state = 'stopping'
  })
  const parts = buildServices(options, data, lifecycle, stopNodeOnFault, (services) =>
    Object.assign(built, services),
  )
  startFileChecks(options, data, parts)
  shutdown.add(
    startNamesRootUpdates({
      store: data.store,
      everyMs: settings.namesRootMs,
      onFault: stopNodeOnFault,
    }),
  )

  const recovery = new RecoveryWatch({
    ...parts,
    paths,
    nodeKey: data.federation.nodeKey.publicKey,
    votingKeys: data.votingKeys,
    log: loggers.node,
    onFault: stopNodeOnFault,
  })
  shutdown.add(() => recovery.stop())

  const looked = {
    ...data,
    ...parts,
    recovery,
    checkpointWatch: watchCheckpoints(parts, options),
    life: lifecycle,
    clock,
    faultInjection: steppedClock !== undefined,
  }
  const status = () => runOrStopNodeOnFault(() => collectNodeStatus(looked))
  const answers = buildOperatorHandlers(parts, paths, data, {
    looked,
    steppedClock,
    status,
  })
  const operator = { path: paths.operatorSocket, answers, log: loggers.operator }
  // Open the operator socket before the transport, which may take minutes to connect, so that a starting node can be
  // inspected.
  shutdown.add(await listenOnOperatorSocket(operator))
  const http = await startHttpServerIfConfigured(options, parts, {
    proposals: () => listAllProposals(createMembership(parts), createOrderCommands(parts, data)),
    looked,
    status,
  })
  if (http !== undefined) shutdown.add(http.close)
  const nymApi = await openNymApi(options.nymApi, parts.ownMixnet)
  if (nymApi !== undefined) shutdown.add(nymApi.close)
  const keyFault = votingKeyFault(data.federation, data.votingKeys)
  if (keyFault !== undefined) loggers.node.error({ reason: keyFault }, 'this member does not vote')
  if (steppedClock) loggers.node.warn('fault injection is on, for tests only')
  const { presenceToNodes: presence, late: overlay, addresses } = parts
  const report = () => ownStatusReport(looked)
  const heartbeat = startHeartbeat({ presence, report, overlay, onFault: stopNodeOnFault })
  shutdown.add(heartbeat.stop)
  await connectToPeers(options, data, parts, heartbeat, recovery)

  shutdown.add(() => addresses.close())
  shutdown.add(startMaintenance(options, data, looked, stopNodeOnFault))
  shutdown.add(async () => {
    lifecycle.state = 'stopping'
    heartbeat.publish()
    if (!(await drainRequests(parts, settings.stopMs)))
      loggers.node.warn({ waitedMs: settings.stopMs }, 'stopped with unanswered requests')
    announceStop(parts.routes, parts.push, options.clock())
    await settlesWithin(finalRepliesTimeoutMs, parts.wayBack.settled())
  })
  await addresses.open()
  await waitUntilReachable(addresses, settings.loopProbePatienceMs, fault.raised)
  data.files.runPeriodicMaintenance()
  lifecycle.state = 'serving'
  loggers.node.info({ federation: bytesToHex(data.federation.id) }, 'serving')
  const close = () =>
    shutdown.run().then(
      () => loggers.node.info('stopped'),
      (error: unknown) => {
        explainWithFindings(error, paths)
        throw error
      },
    )
  const faulted = fault.raised
  const served = { http: http?.url, nymApi: nymApi?.url }
  return createRunningNode(parts, { life: lifecycle, paths, status, close, faulted, ...served })

  /** Stops the whole node on a fault in any service: no service may rely on data that another could not read. */
  function stopNodeOnFault(reason: unknown): void {
    built.frameHandler?.refuseFurtherRequests()
    built.driver?.stopWithFault(reason)
    if (!hasFaulted && lifecycle.state !== 'stopping') {
      hasFaulted = true
      data.files.addFindings(explainWithFindings(reason, paths))
    }
    fault.raise(reason)
  }

  function runOrStopNodeOnFault<Result>(run: () => Result): Result {
    try {
      return run()
    } catch (reason) {
      stopNodeOnFault(reason)
      throw reason
    }
  }
}

function openDataDirectory(
  { passphrase, settings, loggers, push }: NodeOptions,
  paths: DataPaths,
  shutdown: ShutdownSequence,
): NodeStores {
  const { cachedNamesMax } = settings
  const onTakeover = (messages: number) =>
    loggers.node.info(
      { messages },
      'converting messages of an older version; this takes about 20 s for a million',
    )
  const sendsPush = push !== undefined
  const data = lockDirectoryAndOpenStores(
    paths,
    {
      passphrase,
      cachedNamesMax,
      onTakeover,
      sendsPush,
      onWarning: (text) => loggers.node.warn(text),
    },
    shutdown,
  )
  if (passphrase !== undefined && isKeyFileUnencrypted(paths.nodeKey, 'node key')) {
    loggers.node.warn('node.key is not encrypted: the passphrase only protects new keys')
  }
  return data
}

/** Starts the background checks of the data directory. */
function startFileChecks(
  { settings, clock, loggers }: NodeOptions,
  { files }: NodeStores,
  { driver }: NodeDeps,
): void {
  files.start({
    everyMs: settings.fileCheckMs,
    clock,
    onDamage(message) {
      loggers.node.error(message)
      if (files.areNamesDamaged) driver.onVotingKeysRemoved()
    },
  })
}

/** Registers the steps that close those services that exist when the node stops. */
function registerShutdownSteps(built: Partial<NodeDeps>, shutdown: ShutdownSequence): void {
  shutdown.add(() => built.ownMixnet?.stop())
  shutdown.add(() => built.quality?.stop())
  shutdown.add(() => built.proposals?.stop())
  shutdown.add(() => built.orders?.stop())
  shutdown.add(() => built.checkpoints?.stop())
  shutdown.add(() => built.epochReport?.stop())
  shutdown.add(() => built.messages?.close())
  shutdown.add(() => built.shelf?.close())
  shutdown.add(() => built.rings?.close())
  shutdown.add(() => built.invitations?.close())
  shutdown.add(() => built.stopFreeingSpace?.())
  shutdown.add(() => built.eraser?.close())
  shutdown.add(() => built.audit?.close())
  shutdown.add(() => built.polls?.close())
  shutdown.add(() => built.nymchat?.close())
  // The overlay and the verification close after the driver, which may still send messages or wait for a verification.
  shutdown.add(() => built.late?.close())
  shutdown.add(() => built.verification?.close())
  shutdown.add(async () => {
    const { driver } = built
    if (driver) await new Promise<void>((idle) => driver.close(() => idle()))
  })
}

/** Starts the node's periodic maintenance, and returns a function that stops it. */
function startMaintenance(
  { settings, loggers, clock }: NodeOptions,
  { store, files }: NodeStores,
  {
    frameHandler,
    routes,
    push,
    addresses,
    memberAddresses,
    checkpointWatch,
  }: NodeDeps & { readonly checkpointWatch: CheckpointWatch },
  stopNodeOnFault: (fault: unknown) => void,
): () => void {
  const floods = createRateLimitReport(frameHandler.counts, loggers.door)
  const sweeper = setInterval(() => {
    pruneSessionsAndWarnExpiring(routes, push, clock())
    floods.tell()
    checkpointWatch.record()
    for (const { requestLoop } of addresses.all) requestLoop.trafficInLast24Hours()
    runReportingFault(() => {
      addresses.runPeriodicMaintenance()
      memberAddresses.save()
      files.runPeriodicMaintenance()
      store.shrinkWriteAheadLog()
    }, stopNodeOnFault)
  }, settings.sweepMs)
  sweeper.unref()
  return () => clearInterval(sweeper)
}

function createRunningNode(
  { federation, late, frameHandler, memberAddresses }: NodeDeps,
  node: Pick<RunningNode, 'paths' | 'status' | 'close' | 'faulted' | 'http' | 'nymApi'> & {
    readonly life: NodeLifecycle
  },
): RunningNode {
  const { life: lifecycle, paths, status, faulted, http, nymApi } = node
  let closed: Promise<void> | undefined
  return {
    paths,
    status,
    faulted,
    http,
    nymApi,
    federationId: federation.id,
    nodeKey: federation.nodeKey.publicKey,
    multiaddrs: late.opened?.multiaddrs ?? [],
    get address() {
      return lifecycle.mixnetAddress
    },
    get invite() {
      return memberAddresses.invite(lifecycle.mixnetAddress)
    },
    handle: (bytes, senderTag) => frameHandler.handle(bytes, senderTag),
    close() {
      closed ??= node.close()
      return closed
    },
  }
}

/**
 * Waits until the node is reachable through the mixnet, for at most `timeoutMs`. After the timeout the node starts
 * anyway: it may become reachable later, and meanwhile does the work that needs no mixnet.
 * @throws The first fault raised while waiting
 */
async function waitUntilReachable(
  { current }: MixnetAddresses,
  timeoutMs: number,
  raised: Promise<unknown>,
): Promise<void> {
  let fault: { readonly reason: unknown } | undefined
  const faulted = raised.then((reason) => {
    fault = { reason }
  })
  await settlesWithin(timeoutMs, Promise.race([current.requestLoop.reachability.reached, faulted]))
  if (fault !== undefined) throw fault.reason
}

/** Whether the operator may inject faults (`--fault-injection`). */
function allowsFaultInjection({ overlay }: NodeOptions): boolean {
  return overlay?.faultInjection ?? false
}

interface InspectionContext {
  readonly looked: StatusDeps
  readonly status: () => NodeStatus
  readonly steppedClock: SteppedClock | undefined
}

function buildOperatorHandlers(
  deps: NodeDeps,
  paths: DataPaths,
  { nodeSeed, store: names }: NodeStores,
  { looked, status, steppedClock }: InspectionContext,
) {
  const { federation, late } = deps
  const { life: lifecycle, clock } = looked
  return createOperatorHandlers({
    newNames: deps.newNames,
    federation,
    status,
    health: () => checkNodeHealth(looked),
    addresses: deps.addresses,
    ownMixnet: deps.ownMixnet,
    invitations: { ...deps, nodeSeed, names, clock },
    invite() {
      const address = lifecycle.mixnetAddress || lastMixnetAddress(paths)
      return address && deps.memberAddresses.invite(address)
    },
    snapshot: () => streamSnapshot(paths),
    membership: createMembership(deps),
    orders: createOrderCommands(deps, { store: names }),
    faults: steppedClock && { ...deps, clock, overlay: late, steppedClock },
  })
}

function createOrderCommands(
  { orders, federation }: NodeDeps,
  { store }: Pick<NodeStores, 'store'>,
): OrderCommands {
  const isRegistered = (name: string) => store.newest(name) !== undefined
  return new OrderCommands({ orders, federation, isRegistered })
}

function createMembership(deps: NodeDeps): MembershipChangeService {
  const { federation, driver, timers, presence, presences, late } = deps
  return new MembershipChangeService({
    federation,
    driver,
    timers,
    presence,
    proposals: deps.proposals,
    labelOf: (nodeKey) => deps.orders.book.labelOf(nodeKey)?.label,
    signatures: nodeSignatures,
    presenceOf: (nodeKey) => presences.of(nodeKey)?.presence,
    nodeKeys: () => federation.current.members.map((member) => member.nodeKey),
    hasOverlay: () => late.opened !== undefined,
  })
}

/** Opens the libp2p overlay to the other nodes, if this node needs one. */
async function connectToPeers(
  { overlay: choice, loggers }: NodeOptions,
  { federation, nodeSeed }: NodeStores,
  {
    driver,
    presences,
    reports,
    late,
    messages,
    rings,
    quality,
    ownMixnet,
    proposals,
    orders,
    checkpoints,
  }: Pick<
    NodeDeps,
    | 'driver'
    | 'presences'
    | 'reports'
    | 'late'
    | 'messages'
    | 'rings'
    | 'quality'
    | 'ownMixnet'
    | 'proposals'
    | 'orders'
    | 'checkpoints'
  >,
  heartbeat: PresenceHeartbeat,
  recovery: RecoveryWatch,
): Promise<void> {
  const { publicKey: nodeKey } = federation.nodeKey
  if (choice === undefined || !needsOverlay(choice, federation.current, nodeKey)) return
  await openOverlayWithHandlers({
    choice,
    late,
    nodeSeed,
    nodeKey,
    driver,
    presences,
    reports,
    heartbeat,
    recovery,
    relay: messages.relay,
    rings,
    quality: quality.table,
    ownMixnet,
    proposals,
    orders,
    checkpoints,
    federationId: federation.id,
    log: loggers.peers,
  })
}

/** Stops accepting requests, and returns whether all accepted ones were answered in time. */
async function drainRequests(
  { frameHandler, undecided, wayBack }: Pick<NodeDeps, 'frameHandler' | 'undecided' | 'wayBack'>,
  stopMs: number,
): Promise<boolean> {
  frameHandler.refuseFurtherRequests()
  const answered = frameHandler.waitForAcceptedRequests().then(() => wayBack.settled())
  if (await settlesWithin(stopMs, answered)) return true
  // Stop waiting for claims that the other members have yet to decide. Their owners can ask any node for the outcome.
  undecided.stopWaiting()
  return settlesWithin(finalRepliesTimeoutMs, answered)
}

/**
 * Yields a snapshot of all names. It uses a separate database connection, so a slow receiver does not block the node.
 */
function* streamSnapshot(paths: DataPaths): Generator<Uint8Array> {
  const store = openNameStore(paths.store, { readonly: true })
  try {
    yield* encodeSnapshotWithHash(store)
  } finally {
    store.close()
  }
}
