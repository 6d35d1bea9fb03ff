/** Creates a poll of a test federation, with tickets and ballots for it. All keys are derived from labels. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import {
  type Ballot,
  ballotId,
  ballotListSigningBytes,
  type PollTicket,
  signBallot,
  ticketBytesToBlindSign,
} from '../../proto/polls/ballot.js'
import {
  type BlindSigner,
  blind,
  blindSignerFromSeeds,
  combineAndUnblindSignatures,
  proveKeyPossession,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import {
  encodePollFile,
  encodePollHead,
  keyProofContext,
  keysPerMember,
  type PollFile,
  type PollHeadContent,
  pollKeySigningBytes,
  pollSigningBytes,
} from '../../proto/polls/poll-file.js'
import { writePollResult } from '../../proto/polls/result-file.js'
import { ed25519Signer } from '../../proto/signatures/portable-signatures.js'
import { labelBytes, type TestFederation, testOwner } from './federation.js'

export interface TestPoll {
  readonly file: PollFile
  /** The blind signers, indexed by member and then by day. */
  readonly signers: readonly (readonly BlindSigner[])[]
  readonly quorum: number
}

export function manifestOf({ chain }: TestFederation): Manifest {
  return (chain.at(-1) ?? chain[0]).manifest
}

/**
 * Creates a poll, by default a vote about a lake.
 * @param content Overrides for the default poll head.
 */
export function testPoll(
  federation: TestFederation,
  content: Partial<PollHeadContent> = {},
): TestPoll {
  const organiser = testOwner('organiser')
  const manifest = manifestOf(federation)
  const head = encodePollHead({
    federationId: federation.federationId,
    epoch: manifest.epoch,
    organiser: 'olga',
    device: organiser.publicKey,
    kind: 'vote',
    question: 'Where do we meet?',
    choices: ['At the lake', 'In the wood'],
    firstDay: 20_800,
    lastDay: 20_806,
    ageDays: 7,
    random: labelBytes('poll'),
    ...content,
  })
  const signers = federation.members.map((_, member) => {
    return Array.from({ length: keysPerMember(head) }, (_, day) => {
      return blindSignerFromSeeds(labelBytes(`poll key ${member} ${day}`, 48))
    })
  })
  const members = signers.map((own, member) => {
    const keys = own.map((signer, day) => {
      const key = signer.publicKey
      const proof = proveKeyPossession(
        signer,
        keyProofContext(head, day),
        labelBytes(`proof ${member}`, 48),
      )
      const signed = pollKeySigningBytes(head, day, { key, proof })
      const signature = federation.members[member]?.node.sign(signed) ?? new Uint8Array()
      return { key, proof, signature }
    })
    return { member, keys }
  })
  const signature = organiser.sign(pollSigningBytes(head))
  return {
    file: encodePollFile({ head, signature }, members),
    signers,
    quorum: manifest.quorum,
  }
}

/**
 * Creates a ticket.
 * @param by The members that sign it. They must form a quorum for the ticket to be valid.
 */
export function testTicket(
  poll: TestPoll,
  label: string,
  by?: readonly number[],
  day = 0,
): PollTicket {
  const { file, signers, quorum } = poll
  const members = by ?? Array.from({ length: quorum }, (_, i) => i)
  const { publicKey: key } = ticketSigner(label)
  const blinded = blind(
    ticketBytesToBlindSign(file, { key, day }),
    labelBytes(`blind ${label}`, 48),
  )
  const answers = members.map((member) => {
    const signer = signers[member]?.[day]
    if (signer === undefined) throw new RangeError(`No member ${member}`)
    return signBlinded(signer, blinded.point)
  })
  return { key, day, signers: members, signature: combineAndUnblindSignatures(answers, blinded) }
}

function ticketSigner(label: string) {
  return ed25519Signer(labelBytes(`ticket ${label}`))
}

export function testBallot(
  poll: TestPoll,
  label: string,
  choice: number,
  by?: readonly number[],
): Ballot {
  return signBallot(poll.file, testTicket(poll, label, by), choice, ticketSigner(label))
}

/**
 * Creates the result file of a poll.
 * @param held For each member, the ballots that it signs as holding.
 */
export function testResult(
  { members, chain }: TestFederation,
  poll: TestPoll,
  ballots: readonly Ballot[],
  held: readonly (readonly Ballot[])[],
): string {
  const idOf = (one: Ballot) => bytesToHex(ballotId(one))
  const rising = (those: readonly Ballot[]) =>
    those.toSorted((a, b) => (idOf(a) < idOf(b) ? -1 : 1))
  const lists = held.map((those, member) => {
    const ids = rising(those).map(ballotId)
    const signed = ballotListSigningBytes(poll.file, ids)
    const signature = members[member]?.node.sign(signed) ?? new Uint8Array()
    return { member, ids, signature }
  })
  return writePollResult({
    manifests: chain,
    file: poll.file,
    ballots: rising(ballots),
    lists,
  })
}
