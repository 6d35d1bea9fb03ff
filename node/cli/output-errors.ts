/**
 * Handles write errors on stdout and stderr: the reader has gone (`| head`, a log collector that exits, a closed
 * terminal), or the output cannot be written, as on a full disk.
 */
import process from 'node:process'

let ignoresOutputErrors = false

/**
 * Makes the process exit when stdout fails. It exits silently if the reader has gone, and reports any other error.
 * @param program The program's name, as the prefix of the error message.
 */
export function exitOnOutputError(program: string): void {
  // Ignore errors on stderr: losing notices is acceptable.
  process.stderr.on('error', () => {})
  process.stdout.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    if (ignoresOutputErrors) return
    if (code !== 'EPIPE') {
      process.stderr.write(`${program}: could not write the output: ${message}\n`)
    }
    process.exit(1)
  })
}

/**
 * Keeps the process running from here on even if stdout fails. This is for work that does not depend on a reader, such
 * as running a node, and that ends on a signal.
 */
export function ignoreOutputErrors(): void {
  ignoresOutputErrors = true
}
