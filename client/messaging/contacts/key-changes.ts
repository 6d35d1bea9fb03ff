/** Why another owner key holds a contact's name, as far as its newest registration shows it. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { isRotationBy } from '../../../proto/names/registration.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Addressee } from '../mail/mail.js'
import type { ContactRow, KeyChange } from '../store/message-store.js'

/** Of two changes, the later one in this list is what both come to. */
const byWeight: readonly KeyChange[] = ['rotated', 'devices-dropped', 'claimed-again']

/** Undefined: nobody can tell, as when there were several registrations meanwhile. */
export function keyChangeOf(before: ContactRow, addressee: Addressee): KeyChange | undefined {
  const last = lastChange(before, addressee)
  if (equalBytes(before.pinnedKey, before.ownerKey)) return last
  // The user has not accepted the change before this one.
  const both = [before.keyChange, last]
  if (both.includes(undefined)) return undefined
  return byWeight.findLast((change) => both.includes(change))
}

function lastChange(
  { ownerKey, devices }: ContactRow,
  { registration, devices: devicesNow }: Addressee,
): KeyChange | undefined {
  if (registration === undefined) return undefined
  if (registration.action === 'claim') return 'claimed-again'
  if (!isRotationBy(registration, ownerKey, portableSignatures)) return undefined
  const areAllLeft = devices.every((key) => devicesNow.some((one) => equalBytes(one, key)))
  return areAllLeft ? 'rotated' : 'devices-dropped'
}
