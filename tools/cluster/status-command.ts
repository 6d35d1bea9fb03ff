import { setTimeout as pause } from 'node:timers/promises'
import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { LockedError, takeLock } from '../../node/store/lock.js'
import type { ClusterOverview } from './cluster.js'
import { ClusterError, type ExitCode, exitCodes } from './cluster-error.js'
import { type ClusterPaths, displayPath } from './cluster-plan.js'
import { printData, printNotice, runCommand } from './command-output.js'
import { askCluster } from './control-client.js'
import { isNodeHealthy } from './node-status.js'
import { dataOption, exitCodesText, jsonOption, pathsOf } from './shared-options.js'
import { overviewLines } from './up-display.js'

const options = { ...dataOption, ...jsonOption } as const
type Arguments = InferredOptionTypes<typeof options>

/** `rookery-cluster status`: shows the nodes and their health. */
export const statusCommand: CommandModule<object, Arguments> = {
  command: 'status',
  describe: 'Show the status of the nodes',
  builder: (parser: Argv<object>) =>
    parser
      .usage(
        '$0 status [options]\n\nExit code 4 when a node is not running, or does not have the same names as the others.',
      )
      .options(options)
      .epilogue(exitCodesText)
      .strict(),
  handler: (args) => runCommand(() => status(args)),
}

async function status(args: ArgumentsCamelCase<Arguments>): Promise<ExitCode> {
  const overview = (await askCluster(pathsOf(args), {
    ask: 'status',
  })) as unknown as ClusterOverview
  if (args.json) printData(JSON.stringify(overview))
  else {
    for (const line of overviewLines(overview)) printData(line)
    printData(`\ninvite  ${overview.invite ?? 'none until a node has connected to the mixnet'}`)
  }
  return overview.nodes.every(isNodeHealthy) ? exitCodes.done : exitCodes.notWell
}

/** `rookery-cluster down`: stops a cluster cleanly, from whichever terminal it was started. */
export const downCommand: CommandModule<object, Arguments> = {
  command: 'down',
  describe: 'Stop a running cluster; keeps its data',
  builder: (parser: Argv<object>) => parser.options(options).epilogue(exitCodesText).strict(),
  handler: (args) => runCommand(() => down(args)),
}

async function down(args: ArgumentsCamelCase<Arguments>): Promise<ExitCode> {
  const paths = pathsOf(args)
  const answer = await askCluster(paths, { ask: 'down' })
  await waitForUnlock(paths)
  if (args.json) printData(JSON.stringify(answer))
  else printNotice(`Stopped. The data is still in ${displayPath(paths.directory)}.`)
  return exitCodes.done
}

const unlockMsMax = 15_000

/** Waits until the directory's lock is released, because the next command may be an `up` that needs it. */
async function waitForUnlock({ lock }: ClusterPaths): Promise<void> {
  const deadline = performance.now() + unlockMsMax
  while (performance.now() < deadline) {
    try {
      takeLock(lock).release()
      return
    } catch (error) {
      if (!(error instanceof LockedError)) throw error
      await pause(50)
    }
  }
  throw new ClusterError('The nodes have stopped, but the process that runs them has not ended.')
}
