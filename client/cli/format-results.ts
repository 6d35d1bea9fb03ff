/** Results as lines for people. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { fingerprintOf, keyPrefixHex } from '../library/helpers.js'
import type { certificateToJson, quorumViewToJson } from '../rpc/answers/name-data.js'
import { formatLabelValueTable } from '../tui/text/table.js'
import { formatQuorumAgreement } from './format-quorum.js'

/**
 * Formats a certificate as a table.
 * @param quorumAnswers The answer of each member, if a quorum was asked.
 * @param moreRows Further labels and values, which end the table.
 */
export function formatCertificateTable(
  shown: Omit<ReturnType<typeof certificateToJson>, 'verified'>,
  quorumAnswers?: ReturnType<typeof quorumViewToJson>,
  moreRows: readonly (readonly [label: string, value: string])[] = [],
): string[] {
  const { name, fingerprint, sequence, action, issuedAt, epoch } = shown
  const { votes, quorum, members } = shown.certifiedBy
  const devices = shown.devices.map((key) => fingerprintOf(hexToBytes(key)))
  const homeNodes = shown.homeNodes.map((key) => keyPrefixHex(hexToBytes(key)))
  return formatLabelValueTable([
    ['name', name],
    ['owner key', fingerprint],
    ['sequence', `${sequence} (${action}, ${issuedAt})`],
    ['devices', devices.length === 0 ? 'the owner key itself' : devices],
    ['home nodes', homeNodes.length === 0 ? 'none' : homeNodes],
    ['certified by', `${votes} of ${members} members (quorum ${quorum}), epoch ${epoch}`],
    ['verified', 'yes, on this computer'],
    ...(quorumAnswers ? [['newest', formatQuorumAgreement(quorumAnswers)] as const] : []),
    ...moreRows,
  ])
}
