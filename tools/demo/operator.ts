/** Runs `rookery-node` commands against a running node, as its operator would. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const program = fileURLToPath(new URL('../../node/main.js', import.meta.url))

/**
 * Runs one command with `--json`.
 * @param directory the node's data directory
 * @returns the JSON object that the command prints
 * @throws Error with the command's output, if it fails
 */
export async function runOperatorCommand(
  directory: string,
  argv: readonly string[],
  signal: AbortSignal,
): Promise<Readonly<Record<string, unknown>>> {
  const args = [program, ...argv, '--data', directory, '--json']
  const env = { PATH: process.env.PATH }
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, signal })
  return JSON.parse(stdout)
}
