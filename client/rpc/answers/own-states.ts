/** Derives the status of each of the home's names from certificates that were verified earlier. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { HomeError, parseInvite } from '../../library/helpers.js'
import { type Home, loadAllNameStates } from '../../library/home.js'

/**
 * Returns the federation id and the status of each name.
 * @throws HomeError `missing` if the home has not joined a federation yet
 */
export async function loadNameStatuses(home: Home) {
  const invite = home.setting('invite')
  if (invite === undefined) {
    const sentence = `The home in ${home.folder} has not joined a federation yet. Run: rookery init INVITE`
    throw new HomeError('missing', sentence)
  }
  return {
    federationId: bytesToHex(parseInvite(invite).federationId),
    names: await loadAllNameStates(home),
  }
}
