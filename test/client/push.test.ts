/** Tests where a client registers its push address: at a push relay that is not a home node of its name. */

import t from 'tap'
import { connect, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { systemClock } from '../../client/core/ports.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import {
  pushTargetOf,
  registerPushAddress,
  renewPushAddress,
  withdrawPushAddress,
} from '../../client/messaging/mail/push-address.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { inviteToOnly } from '../node/support/node.js'
import { foundTestNodeCluster } from '../node/support/nodes-in-process.js'
import { until } from '../support/until.js'
import { untilAllKnowEachOther } from './four-members.js'
import { fastRetransmission } from './rig.js'

const push = { contact: 'mailto:operator@example.org', services: ['http://127.0.0.1:1'] }
const address = 'http://127.0.0.1:1/send/phone'

t.test(
  'a push address is registered, renewed and withdrawn through anonymous Nym clients',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const { network, directories } = several
    const nodes = await Promise.all(
      directories.map((one, i) => several.start(one, i >= 2 ? { push } : {})),
    )
    await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
    await untilAllKnowEachOther(nodes)
    const [, plain, home, ringing] = nodes
    if (!plain || !home || !ringing) throw new Error('four nodes')
    let clients = 0
    const client = await connect({
      invite: inviteToOnly(plain),
      keys: createInMemoryKeys(),
      memory: createInMemoryStore(),
      signatures: nodeSignatures,
      patience: fastRetransmission,
      openCarrier: (events) => network.open(events),
      openSeparateCarrier(events) {
        clients += 1
        return network.open(events)
      },
    })
    t.teardown(() => client.close())
    await client.ping()
    const context = contextOf(client)
    const deadline = () => deadlineIn(systemClock, 30_000)
    const keys: Uint8Array[] = []
    const subscribe = async (key: Uint8Array) => {
      keys.push(key)
      return address
    }
    const left = await registerPushAddress(context, [home.nodeKey], subscribe, deadline())
    if (left === undefined) throw new Error('there is a node that rings')
    t.strictSame(
      [...left.node],
      [...ringing.nodeKey],
      'neither a home node nor one that rings nobody',
    )
    t.strictSame([...pushTargetOf(left).number].length, 32)
    t.equal(keys.length, 1, 'the browser is asked for one address')
    t.equal(ringing.status().rings.addresses, 1)
    t.equal(await renewPushAddress(context, left, deadline()), true)
    t.equal(ringing.status().rings.addresses, 1, 'the same one')
    const before = clients
    await withdrawPushAddress(context, left, deadline())
    t.equal(ringing.status().rings.addresses, 0)
    t.equal(clients, before + 1, 'each time by another client')

    const homes = [home.nodeKey, ringing.nodeKey]
    t.equal(await registerPushAddress(context, homes, subscribe, deadline()), undefined)
    t.equal(keys.length, 1, 'without a node the browser is not asked')
    await ringing.close()
    await several.start(directories[3] ?? '')
    t.equal(await renewPushAddress(context, left, deadline()), false, 'it rings no more')
  },
)

t.test('without a separate Nym client, no push address is registered', async (t) => {
  const several = foundTestNodeCluster(t, 3)
  const nodes = await Promise.all(several.directories.map((one) => several.start(one, { push })))
  const client = await connect({
    invite: nodes[0]?.invite ?? '',
    keys: createInMemoryKeys(),
    memory: createInMemoryStore(),
    signatures: nodeSignatures,
    patience: fastRetransmission,
    openCarrier: (events) => several.network.open(events),
  })
  t.teardown(() => client.close())
  const leaving = registerPushAddress(
    contextOf(client),
    [],
    async () => address,
    deadlineIn(systemClock, 30_000),
  )
  await t.rejects(leaving, { code: 'unreachable' })
  t.strictSame(
    nodes.map((node) => node.status().rings.addresses),
    [0, 0, 0],
  )
})
