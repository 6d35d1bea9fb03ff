import type { ArgumentsCamelCase, Argv, CommandModule, InferredOptionTypes } from 'yargs'
import { type ExitCode, exitCodes } from './cluster-error.js'
import { formatPathForShell } from './cluster-plan.js'
import { printToStderr, printToStdout, runAndSetExitCode } from './command-output.js'
import { askCluster } from './control-client.js'
import {
  assertNumberOption,
  clusterPathsFromDataOption,
  dataOption,
  exitCodesText,
  jsonOption,
} from './shared-options.js'

const options = {
  ...dataOption,
  rate: {
    type: 'number',
    demandOption: true,
    requiresArg: true,
    describe: 'Registrations per second, for all nodes together',
  },
  for: {
    type: 'number',
    demandOption: true,
    requiresArg: true,
    describe: 'Duration in seconds',
  },
  node: {
    type: 'string',
    requiresArg: true,
    describe: 'Send all to this node [to every running member in turn]',
  },
  ...jsonOption,
} as const

type LoadArguments = InferredOptionTypes<typeof options>

/** `rookery-cluster load`: submits synthetic registrations, and checks that every node has them in the end. */
export const loadCommand: CommandModule<object, LoadArguments> = {
  command: 'load',
  describe: 'Measure how fast the nodes register names',
  builder: (parser: Argv<object>) =>
    parser
      .usage(
        '$0 load --rate R --for S\n\nSends registrations directly to the nodes, not through the mixnet, and then waits ' +
          'until all nodes have the same names. Exit code 4 if some registrations failed, or if the ' +
          'nodes have different names in the end.',
      )
      .options(options)
      .example('$0 load --rate 50 --for 10', 'Register five hundred names')
      .epilogue(exitCodesText)
      .strict(),
  handler: (args) => runAndSetExitCode(() => runLoadCommand(args)),
}

async function runLoadCommand(args: ArgumentsCamelCase<LoadArguments>): Promise<ExitCode> {
  assertNumberOption(args.rate, '--rate', { min: 1, max: 100_000 })
  assertNumberOption(args.for, '--for', { min: 1, max: 86_400 })
  const { node } = args
  const request = { ask: 'load', rate: args.rate, seconds: args.for, node } as const
  const summary = await askCluster(clusterPathsFromDataOption(args), request, (progress) => {
    if (args.json) printToStdout(JSON.stringify({ progress }))
    else printToStderr(progressLine(progress))
  })
  if (args.json) printToStdout(JSON.stringify(summary))
  else
    for (const line of summaryLines(
      summary,
      formatPathForShell(clusterPathsFromDataOption(args).directory),
    ))
      printToStdout(line)
  return summary.isWell === true ? exitCodes.done : exitCodes.notWell
}

type JsonObject = Readonly<Record<string, unknown>>

function progressLine({ second, submitted, certified, refused }: JsonObject): string {
  return `${`${second}`.padStart(4)} s  submitted ${submitted}, certified ${certified}, refused ${refused}`
}

function summaryLines(summary: JsonObject, shown: string): string[] {
  const { submitted, certified, refused, undecided, p50Ms, p99Ms, perSecond, compared } = summary
  const nodes = Array.isArray(compared) ? compared.join(', ') : 'all'
  return [
    `submitted  ${submitted}`,
    `certified  ${certified} (${perSecond} a second)`,
    `refused    ${refused}`,
    `undecided  ${undecided}`,
    `p50, p99   ${p50Ms ?? '-'} ms, ${p99Ms ?? '-'} ms from submission to certificate, at the slowest node`,
    summary.sameNames === true
      ? `names      the same at ${nodes}, ${summary.sameNamesMs} ms after the last answer`
      : `names      NOT the same at ${nodes}: see rookery-cluster status --data ${shown}`,
  ]
}
