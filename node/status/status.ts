/** How a node is, for its operator. */
import type { CarrierState, CarrierTraffic } from '../../client/mixnet/carrier.js'
import type { Driver, VotingKeys } from '../../cluster/ports.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { gatewayOf } from '../../proto/invites/mixnet-address.js'
import type { NodeState } from '../../proto/members/presence.js'
import { type FormerAddressStatus, formerStatuses } from '../addresses/former-status.js'
import type { MixnetAddresses } from '../addresses/mixnet-addresses.js'
import type { WayBack } from '../addresses/reply-address.js'
import type { ShelfCounts } from '../blobs/shelf.js'
import type { ShelfService } from '../blobs/shelf-service.js'
import type { InvitationCounts, Invitations } from '../invitations/invitations.js'
import { type Federation, selfIn, votingKeyFault } from '../membership/federation.js'
import type { MessageCounts, MessageService } from '../messages/message-service.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'
import type { MixnetService, MixnetSummary } from '../nym-api/mixnet-service.js'
import type { LateOverlay } from '../peers/peering.js'
import type { Presences } from '../peers/presences.js'
import type { PollCounts, Polls } from '../polls/polls.js'
import type { RingCounts, RingService } from '../push/ring-service.js'
import type { FrameCounts, FrameHandler } from '../requests/handle-frame.js'
import type { Store } from '../store/store.js'
import { programVersion } from '../version.js'
import { epochChange } from './epoch-report.js'
import { type Health, healthOf, mixnetPatienceMs } from './health.js'
import { type PeerStatus, peerStatuses } from './peer-status.js'
import { summaryOf } from './summary.js'
import { type OutOfReach, warningsOf } from './warnings.js'

/** How clients reach a node. */
export interface ReachabilityStatus {
  /** Key of the gateway that the mixnet address names; null until there is one. */
  readonly gateway: string | null
  /** Since when it can be reached, as ISO 8601; null while it cannot. */
  readonly reachableSince: string | null
  /** Of the last message of this node to itself that came back. */
  readonly roundTripMs: number | null
  /** Such messages since the start. */
  readonly probesSent: number
  readonly probesLost: number
  /** To and from the gateway in the last 24 hours; undefined where the carrier does not know. */
  readonly dayTraffic: CarrierTraffic | undefined
}

/** How a node is, in one sentence and in numbers: what `rookery-node status --json` prints. */
export interface NodeStatus {
  /** How the node is, in one sentence. */
  readonly summary: string
  readonly state: NodeState
  readonly version: string
  readonly federationId: string
  readonly nodeKey: string
  /** Alone: the only member. */
  readonly role: 'alone' | 'member' | 'mirror'
  readonly epoch: number
  /** Members of the epoch, and how many of them decide. */
  readonly members: number
  readonly quorum: number
  readonly settled: boolean
  /** Whether this member votes now, and if not, why. */
  readonly voting: true | string
  /** Whether q members, this one included, were lately found to hold the same names. */
  readonly synced: boolean
  /** Hex digits with which the slots begin that were last found to differ; '': all; null: none known. */
  readonly divergingRange: string | null
  /** Names that are known to be missing here. */
  readonly lag: number
  /** What the node does on its way into a new epoch, and how far it has come; undefined when it has settled. */
  readonly epochChange: string | undefined
  /** Node keys of members of this epoch that evidence exposes. */
  readonly exposed: readonly string[]
  /** Slots of which two certificates were seen: more members lie than the federation bears. */
  readonly contradicted: number
  /** Pieces of evidence in the store, of all epochs. */
  readonly evidence: number
  /** Where other nodes can dial this one. */
  readonly multiaddrs: readonly string[]
  readonly peers: readonly PeerStatus[]
  /** What the operator should know and do, in sentences. */
  readonly warnings: readonly string[]
  /** Empty until the node is in the mixnet. */
  readonly mixnetAddress: string
  /** `connected` while messages of this node to itself come back. */
  readonly mixnet: CarrierState
  /** What is known to keep clients from reaching this node; undefined while they do. */
  readonly mixnetReason: string | undefined
  readonly reachability: ReachabilityStatus
  /** Those that this node has left for the one above, and still serves; oldest first. */
  readonly formerAddresses: readonly FormerAddressStatus[]
  /** The federation's own mixnet, where this node looks after it: its nodes, and those that do not answer. */
  readonly ownMixnet?: Pick<MixnetSummary, 'nodes' | 'failing'>
  /** Where names are by invitation: codes of this node, and for how many newcomers each member has vouched in a week. */
  readonly invitations?: InvitationCounts & {
    readonly vouchers: readonly {
      readonly nodeKey: string
      readonly given: number
      /** Numbers that it has used for two newcomers: it lies, or runs from an old copy. */
      readonly usedTwice: number
    }[]
  }
  /** Once there was one here. Nothing tells who has voted. */
  readonly polls?: PollCounts
  readonly names: number
  readonly certificates: number
  /** As it was last finished; undefined before the first time. */
  readonly namesRoot: string | undefined
  readonly sessions: number
  readonly claimsWaiting: number
  /** Names, and perhaps the next manifest, that are being decided. */
  readonly undecided: number
  readonly messages: MessageCounts
  /** Files that wait. */
  readonly shelf: ShelfCounts
  /** Sleeping pages that are rung. */
  readonly rings: RingCounts
  readonly requests: FrameCounts
  /** Answers that the carrier could not take. */
  readonly unanswered: number
  readonly uptimeSeconds: number
}

/** What of a node changes while it lives, and its presence tells. */
export interface Life {
  state: NodeState
  mixnetAddress: string
  readonly startedAtMs: number
}

/** A node counts as synchronising until it has settled, and while it knows that names are missing here. */
export function stateOf({ state }: Life, driver: Driver): NodeState {
  if (state !== 'serving') return state
  const { settled, synced, lag } = driver.status
  return settled && (synced || lag === 0) ? 'serving' : 'synchronising'
}

export interface StatusParts {
  readonly federation: Federation
  readonly store: Store
  readonly routes: ReplyRoutes
  readonly driver: Driver
  readonly frameHandler: FrameHandler
  readonly addresses: MixnetAddresses
  readonly wayBack: Pick<WayBack, 'unanswered'>
  readonly messages: Pick<MessageService, 'counts' | 'clockDoubt'>
  readonly shelf: Pick<ShelfService, 'counts'>
  readonly rings: Pick<RingService, 'counts'>
  readonly ownMixnet: Pick<MixnetService, 'summary'>
  readonly invitations: Pick<Invitations, 'counts'>
  readonly polls: Pick<Polls, 'counts'>
  readonly late: LateOverlay
  readonly presences: Presences
  readonly votingKeys: VotingKeys
  readonly faultInjection: boolean
  readonly life: Life
  readonly clock: () => number
}

export function statusOf(parts: StatusParts): NodeStatus {
  const { federation, store, driver, life, late, addresses } = parts
  const { reachability } = addresses.current.side
  const decided = driver.status
  const { settled, undecided, waiting, exposed, contradicted } = decided
  const { epoch, members, quorum } = federation.current
  const namesRoot = store.namesRoot()
  const peers = peersOf(parts)
  const state = stateOf(life, driver)
  const change = epochChange(decided)
  const health = nodeHealth(parts)
  const ownMixnet = parts.ownMixnet.summary
  const polls = parts.polls.counts(parts.clock())
  return {
    summary: summaryOf({ state, health, peers, lag: decided.lag, epochChange: change }),
    state,
    version: programVersion,
    federationId: bytesToHex(federation.id),
    nodeKey: bytesToHex(federation.nodeKey.publicKey),
    role: roleOf(federation),
    epoch,
    members: members.length,
    quorum,
    settled,
    voting: decided.voting === true ? true : decided.voting.reason,
    synced: decided.synced,
    divergingRange: decided.divergingRange ?? null,
    lag: decided.lag,
    epochChange: change,
    exposed: exposed.map((i) => bytesToHex(members[i]?.nodeKey ?? new Uint8Array())),
    contradicted,
    evidence: store.evidence().length,
    multiaddrs: late.opened?.multiaddrs ?? [],
    peers,
    warnings: warnings(parts, peers, ownMixnet),
    mixnetAddress: life.mixnetAddress,
    mixnet: reachability.state,
    mixnetReason: reachability.reason,
    reachability: reachabilityStatus(parts),
    formerAddresses: formerStatuses(addresses.former),
    ...(ownMixnet && { ownMixnet: { nodes: ownMixnet.nodes, failing: ownMixnet.failing } }),
    ...(federation.current.policy.isByInvitation && { invitations: invitationsOf(parts) }),
    ...(polls && { polls }),
    ...store.counts(),
    namesRoot: namesRoot && bytesToHex(namesRoot),
    sessions: parts.routes.size,
    claimsWaiting: waiting,
    undecided,
    messages: parts.messages.counts(),
    shelf: parts.shelf.counts(),
    rings: parts.rings.counts(),
    requests: parts.frameHandler.counts,
    unanswered: parts.wayBack.unanswered,
    uptimeSeconds: Math.round((parts.clock() - life.startedAtMs) / 1_000),
  }
}

function invitationsOf({ invitations, driver, clock }: StatusParts) {
  const vouchers = driver.status.vouchers.map(({ member, given, usedTwice }) => {
    return { nodeKey: member, given, usedTwice }
  })
  return { ...invitations.counts(clock()), vouchers }
}

function reachabilityStatus({ addresses, life }: StatusParts): ReachabilityStatus {
  const { side } = addresses.current
  const { isReachable, sinceMs, roundTripMs, probes } = side.reachability
  return {
    gateway: gatewayOf(life.mixnetAddress) ?? null,
    reachableSince: isReachable ? new Date(sinceMs).toISOString() : null,
    roundTripMs: roundTripMs === undefined ? null : Math.round(roundTripMs),
    probesSent: probes.sent,
    probesLost: probes.lost,
    dayTraffic: side.dayTraffic(),
  }
}

function roleOf(federation: Federation): NodeStatus['role'] {
  if (selfIn(federation) === undefined) return 'mirror'
  return federation.current.members.length === 1 ? 'alone' : 'member'
}

function peersOf({ federation, driver, late, presences, clock }: StatusParts): PeerStatus[] {
  return peerStatuses({
    compared: driver.status.peers,
    manifest: federation.current,
    self: bytesToHex(federation.nodeKey.publicKey),
    received: presences.all(),
    connected: late.peers(),
    nowMs: clock(),
  })
}

function warnings(
  parts: StatusParts,
  peers: readonly PeerStatus[],
  ownMixnet: MixnetSummary | undefined,
): string[] {
  const { federation, driver, votingKeys, late, faultInjection, messages } = parts
  const { percentFull, outbox } = messages.counts()
  return warningsOf({
    manifest: federation.current,
    driver: driver.status,
    role: selfIn(federation) === undefined ? 'mirror' : 'member',
    nodeKey: bytesToHex(federation.nodeKey.publicKey),
    hasOverlay: late.opened !== undefined,
    keyFault: votingKeyFault(federation, votingKeys),
    peers,
    faultInjection,
    mailboxesPercentFull: percentFull,
    outboxPercentFull: outbox.percentFull,
    shelfPercentFull: parts.shelf.counts().percentFull,
    clockDoubt: messages.clockDoubt(),
    outOfReach: outOfReach(parts),
    droppingMs: Math.max(...parts.addresses.all.map(({ side }) => side.backlog.droppingMs)),
    formerAddresses: formerStatuses(parts.addresses.former),
    ownMixnet,
  })
}

function outOfReach({ addresses, clock }: StatusParts): OutOfReach | undefined {
  const { reachability } = addresses.current.side
  const { isReachable, isGatewayConnected, isListed, sinceMs, reason } = reachability
  const passedMs = Math.abs(clock() - sinceMs)
  if (isReachable || passedMs < mixnetPatienceMs) return undefined
  const isServedElsewhere = addresses.announced !== addresses.current
  return {
    seconds: Math.round(passedMs / 1_000),
    reason,
    isGatewayConnected,
    isGatewayListed: isListed,
    isServedElsewhere,
  }
}

export function nodeHealth({
  federation,
  driver,
  addresses,
  presences,
  life,
  clock,
}: StatusParts): Health {
  const { publicKey } = federation.nodeKey
  // One address of a node is enough.
  const { reachability } = addresses.announced.side
  return healthOf({
    nowMs: clock(),
    state: stateOf(life, driver),
    mixnet: reachability.state,
    mixnetSinceMs: reachability.sinceMs,
    mixnetReason: reachability.reason,
    hasOthers: federation.current.members.some(({ nodeKey }) => !equalBytes(nodeKey, publicKey)),
    memberHeardAtMs: presences.memberHeardAtMs,
  })
}
