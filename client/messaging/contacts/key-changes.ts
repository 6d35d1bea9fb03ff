/** Classifies a change of a contact's owner key, as far as the newest registration shows its cause. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { isRotationBy } from '../../../proto/names/registration.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { RecipientInfo } from '../mail/mail.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { KeyChange } from '../store/rows/history-rows.js'

/** The kinds of key change, from the least to the most severe. Two changes in a row count as the more severe one. */
const bySeverity: readonly KeyChange[] = ['rotated', 'devices-dropped', 'claimed-again']

/** Returns the kind of key change, or undefined if it cannot be determined, for example after missed registrations. */
export function classifyKeyChange(
  before: ContactRow,
  addressee: RecipientInfo,
): KeyChange | undefined {
  const last = classifyLastChange(before, addressee)
  if (equalBytes(before.pinnedKey, before.ownerKey)) return last
  // The user has not accepted the previous key change, so both changes count.
  const both = [before.keyChange, last]
  if (both.includes(undefined)) return undefined
  return bySeverity.findLast((change) => both.includes(change))
}

function classifyLastChange(
  { ownerKey, devices }: ContactRow,
  { registration, devices: devicesNow }: RecipientInfo,
): KeyChange | undefined {
  if (registration === undefined) return undefined
  if (registration.action === 'claim') return 'claimed-again'
  if (!isRotationBy(registration, ownerKey, portableSignatures)) return undefined
  const keepsAllDevices = devices.every((key) => devicesNow.some((one) => equalBytes(one, key)))
  return keepsAllDevices ? 'rotated' : 'devices-dropped'
}
