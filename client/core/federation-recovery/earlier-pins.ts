/** Compares the recovered directory with the certificates that a client has pinned before the recovery. */
import { RefusedError } from '../../../proto/errors.js'
import { firstValidEpochOf, type ManifestChain } from '../../../proto/members/manifest.js'
import { type Certificate, expectValidPrecommitQuorum } from '../../../proto/names/certificate.js'
import type { SignatureVerifier, Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { ClientError } from '../errors.js'
import { continuesPin } from './conflicts.js'
import { untilNextRecovery } from './offers.js'

/** Whether a stored certificate is from before the newest accepted recovery, so that nodes no longer serve it. */
export function predatesRecovery({ federation }: Context, pinned: Certificate): boolean {
  const { chain, signatures } = federation
  return firstValidEpochOf(chain) > 0 && !isValidIn(chain, pinned, signatures)
}

/** The epoch alone does not tell, because a discarded epoch has the same number as the recovered one. */
function isValidIn(
  chain: ManifestChain,
  pinned: Certificate,
  signatures: SignatureVerifier,
): boolean {
  try {
    expectValidPrecommitQuorum(pinned, chain, signatures)
    return true
  } catch (error) {
    if (error instanceof RefusedError) return false
    throw error
  }
}

export function isContinuedBy(
  { federation }: Context,
  pinned: Certificate,
  current: Certificate,
): boolean {
  const { chain, signatures } = federation
  const untilRecovery = untilNextRecovery(chain, pinned.epoch)
  return continuesPin(pinned.registration, current.registration, {
    recoveryEpoch: untilRecovery.length,
    isPinFromFork: !isValidIn(untilRecovery, pinned, signatures),
    signatures,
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
