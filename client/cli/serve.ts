/** The `serve` command: runs a JSON-RPC server for programs in any language, until it is stopped. */

import type { Socket } from 'node:net'
import { resolve } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { HomeError, unlessAborted } from '../library/helpers.js'
import { defaultHome, type Home } from '../library/home.js'
import { expandedPath } from '../platform/files/folders.js'
import { hereOrThere } from '../rpc/connection/home-elsewhere.js'
import {
  homeSocketPath,
  type OpenSocket,
  openSocket,
  unreachableSocket,
} from '../rpc/connection/home-socket.js'
import { socketStreams } from '../rpc/connection/rpc-connection.js'
import { HomeElsewhere, UsageError } from '../rpc/failures.js'
import type { Sharing } from '../rpc/server/home-server.js'
import { ownName } from '../rpc/server/own-names.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withClient } from './open-home.js'
import type { Running } from './running.js'
import { shareHome } from './share-home.js'
import { ownStreams } from './terminal.js'
import { untilAborted } from './waiting.js'

export interface ServeOptions {
  readonly as: string | undefined
  /** The path of a socket to listen at in addition to the home's own. */
  readonly socket: string | undefined
  /** Whether to serve one program over stdin and stdout. */
  readonly stdio: boolean
}

export async function serve(running: Running, options: ServeOptions): Promise<ExitCode> {
  if (options.stdio && options.socket !== undefined) {
    throw new UsageError('Give --stdio or --socket, not both.')
  }
  if (options.stdio) {
    return serveHome(running, options).catch((error: unknown) => {
      if (!(error instanceof HomeElsewhere)) throw error
      // The process that has the home open also serves JSON-RPC, so relay stdin and stdout to its socket.
      return relay(running, error.socket)
    })
  }
  const socket = homeSocketPath(resolve(running.options.home ?? defaultHome()))
  return hereOrThere(
    running,
    () => serveHome(running, options),
    async ({ holder, process }) => {
      const advice = unreachableSocket(socket)
      const sentence = `${holder} (process ${process}) already serves this home at ${socket}${advice === undefined ? '' : `. ${advice}`}`
      throw new HomeError('locked', sentence)
    },
  )
}

function serveHome(running: Running, { as, socket, stdio }: ServeOptions): Promise<ExitCode> {
  const wanted = {
    keys: true,
    contacts: true,
    isStaying: true,
    expect: (home: Home) => activeNameOf(home, as),
  }
  return withClient(running, wanted, async (opened) => {
    const { home } = opened
    const activeName = await activeNameOf(home, as)
    const shared = await shareHome(running, { opened, activeName, holder: 'rookery serve' })
    const { terminal, signal, options, feedback } = running
    let other: OpenSocket | undefined
    try {
      if (socket !== undefined) {
        const answer = (one: Socket) => void shared.answer(socketStreams(one))
        other = await openSocket(resolve(terminal.folder, expandedPath(socket)), answer)
      }
      if (activeName !== undefined) {
        feedback.doing('Connecting to your home nodes')
        const rookery = await opened.activeName(activeName)
        await unlessAborted(rookery.login({ timeoutMs: options.timeoutMs }), signal)
        feedback.done()
      }
      if (stdio) await answerAtStdio(running, shared)
      else await answerAtSocket(running, other?.path ?? shared.socketPath, activeName)
      return exitCodes.ok
    } finally {
      other?.close()
      await shared.close()
    }
  })
}

/**
 * Returns the name to serve as, or undefined if the home has none yet. The `register` method can then claim one.
 * @throws UsageError if there are several names and `as` selects none
 */
async function activeNameOf(home: Home, as: string | undefined): Promise<string | undefined> {
  const hasNone = (await home.keys.list()).length === 0
  return hasNone && as === undefined ? undefined : ownName(home, as)
}

async function answerAtSocket(
  { print, signal, feedback }: Running,
  socket: string | undefined,
  name: string | undefined,
): Promise<void> {
  if (socket === undefined) {
    throw new UsageError('Could not create the socket. Choose another path with --socket.')
  }
  const advice = unreachableSocket(socket)
  if (advice !== undefined) feedback.show(`Warning: ${advice}`)
  print({ event: 'ready', name, socket }, [`Ready. Listening on ${socket}`])
  await untilAborted(signal)
}

/** Serves stdin and stdout until stdin ends and all requests are answered. */
async function answerAtStdio({ signal }: Running, shared: Sharing): Promise<void> {
  const connection = shared.answer(ownStreams())
  connection.notify('ready', {})
  await untilAborted(AbortSignal.any([signal, connection.signal]))
}

async function relay({ signal }: Running, socket: Socket): Promise<ExitCode> {
  const { input, output } = ownStreams()
  const stop = () => socket.destroy()
  output.write(`${JSON.stringify({ jsonrpc: '2.0', method: 'ready', params: {} })}\n`)
  signal.addEventListener('abort', stop)
  try {
    await Promise.all([pipeline(input, socket), pipeline(socket, output, { end: false })])
  } catch (cause) {
    if (!signal.aborted) {
      throw new HomeError('ended', 'The process that used this home has ended.', { cause })
    }
  } finally {
    signal.removeEventListener('abort', stop)
  }
  return exitCodes.ok
}
