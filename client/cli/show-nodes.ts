/** Formats the nodes of a federation: their presence, and whether they answer. */
import { hexToBytes } from '../../proto/basics/bytes.js'
import { counted } from '../../proto/basics/count-with-noun.js'
import { shortKey } from '../library/helpers.js'
import type { missingData, placeData } from '../rpc/answers/node-data.js'
import { table } from '../tui/text/table.js'

export function placeLines(place: ReturnType<typeof placeData>): string[] {
  const { nodeKey, member, role, state, epoch, names, mixnetAddress, version } = place
  const seat = member === undefined ? role : `member ${member}`
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `${seat}, ${state}`],
    ['address', mixnetAddress],
    ['epoch', `${epoch}, ${counted(names, 'name')}`],
    ['version', version],
    ...answerRows(place),
  ])
}

function answerRows({ answers, ms, reason }: ReturnType<typeof placeData>) {
  if (answers === undefined) return []
  return [['answers', answers ? `yes, in ${ms} ms` : `no: ${reason}`] as const]
}

export function missingLines({ member, nodeKey }: ReturnType<typeof missingData>): string[] {
  return table([
    ['node', shortKey(hexToBytes(nodeKey))],
    ['role', `member ${member}, state unknown`],
  ])
}
