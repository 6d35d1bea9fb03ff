/**
 * The code that all demos share: options, a cluster in a temporary directory, the final JSON line, and the exit code.
 */
import { join } from 'node:path'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { Cluster } from '../cluster/cluster.js'
import { createInterruptSignal, interruptedExitCode } from '../cluster/interruption.js'
import { withMeanDelay } from '../start/mean-delay-option.js'
import { createNarrator, type Narrator } from '../start/narrator.js'
import { openWorkDirectory } from '../start/work-directory.js'

export interface StoryProgram {
  /** The command shown in the help, such as `npm run demo --`. */
  readonly scriptName: string
  readonly about: string
  readonly title: string
  readonly members: number
  readonly mirrors?: number
  /** The default of `--people`. Absent if the demo has a fixed number of users. */
  readonly people?: number
  /** Makes one member cheat in polls. See `ClusterOptions.cheating`. */
  readonly cheating?: readonly string[]
  /**
   * Runs the demo's steps.
   * @returns the figures for the final JSON line
   * @throws Error if a step has a wrong result
   */
  readonly tell: (options: StoryOptions) => Promise<object>
}

export interface StoryOptions {
  readonly cluster: Cluster
  readonly narrator: Narrator
  readonly meanDelayMs: number
  readonly interrupted: AbortSignal
  readonly people: number
  /** A directory for the demo's own files. It is deleted when the run ends. */
  readonly directory: string
}

/** Runs a demo to its end, and exits the process. */
export async function runStoryAndExit(program: StoryProgram): Promise<never> {
  const { json, meanDelayMs, people } = await parseOptions(program)
  const interrupted = createInterruptSignal()
  const printNotice = (text: string): void => {
    process.stderr.write(`${text}\n`)
  }
  const workDirectory = openWorkDirectory(undefined)
  process.once('exit', () => workDirectory.leave())
  const storyNarrator = createNarrator(printNotice)
  storyNarrator.say(program.title)
  try {
    const cluster = await Cluster.open({
      directory: join(workDirectory.path, 'c'),
      wishes: { members: program.members, mirrors: program.mirrors },
      founding: {},
      meanDelayMs,
      cheating: program.cheating,
      signal: interrupted,
      // Cluster events are not printed, because the demo itself narrates what it does to the nodes.
      onEvent: () => {},
    })
    try {
      const { path: directory } = workDirectory
      const figures = await program.tell({
        cluster,
        narrator: storyNarrator,
        meanDelayMs,
        interrupted,
        people,
        directory,
      })
      if (json) process.stdout.write(`${JSON.stringify({ ok: true, ...figures })}\n`)
    } finally {
      await cluster.close()
    }
    process.exit(0)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    if (json) process.stdout.write(`${JSON.stringify({ ok: false, error: reason })}\n`)
    printNotice(interrupted.aborted ? 'Interrupted.' : reason)
    process.exit(interrupted.aborted ? interruptedExitCode : 1)
  }
}

function parseOptions({ scriptName, about, people = 0 }: StoryProgram) {
  const program = yargs(hideBin(process.argv))
    .scriptName(scriptName)
    .usage(`$0 [options]\n\n${about}`)
    .option('json', {
      type: 'boolean',
      default: false,
      describe: 'Print the result as JSON in the last line',
    })
    .option('people', {
      type: 'number',
      requiresArg: true,
      default: people,
      hidden: people === 0,
      describe: 'Number of people, 3 to 100',
    })
    .check(({ people: requested }) => {
      if (people === 0 || (Number.isInteger(requested) && requested >= 3 && requested <= 100))
        return true
      throw new Error('--people must be a whole number from 3 to 100.')
    })
  return withMeanDelay(program, 15)
    .strict()
    .parserConfiguration({ 'duplicate-arguments-array': false })
    .version(false)
    .parseAsync()
}
