/** Tests how many packets the overlay sends per message, and how soon it dials. */
import { Socket } from 'node:net'
import { mock } from 'node:test'
import t from 'tap'
import type { PeerMessage } from '../../cluster/messages.js'
import { Dialer } from '../../cluster/overlay/dialer.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { until } from '../support/until.js'
import { type CleanUp, idOf, knownAs, openNode } from './overlay-rig.js'
import { federation } from './peer-samples.js'

const { federationId } = federation

/** Opens two connected nodes that treat each other as members. */
async function openPair(t: CleanUp, label: string) {
  const isMember = () => true
  const receiver = await openNode(t, federationId, `${label} hears`, { isMember })
  const known = () => [knownAs(receiver)]
  const sender = await openNode(t, federationId, `${label} speaks`, { isMember, known })
  await until(() => sender.connected.length === 1 && receiver.connected.length === 1)
  return { receiver, sender }
}

const question = (byte: number): PeerMessage => ({
  kind: 'want-certificate',
  slot: new Uint8Array(32).fill(byte),
})

t.test('a message takes one packet, triggers no reply and allocates no error object', async (t) => {
  const { receiver, sender } = await openPair(t, 'packets')
  sender.overlay.send(receiver.id, question(0))
  await until(() => receiver.received.length === 1)
  const write = mock.method(Socket.prototype, 'write')
  const made = mock.method(globalThis, 'RangeError')
  t.teardown(() => mock.restoreAll())
  const count = 40
  for (let i = 1; i <= count; i++) {
    sender.overlay.send(receiver.id, question(i))
    await until(() => receiver.received.length === 1 + i)
  }
  const packets = write.mock.callCount()
  // Allows for the occasional liveness ping of libp2p.
  t.ok(packets >= count && packets < 1.5 * count, `${packets} for ${count} messages`)
  t.equal(made.mock.callCount(), 0)
})

t.test('flow-control windows are replenished during a large transfer', async (t) => {
  const { receiver, sender } = await openPair(t, 'windows')
  const certificate = { bytes: new Uint8Array(10_000), storedAtMs: 1 }
  const page: PeerMessage = { kind: 'certificates', certificates: Array(20).fill(certificate) }
  // The total spans many windows (at most 4 MiB each) but stays below the limit of the send queue.
  const count = 75
  for (let i = 0; i < count; i++) sender.overlay.send(receiver.id, page)
  await until(() => receiver.received.length === count)
  t.equal(sender.overlay.stats().peers[0]?.messagesDropped, 0)
})

t.test('a node waits to be dialled only if other nodes can dial it', async (t) => {
  mock.timers.enable({ apis: ['setTimeout'] })
  t.teardown(() => mock.timers.reset())
  const keys = [idOf('one'), idOf('other')].sort()
  const [lower = '', higher = ''] = keys
  for (const { self, node, isDialled, isAtOnce } of [
    { self: higher, node: lower, isDialled: true, isAtOnce: false },
    { self: higher, node: lower, isDialled: false, isAtOnce: true },
    { self: lower, node: higher, isDialled: true, isAtOnce: true },
  ]) {
    let dials = 0
    const dialer = new Dialer({
      self,
      isDialled,
      isConnected: () => dials > 0,
      isBlockedOrBanned: () => false,
      known: () => [{ nodeKey: hexToBytes(node), multiaddrs: ['/ip4/127.0.0.1/tcp/1'] }],
      async dial() {
        dials += 1
      },
      random: () => 0.5,
      log: { debug: () => undefined, info: () => undefined, warn: () => undefined },
    })
    dialer.refreshTargets()
    mock.timers.tick(1)
    t.equal(dials, isAtOnce ? 1 : 0)
    mock.timers.tick(1_000)
    t.equal(dials, 1)
    dialer.close()
  }
})
