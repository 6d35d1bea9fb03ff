/** The `login` command: logs this device in at all home nodes of its name, either briefly or until Ctrl-C. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf, shortKey, titleOf } from '../../library/helpers.js'
import type { homeData } from '../../rpc/answers/answer-data.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import type { Running } from '../running.js'
import { showArrivals } from './arrivals.js'
import { fetchAll } from './fetch-all.js'
import { untilFilesLeft } from './file-progress.js'

export interface LoginOptions {
  readonly name: string | undefined
  readonly stay: boolean
}

export function login(running: Running, { name: as, stay }: LoginOptions): Promise<ExitCode> {
  const staying = stay ? { staysAs: 'rookery login --stay' } : {}
  return withCalls(running, { as, ...staying }, async (calls) => {
    const exitCode = await logIn(running, calls)
    if (stay && exitCode === exitCodes.ok) await showArrivals(running, calls)
    return exitCode
  })
}

async function logIn(running: Running, calls: HomeCalls): Promise<ExitCode> {
  const { name, ask } = calls
  running.feedback.doing('Connecting to your home nodes')
  const { device, homes } = await ask('login', {})
  const isLive = homes.some(({ state }) => state === 'live')
  if (isLive) await fetchAll(running, calls)
  if (isLive && calls.isClosedAfter) {
    running.feedback.doing('Sending files')
    await untilFilesLeft(running, calls)
  }
  running.feedback.done()
  const { conversations } = await ask('conversations', {})
  const news = conversations.filter(({ unread }) => unread > 0)
  const { unsent } = await ask('unsent', {})
  const data = {
    ok: isLive,
    name,
    device,
    homes: homes.map(({ node, state, reason }) => ({ node, state, reason })),
    newMessages: Object.fromEntries(news.map((one) => [titleOf(one), one.unread])),
    onTheirWay: unsent,
  }
  const newTexts = news.map((one) => `${one.unread} in ${titleOf(one)}`)
  running.print(data, [
    ...table([
      ['name', name],
      ['device key', fingerprintOf(hexToBytes(device))],
      ['home nodes', homes.map(homeText)],
      ['new', newTexts.length === 0 ? ['nothing'] : newTexts],
    ]),
  ])
  return isLive ? exitCodes.ok : exitCodes.timeout
}

function homeText({ node, state, reason }: ReturnType<typeof homeData>): string {
  return `${shortKey(hexToBytes(node))}  ${state}${reason === undefined ? '' : `: ${reason}`}`
}
