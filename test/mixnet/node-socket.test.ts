import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import t, { type Test } from 'tap'
import { type WebSocket, WebSocketServer } from 'ws'
import { openNodeSocket } from '../../client/mixnet/node-socket.js'
import { until } from '../support/until.js'

const heartbeatMs = 200

/** Starts a server that answers pings for as long as `answering` returns true. */
async function startServer(t: Test, answering: (pings: number) => boolean) {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', autoPong: false })
  t.teardown(() => {
    for (const client of server.clients) client.terminate()
    server.close()
  })
  await once(server, 'listening')
  const seen = { pings: 0, closed: 0, texts: 0 }
  server.on('connection', (socket: WebSocket) => {
    socket.on('close', () => {
      seen.closed += 1
    })
    socket.on('message', () => {
      seen.texts += 1
    })
    socket.on('ping', () => {
      seen.pings += 1
      if (answering(seen.pings)) socket.pong()
    })
  })
  return { seen, url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}` }
}

/** Opens a socket with its heartbeat running, as it is after a login. */
function watched(url: string, everyMs: number) {
  const socket = openNodeSocket(url, everyMs)
  socket.watch?.()
  return socket
}

t.test('an idle socket stays open for as long as its gateway answers pings', async (t) => {
  const { seen, url } = await startServer(t, () => true)
  const socket = watched(url, heartbeatMs)
  await until(() => seen.pings >= 4)
  t.equal(seen.closed, 0)
  socket.close()
  await until(() => seen.closed === 1)
})

t.test('disconnects from a gateway that stops answering pings', async (t) => {
  const { seen, url } = await startServer(t, (pings) => pings <= 2)
  watched(url, heartbeatMs)
  await until(() => seen.closed === 1)
  t.ok(seen.pings >= 3, 'asked before it was given up')
})

t.test('stays connected to a gateway that has never answered a ping', async (t) => {
  const { seen, url } = await startServer(t, () => false)
  const socket = watched(url, heartbeatMs)
  await until(() => seen.pings >= 5)
  t.equal(seen.closed, 0)
  socket.close()
  await until(() => seen.closed === 1)
})

t.test('sends no ping before the login, and one immediately after it', async (t) => {
  const { seen, url } = await startServer(t, () => true)
  const socket = openNodeSocket(url, 600_000)
  await new Promise<void>((resolve) => {
    socket.onopen = () => resolve()
  })
  // Any earlier ping would reach the server before this frame.
  socket.send('the login')
  await until(() => seen.texts === 1)
  t.equal(seen.pings, 0)
  socket.watch?.()
  await until(() => seen.pings === 1)
  t.equal(seen.closed, 0)
  socket.close()
  await until(() => seen.closed === 1)
})
