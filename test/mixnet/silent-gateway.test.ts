/** Tests the client's websocket against a gateway that accepts connections and never responds, on a mocked clock. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { mock } from 'node:test'
import { base58 } from '@scure/base'
import t, { type Test } from 'tap'
import { type WebSocket, WebSocketServer } from 'ws'
import { GatewayWebSocket } from '../../client/mixnet/gateway-websocket.js'
import { openNodeSocket } from '../../client/mixnet/node-socket.js'

/**
 * How the gateway treats a connection. `mute` never completes the upgrade. `deaf` completes it and then reads nothing,
 * not even the close.
 */
type Mood = 'well' | 'mute' | 'deaf'

/**
 * Starts a gateway that treats each connection according to the next entry of `moods`. The last entry applies to all
 * further connections.
 */
async function startGateway(t: Test, moods: readonly Mood[]) {
  const server = createServer()
  const websockets = new WebSocketServer({ noServer: true })
  const seen = { connections: 0, logins: 0 }
  let current: WebSocket | undefined
  server.on('upgrade', (request, socket, head) => {
    const mood = moods[Math.min(seen.connections, moods.length - 1)]
    seen.connections += 1
    socket.on('error', () => undefined)
    t.teardown(() => socket.destroy())
    if (mood === 'mute') return
    websockets.handleUpgrade(request, socket, head, (websocket) => {
      current = websocket
      websocket.on('message', () => {
        seen.logins += 1
        if (mood === 'deaf') websocket.pause()
        else websocket.send(JSON.stringify({ type: 'authenticate', status: true }))
      })
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { seen, url, cutOff: () => current?.terminate() }
}

/** Waits for a condition in real time, because socket I/O does not follow the mocked clock. */
async function until(holds: () => boolean, what: string): Promise<void> {
  const endMs = performance.now() + 20_000
  while (!holds()) {
    if (performance.now() > endMs) throw new Error(`waited in vain: ${what}`)
    await new Promise(setImmediate)
  }
}

t.test('a gateway that does not respond is retried after 10 s', async (t) => {
  const { seen, url, cutOff } = await startGateway(t, ['well', 'mute', 'deaf', 'well'])
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: 1_795_228_800_000 })
  t.teardown(() => mock.timers.reset())
  const links: boolean[] = []
  const socket = new GatewayWebSocket(url, {
    gatewayUrl: () => url,
    openSocket: (target) => openNodeSocket(target),
    loadKeys: async () => ({
      identitySeed: new Uint8Array(32).fill(1),
      gateway: base58.encode(new Uint8Array(32).fill(2)),
      gatewayKey: new Uint8Array(32).fill(3),
    }),
    saveGatewayKey: async () => undefined,
    onLink: ({ isUp }) => links.push(isUp),
    onSilence: () => undefined,
    onRefusal: () => undefined,
    onUseless: () => undefined,
    onPacket: () => undefined,
    onPush: () => undefined,
    onReceived: () => undefined,
  })
  t.teardown(() => socket.close())
  let isIn = false
  socket.addEventListener('open', () => socket.send('the login'))
  socket.addEventListener('message', () => {
    isIn = true
  })
  await until(() => isIn, 'the first login')
  cutOff()
  await until(() => links.length === 1, 'the link goes down')
  mock.timers.tick(1_000)

  await until(() => seen.connections === 2, 'a connection that is never taken')
  mock.timers.tick(9_000)
  t.equal(seen.connections, 2, 'the gateway is given its time')
  // Advance by the rest of the 10 s, and by the pause before the next connection.
  mock.timers.tick(1_000)
  mock.timers.tick(1_000)
  await until(() => seen.logins === 2, 'a login that is not answered')
  t.equal(seen.connections, 3)
  mock.timers.tick(9_000)
  t.strictSame(links, [false])
  mock.timers.tick(1_000)
  mock.timers.tick(1_000)
  await until(() => links.length === 2, 'the link is up again')
  t.strictSame(links, [false, true])
  t.equal(seen.connections, 4)
})
