/** Formats the nodes of a federation: their presence, and whether they answer. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { shortKey } from '../library/helpers.js'
import type { missingMemberData, nodeData } from '../rpc/answers/node-data.js'
import { table } from '../tui/text/table.js'

export function nodeLines(node: ReturnType<typeof nodeData>): string[] {
  const { nodeKey, member, role, state, epoch, names, mixnetAddress, version } = node
  const seat = member === undefined ? role : `member ${member}`
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `${seat}, ${state}`],
    ['address', mixnetAddress],
    ['epoch', `${epoch}, ${countWithNoun(names, 'name')}`],
    ['version', version],
    ...answerRows(node),
  ])
}

function answerRows({ answers, ms, reason }: ReturnType<typeof nodeData>) {
  if (answers === undefined) return []
  return [['answers', answers ? `yes, in ${ms} ms` : `no: ${reason}`] as const]
}

export function missingMemberLines({
  member,
  nodeKey,
}: ReturnType<typeof missingMemberData>): string[] {
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `member ${member}, state unknown`],
  ])
}
