/** Builds forged messages with wrong signatures, wrong roots, or proofs of something else. */
import type { PeerMessage } from '../../cluster/messages.js'
import { signEpochClose, summariseCloseContent } from '../../proto/decisions/epoch-close.js'
import { signProposal } from '../../proto/decisions/proposal.js'
import {
  signBatch,
  type Vote,
  type VoteBatch,
  type VoteProof,
} from '../../proto/decisions/votes.js'
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { signPresence } from '../../proto/members/presence.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'

export interface Forger {
  readonly manifest: Manifest
  /** The forger's own member index. The keys that it holds follow. */
  readonly member: number
  readonly nodeKey: Signer
  readonly votingKey: Signer
  /** The forger's own P-256 key, which owns no name. */
  readonly thief: Signer
}

/** Returns all forgeries that can be built from an observed registration, keyed by what they pretend to be. */
export function forgeriesOf(forger: Forger, seen: Registration): Record<string, PeerMessage> {
  const stolen = stolenName(forger, seen)
  const vote = voteFor(forger, stolen)
  return {
    'stolen claim': { kind: 'claim', claim: { kind: 'registration', registration: stolen } },
    'spoilt claim': { kind: 'claim', claim: { kind: 'registration', registration: spoilt(seen) } },
    certificate: {
      kind: 'certificate',
      certificate: {
        registration: stolen,
        epoch: vote.epoch,
        round: 0,
        precommits: quorumOfOne(forger, { ...vote, phase: 'precommit' }),
      },
    },
    polka: {
      kind: 'polka',
      slot: vote.slot,
      value: stolen.id,
      epoch: vote.epoch,
      round: 2,
      prevotes: quorumOfOne(forger, { ...vote, round: 2 }),
    },
    "others' votes": { kind: 'batch', batch: { ...own(forger, vote), member: another(forger) } },
    proposal: proposal(forger, stolen, vote),
    manifest: coup(forger),
    evidence: accusation(forger, vote),
    closing: foreignClosing(forger),
    presence: foreignPresence(forger),
  }
}

/** Builds an update that transfers the name to the thief, signed only by the thief. */
function stolenName({ manifest, thief }: Forger, seen: Registration): Registration {
  const content = {
    ...seen,
    sequence: seen.sequence + 1,
    previous: seen.id,
    action: 'update' as const,
    epoch: manifest.epoch,
    ownerKey: thief.publicKey,
  }
  return signRegistration(content, thief, 0)
}

/** Returns the owner's claim with a corrupted signature. */
function spoilt(seen: Registration): Registration {
  const signature = Uint8Array.from(seen.signature)
  signature[7] = (signature[7] ?? 0) ^ 1
  return { ...seen, signature }
}

function voteFor({ manifest }: Forger, { slot, id }: Registration): Vote {
  const { federationId, epoch } = manifest
  return { federationId, epoch, slot, round: 0, phase: 'prevote', value: id }
}

function own({ member, votingKey }: Forger, vote: Vote): VoteBatch {
  return signBatch([vote], member, 1, votingKey).batch
}

/** Fakes a quorum by attributing the forger's one signature to q members. */
function quorumOfOne(forger: Forger, vote: Vote): VoteProof[] {
  const { signature } = own(forger, vote)
  return Array.from({ length: forger.manifest.quorum }, (_, member) => ({
    member,
    batchNumber: 1,
    leafCount: 1,
    leafIndex: 0,
    path: [],
    signature,
  }))
}

function another({ manifest, member }: Forger): number {
  return (member + 1) % manifest.members.length
}

/** Builds a proposal backed by a fake polka. Usually the forger is not the proposer of that round either. */
function proposal(forger: Forger, registration: Registration, vote: Vote): PeerMessage {
  const { federationId, epoch, slot } = vote
  const content = { federationId, epoch, slot, round: 1, value: registration.id }
  const validRound = { epoch, round: 0 }
  const signed = signProposal({ ...content, validRound }, forger.member, forger.votingKey)
  const claim = { kind: 'registration', registration } as const
  const prevotes = quorumOfOne(forger, vote)
  return { kind: 'proposal', offer: { proposal: signed, prevotes, claim } }
}

/**
 * Builds a next manifest that gives the forger all voting keys. The forger signs the approvals and precommits in the
 * name of the other members.
 */
function coup(forger: Forger): PeerMessage {
  const { manifest, member, nodeKey, thief } = forger
  const bytes = encodeManifest({
    federationId: manifest.federationId,
    epoch: manifest.epoch + 1,
    previous: manifest.id,
    // Stand-ins for keys that the forger controls, one for each member.
    members: manifest.members.map((one, i) => ({
      ...one,
      votingKey: Uint8Array.from([...thief.publicKey.slice(2), i]),
    })),
    policy: manifest.policy,
  })
  const next = decodeManifest(bytes)
  const { signature } = signManifestApproval(manifest.federationId, bytes, member, nodeKey)
  const approvals = Array.from({ length: manifest.quorum }, (_, i) => ({ member: i, signature }))
  const { federationId, epoch } = manifest
  const slot = next.id
  const precommits = quorumOfOne(forger, {
    federationId,
    epoch,
    slot,
    round: 0,
    phase: 'precommit',
    value: next.id,
  })
  return { kind: 'manifest', manifest: { manifest: next, approvals, round: 0, precommits } }
}

/** Builds false evidence against another member, from two votes that this member never signed. */
function accusation(forger: Forger, vote: Vote): PeerMessage {
  const { signature } = own(forger, vote)
  const place = { batchNumber: 1, leafCount: 1, leafIndex: 0, path: [] }
  const proof = { member: another(forger), ...place, signature }
  const first = { vote, proof }
  const second = { vote: { ...vote, value: undefined }, proof }
  return { kind: 'evidence', evidence: { kind: 'votes', first, second } }
}

/** Builds an empty CLOSE in another member's name, which omits everything that this member has decided. */
function foreignClosing(forger: Forger): PeerMessage {
  const { federationId, epoch } = forger.manifest
  const cover = { certified: [], locks: [] }
  const content = { federationId, epoch, member: another(forger), ...summariseCloseContent(cover) }
  return { kind: 'closing', closing: signEpochClose(content, forger.votingKey), cover }
}

/** Builds a presence that points another node's key to the forger's address. */
function foreignPresence(forger: Forger): PeerMessage {
  const { manifest, nodeKey } = forger
  const presence = signPresence(
    {
      federationId: manifest.federationId,
      nodeKey: manifest.members[another(forger)]?.nodeKey ?? nodeKey.publicKey,
      issuedAtMs: Date.now(),
      mixnetAddress: 'thief.thief@thief',
      multiaddrs: [],
      version: '0.0.0',
      role: 'member',
      state: 'serving',
      epoch: manifest.epoch,
      namesCount: 0,
      packetsSentLastSecond: 0,
      packetsReceivedLastSecond: 0,
      loopProbesSent: 0,
      loopProbesReturned: 0,
    },
    nodeKey,
  )
  return { kind: 'presence', presence }
}
