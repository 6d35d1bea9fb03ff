/** Starts a node by building its services in order, and stops it by closing them in reverse. */

import type { SenderTag } from '../client/mixnet/carrier.js'
import type { ServedPlace } from '../client/platform/files/ports.js'
import { bytesToHex } from '../proto/basics/bytes.js'
import { formatInvite } from '../proto/invites/invite.js'
import type { MixnetAddresses } from './addresses/mixnet-addresses.js'
import { faultSignal } from './fault-signal.js'
import { createSteppedClock, type SteppedClock } from './faults/stepped-clock.js'
import type { HttpChoice } from './http/choice.js'
import { openHttp } from './http/open-http.js'
import { type DataPaths, dataPaths, lastMixnetAddress } from './keys/data-directory.js'
import { isPlain } from './keys/key-file.js'
import { nodeSignatures } from './keys/signatures.js'
import { votingKeyFault } from './membership/federation.js'
import { Membership } from './membership/membership.js'
import { sweepSessions } from './mixnet/session-ends.js'
import { writeSnapshot } from './names/snapshot.js'
import { openNymApi } from './nym-api/open-nym-api.js'
import { type Data, openData } from './open-stores.js'
import { serveOperator } from './operator/server.js'
import { buildParts, faulting, type NodeParts, type PartsOptions } from './parts.js'
import { type Heartbeat, startHeartbeat } from './peers/heartbeat.js'
import { isAmongOthers, type OverlayChoice, openPeering } from './peers/peering.js'
import { createRateLimitReport } from './requests/rate-limit-report.js'
import { Shutdown, within } from './shutdown.js'
import { operatorAnswers } from './status/operator-queries.js'
import {
  type Life,
  type NodeStatus,
  nodeHealth,
  type StatusParts,
  statusOf,
} from './status/status.js'
import { startNamesRootUpdates } from './store/names-root-updates.js'
import { openStore } from './store/store.js'

export interface NodeOptions extends PartsOptions {
  readonly passphrase?: Uint8Array | undefined
  /** The configuration of the libp2p overlay. If undefined, the node connects to no other node. */
  readonly overlay?: OverlayChoice | undefined
  /** The configuration of the HTTP server. If undefined, there is no HTTP server. */
  readonly http?: HttpChoice | undefined
  /** The address at which the node serves nym-api for the federation's own mixnet, if it does. */
  readonly nymApi?: ServedPlace | undefined
}

export interface RunningNode {
  /** The mixnet address for new clients. Both it and `invite` change when the node moves to another gateway. */
  readonly address: string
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

/** How long a stopping node waits for its last replies to reach the transport. */
const lastAnswersMs = 500

/**
 * Starts a node. If that fails, everything built so far is closed again.
 * @throws LockedError, StoreFault, KeyFileError, FederationError, RefusedError (a broken manifest chain), CarrierError
 */
export async function startNode(options: NodeOptions): Promise<RunningNode> {
  const closing = new Shutdown()
  try {
    return await build(options, closing)
  } catch (error) {
    await closing.run().catch(() => undefined)
    throw error
  }
}

async function build(given: NodeOptions, closing: Shutdown): Promise<RunningNode> {
  const steppedClock = isInjured(given) ? createSteppedClock(given.clock) : undefined
  const options = { ...given, clock: steppedClock?.now ?? given.clock }
  const { settings, loggers, clock } = options
  const life: Life = { state: 'starting', mixnetAddress: '', startedAtMs: clock() }
  const fault = faultSignal()
  const paths = dataPaths(options.dataDirectory)
  const data = openDataDirectory(options, paths, closing)
  const parts = buildParts(options, data, life, onFault)
  closeInReverse(parts, closing)
  closing.add(startNamesRootUpdates({ store: data.store, everyMs: settings.namesRootMs, onFault }))

  const looked = { ...data, ...parts, life, clock, faultInjection: steppedClock !== undefined }
  const status = () => statusOf(looked)
  const answers = operatorAnswersOf(parts, paths, data, {
    looked,
    steppedClock,
    status: () => orFault(status),
  })
  const operator = { path: paths.operatorSocket, answers, log: loggers.operator }
  // Open the operator socket before the transport, which may take minutes to connect, so that a starting node can be
  // inspected.
  closing.add(await serveOperator(operator))
  const http = await openHttp(options, parts, { looked, status: () => orFault(status) })
  if (http !== undefined) closing.add(http.close)
  const nymApi = await openNymApi(options.nymApi, parts.ownMixnet)
  if (nymApi !== undefined) closing.add(nymApi.close)
  const keyFault = votingKeyFault(data.federation, data.votingKeys)
  if (keyFault !== undefined) loggers.node.error({ reason: keyFault }, 'this member does not vote')
  if (steppedClock) loggers.node.warn('fault injection is on, for tests only')
  const { presenceToNodes: presence, late: overlay, addresses } = parts
  const heartbeat = startHeartbeat({ presence, overlay, onFault })
  closing.add(heartbeat.stop)
  await joinOthers(options, data, parts, heartbeat)

  closing.add(() => addresses.close())
  closing.add(startUpkeep(options, data, parts, onFault))
  closing.add(async () => {
    life.state = 'stopping'
    heartbeat.publish()
    if (await answerTheRest(parts, settings.stopMs)) return
    loggers.node.warn({ waitedMs: settings.stopMs }, 'stopped with unanswered requests')
  })
  await addresses.open()
  await untilReached(addresses, settings.loopProbePatienceMs, fault.raised)
  life.state = 'serving'
  loggers.node.info({ federation: bytesToHex(data.federation.id) }, 'serving')
  const close = () => closing.run().then(() => loggers.node.info('stopped'))
  const faulted = fault.raised
  const served = { http: http?.url, nymApi: nymApi?.url }
  return runningNode(parts, { life, paths, status, close, faulted, ...served })

  /** Stops the whole node on a fault in any service: no service may rely on data that another could not read. */
  function onFault(reason: unknown): void {
    parts.frameHandler.stopTaking()
    parts.driver.fail(reason)
    fault.raise(reason)
  }

  function orFault<Result>(run: () => Result): Result {
    try {
      return run()
    } catch (reason) {
      onFault(reason)
      throw reason
    }
  }
}

function openDataDirectory(
  { passphrase, settings, loggers, push }: NodeOptions,
  paths: DataPaths,
  closing: Shutdown,
): Data {
  const { cachedNamesMax } = settings
  const onTakeover = (messages: number) =>
    loggers.node.info(
      { messages },
      'converting messages of an older version; this takes about 20 s for a million',
    )
  const isRinging = push !== undefined
  const data = openData(paths, { passphrase, cachedNamesMax, onTakeover, isRinging }, closing)
  if (passphrase !== undefined && isPlain(paths.nodeKey, 'node key')) {
    loggers.node.warn('node.key is not encrypted: the passphrase only protects new keys')
  }
  return data
}

function closeInReverse(parts: NodeParts, closing: Shutdown): void {
  const { driver, late, verification, nymchat, messages, shelf, rings, epochReport } = parts
  const { quality, ownMixnet } = parts
  closing.add(() => ownMixnet.stop())
  closing.add(() => quality.stop())
  closing.add(() => epochReport.stop())
  closing.add(() => messages.close())
  closing.add(() => shelf.close())
  closing.add(() => rings.close())
  closing.add(() => parts.invitations.close())
  closing.add(() => parts.polls.close())
  closing.add(() => nymchat.close())
  // The overlay and the verification close after the driver, which may still send messages or wait for a verification.
  closing.add(() => late.close())
  closing.add(() => verification.close())
  closing.add(() => new Promise((idle) => driver.close(() => idle())))
}

/** Starts the node's periodic maintenance, and returns a function that stops it. */
function startUpkeep(
  { settings, loggers, clock }: NodeOptions,
  { store }: Data,
  { frameHandler, routes, push, addresses }: NodeParts,
  onFault: (fault: unknown) => void,
): () => void {
  const floods = createRateLimitReport(frameHandler.counts, loggers.door)
  const sweeper = setInterval(() => {
    sweepSessions(routes, push, clock())
    floods.tell()
    for (const { side } of addresses.all) side.dayTraffic()
    faulting(() => {
      addresses.look()
      store.shrinkLog()
    }, onFault)
  }, settings.sweepMs)
  sweeper.unref()
  return () => clearInterval(sweeper)
}

function runningNode(
  { federation, late, frameHandler }: NodeParts,
  node: Pick<RunningNode, 'paths' | 'status' | 'close' | 'faulted' | 'http' | 'nymApi'> & {
    readonly life: Life
  },
): RunningNode {
  const { life, paths, status, faulted, http, nymApi } = node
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
      return life.mixnetAddress
    },
    get invite() {
      return formatInvite({ federationId: federation.id, addresses: [life.mixnetAddress] })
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
async function untilReached(
  { current }: MixnetAddresses,
  patienceMs: number,
  raised: Promise<unknown>,
): Promise<void> {
  let fault: { readonly reason: unknown } | undefined
  const faulted = raised.then((reason) => {
    fault = { reason }
  })
  await within(patienceMs, Promise.race([current.side.reachability.reached, faulted]))
  if (fault !== undefined) throw fault.reason
}

/** Whether the operator may inject faults (`--fault-injection`). */
function isInjured({ overlay }: NodeOptions): boolean {
  return overlay?.faultInjection ?? false
}

interface Looking {
  readonly looked: StatusParts
  readonly status: () => NodeStatus
  readonly steppedClock: SteppedClock | undefined
}

function operatorAnswersOf(
  parts: NodeParts,
  paths: DataPaths,
  { nodeSeed, store: names }: Data,
  { looked, status, steppedClock }: Looking,
) {
  const { federation, late } = parts
  const { life, clock } = looked
  return operatorAnswers({
    federation,
    status,
    health: () => nodeHealth(looked),
    addresses: parts.addresses,
    ownMixnet: parts.ownMixnet,
    invitations: { ...parts, nodeSeed, names, clock },
    invite: () => inviteOf(federation.id, life.mixnetAddress || lastMixnetAddress(paths)),
    snapshot: () => snapshotOf(paths),
    membership: membershipOf(parts),
    faults: steppedClock && { ...parts, clock, overlay: late, steppedClock },
  })
}

function membershipOf(parts: NodeParts): Membership {
  const { federation, driver, timers, presence, presences, late } = parts
  return new Membership({
    federation,
    driver,
    timers,
    presence,
    signatures: nodeSignatures,
    presenceOf: (nodeKey) => presences.of(nodeKey)?.presence,
    nodeKeys: () => federation.current.members.map((member) => member.nodeKey),
    hasOverlay: () => late.opened !== undefined,
  })
}

/** Opens the libp2p overlay to the other nodes, if this node needs one. */
async function joinOthers(
  { overlay: choice, loggers }: NodeOptions,
  { federation, nodeSeed }: Data,
  {
    driver,
    presences,
    late,
    messages,
    rings,
    quality,
    ownMixnet,
  }: Pick<
    NodeParts,
    'driver' | 'presences' | 'late' | 'messages' | 'rings' | 'quality' | 'ownMixnet'
  >,
  heartbeat: Heartbeat,
): Promise<void> {
  const { publicKey: nodeKey } = federation.nodeKey
  if (choice === undefined || !isAmongOthers(choice, federation.current, nodeKey)) return
  await openPeering({
    choice,
    late,
    nodeSeed,
    nodeKey,
    driver,
    presences,
    heartbeat,
    relay: messages.relay,
    rings,
    quality: quality.table,
    ownMixnet,
    federationId: federation.id,
    log: loggers.peers,
  })
}

/** Stops accepting requests, and returns whether all accepted ones were answered in time. */
async function answerTheRest(
  { frameHandler, undecided, wayBack }: Pick<NodeParts, 'frameHandler' | 'undecided' | 'wayBack'>,
  stopMs: number,
): Promise<boolean> {
  frameHandler.stopTaking()
  const answered = frameHandler.settled().then(() => wayBack.settled())
  if (await within(stopMs, answered)) return true
  // Stop waiting for claims that the other members have yet to decide. Their owners can ask any node for the outcome.
  undecided.stopWaiting()
  return within(lastAnswersMs, answered)
}

function inviteOf(federationId: Uint8Array, address: string | undefined): string | undefined {
  return address && formatInvite({ federationId, addresses: [address] })
}

/**
 * Yields a snapshot of all names. It uses a separate database connection, so a slow receiver does not block the node.
 */
function* snapshotOf(paths: DataPaths): Generator<Uint8Array> {
  const store = openStore(paths.store, { readonly: true })
  try {
    yield* writeSnapshot(store)
  } finally {
    store.close()
  }
}
