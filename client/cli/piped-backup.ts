/** `export -`: a backup is checked as a whole before anybody gets it, and lies in a file of its own meanwhile. */
import { createReadStream } from 'node:fs'
import { withTemporaryFile } from '../platform/files/piped-file.js'
import { pipeToStdout } from '../platform/files/stdout.js'
import { UsageError } from '../rpc/failures.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import type { Terminal } from './terminal.js'

/** @param exportTo writes the backup; what it says goes to stderr @throws UsageError at a terminal */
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
