/** Tests on a simulated clock how a client detects a dead socket or a useless gateway, and how often it reacts. */
import { base58 } from '@scure/base'
import t, { type Test } from 'tap'
import { GatewayWebSocket } from '../../client/mixnet/gateway-websocket.js'
import { ForwardingWatch } from '../../client/mixnet/stream/forwarding-watch.js'
import { superviseLink } from '../../client/mixnet/stream/link-supervisor.js'
import { mockAsyncTime, mockTime } from './mock-time.js'

const ignore = () => {}

/** Connects to a fake gateway that answers logins and checks, and no packets. */
async function connect(t: Test, silenceMs: number) {
  const pass = mockAsyncTime(t, 250)
  const gateway = {
    connections: 0,
    isDown: false,
    isMute: false,
    dropsAfterLogin: false,
    say: (_: object) => {},
  }
  const links: boolean[] = []
  const openSocket = () => {
    gateway.connections += 1
    gateway.say = (text) => opened.onmessage?.({ data: JSON.stringify(text) })
    const answer = (type: string) => {
      gateway.say(type === 'authenticateV2' ? { type: 'authenticate', status: true } : { type })
      if (gateway.dropsAfterLogin) opened.onclose({})
    }
    const opened = {
      readyState: 1,
      close: ignore,
      send: (text: string) => gateway.isMute || queueMicrotask(() => answer(JSON.parse(text).type)),
    }
    queueMicrotask(() => (gateway.isDown ? opened.onclose({}) : opened.onopen()))
    return opened
  }
  const key = new Uint8Array(32).fill(1)
  const hooks = {
    gatewayUrl: () => '',
    openSocket,
    loadKeys: async () => ({ identitySeed: key, gateway: base58.encode(key), gatewayKey: key }),
    onLink: ({ isUp }) => links.push(isUp),
    onReceived: ignore,
  }
  const socket = new GatewayWebSocket('', hooks, silenceMs)
  socket.addEventListener('open', () => socket.send('{"type":"authenticateV2"}'))
  await pass(2_000)
  return { pass, gateway, socket, links }
}

t.test(
  'an unanswered packet ends the connection after 4 s, and the next one after 8 s',
  async (t) => {
    const { pass, socket, links } = await connect(t, 4_000)
    for (const ms of [4_000, 8_000]) {
      let isSettled = false
      socket.recordPacketAwaitingAnswer(() => {
        isSettled = true
      })
      await pass(ms - 250)
      t.strictSame([links, isSettled], [[], false])
      await pass(1_000)
      t.strictSame([links.splice(0), isSettled], [[false, true], true])
    }
  },
)

t.test('a slow line that keeps answering stays connected', async (t) => {
  const { pass, gateway, socket, links } = await connect(t, 4_000)
  for (let i = 0; i < 10; i++) socket.recordPacketAwaitingAnswer(ignore)
  for (let i = 0; i < 10; i++) {
    await pass(3_000)
    gateway.say({ type: 'send', remaining_bandwidth: 1e9 })
  }
  await pass(60_000)
  t.strictSame(links, [])
})

t.test('a check finds a dead socket in 4 s, and skips the wait for a reconnection', async (t) => {
  const { pass, gateway, socket, links } = await connect(t, 30_000)
  socket.check()
  await pass(60_000)
  t.strictSame(links, [], 'a live connection stays')
  Object.assign(gateway, { isMute: true, isDown: true })
  socket.check()
  await pass(4_000)
  t.strictSame(links, [false])
  await pass(60_000)
  Object.assign(gateway, { isMute: false, isDown: false })
  socket.check()
  await pass(0)
  t.strictSame(links.splice(0), [false, true])
  gateway.isMute = true
  socket.check()
  await pass(4_000)
  t.strictSame(links, [false], 'the next check is as quick')
})

t.test('reconnections back off when the gateway drops each one after the login', async (t) => {
  const { pass, gateway, socket } = await connect(t, 4_000)
  gateway.dropsAfterLogin = true
  socket.check()
  await pass(120_000)
  t.ok(gateway.connections > 8 && gateway.connections < 26, `${gateway.connections} connections`)
})

function startWatch(t: Test) {
  const pass = mockTime(t, 500)
  const state = { probes: 0, doProbesReturn: false, queueMs: 0, verdicts: [] as boolean[] }
  const leave = () => {
    watch.recordPacketSent()
    watch.recordProbeSent()
    if (state.doProbesReturn) watch.recordAck()
  }
  const watch = new ForwardingWatch({
    ackTimeoutMs: 1_635,
    sendProbe() {
      state.probes += 1
      if (state.queueMs > 0) setTimeout(leave, state.queueMs)
      else leave()
    },
    stopProbing: ignore,
    onVerdict: (isForwarding) => state.verdicts.push(isForwarding),
  })
  return { pass, state, watch }
}

t.test(
  'four lost probes show that a gateway forwards nothing, and one ack shows its recovery',
  async (t) => {
    const { pass, state, watch } = startWatch(t)
    watch.recordPacketSent()
    pass(21_500)
    t.strictSame([state.probes, state.verdicts], [4, []])
    pass(500)
    t.strictSame(state.verdicts, [false])
    pass(600_000)
    t.equal(state.probes, 36, 'the probes become rarer')
    watch.setLinkUp(false)
    state.doProbesReturn = true
    watch.setLinkUp(true)
    pass(500)
    t.equal(state.verdicts.at(-1), true, 'they continue on a new connection')
  },
)

t.test(
  'neither a dead recipient, a queued probe nor a lost connection counts against a gateway',
  async (t) => {
    const { pass, state, watch } = startWatch(t)
    Object.assign(state, { doProbesReturn: true, queueMs: 40_000 })
    watch.recordPacketSent()
    pass(120_000)
    watch.recordPacketSent()
    watch.setLinkUp(false)
    pass(120_000)
    t.strictSame([state.probes, state.verdicts], [1, []])
  },
)

t.test('a gateway fails if three connections in a row end without an ack', async (t) => {
  const { state, watch } = startWatch(t)
  for (const verdicts of [[], [], [false]]) {
    watch.setLinkUp(true)
    watch.recordPacketSent()
    watch.setLinkUp(false)
    t.strictSame(state.verdicts, verdicts)
  }
})

function supervise(keys: string[], start: object, deps: object) {
  const gateways = () => keys.map((identity) => ({ identity, performance: 1 }))
  const directory = {
    gateways,
    refresh: async () => {},
    refreshDuringOutage: ignore,
    refreshIfOutdated: ignore,
  }
  return superviseLink(start, { directory, gateway: 'own', ...deps })
}

t.test('a client whose own network has just come back keeps its gateway', async (t) => {
  const pass = mockAsyncTime(t, 1_000)
  const told: unknown[] = []
  const { onLink, onForwarding } = supervise(
    ['own', 'other'],
    { wish: { mayMove: true }, moves: [] },
    {
      tell: ({ kind, isUp }) => told.push(isUp ?? kind),
      reconnectNow: () => setTimeout(() => onLink({ isUp: true }), 2_000),
    },
  )
  onLink({ isUp: false })
  onForwarding(true)
  t.strictSame(told.splice(0), [false, false], 'an ack before the login does not bring the link up')
  await pass(120_000)
  t.strictSame(told, [true])
})

t.test('moves become rarer while no gateway works', async (t) => {
  const pass = mockAsyncTime(t, 10_000)
  const minutesOfMoves = async (keys: string[], mayMove: boolean) => {
    const moves: { gateway: string; atMs: number }[] = []
    const tell = ({ kind }) => {
      if (kind !== 'gateway-gone') return
      moves.push({ gateway: 'own', atMs: Date.now() })
      start()
    }
    const start = () => supervise(keys, { wish: { mayMove }, moves }, { tell }).onForwarding(false)
    start()
    await pass(2 * 3_600_000)
    return moves.map(({ atMs }) => Math.floor(atMs / 60_000))
  }
  t.strictSame(await minutesOfMoves(['own', 'other'], true), [0, 1, 5, 21, 81])
  t.strictSame(await minutesOfMoves(['own'], true), [], 'there is no other gateway')
  t.strictSame(await minutesOfMoves(['own', 'other'], false), [], 'the address is published')
})
