/**
 * Looks up names around a federation recovery, so that no client silently goes backwards. The certificate that a client
 * has stored for a name is its pin. It stays in use while a recovery waits for the user's decision, and afterwards if the
 * recovered directory contradicts it.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context, InterruptedLookup } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { storeNewestCertificate } from '../names/lookup-at-node.js'
import { type LookupResult, pinnedResult } from '../names/lookup-result.js'
import { hasPrivateKey } from '../names/own-keys.js'
import { lookupWithQuorum } from '../names/quorum.js'
import { conflictEventOf, describeConflict, extraDevicesOf } from './conflicts.js'
import { isContinuedBy, predatesRecovery } from './earlier-pins.js'
import { emitRecoveryEvent } from './offers.js'
import type { ConfirmedConflict } from './state.js'
import type { PinReason } from './types.js'

/** How long a confirmed conflict spares further quorum lookups. A node that agrees with the pin ends it at once. */
const conflictConfirmedMs = 10 * 60_000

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

/** Whether these keys suffice to register the pinned state of a name again. */
export async function canRepeatWith(
  keys: Context['keys'],
  { registration: { ownerKey, action } }: Certificate,
  current: Certificate | undefined,
): Promise<boolean> {
  // A name that is missing cannot be retired again, and one that is retired need not be.
  const isGone = current === undefined || current.registration.action === 'retire'
  return (
    !(action === 'retire' && isGone) &&
    (await hasPrivateKey(keys, ownerKey)) &&
    (await hasPrivateKey(keys, current?.registration.ownerKey ?? ownerKey))
  )
}

async function recordConflict(
  context: Context,
  pinned: Certificate,
  current: Verified<Certificate> | undefined,
): Promise<void> {
  const { federation, keys, clock, tell } = context
  const { name } = pinned.registration
  const canRepeat = await canRepeatWith(keys, pinned, current)
  const summary = { ...describeConflict(pinned.registration, current?.registration), canRepeat }
  const { conflicts } = federation.recovery
  const isNew = JSON.stringify(conflicts.get(name)?.summary) !== JSON.stringify(summary)
  conflicts.set(name, { summary, pinned, current, atMs: clock.elapsedMs() })
  if (isNew) emitRecoveryEvent(federation.recovery, tell, conflictEventOf(summary))
}

/** Implements `Context.pinReason`. */
export async function pinReasonOf(
  context: Context,
  lookup: InterruptedLookup,
  deadline: Deadline,
): Promise<PinReason | undefined> {
  const { name, error, allowsPin } = lookup
  const pinned = await context.memory.loadCertificate(name)
  if (pinned === undefined) throw error
  if (error.details.recovery !== 'conflict') {
    if (!allowsPin) throw error
    return pinReasonWhileUndecided(context, pinned, lookup, deadline)
  }
  const reason = await confirmConflict(context, name, deadline)
  if (allowsPin || reason === undefined) return reason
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
  name: string,
  deadline: Deadline,
): Promise<PinReason | undefined> {
  const known = context.federation.recovery.conflicts.get(name)
  if (known && context.clock.elapsedMs() - known.atMs < conflictConfirmedMs) return 'conflict'
  try {
    const found = await lookupWithQuorumKeepingPins(context, name, deadline)
    if ('certificate' in found) return found.pinned
  } catch (error) {
    const isUnanswered =
      error instanceof ClientError && ['no-quorum', 'timeout'].includes(error.code)
    if (!isUnanswered) throw error
  }
  return known ? 'conflict' : 'unconfirmed'
}

/**
 * Allows the pin, unless the node reports a later registration that revokes a part of it. The node's answer is not
 * verified: it can only keep the pin out of use, and so hold messages back until the user decides.
 */
async function pinReasonWhileUndecided(
  { federation }: Context,
  pinned: Certificate,
  { name, node, error }: InterruptedLookup,
  deadline: Deadline,
): Promise<PinReason> {
  const { body } = await federation.ask(node, { kind: 'lookup', name }, deadline)
  if (body.outcome === 'found' && revokes(body.certificate.registration, pinned.registration)) {
    throw error
  }
  const { divergent } = federation.recovery
  const divergentKeys = federation.knownNodes.presences
    .filter(({ mixnetAddress }) => divergent.has(mixnetAddress))
    .map(({ nodeKey }) => nodeKey)
  // Anyone can make a successor, so the other nodes are asked while any of them may answer.
  const asksOthers =
    error.details.node !== undefined && federation.hasOtherResponsiveNode(divergentKeys)
  return asksOthers ? 'unconfirmed' : 'recovery-pending'
}

function revokes(later: Registration, pinned: Registration): boolean {
  if (later.sequence < pinned.sequence) return false
  return !equalBytes(later.ownerKey, pinned.ownerKey) || extraDevicesOf(later, pinned).length > 0
}
