/**
 * Runs commands on behalf of version 2cf1d87. That version makes no individual requests: it sends its whole command
 * line to the process that has the home open, and lends its terminal. The command then runs in this process, and
 * reaches the home through the socket like any other command.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { OutputError } from '../../platform/files/stdout.js'
import { isObject, type RpcConnection } from '../../rpc/connection/rpc-connection.js'
import { processEndedError } from '../../rpc/connection/rpc-errors.js'
import { UsageError } from '../../rpc/failures.js'
import type { ExtraService } from '../../rpc/server/home-server.js'
import type { CommandEnvironment, CommandRunner } from '../command-context.js'
import { legacyServerShutdownMsMax } from '../limits.js'
import { createRemoteTerminal } from './remote-terminal.js'

/** @param environment The environment for the commands, including the folder of the home. */
export function createLegacyCommandServer(
  runCommand: CommandRunner,
  environment: Pick<CommandEnvironment, 'version' | 'home' | 'ways'>,
): ExtraService {
  const shutdown = new AbortController()
  const commands = new Set<Promise<unknown>>()

  async function runCommandForRemoteCaller(
    connection: RpcConnection,
    params: unknown,
    stop: AbortSignal,
  ) {
    const { words, env, terminal } = isObject(params) ? params : {}
    if (!Array.isArray(words) || !isObject(env) || !isObject(terminal)) {
      throw new UsageError('A command has words, env, terminal and version.')
    }
    connection.notify('begun')
    const exitCode = await runCommand(words.map(String), {
      ...environment,
      env: Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)])),
      signal: AbortSignal.any([stop, shutdown.signal]),
      terminal: createRemoteTerminal(connection, terminal),
    })
    return { exitCode }
  }

  return {
    serve(connection) {
      const stop = new AbortController()
      connection.inputEnded.addEventListener('abort', () => stop.abort())
      connection.registerMethod('interrupt', (params) => {
        const isUnheard = isObject(params) && params.isUnheard === true
        stop.abort(isUnheard ? new OutputError() : undefined)
      })
      connection.registerMethod('command', (params) => {
        const command = runCommandForRemoteCaller(connection, params, stop.signal)
        commands.add(command)
        return command.finally(() => commands.delete(command))
      })
    },
    async close() {
      shutdown.abort(processEndedError())
      const ended = Promise.allSettled(commands)
      await Promise.race([ended, pause(legacyServerShutdownMsMax, undefined, { ref: false })])
    },
  }
}
