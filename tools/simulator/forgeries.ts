/** Forges invalid messages, with wrong signatures, wrong roots, or proofs of something else. */
import type { PeerMessage } from '../../cluster/messages.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signProposal } from '../../proto/decisions/proposal.js'
import type { Vote, VoteProof } from '../../proto/decisions/votes.js'
import { signatureBytes } from '../../proto/limits.js'
import { manifestSlotId } from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import { signVoteAs } from './liar-votes.js'
import { impostorClaim } from './owners.js'
import type { RandomStream } from './random-streams.js'
import type { MemberNode, WorldContext } from './world-context.js'

export function forgeMessage(
  world: WorldContext,
  chance: RandomStream,
  node: MemberNode,
): PeerMessage | undefined {
  const claim = pickRegistrationClaim(world, chance)
  if (claim === undefined) return undefined
  return chance.pick(forgeries)(world, chance, node, claim)
}

type Forgery = (
  world: WorldContext,
  chance: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) => PeerMessage | undefined

const forgeries: readonly Forgery[] = [
  forgeCertificate,
  forgePolka,
  forgeProposal,
  forgeVoteBatch,
  forgeManifest,
  forgeEvidence,
  forgeClaim,
  forgeEpochClose,
]

function pickRegistrationClaim(
  world: WorldContext,
  chance: RandomStream,
): (Claim & { kind: 'registration' }) | undefined {
  const { registry } = world.promises
  const slots = [...registry.slots()]
  if (slots.length === 0) return undefined
  const claim = registry.claim(chance.pick(registry.rivals(chance.pick(slots))))
  return claim?.kind === 'registration' ? claim : undefined
}

function firstRoundPrevoteFor(
  world: WorldContext,
  { registration }: { registration: { slot: Uint8Array; id: Uint8Array } },
): Vote {
  const { epoch } = world.promises.census.newest
  const { slot, id } = registration
  const { federationId } = world
  return { federationId, epoch, slot, round: 0, phase: 'prevote', value: id }
}

/** Returns a fake quorum, in which the liar's own signature is attributed to each member. */
function forgeQuorum(world: WorldContext, node: MemberNode, vote: Vote): VoteProof[] {
  const { quorum } = world.promises.census.newest
  const signature = signVoteAs(world, node, vote)?.signature ?? new Uint8Array(signatureBytes)
  return Array.from({ length: quorum }, (_, member) => ({
    member,
    batchNumber: 1,
    leafCount: 1,
    leafIndex: 0,
    path: [],
    signature,
  }))
}

function forgeCertificate(
  world: WorldContext,
  _: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) {
  const vote = { ...firstRoundPrevoteFor(world, claim), phase: 'precommit' as const }
  const precommits = forgeQuorum(world, node, vote)
  const { registration } = claim
  return {
    kind: 'certificate' as const,
    certificate: { registration, epoch: vote.epoch, round: 0, precommits },
  }
}

function forgePolka(
  world: WorldContext,
  _: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) {
  const vote = firstRoundPrevoteFor(world, claim)
  const { slot, id } = claim.registration
  const prevotes = forgeQuorum(world, node, vote)
  return { kind: 'polka' as const, slot, value: id, epoch: vote.epoch, round: 3, prevotes }
}

function forgeProposal(
  world: WorldContext,
  chance: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) {
  const { epoch, members } = world.promises.census.newest
  const signer = node.keys.signer(epoch)
  const member = world.promises.census.memberOf(epoch, node.id) ?? 0
  if (signer === undefined) return undefined
  const { slot, id } = claim.registration
  const round = 1 + chance.below(2 * members.length)
  const content = { federationId: world.federationId, epoch, slot, round, value: id }
  const validRound = chance.happens(0.7) ? { epoch, round: round - 1 } : undefined
  const prevotes = validRound ? forgeQuorum(world, node, firstRoundPrevoteFor(world, claim)) : []
  const signed = signProposal({ ...content, validRound }, member, signer)
  return { kind: 'proposal' as const, offer: { proposal: signed, prevotes, claim } }
}

/** Forges a vote batch that names a random member but is signed by the liar. */
function forgeVoteBatch(
  world: WorldContext,
  chance: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) {
  const vote = firstRoundPrevoteFor(world, claim)
  const batch = signVoteAs(world, node, vote)
  if (batch === undefined) return undefined
  const member = chance.below(world.promises.census.newest.members.length)
  return { kind: 'batch' as const, batch: { ...batch, member } }
}

/** Forges a certificate for the next manifest, whose precommits are all signed by the liar. */
function forgeManifest(world: WorldContext, chance: RandomStream, node: MemberNode) {
  const { registry, census } = world.promises
  const slot = bytesToHex(manifestSlotId(world.federationId, census.newest.epoch + 1))
  const rivals = registry.rivals(slot)
  if (rivals.length === 0) return undefined
  const claim = registry.claim(chance.pick(rivals))
  if (claim?.kind !== 'manifest') return undefined
  const epoch = census.newest.epoch
  const vote: Vote = {
    federationId: world.federationId,
    epoch,
    round: 0,
    phase: 'precommit',
    slot: manifestSlotId(world.federationId, epoch + 1),
    value: claim.manifest.id,
  }
  const { manifest: next, approvals } = claim
  const precommits = forgeQuorum(world, node, vote)
  return {
    kind: 'manifest' as const,
    manifest: { manifest: next, approvals, round: 0, precommits },
  }
}

/** Forges evidence against a random member: two conflicting votes that the liar has signed instead. */
function forgeEvidence(
  world: WorldContext,
  chance: RandomStream,
  node: MemberNode,
  claim: Claim & { kind: 'registration' },
) {
  const vote = firstRoundPrevoteFor(world, claim)
  const signature = signVoteAs(world, node, vote)?.signature
  if (signature === undefined) return undefined
  const member = chance.below(world.promises.census.newest.members.length)
  const proof = { member, batchNumber: 1, leafCount: 1, leafIndex: 0, path: [], signature }
  const first = { vote, proof }
  const second = { vote: { ...vote, value: undefined }, proof }
  return { kind: 'evidence' as const, evidence: { kind: 'votes' as const, first, second } }
}

function forgeClaim(
  world: WorldContext,
  chance: RandomStream,
  _: MemberNode,
  { registration }: Claim & { kind: 'registration' },
) {
  return { kind: 'claim' as const, claim: impostorClaim(world, chance, registration) }
}

/** Forges a CLOSE in another member's name. */
function forgeEpochClose(world: WorldContext, chance: RandomStream, node: MemberNode) {
  const { census } = world.promises
  const epoch = Math.max(0, census.newest.epoch - chance.below(2))
  const covered = world.nodes
    .filter(({ index }) => index !== node.index)
    .flatMap(({ disk }) => disk.epochCloses(epoch))
  if (covered.length === 0) return undefined
  const { closing: theirs, cover } = chance.pick(covered)
  const signature = node.key.sign(theirs.bytes)
  return {
    kind: 'closing' as const,
    closing: { ...theirs, signature },
    cover: { ...cover, locks: [] },
  }
}
