/**
 * Looks up names around a federation recovery, so that no client silently goes backwards. The certificate that a client
 * has stored for a name is its pin. It stays in use while a recovery waits for the user's decision, and afterwards if the
 * recovered directory contradicts it.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { firstValidEpochOf } from '../../../proto/members/manifest.js'
import { type Certificate, expectValidPrecommitQuorum } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import { markAsVerified, type Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import {
  type FoundName,
  type LookupResult,
  lookupFieldsOf,
  storeNewestCertificate,
} from '../names/lookup.js'
import { hasPrivateKey } from '../names/own-keys.js'
import { lookupWithQuorum } from '../names/quorum.js'
import { conflictEventOf, continuesPin, describeConflict, extraDevicesOf } from './conflicts.js'
import { emitRecoveryEvent } from './offers.js'
import type { ConfirmedConflict } from './state.js'

/** How long a confirmed conflict spares further quorum lookups. A node that agrees with the pin ends it at once. */
const conflictConfirmedMs = 10 * 60_000

/** Whether a stored certificate is from before the newest accepted recovery, so that nodes no longer serve it. */
export function predatesRecovery({ federation }: Context, pinned: Certificate): boolean {
  if (firstValidEpochOf(federation.chain) === 0) return false
  try {
    // The epoch alone does not tell, because a discarded epoch has the same number as the recovered one.
    expectValidPrecommitQuorum(pinned, federation.chain, federation.recovery.signatures)
    return false
  } catch (error) {
    if (error instanceof RefusedError) return true
    throw error
  }
}

function isContinuedBy(
  { federation }: Context,
  pinned: Certificate,
  current: Certificate,
): boolean {
  const recoveryEpoch = firstValidEpochOf(federation.chain)
  return continuesPin(pinned.registration, current.registration, {
    recoveryEpoch,
    isPinFromFork: pinned.epoch >= recoveryEpoch,
    signatures: federation.recovery.signatures,
  })
}

/**
 * Compares a node's verified answer with a pin from before the recovery.
 * @param current Undefined if the node says that the name is free.
 * @returns False if the pin is from after the recovery, so that the usual rules apply. True if the answer may replace it.
 * @throws ClientError `federation-recovery` if the answer contradicts the pin
 */
export function mayReplaceEarlierPin(
  context: Context,
  pinned: Certificate,
  current: Verified<Certificate> | undefined,
  node: string,
): boolean {
  if (!predatesRecovery(context, pinned)) return false
  const { name } = pinned.registration
  if (current === undefined || !isContinuedBy(context, pinned, current)) {
    const message = `A node contradicts the registration of '${name}' from before the federation's recovery. Try again later.`
    throw new ClientError('federation-recovery', message, { recovery: 'conflict', node })
  }
  context.federation.recovery.conflicts.delete(name)
  return true
}

/** Returns a context in which one name's pin is replaced by `start`, and changes to it are not stored. */
export function withScratchPin(
  context: Context,
  name: string,
  start: Certificate | undefined,
): Context {
  const { memory } = context
  let scratch = start
  const overrides: Partial<Context['memory']> = {
    loadCertificate: async (asked) => (asked === name ? scratch : memory.loadCertificate(asked)),
    async saveCertificate(certificate) {
      if (certificate.registration.name !== name) await memory.saveCertificate(certificate)
      else if (certificate.registration.sequence > (scratch?.registration.sequence ?? -1)) {
        scratch = certificate
      }
    },
  }
  // A program's own store may be an instance of a class, whose methods a copy would lose.
  const scratchMemory = new Proxy(memory, {
    get: (store, key) => Reflect.get(overrides, key) ?? Reflect.get(store, key)?.bind(store),
  })
  return { ...context, memory: scratchMemory }
}

function pinnedResult(
  pinned: Certificate,
  node: string,
  reason: NonNullable<FoundName['pinned']>,
): FoundName {
  // A certificate is stored only after it was verified.
  const fields = lookupFieldsOf(markAsVerified(pinned))
  const { name } = pinned.registration
  const unconfirmed = { quorum: undefined, formerHolder: undefined, settled: false }
  return { name, node, ...fields, ...unconfirmed, pinned: reason }
}

/**
 * Looks up a name at a quorum. If the result contradicts a pin from before the recovery, records and emits the conflict,
 * and returns the pin.
 * @throws ClientError as `lookupWithQuorum`
 */
export async function lookupWithQuorumKeepingPins(
  context: Context,
  name: string,
  deadline: Deadline,
): Promise<LookupResult> {
  const pinned = await context.memory.loadCertificate(name)
  if (pinned === undefined || !predatesRecovery(context, pinned)) {
    return lookupWithQuorum(context, name, deadline)
  }
  const found = await lookupWithQuorum(withScratchPin(context, name, undefined), name, deadline)
  if (found.status === 'pending') return found
  if (found.status !== 'absent' && isContinuedBy(context, pinned, found.certificate)) {
    const formerHolder = await storeNewestCertificate(context, found.certificate, found.node)
    return { ...found, formerHolder }
  }
  await recordConflict(context, pinned, found.status === 'absent' ? undefined : found.certificate)
  return pinnedResult(pinned, found.node, 'conflict')
}

async function recordConflict(
  context: Context,
  pinned: Certificate,
  current: Verified<Certificate> | undefined,
): Promise<void> {
  const { federation, keys, clock, tell } = context
  const { name, ownerKey, action } = pinned.registration
  // A name that is missing cannot be retired again, and one that is retired need not be.
  const isGone = current === undefined || current.registration.action === 'retire'
  const canRepeat =
    !(action === 'retire' && isGone) &&
    (await hasPrivateKey(keys, ownerKey)) &&
    (await hasPrivateKey(keys, current?.registration.ownerKey ?? ownerKey))
  const summary = { ...describeConflict(pinned.registration, current?.registration), canRepeat }
  const { conflicts } = federation.recovery
  const isNew = JSON.stringify(conflicts.get(name)?.summary) !== JSON.stringify(summary)
  conflicts.set(name, { summary, pinned, current, atMs: clock.elapsedMs() })
  if (isNew) emitRecoveryEvent(federation.recovery, tell, conflictEventOf(summary))
}

export interface InterruptedLookup {
  readonly name: string
  readonly node: string
  /** The error `federation-recovery` with which the lookup at that node has ended. */
  readonly error: ClientError
  /** False if the caller is about to change the name, and so needs the directory's own registration. */
  readonly allowsPin: boolean
}

/**
 * Continues a lookup at one node that has met a recovery, with the pin if that is safe.
 * @throws ClientError `federation-recovery`, and the errors of node requests
 */
export async function continueLookup(
  context: Context,
  lookup: InterruptedLookup,
  deadline: Deadline,
): Promise<LookupResult> {
  const { name, node, error, allowsPin } = lookup
  const pinned = await context.memory.loadCertificate(name)
  if (pinned === undefined) throw error
  if (error.details.recovery !== 'conflict') {
    if (!allowsPin) throw error
    return lookUpWhileUndecided(context, pinned, lookup, deadline)
  }
  const found = await confirmConflict(context, pinned, node, deadline)
  if (allowsPin || !('pinned' in found)) return found
  const conflict = context.federation.recovery.conflicts.get(name)
  throw conflict ? conflictError(conflict) : error
}

function conflictError({ summary }: ConfirmedConflict): ClientError {
  return new ClientError('federation-recovery', conflictEventOf(summary).sentence, {
    recovery: 'conflict',
  })
}

/**
 * Asks a quorum before the user is warned. A single node could serve an older registration on purpose, and so lead the
 * user to undo a revocation.
 */
async function confirmConflict(
  context: Context,
  pinned: Certificate,
  node: string,
  deadline: Deadline,
): Promise<LookupResult> {
  const { name } = pinned.registration
  const known = context.federation.recovery.conflicts.get(name)
  if (known && context.clock.elapsedMs() - known.atMs < conflictConfirmedMs) {
    return pinnedResult(pinned, node, 'conflict')
  }
  try {
    return await lookupWithQuorumKeepingPins(context, name, deadline)
  } catch (error) {
    const isUnanswered =
      error instanceof ClientError && ['no-quorum', 'timeout'].includes(error.code)
    if (!isUnanswered) throw error
    return pinnedResult(pinned, node, known ? 'conflict' : 'unconfirmed')
  }
}

/**
 * Returns the pin, unless the node reports a later registration that revokes a part of it. The node's answer is not
 * verified: it can only keep the pin out of use, and so hold messages back until the user decides.
 */
async function lookUpWhileUndecided(
  { federation }: Context,
  pinned: Certificate,
  { name, node, error }: InterruptedLookup,
  deadline: Deadline,
): Promise<FoundName> {
  const { body } = await federation.ask(node, { kind: 'lookup', name }, deadline)
  if (body.outcome === 'found' && revokes(body.certificate.registration, pinned.registration)) {
    throw error
  }
  const { divergent } = federation.recovery
  const divergentKeys = federation.knownNodes.presences
    .filter(({ mixnetAddress }) => divergent.has(mixnetAddress))
    .map(({ nodeKey }) => nodeKey)
  // Anyone can make a record that needs an invite, so the other nodes are asked while any of them may answer.
  const asksOthers =
    error.details.recovery === 'needs-invite' && federation.hasOtherResponsiveNode(divergentKeys)
  return pinnedResult(pinned, node, asksOthers ? 'unconfirmed' : 'recovery-pending')
}

function revokes(later: Registration, pinned: Registration): boolean {
  if (later.sequence < pinned.sequence) return false
  return !equalBytes(later.ownerKey, pinned.ownerKey) || extraDevicesOf(later, pinned).length > 0
}
