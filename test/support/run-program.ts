/** Runs the programs of this repository as users do, each in its own process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { repositoryFile } from './vectors.js'

export interface Ended {
  /** The exit code, or null if a signal ended the process. */
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/**
 * Starts a program and collects its output.
 * @param file A path in the repository, such as `dist/node/main.js`.
 * @param nodeOptions Options for Node.js, which go before the program.
 */
export function startProgram(
  file: string,
  args: readonly string[],
  env = process.env,
  nodeOptions: readonly string[] = [],
) {
  const program = fileURLToPath(repositoryFile(file))
  const child = spawn(process.execPath, [...nodeOptions, program, ...args], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const said = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (chunk: string) => {
      said[name] += chunk
    })
  }
  const ended = once(child, 'close').then(([code]) => code as number | null)
  return { child, said, ended }
}

/** Runs a program to completion. */
export async function runProgram(
  file: string,
  args: readonly string[],
  env = process.env,
): Promise<Ended> {
  const { said, ended } = startProgram(file, args, env)
  const code = await ended
  return { code, stdout: said.stdout, stderr: said.stderr }
}
