/** History transfer to a new device, through a real node with a blob store and an in-memory network. */
import t, { type Test } from 'tap'
import 'fake-indexeddb/auto'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { openPageDatabase } from '../../client/library/page/database.js'
import { createPageMessageStore } from '../../client/library/page/message-store.js'
import { createPageVault } from '../../client/library/page/vault.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { Message } from '../../client/messaging/events.js'
import { messageKeyOf } from '../../client/messaging/runtime/messenger-deps.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
} from '../../client/messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import { createMemoryNetwork, type MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { openHome } from '../../client/store/home.js'
import { defaultSettings, type NodeSettings } from '../../node/settings.js'
import type { RunningNode } from '../../node/start-node.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startTestNode } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'

interface World {
  readonly t: Test
  readonly network: MemoryNetwork
  readonly node: RunningNode
}

interface Device {
  readonly rookery: Rookery
  readonly events: RookeryEvent[]
}

async function open(
  { t, network, node }: World,
  place: HomeStorage = createInMemoryStorage(),
): Promise<Device> {
  const events: RookeryEvent[] = []
  const rookery = await openInPlace({
    place: { ...place, close: () => {} },
    invite: parseInvite(node.invite),
    ways: {
      openCarrier: (carrier) => network.open(carrier),
      openSeparateCarrier: (carrier) => network.open(carrier),
    },
    settings: {},
    options: { onEvent: (event) => events.push(event), receiptDelayMs: 500 },
  })
  t.teardown(() => rookery.close())
  return { rookery, events }
}

async function enter(world: World, name: string, place?: HomeStorage): Promise<Device> {
  const device = await open(world, place)
  await device.rookery.register(name)
  return device
}

/** Adds a new device to the name, and returns it with its device key. */
async function addDevice(world: World, { rookery: desk }: Device, place?: HomeStorage) {
  const phone = await open(world, place)
  const { name = '' } = desk
  const listed = await desk.devices.add(await phone.rookery.devices.request(name))
  await phone.rookery.devices.joined(name)
  await phone.rookery.login()
  const key = listed.find(({ isHere }) => !isHere)?.key ?? new Uint8Array()
  return { phone, key }
}

async function isDone({ rookery }: Device): Promise<boolean> {
  const all = await rookery.devices.bringing()
  return all.length > 0 && all.every(({ state }) => state === 'done')
}

const textsOf = (messages: readonly Message[]) =>
  messages.flatMap(({ kind, text }) => (kind === 'text' ? [text] : []))

async function newWorld(t: Test, settings: Partial<NodeSettings> = {}): Promise<World> {
  const network = createMemoryNetwork()
  return { t, network, node: await startTestNode(t, { network, clock: Date.now, settings }) }
}

t.test(
  'a new device receives old messages once and in order, and none of them counts as unread',
  async (t) => {
    const world = await newWorld(t)
    const [desk, bob] = [await enter(world, 'alice'), await enter(world, 'bob')]
    const first = await desk.rookery.send('bob', 'one')
    await until(async () => textsOf(await bob.rookery.history('@alice')).length === 1, 'a text')
    const [heard] = await bob.rookery.history('@alice')
    await bob.rookery.contacts.accept('alice')
    await bob.rookery.react(heard?.key ?? '', '👍')
    const typo = await bob.rookery.send('alice', 'tow')
    await bob.rookery.edit(typo.key, 'two')
    const slip = await bob.rookery.send('alice', 'not for you')
    await bob.rookery.deleteForAll(slip.key)
    const walks = await desk.rookery.groups.create('Walks', ['bob'])
    await desk.rookery.groups.send(walks.key, 'Sunday?')
    await until(async () => {
      const [one, two, three] = await desk.rookery.history('@bob')
      return Boolean(one?.reactions && two?.edited && three?.note === 'deleted')
    }, 'what was said')

    const { phone, key } = await addDevice(world, desk)
    const { messages, aboutMs } = await desk.rookery.devices.toBring()
    t.ok(messages >= 5 && aboutMs > 0, `${messages} messages`)
    matches(t, await desk.rookery.devices.bring(key), {
      direction: 'out',
      doneMessages: 0,
      messages,
    })
    await until(async () => (await isDone(desk)) && (await isDone(phone)), 'all of it')
    const said = await phone.rookery.history('@bob')
    t.strictSame(textsOf(said), ['one', 'two'])
    matches(
      t,
      said.filter(({ note }) => note !== 'joined-later'),
      [
        { key: first.key, state: 'delivered', reactions: [{ name: 'bob', emoji: '👍' }] },
        { text: 'two', edited: { earlier: [{ text: 'tow' }] }, isBrought: true },
        { note: 'deleted', text: '' },
      ],
    )
    t.strictSame(textsOf(await phone.rookery.history(walks.key)), ['Sunday?'])
    // The members may add the phone to the group a moment later.
    await until(async () => {
      return (await phone.rookery.conversations()).every(({ standing }) => standing === 'open')
    }, 'both conversations')
    const conversations = await phone.rookery.conversations()
    t.equal(conversations.length, 2)
    for (const one of conversations) t.equal(await phone.rookery.unread(one.key), 0)
    const told = phone.events.flatMap((event) => (event.kind === 'message' ? [event.message] : []))
    t.strictSame(textsOf(told), [], 'nobody is told of any text')
    await bob.rookery.send('alice', 'three')
    await until(async () => {
      return textsOf(await phone.rookery.history('@bob')).at(-1) === 'three'
    }, 'what comes now')
  },
)

const cheap = { costLog2: 4, blockSize: 8, parallelism: 1 }

/** Fills the store with `count` old messages, like a conversation of several years. */
async function fill(memory: MessageStore, count: number): Promise<void> {
  const changes = Array.from({ length: count }, (_, i): RowChange => {
    const id = new Uint8Array(16)
    new DataView(id.buffer).setUint32(0, i + 1)
    const sentAtMs = 1_600_000_000_000 + i * 60_000
    const sender = i % 2 === 0 ? 'alice' : 'bob'
    const place = sentAtMs * 1_000
    const said = { conversation: '@bob', sender, id, text: `old ${i}`, sentAtMs, place }
    const key = messageKeyOf('@bob', sender, id)
    const direction = sender === 'alice' ? 'out' : 'in'
    const row = {
      ...said,
      key,
      shelf: '@bob',
      kind: 'text',
      direction,
      arrivedAtMs: sentAtMs,
    } as const
    return { table: 'history', put: row }
  })
  await memory.commit(changes)
}

async function allTexts({ rookery }: Device): Promise<readonly string[]> {
  const all: string[] = []
  for (let before = Number.MAX_SAFE_INTEGER; ;) {
    const page = await rookery.history('@bob', { before, limit: 200 })
    all.unshift(...textsOf(page))
    if (page[0] === undefined) return all
    before = page[0].place
  }
}

t.test('a transfer of thousands of messages resumes after restarts of both devices', async (t) => {
  const world = await newWorld(t)
  const folder = `${t.testdir()}/alice`
  const home = openHome({
    folder,
    create: true,
    passphrase: async () => 'horse',
    scryptCost: cheap,
  })
  t.teardown(() => home.close())
  const bob = await enter(world, 'bob')
  const before = await enter(world, 'alice', home)
  await before.rookery.send('bob', 'hello')
  const [here] = await before.rookery.devices.list()
  await before.rookery.close()
  const count = 3_000
  await fill(await home.messages('alice', here?.key ?? new Uint8Array()), count)
  let desk = await open(world, home)

  const database = await openPageDatabase(indexedDB, t.name)
  t.teardown(() => database.close())
  const page = createPageMessageStore(
    database,
    createPageVault(new Uint8Array(32).fill(7)),
    'alice',
  )
  const place = { ...createInMemoryStorage(), messages: async () => page }
  const added = await addDevice(world, desk, place)
  let { phone } = added
  await desk.rookery.devices.bring(added.key)
  const doneBy = async ({ rookery }: Device) =>
    (await rookery.devices.bringing())[0]?.doneMessages ?? 0
  await until(async () => (await doneBy(phone)) > 0, 'some of them')
  await phone.rookery.close()
  t.ok((await page.page('history', '@bob', Number.MAX_SAFE_INTEGER, 10)).length > 0)
  phone = await open(world, place)
  await phone.rookery.login()
  await until(async () => (await doneBy(desk)) > 1_000, 'more of them')
  await desk.rookery.close()
  matches(t, await phone.rookery.devices.bringing(), [{ direction: 'in', messages: count + 1 }])
  desk = await open(world, home)
  await until(async () => (await isDone(desk)) && (await isDone(phone)), 'all of them')
  const expected = [...Array.from({ length: count }, (_, i) => `old ${i}`), 'hello']
  t.strictSame(await allTexts(phone), expected)

  await desk.rookery.devices.bring(added.key)
  await until(async () => (await isDone(desk)) && (await isDone(phone)), 'the same again')
  t.strictSame(await allTexts(phone), expected, 'each is there once')
  t.equal(await phone.rookery.unread('@bob'), 0)
  await bob.rookery.close()
})

t.test('a transfer completes once a full disk has space again', async (t) => {
  const world = await newWorld(t)
  const [desk] = [await enter(world, 'alice'), await enter(world, 'bob')]
  await desk.rookery.send('bob', 'one')
  const memory = createInMemoryMessageStore()
  let isFull = true
  const full: MessageStore = {
    ...memory,
    async commit(changes) {
      const isOld = changes.some((one) => 'put' in one && 'isBrought' in one.put)
      if (isFull && isOld) throw new NothingSavedError('The disk is full.')
      await memory.commit(changes)
    },
  }
  const place = { ...createInMemoryStorage(), messages: async () => full }
  const { phone, key } = await addDevice(world, desk, place)
  await desk.rookery.devices.bring(key)
  const state = async () => (await phone.rookery.devices.bringing())[0]
  await until(async () => (await state())?.trouble === 'disk-full', 'a full disk')
  matches(t, await state(), { state: 'waiting', direction: 'in', doneMessages: 0 })
  isFull = false
  await until(async () => (await isDone(desk)) && (await isDone(phone)), 'its end')
  t.strictSame(textsOf(await phone.rookery.history('@bob')), ['one'])
})

t.test("old messages do not take the strangers' share of the file quota", async (t) => {
  // One chunk fits into the quota, but not into half of it.
  const world = await newWorld(t, { shelf: { ...defaultSettings.shelf, bytesPerName: 40_000 } })
  const [desk] = [await enter(world, 'alice'), await enter(world, 'bob')]
  await desk.rookery.send('bob', 'one')
  const { phone, key } = await addDevice(world, desk)
  await desk.rookery.devices.bring(key)
  const history = async () => textsOf(await phone.rookery.history('@bob').catch(() => []))
  await until(async () => (await history()).length > 0, 'the first part')
  t.strictSame(await history(), ['one'])
})

t.test(
  'a transfer reports why it waits, can be stopped, and fails when the device is removed',
  async (t) => {
    const shelf = { ...defaultSettings.shelf, bytesPerName: 20_000 }
    const world = await newWorld(t, { shelf })
    const [desk] = [await enter(world, 'alice'), await enter(world, 'bob')]
    await t.rejects(desk.rookery.devices.bring(new Uint8Array(33)), { code: 'invalid-input' })
    await desk.rookery.send('bob', 'one')
    const { phone, key } = await addDevice(world, desk)
    await desk.rookery.devices.bring(key)
    const state = async ({ rookery }: Device) => (await rookery.devices.bringing())[0]
    await until(async () => /are full/.test((await state(desk))?.reason ?? ''), 'no room')
    matches(t, await state(desk), { state: 'waiting', doneMessages: 0 })
    await desk.rookery.devices.stopBringing(key)
    matches(t, await state(desk), { state: 'stopped' })

    await desk.rookery.devices.bring(key)
    await until(async () => /are full/.test((await state(desk))?.reason ?? ''), 'no room again')
    await desk.rookery.devices.remove(key)
    await until(async () => (await state(desk))?.state === 'failed', 'the end')
    matches(t, await state(desk), { reason: /was removed/ })
    await phone.rookery.close()
  },
)
