#!/usr/bin/env node
/** `rookery`: the client on the command line. */
import { readFileSync } from 'node:fs'
import { isDerivingKey } from '../library/helpers.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { openOutput } from './output.js'
import { runToExitCode } from './reporting.js'
import { ownTerminal } from './terminal.js'

/** How long an orderly end may take after Ctrl-C. */
const stopMsMax = 3_000

/** One Ctrl-C may come twice: from the terminal, and from a process between it and us. */
const echoMsMax = 300

const stop = new AbortController()
let stoppedAtMs: number | undefined
/** Whoever closes the window wants to find what he was typing. Away from a terminal, `nohup` decides. */
const hangUp = process.stdin.isTTY ? (['SIGHUP'] as const) : []
for (const signal of ['SIGINT', 'SIGTERM', ...hangUp] as const) {
  process.on(signal, () => {
    if (stoppedAtMs !== undefined) {
      // The first asks for an orderly end; whoever insists gets it at once.
      if (performance.now() - stoppedAtMs > echoMsMax) end(exitCodes.interrupted)
      return
    }
    stoppedAtMs = performance.now()
    stop.abort()
    setTimeout(() => end(exitCodes.interrupted), stopMsMax).unref()
  })
}
const output = openOutput(process.stdout)
// Nobody reads what is said from now on, as with `rookery nodes | head -1`.
output.failure.addEventListener('abort', () => {
  stop.abort(output.failure.reason)
  setTimeout(() => end(exitCodes.failed), stopMsMax).unref()
})
// What people read meanwhile is missed by nobody.
process.stderr.on('error', () => {})

process.exitCode = await runToExitCode(process.argv.slice(2), {
  signal: stop.signal,
  env: process.env,
  version: versionOf(new URL('../../../package.json', import.meta.url)),
  terminal: ownTerminal(output),
})
if (stop.signal.aborted && isDerivingKey()) end(exitCodes.interrupted)

/** At once: `process.exit` would wait for the key of a passphrase, which may take seconds. Shells call this end 130, too. */
function end(exitCode: ExitCode): void {
  if (!isDerivingKey()) process.exit(exitCode)
  process.removeAllListeners('SIGINT')
  process.kill(process.pid, 'SIGINT')
}

function versionOf(file: URL): string {
  const { version }: { version?: unknown } = JSON.parse(readFileSync(file, 'utf8'))
  return typeof version === 'string' ? version : 'unknown'
}
