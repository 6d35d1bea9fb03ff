/** Tests how the parts of a history transfer are announced and acknowledged. */
import t from 'tap'
import { transferKey } from '../../../client/messaging/account/transfer-rows.js'
import { further } from './further-devices.js'
import { hour } from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, upgradeClient } from './released-messenger.js'

const bytes = (length: number) => new Uint8Array(length).fill(7)

t.test('acknowledges a part in the conversation in which it was announced', async (t) => {
  const place = createWorld(909)
  const [alice, ...others] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'carol'),
  ]
  for (const each of others) await alice.messenger.send(each.name, 'one')
  await place.clock.pass(hour)
  const laptop = await further(place, alice)
  const row = { transfer: new Uint8Array(16).fill(1), messages: 1, allMessages: 1, number: 1 }
  const from = alice.signer.publicKey
  const taken = { ...row, key: transferKey('in', from), direction: 'in', device: from } as const
  await laptop.messenger.transfers.change(taken.key, () => ({ row: { ...taken, state: 'done' } }))
  const to = laptop.signer.publicKey
  const going = { ...row, key: transferKey('out', to), direction: 'out', device: to } as const
  const file = { id: bytes(32), key: bytes(32), node: bytes(32), size: 1, pieces: 1, name: '' }
  const part = { number: 1, messages: 1, allMessages: 1, isLast: true } as const
  const content = { kind: 'history', step: 'part', transfer: row.transfer, ...part } as const
  const encrypted = async ({ memory }: Device) =>
    new Map((await memory.all('groups')).map((group) => [group.key, group.encrypted]))
  const used = new Set<string>()
  for (const toldTimes of [0, 1]) {
    const before = [await encrypted(alice), await encrypted(laptop)]
    const rounds = { before: 0, until: 1, begunAt: 1, bytes: 0, partAtMs: 0, toldAtMs: 0 }
    await alice.messenger.transfers.change(going.key, () => ({
      row: { ...going, state: 'going', number: 0, rounds: { ...rounds, toldTimes } },
      content: { ...content, file: { ...file, type: 'application/gzip' } },
    }))
    await place.clock.pass(60_000)
    const after = [await encrypted(alice), await encrypted(laptop)]
    const [told, answered] = after.map((all, i) =>
      [...all].flatMap(([key, count]) => (count === before[i]?.get(key) ? [] : [key])),
    )
    t.equal(told?.length, 1)
    t.strictSame(answered, told)
    for (const key of told ?? []) used.add(key)
  }
  t.equal(used.size, 2)
  for (const each of [alice, laptop, ...others]) await each.messenger.close()
})

const earlier = await loadReleasedMessenger()

t.test('announces no transfer to a device with an older client until it is upgraded', async (t) => {
  const place = createWorld(903)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await place.clock.pass(hour)
  const tablet = new Device(place, 'alice')
  tablet.program = earlier
  register(place, 'alice', [alice, tablet], 2)
  await tablet.open()
  const reach = () => alice.messenger.transfers.reach(tablet.signer.publicKey)
  t.equal(await reach(), 'absent')
  await alice.messenger.syncDevices()
  await place.clock.pass(3 * hour)
  t.equal(await reach(), 'earlier')
  await upgradeClient(tablet)
  await alice.messenger.send('bob', 'two')
  await place.clock.pass(6 * hour)
  t.equal(await reach(), 'told')
  for (const each of [alice, bob, tablet]) await each.messenger.close()
})
