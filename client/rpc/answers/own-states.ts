/** How the names of a home stand, from what was verified before. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { HomeError, parseInvite } from '../../library/helpers.js'
import { type Home, nameStates } from '../../library/home.js'

/** @throws HomeError `missing`: there is no federation yet */
export async function ownStates(home: Home) {
  const invite = home.setting('invite')
  if (invite === undefined) {
    const sentence = `The home in ${home.folder} has not joined a federation yet. Run: rookery init INVITE`
    throw new HomeError('missing', sentence)
  }
  return {
    federationId: bytesToHex(parseInvite(invite).federationId),
    names: await nameStates(home),
  }
}
