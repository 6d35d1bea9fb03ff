/** Tests that on every device a reply is shown after the message it answers, however wrong the clocks are. */
import t from 'tap'
import { createSeededRandom } from '../../../client/mixnet/seeded-random.js'
import { noFaults } from './office-settings.js'
import { createWorld, type Device, openUser, type World } from './people.js'

const second = 1_000
const hour = 3_600 * second
const day = 24 * hour

/** Opens a user whose clock is off by `skewMs`. The test can change the offset later through `skew.ms`. */
async function withClock(place: World, name: string, skewMs: number) {
  const device = await openUser(place, name)
  await device.messenger.close()
  const skew = { ms: skewMs }
  device.options = { timeMs: () => place.clock.nowMs() + skew.ms }
  await device.open()
  return Object.assign(device, { skew })
}

async function arrives(place: World, device: Device, key: string, text: string): Promise<void> {
  await place.clock.until(async () => (await device.texts(key)).includes(text), text)
}

/**
 * Has alice and bob answer each other twice.
 * @param write Sends one message.
 */
async function talk(
  place: World,
  [alice, bob]: readonly [Device, Device],
  write: (from: Device, to: Device, text: string) => Promise<unknown>,
): Promise<void> {
  const ways = [
    [alice, bob],
    [bob, alice],
  ] as const
  for (const [number, [from, to]] of [...ways, ...ways].entries()) {
    await write(from, to, `text ${number}`)
    await arrives(place, to, `@${from.name}`, `text ${number}`)
    await place.clock.pass(second)
  }
}

const inOrder = [0, 1, 2, 3].map((number) => `text ${number}`)

t.test('replies stay in order between two users with permanently wrong clocks', async (t) => {
  const skews = [0, -100 * second, 10 * hour]
  for (const [ofAlice, ofBob] of skews.flatMap((one) => skews.map((other) => [one, other]))) {
    const place = createWorld(71)
    const alice = await withClock(place, 'alice', ofAlice ?? 0)
    const bob = await withClock(place, 'bob', ofBob ?? 0)
    await talk(place, [alice, bob], (from, to, text) => from.messenger.send(to.name, text))
    const what = `alice ${ofAlice} ms, bob ${ofBob} ms`
    t.strictSame([await alice.texts('@bob'), await bob.texts('@alice')], [inOrder, inOrder], what)
    for (const each of [alice, bob]) await each.messenger.close()
  }
})

t.test('messages written offline with a wrong clock stay in order', async (t) => {
  for (const skewMs of [
    -20_000 * day,
    -20 * hour,
    -100 * second,
    100 * second,
    20 * hour,
    400 * day,
  ]) {
    const place = createWorld(72)
    const alice = await withClock(place, 'alice', 0)
    const bob = await withClock(place, 'bob', 0)
    await talk(place, [alice, bob], async (from, to, text) => {
      place.office.isDown = true
      if (from === alice) alice.skew.ms = skewMs
      await from.messenger.send(to.name, text)
      alice.skew.ms = 0
      place.office.isDown = false
    })
    const both = [await alice.texts('@bob'), await bob.texts('@alice')]
    t.strictSame(both, [inOrder, inOrder], `${skewMs} ms`)
    const [last] = (await bob.messenger.history('@alice')).slice(-1)
    t.ok(Math.abs((last?.place ?? 0) / 1_000 - place.clock.nowMs()) < hour, 'shown as of now')
    for (const each of [alice, bob]) await each.messenger.close()
  }
})

/** The test cases. Envelopes may overtake each other unless the members pause between messages. */
for (const { what, hoursMax, faults, pauseMs } of [
  { what: 'clocks behind, letters overtake', hoursMax: 0, pauseMs: 0, faults: { reorder: 0.3 } },
  { what: 'clocks behind and ahead', hoursMax: 20, pauseMs: 15 * second, faults: {} },
]) {
  t.test(`group messages stay in causal order: ${what}`, async (t) => {
    for (const seed of [1, 2]) {
      const place = createWorld(73 + seed)
      const source = createSeededRandom(seed)
      const draw = (below: number) => (source.bytes(1)[0] ?? 0) % below
      const devices = []
      for (const name of ['alice', 'bob', 'carol']) devices.push(await withClock(place, name, 0))
      const [alice, bob, carol] = devices
      if (!alice || !bob || !carol) throw new Error('nobody')
      const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
      for (const each of [bob, carol]) {
        await place.clock.until(() => each.messenger.conversation(key) !== undefined, 'in')
        await each.messenger.acceptRequest(key)
      }
      place.office.faults = { ...noFaults, delayMsMax: 2_000, ...faults }
      /** For each message, the messages that its sender had received when writing it. */
      const had = new Map<string, readonly string[]>()
      for (let number = 0; number < 30; number++) {
        const by = devices[draw(3)]
        if (by === undefined) throw new Error('nobody')
        had.set(`text ${number}`, await by.texts(key))
        // Sometimes the sender writes with an uncorrected clock, as when offline.
        if (draw(3) === 0) by.skew.ms = (draw(21 + hoursMax) - 20) * hour
        await by.messenger.sendGroup(key, `text ${number}`)
        by.skew.ms = 0
        await place.clock.pass(pauseMs + draw(6) * second)
      }
      for (const each of devices) {
        await place.clock.until(async () => (await each.texts(key)).length === had.size, each.name)
        const order = await each.texts(key)
        const wrong = order.filter((text, at) => {
          return had.get(text)?.some((earlier) => order.indexOf(earlier) > at)
        })
        t.strictSame(wrong, [], `${each.name}, seed ${seed}`)
      }
      // Let envelopes in flight arrive first, because closing waits for them.
      place.office.faults = noFaults
      await place.clock.pass(60_000)
      for (const each of devices) await each.messenger.close()
    }
  })
}

t.test('a local clock that is weeks behind does not shorten the retries', async (t) => {
  const place = createWorld(72)
  const alice = await withClock(place, 'alice', 0)
  const bob = await withClock(place, 'bob', 0)
  await talk(place, [alice, bob], (from, to, text) => from.messenger.send(to.name, text))
  for (const { skew } of [alice, bob]) skew.ms = 20 * day
  place.office.full.add('bob')
  await alice.messenger.send('bob', 'later')
  await place.clock.pass(hour)
  place.office.full.delete('bob')
  await place.clock.pass(day)
  t.equal((await bob.texts('@alice')).at(-1), 'later')
  for (const each of [alice, bob]) await each.messenger.close()
})
