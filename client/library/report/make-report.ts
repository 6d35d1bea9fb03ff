/** Builds a problem report. It contains only numbers and strings from Rookery's own code, and no user data. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { pingNode } from '../home-nodes/change-home-nodes.js'
import { indexInNewestManifest } from '../home-nodes/node-info.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { reportPingMsMax } from '../limits.js'
import type { ActiveName } from '../messenger/active-name.js'
import { listNamesWithUsableKey } from '../messenger/own-names.js'
import { describeRuntimeAndOs } from './platform.js'
import { hourMs, recentProblems } from './problems.js'
import type { ProblemReport, ReportedHomeNode } from './report.js'
import { formatReport } from './report-text.js'
import { version } from './version.js'

interface ReportDeps {
  readonly activeName: ActiveName
  readonly place: HomeStorage
  /** Undefined when offline. */
  readonly client: Client | undefined
}

/**
 * Builds the report, and pings the home nodes for it.
 * @throws ClientError `closed`, `aborted`
 */
export async function buildProblemReport(
  { activeName, place: storage, client }: ReportDeps,
  call: CallOptions = {},
): Promise<ProblemReport> {
  activeName.assertOpen()
  const names = await listNamesWithUsableKey(storage)
  // Do not open the messenger if it is not open, because the opening may be what fails.
  const open = activeName.openMessenger && (await activeName.getOrOpenMessaging())
  const storedBytes = await storage.storedBytes?.()
  const nowHour = Math.floor(Date.now() / hourMs)
  const fields = {
    version,
    platform: describeRuntimeAndOs(globalThis),
    mixnet: mixnetKindOf(storage),
    connection: client?.connection ?? 'offline',
    homes: await reportHomeNodes({ activeName, place: storage, client }, names, call),
    names: names.length,
    conversations: open && roundToOneSignificantDigit(open.messenger.conversations().length),
    storedBytes: storedBytes && roundToOneSignificantDigit(storedBytes),
    waiting: open && {
      unsent: open.pending.untried,
      files: (await open.files.listActiveProgress()).length,
    },
    problems: recentProblems()
      .map(({ hour, ...problem }) => ({ ...problem, hoursAgo: Math.max(0, nowHour - hour) }))
      .toReversed(),
  }
  return { text: formatReport(fields), ...fields }
}

/** Rounds to one significant digit: 34,712 becomes 30,000. */
function roundToOneSignificantDigit(count: number): number {
  const scale = 10 ** Math.floor(Math.log10(Math.max(1, count)))
  return Math.round(count / scale) * scale
}

const mixnets = ['nym', 'local', 'nym-client']

function mixnetKindOf(storage: HomeStorage): string | undefined {
  const stored = storage.setting('mixnet')
  const { kind }: { readonly kind?: string } = stored === undefined ? {} : JSON.parse(stored)
  return mixnets.find((one) => one === kind)
}

async function reportHomeNodes(
  { activeName, place: storage, client }: ReportDeps,
  names: readonly string[],
  { timeoutMs = activeName.timeoutMs, signal }: CallOptions,
): Promise<readonly ReportedHomeNode[]> {
  const reportedNames = activeName.name === undefined ? names : [activeName.name]
  const known = await Promise.all(reportedNames.map((name) => storage.memory.loadCertificate(name)))
  const homes = activeName.openMessenger?.homes ?? []
  const nodes: Uint8Array[] = []
  for (const node of known.flatMap((one) => one?.registration.homeNodes ?? [])) {
    if (!nodes.some((one) => equalBytes(one, node))) nodes.push(node)
  }
  const withinMs = Math.min(timeoutMs, reportPingMsMax)
  const reported = await Promise.all(
    nodes.map(async (node) => {
      const deadline = () => deadlineIn(contextOf(client as Client).clock, withinMs, signal)
      const answer = client && (await pingNode({ client, deadline }, node))
      return {
        member: client && indexInNewestManifest(node, client.manifests),
        answers: answer?.answers,
        state: homes.find((home) => equalBytes(home.node, node))?.state,
      }
    }),
  )
  return reported.sort((one, other) => (one.member ?? -1) - (other.member ?? -1))
}
