/** Runs the external programs that a release needs. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { promisify } from 'node:util'
import { ReleaseError } from './release-error.js'

const outputBytesMax = 2 ** 28
const shownLines = 20
const run = promisify(execFile)

/**
 * Runs a program in a folder, and returns its stdout.
 * @throws ReleaseError with the end of its output, if it fails or is not installed
 */
export async function runInFolderForStdout(
  folder: string,
  program: string,
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<string> {
  const env = { ...process.env, ...environment }
  try {
    return (await run(program, args, { cwd: folder, env, maxBuffer: outputBytesMax })).stdout
  } catch (error) {
    const { stderr = '', stdout = '', message } = error as Error & Record<string, string>
    const lastLines = (stderr.trim() || stdout.trim() || message).split('\n').slice(-shownLines)
    throw new ReleaseError(`${program} ${args[0] ?? ''} failed:\n${lastLines.join('\n')}`)
  }
}

/** Runs the npm that started this program, or else the one on the PATH. */
export function runNpmIn(folder: string, args: readonly string[]): Promise<string> {
  const script = process.env.npm_execpath
  return script
    ? runInFolderForStdout(folder, process.execPath, [script, ...args])
    : runInFolderForStdout(folder, 'npm', args)
}
