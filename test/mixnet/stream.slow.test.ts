/**
 * Tests the paced stream with the real SDK, as a gateway and a receiver see it. The stream relies on internals of the
 * SDK, which these tests pin.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { base58 } from '@scure/base'
import t, { type Test } from 'tap'
import { openCarrier, openSeparateCarrier } from '../../client/mixnet/open-carrier.js'
import { TrafficControl } from '../../client/mixnet/traffic-modes.js'
import type { ClientTransport } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { subscribeToGatewayEvents } from '../../tools/localnet/gateway/gateway-events.js'
import { toFrameObservation } from '../../tools/observe/curious-gateway.js'
import { type FrameObservation, isCurvePoint } from '../../tools/observe/gateway-features.js'
import { expectTransportError } from './conformance.js'
import { answerEchoes } from './echo-peer.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { startNetwork } from './transports.js'

/**
 * Opens a transport with the public defaults, and a peer that replies with the number of the sender tag and an echo.
 */
async function start(t: Test) {
  const { network, open } = await startNetwork(t)
  const { carrier: peer } = await open({}, new Inbox(answerEchoes(() => peer)))
  const events: { client: string; sighting: FrameObservation }[] = []
  t.teardown(
    subscribeToGatewayEvents((event) =>
      events.push({ client: event.client, sighting: toFrameObservation(event) }),
    ),
  )
  const configuration = { kind: 'nym', apiUrl: network.apiUrl, mayMove: true } as const
  const control = new TrafficControl('balanced')
  const inbox = new Inbox()
  const carrier = await openCarrier(configuration, inbox, undefined, control)
  t.teardown(() => carrier.close())
  const own = bytesToHex(base58.decode(carrier.address.split('.')[0] ?? ''))
  const seen = (kind: FrameObservation['kind']) =>
    events
      .filter(({ client, sighting }) => client === own && sighting.kind === kind)
      .map(({ sighting }) => sighting)
  const openLane = async () => {
    const inbox = new Inbox()
    return { inbox, carrier: await openSeparateCarrier(configuration)(inbox, carrier.address) }
  }
  /** Sends a request, and returns the number of the sender tag that the peer saw. */
  const ask = async (asker: { carrier: ClientTransport; inbox: Inbox }, text: string) => {
    await asker.carrier.send(peer.address, utf8(text), 3)
    return (await asker.inbox.frame(({ bytes }) => sameBytes(bytes.subarray(1), utf8(text)), text))
      .bytes[0]
  }
  return { network, peer, control, main: { carrier, inbox }, seen, openLane, ask }
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await pause(50)
}

t.test('lanes share one connection and one stream, and each has its own sender tag', async (t) => {
  const { peer, control, main, seen, openLane, ask } = await start(t)
  const logins = seen('login').length
  const lanes = await Promise.all([openLane(), openLane(), openLane()])
  const all = [main, ...lanes]
  const tags = await Promise.all(all.map((one, i) => ask(one, `first ${i}`)))
  t.equal(new Set(tags).size, 4)
  t.strictSame(await Promise.all(all.map((one, i) => ask(one, `second ${i}`))), tags)
  await peer.send(main.carrier.address, utf8('direct'), 0)
  await main.inbox.frame(
    ({ bytes }) => sameBytes(bytes, utf8('direct')),
    'a message to the address',
  )

  control.setMode('maximum')
  await until(() => seen('message').length >= 500)
  t.strictSame(
    all.map(({ inbox }) => inbox.frames.length),
    [3, 2, 2, 2],
    'no dummy and no foreign answer reaches a lane',
  )
  t.equal(seen('login').length, logins)
  for (const kind of ['sent', 'ack', 'message'] as const) {
    t.equal(
      new Set(seen(kind).map(({ form }) => form)).size,
      1,
      `${kind}: one size and one Sphinx version`,
    )
  }
  const replies = seen('message').filter(({ head }) => !isCurvePoint(head)).length
  t.ok(replies > 100, `dummies come back as replies too: ${replies} of 500 are plainly so`)

  await t.test('without dummies only real packets leave, and each of them once', async (t) => {
    control.setMode('balanced')
    control.setHidden(true)
    await ask(main, 'after the last dummy')
    const before = seen('sent').length
    await ask(lanes[0], 'hidden')
    await pause(1_000)
    t.equal(seen('sent').length - before, 1)
  })
  await t.test(
    'lanes close with the transport, which has counted the bytes sent and received',
    async (t) => {
      await main.carrier.close()
      await expectTransportError(lanes[1].carrier.send(peer.address, utf8('late'), 1), 'closed')
      const sentBytes = seen('sent').reduce((sum, { form }) => sum + Number(form), 0)
      t.equal(control.bytes.sentBytes, sentBytes)
      t.ok(control.bytes.receivedBytes > 500 * 1_643)
    },
  )
})

t.test('a long message is delivered, and one queued behind it can be withdrawn', async (t) => {
  const { peer, openLane, ask } = await start(t)
  const lane = await openLane()
  const withdrawal = new AbortController()
  const long = lane.carrier.send(peer.address, new Uint8Array(150_000), 3, { isBulk: true })
  const withdrawn = lane.carrier.send(peer.address, utf8('withdrawn'), 3, {
    signal: withdrawal.signal,
  })
  withdrawal.abort()
  await expectTransportError(withdrawn, 'closed')
  await long
  await lane.inbox.frame(() => true, 'the answer to the long message')
  await ask(lane, 'last')
  t.strictSame(
    lane.inbox.frames.map(({ bytes }) => bytes.length),
    [33, 5],
  )
})

t.test(
  'lanes and dummies continue after the gateway forgets the client, and after a worker restart',
  async (t) => {
    const { network, main, seen, openLane, ask } = await start(t)
    const earlier = await openLane()
    const tag = await ask(earlier, 'before')
    await network.faults.forgetClients(0)
    await earlier.inbox.state('reconnecting')
    t.equal(await ask(earlier, 'with the former key'), tag)
    await ask(await openLane(), 'with the new key')
    main.carrier.renew()
    t.not(await ask(earlier, 'in a new thread'), tag)
    const received = seen('message').length
    await until(() => seen('message').length > received + 10)
    t.strictSame(main.inbox.frames, [])
  },
)

t.test('a receiver gets reply blocks only up to its credit', async (t) => {
  const { open } = await startNetwork(t)
  const receiver = await open()
  const user = await open({ mayMove: true })
  const ask = async (text: string) => {
    await user.carrier.send(receiver.carrier.address, utf8(text), 3)
    return (await receiver.inbox.frame(({ bytes }) => sameBytes(bytes, utf8(text)), text)).senderTag
  }
  const senderTag = await ask('first')
  // Each of these replies needs 100 blocks. The credit is 200, and 30 for the message.
  for (let i = 0; i < 6; i++) await receiver.carrier.reply(senderTag, new Uint8Array(160_000))
  await user.inbox.until(() => user.inbox.frames.length > 0, 'the first reply')
  await pause(4_000)
  t.ok(user.inbox.frames.length <= 2, `${user.inbox.frames.length} of 6 replies have come`)
})

t.test('a send that waits for a slot fails if the gateway stays down', async (t) => {
  const { network, open } = await startNetwork(t)
  const { carrier } = await open({ trafficMode: 'balanced', waitMsMax: 300 })
  const refused = expectTransportError(
    carrier.send(carrier.address, new Uint8Array(500_000), 0),
    'disconnected',
  )
  await network.stopGateway(0)
  t.match((await refused).message, /out of reach for 300 ms; the message has not left/)
})
