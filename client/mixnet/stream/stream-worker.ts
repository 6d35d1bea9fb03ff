/**
 * Runs the SDK's thread, in Node.js and in browsers. It chooses the gateway, starts the stream, and handles the
 * transport's messages.
 */

import { nymClientDatabaseName } from '../browser-messages.js'
import { ackTimeoutMsOf, withTopologySettings } from '../client-override.js'
import {
  GatewayChoiceError,
  ownGatewayAttempts,
  pollForSuitableGateway,
} from '../gateway-choice.js'
import { createGatewayUrlResolver } from '../gateway-url.js'
import type { GatewayHooks, PlainSocket } from '../gateway-websocket.js'
import {
  type DatabaseContent,
  decodeIdentity,
  encodeIdentity,
  registeredGatewayKeyOf,
  registrationStores,
  withGatewayKey,
} from '../identity-content.js'
import {
  createDatabaseWithContent,
  deleteGatewayRegistration,
  putRowsInExistingDatabase,
  readDatabase,
} from '../indexed-db-content.js'
import { NetworkDirectory } from '../network-directory.js'
import { gatewaySilenceMsMax, gatewaySilenceMsMin, localGatewaySilenceMs } from '../settings.js'
import type { FromWorker, ToWorker, WorkerStart } from '../worker-messages.js'
import { superviseLink, watchForWake } from './link-supervisor.js'
import type { SdkEnvironment } from './sdk-client.js'
import { PacedMixnetStream } from './stream.js'

/** The parts that differ between Node.js and browsers. */
export interface WorkerPlatform
  extends Pick<GatewayHooks, 'decryptFrame'>,
    Pick<SdkEnvironment, 'onMemory'> {
  readonly indexedDB: IDBFactory
  readonly compileSdk: () => Promise<WebAssembly.Module>
  /** The port to the pacer's thread or, without such a thread, the function that opens a websocket in this one. */
  readonly pacer: MessagePort | ((url: string) => PlainSocket)
  readonly tell: (message: FromWorker) => void
  readonly listen: (listener: (message: ToWorker) => void) => void
  /** Returns the `fetch` for the SDK's clients, in place of the directory's own. */
  readonly fetchFrom?: (directory: NetworkDirectory) => typeof fetch
  readonly onIncoming?: (plaintext: Uint8Array) => void
}

const trafficReportIntervalMs = 5_000

export async function runStreamWorker(start: WorkerStart, platform: WorkerPlatform): Promise<void> {
  try {
    await connectAndServe(start, platform)
  } catch (error) {
    platform.tell({
      kind: 'unready',
      reason: errorMessageOf(error),
      isFinal: error instanceof GatewayChoiceError,
    })
  }
}

async function connectAndServe(start: WorkerStart, platform: WorkerPlatform): Promise<void> {
  const { indexedDB, tell } = platform
  const name = nymClientDatabaseName(start.clientId)
  if (start.identity !== undefined)
    await createDatabaseWithContent(indexedDB, decodeIdentity(start.identity))
  const stored = await readDatabase(indexedDB, name)
  const registered = registeredGatewayKeyOf(stored)
  let ownGateway = registered
  const reportDirectory = (): void =>
    tell({ kind: 'directory', download: directory.latest, rotations: directory.rotations })
  const directory: NetworkDirectory = new NetworkDirectory({
    apiUrls: start.apiUrls,
    fetch: globalThis.fetch.bind(globalThis),
    history: start.directoryHistory,
    onRefreshed() {
      reportDirectory()
      if (ownGateway !== undefined)
        tell({ kind: 'listing', isListed: directory.isGatewayListedNow(ownGateway) })
    },
    // A new client also has new sender tags, so no receiver tries our expired reply blocks first.
    onKeysExpired: () => tell({ kind: 'useless', reason: 'the mixnet has changed its keys' }),
  })
  if (directory.isInherited) reportDirectory()
  const hasFailed = registered !== undefined && start.failedBefore.includes(registered)
  // Attempts at a gateway that the user has chosen do not count against the identity's own.
  const ownAttempts = start.wish.tried?.includes(registered ?? '') ? start.attempt : 0
  const attempt = hasFailed ? ownGatewayAttempts : ownAttempts
  const [gateway, module] = await Promise.all([
    pollForSuitableGateway(directory, { ...start.wish, registered }, attempt, (reason) =>
      tell({ kind: 'waiting', reason }),
    ),
    platform.compileSdk(),
  ])
  const isRegistered = gateway.identity === registered && !start.isForgotten
  ownGateway = gateway.identity
  tell({ kind: 'starting', gateway: ownGateway })
  // An interrupted start can leave a registration that is not active. The SDK would refuse that gateway for ever.
  const hasRegistration = stored?.stores.some(
    (store) => registrationStores.includes(store.name) && store.rows.length > 0,
  )
  if (hasRegistration && !isRegistered) await deleteGatewayRegistration(indexedDB, name)
  const loadIdentity = async (): Promise<DatabaseContent> => {
    const content = await readDatabase(indexedDB, name)
    if (content === undefined) throw new Error('the client stored no identity')
    return content
  }
  const { onLink, onForwarding } = superviseLink(start, {
    directory,
    gateway: ownGateway,
    tell,
    reconnectNow: () => stream.checkConnection(),
  })
  const stream: PacedMixnetStream = new PacedMixnetStream({
    sdk: {
      module,
      indexedDB,
      fetch: platform.fetchFrom?.(directory) ?? directory.fetch,
      options: {
        clientId: start.clientId,
        nymApiUrl: start.apiUrls[0] ?? '',
        // The gateway's URL, and so the use of TLS, is chosen when the connection is opened.
        forceTls: false,
        clientOverride: withTopologySettings(start.clientOverride, directory.rotations),
        // If the identity has a stored gateway, the client must be given exactly that one, or it registers with
        // another.
        preferredGateway: ownGateway,
      },
      onMemory: platform.onMemory,
      onPanic: (place) => tell({ kind: 'panicked', place }),
    },
    pacer: platform.pacer,
    onIncoming: platform.onIncoming,
    gateway: {
      gatewayUrl: createGatewayUrlResolver(directory, gateway, start),
      async saveGatewayKey(key) {
        const content = withGatewayKey(await loadIdentity(), key)
        await putRowsInExistingDatabase(indexedDB, content)
        tell({ kind: 'identity', identity: encodeIdentity(content) })
      },
      decryptFrame: platform.decryptFrame,
      onLink,
      onSilence: () => tell({ kind: 'silence' }),
      onRefusal: (reason) => tell({ kind: 'refusal', reason }),
      onUseless: (reason) => tell({ kind: 'useless', reason }),
    },
    loadIdentity,
    isUser: start.isUser,
    ackTimeoutMs: ackTimeoutMsOf(start.clientOverride),
    silenceMs: gatewaySilenceMsOf(start),
    onForwarding,
    onMessage: (lane, bytes, senderTag) =>
      tell({ kind: 'frame', lane, bytes, ...(senderTag && { senderTag }) }),
    onDone: (lane, id, refusal) =>
      tell(
        refusal === undefined
          ? { kind: 'accepted', lane, id }
          : { kind: 'refused', lane, id, reason: errorMessageOf(refusal) },
      ),
  })
  stream.setPace(start.pace)
  const address = await stream.connect()
  const identity = encodeIdentity(await loadIdentity())
  directory.startPeriodicRefresh({ isUser: start.isUser })
  serveTransportMessages(stream, directory, platform)
  tell({ kind: 'ready', address, identity, isNew: !isRegistered })
}

function serveTransportMessages(
  stream: PacedMixnetStream,
  directory: NetworkDirectory,
  { tell, listen }: WorkerPlatform,
): void {
  let reported = { sentBytes: 0, receivedBytes: 0 }
  const reportTraffic = (): void => {
    const { sentBytes, receivedBytes } = stream.bytes
    const total = { sentBytes, receivedBytes: receivedBytes + directory.receivedBytes }
    if (total.sentBytes === reported.sentBytes && total.receivedBytes === reported.receivedBytes)
      return
    tell({
      kind: 'traffic',
      sentBytes: sentBytes - reported.sentBytes,
      receivedBytes: total.receivedBytes - reported.receivedBytes,
    })
    reported = total
  }
  setInterval(reportTraffic, trafficReportIntervalMs)
  const check = (): void => {
    directory.refreshIfOutdated()
    stream.checkConnection()
  }
  watchForWake(check)
  listen(async (message) => {
    switch (message.kind) {
      case 'job':
        return stream.lane(message.lane).submit(message.id, message.job)
      case 'withdraw':
        return stream.lane(message.lane).withdrawWaitingJob(message.id)
      case 'close-lane':
        return stream.closeLane(message.lane, message.graceMs)
      case 'pace':
        return stream.setPace(message.pace)
      case 'activity':
        return stream.noteActivity()
      case 'check':
        return check()
      case 'close':
        await stream.close(message.graceMs)
        reportTraffic()
        return tell({ kind: 'closed' })
    }
  })
}

/** Returns how long the gateway may stay silent. A node keeps its network, and loses requests with each reconnection. */
function gatewaySilenceMsOf({ isUser, clientOverride }: WorkerStart): number {
  if (!isUser) return gatewaySilenceMsMax
  return clientOverride.traffic?.averagePacketDelayMs === 0
    ? localGatewaySilenceMs
    : gatewaySilenceMsMin
}

function errorMessageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
