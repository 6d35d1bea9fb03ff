/** Helpers that run the real `rookery-node` program in a separate process, as its users do. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { runCommandLine } from '../../../node/cli/program.js'
import { v8Options } from '../../../node/v8-options.js'
import * as programs from '../../support/run-program.js'
import type { CleanUp } from './directory.js'

type Environment = Readonly<Record<string, string>>

function spawnProgram(args: readonly string[], environment: Environment) {
  const env = { PATH: process.env.PATH ?? '', ...environment }
  return programs.startProgram('dist/node/main.js', args, env, v8Options)
}

/**
 * Runs a command until it exits.
 * @param onSpawn Receives the child process as soon as it has started.
 */
export async function runProgram(
  args: readonly string[],
  environment: Environment = {},
  onSpawn: (child: ChildProcess) => void = () => undefined,
): Promise<programs.Ended> {
  const { child, said, ended } = spawnProgram(args, environment)
  onSpawn(child)
  const code = await ended
  return { code, stdout: said.stdout, stderr: said.stderr }
}

/** Runs a command in this process, which saves most of a second. Intended for input that is refused immediately. */
export async function runInProcess(
  args: readonly string[],
  environment: Environment = {},
): Promise<programs.Ended> {
  let stdout = ''
  let stderr = ''
  const code = await runCommandLine(args, {
    environment,
    data: (line) => {
      stdout += `${line}\n`
    },
    notice: (line) => {
      stderr += `${line}\n`
    },
    stopRequested: () => new Promise(() => undefined),
    abandon() {
      throw new Error('nothing is under way')
    },
  })
  return { code, stdout, stderr }
}

export interface Started {
  readonly child: ChildProcess
  /** The output of `start --json` once the node is ready. */
  readonly ready: {
    readonly invite: string
    readonly address: string
    readonly federationId: string
    readonly nodeKey: string
  }
  /** Returns the log so far. */
  log(): string
  /**
   * Sends a signal and waits for the process to exit.
   * @returns The exit code, or null if the signal killed it.
   */
  stop(signal: NodeJS.Signals): Promise<number | null>
}

/**
 * Starts a node and waits until it is ready.
 * @throws An error with the node's log if it exits before that.
 */
export async function startProgram(
  t: CleanUp,
  args: readonly string[],
  environment: Environment = {},
): Promise<Started> {
  const { child, said, ended } = spawnProgram(['start', '--json', ...args], environment)
  const stop = async (signal: NodeJS.Signals) => {
    child.kill(signal)
    await ended
    return child.exitCode
  }
  t.teardown(() => stop('SIGKILL'))
  const lines = createInterface({ input: child.stdout })
  const first = await Promise.race([once(lines, 'line'), ended.then(() => undefined)])
  if (first === undefined) throw new Error(`The node ended before it was ready:\n${said.stderr}`)
  return { child, ready: JSON.parse(String(first[0])), log: () => said.stderr, stop }
}
