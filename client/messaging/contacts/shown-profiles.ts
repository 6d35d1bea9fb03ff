/** Selects the profiles that the user sees. A display name that could be mistaken for another person is hidden. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Profile } from '../events.js'
import { type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import type { ProfileRow, SaidProfile } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { isChanged } from './contacts.js'
import { displayNameFault, looksOf } from './display-names.js'

/** Whether the user has an open direct conversation with the name, has not blocked it, and trusts its current key. */
function isKnown(reading: Reading, name: string): boolean {
  const contact = reading.find('contacts', name)
  const isAccepted = reading.find('conversations', pairKey(name))?.standing === 'open'
  return contact !== undefined && isAccepted && !contact.isBlocked && !isChanged(contact)
}

/** Returns the profiles of accepted contacts that have sent one, sorted by registered name. */
export function profilesIn(reading: Reading, ownName: string): readonly Profile[] {
  const isTold = ({ key, said }: ProfileRow) => said !== undefined && key !== ownName
  if (!reading.list('profiles').some(isTold)) return []
  const owners = new Map<string, string>()
  const take = (looks: readonly string[], name: string) => {
    for (const look of looks) if (!owners.has(look)) owners.set(look, name)
  }
  for (const { key } of reading.list('contacts')) {
    if (key === ownName || isKnown(reading, key)) take(looksOf(key), key)
  }
  take(looksOf(reading.find('profiles', ownName)?.said?.displayName || ownName), ownName)
  const told = reading
    .list('profiles')
    .filter(({ key }) => key !== ownName && isKnown(reading, key))
    .flatMap(({ key: name, said }) => (said === undefined ? [] : [{ name, said }]))
    // If two display names look alike, the one that arrived first is shown.
    .sort((a, b) => a.said.sinceMs - b.said.sinceMs)
  const shown = told.map(({ name, said }): Profile => {
    const { displayName } = said
    const picture = pictureOf(said)
    if (displayName === '') return { name, ...picture }
    const fault = displayNameFault(displayName, name)
    if (fault !== undefined) return { name, ...picture, hidden: { why: fault } }
    const looks = looksOf(displayName)
    const alike = looks.map((look) => owners.get(look)).find((one) => one && one !== name)
    if (alike !== undefined) return { name, ...picture, hidden: { why: 'alike', alike } }
    take(looks, name)
    return { name, displayName, ...picture }
  })
  return shown.sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Returns the profile picture of an accepted contact, or our own. Returns undefined for any other name. */
export async function shownPicture(
  { name: ownName }: MessengerParts,
  transaction: Transaction,
  name: string,
): Promise<Uint8Array | undefined> {
  const isShown = name === ownName || isKnown(transaction, name)
  return isShown ? (await transaction.get('pictures', name))?.picture : undefined
}

function pictureOf({ id, hasPicture }: SaidProfile): Pick<Profile, 'picture'> {
  return hasPicture ? { picture: bytesToHex(id) } : {}
}
