/** Simulates the members' operators, who approve and submit the scenario's manifests one by one. */

import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  type ApprovedManifest,
  decodeManifest,
  encodeManifest,
  type Manifest,
  type Member,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { FederationPolicy } from '../../proto/members/policy.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import type { RandomStream } from './random-streams.js'
import type { Change, ChangePlan } from './scenario.js'
import type { MemberNode } from './world-context.js'
import {
  type AwaitedActor,
  randomStreamOf,
  submitClaim,
  type WorldContext,
} from './world-context.js'

const retryMs = 900
const changeGapMinMs = 150
/** The longest time for which a stalled change is alone in its slot, and for which the last operator hesitates. */
const hesitationMaxMs = 1_500
/** A stricter grammar. Worlds claim three-character names while a policy change puts it into force. */
const narrowGrammar = { ...defaultNameGrammar, lengthMin: 4 }

export function startOperators(world: WorldContext): AwaitedActor {
  const { scenario, promises, time } = world
  const chance = randomStreamOf(world, 'operators')
  let next = 0
  let sinceMs: number | undefined

  function submitCurrentPlannedChange(): void {
    const plan = scenario.changes[next]
    if (plan === undefined) return
    const base = promises.census.newest
    const claims = [plan.change, ...(plan.rival ? [plan.rival] : [])]
      .map((change) => approvedManifestForChange(world, base, change, plan))
      .filter((one) => one !== undefined)
    if (claims.length === 0) {
      advanceToNextChange()
      return
    }
    sinceMs = time.nowMs
    const epoch = base.epoch + 1
    if (scenario.approvals === undefined) {
      for (const claim of claims) approveAt(world.nodes, claim)
      submitUntilDecided(claims, epoch, () => chance.below(world.nodes.length))
      return
    }
    const stalled = submitStalledChanges(world, chance, base, plan)
    time.after(stalled === 0 ? 0 : chance.between(0, hesitationMaxMs), () => {
      const submitters = claims.map((claim) => approveAtQuorum(world, chance, base, claim))
      submitUntilDecided(claims, epoch, (i) => submitters[i] ?? 0)
    })
  }

  /**
   * Resubmits the manifests until the epoch is decided. No answer is needed, since an operator sees the decision on
   * their own node.
   * @param nodeFor Returns the index of the node to which the manifest with this index is submitted.
   */
  function submitUntilDecided(
    claims: readonly ApprovedManifest[],
    epoch: number,
    nodeFor: (index: number) => number,
  ): void {
    if (promises.census.newest.epoch >= epoch) {
      sinceMs = undefined
      advanceToNextChange()
      return
    }
    for (const [i, claim] of claims.entries()) {
      submitClaim(world, chance, nodeFor(i), { kind: 'manifest', ...claim }, () => {})
    }
    time.after(retryMs, () => submitUntilDecided(claims, epoch, nodeFor))
  }

  function advanceToNextChange(): void {
    next += 1
    schedulePendingChange()
  }

  function schedulePendingChange(): void {
    const plan = scenario.changes[next]
    if (plan !== undefined)
      time.after(Math.max(changeGapMinMs, plan.atMs - time.nowMs), submitCurrentPlannedChange)
  }

  schedulePendingChange()
  return {
    get finished() {
      return next >= scenario.changes.length
    },
    get waitingSinceMs() {
      return sinceMs
    },
    get waitingFor() {
      return `manifest ${promises.census.newest.epoch + 1}`
    },
  }
}

function approveAt(nodes: readonly MemberNode[], { manifest }: ApprovedManifest): void {
  for (const node of nodes) node.approved.add(bytesToHex(manifest.id))
}

/** Returns the honest members that have a voting key. */
function honestVoters({ nodes }: WorldContext, { members }: Manifest): MemberNode[] {
  return members.flatMap(({ nodeKey, votingKey }) =>
    nodes.filter(({ id, liar }) => id === bytesToHex(nodeKey) && votingKey !== undefined && !liar),
  )
}

/**
 * Lets exactly q honest operators approve a manifest. The last one may do so only after it has been submitted.
 * @returns The index of the node at which it is submitted.
 */
function approveAtQuorum(
  world: WorldContext,
  chance: RandomStream,
  base: Manifest,
  claim: ApprovedManifest,
): number {
  const approvers = chance.some(honestVoters(world, base), base.quorum)
  approveAt(approvers.slice(0, -1), claim)
  const delayMs = chance.happens(0.5) ? 0 : chance.between(0, hesitationMaxMs)
  world.time.after(delayMs, () => approveAt(approvers, claim))
  return approvers[0]?.index ?? 0
}

/**
 * Submits changes that have q signatures, but the approval of only q - 1 operators. That happens if a member loses its
 * record of an approval, or signs and then lies.
 * @returns The number of changes.
 */
function submitStalledChanges(
  world: WorldContext,
  chance: RandomStream,
  base: Manifest,
  plan: ChangePlan,
): number {
  const count = world.scenario.approvals?.stalledChanges ?? 0
  for (let i = 1; i <= count; i++) {
    const policy = { ...base.policy, retentionMs: base.policy.retentionMs + i }
    const claim = approvedManifestForChange(world, { ...base, policy }, { kind: 'none' }, plan)
    if (claim === undefined) continue
    const approvers = chance.some(honestVoters(world, base), base.quorum - 1)
    approveAt(approvers, claim)
    for (const { index } of approvers)
      submitClaim(world, chance, index, { kind: 'manifest', ...claim }, () => {})
  }
  return count
}

/** Returns the next manifest with the signatures of q members, or undefined if the change no longer applies. */
function approvedManifestForChange(
  world: WorldContext,
  base: Manifest,
  change: Change,
  plan: ChangePlan,
): ApprovedManifest | undefined {
  const { nodes, federationId } = world
  const listed = membersAfterChange(world, base, change)
  if (listed === undefined || listed.length === 0) return undefined
  const epoch = base.epoch + 1
  const members: Member[] = listed.map((node) => ({
    nodeKey: node.key.publicKey,
    votingKey: node.index === plan.keyless ? undefined : node.keys.announce(epoch),
    multiaddrs: [],
  }))
  const policy = policyAfterChange(base.policy, change)
  const bytes = encodeManifest({ federationId, epoch, previous: base.id, members, policy })
  const approvals = base.members.flatMap(({ nodeKey }, member) => {
    const node = nodes.find(({ id }) => id === bytesToHex(nodeKey))
    return node === undefined ? [] : [signManifestApproval(federationId, bytes, member, node.key)]
  })
  return { manifest: decodeManifest(bytes), approvals: approvals.slice(-base.quorum) }
}

function membersAfterChange(
  { nodes, promises }: WorldContext,
  base: Manifest,
  change: Change,
): MemberNode[] | undefined {
  const present = base.members.flatMap(({ nodeKey }) =>
    nodes.filter(({ id }) => id === bytesToHex(nodeKey)),
  )
  const has = (index: number) => present.some((node) => node.index === index)
  const joining = change.kind === 'add' ? change.node : change.kind === 'replace' ? change.by : -1
  const leaving = change.kind === 'remove' || change.kind === 'replace' ? change.node : -1
  const newcomer = nodes[joining]
  if (joining !== -1 && (newcomer === undefined || has(joining))) return undefined
  if (leaving !== -1 && !has(leaving)) return undefined
  // A node that was restored from an old backup must not rejoin under its old key.
  if (newcomer !== undefined && promises.census.isFaulty(newcomer.id) && !newcomer.liar) {
    return undefined
  }
  const staying = present.filter(({ index }) => index !== leaving)
  return newcomer === undefined ? staying : [...staying, newcomer]
}

function policyAfterChange(policy: FederationPolicy, change: Change): FederationPolicy {
  switch (change.kind) {
    case 'grammar':
      return {
        ...policy,
        names:
          policy.names.lengthMin === narrowGrammar.lengthMin ? defaultNameGrammar : narrowGrammar,
      }
    case 'quarantine':
      return { ...policy, quarantineMs: policy.quarantineMs + 400 }
    case 'invitations':
      return { ...policy, isByInvitation: policy.isByInvitation ? undefined : true }
    default:
      return policy
  }
}
