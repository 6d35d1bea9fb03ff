/**
 * The result file of a poll, from which the votes can be recounted offline. It holds the manifests, the poll file, the
 * ballots, and each member's list of the ballots that it held at the end. See docs/protocol/polls.md, "The result
 * file".
 */

import { base64 } from '@scure/base'
import { hasBit, packIndicesIntoBitSet } from '../basics/bits.js'
import { bytesToHex, compareBytes, equalBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { membersMax } from '../limits.js'
import { areRecoveriesTrusted, verifyChainFromFile } from '../members/chain-from-file.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  encodeCertifiedManifest,
  type Manifest,
  newestManifestOf,
} from '../members/manifest.js'
import type { SignatureVerifier } from '../signatures/signatures.js'
import {
  type Ballot,
  ballotId,
  ballotListSigningBytes,
  decodeBallot,
  encodeBallot,
} from './ballot.js'
import type { BallotList } from './counting.js'
import { verifyPollFile } from './poll-checks.js'
import { decodePollFile, type PollFile } from './poll-file.js'

/** A member's list of ballots, with its signature over all the ids. */
export interface SignedBallotList extends BallotList {
  readonly signature: Uint8Array
}

export interface PollResult {
  /** The manifests from the genesis to the poll's epoch. */
  readonly manifests: readonly CertifiedManifest[]
  readonly file: PollFile
  /** The ballots, sorted by id. */
  readonly ballots: readonly Ballot[]
  /** The members' lists. Every id in them has its ballot in `ballots`. */
  readonly lists: readonly SignedBallotList[]
}

const format = 'rookery-poll-result'
const version = 1

interface ResultJson {
  readonly format: string
  readonly version: number
  readonly manifests: readonly string[]
  readonly poll: string
  readonly ballots: readonly string[]
  readonly members: readonly BallotListJson[]
}

interface BallotListJson {
  readonly member: number
  /**
   * A base64 bit set with one bit per ballot, set if the member held it. The first ballot is the lowest bit of the
   * first byte.
   */
  readonly held: string
  readonly signature: string
}

export function writePollResult({ manifests, file, ballots, lists }: PollResult): string {
  const indexById = new Map(ballots.map((one, i) => [bytesToHex(ballotId(one)), i]))
  const members = lists.map(({ member, ids, signature }): BallotListJson => {
    const indices = ids.map((id) => {
      const index = indexById.get(bytesToHex(id))
      if (index === undefined) throw new RangeError('A ballot of a list is missing.')
      return index
    })
    const held = packIndicesIntoBitSet(indices, ballots.length)
    return { member, held: base64.encode(held), signature: base64.encode(signature) }
  })
  const json: ResultJson = {
    format,
    version,
    manifests: manifests.map((one) => base64.encode(encodeCertifiedManifest(one))),
    poll: base64.encode(file.bytes),
    ballots: ballots.map((one) => base64.encode(encodeBallot(one))),
    members,
  }
  return `${JSON.stringify(json, undefined, 1)}\n`
}

/**
 * Parses a result file and validates its shape, without verifying it.
 * @throws RefusedError `malformed`, `oversized`, `unsupported-version`
 */
export function readPollResult(text: string): PollResult {
  const json = parseResultJson(text)
  if (json.format !== format) throw malformedError('This is not the result file of a poll.')
  if (typeof json.version !== 'number' || json.version < version) {
    throw malformedError('This result file is damaged: it has no valid version number.')
  }
  if (json.version !== version) {
    const message = 'This result file was written by a newer version of Rookery. Update Rookery.'
    throw new RefusedError('unsupported-version', message)
  }
  const ballots = expectArray(json.ballots, 'ballots').map((one) =>
    decodeBallot(decodeBase64Field(one, 'A ballot')),
  )
  const ids = ballots.map(ballotId)
  if (ids.some((id, i) => i > 0 && compareBytes(ids[i - 1] ?? id, id) >= 0)) {
    throw malformedError('The ballots are not by rising id.')
  }
  const lists = expectArray(json.members, 'members').map((one) => readBallotList(one, ids))
  return {
    manifests: expectArray(json.manifests, 'manifests').map((one) =>
      decodeCertifiedManifest(decodeBase64Field(one, 'A manifest')),
    ),
    file: decodePollFile(decodeBase64Field(json.poll, 'The poll')),
    ballots,
    lists,
  }
}

function parseResultJson(text: string): Partial<Record<keyof ResultJson, unknown>> {
  try {
    const value: unknown = JSON.parse(text)
    if (typeof value === 'object' && value !== null) return value
  } catch {
    // The error is thrown below.
  }
  throw malformedError('This is not the result file of a poll.')
}

function expectArray(value: unknown, what: string): readonly unknown[] {
  if (Array.isArray(value)) return value
  throw malformedError(`The list of ${what} is missing.`)
}

function decodeBase64Field(value: unknown, what: string): Uint8Array {
  try {
    if (typeof value === 'string') return base64.decode(value)
  } catch {
    // The error is thrown below.
  }
  throw malformedError(`${what} in this result is damaged.`)
}

function readBallotList(value: unknown, ids: readonly Uint8Array[]): SignedBallotList {
  const one = (value ?? {}) as Partial<Record<keyof BallotListJson, unknown>>
  const held = decodeBase64Field(one.held, 'The list of a member')
  const isHeld = (i: number) => hasBit(held, i)
  const { member } = one
  const isMember = typeof member === 'number' && Number.isInteger(member) && member >= 0
  if (!isMember || member >= membersMax || held.length !== Math.ceil(ids.length / 8)) {
    throw malformedError('The list of a member in this result is damaged.')
  }
  const rest = Array.from({ length: 8 * held.length - ids.length }, (_, i) => ids.length + i)
  if (rest.some(isHeld)) throw malformedError('A member has listed more ballots than there are.')
  return {
    member,
    ids: ids.filter((_, i) => isHeld(i)),
    signature: decodeBase64Field(one.signature, 'The signature of a member'),
  }
}

/**
 * Verifies a result except for its ballots, which take longer and are verified with `isValidBallot`.
 * @param recoveryId The recovery that the reader's invite names, if any.
 * @returns The manifest whose members have signed the result.
 * @throws RefusedError
 */
export function verifyPollResult(
  result: PollResult,
  signatures: SignatureVerifier,
  recoveryId?: Uint8Array,
): Manifest {
  const { manifests, file, lists } = result
  const chain = verifyChainFromFile(manifests, signatures)
  if (!areRecoveriesTrusted(chain, recoveryId)) {
    throw malformedError(
      'This poll was held by a successor of the federation. To count it, give an invite that names that successor.',
    )
  }
  const { manifest } = newestManifestOf(chain)
  verifyPollFile(file, manifest, signatures)
  for (const list of lists) {
    if (isBallotListSigned(file, manifest, list, signatures)) continue
    const message = `The list of member ${list.member} is not what it has signed.`
    throw new RefusedError('bad-signature', message)
  }
  return manifest
}

export function isBallotListSigned(
  file: Pick<PollFile, 'hash'>,
  { members }: Pick<Manifest, 'members'>,
  { member, ids, signature }: SignedBallotList,
  signatures: SignatureVerifier,
): boolean {
  const key = members[member]?.nodeKey
  return (
    key !== undefined && signatures.verifyEd25519(key, ballotListSigningBytes(file, ids), signature)
  )
}

/**
 * Merges several results of the same poll.
 * @throws RefusedError `malformed` if they belong to different polls, or none is given.
 */
export function mergePollResults(results: readonly PollResult[]): PollResult {
  const [first, ...others] = results
  if (first === undefined) throw malformedError('No result file given.')
  if (others.some(({ file }) => !equalBytes(file.hash, first.file.hash))) {
    throw malformedError('These result files are from different polls.')
  }
  const ballots = new Map<string, Ballot>()
  const lists = new Map<string, SignedBallotList>()
  for (const result of results) {
    for (const one of result.ballots) ballots.set(bytesToHex(ballotId(one)), one)
    for (const one of result.lists) lists.set(`${one.member} ${bytesToHex(one.signature)}`, one)
  }
  const sorted = [...ballots].sort(([a], [b]) => (a < b ? -1 : 1))
  return { ...first, ballots: sorted.map(([, one]) => one), lists: [...lists.values()] }
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
