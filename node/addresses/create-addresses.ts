/** Sets up the node's mixnet addresses: the presence that each one announces, and the files in which they are saved. */
import type { Timers } from '../../cluster/ports.js'
import type { DataPaths } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import type { Loggers } from '../loggers.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'
import { RequestLoop, type RequestLoopDeps } from '../mixnet/request-loop.js'
import { createOwnPresence, type OwnPresence, type OwnPresenceDeps } from '../peers/own-presence.js'
import type { FrameHandler } from '../requests/handle-frame.js'
import type { NodeSettings } from '../settings.js'
import type { ChooseGateway } from './connect-new-gateway.js'
import type { MixnetAddress, MixnetAddressDeps, OpenCarrier } from './mixnet-address.js'
import { MixnetAddresses } from './mixnet-addresses.js'
import { type SavedAddresses, writeAddresses } from './saved-addresses.js'

/** The sources of a presence's content, except for the mixnet address and its loop probes, which differ per address. */
export type PresenceContent = Omit<OwnPresenceDeps, 'mixnetAddress' | 'loopProbes'>

export interface CreateAddressesDeps
  extends Pick<
    RequestLoopDeps,
    'takeAnswer' | 'onReplyBlocksRenewed' | 'onRepliesLost' | 'nameOf'
  > {
  readonly paths: DataPaths
  /** The saved addresses, as read from the data directory. */
  readonly kept: SavedAddresses
  readonly openCarrier: OpenCarrier
  readonly chooseGateway: ChooseGateway | undefined
  readonly frameHandler: FrameHandler
  readonly routes: ReplyRoutes
  readonly hasRoute: MixnetAddressDeps['hasRoute']
  readonly presenceContent: PresenceContent
  readonly settings: NodeSettings
  readonly timers: Timers
  readonly elapsedMs: () => number
  readonly steadyMs: () => number
  readonly log: Loggers['mixnet']
  readonly onCurrent: (address: string) => void
  readonly onFault: (fault: unknown) => void
}

/**
 * How far the presence of a former address is backdated. A client that looks for this node's address uses the newest
 * presence, and treats one of this age as a sign that the node has left that address.
 */
const formerPresenceAgeMs = 60_000

export function createMixnetAddresses(deps: CreateAddressesDeps): MixnetAddresses {
  const { paths, presenceContent, frameHandler, settings, timers, elapsedMs, routes, log } = deps
  const { takeAnswer, onCurrent } = deps
  const addresses: MixnetAddresses = new MixnetAddresses({
    ...deps,
    directory: paths.directory,
    clock: presenceContent.clock,
    save: (kept) => writeAddresses(paths, kept),
    createRequestLoop: (address) =>
      new RequestLoop({
        frameHandler,
        settings,
        timers,
        elapsedMs,
        log,
        routes,
        takeAnswer,
        onReplyBlocksRenewed: deps.onReplyBlocksRenewed,
        onRepliesLost: deps.onRepliesLost,
        nameOf: deps.nameOf,
        presence: createAddressPresence(address, presenceContent),
        tagPrefix: address.tagPrefix,
        onFailed: (fault) => addresses.handleTransportFailure(address, fault),
      }),
    onCurrent(address) {
      writeDurably(paths.mixnetAddress, `${address}\n`, { replace: true })
      onCurrent(address)
    },
  })
  return addresses
}

/**
 * Creates the presence for one address. Each address needs its own, because clients distrust a node whose presence
 * names a different address from the one they contacted.
 */
function createAddressPresence(
  address: MixnetAddress,
  presenceContent: PresenceContent,
): OwnPresence {
  return createOwnPresence({
    ...presenceContent,
    mixnetAddress: () => address.address ?? '',
    loopProbes: () => address.requestLoop.reachability.probes,
    clock() {
      const nowMs = presenceContent.clock()
      const { announcedUntilMs } = address
      return announcedUntilMs === undefined
        ? nowMs
        : Math.min(announcedUntilMs, nowMs) - formerPresenceAgeMs
    },
  })
}

/**
 * Creates the presence that is sent to other nodes, which pass it on to clients. While clients cannot reach this node,
 * the presence has no address, and other nodes do not pass it on.
 */
export function createPeerPresence(
  addresses: () => MixnetAddresses,
  presenceContent: PresenceContent,
): OwnPresence {
  return createOwnPresence({
    ...presenceContent,
    mixnetAddress() {
      const { address = '', requestLoop: side } = addresses().announced
      return side.reachability.isForClients ? address : ''
    },
    loopProbes: () => addresses().announced.requestLoop.reachability.probes,
  })
}
