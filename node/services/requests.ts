/** Builds the services that face the mixnet. */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { MeasuredNode } from '../../proto/members/quality-report.js'
import {
  createMixnetAddresses,
  createPeerPresence,
  type PresenceContent,
} from '../addresses/create-addresses.js'
import type { MixnetAddresses } from '../addresses/mixnet-addresses.js'
import { dataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import { ownMemberEntry } from '../membership/federation.js'
import { MixnetService, type MixnetServiceDeps } from '../nym-api/mixnet-service.js'
import { writeNymNodeLists } from '../nym-api/nym-node-lists-file.js'
import type { ProbedMember } from '../quality/mixnet-probes.js'
import { createQualityService } from '../quality/quality-service.js'
import { createChallengeIssuer } from '../requests/challenge.js'
import type { HandlerDeps, MixnetEndpoint } from '../requests/context.js'
import { FrameHandler } from '../requests/handle-frame.js'
import { createPendingRegistrations } from '../requests/pending-registrations.js'
import { createUsedChallenges } from '../requests/used-challenges.js'
import { type NodeLifecycle, reportedNodeState } from '../status/status.js'
import type { ConsensusServices } from './consensus.js'
import { runReportingFault, type SharedContext } from './context.js'
import type { MessagingServices } from './messaging.js'

/** Builds the service for the federation's own mixnet, whose nodes the members list. */
export function buildOwnMixnet(
  { options, data, timers, elapsedMs, onFault }: SharedContext,
  { federation, late: overlay }: ConsensusServices,
  { messages }: MessagingServices,
  quality: MixnetServiceDeps['quality'],
): MixnetService {
  const { epochMs, rotationEpochs } = options.settings
  const { nymNodes: path } = dataPaths(options.dataDirectory)
  return new MixnetService({
    federation,
    overlay,
    timers,
    elapsedMs,
    quality,
    epochMs,
    rotationEpochs,
    signatures: nodeSignatures,
    // Use the steady clock. With a system clock that is wrong by a day, the node would publish keys that no mix node
    // has.
    clock: messages.date,
    kept: data.nymNodeLists,
    keep: (lists) => runReportingFault(() => writeNymNodeLists(path, lists), onFault),
  })
}

/** Builds the request handlers, and the mixnet addresses at which requests arrive. */
export function buildRequestHandling(
  shared: SharedContext,
  names: ConsensusServices & Pick<HandlerDeps, 'invitations' | 'polls' | 'orders' | 'checkpoints'>,
  messaging: MessagingServices,
  nymNodes: () => readonly MeasuredNode[],
) {
  const { options, data, life: lifecycle, timers, elapsedMs, onFault } = shared
  const { settings, loggers } = options
  const { push, routes, messages } = messaging
  const undecided = createPendingRegistrations({
    timers,
    push,
    driver: names.driver,
    replyBlocksEndMs: shared.wayBack.replyBlocksEndMs,
    pendingMs: settings.pendingMs,
    undecidedMax: settings.deciding.slotsMax,
  })
  const frameHandler = createFrameHandler(shared, names, messaging, {
    undecided,
    entrance: () => addresses.announced.requestLoop.entrance,
  })
  const presenceContent = ownPresenceSources(shared, names)
  const addresses: MixnetAddresses = createMixnetAddresses({
    frameHandler,
    routes,
    presenceContent,
    settings,
    timers,
    elapsedMs,
    onFault,
    paths: dataPaths(options.dataDirectory),
    kept: data.addresses,
    hasRoute: (senderTag) =>
      routes.hasSession(senderTag, timers.now()) || messaging.nymchat.hasRoute(senderTag),
    openCarrier: options.openCarrier,
    chooseGateway: options.chooseGateway,
    steadyMs: messages.date,
    log: loggers.mixnet,
    takeAnswer: (response) => quality.takeAnswer(response),
    onReplyBlocksRenewed: messaging.nymchat.recordRenewal,
    onRepliesLost: messaging.nymchat.recordLoss,
    nameOf: (senderTag) =>
      routes.session(senderTag, timers.now())?.name ?? messaging.nymchat.nameOf(senderTag),
    onCurrent(address) {
      lifecycle.mixnetAddress = address
    },
  })
  const quality = createQualityService({
    timers,
    elapsedMs,
    signatures: nodeSignatures,
    federation: names.federation,
    overlay: names.late,
    nymNodes,
    members: () => membersToProbe(names, lifecycle),
    carrier: () => addresses.current.requestLoop.asker,
  })
  return {
    undecided,
    frameHandler,
    addresses,
    quality,
    presence: () => addresses.announced.requestLoop.entrance.presence(),
    presenceToNodes: createPeerPresence(() => addresses, presenceContent),
  }
}

/**
 * Returns the members to probe through the mixnet. There are none for a sole member, which has its loop probes, or for
 * a mirror, which does not take part.
 */
function membersToProbe(
  { federation, presences }: ConsensusServices,
  lifecycle: NodeLifecycle,
): readonly ProbedMember[] {
  const { members } = federation.current
  if (members.length === 1 || ownMemberEntry(federation) === undefined) return []
  return members.flatMap(({ nodeKey }) => {
    const isSelf = equalBytes(nodeKey, federation.nodeKey.publicKey)
    const known = isSelf ? lifecycle : presences.of(nodeKey)?.presence
    return known?.mixnetAddress ? [{ nodeKey, mixnetAddress: known.mixnetAddress }] : []
  })
}

function createFrameHandler(
  { options, data, onFault }: SharedContext,
  {
    federation,
    driver,
    presences,
    invitations,
    polls,
    orders,
    checkpoints,
    ages,
    audit,
  }: ConsensusServices & Pick<HandlerDeps, 'invitations' | 'polls' | 'orders' | 'checkpoints'>,
  { routes, messages, shelf, rings, nymchat }: MessagingServices,
  { undecided, entrance }: Pick<HandlerDeps, 'undecided'> & { entrance: () => MixnetEndpoint },
): FrameHandler {
  const { settings, clock } = options
  const deps: HandlerDeps = {
    federation,
    settings,
    routes,
    undecided,
    messages,
    shelf,
    rings,
    invitations,
    polls,
    orders,
    checkpoints,
    onFault,
    get entrance() {
      return entrance()
    },
    signatures: nodeSignatures,
    names: data.store,
    ages,
    look: (name) => audit.lookUpName(name),
    presences: () =>
      presences
        .all()
        .map(({ presence }) => presence)
        .filter((presence) => isUsefulToClients(presence, driver.chain)),
    challenges: createChallengeIssuer(settings.challengeMs),
    takenChallenges: createUsedChallenges(settings.challengeMs),
    foreign: (frame, senderTag) => nymchat.handle(frame, senderTag),
  }
  return new FrameHandler(deps, clock)
}

/** Returns the sources of the content of this node's presence. */
function ownPresenceSources(
  { options, data, life: lifecycle, wayBack }: SharedContext,
  names: ConsensusServices,
): PresenceContent {
  const { federation, driver, late, nextVotingKey } = names
  return {
    federation,
    clock: options.clock,
    names: data.store,
    role: () => (ownMemberEntry(federation) === undefined ? 'mirror' : 'member'),
    state: () => reportedNodeState(lifecycle, driver),
    multiaddrs: () => late.opened?.multiaddrs ?? [],
    nextVotingKey: () => nextVotingKey.publicKeyFor(driver.chain.length),
    packets: (nowMs) => wayBack.packets(nowMs),
  }
}

/**
 * Whether a presence is of use to clients. They cannot contact a node without a mixnet address, and this node could not
 * give them the manifests for an epoch later than its own.
 */
function isUsefulToClients({ mixnetAddress, epoch }: Presence, chain: ManifestChain): boolean {
  return mixnetAddress !== '' && epoch < chain.length
}
