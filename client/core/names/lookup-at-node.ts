/** Looks up a name at one given node, and stores its certificate. See docs/protocol/names.md, "Certificates". */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { firstValidEpochOf } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError, shortAddress } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import {
  type FoundName,
  holderOf,
  type LookupResult,
  lookupFieldsOf,
  pinnedResult,
} from './lookup-result.js'
import { rememberOrderFromNode } from './name-orders.js'
import { hasPrivateKey } from './own-keys.js'
import type { Holder } from './quorum-view.js'
import { assertNotOlder } from './verify-responses.js'
import { assertVouchedFor, fetchVouchedLookup } from './witnesses.js'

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

/**
 * Whether a proven answer shows that a stored certificate was forged with old keys. Every checkpoint has all decisions of
 * closed epochs. The client may have stored the forgery before it knew that the epoch had ended, or under an older version.
 * A forger cannot sign for the real owner, so a pin with that key, or with one of ours, always stays.
 */
async function isForgedPin(
  { federation, memory, keys }: Context,
  { epoch, registration: pinned }: Certificate,
  proven: Certificate | undefined,
): Promise<boolean> {
  const isClosed = epoch >= firstValidEpochOf(federation.chain) && epoch < federation.newest.epoch
  if (!isClosed || memory.replaceCertificate === undefined) return false
  const { sequence = -1, ownerKey = new Uint8Array() } = proven?.registration ?? {}
  if (sequence > pinned.sequence || equalBytes(ownerKey, pinned.ownerKey)) return false
  return !(await hasPrivateKey(keys, pinned.ownerKey))
}

async function lookupAtNodeAndStore(
  context: Context,
  introduced: IntroducedNode,
  name: string,
  deadline: Deadline,
  options: { readonly withProofs: boolean },
): Promise<LookupResult> {
  const statement = await fetchVouchedLookup(context, introduced, name, deadline, options)
  const answered = { name, node: introduced.address, quorum: undefined, ...statement.evidence }
  if (statement.kind === 'pending') return { ...answered, status: 'pending', id: statement.id }
  if (statement.kind === 'absence') {
    await assertNoStoredCertificate(context, name, answered.node, statement)
    return { ...answered, status: 'absent', absence: statement.absence }
  }
  const { certificate, settled } = statement
  if (statement.isDoubtful)
    return { ...answered, ...lookupFieldsOf(certificate), formerHolder: undefined, settled }
  const formerHolder = await storeNewestCertificate(context, certificate, answered.node, statement)
  if (statement.isProven) await context.suspensions.forgetIfForged(name, statement.order)
  // A fresh proof shows that the order has not been replaced, so no second node is needed.
  if (answered.proof) await context.suspensions.remember([statement.order])
  else
    await rememberOrderFromNode(
      context,
      statement.order,
      introduced,
      deadline,
      async (other, share) => {
        const second = await fetchVouchedLookup(context, other, name, share)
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
  { isProven }: { readonly isProven: boolean },
): Promise<void> {
  const known = await context.memory.loadCertificate(name)
  if (known === undefined) return
  if (isProven && (await isForgedPin(context, known, undefined)))
    return context.memory.replaceCertificate?.(known, undefined)
  await replacesEarlierPin(context, known, undefined, node)
  const message = `The node says that '${name}' is free, but a certificate for it has been verified here before.`
  throw new ClientError('outdated', message, { node })
}

interface StoredCertificate {
  readonly certificate: Verified<Certificate>
  readonly formerHolder: Holder | undefined
}

/**
 * Verifies a node's certificate for a name, checks that it is not older than the stored one, and stores it. A pushed one
 * may come from anybody, so the node is no witness for it.
 */
export async function verifyAndStoreCertificate(
  context: Context,
  name: string,
  certificate: Certificate,
  node: string,
  deadline: Deadline,
  { isPushed = false } = {},
): Promise<StoredCertificate> {
  const opened = await context.federation.answers.openCertificate(name, certificate, node, deadline)
  await assertVouchedFor(context, opened, isPushed ? '' : node, deadline)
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
  { isProven = false } = {},
): Promise<Holder | undefined> {
  const { memory, keys, tell } = context
  const { name, ownerKey } = certificate.registration
  const known = await memory.loadCertificate(name)
  const isReplaced =
    known &&
    ((isProven && (await isForgedPin(context, known, certificate))) ||
      (await replacesEarlierPin(context, known, certificate, node)))
  if (!isReplaced) assertNotOlder(certificate, known, node)
  const isChanged =
    known !== undefined &&
    !equalBytes(known.registration.ownerKey, ownerKey) &&
    !(await hasPrivateKey(keys, ownerKey)) &&
    // A new paper key is not stored, but this client has signed the draft that introduces it.
    (await memory.loadDraft(name))?.ownerKey.join() !== ownerKey.join()
  const formerHolder = isChanged ? holderOf(known) : undefined
  // Emit before saving: once the certificate is stored, the change cannot be detected again.
  if (formerHolder) tell({ kind: 'key-changed', name, formerHolder, holder: holderOf(certificate) })
  if (isReplaced) await memory.replaceCertificate?.(known, certificate)
  await memory.saveCertificate(certificate)
  return formerHolder
}

/** Whether a certificate comes from a node that has not caught up with its epoch. */
export function isFromUnsettledNode(found: LookupResult): found is FoundName {
  return 'settled' in found && !found.settled && (found.pinned ?? 'unconfirmed') === 'unconfirmed'
}

/** Returns the error for a result that `isFromUnsettledNode`. */
export function nodeNotUpToDateError({ name, node }: FoundName): ClientError {
  const message = `Node ${shortAddress(node)} is not up to date. Its answer about '${name}' may be outdated.`
  return new ClientError('unsettled', message, { node })
}
