/**
 * Tests nodes that move to another gateway. A client that connects while the old address is still served learns the new
 * one.
 */
import t from 'tap'
import type { Memory } from '../../client/core/ports.js'
import { systemClock } from '../../client/core/ports.js'
import { matches } from '../support/matches.js'
import { startFakeMembers } from './fake-members.js'
import type { FakeNode } from './fake-node.js'
import { type Rig, rig } from './rig.js'

const hourMs = 3_600_000

/** Creates a clock that a test can advance. */
function movableClock() {
  let aheadMs = 0
  return {
    ...systemClock,
    nowMs: () => Date.now() + aheadMs,
    elapsedMs: () => performance.now() + aheadMs,
    advance(ms: number) {
      aheadMs += ms
    },
  }
}

/** Starts a federation of one node that can move. After `move`, the old address announces the new one. */
async function movableNode(t: Parameters<typeof rig>[0]) {
  let next: { readonly node: FakeNode; readonly sinceMs: number } | undefined
  const made: Rig = await rig(t, {
    twist(truth) {
      if (next === undefined) return truth
      const { node, sinceMs: issuedAtMs } = next
      if (truth.kind === 'presence') return { ...truth, nodes: [node.presence()] }
      if (truth.kind !== 'hello') return truth
      return { ...truth, self: made.federation.presence(0, made.node.address, { issuedAtMs }) }
    },
  })
  return {
    ...made,
    async move(sinceMs: number): Promise<FakeNode> {
      const node = await made.another({})
      next = { node, sinceMs }
      return node
    },
  }
}

const kinds = (node: FakeNode) => node.asked().map(({ body }) => body.kind)

async function addressesIn(memory: Memory): Promise<string[]> {
  return (await memory.loadNodes()).map(({ mixnetAddress }) => mixnetAddress)
}

t.test('an old invite leads to the new address, in a federation of one', async (t) => {
  const { node, memory, connect, move } = await movableNode(t)
  const moved = await move(Date.now() - 60_000)
  const client = await connect()
  t.strictSame(await addressesIn(memory), [moved.address])
  matches(t, await client.lookup('alice'), { status: 'absent', node: moved.address })
  t.strictSame(kinds(node), ['hello', 'presence'])
  await client.close()
  await node.close()
  const later = await connect()
  matches(t, await later.lookup('alice'), { status: 'absent' })
  t.strictSame(
    kinds(moved),
    ['hello', 'lookup', 'hello', 'lookup'],
    'nobody is asked for addresses again',
  )
})

t.test('a long-running client learns the new address before the old one expires', async (t) => {
  const { node, connect, move } = await movableNode(t)
  const clock = movableClock()
  const client = await connect({ clock })
  await client.lookup('alice')
  const moved = await move(clock.nowMs())
  clock.advance(hourMs)
  matches(t, await client.lookup('alice'), { node: node.address }, 'it need not ask each time')
  clock.advance(23 * hourMs)
  matches(t, await client.lookup('alice'), { node: node.address })
  await node.close()
  matches(t, await client.lookup('alice'), { node: moved.address })
})

t.test('a node that does not reveal its new address is still used at the old one', async (t) => {
  const { node, connect, federation } = await rig(t, {
    twist(truth) {
      if (truth.kind === 'presence') return undefined
      if (truth.kind !== 'hello') return truth
      const issuedAtMs = Date.now() - hourMs
      return { ...truth, self: federation.presence(0, node.address, { issuedAtMs }) }
    },
  })
  const client = await connect({ nodeShareMs: 400 })
  matches(t, await client.lookup('alice'), { status: 'absent', node: node.address })
})

t.test('the list of nodes is refreshed once a day, so that no moved node is lost', async (t) => {
  const place = await startFakeMembers(t)
  const clock = movableClock()
  const { memory } = place
  const first = await place.enter({ clock })
  while ((await memory.loadNodes()).length < 4) await first.ping()
  await first.close()
  const moved = await place.another({ member: 2 })
  const asked = () => place.nodes.flatMap(kinds).filter((kind) => kind === 'presence').length
  Object.assign(place.nodes, { 2: moved })
  const before = asked()

  clock.advance(hourMs)
  const soon = await place.enter({ clock })
  await soon.lookup('alice')
  await soon.close()
  t.equal(asked(), before, 'not each time')

  clock.advance(24 * hourMs)
  const later = await place.enter({ clock })
  while (!(await addressesIn(memory)).includes(moved.address)) await later.ping()
  t.equal(asked(), before + 1, 'one of them tells of all')
  t.equal((await memory.loadNodes()).length, 4)
})

t.test('a discovery whose Hellos fail does not restart itself', async (t) => {
  const place = await startFakeMembers(t)
  const clock = movableClock()
  const client = await place.enter({ clock })
  while ((await place.memory.loadNodes()).length < 4) await client.ping()
  clock.advance(25 * hourMs)
  const refusal = {
    kind: 'refusal',
    code: 'malformed',
    sentence: 'No.',
    retry: false,
    retryAfterMs: 0,
  } as const
  let hellos = 0
  // The nodes relent at last, so that a client with this fault can still close.
  for (const member of place.nodes.keys())
    place.twists.set(member, (truth) =>
      truth.kind === 'hello' && ++hellos < 100 ? refusal : truth,
    )
  await t.rejects(client.lookup('alice'))
  for (let turn = 0; turn < 2_000; turn++) await new Promise(setImmediate)
  t.ok(hellos > 0 && hellos < 20, `${hellos} Hellos`)
})
