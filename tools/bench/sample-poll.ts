/** Creates a poll of four members with many ballots, before a measurement starts. */
import { randomBytes } from 'node:crypto'
import { SecretKey } from '@chainsafe/blst'
import { nodeEd25519Signer, nodeP256Signer } from '../../node/keys/signatures.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { quorumSizeOf } from '../../proto/decisions/quorum.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import {
  type Ballot,
  ballotId,
  ballotListSigningBytes,
  signBallot,
  ticketBytesToBlindSign,
} from '../../proto/polls/ballot.js'
import {
  type BlindSigner,
  blindSignerFromSeeds,
  proveKeyPossession,
} from '../../proto/polls/blind-signatures.js'
import {
  encodePollFile,
  encodePollHead,
  keyProofContext,
  type PollFile,
  pollKeySigningBytes,
  pollSigningBytes,
} from '../../proto/polls/poll-file.js'
import type { PollResult } from '../../proto/polls/result-file.js'
import { p256PrivateKey } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'

export const pollMembers = 4
export const pollQuorum = quorumSizeOf(pollMembers)

const groupOrder = BigInt('0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001')
const day = 20_800

export interface SamplePoll {
  readonly file: PollFile
  readonly signers: readonly BlindSigner[]
  /** Returns the result that a counter of the poll would receive, with this many ballots, all held by every member. */
  result(ballots: number): PollResult
}

export const seedBytes = (length: number): Uint8Array => new Uint8Array(randomBytes(length))

export function createSamplePoll(): SamplePoll {
  const nodes = Array.from({ length: pollMembers }, () => nodeEd25519Signer(seedBytes(32)))
  const genesis = createGenesisManifest(nodes)
  const organiser = nodeP256Signer(p256PrivateKey(seedBytes(48)))
  const head = encodePollHead({
    federationId: genesis.manifest.federationId,
    epoch: 0,
    organiser: 'olga',
    device: organiser.publicKey,
    kind: 'vote',
    question: 'Where do we meet?',
    choices: ['At the lake', 'In the wood'],
    firstDay: day,
    lastDay: day + 6,
    ageDays: 7,
    random: seedBytes(32),
  })
  const signers = nodes.map(() => blindSignerFromSeeds(seedBytes(48)))
  const members = signers.map((signer, member) => {
    const { publicKey: key } = signer
    const proof = proveKeyPossession(signer, keyProofContext(head, 0), seedBytes(48))
    const signature = nodes[member]?.sign(pollKeySigningBytes(head, 0, { key, proof }))
    return { member, keys: [{ key, proof, signature: signature ?? new Uint8Array() }] }
  })
  const signed = { head, signature: organiser.sign(pollSigningBytes(head)) }
  const file = encodePollFile(signed, members)
  return {
    file,
    signers,
    result(count) {
      const ballots = createValidBallots(file, signers, count)
      const ids = ballots.map(ballotId)
      const lists = nodes.map((node, member) => {
        return { member, ids, signature: node.sign(ballotListSigningBytes(file, ids)) }
      })
      return { manifests: [genesis], file, ballots, lists }
    },
  }
}

function createGenesisManifest(nodes: readonly Signer[]): CertifiedManifest {
  const bytes = encodeManifest({
    epoch: 0,
    members: nodes.map(({ publicKey }, i) => ({
      nodeKey: publicKey,
      votingKey: nodeEd25519Signer(seedBytes(32)).publicKey,
      multiaddrs: [`/dns4/node-${i}.example/tcp/4001`],
    })),
    policy: { names: defaultNameGrammar, admissionBits: 0, quarantineMs: 0, retentionMs: 0 },
    random: seedBytes(32),
  })
  const manifest = decodeManifest(bytes)
  const approvals = nodes.map((node, i) =>
    signManifestApproval(manifest.federationId, bytes, i, node),
  )
  return { manifest, approvals, round: 0, precommits: [] }
}

/**
 * Creates `count` valid ballots, sorted by id. A ticket is an ordinary signature under the sum of the members' secrets,
 * so it is signed directly here, without the cost of blinding.
 */
function createValidBallots(
  file: PollFile,
  signers: readonly BlindSigner[],
  count: number,
): Ballot[] {
  const quorum = signers.slice(0, pollQuorum)
  const sum = quorum.reduce((before, { secret }) => (before + secret) % groupOrder, 0n)
  const secret = SecretKey.fromHex(sum.toString(16).padStart(64, '0'))
  const ballots = Array.from({ length: count }, (_, i) => {
    const own = nodeEd25519Signer(seedBytes(32))
    const message = ticketBytesToBlindSign(file, { key: own.publicKey, day: 0 })
    const signature = secret.sign(message).toBytes()
    const ticket = { key: own.publicKey, day: 0, signers: quorum.map((_, member) => member) }
    return signBallot(file, { ...ticket, signature }, i % 2, own)
  })
  const byId = new Map(ballots.map((one) => [bytesToHex(ballotId(one)), one]))
  return [...byId].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one)
}
