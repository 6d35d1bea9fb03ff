/** Runs `rookery` commands in this process, with their own data directory and the in-memory mixnet. */

import { join } from 'node:path'
import type { ProgramOptions } from '../../client/cli/command-context.js'
import type { ExitCode } from '../../client/cli/exit-codes.js'
import { runToExitCode } from '../../client/cli/run-to-exit-code.js'
import { untilAborted } from '../../client/cli/waiting.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { decodeRequest, type RequestBody } from '../../proto/requests/requests.js'
import { inviteToOnly } from '../node/support/node.js'
import { createCheapHome } from '../support/cheap-home.js'
import type { fourMembers } from './four-members.js'
import { temporaryFolder } from './local-federation.js'

type Place = Awaited<ReturnType<typeof fourMembers>>

type Stdin = string | ((stdout: string) => string)

export interface CommandResult {
  readonly exitCode: ExitCode
  readonly stdout: string
  readonly stderr: string
  /** The requests that were sent to nodes while the command ran. */
  readonly asked: readonly RequestBody[]
}

export interface Commands {
  run(...words: readonly string[]): Promise<CommandResult>
  /** Runs a command with the given text on stdin, or with a reply to its output. */
  pipe(stdin: Stdin, ...words: readonly string[]): Promise<CommandResult>
  /**
   * Starts a long-running command.
   * @returns A function that stops the command, as soon as the command is online.
   */
  stay(...words: readonly string[]): Promise<() => Promise<CommandResult>>
  /** Drops all further requests from this data directory for which `isLost` returns true. */
  losing(isLost: (body: RequestBody) => boolean): void
}

/** @param name The user of the data directory. The name is not registered yet. */
export function commandsOf(
  t: { teardown(run: () => unknown): void },
  place: Place,
  name: string,
): Commands {
  const folder = temporaryFolder(`rookery-${name}-`)
  const created = createCheapHome(join(folder.path, 'home'), name, {
    invite: inviteToOnly(place.at(0)),
  })
  t.teardown(() => created.finally(folder.remove))
  let isLost = (_: RequestBody) => false

  function start(words: readonly string[], onOutput: (text: string) => void, stdin: Stdin = '') {
    const stop = new AbortController()
    const asked: RequestBody[] = []
    const openCarrier = async (events: TransportEvents) => {
      const carrier = await place.network.open(events)
      const send = carrier.send.bind(carrier)
      return Object.assign(carrier, {
        async send(address: string, bytes: Uint8Array, replySurbs: number) {
          const { body } = decodeRequest(bytes)
          asked.push(body)
          if (!isLost(body)) await send(address, bytes, replySurbs)
        },
      })
    }
    let stdout = ''
    let stderr = ''
    const options: ProgramOptions = {
      env: { ROOKERY_HOME: join(folder.path, 'home'), ROOKERY_RECEIPT_DELAY: '0' },
      version: 'test',
      signal: stop.signal,
      ways: { openCarrier, openSeparateCarrier: openCarrier },
      terminal: {
        folder: folder.path,
        screen: undefined,
        readAll: async () => (typeof stdin === 'string' ? stdin : stdin(stdout)),
        passphrase: async () => name,
        written: async () => {},
        write: (text) => {
          stdout += text
          onOutput(stdout)
        },
        feedback: {
          isTTY: false,
          write(text) {
            stderr += text
            onOutput(stderr)
          },
        },
      },
    }
    const ending = created.then(() => runToExitCode(words, options))
    const ended = ending.then((exitCode) => ({ exitCode, stdout, stderr, asked }))
    return { stop, ended }
  }

  return {
    run: (...words) => start(words, () => {}).ended,
    pipe: (stdin, ...words) => start(words, () => {}, stdin).ended,
    async stay(...words) {
      const online = new AbortController()
      const { stop, ended } = start(words, (text) => {
        if (/^(Online|Ready)\./m.test(text)) online.abort()
      })
      const early = await Promise.race([ended, untilAborted(online.signal)])
      if (early) throw new Error(`It did not stay: ${early.stderr}`)
      return () => {
        stop.abort()
        return ended
      }
    },
    losing(lost) {
      isLost = lost
    },
  }
}
