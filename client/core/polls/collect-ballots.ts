/**
 * Collects all ballots of a poll that has ended. Each member signs a list of its ballots' ids, and then serves the
 * ballots. A list is left out if one of its ballots cannot be obtained or is invalid. See docs/protocol/polls.md,
 * "Counting".
 */

import { bytesToHex, compareBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import { ballotIdsReadMax, ballotsReadMax } from '../../../proto/limits.js'
import { type Manifest, manifestAtEpoch } from '../../../proto/members/manifest.js'
import { type Ballot, ballotId } from '../../../proto/polls/ballot.js'
import { isValidBallot } from '../../../proto/polls/poll-checks.js'
import { hasKeysIn, type PollFile } from '../../../proto/polls/poll-file.js'
import {
  isBallotListSigned,
  type PollResult,
  type SignedBallotList,
} from '../../../proto/polls/result-file.js'
import type { PollRequestBody } from '../../../proto/requests/polls.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Context } from '../context.js'
import { type Deadline, narrowDeadline, remainingMs, sleep } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import { ballotPageMsMax } from '../limits.js'
import type { Federation } from '../nodes/federation.js'
import type { IntroducedNode, MatchedResponse } from '../nodes/verified-answers.js'
import { shuffled } from '../shuffled.js'
import { askMembersInParallel, askWithFile, type MemberOutcome } from './ask-members.js'
import type { CountChecks } from './count-result.js'
import { createEventLoopYielder } from './yielder.js'

type Parts = Pick<Context, 'federation' | 'random'>

/**
 * Gives a member half of the remaining time, so that a slow or endless response leaves as much time for the members
 * after it.
 */
const halfDeadline = (deadline: Deadline) => narrowDeadline(deadline, remainingMs(deadline) / 2)

export interface CollectedBallots {
  readonly result: PollResult
  /** The errors that explain why some members' lists are missing. */
  readonly errors: readonly ClientError[]
}

/**
 * Fetches the members' signed lists and the ballots in them, and verifies both.
 * @throws ClientError `aborted`, `closed`
 */
export async function collectBallots(
  context: Parts,
  file: PollFile,
  deadline: Deadline,
  checks: CountChecks = {},
): Promise<CollectedBallots> {
  const { federation, random } = context
  const manifest = manifestAtEpoch(federation.chain, file.head.epoch)
  const listed = await collectSignedBallotLists(context, file, manifest, deadline)
  const errors = errorsIn(listed)
  const lists = listed.flatMap(({ answer }) => answer ?? [])
  const ballots = new Map<string, Ballot>()
  // Ask the members one at a time: the first serves nearly all ballots, and the others only those still missing.
  for (const list of shuffled(lists, random)) {
    const outcomes = await askMembersInParallel(
      federation,
      manifest,
      {
        members: [list.member],
        shareOf: halfDeadline,
        ask: (node, nodeDeadline) =>
          fetchMissingBallots(
            context,
            { node, file, manifest, list, ballots, checks },
            nodeDeadline,
          ),
      },
      deadline,
    )
    errors.push(...errorsIn(outcomes))
  }
  // A list counts if all of its ballots were obtained, even if other members served them because this one was too slow.
  const completeLists = lists.filter(({ ids }) => ids.every((id) => ballots.has(bytesToHex(id))))
  const listedIds = new Set(completeLists.flatMap(({ ids }) => ids.map(bytesToHex)))
  const sortedBallots = [...ballots]
    .filter(([id]) => listedIds.has(id))
    .sort(([a], [b]) => (a < b ? -1 : 1))
  return {
    errors,
    result: {
      manifests: federation.chain.slice(0, file.head.epoch + 1),
      file,
      ballots: sortedBallots.map(([, ballot]) => ballot),
      lists: completeLists.toSorted((a, b) => a.member - b.member),
    },
  }
}

/** Asks the members with keys in the file for their lists, and then those that missed the poll's creation. */
async function collectSignedBallotLists(
  context: Parts,
  file: PollFile,
  manifest: Manifest,
  deadline: Deadline,
): Promise<readonly MemberOutcome<SignedBallotList>[]> {
  const { federation } = context
  const ask = (node: IntroducedNode, nodeDeadline: Deadline, member: number) => {
    const list = () => fetchBallotList(context, { node, member, file, manifest }, nodeDeadline)
    return askWithFile(federation, { address: node.address, file }, nodeDeadline, list)
  }
  const members = file.members.map(({ member }) => member)
  const first = await askMembersInParallel(
    federation,
    manifest,
    { members, shareOf: halfDeadline, ask },
    deadline,
  )
  const late = [...manifest.members.keys()].filter((member) => !hasKeysIn(file, member))
  // These members may be gone for good, so they get much time only if the count needs them.
  const isNeeded = first.length - errorsIn(first).length < manifest.quorum
  const question = { members: late, ask, ...(isNeeded && { shareOf: halfDeadline }) }
  return [...first, ...(await askMembersInParallel(federation, manifest, question, deadline))]
}

function errorsIn(outcomes: readonly MemberOutcome<unknown>[]): ClientError[] {
  return outcomes.flatMap(({ error }) => error ?? [])
}

interface ListRequest {
  readonly node: IntroducedNode
  readonly member: number
  readonly file: PollFile
  readonly manifest: Manifest
}

/**
 * Fetches a member's list of ballot ids page by page, and verifies its signature.
 * @throws ClientError `misbehaviour` if the ids are not in order or the signature does not cover them
 */
async function fetchBallotList(
  { federation }: Parts,
  { node: { address }, member, file, manifest }: ListRequest,
  deadline: Deadline,
): Promise<SignedBallotList> {
  const ids: Uint8Array[] = []
  for (;;) {
    const request = {
      kind: 'read-ballots',
      fileHash: file.hash,
      after: ids.at(-1),
      count: ballotIdsReadMax,
      isIdsOnly: true,
    } as const
    const { body } = await askWhileBusy(federation, address, request, deadline)
    for (const id of body.ids) {
      const last = ids.at(-1)
      if (last !== undefined && compareBytes(last, id) >= 0) throw invalidListError(address)
      ids.push(id)
    }
    if (ids.length < body.total && body.ids.length > 0) continue
    const list = { member, ids, signature: body.signature }
    if (isBallotListSigned(file, manifest, list, portableSignatures)) return list
    throw invalidListError(address)
  }
}

type ReadBallots = Extract<PollRequestBody, { kind: 'read-ballots' }>

/** The pauses after `busy`, unless the member asks for a longer one. */
const busyDelays = { firstMs: 250, longestMs: 30_000 }

/**
 * Sends a request, and retries while the member responds `busy`. Members give priority to messages, so that can last a
 * while.
 */
async function askWhileBusy(
  federation: Federation,
  address: string,
  request: ReadBallots,
  deadline: Deadline,
): Promise<MatchedResponse<ReadBallots>> {
  for (let refusals = 0; ; refusals++) {
    try {
      return await federation.ask(address, request, narrowDeadline(deadline, ballotPageMsMax))
    } catch (error) {
      const { refusal } = error instanceof ClientError ? error.details : {}
      if (refusal?.code !== 'busy' || refusal.retryAfterMs >= remainingMs(deadline)) throw error
      const pauseMs = Math.min(retryDelayMs(refusals, busyDelays), remainingMs(deadline) / 2)
      await sleep(Math.max(refusal.retryAfterMs, pauseMs), deadline)
    }
  }
}

function invalidListError(address: string): ClientError {
  return misbehaviour(address, 'answer', 'its list of ballots is not what it has signed.')
}

interface BallotsRequest extends Omit<ListRequest, 'member'> {
  readonly list: SignedBallotList
  /** The ballots obtained so far, by id in hex. `fetchMissingBallots` adds to this map. */
  readonly ballots: Map<string, Ballot>
  readonly checks: CountChecks
}

/**
 * Fetches and verifies the ballots in a member's list that are still missing.
 * @throws ClientError `misbehaviour` if the member does not serve a valid ballot for each of them
 */
async function fetchMissingBallots(
  { federation }: Parts,
  { node: { address }, file, manifest, list, ballots, checks }: BallotsRequest,
  deadline: Deadline,
): Promise<void> {
  const { signatures = portableSignatures, check } = checks
  const { ids } = list
  const yieldIfDue = createEventLoopYielder()
  const isMissing = (id: Uint8Array) => !ballots.has(bytesToHex(id))
  for (let at = ids.findIndex(isMissing); at !== -1; at = ids.findIndex(isMissing)) {
    const part = ids.slice(at, at + ballotsReadMax)
    const count = part.findLastIndex(isMissing) + 1
    const request = {
      kind: 'read-ballots',
      fileHash: file.hash,
      after: ids[at - 1],
      count,
      isIdsOnly: false,
    } as const
    const { body } = await askWhileBusy(federation, address, request, deadline)
    if (body.ballots.length === 0) throw missingBallotsError(address)
    for (const [i, ballot] of body.ballots.entries()) {
      const id = ballotId(ballot)
      if (!equalBytes(id, ids[at + i] ?? new Uint8Array())) throw missingBallotsError(address)
      if (!isMissing(id)) continue
      await yieldIfDue()
      if (!isValidBallot(file, ballot, manifest.quorum, signatures, check))
        throw missingBallotsError(address)
      ballots.set(bytesToHex(id), ballot)
    }
  }
}

function missingBallotsError(address: string): ClientError {
  return misbehaviour(address, 'answer', 'it lists ballots that it does not show.')
}
