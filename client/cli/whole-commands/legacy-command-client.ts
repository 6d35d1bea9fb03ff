/**
 * Sends the whole command line to a process of version 2cf1d87 that has the home open, and lends it this terminal. That
 * version does not answer the individual requests of current commands.
 */

import type { Socket } from 'node:net'
import { HomeError } from '../../library/helpers.js'
import { OutputError } from '../../platform/files/stdout.js'
import { isObject, openRpcConnection, socketStreams } from '../../rpc/connection/rpc-connection.js'
import { processEndedError, toJsonRpcError } from '../../rpc/connection/rpc-errors.js'
import type { ProgramOptions } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { serveTerminalOverRpc } from './lent-terminal.js'

/** The version number that 2cf1d87 reports. It runs only commands that claim the same version. */
const legacyVersion = '0.1.0'

/**
 * Runs a command line in the other process.
 * @returns The exit code, or undefined if the command did not start because that process is exiting.
 * @throws HomeError `ended`, `locked`
 */
export async function runInLegacyProcess(
  socket: Socket,
  words: readonly string[],
  { signal, env, terminal }: ProgramOptions,
): Promise<ExitCode | undefined> {
  const connection = openRpcConnection(socketStreams(socket), {
    lineBytesMax: Number.POSITIVE_INFINITY,
    errorOf: toJsonRpcError,
  })
  let isBegun = false
  connection.registerMethod('begun', () => {
    isBegun = true
  })
  const lent = serveTerminalOverRpc(connection, terminal)
  const interrupt = () =>
    connection.notify('interrupt', { isUnheard: signal.reason instanceof OutputError })
  signal.addEventListener('abort', interrupt)
  try {
    const { facts } = lent
    const params = {
      words,
      version: legacyVersion,
      env: pickRookeryEnvVariables(env),
      terminal: facts,
    }
    const response = connection.request('command', params)
    if (signal.aborted) interrupt()
    return parseRemoteExitCode(await response)
  } catch (error) {
    if (!isBegun && connection.inputEnded.aborted) return undefined
    if (connection.inputEnded.aborted) throw processEndedError()
    throw new HomeError('locked', error instanceof Error ? error.message : String(error))
  } finally {
    signal.removeEventListener('abort', interrupt)
    lent.close()
    connection.close()
    socket.unref()
  }
}

function pickRookeryEnvVariables(env: ProgramOptions['env']) {
  return Object.fromEntries(Object.entries(env).filter(([name]) => name.startsWith('ROOKERY_')))
}

function parseRemoteExitCode(result: unknown): ExitCode {
  const reported = isObject(result) ? result.exitCode : undefined
  return Object.values(exitCodes).find((one) => one === reported) ?? exitCodes.failed
}
