/** Unix sockets for the owner only, and the one in a home by which other processes use it while it is open. */
import { chmodSync, lstatSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { brief } from '../../../proto/basics/brief.js'
import { HomeError } from '../../library/helpers.js'
import { UsageError } from '../failures.js'

/** The room for a path in a socket's address, without its closing zero: Linux, and everything else. */
const pathBytesMax = process.platform === 'linux' ? 107 : 103

/** Why programs cannot connect to a socket by its path, and what helps; undefined: they can. */
export function unreachableSocket(path: string): string | undefined {
  const length = Buffer.byteLength(path)
  if (length <= pathBytesMax) return undefined
  return `The socket path ${path} is too long: ${length} bytes, the limit is ${pathBytesMax}. Choose a shorter one: rookery serve --socket PATH`
}

export function homeSocketPath(folder: string): string {
  return join(folder, 'socket')
}

export interface OpenSocket {
  readonly path: string
  /** Takes no more connections; those that are there are their owners' business. */
  close(): void
}

/**
 * Listens at a path, as nobody else does: a socket that a dead process has left is replaced.
 * @throws HomeError `exists`: something else is there, or a process that listens; UsageError: its name is too long
 */
export async function openSocket(
  asked: string,
  onConnection: (socket: Socket) => void,
): Promise<OpenSocket> {
  const path = resolve(asked)
  await expectFree(path)
  const server = createServer({ allowHalfOpen: true }, onConnection)
  await withShortPath(path, (short) => {
    // Never open to others, not even for a moment.
    const before = process.umask(0o177)
    const listening = new Promise<void>((done, fail) => {
      server.once('error', fail)
      server.listen(short, done)
    })
    process.umask(before)
    return listening
  })
  chmodSync(path, 0o600)
  let isOpen = true
  return {
    path,
    close() {
      if (!isOpen) return
      isOpen = false
      server.close()
      rmSync(path, { force: true })
    },
  }
}

/** @returns undefined: nobody listens there */
export async function connectSocket(path: string): Promise<Socket | undefined> {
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

async function expectFree(path: string): Promise<void> {
  const found = lstatSync(path, { throwIfNoEntry: false })
  if (found === undefined) return
  if (!found.isSocket()) throw new HomeError('exists', `${path} exists, but is not a socket.`)
  const other = await connectSocket(path)
  if (other !== undefined) {
    other.destroy()
    throw new HomeError('exists', `Another process already listens on ${path}.`)
  }
  rmSync(path, { force: true })
}

/** A longer path is gone by a link in a folder of our own, which lives as long as that takes. */
async function withShortPath<T>(path: string, use: (short: string) => Promise<T>): Promise<T> {
  if (Buffer.byteLength(path) <= pathBytesMax) return use(path)
  const folder = mkdtempSync(join(tmpdir(), 'rookery-'))
  try {
    const link = join(folder, 'home')
    symlinkSync(dirname(path), link)
    const short = join(link, basename(path))
    if (Buffer.byteLength(short) > pathBytesMax) {
      throw new UsageError(`The name of the socket is too long: ${brief(basename(path))}`)
    }
    return await use(short)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
