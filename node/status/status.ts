/** Collects the status of a node for its operator. */

import type { TransportState, TransportTraffic } from '../../client/mixnet/transport.js'
import type { Driver, VotingKeys } from '../../cluster/ports.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { gatewayPartOf } from '../../proto/invites/mixnet-address.js'
import type { NodeState } from '../../proto/members/presence.js'
import { newestRecoveryOf, recoveryFingerprintOf } from '../../proto/members/recovery.js'
import {
  type FormerAddressStatus,
  formerAddressStatuses,
} from '../addresses/former-address-status.js'
import type { MixnetAddresses } from '../addresses/mixnet-addresses.js'
import type { ReplySender } from '../addresses/reply-sender.js'
import type { BlobService } from '../blobs/blob-service.js'
import type { BlobCounts } from '../blobs/blob-store.js'
import type { FilesStatus, FileWatch } from '../damage/file-watch.js'
import type { BackupRecord } from '../damage/records.js'
import type { InvitationCodeStore, InvitationCounts } from '../invitations/invitations.js'
import { type Federation, ownMemberEntry, votingKeyFault } from '../membership/federation.js'
import type { MessageCounts, MessageService } from '../messages/message-service.js'
import type { ResponderStatus } from '../mixnet/node-transport.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'
import type { NewNames } from '../names/new-names.js'
import type { SuccessionAudit } from '../names/succession-audit.js'
import type { MixnetService, MixnetSummary } from '../nym-api/mixnet-service.js'
import {
  collectOrderStatus,
  type OrderStatus,
  type OrderStatusDeps,
  orderWarnings,
} from '../orders/order-status.js'
import type { PeerReports, StatusReport } from '../peers/peer-reports.js'
import type { DeferredOverlay } from '../peers/peering.js'
import type { PresenceTable } from '../peers/presences.js'
import type { PollCounts, PollService } from '../polls/polls.js'
import type { PushNotificationService, RingCounts } from '../push/push-notification-service.js'
import type { PendingRecovery } from '../recovery/recovery-directory.js'
import { describePendingRecovery, type RecoveryWatch } from '../recovery/recovery-watch.js'
import type { FrameCounts, FrameHandler } from '../requests/handle-frame.js'
import { mixnetOutageGraceMs } from '../settings.js'
import type { NameStore } from '../store/store.js'
import { programVersion } from '../version.js'
import type { CheckpointStatus, CheckpointWatch } from './checkpoint-status.js'
import { describeEpochChange } from './epoch-report.js'
import { brokenNamesWarnings, type ForgeryCounts, type ForgeryLog } from './forgeries.js'
import { assessHealth, type Health } from './health.js'
import { type PeerStatus, peerStatuses } from './peer-status.js'
import { assessQuorum, ownVotingState, type QuorumAssessment } from './quorum.js'
import { summariseStatus } from './summary.js'
import { buildWarnings, type MixnetOutage } from './warnings.js'
import { assessCheckpoint } from './watch-checkpoints.js'

/** The state of the mixnet connection through which clients reach the node. */
export interface ReachabilityStatus {
  /** The key of the gateway in the node's mixnet address, or null until it has an address. */
  readonly gateway: string | null
  /** The time since which the node has been reachable, in ISO 8601, or null while it is unreachable. */
  readonly reachableSince: string | null
  /** The round-trip time of the last loop probe (a message from the node to itself) that came back. */
  readonly roundTripMs: number | null
  /** The number of loop probes sent since the start. */
  readonly probesSent: number
  readonly probesLost: number
  /** The bytes exchanged with the gateway in the last 24 hours. Undefined if the transport does not count them. */
  readonly dayTraffic: TransportTraffic | undefined
}

/** The status of a node, as `rookery-node status --json` prints it. */
export interface NodeStatus {
  /** The node's condition in one sentence. */
  readonly summary: string
  readonly state: NodeState
  readonly version: string
  readonly federationId: string
  readonly nodeKey: string
  /** The node's role. `alone` means that it is the only member. */
  readonly role: 'alone' | 'member' | 'mirror'
  readonly epoch: number
  /** The number of members in this epoch. `quorum` is the number needed for a decision. */
  readonly members: number
  readonly quorum: number
  /**
   * Whether a quorum of the members that this node reaches can vote. Without one, no name or member can change. It is
   * `unknown` if the answer depends on members that send no report, as older versions do not.
   */
  readonly quorumCanVote: 'yes' | 'no' | 'unknown'
  /** The reason why `quorumCanVote` is not `yes`, with advice on what to do. */
  readonly quorumReason: string | undefined
  /** The number of members, including this one, that are known to be able to vote. */
  readonly membersVoting: number
  /** The fingerprint of the newest recovery that this node has installed, if any. */
  readonly recovery?: string
  /** A recovery for which this node has stopped voting, and which its operator has yet to install. */
  readonly pendingRecovery?: PendingRecovery
  readonly settled: boolean
  /** `true` if this node can vote now, and otherwise the reason why it cannot. */
  readonly voting: true | string
  /** The same as a keyword, as in `peers`. Null if this node is not a member. */
  readonly votingState: PeerStatus['voting']
  /** Whether a quorum of members, including this one, was recently found to hold the same names. */
  readonly synced: boolean
  /**
   * The hex prefix of the slots that last differed from a peer's. It is '' for all slots, and null if no difference is
   * known.
   */
  readonly divergingRange: string | null
  /** The number of certificates that this node is known to be missing. */
  readonly lag: number
  /** The newest checkpoint, with which this node proves that its answers are fresh. */
  readonly checkpoint: CheckpointStatus
  /** The progress of the change to a new epoch, as text. Undefined once the node has settled. */
  readonly epochChange: string | undefined
  /** The node keys of this epoch's members against which there is evidence of misbehaviour. */
  readonly exposed: readonly string[]
  /**
   * The number of slots for which two certificates were seen. Above 0, more members are dishonest than the federation
   * tolerates.
   */
  readonly contradicted: number
  /** The counts of certificates, orders and manifests that were signed with stolen keys. */
  readonly forgeries: ForgeryCounts
  /** The number of stored proofs of misbehaviour, from all epochs. */
  readonly evidence: number
  /** The addresses at which other nodes can dial this one. */
  readonly multiaddrs: readonly string[]
  readonly peers: readonly PeerStatus[]
  /** The problems that need the operator's attention, with advice on what to do. */
  readonly warnings: readonly string[]
  /** The result of the checks of the data directory. */
  readonly files: FilesStatus
  /** The outcome of the last backup. */
  readonly backup: BackupRecord
  /** The current mixnet address. Empty until the node has connected to the mixnet. */
  readonly mixnetAddress: string
  /** The state of the mixnet connection: `connected` while the node's loop probes come back. */
  readonly mixnet: TransportState
  /** The reason why clients cannot reach this node, if known. Undefined while they can. */
  readonly mixnetReason: string | undefined
  readonly reachability: ReachabilityStatus
  /** The totals of the SURB table and of the packets at the current address. Present only with the responder. */
  readonly responder?: ResponderStatus
  /** The earlier mixnet addresses that this node still serves, oldest first. */
  readonly formerAddresses: readonly FormerAddressStatus[]
  /**
   * The number of nodes in the federation's own mixnet, and of those that do not answer. Present only if this node
   * monitors that mixnet.
   */
  readonly ownMixnet?: Pick<MixnetSummary, 'nodes' | 'failing'>
  /**
   * The counts of this node's invitation codes, and how many newcomers each member has vouched for within a week.
   * Present only if names are by invitation.
   */
  readonly invitations?: InvitationCounts & {
    readonly vouchers: readonly {
      readonly nodeKey: string
      readonly given: number
      /**
       * The count of voucher numbers that the member has used for two newcomers. Above 0, it is dishonest or runs from
       * an old copy.
       */
      readonly usedTwice: number
    }[]
  }
  /** The counts of polls, present once this node has had one. They do not reveal who has voted. */
  readonly polls?: PollCounts
  /** The counts of orders and suspended names, and the labels of members. Present once this node has an order. */
  readonly orders?: OrderStatus
  readonly names: number
  readonly certificates: number
  /** The most recently computed hash of all names. Undefined until the first one is complete. */
  readonly namesRoot: string | undefined
  readonly sessions: number
  readonly claimsWaiting: number
  /** The number of names, and possibly the next manifest, that are being decided. */
  readonly undecided: number
  readonly messages: MessageCounts
  /** The counts of the blob store, which holds files for their recipients. */
  readonly shelf: BlobCounts
  /** The counts of push addresses and push notifications. */
  readonly rings: RingCounts
  readonly requests: FrameCounts
  /** The number of replies that the transport could not accept. */
  readonly unanswered: number
  readonly uptimeSeconds: number
}

/** The node's lifecycle state and current address, which change while it runs and are announced in its presence. */
export interface NodeLifecycle {
  state: NodeState
  mixnetAddress: string
  readonly startedAtMs: number
}

/**
 * Returns the state to report. A serving node counts as `synchronising` until it has settled, and while it knows that
 * it is missing names.
 */
export function reportedNodeState({ state }: NodeLifecycle, driver: Driver): NodeState {
  if (state !== 'serving') return state
  const { settled, synced, lag } = driver.status
  return settled && (synced || lag === 0) ? 'serving' : 'synchronising'
}

export interface StatusDeps extends OrderStatusDeps {
  readonly store: NameStore
  readonly files: FileWatch
  readonly routes: ReplyRoutes
  readonly driver: Driver
  readonly forgeries: Pick<ForgeryLog, 'count' | 'warnings'>
  readonly newNames: Pick<NewNames, 'warnings'>
  readonly audit: Pick<SuccessionAudit, 'brokenNames'>
  readonly frameHandler: FrameHandler
  readonly addresses: MixnetAddresses
  readonly wayBack: Pick<ReplySender, 'unanswered'>
  readonly messages: Pick<MessageService, 'counts' | 'clockDoubt'>
  readonly shelf: Pick<BlobService, 'counts'>
  readonly rings: Pick<PushNotificationService, 'counts'>
  readonly ownMixnet: Pick<MixnetService, 'summary'>
  readonly invitations: Pick<InvitationCodeStore, 'counts'>
  readonly polls: Pick<PollService, 'counts'>
  readonly late: DeferredOverlay
  readonly presences: PresenceTable
  readonly reports: Pick<PeerReports, 'of'>
  readonly votingKeys: VotingKeys
  readonly recovery: Pick<RecoveryWatch, 'pending'>
  readonly checkpointWatch: Pick<CheckpointWatch, 'assess'>
  readonly faultInjection: boolean
  readonly life: NodeLifecycle
  readonly clock: () => number
}

export function collectNodeStatus(deps: StatusDeps): NodeStatus {
  const { federation, store, driver, life: lifecycle, late, addresses } = deps
  const { reachability } = addresses.current.requestLoop
  const { responder } = addresses.current
  const driverStatus = driver.status
  const { settled, undecided, waiting, exposed, contradicted } = driverStatus
  const { epoch, members, quorum } = federation.current
  const namesRoot = store.namesRoot()
  const peers = collectPeerStatuses(deps)
  const assessment = assessOwnQuorum(deps, peers)
  const state = reportedNodeState(lifecycle, driver)
  const change = describeEpochChange(driverStatus)
  const health = checkNodeHealth(deps)
  const role = ownRoleInFederation(federation)
  const ownMixnet = deps.ownMixnet.summary
  const polls = deps.polls.counts(deps.clock())
  const orders = collectOrderStatus(deps)
  const { pending: pendingRecovery } = deps.recovery
  const { warning: checkpointWarning, ...checkpoint } = assessCheckpoint(
    deps.checkpointWatch,
    deps,
    peers,
    assessment,
  )
  const installed = newestRecoveryOf(federation.chain)?.recovery
  return {
    summary: summariseStatus({
      pendingRecovery: pendingRecovery?.cause,
      state,
      health,
      peers,
      quorum: assessment,
      lag: driverStatus.lag,
      epochChange: change,
      checkpoint: checkpoint.state,
    }),
    state,
    version: programVersion,
    federationId: bytesToHex(federation.id),
    nodeKey: bytesToHex(federation.nodeKey.publicKey),
    role,
    epoch,
    members: members.length,
    quorum,
    quorumCanVote: assessment.canVote,
    quorumReason: assessment.reason,
    membersVoting: assessment.voters,
    ...(installed && { recovery: recoveryFingerprintOf(installed.id) }),
    ...(pendingRecovery && { pendingRecovery }),
    settled,
    voting:
      driverStatus.voting === true
        ? true
        : (damagedNamesReason(deps) ?? driverStatus.voting.reason),
    votingState: role === 'mirror' ? null : ownVotingState(driverStatus),
    synced: driverStatus.synced,
    divergingRange: driverStatus.divergingRange ?? null,
    lag: driverStatus.lag,
    checkpoint,
    epochChange: change,
    exposed: exposed.map((i) => bytesToHex(members[i]?.nodeKey ?? new Uint8Array())),
    contradicted,
    forgeries: { seen: deps.forgeries.count, brokenNames: deps.audit.brokenNames.length },
    evidence: store.evidence().length,
    multiaddrs: late.opened?.multiaddrs ?? [],
    peers,
    files: deps.files.status,
    backup: deps.files.backup,
    warnings: [
      ...deps.files.damage,
      ...deps.files.warnings,
      ...collectWarnings(deps, peers, assessment, ownMixnet),
      ...brokenNamesWarnings(deps.audit.brokenNames),
      ...deps.forgeries.warnings,
      ...deps.newNames.warnings,
      ...orderWarnings(deps),
      ...(checkpointWarning === undefined ? [] : [checkpointWarning]),
    ],
    mixnetAddress: lifecycle.mixnetAddress,
    mixnet: reachability.state,
    mixnetReason: reachability.reason,
    reachability: reachabilityStatus(deps),
    ...(responder && { responder }),
    formerAddresses: formerAddressStatuses(addresses.former),
    ...(ownMixnet && { ownMixnet: { nodes: ownMixnet.nodes, failing: ownMixnet.failing } }),
    ...(federation.current.policy.isByInvitation && {
      invitations: invitationAndVoucherCounts(deps),
    }),
    ...(polls && { polls }),
    ...(orders && { orders }),
    ...store.counts(),
    namesRoot: namesRoot && bytesToHex(namesRoot),
    sessions: deps.routes.size,
    claimsWaiting: waiting,
    undecided,
    messages: deps.messages.counts(),
    shelf: deps.shelf.counts(),
    rings: deps.rings.counts(),
    requests: deps.frameHandler.counts,
    unanswered: deps.wayBack.unanswered,
    uptimeSeconds: Math.round((deps.clock() - lifecycle.startedAtMs) / 1_000),
  }
}

/** Returns the report that this node sends to its peers. */
export function ownStatusReport({ driver: { status }, store }: StatusDeps): StatusReport {
  const { names } = store.counts()
  return { kind: 'status-report', epoch: status.epoch, voting: ownVotingState(status), names }
}

function assessOwnQuorum(deps: StatusDeps, peers: readonly PeerStatus[]): QuorumAssessment {
  const { federation, driver } = deps
  const members = federation.current.members.map((member) => {
    const nodeKey = bytesToHex(member.nodeKey)
    // Every member but this node is among the peers.
    const peer = peers.find((one) => one.nodeKey === nodeKey)
    return { nodeKey, voting: peer?.voting ?? ownVotingState(driver.status) }
  })
  const assessment = assessQuorum(members, federation.current)
  // The only member needs a repair of its names, not the recovery that a lost quorum calls for.
  const reason = members.length === 1 ? damagedNamesReason(deps) : undefined
  return reason === undefined ? assessment : { ...assessment, reason }
}

function damagedNamesReason({ files, federation }: StatusDeps): string | undefined {
  const isAffected = files.areNamesDamaged && ownMemberEntry(federation) !== undefined
  return isAffected ? 'This member does not vote while names.sqlite is damaged.' : undefined
}

function invitationAndVoucherCounts({ invitations, driver, clock }: StatusDeps) {
  const vouchers = driver.status.vouchers.map(({ member, given, usedTwice }) => {
    return { nodeKey: member, given, usedTwice }
  })
  return { ...invitations.counts(clock()), vouchers }
}

function reachabilityStatus({ addresses, life: lifecycle }: StatusDeps): ReachabilityStatus {
  const { requestLoop } = addresses.current
  const { isReachable, sinceMs, roundTripMs, probes } = requestLoop.reachability
  return {
    gateway: gatewayPartOf(lifecycle.mixnetAddress) ?? null,
    reachableSince: isReachable ? new Date(sinceMs).toISOString() : null,
    roundTripMs: roundTripMs === undefined ? null : Math.round(roundTripMs),
    probesSent: probes.sent,
    probesLost: probes.lost,
    dayTraffic: requestLoop.trafficInLast24Hours(),
  }
}

function ownRoleInFederation(federation: Federation): NodeStatus['role'] {
  if (ownMemberEntry(federation) === undefined) return 'mirror'
  return federation.current.members.length === 1 ? 'alone' : 'member'
}

function collectPeerStatuses({
  federation,
  driver,
  late,
  presences,
  reports,
  store,
  clock,
}: StatusDeps): PeerStatus[] {
  return peerStatuses({
    compared: driver.status.peers,
    manifest: federation.current,
    self: bytesToHex(federation.nodeKey.publicKey),
    received: presences.all(),
    reportOf: (node) => reports.of(node),
    own: { ...store.counts(), root: store.namesRoot() },
    connected: late.peers(),
    nowMs: clock(),
  })
}

function collectWarnings(
  deps: StatusDeps,
  peers: readonly PeerStatus[],
  quorum: QuorumAssessment,
  ownMixnet: MixnetSummary | undefined,
): string[] {
  const { federation, driver, votingKeys, late, faultInjection, messages } = deps
  const { percentFull, outbox } = messages.counts()
  const { pending } = deps.recovery
  return buildWarnings({
    pendingRecovery: pending && describePendingRecovery(pending),
    manifest: federation.current,
    driver: driver.status,
    role: ownMemberEntry(federation) === undefined ? 'mirror' : 'member',
    nodeKey: bytesToHex(federation.nodeKey.publicKey),
    hasOverlay: late.opened !== undefined,
    keyFault: votingKeyFault(federation, votingKeys),
    peers,
    quorum,
    faultInjection,
    mailboxesPercentFull: percentFull,
    outboxPercentFull: outbox.percentFull,
    shelfPercentFull: deps.shelf.counts().percentFull,
    clockDoubt: messages.clockDoubt(),
    outOfReach: currentMixnetOutage(deps),
    fallbackReason: deps.addresses.current.responder?.fallbackReason,
    droppingMs: Math.max(
      ...deps.addresses.all.map(({ requestLoop }) => requestLoop.backlog.droppingMs),
    ),
    formerAddresses: formerAddressStatuses(deps.addresses.former),
    ownMixnet,
  })
}

function currentMixnetOutage({ addresses, clock }: StatusDeps): MixnetOutage | undefined {
  const { reachability } = addresses.current.requestLoop
  const { isReachable, isGatewayConnected, isListed, sinceMs, reason } = reachability
  const passedMs = Math.abs(clock() - sinceMs)
  if (isReachable || passedMs < mixnetOutageGraceMs) return undefined
  const isServedElsewhere = addresses.announced !== addresses.current
  return {
    seconds: Math.round(passedMs / 1_000),
    reason,
    isGatewayConnected,
    isGatewayListed: isListed,
    isServedElsewhere,
  }
}

export function checkNodeHealth({
  federation,
  driver,
  addresses,
  presences,
  life: lifecycle,
  clock,
  files,
}: StatusDeps): Health {
  const { publicKey } = federation.nodeKey
  // The node is healthy if any one of its addresses works, so check the announced one.
  const { reachability } = addresses.announced.requestLoop
  const { warnings } = files
  const health = assessHealth({
    nowMs: clock(),
    state: reportedNodeState(lifecycle, driver),
    mixnet: reachability.state,
    mixnetSinceMs: reachability.sinceMs,
    mixnetReason: reachability.reason,
    hasOthers: federation.current.members.some(({ nodeKey }) => !equalBytes(nodeKey, publicKey)),
    memberHeardAtMs: presences.memberHeardAtMs,
    damagedFiles: files.status.damaged,
  })
  return warnings.length === 0 ? health : { ...health, warnings }
}
