/**
 * Implements the operations of a name's owner: register, update, rotate and retire. See docs/protocol/names.md,
 * "Actions".
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { showDuration, showTime } from '../../../proto/basics/show-time.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import { describeNameFault } from '../../../proto/names/names.js'
import type { Registration } from '../../../proto/names/registration.js'
import { describeReason } from '../../../proto/reasons.js'
import type { Signer, Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { type Deadline, extendByOwnTime, withRetries } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { clockSkewMs, issuedAheadMsMax, signingAttemptsMax } from '../limits.js'
import { timeAtNodeMs } from '../nodes/clock-skew.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { isRefusedFor } from '../requests/failures.js'
import type { HomeNodeMode } from './home-node-mode.js'
import {
  assertHasInvitation,
  deleteInvitationIfUsed,
  needsInvitation,
  obtainVoucher,
  storeInvitation,
} from './invitation.js'
import { settledLookupAt } from './lookup-at-node.js'
import { type LookupResult, lookupFieldsOf } from './lookup-result.js'
import { hasPrivateKey } from './own-keys.js'
import { pickHomeNodes } from './pick-home-nodes.js'
import {
  intentFromDraft,
  type RegistrationIntent,
  requireSigner,
  signAndStoreDraft,
} from './sign-registration.js'
import { isSameChange, nameTakenError, submitRegistration } from './submit-registration.js'

/** The certified outcome of a change of a name. */
export interface NameChangeResult {
  readonly name: string
  readonly certificate: Verified<Certificate>
  /** False if the name was already in the requested state, so that no registration was needed. */
  readonly changed: boolean
  /** True if the claim reclaimed a name that was retired by one of this client's keys. */
  readonly regained?: boolean
}

/**
 * The devices and home nodes that a registration lists. An omitted list stays unchanged, or is chosen automatically for
 * a new name.
 */
export interface ServiceWishes {
  /** The P-256 public keys of the devices that may log in, at most eight. */
  readonly devices?: readonly Uint8Array[]
  /**
   * The node keys of the home nodes, which host the name's mailboxes: at most three, in order of preference. For a new
   * name, the default is a random choice among the members that respond, which a Rookery keeps complete. A list that is
   * given here is never changed automatically.
   */
  readonly homeNodes?: readonly Uint8Array[]
}

/** The options of an update, including those that only the library itself passes. */
export interface UpdateOptions extends ServiceWishes {
  /** Defaults to `manual` if the home nodes change. */
  readonly homeNodeMode?: HomeNodeMode | 'unchanged' | undefined
  /** If set, the name is changed only while its newest registration has this sequence number. */
  readonly ifSequence?: number
}

/** The options for registering a new name. */
export interface ClaimWishes extends ServiceWishes {
  /**
   * An invitation code, or an invite link that contains one. It defaults to the code in the invite with which the
   * client was opened.
   */
  readonly invitation?: string
}

const retryWhileUndecided = {
  codes: ['pending', 'unsettled'],
  delays: { firstMs: 500, longestMs: 5_000 },
} as const

/**
 * Claims a name with an owner key that is generated for it. Also succeeds if one of our keys already owns the name. A
 * name that one of our keys retired is reclaimed at once, with its previous local device key.
 * @throws ClientError `taken`, `not-invited`, `invalid-name`, `pending`, `refused`, and the errors of node requests
 */
export async function registerName(
  context: Context,
  name: string,
  options: ClaimWishes,
  deadline: Deadline,
): Promise<NameChangeResult> {
  if (options.invitation !== undefined) await storeInvitation(context.memory, options.invitation)
  return withNameState(context, name, deadline, async (state, node, nodeDeadline, resumed) => {
    const { keys, federation } = context
    if (state.status === 'held') {
      const { certificate, holder } = state
      const changed = resumed === 'claim'
      if (await hasPrivateKey(keys, holder.ownerKey)) return { name, certificate, changed }
      throw nameTakenError(name, certificate)
    }
    const previous = state.status === 'retired' ? state.certificate : undefined
    const isReclaim =
      previous !== undefined && (await hasPrivateKey(keys, previous.registration.ownerKey))
    if (previous !== undefined && !isReclaim) assertNotQuarantined(context, previous, node)
    // The grammar applies to first claims only (docs/protocol/names.md, "Normal form and grammar").
    const fault = previous ? undefined : describeNameFault(name, federation.newest.policy.names)
    if (fault !== undefined) throw new ClientError('invalid-name', fault)
    if (!isReclaim && federation.newest.policy.isByInvitation) await assertHasInvitation(context)
    const owner = isReclaim
      ? await requireSigner(keys, previous.registration.ownerKey, name, undefined)
      : await findOrCreateKey(context, name, 'owner', previous === undefined)
    const mayReuse = previous === undefined || isReclaim
    const devices = options.devices ?? [
      (await findOrCreateKey(context, name, 'device', mayReuse)).publicKey,
    ]
    federation.challenges.prefetch(node.address, 'register', nodeDeadline)
    const homeNodes = options.homeNodes ?? (await chooseHomeNodes(context, node, nodeDeadline))
    const homeNodeMode = options.homeNodes === undefined ? 'automatic' : 'manual'
    const lists = { devices, homeNodes, homeNodeMode } as const
    const intent = { action: 'claim', name, previous, owner, ...lists } as const
    if (!isReclaim) return signAndSubmitRegistration(context, intent, node, nodeDeadline)
    try {
      return {
        ...(await signAndSubmitRegistration(context, intent, node, nodeDeadline)),
        regained: true,
      }
    } catch (error) {
      // Older nodes apply the quarantine to the former owner too. Report the remaining time in readable units, not in
      // seconds.
      if (isRefusedFor(error, 'quarantined')) assertNotQuarantined(context, previous, node)
      throw error
    }
  })
}

/** Picks the home nodes of a new name at random. Falls back to the node in use if no member responds. */
async function chooseHomeNodes(
  context: Context,
  { presence }: IntroducedNode,
  deadline: Deadline,
): Promise<readonly Uint8Array[]> {
  const picked = await pickHomeNodes(context, [], deadline)
  return picked.length > 0 ? picked : [presence.nodeKey]
}

/**
 * Fails early if the name is certainly still in quarantine, which saves the proof of work and the request. Members
 * count the quarantine from when they stored the retirement, and that cannot be much earlier than the time signed in
 * it.
 * @throws ClientError `refused` (`quarantined`), as a node would
 */
function assertNotQuarantined(
  { federation, clock }: Context,
  { registration: { name, issuedAtMs } }: Certificate,
  node: IntroducedNode,
): void {
  const nowMs = timeAtNodeMs(clock, node)
  const { quarantineMs } = federation.newest.policy
  const leftMs = issuedAtMs + quarantineMs - nowMs
  if (leftMs <= issuedAheadMsMax || issuedAtMs > nowMs + issuedAheadMsMax) return
  const reason = {
    code: 'name-retired',
    name,
    date: showTime(issuedAtMs),
    wait: showDuration(leftMs),
  } as const
  const message = describeReason(reason)
  const refusal = {
    code: 'quarantined',
    sentence: message,
    retry: true,
    retryAfterMs: leftMs,
  } as const
  throw new ClientError('refused', reason, { refusal })
}

/**
 * Returns the newest local key for this name and purpose if `mayReuse` is set, or else creates one. Such a key is left
 * from an interrupted run, or from before the name was retired.
 */
async function findOrCreateKey(
  { keys }: Context,
  name: string,
  purpose: 'owner' | 'device',
  mayReuse: boolean,
): Promise<Signer> {
  const left = mayReuse
    ? (await keys.list()).findLast((entry) => entry.name === name && entry.purpose === purpose)
    : undefined
  const signer = left && (await keys.signer(left.publicKey))
  return signer ?? (await keys.create({ name, purpose }))
}

/** Changes a name's devices and home nodes. An omitted list stays unchanged. */
export function updateDevicesAndHomeNodes(
  context: Context,
  name: string,
  options: UpdateOptions,
  deadline: Deadline,
): Promise<NameChangeResult> {
  return withNameState(context, name, deadline, async (state, node, nodeDeadline, resumed) => {
    const { certificate: previous, owner } = await requireOwnedName(context, state)
    const { registration } = previous
    const devices = options.devices ?? registration.devices
    const homeNodes = options.homeNodes ?? registration.homeNodes
    const { ifSequence = registration.sequence } = options
    const isAsRequested =
      areSameKeysInOrder(devices, registration.devices) &&
      areSameKeysInOrder(homeNodes, registration.homeNodes)
    if (isAsRequested || ifSequence !== registration.sequence) {
      return { name, certificate: previous, changed: resumed === 'update' }
    }
    const mode = options.homeNodeMode ?? manualIfChanged(homeNodes, registration)
    const homeNodeMode = mode === 'unchanged' ? undefined : mode
    return signAndSubmitRegistration(
      context,
      { action: 'update', name, previous, owner, devices, homeNodes, homeNodeMode },
      node,
      nodeDeadline,
    )
  })
}

function manualIfChanged(
  homeNodes: readonly Uint8Array[],
  previous: Registration,
): HomeNodeMode | undefined {
  return areSameKeysInOrder(homeNodes, previous.homeNodes) ? undefined : 'manual'
}

function areSameKeysInOrder(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  return a.length === b.length && a.every((key, i) => equalBytes(key, b[i] ?? new Uint8Array()))
}

/**
 * Replaces the owner key with a new one. The same registration changes the devices and home nodes; an omitted list
 * stays unchanged.
 */
export function rotateOwnerKey(
  context: Context,
  name: string,
  options: ServiceWishes,
  deadline: Deadline,
): Promise<NameChangeResult> {
  return withNameState(context, name, deadline, async (state, node, nodeDeadline, resumed) => {
    const { certificate: previous, owner: previousOwner } = await requireOwnedName(context, state)
    const { registration } = previous
    const devices = options.devices ?? registration.devices
    const homeNodes = options.homeNodes ?? registration.homeNodes
    const isAsRequested =
      areSameKeysInOrder(devices, registration.devices) &&
      areSameKeysInOrder(homeNodes, registration.homeNodes)
    if (resumed === 'rotate' && isAsRequested) return { name, certificate: previous, changed: true }
    const owner = await context.keys.create({ name, purpose: 'owner' })
    // A caller that repeats a rotation to a paper key supplies the same key again.
    if (equalBytes(owner.publicKey, registration.ownerKey)) {
      if (isAsRequested) return { name, certificate: previous, changed: false }
      throw new ClientError(
        'invalid-input',
        `The new key already owns '${name}'. Create another one.`,
      )
    }
    const intent = { action: 'rotate', name, previous, owner, previousOwner } as const
    const lists = { devices, homeNodes, homeNodeMode: manualIfChanged(homeNodes, registration) }
    return signAndSubmitRegistration(context, { ...intent, ...lists }, node, nodeDeadline)
  })
}

/**
 * Retires a name. The holder of its owner key can reclaim it at once; others must wait for the quarantine that the
 * federation's policy sets.
 */
export function retireName(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<NameChangeResult> {
  return withNameState(context, name, deadline, async (state, node, nodeDeadline, resumed) => {
    if (state.status === 'retired' && (await hasPrivateKey(context.keys, state.holder.ownerKey))) {
      const { certificate } = state
      return { name, certificate, changed: resumed === 'retire' }
    }
    const { certificate: previous, owner } = await requireOwnedName(context, state)
    const intent = { action: 'retire', name, previous, owner, devices: [], homeNodes: [] } as const
    return signAndSubmitRegistration(context, intent, node, nodeDeadline)
  })
}

type NameState = Exclude<LookupResult, { status: 'pending' }>

type NameOperation = (
  state: NameState,
  node: IntroducedNode,
  deadline: Deadline,
  resumed: Registration['action'] | undefined,
) => Promise<NameChangeResult>

/**
 * Looks up the state of a name and calls `act` with it. Retries while every node reports that the name is being decided
 * or that the node has not caught up with its epoch, since both conditions are temporary.
 */
function withNameState(
  context: Context,
  name: string,
  deadline: Deadline,
  act: NameOperation,
): Promise<NameChangeResult> {
  return withRetries(
    () => actAtOneNode(context, name, deadline, act),
    retryWhileUndecided,
    deadline,
  )
}

/**
 * Looks up the state of a name, completes a registration that an earlier run left undecided, and then calls `act`. All
 * three steps use the same node; if one fails, they are tried at another node.
 */
function actAtOneNode(
  context: Context,
  name: string,
  deadline: Deadline,
  act: NameOperation,
): Promise<NameChangeResult> {
  return context.federation.withNodeFailover(deadline, async (node, nodeDeadline) => {
    context.tell({ kind: 'stage', stage: 'looking-up' })
    const found = await settledLookupAt(context, node, name, nodeDeadline)
    const draft = await context.memory.loadDraft(name)
    if (draft === undefined) return act(requireNotPending(found), node, nodeDeadline, undefined)
    const previous =
      'certificate' in found ? found.certificate : await context.memory.loadCertificate(name)
    if (previous === undefined || previous.registration.sequence < draft.sequence) {
      context.tell({ kind: 'resuming', name, action: draft.action })
      const { certificate } = await submitDraftResigningIfOld(
        context,
        draft,
        previous,
        node,
        nodeDeadline,
      )
      return act(nameStateOf(certificate, node), node, nodeDeadline, draft.action)
    }
    await context.memory.dropDraft(name)
    const isDone = equalBytes(previous.registration.id, draft.id)
    const resumed = isDone ? draft.action : undefined
    if (found.status !== 'pending') return act(found, node, nodeDeadline, resumed)
    const opened = await context.federation.answers.openCertificate(
      name,
      previous,
      node.address,
      nodeDeadline,
    )
    return act(nameStateOf(opened, node), node, nodeDeadline, resumed)
  })
}

/**
 * Returns the name state that a verified certificate proves. It overrides the response of a node that has not seen the
 * certificate yet.
 */
function nameStateOf(
  certificate: Verified<Certificate>,
  { address: node }: IntroducedNode,
): NameState {
  const { name } = certificate.registration
  const freshness = { state: 'unconfirmed', cause: 'outdated', sinceMs: undefined } as const
  const base = { name, node, quorum: undefined, formerHolder: undefined, settled: true, freshness }
  return { ...base, ...lookupFieldsOf(certificate) }
}

function requireNotPending(found: LookupResult): NameState {
  if (found.status !== 'pending') return found
  throw new ClientError(
    'pending',
    { code: 'name-being-registered', name: found.name },
    { node: found.node },
  )
}

/**
 * Returns the current certificate and the owner's signer of a name that must be registered to one of our keys.
 * @throws ClientError `unknown-name`, `not-owner`
 */
async function requireOwnedName(
  { keys }: Context,
  state: NameState,
): Promise<{ certificate: Verified<Certificate>; owner: Signer }> {
  if (state.status === 'absent') {
    throw new ClientError('unknown-name', { code: 'name-not-registered', name: state.name })
  }
  const { certificate, holder, name } = state
  if (state.status === 'retired') {
    const since = showTime(holder.sinceMs)
    throw new ClientError('unknown-name', `'${name}' was retired on ${since}.`, {
      holder,
    })
  }
  return { certificate, owner: await requireSigner(keys, holder.ownerKey, name, holder) }
}

export async function signAndSubmitRegistration(
  context: Context,
  intent: RegistrationIntent,
  node: IntroducedNode,
  deadline: Deadline,
): Promise<NameChangeResult> {
  const startedMs = context.clock.elapsedMs()
  const draft = await signAndStoreDraft(context, intent, node, deadline)
  // The time for our own proof of work and signing does not count against the node's deadline.
  const extended = extendByOwnTime(deadline, startedMs)
  const result = await submitDraftResigningIfOld(context, draft, intent.previous, node, extended)
  context.recentClaims.recordChange(result.certificate)
  return result
}

/**
 * Submits a draft (a signed, undecided registration). If the draft is too old, signs it again with the same key and
 * resubmits it.
 *
 * Only a verified certificate with the same or a higher sequence number lets us delete the draft. A refusal comes from
 * a single node: if we deleted the draft because of it, the next attempt would sign a competing registration.
 */
export async function submitDraftResigningIfOld(
  context: Context,
  first: Registration,
  previous: Certificate | undefined,
  node: IntroducedNode,
  deadline: Deadline,
): Promise<NameChangeResult> {
  const { memory, federation, tell } = context
  let draft = first
  for (let signing = 1; ; signing++) {
    try {
      const isInvited = needsInvitation(context, draft, previous)
      const voucher = isInvited ? await obtainVoucher(context, draft, node, deadline) : undefined
      const certificate = await submitRegistration(context, draft, node, deadline, voucher)
      await memory.dropDraft(draft.name)
      if (isInvited) await deleteInvitationIfUsed(context, certificate)
      return nameChangeResultOf(draft, certificate)
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      if (isDraftLost(error)) await memory.dropDraft(draft.name)
      if (signing === signingAttemptsMax || !isRefusedFor(error, 'old-epoch', 'stale')) throw error
      const fresh = await federation.answers.hello(node.address, deadline)
      if (!isTooOld(context, draft, fresh, error)) throw error
      tell({ kind: 'signing-again', name: draft.name, reason: error.message })
      draft = await signAndStoreDraft(
        context,
        await intentFromDraft(context, draft, previous),
        fresh,
        deadline,
      )
    }
  }
}

function nameChangeResultOf(
  draft: Registration,
  certificate: Verified<Certificate>,
): NameChangeResult {
  const { name, id } = draft
  const { registration } = certificate
  const changed = equalBytes(registration.id, id) || isSameChange(registration, draft)
  return { name, certificate, changed }
}

/**
 * Whether the error proves that the draft has lost. These two codes are raised only for a verified certificate of
 * another registration.
 */
function isDraftLost({ code }: ClientError): boolean {
  return code === 'taken' || code === 'superseded'
}

/**
 * Whether a refusal as too old is confirmed by our verified manifests (`old-epoch`) or by the node's own clock
 * (`stale`).
 */
function isTooOld(
  { federation, clock }: Context,
  { epoch, issuedAtMs }: Registration,
  node: IntroducedNode,
  refused: ClientError,
): boolean {
  // Members accept the current epoch and the previous one (docs/protocol/names.md, "What members check").
  if (isRefusedFor(refused, 'old-epoch')) return epoch < federation.newest.epoch - 1
  return Math.abs(timeAtNodeMs(clock, node) - issuedAtMs) > clockSkewMs
}
