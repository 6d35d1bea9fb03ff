/** Tests the profile that imitates the public network, and the traffic counters of gateways. */
import t from 'tap'
import { validateAndFillDefaults } from '../../tools/localnet/checked-options.js'
import { until } from '../support/until.js'
import { nextPushed, numberedMessage } from './protocol-client.js'
import { startTestNetwork } from './test-network.js'

t.test('three links lose 1.5 % together, unless a loss is given', async (t) => {
  const { loss } = validateAndFillDefaults({ likePublic: true })
  t.equal((100 * (1 - (1 - loss) ** 3)).toFixed(1), '1.5')
  t.equal(validateAndFillDefaults({ likePublic: true, loss: 0 }).loss, 0)
  t.equal(validateAndFillDefaults({}).loss, 0)
})

t.test('a packet is delayed by the access links and by four links between nodes', async (t) => {
  const { join, send } = await startTestNetwork(t, { likePublic: true, loss: 0, meanDelayMs: 0 })
  const [alice, bob] = await Promise.all([join(0), join(1)])
  send(alice, bob, 1)
  const sentMs = performance.now()
  t.strictSame(await nextPushed(bob.connection, bob.keys), numberedMessage(1))
  // A busy machine can only add delay. Each link takes at least 70 % of its mean, and a timer may fire a little early.
  t.ok(performance.now() - sentMs >= 50 + 4 * 24 - 10)
})

t.test('a gateway counts connections and bytes, also of clients that have left', async (t) => {
  const { join, send, counts } = await startTestNetwork(t)
  const [alice, bob] = await Promise.all([join(0), join(1), join(1)])
  const before = counts(1).traffic
  t.equal(before?.connections, 2)
  send(alice, bob, 1)
  const { length } = await nextPushed(bob.connection, bob.keys)
  const after = counts(1).traffic
  t.equal(after?.receivedBytes, before?.receivedBytes)
  t.ok((after?.sentBytes ?? 0) - (before?.sentBytes ?? 0) > length)
  bob.connection.socket.terminate()
  await until(() => counts(1).clients?.connected === 1)
  t.strictSame(counts(1).traffic, after)
})
