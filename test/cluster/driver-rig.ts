/**
 * A test rig that runs production drivers on the simulator's disk and signatures. Outgoing messages are collected until
 * the test delivers them, and turns and timers run only when the test triggers them.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { createDriver } from '../../cluster/driver.js'
import type { MessageOf, PeerMessage } from '../../cluster/messages.js'
import type { DriverDeps, DriverSettings, NodeId } from '../../cluster/ports.js'
import { proposerIndexOf } from '../../cluster/rules/proposer.js'
import { asciiBytes, bytesToHex } from '../../proto/basics/bytes.js'
import {
  type CloseContentPart,
  type EpochClose,
  signEpochClose,
  summariseCloseContent,
} from '../../proto/decisions/epoch-close.js'
import {
  type ProvenVote,
  signBatch,
  type Vote,
  type VoteBatch,
  type VoteProof,
} from '../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  type FederationPolicy,
  manifestSlotId,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { type Certificate, precommitVoteOf } from '../../proto/names/certificate.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import {
  nameSlotId,
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createDisk, type SimulatedDisk } from '../../tools/simulator/disk.js'
import {
  fakeEd25519Signer,
  fakeP256Signer,
  simulatedSignatures,
} from '../../tools/simulator/signatures.js'
import {
  createVotingKeyRing,
  type VotingKeyRing,
  votingSigner,
} from '../../tools/simulator/voting-keys.js'

export const rigTimeMs = 1_795_228_759_123
const policy: FederationPolicy = {
  names: defaultNameGrammar,
  admissionBits: 0,
  quarantineMs: 0,
  retentionMs: 0,
}
const settings: DriverSettings = {
  timeouts: { firstMs: 10, growthMs: 10 },
  resendMs: 1_000_000,
  reconcileMs: 10_000_000,
  firstQuorumMs: 0,
  queueMax: 1_000,
  slotsMax: 1_000,
}

// ---------------------------------------------------------------- signed objects

export function nodeKeyOf(member: number): Signer {
  return fakeEd25519Signer(`node ${member}`)
}

export function nodeIdOf(member: number): NodeId {
  return bytesToHex(nodeKeyOf(member).publicKey)
}

export function votingKeyOf(member: number, epoch: number): Signer {
  return votingSigner(`node ${member}`, epoch)
}

function membersOf(count: number, epoch: number) {
  return Array.from({ length: count }, (_, member) => ({
    nodeKey: nodeKeyOf(member).publicKey,
    votingKey: votingKeyOf(member, epoch).publicKey,
    multiaddrs: [],
  }))
}

/** Builds a genesis with `count` members. The members and their order stay the same in every epoch. */
export function genesisOf(
  count: number,
  changes: Partial<FederationPolicy> = {},
): CertifiedManifest {
  const bytes = encodeManifest({
    epoch: 0,
    members: membersOf(count, 0),
    random: sha256(asciiBytes('rig')),
    policy: { ...policy, ...changes },
  })
  const manifest = decodeManifest(bytes)
  const approvals = manifest.members.map((_, member) =>
    signManifestApproval(manifest.federationId, bytes, member, nodeKeyOf(member)),
  )
  return { manifest, approvals, round: 0, precommits: [] }
}

/** Builds the next manifest, approved and decided by the members of the previous epoch. */
export function manifestAfter({ manifest: before }: CertifiedManifest): CertifiedManifest {
  const { federationId, quorum } = before
  const count = before.members.length
  const epoch = before.epoch + 1
  const content = { federationId, epoch, previous: before.id, policy: before.policy }
  const bytes = encodeManifest({ ...content, members: membersOf(count, epoch) })
  const manifest = decodeManifest(bytes)
  const slot = manifestSlotId(federationId, epoch)
  const vote = { federationId, epoch: before.epoch, slot, value: manifest.id }
  const voters = Array.from({ length: quorum }, (_, member) => member)
  return {
    manifest,
    approvals: before.members.map((_, i) =>
      signManifestApproval(federationId, bytes, i, nodeKeyOf(i)),
    ),
    round: 0,
    precommits: voters.map((i) => proofOf({ ...vote, round: 0, phase: 'precommit' }, i, 1_000)),
  }
}

export function registrationOf(
  { manifest }: CertifiedManifest,
  name: string,
  owner: string,
  changes: Partial<RegistrationContent> = {},
  counter = 0,
): Registration {
  const signer = fakeP256Signer(owner)
  const content: RegistrationContent = {
    federationId: manifest.federationId,
    epoch: 0,
    name,
    sequence: 0,
    action: 'claim',
    scheme: 'native',
    ownerKey: signer.publicKey,
    devices: [],
    homeNodes: [],
    issuedAtMs: rigTimeMs,
    nonce: sha256(asciiBytes(`${name} ${owner}`)).slice(0, 16),
    ...changes,
  }
  return signRegistration(content, signer, counter)
}

/** Finds a name for whose first slot the order of proposers satisfies `fits`. */
export function nameProposedBy(
  { manifest }: CertifiedManifest,
  fits: (proposer: (round: number) => number) => boolean,
  prefix = 'name',
): string {
  for (let i = 0; ; i++) {
    const name = `${prefix}${i}`
    const slot = nameSlotId(manifest.federationId, name, 0)
    if (fits((round) => proposerIndexOf(slot, round, manifest.members.length))) return name
  }
}

export function claimMessage(registration: Registration): PeerMessage {
  return { kind: 'claim', claim: { kind: 'registration', registration } }
}

export function voteFor(
  { manifest }: CertifiedManifest,
  { slot, id }: Pick<Registration, 'slot' | 'id'>,
  changes: Partial<Vote> = {},
): Vote {
  const { federationId, epoch } = manifest
  return { federationId, epoch, slot, round: 0, phase: 'prevote', value: id, ...changes }
}

export function proofOf(vote: Vote, member: number, number: number): VoteProof {
  const { proofs } = signBatch([vote], member, number, votingKeyOf(member, vote.epoch))
  return proofs[0] as VoteProof
}

export function batchOf(votes: readonly Vote[], member: number, number = 1): VoteBatch {
  return signBatch(votes, member, number, votingKeyOf(member, votes[0]?.epoch ?? 0)).batch
}

/** Builds a `votes` message, as members relay it. Each vote is signed in a batch of its own. */
export function votesBy(members: readonly number[], votes: readonly Vote[], number = 1) {
  const proven = members.flatMap((member) =>
    votes.map((vote, i): ProvenVote => ({ vote, proof: proofOf(vote, member, number + i) })),
  )
  return { kind: 'votes', votes: proven } as const
}

/** Builds a polka from the prevotes of these members. */
export function polkaOf(vote: Vote, members: readonly number[], number = 1): PeerMessage {
  const { slot, value, epoch, round } = vote
  if (value === undefined) throw new RangeError('A polka has a value')
  const prevotes = members.map((member) => proofOf(vote, member, number))
  return { kind: 'polka', slot, value, epoch, round, prevotes }
}

export function certificateOf(
  { manifest }: CertifiedManifest,
  registration: Registration,
  number = 1,
): Certificate {
  const bare = { registration, epoch: manifest.epoch, round: 0, precommits: [] }
  const voters = Array.from({ length: manifest.quorum }, (_, i) => manifest.members.length - 1 - i)
  const vote = precommitVoteOf(bare)
  return { ...bare, precommits: voters.reverse().map((member) => proofOf(vote, member, number)) }
}

export const emptyCover: CloseContentPart = { certified: [], locks: [] }

export function closingOf(
  { manifest }: CertifiedManifest,
  member: number,
  cover: CloseContentPart = emptyCover,
): EpochClose {
  const { federationId, epoch } = manifest
  const content = { federationId, epoch, member, ...summariseCloseContent(cover) }
  return signEpochClose(content, votingKeyOf(member, epoch))
}

// ---------------------------------------------------------------- a member under test

export interface SentMessage {
  /** The recipient, or undefined for a broadcast. */
  readonly to: NodeId | undefined
  readonly message: PeerMessage
}

export interface RigMember {
  readonly index: number
  readonly driver: ReturnType<typeof createDriver>
  readonly disk: SimulatedDisk
  readonly keys: VotingKeyRing
  readonly faults: readonly unknown[]
  /** Queues the messages without processing them. Call `turn` or `turns` for that. */
  queue(from: number | NodeId, ...messages: readonly PeerMessage[]): void
  /** Runs the next turn, if one is pending. */
  turn(): void
  /** Runs turns until none is pending. */
  turns(): void
  /** Queues the messages one at a time, and processes each before the next. */
  receive(from: number | NodeId, ...messages: readonly PeerMessage[]): void
  /** Fires every timer that was set for at most `ms`. */
  fire(ms: number): void
  tick(): void
  /** Returns the messages that the member has sent since the previous call. */
  sent(): SentMessage[]
}

export interface MemberPlan {
  readonly index?: number
  readonly disk?: SimulatedDisk
  readonly settings?: Partial<DriverSettings>
  readonly parts?: Partial<DriverDeps>
  /**
   * Whether peers have already confirmed that they know of no later votes by this member. If false, the member is still
   * waiting for their answers.
   */
  readonly sure?: boolean
  /** The clock. By default, time stands still. */
  readonly now?: () => number
  /** The connected peers. By default there are none. */
  readonly reachable?: readonly NodeId[]
}

export function newDisk(genesis: CertifiedManifest, index = 0): SimulatedDisk {
  return createDisk({
    nodeKey: nodeKeyOf(index).publicKey,
    genesis,
    after: () => () => {},
    syncMs: () => undefined,
    onDurable: () => {},
  })
}

/** Creates a disk with `count` certified names. The certificates are placeholders that would not verify. */
export function diskWith(genesis: CertifiedManifest, count: number): SimulatedDisk {
  const names = Array.from({ length: count }, (_, i) => registrationOf(genesis, `name${i}`, 'ann'))
  return diskOf(genesis, names)
}

/** Creates a disk with placeholder certificates for these registrations. */
export function diskOf(
  genesis: CertifiedManifest,
  registrations: readonly Registration[],
  index = 0,
): SimulatedDisk {
  const disk = newDisk(genesis, index)
  const certificates = registrations.map((registration) => {
    const certificate = { registration, epoch: 0, round: 0, precommits: [] }
    return { certificate, storedAtMs: rigTimeMs }
  })
  const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
  disk.commit({ ...nothing, evidence: [], certificates }, () => undefined)
  return disk
}

/**
 * Starts a member.
 * @param genesis The genesis for a new disk. If `plan` has a disk, this must be the genesis on that disk.
 */
export function startMember(genesis: CertifiedManifest, plan: MemberPlan = {}): RigMember {
  const { index = 0, disk = newDisk(genesis, index), sure = true } = plan
  const faults: unknown[] = []
  let sent: SentMessage[] = []
  const deferred: (() => void)[] = []
  let timers: { readonly ms: number; readonly run: () => void }[] = []
  const keys = createVotingKeyRing(`node ${index}`, true)
  for (let epoch = 0; epoch < 4; epoch++) keys.announce(epoch)
  const driver = createDriver({
    store: disk,
    overlay: {
      broadcast: (message) => sent.push({ to: undefined, message }),
      send: (to, message) => sent.push({ to, message }),
      peers: () => plan.reachable ?? [],
    },
    timers: {
      now: plan.now ?? (() => rigTimeMs),
      after(ms, run) {
        const timer = { ms, run }
        timers.push(timer)
        return () => {
          timers = timers.filter((one) => one !== timer)
        }
      },
      defer: (run) => deferred.push(run),
    },
    keys,
    signatures: simulatedSignatures,
    nodeKey: nodeKeyOf(index).publicKey,
    settings: { ...settings, ...plan.settings },
    onFault: (fault) => faults.push(fault),
    ...plan.parts,
  })

  function turns(): void {
    for (let run = deferred.shift(); run !== undefined; run = deferred.shift()) run()
  }

  function queue(from: number | NodeId, ...messages: readonly PeerMessage[]): void {
    const sender = typeof from === 'number' ? nodeIdOf(from) : from
    for (const message of messages) driver.receive(sender, message)
  }

  const member: RigMember = {
    index,
    driver,
    disk,
    keys,
    faults,
    queue,
    turns,
    turn() {
      deferred.shift()?.()
    },
    receive(from, ...messages) {
      for (const message of messages) {
        queue(from, message)
        turns()
      }
    },
    fire(ms) {
      const due = timers.filter((one) => one.ms <= ms)
      timers = timers.filter((one) => one.ms > ms)
      for (const { run } of due) run()
      turns()
    },
    tick() {
      member.fire(settings.resendMs)
    },
    sent() {
      const all = sent
      sent = []
      return all
    },
  }
  turns()
  if (sure) completeRestartCheck(member, genesis.manifest.members.length)
  return member
}

/** Completes the restart check: the other members answer that they know of no vote by this member in the epoch. */
export function completeRestartCheck(member: RigMember, count: number, epoch = 0): void {
  for (let from = 0; from < count; from++) {
    if (from === member.index) continue
    member.receive(from, { kind: 'batch-number', epoch, member: member.index, vote: undefined })
  }
  member.sent()
}

/** Delivers messages among these members until none is left. Messages to other nodes are dropped. */
export function exchange(members: readonly RigMember[]): void {
  for (let passes = 0; passes < 1_000; passes++) {
    const sent = members.flatMap((from) => from.sent().map((one) => ({ from, ...one })))
    if (sent.length === 0) return
    for (const { from, to, message } of sent) {
      for (const member of members) {
        const isMeant = to === undefined || to === nodeIdOf(member.index)
        if (member !== from && isMeant) member.queue(from.index, message)
      }
    }
    for (const member of members) member.turns()
  }
  throw new Error('They talk without end')
}

// ---------------------------------------------------------------- inspecting sent messages

export function ofKind<Kind extends PeerMessage['kind']>(
  sent: readonly SentMessage[],
  kind: Kind,
): MessageOf<Kind>[] {
  return sent.flatMap(({ message }) => (message.kind === kind ? [message as MessageOf<Kind>] : []))
}

/** Returns the member indexes to which messages of this kind were sent, with -1 for a broadcast. */
export function recipientsOf(sent: readonly SentMessage[], kind: PeerMessage['kind']): number[] {
  return sent.flatMap(({ to, message }) => {
    if (message.kind !== kind) return []
    return to === undefined ? [-1] : [[0, 1, 2, 3].findIndex((member) => nodeIdOf(member) === to)]
  })
}

/** Formats the votes that a member cast as `epoch/round phase value`, with the value in hex or `nil`. */
export function formatCastVotes(sent: readonly SentMessage[]): string[] {
  return ofKind(sent, 'batch').flatMap(({ batch }) =>
    batch.votes.map(
      ({ epoch, round, phase, value }) =>
        `${epoch}/${round} ${phase} ${value === undefined ? 'nil' : bytesToHex(value)}`,
    ),
  )
}
