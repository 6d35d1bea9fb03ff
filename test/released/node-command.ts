/** Runs `rookery-node` of any version in this process, which saves loading and compiling it for each command. */
import type * as program from '../../node/cli/program.js'
import type { Terminal } from '../../node/cli/terminal.js'
import { importFrom, type Version } from './earlier-version.js'

export interface CommandResult {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

export interface NodeCommandOptions {
  /** A promise whose resolution has the effect of SIGTERM. */
  readonly stopRequested?: Promise<string>
  /** Called for each line on stdout. */
  readonly onOutput?: (line: string) => void
}

export async function runNodeCommand(
  version: Version,
  args: readonly string[],
  { stopRequested = new Promise(() => {}), onOutput }: NodeCommandOptions = {},
): Promise<CommandResult> {
  const { runCommandLine } = await importFrom<typeof program>(version, 'node/cli/program.js')
  const stdout: string[] = []
  const stderr: string[] = []
  const notice = (line: string) => void stderr.push(line)
  const terminal: Terminal & { readonly talk: Terminal['notice'] } = {
    environment: {},
    data(line) {
      stdout.push(line)
      onOutput?.(line)
    },
    notice,
    // This is the name of `notice` in 2cf1d87.
    talk: notice,
    stopRequested: () => stopRequested,
    // `start` returns the result of this call, so the exit code reaches the caller and the process continues.
    abandon: (exitCode) => exitCode as never,
  }
  const exitCode = await runCommandLine(args, terminal)
  return { exitCode, stdout: stdout.join('\n'), stderr: stderr.join('\n') }
}
