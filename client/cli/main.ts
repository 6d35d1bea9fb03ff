#!/usr/bin/env node
/** The entry point of `rookery`, the command-line client. */
import { readFileSync } from 'node:fs'
import { isDerivingKey } from '../library/helpers.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { openOutput } from './output.js'
import { runToExitCode } from './reporting.js'
import { ownTerminal } from './terminal.js'

/** The maximum time for a graceful shutdown after Ctrl-C. */
const stopMsMax = 3_000

/**
 * A second signal within this time is ignored. One Ctrl-C can arrive twice: from the terminal, and forwarded by a
 * parent process.
 */
const echoMsMax = 300

const stop = new AbortController()
let stoppedAtMs: number | undefined
/**
 * At a terminal, SIGHUP shuts down gracefully, so that closing the window saves the user's draft. Otherwise the signal
 * is left to `nohup`.
 */
const hangUp = process.stdin.isTTY ? (['SIGHUP'] as const) : []
for (const signal of ['SIGINT', 'SIGTERM', ...hangUp] as const) {
  process.on(signal, () => {
    if (stoppedAtMs !== undefined) {
      // The first signal starts a graceful shutdown. A second one exits immediately.
      if (performance.now() - stoppedAtMs > echoMsMax) end(exitCodes.interrupted)
      return
    }
    stoppedAtMs = performance.now()
    stop.abort()
    setTimeout(() => end(exitCodes.interrupted), stopMsMax).unref()
  })
}
const output = openOutput(process.stdout)
// Stop when stdout can no longer be written, as in `rookery nodes | head -1`.
output.failure.addEventListener('abort', () => {
  stop.abort(output.failure.reason)
  setTimeout(() => end(exitCodes.failed), stopMsMax).unref()
})
// Ignore write errors on stderr: losing progress output does no harm.
process.stderr.on('error', () => {})

process.exitCode = await runToExitCode(process.argv.slice(2), {
  signal: stop.signal,
  env: process.env,
  version: versionOf(new URL('../../../package.json', import.meta.url)),
  terminal: ownTerminal(output),
})
if (stop.signal.aborted && isDerivingKey()) end(exitCodes.interrupted)

/**
 * Exits immediately. `process.exit` would wait for a running scrypt derivation, which can take seconds, so the process
 * then kills itself with SIGINT. Shells report that as exit code 130, too.
 */
function end(exitCode: ExitCode): void {
  if (!isDerivingKey()) process.exit(exitCode)
  process.removeAllListeners('SIGINT')
  process.kill(process.pid, 'SIGINT')
}

function versionOf(file: URL): string {
  const { version }: { version?: unknown } = JSON.parse(readFileSync(file, 'utf8'))
  return typeof version === 'string' ? version : 'unknown'
}
