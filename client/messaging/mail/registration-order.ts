/** Orders the registrations of a name. A federation recovery can set the sequence number back. */
import { firstValidEpochOf, type ManifestChain } from '../../../proto/members/manifest.js'
import type { FoundName } from '../../core/names/lookup-result.js'

export interface RegistrationPosition {
  readonly sequence: number
  /** The epoch of the newest federation recovery before the registration was certified. Absent if there was none. */
  readonly recoveryEpoch?: number
}

export function isLaterRegistration(a: RegistrationPosition, b: RegistrationPosition): boolean {
  return ((a.recoveryEpoch ?? 0) - (b.recoveryEpoch ?? 0) || a.sequence - b.sequence) > 0
}

export function positionOf({
  sequence,
  recoveryEpoch,
}: RegistrationPosition): RegistrationPosition {
  return recoveryEpoch ? { sequence, recoveryEpoch } : { sequence }
}

/** Returns the `recoveryEpoch` of a lookup result. */
export function recoveryEpochOf(
  { certificate: { epoch }, pinned }: Pick<FoundName, 'certificate' | 'pinned'>,
  chain: ManifestChain,
): number {
  // A contradicted pin may be from a discarded epoch, which has the same number as the recovered one.
  const end = pinned === 'conflict' ? Math.min(epoch + 1, firstValidEpochOf(chain)) : epoch + 1
  return firstValidEpochOf(chain.slice(0, end))
}
