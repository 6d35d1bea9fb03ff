/**
 * Builds the warnings for the operator. Each says what is wrong, such as a broken assumption behind the federation's
 * guarantees, and what to do.
 */

import type { DriverStatus } from '../../cluster/ports.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { Role } from '../../proto/members/presence.js'
import type { FormerAddressStatus } from '../addresses/former-address-status.js'
import { almostFullPercent } from '../mailboxes/fair-share.js'
import type { ClockDoubt } from '../mailboxes/steady-clock.js'
import type { MixnetSummary } from '../nym-api/mixnet-service.js'
import type { PeerStatus } from './peer-status.js'
import { hasLostVote, type QuorumAssessment } from './quorum.js'

/** A mixnet outage that has lasted longer than a transport needs to reconnect. */
export interface MixnetOutage {
  readonly seconds: number
  readonly reason: string | undefined
  /** Whether the gateway is connected, in which case the failure is in the mixnet behind it. */
  readonly isGatewayConnected: boolean
  /** Whether nym-api lists the gateway, which newly started clients need in order to find it. */
  readonly isGatewayListed: boolean
  /** Whether clients can still reach the node at a former address. */
  readonly isServedElsewhere: boolean
}

export interface WarningInput {
  readonly manifest: Manifest
  readonly driver: Pick<DriverStatus, 'voting' | 'exposed' | 'contradicted' | 'settled'>
  readonly role: Role
  readonly nodeKey: string
  /** The problem with this member's voting key on disk, if any. */
  readonly keyFault: string | undefined
  readonly peers: readonly PeerStatus[]
  readonly quorum: QuorumAssessment
  /** The warning about a recovery that awaits installation. It replaces all other advice about voting. */
  readonly pendingRecovery?: string | undefined
  /** Whether this node's overlay for connections to other nodes is open. */
  readonly hasOverlay: boolean
  readonly faultInjection: boolean
  /** The percentage of the space for mailboxes that is in use. */
  readonly mailboxesPercentFull: number
  /** The percentage of the space for messages to other nodes that is in use. */
  readonly outboxPercentFull: number
  /** The percentage of the space for files that is in use. */
  readonly shelfPercentFull: number
  /** The reason why the node distrusts the system clock. Undefined while it trusts it. */
  readonly clockDoubt: ClockDoubt | undefined
  /** The current mixnet outage. Undefined while clients can reach this node. */
  readonly outOfReach: MixnetOutage | undefined
  /** How long the node has been dropping requests because replies are sent too slowly. */
  readonly droppingMs: number
  /** The reason why the SDK has replaced the responder, if it has. */
  readonly fallbackReason?: string | undefined
  /** The node's former addresses. Only those that it left automatically cause a warning. */
  readonly formerAddresses: readonly FormerAddressStatus[]
  /** The state of the federation's own mixnet. Undefined if there is none, or this node does not monitor it. */
  readonly ownMixnet: MixnetSummary | undefined
}

/** How long requests must have been dropped before the operator is warned. Shorter floods need no warning. */
const droppingMsMin = 60_000

export function buildWarnings(input: WarningInput): string[] {
  return [
    unreachableWarning(input),
    ...automaticMoveWarnings(input),
    fallbackWarning(input),
    overloadWarning(input),
    conflictingCertificatesWarning(input),
    exposedMembersWarning(input),
    ...(input.pendingRecovery === undefined ? votingWarnings(input) : [input.pendingRecovery]),
    fullMailboxesWarning(input),
    fullOutboxWarning(input),
    fullBlobStoreWarning(input),
    wrongClockWarning(input),
    failingMixnetWarning(input),
    input.faultInjection
      ? 'Fault injection is on: anybody who can use the operator socket can cut off this node.'
      : undefined,
  ].flatMap((one) => one ?? [])
}

function votingWarnings(input: WarningInput): (string | undefined)[] {
  return [
    twoMembersWarning(input),
    missingVotingKeysWarning(input),
    cannotVoteWarning(input),
    noOverlayWarning(input),
    noQuorumWarning(input),
    ...nonVotingPeerWarnings(input),
    laterEpochWarning(input),
  ]
}

const moveAdvice = 'move to another gateway: rookery-node move --gateway best'

function unreachableWarning({ outOfReach }: WarningInput): string | undefined {
  if (outOfReach === undefined) return undefined
  const { seconds, reason, isGatewayConnected, isGatewayListed, isServedElsewhere } = outOfReach
  const why = reason === undefined ? '' : `: ${reason}`
  if (isGatewayConnected && !isGatewayListed) {
    return (
      `New clients have not found this node for ${seconds} s${why}. If this continues, the node moves to another gateway by itself; ` +
      'to move now: rookery-node move --gateway best.'
    )
  }
  const advice = isGatewayConnected
    ? 'The node restarts its mixnet client by itself. If you run a separate nym-client, restart it. If ' +
      `this continues while other nodes work, ${moveAdvice}.`
    : 'The node keeps trying. Check the internet connection and firewall of this machine, and ' +
      `--mixnet-api or --nym-client. If only the gateway is down, ${moveAdvice}.`
  const where = isServedElsewhere ? ' at its new address' : ''
  return `Clients have not reached this node${where} for ${seconds} s${why}. ${advice}`
}

/**
 * Warns of each automatic move until the old address expires, because clients with only the old invite may not reach
 * the node.
 */
function automaticMoveWarnings({ formerAddresses }: WarningInput): string[] {
  return formerAddresses.flatMap(({ gateway, lostBecause, leftAt, servedUntil }) => {
    if (lostBecause === undefined) return []
    return (
      `This node has had a new mixnet address since ${leftAt}, because gateway ${gateway} did not work for a long time: ` +
      `${lostBecause}. Publish the new invite: rookery-node invite. The node keeps trying the old address until ${servedUntil}.`
    )
  })
}

function fallbackWarning({ fallbackReason }: WarningInput): string | undefined {
  if (fallbackReason === undefined) return undefined
  return (
    `Nym's SDK has replaced the responder, because ${fallbackReason}. The node has the same address, but is slower. ` +
    'Restart it to try the responder again. If this repeats while the mixnet works, use --transport sdk.'
  )
}

function overloadWarning({ droppingMs }: WarningInput): string | undefined {
  if (droppingMs < droppingMsMin) return undefined
  return (
    `The node is overloaded: it has dropped requests for ${Math.round(droppingMs / 60_000)} min, because the mixnet ` +
    'is too slow for all answers. Clients try again and use other nodes. If this continues, run ' +
    'another node or a mirror, and publish its invite too.'
  )
}

function fullMailboxesWarning({ mailboxesPercentFull: percent }: WarningInput): string | undefined {
  if (percent < almostFullPercent) return undefined
  return (
    `The mailboxes are ${percent} % full: ${describeEffectOfFullStore(percent)}. Increase ` +
    '--mailboxes-megabytes.'
  )
}

function fullBlobStoreWarning({ shelfPercentFull: percent }: WarningInput): string | undefined {
  if (percent < almostFullPercent) return undefined
  return (
    `The file storage is ${percent} % full: ${describeEffectOfFullStore(percent)}. Increase ` +
    '--shelf-megabytes.'
  )
}

function fullOutboxWarning({ outboxPercentFull: percent }: WarningInput): string | undefined {
  if (percent < almostFullPercent) return undefined
  return (
    `The outbox for messages to other nodes is ${percent} % full: ${describeEffectOfFullStore(percent)}. ` +
    'It empties when the other nodes are back: check peers to see which are down.'
  )
}

/** Describes the effect of a store being this full. The 75 % threshold comes from mailboxes/fair-share.ts. */
function describeEffectOfFullStore(percent: number): string {
  return percent < 100
    ? 'above 75 %, names with a lot of data cannot store more'
    : 'nothing more can be stored'
}

function wrongClockWarning({ clockDoubt }: WarningInput): string | undefined {
  if (clockDoubt === undefined) return undefined
  const { aheadMs, believedInMs } = clockDoubt
  const days = (Math.abs(aheadMs) / 86_400_000).toFixed(1)
  return (
    `The clock of this machine is ${days} days ${aheadMs > 0 ? 'ahead of' : 'behind'} the time that this ` +
    'node expects: it was changed, or the machine was off. Correct it if it is wrong. No ' +
    'messages are lost. The node accepts the clock once most members have the same time, or in ' +
    `${countWithNoun(Math.ceil(believedInMs / 3_600_000), 'hour')}.`
  )
}

function failingMixnetWarning({ ownMixnet }: WarningInput): string | undefined {
  const { nodes = 0, failing = 0, missing } = ownMixnet ?? {}
  if (failing === 0 && missing === undefined) return undefined
  const verb = failing === 1 ? 'does' : 'do'
  const silent = `${failing} of ${countWithNoun(nodes, 'node')} of the federation's own mixnet ${verb} not answer.`
  const why = 'For details: rookery-node mixnet list.'
  return [failing === 0 ? undefined : silent, missing, why].filter(Boolean).join(' ')
}

function conflictingCertificatesWarning({ driver }: WarningInput): string | undefined {
  if (driver.contradicted === 0) return undefined
  return (
    `More members are dishonest than the federation can tolerate: ${countWithNoun(driver.contradicted, 'slot has', 'slots have')} two ` +
    'certificates. Replace the dishonest ones, keep all data directories, and compare the evidence with the other operators.'
  )
}

function exposedMembersWarning({ manifest, driver }: WarningInput): string | undefined {
  const exposed = driver.exposed.length
  if (exposed === 0) return undefined
  const tolerated = faultsTolerated(manifest.members.length)
  const keys = driver.exposed.flatMap((i) => shortMemberKeyOrEmpty(manifest, i)).join(', ')
  const advice = 'Remove or replace them: rookery-node propose remove NODEKEY.'
  if (exposed <= tolerated)
    return `There is proof that ${exposed} of at most ${tolerated} tolerated members broke the rules: ${keys}. ${advice}`
  return (
    `There is proof that ${countWithNoun(exposed, 'member')} broke the rules (${keys}), but ` +
    `${countWithNoun(manifest.members.length, 'member tolerates', 'members tolerate')} ${tolerated}. ${advice}`
  )
}

function shortMemberKeyOrEmpty({ members }: Manifest, index: number): string[] {
  const key = members[index]?.nodeKey
  return key === undefined ? [] : [Buffer.from(key.subarray(0, 4)).toString('hex')]
}

function twoMembersWarning({ manifest }: WarningInput): string | undefined {
  if (manifest.members.length !== 2) return undefined
  return 'With two members, registrations stop when one is down. Run four members, or one.'
}

function missingVotingKeysWarning({ manifest, quorum }: WarningInput): string | undefined {
  const missing = manifest.members.flatMap(({ votingKey }, i) => (votingKey ? [] : [i]))
  if (missing.length === 0 || quorum.cause === 'lost') return undefined
  return (
    `${missing.length === 1 ? 'Member' : 'Members'} ${missing.join(', ')} ${missing.length === 1 ? 'has' : 'have'} no voting key in ` +
    `epoch ${manifest.epoch}: only ${manifest.members.length - missing.length} of ${manifest.members.length} members can vote, and ` +
    `${manifest.quorum} are needed. Start the missing ones, then run: rookery-node propose renew.`
  )
}

function cannotVoteWarning(input: WarningInput): string | undefined {
  const { driver, role, keyFault, nodeKey, quorum } = input
  // Both remedies below need a quorum.
  if (role !== 'member' || quorum.cause === 'lost') return undefined
  if (driver.voting !== true && driver.voting.code === 'restored') {
    return `This member cannot vote: ${driver.voting.reason} Stop this node, and ${rejoinAdvice(nodeKey)}.`
  }
  if (keyFault === undefined) return undefined
  return (
    `This member cannot vote: ${keyFault} It has a new key for the next epoch. To ` +
    'start that epoch: rookery-node propose renew.'
  )
}

/**
 * Returns the instructions for rejoining with a new node key. This node does not know its last votes under the old key,
 * so it must not vote with it again.
 */
function rejoinAdvice(nodeKey: string): string {
  return (
    'rejoin with a new key: rookery-node init --member --data NEW --genesis FILE, start it, and ' +
    `then on a member: rookery-node propose replace ${nodeKey.slice(0, 8)} CARD`
  )
}

function noOverlayWarning({ manifest, hasOverlay }: WarningInput): string | undefined {
  if (hasOverlay || manifest.members.length < 2) return undefined
  return 'This node is not connected to other nodes. Restart it with --listen, so that members can reach it.'
}

/** Warns if no quorum can vote. A wait is normal after every restart and epoch change, so only the summary shows it. */
function noQuorumWarning({ quorum, hasOverlay }: WarningInput): string | undefined {
  const isUnreachable = hasOverlay && quorum.cause === 'unreachable'
  return isUnreachable || quorum.cause === 'lost' ? quorum.reason : undefined
}

/** Warns of other members that are online and listed with a voting key, but report that they cannot use it. */
function nonVotingPeerWarnings({ manifest, peers, quorum }: WarningInput): string[] {
  if (quorum.cause === 'lost') return []
  return peers.filter(hasLostVote).flatMap(({ nodeKey, member, voting }) => {
    if (member === null || manifest.members[member]?.votingKey === undefined) return []
    const key = nodeKey.slice(0, 8)
    return voting === 'no-key'
      ? `Member ${key} is online but has lost its voting key. While a quorum can vote, run: rookery-node propose renew.`
      : `Member ${key} runs from an old copy and cannot vote. While a quorum can vote, run: rookery-node propose replace ${key} CARD.`
  })
}

function laterEpochWarning({ manifest, peers }: WarningInput): string | undefined {
  const newer = peers.filter(
    ({ epoch, member }) => member !== null && (epoch ?? 0) > manifest.epoch,
  )
  if (newer.length === 0) return undefined
  const members = countWithNoun(newer.length, 'member is', 'members are')
  return `${members} in a later epoch than ${manifest.epoch}. This node is catching up.`
}
