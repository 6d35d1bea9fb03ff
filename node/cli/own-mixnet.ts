/** The `mixnet` command. It lists, adds and removes the mix nodes and gateways of the federation's own mixnet. */
import type { MixnetAnswer, NymNodeLine } from '../nym-api/mixnet-command.js'
import { askRunningNode, requireInitialisedDataPaths } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { formatTable } from './table.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

const changes = ['add', 'remove', 'list']

export async function addRemoveOrListNymNodes(
  cliOptions: CliOptions,
  change: string,
  what: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  if (!changes.includes(change)) {
    throw new UsageError(`Use add, remove or list, not ${change}.`)
  }
  if (change === 'list' && what.length > 0) throw new UsageError('list takes no arguments.')
  if (change !== 'list' && what.length === 0) {
    throw new UsageError(
      `Missing node. Give the address of its HTTP interface: rookery-node mixnet ${change} HOST:PORT`,
    )
  }
  const request = { change, what }
  const mixnet = (await askRunningNode(
    requireInitialisedDataPaths(cliOptions),
    'mixnet',
    request,
  )) as unknown as MixnetAnswer
  if (json) {
    terminal.data(JSON.stringify(mixnet))
    return exitCodes.done
  }
  if (mixnet.nodes.length === 0)
    terminal.data('No nodes yet. Add one: rookery-node mixnet add HOST:PORT')
  else for (const line of formatTable(columns, mixnet.nodes)) terminal.data(line)
  for (const { identity, fault } of mixnet.nodes) {
    if (fault !== null) terminal.notice(`${identity.slice(0, 8)}: ${fault}`)
  }
  for (const note of mixnet.notes) terminal.notice(note)
  return exitCodes.done
}

const columns: readonly (readonly [string, (node: NymNodeLine) => string | number | null])[] = [
  ['node', ({ identity }) => identity.slice(0, 8)],
  ['role', ({ role, layer }) => (layer === null ? role : `${role}, layer ${layer}`)],
  ['address', ({ at }) => at.join(' ')],
  ['added by', ({ namedBy }) => namedBy.map((key) => key.slice(0, 8)).join(' ')],
  [
    'answers',
    ({ performance }) => (performance === null ? null : `${Math.round(performance * 100)} %`),
  ],
  ['packets/s in', ({ received }) => received],
  ['out', ({ sent }) => sent],
]
