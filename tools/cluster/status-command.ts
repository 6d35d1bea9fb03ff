import { setTimeout as pause } from 'node:timers/promises'
import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { acquireExclusiveFileLock, LockedError } from '../../client/platform/sqlite/file-lock.js'
import type { ClusterOverview } from './cluster.js'
import { ClusterError, type ExitCode, exitCodes } from './cluster-error.js'
import { type ClusterPaths, formatPathForShell } from './cluster-plan.js'
import { printToStderr, printToStdout, runAndSetExitCode } from './command-output.js'
import { askCluster } from './control-client.js'
import { isNodeHealthy } from './node-status.js'
import {
  clusterPathsFromDataOption,
  dataOption,
  exitCodesText,
  jsonOption,
} from './shared-options.js'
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
  handler: (args) => runAndSetExitCode(() => runStatusCommand(args)),
}

async function runStatusCommand(args: ArgumentsCamelCase<Arguments>): Promise<ExitCode> {
  const overview = (await askCluster(clusterPathsFromDataOption(args), {
    ask: 'status',
  })) as unknown as ClusterOverview
  if (args.json) printToStdout(JSON.stringify(overview))
  else {
    for (const line of overviewLines(overview)) printToStdout(line)
    printToStdout(`\ninvite  ${overview.invite ?? 'none until a node has connected to the mixnet'}`)
  }
  return overview.nodes.every(isNodeHealthy) ? exitCodes.done : exitCodes.notWell
}

/** `rookery-cluster down`: stops a cluster cleanly, from whichever terminal it was started. */
export const downCommand: CommandModule<object, Arguments> = {
  command: 'down',
  describe: 'Stop a running cluster; keeps its data',
  builder: (parser: Argv<object>) => parser.options(options).epilogue(exitCodesText).strict(),
  handler: (args) => runAndSetExitCode(() => runDownCommand(args)),
}

async function runDownCommand(args: ArgumentsCamelCase<Arguments>): Promise<ExitCode> {
  const paths = clusterPathsFromDataOption(args)
  const answer = await askCluster(paths, { ask: 'down' })
  await waitForUnlock(paths)
  if (args.json) printToStdout(JSON.stringify(answer))
  else printToStderr(`Stopped. The data is still in ${formatPathForShell(paths.directory)}.`)
  return exitCodes.done
}

const unlockMsMax = 15_000

/** Waits until the directory's lock is released, because the next command may be an `up` that needs it. */
async function waitForUnlock({ lock }: ClusterPaths): Promise<void> {
  const deadline = performance.now() + unlockMsMax
  while (performance.now() < deadline) {
    try {
      acquireExclusiveFileLock(lock).release()
      return
    } catch (error) {
      if (!(error instanceof LockedError)) throw error
      await pause(50)
    }
  }
  throw new ClusterError('The nodes have stopped, but the process that runs them has not ended.')
}
