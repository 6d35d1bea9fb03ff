/** Formats the nodes of a federation: their presence, and whether they answer. */

import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import type { listedNodeToJson, missingMemberData } from '../rpc/answers/node-data.js'
import { formatMemberKey } from '../tui/text/suspension-lines.js'
import { formatLabelValueTable } from '../tui/text/table.js'

export function formatNodeTable(node: ReturnType<typeof listedNodeToJson>): string[] {
  const { member, role, state, epoch, registrations, mixnetAddress, version } = node
  const seat = member === undefined ? role : `member ${member}`
  return formatLabelValueTable([
    ...identityRows(node),
    ['role', `${seat}, ${state}`],
    ['address', mixnetAddress],
    ['epoch', `${epoch}, ${countWithNoun(registrations, 'registration')}`],
    ['version', version],
    ...nodeResponsivenessRows(node),
  ])
}

function nodeResponsivenessRows({ answers, ms, reason }: ReturnType<typeof listedNodeToJson>) {
  if (answers === undefined) return []
  return [['answers', answers ? `yes, in ${ms} ms` : `no: ${reason}`] as const]
}

export function missingMemberLines(node: ReturnType<typeof missingMemberData>): string[] {
  return formatLabelValueTable([
    ...identityRows(node),
    ['role', `member ${node.member}, state unknown`],
  ])
}

function identityRows(node: Omit<ReturnType<typeof missingMemberData>, 'member'>) {
  const contact = node.contact ? [['contact', node.contact] as const] : []
  return [['node', formatMemberKey(node)] as const, ...contact]
}
