/** Builds a problem report. It contains only numbers and strings from Rookery's own code, and no user data. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/waiting.js'
import { answerOf } from '../home-nodes/home-changes.js'
import { memberIndex } from '../home-nodes/nodes.js'
import type { Place } from '../homes/storage-location.js'
import type { ActiveName } from '../messenger/active-name.js'
import { ownNames } from '../messenger/own-names.js'
import { platformOf } from './platform.js'
import { hourMs, recentProblems } from './problems.js'
import type { ProblemReport, ReportedHomeNode } from './report.js'
import { reportText } from './report-text.js'
import { version } from './version.js'

interface ReportParts {
  readonly activeName: ActiveName
  readonly place: Place
  /** Undefined when offline. */
  readonly client: Client | undefined
}

/** The longest time that a report waits for a home node to answer a ping. */
const answerMsMax = 15_000

/**
 * Builds the report, and pings the home nodes for it.
 * @throws ClientError `closed`, `aborted`
 */
export async function makeReport(
  { activeName, place, client }: ReportParts,
  call: CallOptions = {},
): Promise<ProblemReport> {
  activeName.expectOpen()
  const names = await ownNames(place)
  // Do not open the messenger if it is not open, because the opening may be what fails.
  const open = activeName.openMessenger && (await activeName.messaging())
  const storedBytes = await place.storedBytes?.()
  const nowHour = Math.floor(Date.now() / hourMs)
  const facts = {
    version,
    platform: platformOf(globalThis),
    mixnet: mixnetOf(place),
    connection: client?.connection ?? 'offline',
    homes: await homesOf({ activeName, place, client }, names, call),
    names: names.length,
    conversations: open && rough(open.messenger.conversations().length),
    storedBytes: storedBytes && rough(storedBytes),
    waiting: open && {
      unsent: open.pending.untried,
      files: (await open.files.underWay()).length,
    },
    problems: recentProblems()
      .map(({ hour, ...problem }) => ({ ...problem, hoursAgo: Math.max(0, nowHour - hour) }))
      .toReversed(),
  }
  return { text: reportText(facts), ...facts }
}

/** Rounds to one significant digit: 34,712 becomes 30,000. */
function rough(count: number): number {
  const scale = 10 ** Math.floor(Math.log10(Math.max(1, count)))
  return Math.round(count / scale) * scale
}

const mixnets = ['nym', 'local', 'nym-client']

function mixnetOf(place: Place): string | undefined {
  const kept = place.setting('mixnet')
  const { kind }: { readonly kind?: string } = kept === undefined ? {} : JSON.parse(kept)
  return mixnets.find((one) => one === kind)
}

async function homesOf(
  { activeName, place, client }: ReportParts,
  names: readonly string[],
  { timeoutMs = activeName.timeoutMs, signal }: CallOptions,
): Promise<readonly ReportedHomeNode[]> {
  const speaking = activeName.name === undefined ? names : [activeName.name]
  const known = await Promise.all(speaking.map((name) => place.memory.loadCertificate(name)))
  const homes = activeName.openMessenger?.homes ?? []
  const nodes: Uint8Array[] = []
  for (const node of known.flatMap((one) => one?.registration.homeNodes ?? [])) {
    if (!nodes.some((one) => equalBytes(one, node))) nodes.push(node)
  }
  const withinMs = Math.min(timeoutMs, answerMsMax)
  const reported = await Promise.all(
    nodes.map(async (node) => {
      const deadline = () => deadlineIn(contextOf(client as Client).clock, withinMs, signal)
      const answer = client && (await answerOf({ client, deadline }, node))
      return {
        member: client && memberIndex(node, client.manifests),
        answers: answer?.answers,
        state: homes.find((home) => equalBytes(home.node, node))?.state,
      }
    }),
  )
  return reported.sort((one, other) => (one.member ?? -1) - (other.member ?? -1))
}
