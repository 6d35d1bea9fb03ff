/** Tests how a node shuts down, and which faults make it stop. */

import Database from 'better-sqlite3'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { startNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { signRegistration } from '../../proto/names/registration.js'
import { registerSigningBytes } from '../../proto/requests/requests.js'
import { matches } from '../support/matches.js'
import {
  Caller,
  expectKind,
  memoryIdentity,
  newOwner,
  newTag,
  nodeOptions,
  refusal,
  startTestNode,
  testClock,
} from './support/node.js'

t.test('a stopping node answers what it accepted and refuses the rest', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const owner = newOwner()
  const registration = signRegistration(caller.content('ada', owner), owner, 0)
  const challenge = await caller.challenge('register')
  const message = registerSigningBytes(node.federationId, node.nodeKey, challenge, registration.id)
  const signature = owner.sign(message)
  const accepted = caller.ask({ kind: 'register', registration, challenge, signature })
  const closed = node.close()
  matches(t, refusal(await caller.ask({ kind: 'ping' })), { code: 'stopping-down', retry: true })
  t.equal(expectKind(await accepted, 'register').outcome, 'certified')
  await closed
  await node.close()

  const store = openNameStore(node.paths.store, { readonly: true })
  t.strictSame(store.newest('ada')?.certificate.registration.id, registration.id)
  store.close()
})

t.test('shutdown times out when the mixnet is unreachable', async (t) => {
  const clock = testClock()
  const network = createMemoryNetwork({ waitMsMax: 60_000 })
  const node = await startTestNode(t, { clock, network, settings: { stopMs: 50 } })
  const asker = await network.open({ onFrame: () => undefined })
  t.teardown(() => asker.close())
  await asker.send(node.address, Buffer.from([1]), 2)
  network.interrupt()
  await t.resolves(node.close(), 'closed while the network was out of reach')
})

t.test('a failed start releases all resources', async (t) => {
  const node = await startTestNode(t)
  await node.close()
  const { directory } = node.paths
  const options = nodeOptions(directory)
  const unreachable = new Error('no such network')
  const refused = startNode({ ...options, openCarrier: () => Promise.reject(unreachable) })
  await t.rejects(refused, unreachable)
  const again = await startNode(options)
  await again.close()
})

t.test('a store failure stops the node', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  // Provokes a store fault by dropping a table from outside.
  const database = new Database(node.paths.store)
  database.exec('DROP TABLE certificates')
  database.close()
  await t.rejects(caller.claim('ada', newOwner()), { name: 'StoreFault' })
  matches(t, await node.faulted, { name: 'StoreFault' })
})

t.test('a mailbox database failure stops the node', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  await caller.claim('ada', newOwner())
  const database = new Database(node.paths.mailboxes)
  database.exec('DROP TABLE waiting')
  database.close()
  const message = {
    kind: 'send' as const,
    recipient: 'ada',
    messageId: new Uint8Array(16),
    envelope: new Uint8Array(1),
    receiptHash: new Uint8Array(32),
  }
  await t.rejects(caller.ask(message), { name: 'StoreFault' })
  matches(t, await node.faulted, { name: 'StoreFault' })
})

t.test(
  'a fault during an operator request also stops request handling and consensus',
  async (t) => {
    const clock = testClock()
    const node = await startTestNode(t, { clock })
    const caller = new Caller(node, clock)
    const database = new Database(node.paths.store)
    database.exec('DROP TABLE evidence')
    database.close()
    await t.rejects(askOperatorJson(node.paths.operatorSocket, 'status'))
    matches(t, await node.faulted, { name: 'StoreFault' })
    matches(t, refusal(await caller.ask({ kind: 'ping' })), { code: 'stopping-down' })
  },
)

t.test('a fault during a read request fails the pending claims', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const owner = newOwner()
  const registration = signRegistration(caller.content('ada', owner), owner, 0)
  const challenge = await caller.challenge('register')
  const message = registerSigningBytes(node.federationId, node.nodeKey, challenge, registration.id)
  const signature = owner.sign(message)
  const waiting = caller.ask({ kind: 'register', registration, challenge, signature })
  const database = new Database(node.paths.store)
  database.exec('DROP TABLE certificates')
  database.close()
  const read = caller.ask({ kind: 'lookup', name: 'bob' })
  await t.rejects(read, { name: 'StoreFault' })
  await t.rejects(waiting, { name: 'StoreFault' })
  matches(
    t,
    refusal(await caller.claim('cleo', newOwner()).catch(() => caller.ask({ kind: 'ping' }))),
    {
      code: 'stopping-down',
    },
  )
})

t.test('buffers a bounded number of requests that arrive during startup', async (t) => {
  const first = await startTestNode(t)
  await first.close()
  const tables = [
    { bytesOfFrame: 1, kept: 1_024 },
    { bytesOfFrame: 2 ** 19, kept: 32 },
  ]
  for (const { bytesOfFrame, kept } of tables) {
    const bytes = new Uint8Array(bytesOfFrame).fill(1)
    const node = await startNode({
      ...nodeOptions(first.paths.directory),
      openCarrier(events) {
        for (let i = 0; i < 2_000; i++) events.onFrame({ bytes, senderTag: newTag() })
        return createMemoryNetwork().open(events, memoryIdentity())
      },
    })
    t.equal(node.status().requests.requests, kept)
    await node.close()
  }
})

t.test('a permanent transport failure stops the node', async (t) => {
  const network = createMemoryNetwork()
  let giveUp = () => {}
  const node = await startTestNode(t, { network })
  await node.close()
  const faulty = await startNode({
    ...nodeOptions(node.paths.directory),
    openCarrier(events) {
      giveUp = () => events.onState?.('failed', 'the client broke')
      return network.open(events, memoryIdentity())
    },
  })
  t.teardown(() => faulty.close())
  giveUp()
  matches(t, await faulty.faulted, { message: /failed permanently: the client broke\.$/ })
})
