/** The `login` command: logs this device in at all home nodes of its name, either briefly or until Ctrl-C. */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { displayTitleOf, fingerprintOf, keyPrefixHex } from '../../library/helpers.js'
import type { homeStateData } from '../../rpc/answers/json-results.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { explainOwnSuspension } from '../../tui/text/suspension-lines.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { fetchFromAllHomeNodes } from './fetch-all.js'
import { waitForUploads } from './file-progress.js'
import { replaceHomeNodeAdvice } from './reachability.js'
import { printUnreadAndArrivingMessages } from './watch-messages.js'

export interface LoginOptions {
  readonly name: string | undefined
  readonly stay: boolean
}

export function runLoginCommand(
  context: CommandContext,
  { name: as, stay }: LoginOptions,
): Promise<ExitCode> {
  const staying = stay ? { staysAs: 'rookery login --stay' } : {}
  return withHomeCalls(context, { as, ...staying }, async (calls) => {
    const exitCode = await logInFetchAndPrintStatus(context, calls)
    if (stay && exitCode === exitCodes.ok) await printUnreadAndArrivingMessages(context, calls)
    return exitCode
  })
}

async function logInFetchAndPrintStatus(
  context: CommandContext,
  calls: HomeCalls,
): Promise<ExitCode> {
  const { name, ask } = calls
  context.feedback.doing('Connecting to your home nodes')
  const { device, homes } = await ask('login', {})
  const isLive = homes.some(({ state }) => state === 'live')
  if (isLive) await fetchFromAllHomeNodes(context, calls)
  if (isLive && calls.isClosedAfter) {
    context.feedback.doing('Sending files')
    await waitForUploads(context, calls)
  }
  context.feedback.done()
  const { conversations } = await ask('conversations', {})
  const withUnread = conversations.filter(({ unread }) => unread > 0)
  const { unsent } = await ask('unsent', {})
  const suspension = homes.find((home) => home.suspension)?.suspension
  const data = {
    ok: isLive,
    name,
    device,
    ...(suspension && { suspension }),
    homes: homes.map(({ node, state, reason }) => ({ node, state, reason })),
    newMessages: Object.fromEntries(withUnread.map((one) => [displayTitleOf(one), one.unread])),
    onTheirWay: unsent,
  }
  const unreadLines = withUnread.map((one) => `${one.unread} in ${displayTitleOf(one)}`)
  context.print(data, [
    ...formatLabelValueTable([
      ['name', name],
      ['device key', fingerprintOf(hexToBytes(device))],
      ['home nodes', homes.map(formatHomeNode)],
      ['new', unreadLines.length === 0 ? ['nothing'] : unreadLines],
    ]),
  ])
  if (suspension) {
    for (const line of await explainOwnSuspension(calls, suspension)) context.feedback.show(line)
    return exitCodes.failed
  }
  if (homes.some(({ state }) => state === 'unreachable'))
    context.feedback.show(replaceHomeNodeAdvice)
  return isLive ? exitCodes.ok : exitCodes.timeout
}

function formatHomeNode({ node, state, reason }: ReturnType<typeof homeStateData>): string {
  return `${keyPrefixHex(hexToBytes(node))}  ${state}${reason === undefined ? '' : `: ${reason}`}`
}
