/**
 * Looks up a name at a quorum (q) of members, so that no decided registration can be withheld. See
 * docs/protocol/names.md, "Asking a quorum".
 *
 * A response counts only if the member has settled in the newest epoch e and is not voting on the name. Such a member,
 * if honest, has precommitted nothing newer than the certificate that it returned, in e or before. Every decision has q
 * precommits, and any two quorums share an honest member. So nothing newer than the highest certificate among q such
 * responses had been decided when the first of them was requested.
 *
 * By the same argument, the members of a closed epoch cannot form such a quorum: q of them have signed its CLOSE, and
 * one of those would name the next epoch.
 *
 * A `pending` response never counts, and never overrides q responses that do, because a dishonest member could return
 * it for ever.
 */

import type { Manifest, Member } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import { CarrierError } from '../../mixnet/transport.js'
import type { Context } from '../context.js'
import { type Deadline, remainingMs, sleep } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { quorumSilentRoundsMax } from '../limits.js'
import { discoverMemberAddresses, learnPresencesFromNode } from '../nodes/discover-members.js'
import { askUntilEnough } from './ask-until-enough.js'
import type { NodeLookupResponse } from './fetch-lookup.js'
import { storeNewestCertificate } from './lookup-at-node.js'
import { holderOf, type LookupResult, lookupFieldsOf } from './lookup-result.js'
import {
  countsTowardsQuorum,
  createQuorumView,
  type MemberAnswer,
  type MemberView,
  noQuorumMessage,
  type QuorumView,
} from './quorum-view.js'
import { assertNotOlder } from './verify-responses.js'
import { fetchVouchedLookup } from './witnesses.js'

/** The pauses between rounds of requests. They give members time to finish a decision or to catch up. */
const retryPausesMs = [500, 1_500, 3_000]
/** The fraction of a node's timeout after which a further member is asked as well. */
const hedgeFraction = 1 / 5

interface MemberResponse {
  readonly said: MemberAnswer
  readonly node: string | undefined
  readonly statement?: NodeLookupResponse
  readonly reason?: string
}

/** The responses collected for one name in one epoch. */
interface QuorumLookup {
  readonly name: string
  readonly manifest: Manifest
  /** When the lookup began, in milliseconds since 1970. */
  readonly atMs: number
  /** The responses of the members asked so far, by member index. */
  readonly opinions: Map<number, MemberResponse>
}

/**
 * Looks up a name at a quorum of members, and starts again if a member reveals a later epoch.
 * @throws ClientError `no-quorum` if fewer than q members gave a usable response, `contradiction`, and errors that make
 *   every node unreachable
 */
export async function lookupWithQuorum(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<LookupResult> {
  for (;;) {
    const manifest = context.federation.newest
    const inquiry = { name, manifest, atMs: context.clock.nowMs(), opinions: new Map() }
    const found = await lookupInEpoch(context, inquiry, deadline)
    if (found !== undefined) return found
  }
}

/**
 * Runs the lookup among the members of one epoch.
 * @returns Undefined if a member revealed a later manifest, whose members must be asked instead.
 */
async function lookupInEpoch(
  context: Context,
  inquiry: QuorumLookup,
  deadline: Deadline,
): Promise<LookupResult | undefined> {
  const { federation } = context
  const { members, quorum } = inquiry.manifest
  if (members.length - federation.membersWithoutAddress.length < quorum) {
    await discoverMemberAddresses(federation, deadline)
  }
  for (let round = 1; ; round++) {
    await askMembersUntilQuorum(context, inquiry, deadline)
    if (federation.newest.epoch !== inquiry.manifest.epoch) return undefined
    const found = await resultIfQuorum(context, inquiry)
    if (found !== undefined) return found
    const pauseMs = retryPausesMs[round - 1]
    const isOver = pauseMs === undefined || pauseMs >= remainingMs(deadline)
    if (isOver || !isRetryUseful(inquiry, round)) return finishWithoutQuorum(context, inquiry)
    await sleep(pauseMs, deadline)
    await refreshMemberAddresses(context, inquiry, deadline)
  }
}

async function askMembersUntilQuorum(
  context: Context,
  inquiry: QuorumLookup,
  deadline: Deadline,
): Promise<void> {
  const { federation, clock, memory, random } = context
  const { name, manifest, opinions } = inquiry
  const stored = await memory.loadCertificate(name)
  const view = summariseResponses(inquiry, stored)
  const [first = 0] = random(1)
  const candidates = manifest.members
    .map((_, i) => (first + i) % manifest.members.length)
    .filter((i) => view.members.some((one) => one.member === i && !countsTowardsQuorum(one)))
  await askUntilEnough({
    candidates,
    needed: view.needed - view.agreeing,
    hedgeDelayMs: federation.nodeShareMs * hedgeFraction,
    clock,
    async ask(index, stop) {
      const member = manifest.members[index]
      if (member === undefined) return false
      const node = federation.addressOf(member.nodeKey)
      opinions.set(index, { said: 'silent', node, reason: 'It did not answer in time.' })
      const signal = deadline.signal ? AbortSignal.any([deadline.signal, stop]) : stop
      const response = await lookUpNameAtMember(context, member, name, { ...deadline, signal })
      if (stop.aborted) return false
      opinions.set(index, response)
      return countsTowardsQuorum(viewOfMember(member, index, response, stored))
    },
  })
}

/**
 * Asks one member, and classifies its response or failure.
 * @throws ClientError if asking another member would not help
 */
async function lookUpNameAtMember(
  context: Context,
  member: Member,
  name: string,
  deadline: Deadline,
): Promise<MemberResponse> {
  const { federation } = context
  try {
    const nodeDeadline = federation.deadlineShareForNode(deadline)
    return await federation.withMemberNode(member, nodeDeadline, async (node) => {
      const statement = await fetchVouchedLookup(context, node, name, nodeDeadline)
      return { said: classifyResponse(statement), node: node.address, statement }
    })
  } catch (error) {
    const said = error instanceof ClientError ? classifyFailure(error) : undefined
    if (!(error instanceof ClientError) || said === undefined) throw error
    return { said, node: federation.addressOf(member.nodeKey), reason: error.message }
  }
}

function classifyResponse(statement: NodeLookupResponse): MemberAnswer {
  if (statement.kind === 'absence') return 'absent'
  if (statement.kind === 'pending') return 'pending'
  if (!statement.settled) return 'lagging'
  return lookupFieldsOf(statement.certificate).status
}

function classifyFailure({ code, details, cause }: ClientError): MemberAnswer | undefined {
  if (code === 'timeout') return 'silent'
  if (code === 'misbehaviour') return 'caught'
  if (code === 'outdated') return 'lagging'
  if (details.recovery && details.node) return 'refused'
  // A member that believes it is a mirror has not received the newest manifest.
  const lagCodes: readonly (string | undefined)[] = ['not-ready', 'unknown-name']
  if (code === 'refused') return lagCodes.includes(details.refusal?.code) ? 'lagging' : 'refused'
  const isOnlyItsAddress = !(cause instanceof CarrierError) || cause.code === 'invalid-address'
  return code === 'unreachable' && isOnlyItsAddress ? 'unknown' : undefined
}

/**
 * Summarises the responses so far.
 * @param stored The newest certificate that this client has verified. A member that returns an older one counts as
 *   lagging.
 */
function summariseResponses(
  { manifest, opinions }: QuorumLookup,
  stored: Certificate | undefined,
): QuorumView {
  const members = manifest.members.map((member, index) =>
    viewOfMember(member, index, opinions.get(index), stored),
  )
  return createQuorumView(manifest.epoch, members, manifest.quorum)
}

function viewOfMember(
  { nodeKey }: Member,
  member: number,
  response: MemberResponse | undefined,
  stored: Certificate | undefined,
): MemberView {
  if (response === undefined) {
    const nothing = { node: undefined, sequence: undefined, reason: undefined }
    return { member, nodeKey, said: 'not-asked', ...nothing }
  }
  const { said, node, statement, reason } = response
  const sequence =
    statement?.kind === 'certificate' ? statement.certificate.registration.sequence : undefined
  const view = { member, nodeKey, node, sequence }
  const lags = stored !== undefined && (sequence ?? -1) < stored.registration.sequence
  if (!countsTowardsQuorum(response)) return { ...view, said, reason: reason ?? reasons[said] }
  if (!lags) return { ...view, said, reason: undefined }
  const known = `registration ${stored.registration.sequence} was verified here before`
  return { ...view, said: 'lagging', reason: `It knows less: ${known}.` }
}

const reasons: Partial<Record<MemberAnswer, string>> = {
  pending: 'A registration is being decided, and it takes part.',
  lagging: 'It has not settled in the newest epoch.',
}

/**
 * Returns the result of the lookup, or undefined while fewer than q responses count.
 * @throws ClientError `contradiction`
 */
async function resultIfQuorum(
  context: Context,
  inquiry: QuorumLookup,
): Promise<LookupResult | undefined> {
  const { name } = inquiry
  const quorum = summariseResponses(inquiry, await context.memory.loadCertificate(name))
  const best = highestCertificate(inquiry)
  if (quorum.agreeing < quorum.needed) return undefined
  const freshness = { state: 'confirmed', by: 'quorum', atMs: inquiry.atMs } as const
  if (best !== undefined) {
    const { node, certificate } = best
    try {
      const formerHolder = await storeNewestCertificate(context, certificate, node)
      const statements = [...inquiry.opinions.values()].map(({ statement }) => statement)
      await context.suspensions.remember(
        statements.map((one) => (one?.kind === 'certificate' ? one.order : undefined)),
      )
      const suspension = context.suspensions.of(name)
      const fields = { ...lookupFieldsOf(certificate), ...(suspension && { suspension }) }
      return { name, node, quorum, ...fields, formerHolder, settled: true, freshness }
    } catch (error) {
      // A concurrent call has just verified a newer certificate, so these members lag behind.
      if (error instanceof ClientError && error.code === 'outdated') return undefined
      throw error
    }
  }
  for (const { statement, node = '' } of inquiry.opinions.values()) {
    if (statement?.kind !== 'absence') continue
    return { name, node, quorum, status: 'absent', absence: statement.absence, freshness }
  }
  return undefined
}

interface ReturnedCertificate {
  readonly certificate: Verified<Certificate>
  readonly node: string
}

/**
 * Returns the certificate with the highest sequence number. This includes members whose response does not count, since
 * a certificate proves itself.
 * @throws ClientError `contradiction`
 */
function highestCertificate({ opinions }: QuorumLookup): ReturnedCertificate | undefined {
  const returned = [...opinions.values()].flatMap(({ statement, node = '' }) =>
    statement?.kind === 'certificate' ? [{ certificate: statement.certificate, node }] : [],
  )
  const [best] = returned.toSorted(
    (a, b) => b.certificate.registration.sequence - a.certificate.registration.sequence,
  )
  if (best === undefined) return undefined
  const { sequence } = best.certificate.registration
  for (const { certificate, node } of returned) {
    if (certificate.registration.sequence === sequence) {
      assertNotOlder(certificate, best.certificate, node)
    }
  }
  return best
}

/**
 * Whether another round could help: always if a member is voting or catching up, and once if members are unresponsive
 * or have no known address.
 */
function isRetryUseful({ opinions }: QuorumLookup, round: number): boolean {
  const said = new Set([...opinions.values()].map((one) => one.said))
  if (said.has('pending') || said.has('lagging')) return true
  return (said.has('silent') || said.has('unknown')) && round < quorumSilentRoundsMax
}

/** Refreshes the members' addresses from a member that responded, since an unresponsive member may have moved. */
async function refreshMemberAddresses(
  context: Context,
  inquiry: QuorumLookup,
  deadline: Deadline,
): Promise<void> {
  const opinions = [...inquiry.opinions.values()]
  const isLost = opinions.some(({ said }) => said === 'silent' || said === 'unknown')
  const helper = opinions.find((one) => countsTowardsQuorum(one) && one.node !== undefined)?.node
  if (isLost && helper !== undefined)
    await learnPresencesFromNode(context.federation, helper, deadline)
}

/**
 * Ends a lookup that has no quorum. Returns `pending` if the members that are still voting would complete the quorum.
 * @throws ClientError `no-quorum` otherwise
 */
async function finishWithoutQuorum(context: Context, inquiry: QuorumLookup): Promise<LookupResult> {
  const { name, opinions } = inquiry
  const stored = await context.memory.loadCertificate(name)
  const quorum = summariseResponses(inquiry, stored)
  const voting = [...opinions.values()].flatMap(({ statement, node = '' }) =>
    statement?.kind === 'pending' ? [{ id: statement.id, node }] : [],
  )
  const [pending] = voting
  if (pending !== undefined && quorum.agreeing + voting.length >= quorum.needed) {
    return {
      name,
      quorum,
      status: 'pending',
      ...pending,
      freshness: context.freshness.unconfirmed(),
    }
  }
  const best = highestCertificate(inquiry)
  const isCurrent = best !== undefined && !hasLowerSequence(best.certificate, stored)
  if (isCurrent) await storeNewestCertificate(context, best.certificate, best.node)
  const known = isCurrent ? best.certificate : stored
  const holder = known && holderOf(known)
  const message = noQuorumMessage(name, quorum, holder)
  throw new ClientError('no-quorum', message, { quorum, ...(holder && { holder }) })
}

function hasLowerSequence(one: Certificate, other: Certificate | undefined): boolean {
  return other !== undefined && one.registration.sequence < other.registration.sequence
}
