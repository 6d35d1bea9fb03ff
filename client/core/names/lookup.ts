/**
 * Looks up the owner of a name, normally at a single node. See docs/protocol/names.md, "Certificates", and
 * docs/protocol/checkpoints.md, "Clients".
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { firstValidEpochOf } from '../../../proto/members/manifest.js'
import type { SignedNameAbsence } from '../../../proto/names/absence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { parseTypedName } from '../../../proto/names/names.js'
import { markAsVerified, type Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, shortAddress } from '../errors.js'
import type { PinReason } from '../federation-recovery/types.js'
import { fingerprintOf } from '../fingerprint.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { fetchVerifiedLookup } from './fetch-lookup.js'
import type { Assurance } from './freshness.js'
import type { Evidence } from './lookup-proofs.js'
import { rememberOrderFromNode } from './name-orders.js'
import { hasPrivateKey } from './own-keys.js'
import type { Holder, QuorumView } from './quorum-view.js'
import type { Suspension } from './suspension.js'
import { assertNotOlder } from './verify-responses.js'

export { type Assurance, assurances } from './freshness.js'

interface LookupResultBase extends Evidence {
  readonly name: string
  /** The mixnet address of a node that gave this result. */
  readonly node: string
  /** The response of each member, if the lookup has asked a quorum. */
  readonly quorum: QuorumView | undefined
}

/** The result of a lookup for a name that is registered or was retired. */
export interface FoundName extends LookupResultBase {
  /** `held` if the name is registered, or `retired` if its last owner gave it up. */
  readonly status: 'held' | 'retired'
  readonly certificate: Verified<Certificate>
  readonly holder: Holder
  /**
   * The owner that this client saw before, if the owner key has changed and the new key is not this client's. The first
   * call that sees a change also emits the event `key-changed`.
   */
  readonly formerHolder: Holder | undefined
  /** False if the client found no node that has caught up with its epoch, so the registration may be outdated. */
  readonly settled: boolean
  /** Set if this is the registration that the client had stored, because of a federation recovery. `settled` is then false. */
  readonly pinned?: PinReason
  /** Set if the operators have suspended the name. It then keeps its owner, but can neither send nor receive messages. */
  readonly suspension?: Suspension
}

/** The result of a lookup for a name that is not registered. The node that was asked has signed this as `absence`. */
export interface AbsentName extends LookupResultBase {
  readonly status: 'absent'
  readonly absence: Verified<SignedNameAbsence>
}

/** The result of a lookup for a name whose registration is still being decided. */
export interface PendingName extends LookupResultBase {
  readonly status: 'pending'
  readonly id: Uint8Array
}

/**
 * The result of a lookup. The statuses `held` (registered) and `retired` come with a certificate; `absent` and
 * `pending` do not.
 */
export type LookupResult = FoundName | AbsentName | PendingName

/** Returns the normal form of a typed name: `bob` for `@Bob`. @throws ClientError `invalid-name` */
export function normalizeName(text: string): string {
  try {
    return parseTypedName(text)
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-name', error.message)
    throw error
  }
}

/**
 * Looks up a name. One request suffices if the node proves that its answer is fresh. Otherwise the lookup falls back to
 * other nodes, and the result's `freshness` says whether that has helped.
 */
export async function lookup(
  context: Context,
  name: string,
  deadline: Deadline,
  assurance: Assurance = context.assurance,
): Promise<LookupResult> {
  const lookupName =
    assurance === 'quorum'
      ? (await import('../federation-recovery/pins.js')).lookupWithQuorumKeepingPins
      : lookupWithFallback
  const found = await lookupName(context, name, deadline)
  // Undecided names and federation recoveries have notices of their own.
  const isSpecial = found.status === 'pending' || 'pinned' in found
  if (!isSpecial) await context.freshness.report(found.freshness)
  return found
}

async function lookupWithFallback(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<LookupResult> {
  const { freshness, memory } = context
  const stored = await memory.loadCertificate(name)
  const first = await lookupAtFirstNode(context, name, stored, deadline).catch(returnIfOutdated)
  if (!(first instanceof ClientError)) {
    if (isFinal(first) || !(freshness.expectsCheckpoints || freshness.isSearchDue)) return first
  }
  const { confirmLookup } = await import('./lookup-fallback.js')
  return confirmLookup(context, { name, first, isNewName: stored === undefined }, deadline)
}

function returnIfOutdated(error: unknown): ClientError {
  if (error instanceof ClientError && error.code === 'outdated') return error
  throw error
}

/** Whether asking further nodes cannot improve a result. */
export function isFinal(found: LookupResult): boolean {
  const isPinned = 'pinned' in found && found.pinned !== 'unconfirmed'
  return isPinned || found.freshness.state === 'confirmed'
}

/**
 * Looks up a name at one node after another, until one responds. In a federation without checkpoints, a certificate from
 * a node that has not settled in its epoch is returned only if no other node gives a better response.
 * @returns The error `outdated` if the response is older than the stored certificate, and the fallback can use that one.
 */
async function lookupAtFirstNode(
  context: Context,
  name: string,
  stored: Certificate | undefined,
  deadline: Deadline,
): Promise<LookupResult | ClientError> {
  let unsettled: FoundName | undefined
  try {
    // A client prefers one node, which could keep a name suspended by withholding the lift.
    const isSuspended = context.suspensions.of(name) !== undefined
    const federation = isSuspended ? context.federation.inRandomOrder() : context.federation
    return await federation.withNodeFailover(deadline, async (node, nodeDeadline) => {
      const share = federation.quickRequestDeadline(nodeDeadline)
      const found = await lookupAtNodeRejectingStale(context, node, name, share, {
        withProofs: true,
      }).catch(returnIfOutdated)
      // The fallback also asks other nodes, but limits the time that they may take.
      const { expectsCheckpoints } = context.freshness
      if (found instanceof ClientError) {
        const hasStored = stored && stored.epoch >= firstValidEpochOf(federation.chain)
        if (expectsCheckpoints && hasStored && !unsettled) return found
        throw found
      }
      const hasFallback = expectsCheckpoints && !('pinned' in found)
      if (hasFallback || !isFromUnsettledNode(found)) return withFormerHolder(found, unsettled)
      // This certificate is at least as new as an earlier one, or `lookupAtNodeRejectingStale` would have thrown `outdated`.
      unsettled = withFormerHolder(found, unsettled)
      throw nodeNotUpToDateError(found)
    })
  } catch (error) {
    const isCancelled = error instanceof ClientError && ['aborted', 'closed'].includes(error.code)
    if (unsettled === undefined || isCancelled) throw error
    return unsettled
  }
}

function isFromUnsettledNode(found: LookupResult): found is FoundName {
  return 'settled' in found && !found.settled && (found.pinned ?? 'unconfirmed') === 'unconfirmed'
}

/**
 * Carries `formerHolder` over from an earlier response, because only the first certificate that shows a key change
 * reports it.
 */
function withFormerHolder<Found extends LookupResult>(
  found: Found,
  earlier: FoundName | undefined,
): Found {
  if (!('formerHolder' in found)) return found
  return { ...found, formerHolder: found.formerHolder ?? earlier?.formerHolder }
}

function nodeNotUpToDateError({ name, node }: FoundName): ClientError {
  const message = `Node ${shortAddress(node)} is not up to date. Its answer about '${name}' may be outdated.`
  return new ClientError('unsettled', message, { node })
}

/**
 * Looks up a name at one node, and rejects a response that is older than a certificate that this client has already
 * verified. Around a federation recovery, the result may be that certificate, unless `allowsPin` is false.
 * Without `withProofs` the result is unconfirmed, which suffices where the node or the members check the next request.
 * @throws ClientError `outdated`, `federation-recovery`
 */
export async function lookupAtNodeRejectingStale(
  context: Context,
  introduced: IntroducedNode,
  name: string,
  deadline: Deadline,
  { allowsPin = true, withProofs = false } = {},
): Promise<LookupResult> {
  try {
    return await lookupAtNodeAndStore(context, introduced, name, deadline, { withProofs })
  } catch (error) {
    if (!(error instanceof ClientError && error.details.recovery)) throw error
    const node = introduced.address
    const reason = await context.pinReason(context, { name, node, error, allowsPin }, deadline)
    const pinned = await context.memory.loadCertificate(name)
    if (reason && pinned) return pinnedResult(pinned, node, reason)
    return lookupAtNodeAndStore(context, introduced, name, deadline, { withProofs })
  }
}

/** Returns a stored certificate as the result of a lookup. It was verified before it was stored. */
export function pinnedResult(certificate: Certificate, node: string, pinned: PinReason): FoundName {
  const { name } = certificate.registration
  const fields = lookupFieldsOf(markAsVerified(certificate))
  return {
    name,
    node,
    ...fields,
    quorum: undefined,
    formerHolder: undefined,
    settled: false,
    freshness: { state: 'unconfirmed', cause: 'outdated', sinceMs: undefined },
    pinned,
  }
}

/**
 * Whether a node's answer may replace a stored certificate from before a federation recovery.
 * @throws ClientError `federation-recovery` if it contradicts such a certificate
 */
async function replacesEarlierPin(
  context: Context,
  pinned: Certificate,
  current: Verified<Certificate> | undefined,
  node: string,
): Promise<boolean> {
  if (firstValidEpochOf(context.federation.chain) === 0) return false
  const { mayReplaceEarlierPin } = await import('../federation-recovery/earlier-pins.js')
  return mayReplaceEarlierPin(context, pinned, current, node)
}

async function lookupAtNodeAndStore(
  context: Context,
  introduced: IntroducedNode,
  name: string,
  deadline: Deadline,
  options: { readonly withProofs: boolean },
): Promise<LookupResult> {
  const statement = await fetchVerifiedLookup(context, introduced, name, deadline, options)
  const answered = { name, node: introduced.address, quorum: undefined, ...statement.evidence }
  if (statement.kind === 'pending') return { ...answered, status: 'pending', id: statement.id }
  if (statement.kind === 'absence') {
    await assertNoStoredCertificate(context, name, answered.node)
    return { ...answered, status: 'absent', absence: statement.absence }
  }
  const { certificate, settled } = statement
  const formerHolder = await storeNewestCertificate(context, certificate, answered.node)
  // A fresh proof shows that the order has not been replaced, so no second node is needed.
  if (answered.proof) await context.suspensions.remember([statement.order])
  else
    await rememberOrderFromNode(
      context,
      statement.order,
      introduced,
      deadline,
      async (other, share) => {
        const second = await fetchVerifiedLookup(context, other, name, share)
        return second.kind === 'certificate' ? second.order : undefined
      },
    )
  const suspension = context.suspensions.of(name)
  const suspended = suspension && { suspension }
  return { ...answered, ...lookupFieldsOf(certificate), formerHolder, settled, ...suspended }
}

/**
 * Like `lookupAtNodeRejectingStale`, but rejects a certificate from a node that has not settled in the newest epoch.
 * @throws ClientError `unsettled`
 */
export async function settledLookupAt(
  context: Context,
  node: IntroducedNode,
  name: string,
  deadline: Deadline,
): Promise<LookupResult> {
  const found = await lookupAtNodeRejectingStale(context, node, name, deadline, {
    allowsPin: false,
  })
  if (isFromUnsettledNode(found)) throw nodeNotUpToDateError(found)
  return found
}

async function assertNoStoredCertificate(
  context: Context,
  name: string,
  node: string,
): Promise<void> {
  const known = await context.memory.loadCertificate(name)
  if (known === undefined) return
  await replacesEarlierPin(context, known, undefined, node)
  const message = `The node says that '${name}' is free, but a certificate for it has been verified here before.`
  throw new ClientError('outdated', message, { node })
}

/** Returns the fields of a lookup result that follow from the certificate alone. */
export function lookupFieldsOf(certificate: Verified<Certificate>) {
  const status = certificate.registration.action === 'retire' ? 'retired' : 'held'
  return { status, certificate, holder: holderOf(certificate) } as const
}
interface StoredCertificate {
  readonly certificate: Verified<Certificate>
  readonly formerHolder: Holder | undefined
}

/** Verifies a node's certificate for a name, checks that it is not older than the stored one, and stores it. */
export async function verifyAndStoreCertificate(
  context: Context,
  name: string,
  certificate: Certificate,
  node: string,
  deadline: Deadline,
): Promise<StoredCertificate> {
  const opened = await context.federation.answers.openCertificate(name, certificate, node, deadline)
  return { certificate: opened, formerHolder: await storeNewestCertificate(context, opened, node) }
}

/**
 * Stores a certificate, which must not be older than the stored one. Emits `key-changed` if the owner key has changed
 * to one that is not ours.
 * @returns The previous owner, if the event was emitted.
 * @throws ClientError `outdated`, `contradiction`, `federation-recovery`
 */
export async function storeNewestCertificate(
  context: Context,
  certificate: Verified<Certificate>,
  node: string,
): Promise<Holder | undefined> {
  const { memory, keys, tell } = context
  const { name, ownerKey } = certificate.registration
  const known = await memory.loadCertificate(name)
  const isReplaced = known && (await replacesEarlierPin(context, known, certificate, node))
  if (!isReplaced) assertNotOlder(certificate, known, node)
  const isChanged =
    known !== undefined &&
    !equalBytes(known.registration.ownerKey, ownerKey) &&
    !(await hasPrivateKey(keys, ownerKey))
  const formerHolder = isChanged ? holderOf(known) : undefined
  // Emit before saving: once the certificate is stored, the change cannot be detected again.
  if (formerHolder) tell({ kind: 'key-changed', name, formerHolder, holder: holderOf(certificate) })
  if (isReplaced) await memory.replaceCertificate?.(known, certificate)
  await memory.saveCertificate(certificate)
  return formerHolder
}

export function holderOf({ registration }: Certificate): Holder {
  const { ownerKey, sequence, issuedAtMs } = registration
  return { ownerKey, fingerprint: fingerprintOf(ownerKey), sequence, sinceMs: issuedAtMs }
}
