/**
 * Unix sockets that only their owner can open, including the one in a home, through which other processes use the home
 * while it is open. On Windows, the path holds the pipe file of a named pipe.
 */
import { chmodSync, lstatSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { HomeError } from '../../library/helpers.js'
import {
  connectToNamedPipe,
  listenOnNamedPipe,
  readPipeFile,
} from '../../platform/system/named-pipe.js'
import { socketPathBytesMax, usesNamedPipes } from '../../platform/system/sockets.js'
import { UsageError } from '../failures.js'

const pathBytesMax = socketPathBytesMax()

/** Returns a message with advice if the path is too long for programs to connect to, and otherwise undefined. */
export function describeSocketPathProblem(path: string): string | undefined {
  const length = Buffer.byteLength(path)
  if (length <= pathBytesMax) return undefined
  return `The socket path ${path} is too long: ${length} bytes, the limit is ${pathBytesMax}. Choose a shorter one: rookery serve --socket PATH`
}

export function homeSocketPath(folder: string): string {
  return join(folder, 'socket')
}

export interface OpenSocket {
  readonly path: string
  /**
   * Stops accepting connections and removes the socket. Existing connections stay open until their owners close them.
   */
  close(): void
}

/**
 * Listens at a path. A stale socket that a dead process left behind is replaced.
 * @throws HomeError `exists` if the path is not a socket or another process listens there; UsageError if the socket's
 *   name is too long
 */
export async function listenAtSocketPath(
  requestedPath: string,
  onConnection: (socket: Socket) => void,
): Promise<OpenSocket> {
  const path = resolve(requestedPath)
  await removeStaleSocket(path)
  const listen = usesNamedPipes() ? listenOnNamedPipe : listenOnUnixSocket
  const stop = await listen(path, onConnection)
  let isOpen = true
  return {
    path,
    close() {
      if (isOpen) stop()
      isOpen = false
    },
  }
}

/** Returns a function that stops listening and removes the socket. */
async function listenOnUnixSocket(
  path: string,
  onConnection: (socket: Socket) => void,
): Promise<() => void> {
  const server = createServer({ allowHalfOpen: true }, onConnection)
  await withShortPath(path, (short) => {
    // Set the umask while binding, so that other users can never open the socket, not even briefly.
    const before = process.umask(0o177)
    const listening = new Promise<void>((done, fail) => {
      server.once('error', fail)
      server.listen(short, done)
    })
    process.umask(before)
    return listening
  })
  chmodSync(path, 0o600)
  return () => {
    server.close()
    rmSync(path, { force: true })
  }
}

/** Connects to a socket. Returns undefined if no process listens there. */
export async function connectIfListening(path: string): Promise<Socket | undefined> {
  if (usesNamedPipes()) return connectToNamedPipe(path).catch(() => undefined)
  if (lstatSync(path, { throwIfNoEntry: false })?.isSocket() !== true) return undefined
  return withShortPath(
    path,
    (short) =>
      new Promise<Socket | undefined>((done) => {
        const socket = connect(short)
        const fail = () => done(undefined)
        socket.once('error', fail)
        socket.once('connect', () => {
          socket.off('error', fail)
          done(socket)
        })
      }),
  )
}

async function removeStaleSocket(path: string): Promise<void> {
  const found = lstatSync(path, { throwIfNoEntry: false })
  if (found === undefined) return
  const isSocket = usesNamedPipes() ? readPipeFile(path) !== undefined : found.isSocket()
  if (!isSocket)
    throw new HomeError(
      'exists',
      `${path} exists, but is not a socket. Remove it, or move it away.`,
    )
  const other = await connectIfListening(path)
  if (other !== undefined) {
    other.destroy()
    throw new HomeError('exists', `Another process already listens on ${path}.`)
  }
  rmSync(path, { force: true })
}

/**
 * Calls `use` with a path that fits into a socket address. A longer path is reached through a symbolic link in a
 * temporary folder, which is removed afterwards.
 */
async function withShortPath<T>(path: string, use: (short: string) => Promise<T>): Promise<T> {
  if (Buffer.byteLength(path) <= pathBytesMax) return use(path)
  const folder = mkdtempSync(join(tmpdir(), 'rookery-'))
  try {
    const link = join(folder, 'home')
    symlinkSync(dirname(path), link)
    const short = join(link, basename(path))
    if (Buffer.byteLength(short) > pathBytesMax) {
      throw new UsageError(`The name of the socket is too long: ${truncateMiddle(basename(path))}`)
    }
    return await use(short)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
