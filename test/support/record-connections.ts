/**
 * Preloaded with `--import`, this appends the host and port of each TCP connection of a thread to the file that
 * ROOKERY_TEST_CONNECTIONS names. It refuses every host but 127.0.0.1, so that a failing test sends nothing either.
 */
import { appendFileSync } from 'node:fs'
import { Socket } from 'node:net'
import process from 'node:process'

const file = process.env.ROOKERY_TEST_CONNECTIONS ?? ''
const { connect } = Socket.prototype

Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
  // `net.connect` passes its arguments as one array.
  const [first, second] = args.flat()
  const options = typeof first === 'number' ? { port: first, host: second } : first
  const { host = 'localhost', port } = options as { host?: string; port?: number }
  if (port !== undefined) {
    appendFileSync(file, `${JSON.stringify({ pid: process.pid, host, port: Number(port) })}\n`)
    if (host !== '127.0.0.1') throw new Error(`Tests must not connect to ${host}.`)
  }
  return Reflect.apply(connect, this, args)
}
