/**
 * Submits a signed registration: answers the node's challenge and waits for the members' decision. Every node receives
 * the same bytes, so that a failover never creates a competing registration by the same owner (docs/protocol/names.md,
 * "Registrations").
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import { showTime } from '../../../proto/basics/show-time.js'
import type { Voucher } from '../../../proto/members/voucher.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import { type RegisterOutcome, registerSigningBytes } from '../../../proto/requests/requests.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { type Deadline, remainingMs, resultWithinTimeout } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import { registrationChallengeAttemptsMax } from '../limits.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { isRefusedFor } from '../requests/failures.js'
import { lookupAtNodeRejectingStale, verifyAndStoreCertificate } from './lookup-at-node.js'
import { holderOf } from './lookup-result.js'
import { hasPrivateKey } from './own-keys.js'
import { requireSigner } from './sign-registration.js'

const pollDelays = { firstMs: 500, longestMs: 5_000 }

/**
 * Sends a draft to one node and waits until it is decided.
 * @param voucher Needed only if the federation requires invitations.
 * @returns The draft's certificate or, for a claim, another certificate of the same owner.
 * @throws ClientError `taken`, `superseded`, `pending` (not decided in time), `refused`, and the errors of node
 *   requests
 */
export async function submitRegistration(
  context: Context,
  draft: Registration,
  node: IntroducedNode,
  deadline: Deadline,
  voucher?: Voucher | undefined,
): Promise<Verified<Certificate>> {
  const pushed = watchForCertificate(context, draft)
  let isAccepted = false
  try {
    context.tell({ kind: 'stage', stage: 'registering' })
    const outcome = await sendRegisterRequest(context, draft, node, deadline, voucher)
    if (outcome.outcome !== 'pending') {
      return await handleRegisterOutcome(context, draft, outcome, node, deadline)
    }
    isAccepted = true
    context.tell({ kind: 'stage', stage: 'waiting-for-decision' })
    const again = () => sendRegisterRequest(context, draft, node, deadline, voucher)
    return await waitForCertificate(context, draft, node, pushed.certificate, deadline, again)
  } catch (error) {
    throw isAccepted && isTimeout(error) ? registrationPendingError(draft, node) : error
  } finally {
    pushed.stop()
  }
}

/** Waits for the first pushed certificate for the draft's slot. The certificate is not verified yet. */
function watchForCertificate(
  { onPushed }: Context,
  draft: Registration,
): { certificate: Promise<Certificate>; stop: () => void } {
  let stop = () => {}
  const certificate = new Promise<Certificate>((resolve) => {
    stop = onPushed('decided', ({ certificate: one }) => {
      if (equalBytes(one.registration.slot, draft.slot)) resolve(one)
    })
  })
  return { certificate, stop: () => stop() }
}

/**
 * Sends the Register request, with the node's challenge signed by the owner key. Retries with a new challenge if it has
 * expired.
 */
async function sendRegisterRequest(
  { federation, keys }: Context,
  draft: Registration,
  { address, presence }: IntroducedNode,
  deadline: Deadline,
  voucher: Voucher | undefined,
): Promise<RegisterOutcome> {
  const signer = await requireSigner(keys, draft.ownerKey, draft.name, undefined)
  for (let attempt = 1; ; attempt++) {
    const challenge = await federation.challenges.take(address, 'register', deadline)
    const signature = signer.sign(
      registerSigningBytes(federation.id, presence.nodeKey, challenge, draft.id),
    )
    try {
      const signed = { registration: draft, challenge, signature }
      const request = { kind: 'register', ...signed, ...(voucher && { voucher }) } as const
      return (await federation.ask(address, request, deadline)).body
    } catch (error) {
      if (!isRefusedFor(error, 'bad-challenge') || attempt === registrationChallengeAttemptsMax)
        throw error
    }
  }
}

async function handleRegisterOutcome(
  context: Context,
  draft: Registration,
  outcome: Exclude<RegisterOutcome, { outcome: 'pending' }>,
  { address }: IntroducedNode,
  deadline: Deadline,
): Promise<Verified<Certificate>> {
  const { registration } = outcome.certificate
  if (outcome.outcome === 'certified' && !equalBytes(registration.id, draft.id)) {
    throw misbehaviour(
      address,
      'certificate',
      'it certifies a different registration than the one sent.',
    )
  }
  const { certificate } = await verifyAndStoreCertificate(
    context,
    draft.name,
    outcome.certificate,
    address,
    deadline,
  )
  if (certificate.registration.sequence < draft.sequence) {
    const message = `it answers 'taken' with registration ${certificate.registration.sequence}, which ours follows.`
    throw misbehaviour(address, 'answer', message)
  }
  return checkDraftAgainstCertificate(context, draft, certificate)
}

/**
 * Compares the draft with a verified certificate of the same or a higher sequence number. Returns the certificate if it
 * achieves the draft's purpose, and throws `superseded` or `taken` otherwise.
 */
async function checkDraftAgainstCertificate(
  { keys }: Context,
  draft: Registration,
  certificate: Verified<Certificate>,
): Promise<Verified<Certificate>> {
  const { id, ownerKey, action, sequence } = certificate.registration
  if (equalBytes(id, draft.id)) return certificate
  const holder = holderOf(certificate)
  const ours = await hasPrivateKey(keys, ownerKey)
  if (draft.action === 'claim' && action !== 'retire' && ours) return certificate
  if (draft.action === 'retire' && action === 'retire') return certificate
  if (ours && isSameChange(certificate.registration, draft)) return certificate
  if (ours) {
    const message = `Registration ${sequence} of '${draft.name}' was decided before: a ${action} by a key of yours.`
    throw new ClientError('superseded', message, { holder })
  }
  throw nameTakenError(draft.name, certificate)
}

/**
 * Whether two registrations make the same change. If a draft was signed again because a node found it too old, either
 * version satisfies the owner.
 */
export function isSameChange(one: Registration, other: Registration): boolean {
  const key = (keys: readonly Uint8Array[]) => keys.map(bytesToHex).join()
  return (
    one.action === other.action &&
    equalBytes(one.slot, other.slot) &&
    equalBytes(one.ownerKey, other.ownerKey) &&
    key(one.devices) === key(other.devices) &&
    key(one.homeNodes) === key(other.homeNodes)
  )
}

export function nameTakenError(name: string, certificate: Certificate): ClientError {
  const holder = holderOf(certificate)
  const since = showTime(holder.sinceMs)
  const message = `'${name}' is taken. It has belonged to key ${holder.fingerprint} since ${since} (registration ${holder.sequence}).`
  return new ClientError('taken', message, { holder })
}

function isTimeout(error: unknown): boolean {
  return error instanceof ClientError && error.code === 'timeout'
}

function registrationPendingError(
  { name }: Registration,
  { address: node }: IntroducedNode,
): ClientError {
  const message = `The registration of '${name}' was accepted, but is not confirmed yet. Try again later.`
  return new ClientError('pending', message, { node })
}

/**
 * Waits for the pushed certificate and polls the node meanwhile. The push may be lost, and the node may have dropped a
 * claim that was undecided when its epoch ended.
 */
async function waitForCertificate(
  context: Context,
  draft: Registration,
  node: IntroducedNode,
  pushed: Promise<Certificate>,
  deadline: Deadline,
  resend: () => Promise<RegisterOutcome>,
): Promise<Verified<Certificate>> {
  for (let polls = 0; ; polls++) {
    const waitMs = retryDelayMs(polls, pollDelays)
    const certificate = await resultWithinTimeout(
      pushed,
      Math.min(waitMs, remainingMs(deadline)),
      deadline,
    )
    if (certificate !== undefined) {
      const verified = await verifyAndStorePushedCertificate(
        context,
        draft,
        certificate,
        node,
        deadline,
      )
      if (verified !== undefined) return checkDraftAgainstCertificate(context, draft, verified)
      pushed = new Promise(() => {})
    }
    const found = await lookupAtNodeRejectingStale(context, node, draft.name, deadline)
    if (found.status === 'pending') continue
    if (found.status !== 'absent' && found.certificate.registration.sequence >= draft.sequence) {
      return checkDraftAgainstCertificate(context, draft, found.certificate)
    }
    const outcome = await resend()
    if (outcome.outcome !== 'pending') {
      return handleRegisterOutcome(context, draft, outcome, node, deadline)
    }
  }
}

/**
 * Verifies and stores a pushed certificate, or returns undefined if it is invalid. The node is not blamed for that,
 * since anyone who knows our address can push.
 */
async function verifyAndStorePushedCertificate(
  context: Context,
  draft: Registration,
  certificate: Certificate,
  { address }: IntroducedNode,
  deadline: Deadline,
): Promise<Verified<Certificate> | undefined> {
  try {
    const seen = await verifyAndStoreCertificate(
      context,
      draft.name,
      certificate,
      address,
      deadline,
      { isPushed: true },
    )
    return seen.certificate
  } catch (error) {
    const isInvalid =
      error instanceof ClientError && ['misbehaviour', 'outdated'].includes(error.code)
    if (isInvalid) return undefined
    throw error
  }
}
