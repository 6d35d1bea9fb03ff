/** Builds the response bodies of the HTTP API from the node's state. */
import type { Suspension } from '../../cluster/orders/order-book.js'
import type { NameContest, NameLookupResult } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { ProposalSummary } from '../membership/proposal-summary.js'
import type { MixnetAnswer } from '../nym-api/mixnet-command.js'
import { type MeasuredPath, qualityOfNodes } from '../quality/quality-table.js'
import type { Health } from '../status/health.js'
import type { NodeStatus } from '../status/status.js'
import { countAgreeingMembers } from '../status/summary.js'
import type * as schemas from './schemas.js'
import type { ResponseOf } from './schemas.js'

/**
 * The node state that the HTTP API can read. None of it reveals who has sent requests to the node, or what they asked.
 */
export interface HttpDataSource {
  readonly status: () => NodeStatus
  readonly health: () => Health
  /** Returns the newest manifest. */
  readonly manifest: () => Manifest
  readonly contests: (countMax: number) => readonly NameContest[]
  readonly proposals: () => readonly ProposalSummary[]
  readonly suspensions: () => readonly Suspension[]
  /** Returns the number of packets sent to and received from the mixnet in the last second. */
  readonly packets: () => { readonly sent: number; readonly received: number }
  /** Returns the measured quality of the mixnet paths between members. */
  readonly ways: () => readonly MeasuredPath[]
  readonly look: (name: string) => NameLookupResult
  /** Returns the state of the federation's own mixnet, or undefined if this node does not monitor it. */
  readonly ownMixnet: () => MixnetAnswer | undefined
}

/** A snapshot of the node's state, from which most responses are built. */
export interface NodeSnapshot {
  readonly status: NodeStatus
  readonly health: Health
  readonly manifest: Manifest
}

export function statusResponse({
  status,
  health,
}: NodeSnapshot): ResponseOf<typeof schemas.Status> {
  const { summary, state, version, uptimeSeconds, role, voting } = status
  const { epoch, members, quorum, quorumCanVote, quorumReason, membersVoting, warnings } = status
  return {
    summary,
    healthy: health.healthy,
    state,
    version,
    uptimeSeconds,
    role,
    voting: voting === true,
    epoch,
    members,
    quorum,
    quorumCanVote,
    quorumReason,
    pendingRecovery: status.pendingRecovery?.fingerprint,
    membersVoting,
    checkpoint: status.checkpoint,
    warnings,
  }
}

export function mixnetConnectionResponse({
  status,
}: NodeSnapshot): ResponseOf<typeof schemas.MixnetWay> {
  const { gateway, reachableSince, roundTripMs, probesSent, probesLost } = status.reachability
  return {
    state: status.mixnet,
    reason: status.mixnetReason,
    address: status.mixnetAddress || null,
    gateway,
    reachableSince,
    roundTripMs,
    probesSent,
    probesLost,
    replyBlocks: status.responder?.replyBlocks,
  }
}

export function presenceResponse({
  status,
  manifest,
}: NodeSnapshot): ResponseOf<typeof schemas.Presence> {
  const { nodeKey, role, state, version, epoch, names, mixnetAddress, multiaddrs } = status
  const own = manifest.members.findIndex((member) => bytesToHex(member.nodeKey) === nodeKey)
  const self = {
    nodeKey,
    isSelf: true,
    member: own === -1 ? null : own,
    state,
    version,
    epoch,
    names,
    certificates: status.certificates,
    voting: status.votingState,
    role: role === 'mirror' ? ('mirror' as const) : ('member' as const),
    mixnetAddress: mixnetAddress || null,
    connected: true,
    agrees: null,
    heardMsAgo: 0,
    multiaddrs,
  }
  const others = status.peers.map(({ lagMs, announcesKey, namesRoot, ...peer }) => ({
    ...peer,
    isSelf: false,
    heardMsAgo: lagMs,
  }))
  const sortIndex = ({ member }: { readonly member: number | null }) => member ?? Number.MAX_VALUE
  const nodes = [self, ...others]
    .map((node) => ({
      ...node,
      ...status.orders?.labels.find((one) => one.nodeKey === node.nodeKey),
    }))
    .sort((a, b) => sortIndex(a) - sortIndex(b))
  const { vouchers } = status.invitations ?? {}
  if (vouchers === undefined) return { nodes }
  const vouchersGivenBy = (key: string) => vouchers.find((one) => one.nodeKey === key)?.given ?? 0
  return { nodes: nodes.map((node) => ({ ...node, vouched: vouchersGivenBy(node.nodeKey) })) }
}

export function publicKeysResponse({
  status,
  manifest,
}: NodeSnapshot): ResponseOf<typeof schemas.Keys> {
  const { federationId, nodeKey, epoch } = status
  const members = manifest.members.map((member) => ({
    nodeKey: bytesToHex(member.nodeKey),
    votingKey: member.votingKey === undefined ? null : bytesToHex(member.votingKey),
  }))
  return { federationId, nodeKey, epoch, members }
}

export function countsResponse({ status }: NodeSnapshot): ResponseOf<typeof schemas.Counts> {
  const { names, certificates, undecided, claimsWaiting, sessions, unanswered } = status
  const { requests, answers, refusals, repeats, foreign, dropped } = status.requests
  return {
    names,
    certificates,
    undecided,
    waiting: claimsWaiting,
    sessions,
    unanswered,
    requests,
    answers,
    refusals,
    repeats,
    nymchat: foreign,
    dropped: Object.values(dropped).reduce((sum, count) => sum + count, 0),
  }
}

export function syncResponse({ status }: NodeSnapshot): ResponseOf<typeof schemas.Sync> {
  const { synced, settled, epochChange, lag, namesRoot = null, peers } = status
  return {
    synced,
    settled,
    change: epochChange,
    missing: lag,
    namesRoot,
    ...countAgreeingMembers(peers),
  }
}

export function evidenceResponse({
  status,
}: NodeSnapshot): ResponseOf<typeof schemas.EvidenceReport> {
  const { exposed, contradicted, evidence } = status
  return { exposed, contradicted, pieces: evidence }
}

export function mailboxesResponse({ status }: NodeSnapshot): ResponseOf<typeof schemas.Mailboxes> {
  const { names, waiting, bytes, keyPackageBytes, percentFull, stored, refused } = status.messages
  const { files, bytes: fileBytes, percentFull: shelfPercentFull } = status.shelf
  return {
    names,
    waiting,
    bytes,
    keyPackageBytes,
    percentFull,
    stored,
    refused,
    files,
    fileBytes,
    shelfPercentFull,
  }
}

export function outboxResponse({ status }: NodeSnapshot): ResponseOf<typeof schemas.Outbox> {
  const { queued, bytes, percentFull, oldestMs, delivered, expired } = status.messages.outbox
  return {
    waiting: queued,
    bytes,
    percentFull,
    delivered,
    failed: expired,
    oldestAt: oldestMs === undefined ? null : new Date(oldestMs).toISOString(),
  }
}

export function pathQualityResponse(
  ways: readonly MeasuredPath[],
): ResponseOf<typeof schemas.Quality> {
  const percent = (part: number) => Math.round(part * 1_000) / 10
  const formatMeasurement = <Measured extends Pick<MeasuredPath, 'lost' | 'roundTripMs'>>(
    one: Measured,
  ) => {
    const { lost, roundTripMs = null, ...identity } = one
    return { ...identity, lostPercent: percent(lost), roundTripMs }
  }
  return { nodes: qualityOfNodes(ways).map(formatMeasurement), ways: ways.map(formatMeasurement) }
}

/**
 * Builds the response to a name lookup.
 * @param name The name in normal form.
 */
export function nameLookupResponse(
  name: string,
  known: NameLookupResult,
): ResponseOf<typeof schemas.Name> {
  if (known.kind !== 'certificate') {
    return { name, status: known.kind === 'unsettled' ? 'unknown' : known.kind }
  }
  const { action, sequence, ownerKey, issuedAtMs } = known.certificate.registration
  return {
    name,
    status: action === 'retire' ? 'retired' : 'found',
    sequence,
    ownerKey: bytesToHex(ownerKey),
    issuedAt: new Date(issuedAtMs).toISOString(),
  }
}
