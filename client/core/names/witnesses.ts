/**
 * Accepts a certificate or order of a closed epoch only if the current members vouch for it, since that epoch's voting
 * keys may be stolen. Normally the answer's own proof shows that. Without one, this asks further members. See
 * docs/protocol/old-keys.md, "Clients".
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { witnessesNeeded } from '../../../proto/decisions/quorum.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, shortAddress } from '../errors.js'
import { discoverMemberAddresses } from '../nodes/discover-members.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { rethrowUnlessNextNodeHelps } from '../requests/failures.js'
import { shuffled } from '../shuffled.js'
import { askUntilEnough } from './ask-until-enough.js'
import { fetchVerifiedLookup, type NodeLookupResponse } from './fetch-lookup.js'
import type { NameOrder } from './known-suspensions.js'

interface Statement {
  readonly certificate: Certificate
  readonly order?: NameOrder | undefined
}

/** `uncontested` means that a member has made the statement, and that too few others could be reached. */
type Verdict = 'vouched' | 'uncontested' | 'refuted'

/**
 * Like `fetchVerifiedLookup`, but also checks what closed epochs have signed.
 *
 * During an outage, a lookup `withProofs` of a name that this client has never seen returns one member's uncontested
 * certificate, as `isDoubtful`. Such a result is labelled as unconfirmed, and must not be stored.
 * @throws ClientError as `assertVouchedFor` and `fetchVerifiedLookup`
 */
export async function fetchVouchedLookup(
  context: Context,
  node: IntroducedNode,
  name: string,
  deadline: Deadline,
  options?: { readonly withProofs: boolean },
): Promise<NodeLookupResponse & { readonly isDoubtful?: boolean }> {
  const response = await fetchVerifiedLookup(context, node, name, deadline, options)
  if (response.kind !== 'certificate' || response.isProven) return response
  const verdict = await examine(context, response, node.address, deadline)
  if (verdict === 'vouched') return response
  if (verdict === 'refuted' || !options?.withProofs || (await context.memory.loadCertificate(name)))
    throw notVouchedForError(name, node.address)
  return { ...response, isDoubtful: true }
}

/** @throws ClientError `outdated` if the certificate is of a closed epoch, and too few members vouch for it */
export async function assertVouchedFor(
  context: Context,
  certificate: Certificate,
  node: string,
  deadline: Deadline,
): Promise<void> {
  if ((await examine(context, { certificate }, node, deadline)) !== 'vouched')
    throw notVouchedForError(certificate.registration.name, node)
}

function notVouchedForError(name: string, node: string): ClientError {
  const message = `The answer of node ${shortAddress(node)} about '${name}' is signed with old keys, and too few of the current members confirm it.`
  return new ClientError('outdated', message, { node })
}

/** Checks the parts of a verified statement that are of closed epochs, and that would change what this client has stored. */
async function examine(
  context: Context,
  { certificate, order }: Statement,
  node: string,
  deadline: Deadline,
): Promise<Verdict> {
  const { federation, memory, suspensions } = context
  const { epoch } = federation.newest
  const { name, id } = certificate.registration
  const isPinned = async () =>
    equalBytes((await memory.loadCertificate(name))?.registration.id ?? new Uint8Array(), id)
  const doubtsCertificate = certificate.epoch < epoch && !(await isPinned())
  const doubtsOrder = order !== undefined && order.epoch < epoch && suspensions.isNew(order)
  if (!doubtsCertificate && !doubtsOrder) return 'vouched'
  const agrees = ({ certificate: { registration }, order: theirs }: Statement) => {
    const isSame = [registration.id, registration.previous].some(
      (one) => one && equalBytes(one, id),
    )
    return (
      (isSame || !doubtsCertificate) &&
      (!doubtsOrder || (theirs !== undefined && equalBytes(theirs.id, order.id)))
    )
  }
  return askWitnesses(context, { name, node, agrees }, deadline)
}

interface Question {
  readonly name: string
  /** The node that made the statement. It counts as a witness if it is a member. */
  readonly node: string
  readonly agrees: (statement: Statement) => boolean
}

/** Asks until a member proves the statement, or enough members agree with it. */
async function askWitnesses(
  context: Context,
  { name, node, agrees }: Question,
  deadline: Deadline,
): Promise<Verdict> {
  const { federation, clock, random } = context
  if (federation.membersWithoutAddress.length > 0)
    await discoverMemberAddresses(federation, deadline)
  const { members } = federation.newest
  const first = federation.introductionOf(node)?.presence.nodeKey
  const others = members.filter(({ nodeKey }) => !(first && equalBytes(nodeKey, first)))
  const enough = witnessesNeeded(members.length)
  let agreeing = members.length - others.length
  let isDenied = false
  await askUntilEnough({
    candidates: shuffled(others, random),
    needed: enough - agreeing,
    hedgeDelayMs: federation.doubtMs,
    clock,
    async ask(member, stop) {
      const signal = deadline.signal ? AbortSignal.any([deadline.signal, stop]) : stop
      // The first node must not be able to use up the time of its witnesses by answering late.
      const own = federation.quickRequestDeadline({ ...deadline, signal, allowances: [] })
      const theirs = await federation
        .withMemberNode(member, own, (other, share) =>
          fetchVerifiedLookup(context, other, name, share),
        )
        .catch(rethrowUnlessNextNodeHelps)
      if (theirs instanceof ClientError || theirs.kind === 'pending') return false
      if (theirs.kind === 'certificate' && !theirs.settled) return false
      const isAgreed = theirs.kind === 'certificate' && agrees(theirs)
      if (isAgreed) agreeing += theirs.isProven ? enough : 1
      else isDenied = true
      return isAgreed
    },
  })
  if (agreeing >= enough) return 'vouched'
  return agreeing > 0 && !isDenied ? 'uncontested' : 'refuted'
}
