/**
 * Builds, in order, the services between a node's store and its mixnet clients. start-node.ts starts and stops them.
 */
import type { SenderTag } from '../client/mixnet/transport.js'
import { createDriver } from '../cluster/driver.js'
import type { OrderBook } from '../cluster/orders/order-book.js'
import type { Driver, Timers } from '../cluster/ports.js'
import { equalBytes } from '../proto/basics/bytes.js'
import type { ManifestChain } from '../proto/members/manifest.js'
import type { Presence } from '../proto/members/presence.js'
import type { MeasuredNode } from '../proto/members/quality-report.js'
import { newestRecoveryOf } from '../proto/members/recovery.js'
import type { Certificate } from '../proto/names/certificate.js'
import { encodeResponse, type ResponseBody } from '../proto/requests/requests.js'
import type { ChooseGateway } from './addresses/connect-new-gateway.js'
import {
  createMixnetAddresses,
  createPeerPresence,
  type PresenceContent,
} from './addresses/create-addresses.js'
import type { OpenCarrier } from './addresses/mixnet-address.js'
import type { MixnetAddresses } from './addresses/mixnet-addresses.js'
import { createReplySender, type ReplySender } from './addresses/reply-sender.js'
import { createBlobService } from './blobs/blob-service.js'
import { InvitationCodeStore } from './invitations/invitations.js'
import { dataPaths } from './keys/data-directory.js'
import { createNextVotingKey } from './keys/next-voting-key.js'
import { nodeSignatures } from './keys/signatures.js'
import type { Loggers } from './loggers.js'
import { createLiveFederation, ownMemberEntry } from './membership/federation.js'
import { ProposalExchange } from './membership/proposal-exchange.js'
import { createMessageService } from './messages/message-service.js'
import { ReplyRoutes } from './mixnet/reply-routes.js'
import { endUnlistedSessions } from './mixnet/session-expiry.js'
import { NameAges } from './names/name-ages.js'
import { type RetirementEraser, startRetirementEraser } from './names/retirement-eraser.js'
import { MixnetService, type MixnetServiceDeps } from './nym-api/mixnet-service.js'
import { writeNymNodeLists } from './nym-api/nym-node-lists-file.js'
import { createNymchatService } from './nymchat/nymchat-service.js'
import type { NodeStores } from './open-stores.js'
import { startOrders } from './orders/start-orders.js'
import { MemberAddresses } from './peers/member-addresses.js'
import { PeerReports } from './peers/peer-reports.js'
import { DeferredOverlay } from './peers/peering.js'
import { PresenceTable } from './peers/presences.js'
import { PollService } from './polls/polls.js'
import { createPushNotificationService } from './push/push-notification-service.js'
import type { PushConfig } from './push/push-request.js'
import type { ProbedMember } from './quality/mixnet-probes.js'
import { createQualityService } from './quality/quality-service.js'
import { createChallengeIssuer } from './requests/challenge.js'
import type { HandlerDeps, MixnetEndpoint } from './requests/context.js'
import { FrameHandler } from './requests/handle-frame.js'
import { createPendingRegistrations } from './requests/pending-registrations.js'
import { createUsedChallenges } from './requests/used-challenges.js'
import type { NodeSettings } from './settings.js'
import { createEpochReport } from './status/epoch-report.js'
import { type NodeLifecycle, reportedNodeState } from './status/status.js'
import { realTimers } from './timers.js'
import { createVerificationWorkerPool } from './verification/verification.js'

/** How long before a session expires its client is notified. */
const noticeSeconds = 600

export interface ServiceOptions {
  /** The data directory, as created by `initialise`. */
  readonly dataDirectory: string
  readonly settings: NodeSettings
  readonly loggers: Loggers
  /** The system clock, in milliseconds since 1970. */
  readonly clock: () => number
  /** A monotonic clock in milliseconds. The default is `performance.now`. */
  readonly elapsedMs?: (() => number) | undefined
  readonly openCarrier: OpenCarrier
  /**
   * Chooses a new gateway. Undefined if an external program owns the mixnet identity, so that this node cannot move.
   */
  readonly chooseGateway?: ChooseGateway | undefined
  /** The Web Push configuration. If undefined, this node sends no push notifications. */
  readonly push?: PushConfig | undefined
}

export type NodeDeps = ReturnType<typeof buildServices>

type OnFault = (fault: unknown) => void

/** The dependencies that all services share. */
interface SharedContext {
  readonly options: ServiceOptions
  readonly data: NodeStores
  readonly life: NodeLifecycle
  readonly timers: Timers
  readonly elapsedMs: () => number
  readonly wayBack: ReplySender
  readonly onFault: OnFault
}

export function buildServices(
  options: ServiceOptions,
  data: NodeStores,
  lifecycle: NodeLifecycle,
  onFault: OnFault,
) {
  const { clock, elapsedMs = () => performance.now() } = options
  const timers = realTimers(clock)
  const wayBack = createReplySender(() => requests.addresses)
  const shared: SharedContext = {
    options,
    data,
    life: lifecycle,
    timers,
    elapsedMs,
    wayBack,
    onFault,
  }
  const names = buildConsensus(shared, (certificate) => {
    endUnlistedSessions(certificate, data.store, messaging.routes)
    messaging.messages.onCertified(certificate)
    messaging.rings.onCertified(certificate)
    runReportingFault(() => invitations.onCertified(certificate), onFault)
    eraser.onCertified(certificate)
  })
  const invitations = buildInvitationCodeStore(shared, names)
  const orders = startOrders(shared, names, (name) => messaging.endSessions(name))
  const messaging = buildMessaging(shared, names, orders.book)
  const eraser = buildRetirementEraser(shared, messaging, invitations)
  const polls = buildPollService(shared, names, messaging)
  const requests = buildRequestHandling(
    shared,
    { ...names, invitations, polls, orders: orders.book },
    messaging,
    () => ownMixnet.measured,
  )
  const ownMixnet = buildOwnMixnet(shared, names, messaging, () => requests.quality)
  return {
    ...names,
    ...messaging,
    ...requests,
    invitations,
    orders,
    eraser,
    polls,
    ownMixnet,
    timers,
    wayBack,
  }
}

/** Builds the consensus driver that decides names, and the services that track the other nodes. */
function buildConsensus(
  { options, data, timers, onFault }: SharedContext,
  onCertified: (certificate: Certificate) => void,
) {
  const { settings, loggers, clock } = options
  const { store, federation: opened, votingKeys, isMirror } = data
  const { publicKey: nodeKey } = opened.nodeKey
  const late = new DeferredOverlay()
  const nextVotingKey = createNextVotingKey({ keys: votingKeys, nodeKey, isMirror })
  nextVotingKey.enter(opened.chain)
  const verification = createVerificationWorkerPool({ log: loggers.peers })
  const driver: Driver = createDriver({
    store,
    timers,
    onFault,
    nodeKey,
    onCertified,
    overlay: late,
    keys: votingKeys,
    signatures: nodeSignatures,
    settings: settings.deciding,
    verification,
    isApprovedByOperator: (manifest) => data.approvals.has(manifest),
    onManifest(chain) {
      epochReport.begin()
      runReportingFault(() => nextVotingKey.enter(chain), onFault)
      late.opened?.onKnownNodesChanged()
    },
  })
  const epochReport = createEpochReport(() => driver, loggers.node)
  if (!driver.status.settled) epochReport.begin()
  const federation = createLiveFederation(opened, driver)
  const presences = new PresenceTable({
    federationId: federation.id,
    nodeKey,
    clock,
    signatures: nodeSignatures,
    chain: () => driver.chain,
  })
  const reports = new PeerReports({ connected: () => late.peers(), clock })
  const memberAddresses = new MemberAddresses({
    path: dataPaths(options.dataDirectory).memberAddresses,
    manifest: () => federation.current,
    recoveryId: newestRecoveryOf(opened.chain)?.recovery.id,
    presenceOf: (member) => presences.of(member)?.presence,
  })
  const ages = new NameAges({
    names: store,
    hasOtherMembers: () => federation.current.members.length > 1,
    askStoredTimes: (slot) => driver.askStoredTimes(slot),
  })
  const proposals = new ProposalExchange({
    federation,
    driver,
    timers,
    clock,
    approvals: data.approvals,
    overlay: late,
    signatures: nodeSignatures,
  })
  return {
    federation,
    driver,
    late,
    nextVotingKey,
    verification,
    epochReport,
    presences,
    reports,
    memberAddresses,
    ages,
    proposals,
  }
}

type ConsensusServices = ReturnType<typeof buildConsensus>

/**
 * Builds the store of invitation codes that are valid at this member, for federations whose names are by invitation.
 */
function buildInvitationCodeStore(
  { options, data }: SharedContext,
  { federation, driver }: ConsensusServices,
): InvitationCodeStore {
  return new InvitationCodeStore({
    path: dataPaths(options.dataDirectory).invitations,
    federationId: federation.id,
    nodeKey: federation.nodeKey,
    issuedAtAgeMs: options.settings.issuedAtAgeMs,
    oldestEpoch: () => driver.chain.length - 2,
    names: data.store,
  })
}

/** Builds the services for device sessions, messages, files, push notifications and nymCHAT clients. */
function buildMessaging(
  { options, data, life: lifecycle, timers, elapsedMs, wayBack, onFault }: SharedContext,
  { federation, driver, late, presences }: ConsensusServices,
  orders: OrderBook,
) {
  const { settings, loggers } = options
  const { store: names, mailboxDatabase: database, nymchatKey: replyKey } = data
  const { replyBlocksEndMs } = wayBack
  const routes = new ReplyRoutes(
    { ...settings, noticeSeconds, replyBlocksEndMs },
    lifecycle.startedAtMs,
  )
  const push = (senderTag: SenderTag, body: ResponseBody) =>
    wayBack.push(senderTag, encodeResponse({ requestId: undefined, body }))
  const messages = createMessageService({
    database,
    federation,
    names,
    orders,
    routes,
    timers,
    elapsedMs,
    push,
    presences,
    onFault,
    settings: settings.mailboxes,
    nodeKey: federation.nodeKey.publicKey,
    look: (name) => driver.lookUpName(name),
    overlay: late,
  })
  const shelf = createBlobService({
    database: data.blobDatabase,
    settings: settings.shelf,
    nodeSeed: data.nodeSeed,
    clock: messages,
    retentionMs: () => federation.current.policy.retentionMs,
    timers,
    onFault,
  })
  const rings = createPushNotificationService({
    database: data.pushDatabase,
    settings: settings.rings,
    push: data.pushKey && options.push && { key: data.pushKey, choice: options.push },
    messages,
    names,
    orders,
    ringAt: (node, number) => late.requestPush(node, number),
    timers,
    onFault,
  })
  messages.onArrived(rings.arrived)
  const nymchat = createNymchatService({
    federation,
    names,
    orders,
    driver,
    timers,
    messages,
    replyBlocksEndMs,
    replyKey,
    onFault,
    reply: (senderTag, bytes) => wayBack.send(senderTag, bytes),
    log: loggers.node,
  })
  function endSessions(name: string): void {
    routes.endSessionsOf(name)
    nymchat.deleteRouteTo(name)
  }
  return { routes, push, messages, shelf, rings, nymchat, endSessions }
}

type MessagingServices = ReturnType<typeof buildMessaging>

function buildRetirementEraser(
  { options, data, timers, onFault }: SharedContext,
  { messages, shelf, rings, endSessions }: MessagingServices,
  invitations: InvitationCodeStore,
): RetirementEraser {
  return startRetirementEraser({
    timers,
    onFault,
    names: data.store,
    sweepMs: options.settings.sweepMs,
    eraseStoredData(name) {
      invitations.unlinkRetiredName(() => data.store.registrationIdsOf(name))
      return Promise.all([shelf.expireFilesOf(name), rings.deleteTokensOf(name)])
    },
    endSessions,
    sweep: () => invitations.sweep(messages.date()),
  })
}

/** Builds the service for polls, whose ballots cannot be linked to names. */
function buildPollService(
  { options, data, timers, onFault }: SharedContext,
  { federation, ages }: ConsensusServices,
  { messages }: MessagingServices,
): PollService {
  const { settings, loggers, dataDirectory } = options
  return new PollService({
    path: dataPaths(dataDirectory).polls,
    federation,
    timers,
    onFault,
    nodeSeed: data.nodeSeed,
    names: data.store,
    ages,
    signatures: nodeSignatures,
    date: messages.date,
    sweepMs: settings.sweepMs,
    log: loggers.node,
  })
}

/** Builds the service for the federation's own mixnet, whose nodes the members list. */
function buildOwnMixnet(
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
function buildRequestHandling(
  shared: SharedContext,
  names: ConsensusServices & Pick<HandlerDeps, 'invitations' | 'polls' | 'orders'>,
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
    openCarrier: options.openCarrier,
    chooseGateway: options.chooseGateway,
    steadyMs: messages.date,
    log: loggers.mixnet,
    takeAnswer: (response) => quality.takeAnswer(response),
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
    ages,
  }: ConsensusServices & Pick<HandlerDeps, 'invitations' | 'polls' | 'orders'>,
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
    onFault,
    get entrance() {
      return entrance()
    },
    signatures: nodeSignatures,
    names: data.store,
    ages,
    look: (name) => driver.lookUpName(name),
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

/** Runs a function, and passes anything that it throws to `onFault`. */
export function runReportingFault(run: () => void, onFault: OnFault): void {
  try {
    run()
  } catch (fault) {
    onFault(fault)
  }
}
