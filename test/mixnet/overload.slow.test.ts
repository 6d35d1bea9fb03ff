/** Tests that real clients recover after they and their mixnet, all in this process, were short of processor time. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import t from 'tap'
import { startNetwork } from './transports.js'

const program = fileURLToPath(new URL('../../tools/cluster/main.js', import.meta.url))
const overload = (seconds: string) =>
  promisify(execFile)(process.execPath, [
    program,
    'mixnet-fault',
    'overload',
    `${process.pid}`,
    seconds,
  ])
const skip = process.platform === 'win32'

t.test('three pictures get through an overload without a jam', { skip }, async (t) => {
  const { network, open } = await startNetwork(t, { gateways: 1 })
  const users = await Promise.all([1, 2, 3].map(() => open({ mayMove: true })))
  let resumptions = 0
  process.on('SIGCONT', () => resumptions++)
  await Promise.all([
    overload('20'),
    ...users.map(({ carrier }) => carrier.send(carrier.address, new Uint8Array(150 * 1_600), 0)),
  ])
  t.ok(resumptions > 1, 'this process was suspended repeatedly')
  for (const { inbox, hears } of users) {
    await inbox.frame(() => true, 'the picture')
    await hears('a text after the overload')
  }
  const { traffic } = network
    .counters()
    .nodes.find(({ identity }) => identity === network.gateways[0].identity)
  const packets = Math.floor(traffic.receivedBytes / 2_450)
  t.ok(packets >= 450 && packets < 1_350, `${packets} packets for 450`)
})

t.test('an overload needs a duration', { skip }, async (t) => {
  for (const seconds of ['0', 'long']) await t.rejects(overload(seconds), /must be above 0/)
})
