/**
 * Benchmarks anonymous voting: the processor time of each step, and the time to recount 10,000 ballots from a result
 * file.
 */

import process from 'node:process'
import { countResultFiles } from '../../client/core/polls/count-result.js'
import { loadBlsVerifier } from '../../client/platform/native/bls-verifier.js'
import { nodeEd25519Signer, nodeSignatures } from '../../node/keys/signatures.js'
import { encodeBallot, signBallot, ticketBytesToBlindSign } from '../../proto/polls/ballot.js'
import {
  blind,
  combineAndUnblindSignatures,
  isSignedBy,
  isValidBlindSignature,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import { isValidBallot } from '../../proto/polls/poll-checks.js'
import { writePollResult } from '../../proto/polls/result-file.js'
import { createResultRow, type Row } from './measure.js'
import { createSamplePoll, pollMembers, pollQuorum, seedBytes } from './sample-poll.js'

const ballots = 10_000
const recountSecondsMax = 60
/** The number of measured calls of each step. Each call takes a few milliseconds. */
const calls = 30
const warmUpCalls = 10

export async function benchBallots(): Promise<Row[]> {
  const { check, fault } = loadBlsVerifier()
  if (fault !== undefined) throw fault
  const poll = createSamplePoll()
  const steps = votingStepsToTime(poll, check)
  const figures = steps.map(({ run }) => {
    for (let i = 0; i < warmUpCalls; i++) run()
    const elapsedMs = startProcessorTimer()
    for (let i = 0; i < calls; i++) run()
    return elapsedMs() / calls
  })
  const result = poll.result(ballots)
  const text = writePollResult(result)
  const checks = { check, signatures: nodeSignatures }
  const elapsedMs = startProcessorTimer()
  const counted = await countResultFiles([text], checks)
  const countedMs = elapsedMs()
  if (counted.count.counted.size !== ballots) throw new Error('A ballot is missing.')
  const [ballot] = result.ballots
  return [
    ...steps.map(({ what }, i) => createResultRow(what, figures[i] ?? Number.NaN, 'ms')),
    createResultRow(
      'Size of a ballot',
      ballot === undefined ? 0 : encodeBallot(ballot).length,
      'bytes',
    ),
    createResultRow(
      `Size of a poll's file, ${pollMembers} members`,
      poll.file.bytes.length,
      'bytes',
    ),
    createResultRow(
      `Size of a result with ${ballots.toLocaleString('en-US')} ballots`,
      text.length / 1e6,
      'MB',
    ),
    createResultRow('  to check and count it', countedMs / 1_000, 's', {
      target: { of: 'value', atMost: recountSecondsMax },
    }),
  ]
}

/**
 * Starts measuring the processor time of this process, which other programs hardly affect.
 * @returns a function that gives the milliseconds used since the start
 */
function startProcessorTimer(): () => number {
  const before = process.cpuUsage()
  return () => {
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1_000
  }
}

interface TimedVotingStep {
  readonly what: string
  readonly run: () => void
}

function votingStepsToTime(
  { file, signers }: ReturnType<typeof createSamplePoll>,
  check: typeof isSignedBy,
): readonly TimedVotingStep[] {
  const own = nodeEd25519Signer(seedBytes(32))
  const [first] = signers
  if (first === undefined) throw new RangeError('There are members')
  const message = ticketBytesToBlindSign(file, { key: own.publicKey, day: 0 })
  const blinded = blind(message, seedBytes(48))
  const answers = signers.slice(0, pollQuorum).map((one) => signBlinded(one, blinded.point))
  const [answer = new Uint8Array()] = answers
  const signerIndexes = answers.map((_, member) => member)
  const signature = combineAndUnblindSignatures(answers, blinded)
  const ticket = { key: own.publicKey, day: 0, signers: signerIndexes, signature }
  const ballot = signBallot(file, ticket, 0, own)
  const assertValidBallot = (by: typeof isSignedBy) => {
    if (!isValidBallot(file, ballot, pollQuorum, nodeSignatures, by)) throw new Error('It holds')
  }
  return [
    { what: 'Voter blinds a ticket', run: () => void blind(message, seedBytes(48)) },
    { what: 'Member signs it', run: () => void signBlinded(first, blinded.point) },
    {
      what: 'Voter checks one answer',
      run: () => void isValidBlindSignature(first.publicKey, blinded.point, answer),
    },
    {
      what: `Voter adds up ${pollQuorum} answers`,
      run: () => void combineAndUnblindSignatures(answers, blinded),
    },
    { what: 'Voter signs the ballot', run: () => void signBallot(file, ticket, 0, own) },
    { what: 'Ballot is checked by a node', run: () => assertValidBallot(check) },
    { what: 'Ballot is checked by a page', run: () => assertValidBallot(isSignedBy) },
  ]
}
