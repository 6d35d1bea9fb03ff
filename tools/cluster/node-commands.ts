import type { ArgumentsCamelCase, Argv, CommandModule } from 'yargs'
import { type ExitCode, exitCodes } from './cluster-error.js'
import { printToStderr, printToStdout, runAndSetExitCode } from './command-output.js'
import { askCluster } from './control-client.js'
import { formatGroups } from './node-names.js'
import {
  clusterPathsFromDataOption,
  dataOption,
  exitCodesText,
  jsonOption,
} from './shared-options.js'

const options = { ...dataOption, ...jsonOption } as const

interface CommonArguments {
  readonly data: string
  readonly json: boolean
}

interface NodeArguments extends CommonArguments {
  readonly node: string
}

type NodeAction = 'kill' | 'start' | 'stop'

/** Creates one of the commands `rookery-cluster kill|start|stop NODE`. */
function createNodeActionCommand(
  ask: NodeAction,
  describe: string,
): CommandModule<object, NodeArguments> {
  return {
    command: `${ask} <node>`,
    describe,
    builder: (parser: Argv<object>) =>
      parser
        .options(options)
        .positional('node', {
          type: 'string',
          demandOption: true,
          describe: 'Name of the node: node-2, or 2 for short; mirror-1',
        })
        .epilogue(exitCodesText)
        .strict(),
    handler: (args) => runAndSetExitCode(() => runNodeActionCommand(ask, args)),
  }
}

export const killCommand = createNodeActionCommand('kill', 'Kill a node (SIGKILL)')
export const startCommand = createNodeActionCommand(
  'start',
  'Start a node that was killed or stopped',
)
export const stopCommand = createNodeActionCommand('stop', 'Stop a node')

async function runNodeActionCommand(
  ask: NodeAction,
  args: ArgumentsCamelCase<NodeArguments>,
): Promise<ExitCode> {
  const answer = await askCluster(clusterPathsFromDataOption(args), {
    ask,
    node: String(args.node),
  })
  if (args.json) printToStdout(JSON.stringify(answer))
  else printToStderr(`${answer.node} (process ${answer.pid}): ${answer.event}.`)
  return exitCodes.done
}

interface PartitionArguments extends CommonArguments {
  readonly groups: readonly string[]
}

/** `rookery-cluster partition A,B|C,D`: cuts the network between groups of nodes. */
export const partitionCommand: CommandModule<object, PartitionArguments> = {
  command: 'partition <groups..>',
  describe: 'Cut the network between groups of nodes',
  builder: (parser: Argv<object>) =>
    parser
      .usage(
        '$0 partition GROUPS\n\nNodes of different groups no longer talk to each other, in either direction, until ' +
          '`heal` or another partition. Separate groups by | and their nodes by commas. Put | in quotes, ' +
          'or give each group as an argument of its own. Nodes that you do not name form one more group. ' +
          'Clients still reach every node: the mixnet is not cut.',
      )
      .options(options)
      .positional('groups', {
        type: 'string',
        array: true,
        demandOption: true,
        describe: "Groups of nodes, such as '1,2|3,4'",
      })
      .example("$0 partition '1|2,3,4'", 'Cut off node-1')
      .example('$0 partition 1', 'Do the same')
      .example('$0 partition 1,2 3,4', 'Cut four members into halves, so that neither can decide')
      .epilogue(exitCodesText)
      .strict(),
  handler: (args) => runAndSetExitCode(() => runPartitionCommand(args)),
}

async function runPartitionCommand(
  args: ArgumentsCamelCase<PartitionArguments>,
): Promise<ExitCode> {
  const groups = args.groups.map(String)
  const answer = await askCluster(clusterPathsFromDataOption(args), { ask: 'partition', groups })
  if (args.json) printToStdout(JSON.stringify(answer))
  else printToStderr(`The network is cut: ${formatGroups(answer.partition as string[][])}.`)
  return exitCodes.done
}

/** `rookery-cluster heal`: ends a partition. */
export const healCommand: CommandModule<object, CommonArguments> = {
  command: 'heal',
  describe: 'End the partition',
  builder: (parser: Argv<object>) => parser.options(options).epilogue(exitCodesText).strict(),
  handler: (args) =>
    runAndSetExitCode(async () => {
      const answer = await askCluster(clusterPathsFromDataOption(args), { ask: 'heal' })
      if (args.json) printToStdout(JSON.stringify(answer))
      else printToStderr('All nodes can reach each other again.')
      return exitCodes.done
    }),
}
