/** Results as lines for people. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { fingerprintOf, shortKey } from '../library/helpers.js'
import type { certificateData, quorumData } from '../rpc/answers/name-data.js'
import { table } from '../tui/text/table.js'
import { quorumText } from './format-quorum.js'

/**
 * Formats a certificate as a table.
 * @param quorumAnswers The answer of each member, if a quorum was asked.
 */
export function certificateLines(
  shown: Omit<ReturnType<typeof certificateData>, 'verified'>,
  quorumAnswers?: ReturnType<typeof quorumData>,
): string[] {
  const { name, fingerprint, sequence, action, issuedAt, epoch } = shown
  const { votes, quorum, members } = shown.certifiedBy
  const devices = shown.devices.map((key) => fingerprintOf(hexToBytes(key)))
  const homeNodes = shown.homeNodes.map((key) => shortKey(hexToBytes(key)))
  return table([
    ['name', name],
    ['owner key', fingerprint],
    ['sequence', `${sequence} (${action}, ${issuedAt})`],
    ['devices', devices.length === 0 ? 'the owner key itself' : devices],
    ['home nodes', homeNodes.length === 0 ? 'none' : homeNodes],
    ['certified by', `${votes} of ${members} members (quorum ${quorum}), epoch ${epoch}`],
    ['verified', 'yes, on this computer'],
    ...(quorumAnswers ? [['newest', quorumText(quorumAnswers)] as const] : []),
  ])
}
