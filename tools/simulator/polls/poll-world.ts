/** The state that all actors in a poll share: the poll file and the rules, one of which may have a planted fault. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { faultsTolerated, quorumSizeOf } from '../../../proto/decisions/quorum.js'
import { keyProofBytes, signatureBytes } from '../../../proto/limits.js'
import { type Ballot, ballotId } from '../../../proto/polls/ballot.js'
import { isValidBallot } from '../../../proto/polls/poll-checks.js'
import { encodePollFile, encodePollHead, type PollFile } from '../../../proto/polls/poll-file.js'
import {
  isAcknowledgedByQuorum,
  type TicketAck,
  type TicketRequest,
} from '../../../proto/polls/ticket-request.js'
import type { SignatureVerifier, Signer } from '../../../proto/signatures/signatures.js'
import { createVirtualTime, type VirtualTime } from '../../clock/virtual-time.js'
import { fakeEd25519Signer, fakeP256Signer, simulatedSignatures } from '../signatures.js'
import { fakeKeyFromSecret, isSignedCheaply } from './cheap-tickets.js'
import type { PollFault } from './poll-faults.js'
import { choices, type PollScenario } from './poll-scenario.js'

export interface PollMember {
  readonly isHonest: boolean
  /** Acknowledges a ticket request. Returns undefined if the member refuses. */
  note(draw: TicketRequest): TicketAck | undefined
  sign(draw: TicketRequest, notes: readonly TicketAck[]): Uint8Array | undefined
  /**
   * Submits a ballot.
   * @returns whether the member claims to hold it
   */
  cast(ballot: Ballot): boolean
  crash(): void
  /** Returns the signed lists of ballots that the member publishes after the end. An honest member has exactly one. */
  lists(): readonly (readonly Ballot[])[]
}

export interface PollWorld {
  readonly scenario: PollScenario
  readonly planted: PollFault | undefined
  readonly time: VirtualTime
  readonly file: PollFile
  readonly quorum: number
  /** The number of signatures that a ticket needs. */
  readonly signers: number
  /** The members' node keys, in the order of the manifest. */
  readonly nodes: readonly Signer[]
  readonly members: PollMember[]
  /** The ids of the ballots that an honest member held when the poll ended by its clock. */
  readonly inTime: Set<string>
  readonly isNoted: (draw: TicketRequest, notes: readonly TicketAck[]) => boolean
  readonly isBallot: (ballot: Ballot) => boolean
  readonly trace: (what: () => string) => void
}

const eventsMax = 10_000
const federation = new Uint8Array(32).fill(1)
const organiser = fakeP256Signer('organiser')

export function createPollWorld(
  scenario: PollScenario,
  planted: PollFault | undefined,
  trace: (line: string) => void,
): PollWorld {
  const time = createVirtualTime(eventsMax)
  const count = scenario.members.length
  const quorum = quorumSizeOf(count)
  const signers = planted === 'liars-make-tickets' ? Math.max(1, faultsTolerated(count)) : quorum
  const nodes = scenario.members.map((_, i) => fakeEd25519Signer(`node ${i}`))
  const file = pollFileForMemberCount(count)
  const manifest = {
    members: nodes.map(({ publicKey: nodeKey }) => ({ nodeKey })),
    quorum: planted === 'noted-by-too-few' ? Math.max(1, quorum - 1) : quorum,
  }
  const signatures: SignatureVerifier =
    planted === 'ticket-needs-no-key'
      ? { ...simulatedSignatures, verifyEd25519: () => true }
      : simulatedSignatures
  return {
    scenario,
    planted,
    time,
    file,
    quorum,
    signers,
    nodes,
    members: [],
    inTime: new Set(),
    isNoted: (draw, notes) => isAcknowledgedByQuorum(draw, notes, manifest, simulatedSignatures),
    isBallot: (ballot) => isValidBallot(file, ballot, signers, signatures, isSignedCheaply),
    trace: (what) => trace(`${time.nowMs.toFixed(1).padStart(9)}  ${what()}`),
  }
}

const files = new Map<number, PollFile>()

/**
 * Returns the poll file, which all worlds with this many members share. Its signatures are dummies and are never
 * verified.
 */
function pollFileForMemberCount(members: number): PollFile {
  const known = files.get(members)
  if (known !== undefined) return known
  const head = encodePollHead({
    federationId: federation,
    epoch: 0,
    organiser: 'olga',
    device: organiser.publicKey,
    kind: 'vote',
    question: 'Which?',
    choices: Array.from({ length: choices }, (_, i) => `${i}`),
    firstDay: 0,
    lastDay: 0,
    ageDays: 0,
    random: federation,
  })
  const signature = new Uint8Array(signatureBytes)
  const proof = new Uint8Array(keyProofBytes)
  const file = encodePollFile(
    { head, signature },
    Array.from({ length: members }, (_, member) => {
      return { member, keys: [{ key: fakeKeyFromSecret(member + 1), proof, signature }] }
    }),
  )
  files.set(members, file)
  return file
}

export function idOf(ballot: Ballot): string {
  return bytesToHex(ballotId(ballot))
}
