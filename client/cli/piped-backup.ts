/**
 * Implements `export -`. The backup goes to a temporary file first, and reaches stdout only once it is known to be
 * complete.
 */
import { createReadStream } from 'node:fs'
import { withTemporaryFile } from '../platform/files/piped-file.js'
import { pipeToStdout } from '../platform/files/stdout.js'
import { UsageError } from '../rpc/failures.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import type { Terminal } from './terminal.js'

/**
 * @param exportTo Writes the backup to a file. Its normal output is redirected to stderr.
 * @throws UsageError if stdout is a terminal
 */
export async function backupToStdout(
  terminal: Terminal,
  exportTo: (file: string, terminal: Terminal) => Promise<ExitCode>,
): Promise<ExitCode> {
  if (process.stdout.isTTY) {
    throw new UsageError(
      'A backup cannot be printed to a terminal. Give a file name, or pipe it to another program.',
    )
  }
  return withTemporaryFile(async (file) => {
    const write = (text: string) => void terminal.feedback.write(text.replaceAll(file, 'stdout'))
    const exitCode = await exportTo(file, { ...terminal, write })
    if (exitCode === exitCodes.ok) await pipeToStdout(createReadStream(file))
    return exitCode
  })
}
