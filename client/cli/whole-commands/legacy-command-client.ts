/**
 * Sends the whole command line to a process of version 2cf1d87 that has the home open, and lends it this terminal. That
 * version does not answer the individual requests of current commands.
 */

import type { Socket } from 'node:net'
import { HomeError } from '../../library/helpers.js'
import { OutputError } from '../../platform/files/stdout.js'
import { isObject, openRpc, socketStreams } from '../../rpc/connection/rpc-connection.js'
import { processEndedError, rpcErrorOf } from '../../rpc/connection/rpc-errors.js'
import type { ProgramOptions } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { lendTerminal } from './lent-terminal.js'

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
  const connection = openRpc(socketStreams(socket), {
    lineBytesMax: Number.POSITIVE_INFINITY,
    errorOf: rpcErrorOf,
  })
  let isBegun = false
  connection.method('begun', () => {
    isBegun = true
  })
  const lent = lendTerminal(connection, terminal)
  const interrupt = () =>
    connection.notify('interrupt', { isUnheard: signal.reason instanceof OutputError })
  signal.addEventListener('abort', interrupt)
  try {
    const { facts } = lent
    const params = { words, version: legacyVersion, env: rookeryVariablesOf(env), terminal: facts }
    const response = connection.request('command', params)
    if (signal.aborted) interrupt()
    return exitCodeOf(await response)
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

function rookeryVariablesOf(env: ProgramOptions['env']) {
  return Object.fromEntries(Object.entries(env).filter(([name]) => name.startsWith('ROOKERY_')))
}

function exitCodeOf(result: unknown): ExitCode {
  const reported = isObject(result) ? result.exitCode : undefined
  return Object.values(exitCodes).find((one) => one === reported) ?? exitCodes.failed
}
