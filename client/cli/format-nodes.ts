/** Formats the nodes of a federation: their presence, and whether they answer. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { keyPrefixHex } from '../library/helpers.js'
import type { listedNodeToJson, missingMemberData } from '../rpc/answers/node-data.js'
import { formatLabelValueTable } from '../tui/text/table.js'

export function formatNodeTable(node: ReturnType<typeof listedNodeToJson>): string[] {
  const { nodeKey, member, role, state, epoch, names, mixnetAddress, version } = node
  const seat = member === undefined ? role : `member ${member}`
  return formatLabelValueTable([
    ['node', keyPrefixHex(hexToBytes(nodeKey))],
    ['role', `${seat}, ${state}`],
    ['address', mixnetAddress],
    ['epoch', `${epoch}, ${countWithNoun(names, 'name')}`],
    ['version', version],
    ...nodeResponsivenessRows(node),
  ])
}

function nodeResponsivenessRows({ answers, ms, reason }: ReturnType<typeof listedNodeToJson>) {
  if (answers === undefined) return []
  return [['answers', answers ? `yes, in ${ms} ms` : `no: ${reason}`] as const]
}

export function missingMemberLines({
  member,
  nodeKey,
}: ReturnType<typeof missingMemberData>): string[] {
  return formatLabelValueTable([
    ['node', keyPrefixHex(hexToBytes(nodeKey))],
    ['role', `member ${member}, state unknown`],
  ])
}
