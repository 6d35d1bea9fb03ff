/** Tests that no registration which real nodes accept from one user breaks the client of another. It runs on the simulated clock. */
import t from 'tap'
import type { ServiceWishes } from '../../client/core/names/change-name.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { seedGlobalRandomness } from '../../tools/year/seeded-random.js'
import { installSimulatedTime } from '../../tools/year/simulated-time.js'

const time = installSimulatedTime()
seedGlobalRandomness(1)
const { startSimulatedFederation } = await import('../../tools/year/town.js')
const { openInPlace, readInvite } = await import('../../client/library/homes/open-in-place.js')
const { createInMemoryStorage } = await import('../../client/library/homes/storage-location.js')
const { nodeSignatures: signatures } = await import('../../node/keys/signatures.js')
const town = await startSimulatedFederation(t.testdir(), 1, time)
const run = <Result>(promise: Promise<Result>) => time.outcome(promise)
t.teardown(() => town.nodes[0]?.stop())

async function register(name: string): Promise<Rookery> {
  const openCarrier = (events: TransportEvents) => town.network.open(events)
  const ways = { openCarrier, openSeparateCarrier: openCarrier }
  const user = await run(
    openInPlace({
      place: createInMemoryStorage(),
      invite: readInvite(town.invite),
      ways,
      signatures,
      options: {},
      settings: {},
    }),
  )
  await run(user.register(name))
  return user
}

const textsOf = async (user: Rookery, key: string) =>
  (await run(user.history(key))).filter(({ kind }) => kind === 'text')
const keysOf = async (user: Rookery) => (await run(user.devices.list())).map(({ key }) => key)
const junk = (count: number, length: number) =>
  Array.from({ length: count }, (_, i) => new Uint8Array(length).fill(0x80 + i))
type Keys = readonly Uint8Array[]

const registrations: Readonly<Record<string, (own: Keys, foreign: Keys) => ServiceWishes>> = {
  'seven devices that are not on the curve': (own) => ({ devices: [...junk(7, 33), ...own] }),
  'no valid device': () => ({ devices: [new Uint8Array(33)] }),
  'the devices of other users': (_, foreign) => ({ devices: foreign }),
  'no devices and no home nodes': () => ({ devices: [], homeNodes: [] }),
  'many devices at unknown home nodes': (own) => ({
    devices: [...own, ...junk(7, 33)],
    homeNodes: junk(3, 32),
  }),
}

for (const [i, [title, wishesOf]] of Object.entries(registrations).entries()) {
  await t.test(
    `a group works although its former creator and a member list ${title}`,
    async (t) => {
      const users: Rookery[] = []
      for (const name of ['creator', 'member', 'bob', 'dave', 'eve'])
        users.push(await register(`${name}${i}`))
      const [creator, member, bob, dave] = users as [Rookery, Rookery, Rookery, Rookery]
      const { key } = await run(
        creator.groups.create('Walks', [`bob${i}`, `member${i}`, `eve${i}`]),
      )
      await time.pass(10_000)
      for (const one of [bob, member]) await run(one.groups.accept(key))
      await run(creator.groups.changeRoles(key, { promote: [`bob${i}`] }))
      await run(creator.groups.leave(key))
      await time.pass(120_000)
      const foreign = [...(await keysOf(bob)), ...(await keysOf(dave))]
      for (const one of [creator, member]) {
        const { client, name = '' } = one
        if (client === undefined) throw new Error('It was opened offline.')
        await run(client.update(name, wishesOf(await keysOf(one), foreign)))
        await run(one.close())
        await run(bob.contacts.check(name))
      }
      await run((await run(bob.messenger())).invite(key, [`dave${i}`]))
      await time.pass(180_000)
      // A sequencer that does not exist is replaced like a silent one, after a day.
      if (title.endsWith('unknown home nodes')) {
        await time.leap(25 * 3_600_000)
        await time.pass(600_000)
      }
      const [joined] = await run(dave.groups.list())
      t.equal(joined?.title, 'Walks', 'dave is invited')
      await run(bob.groups.send(joined?.key ?? key, 'Welcome', { wait: 'written' }))
      await time.pass(60_000)
      t.equal((await textsOf(dave, joined?.key ?? key)).at(-1)?.text, 'Welcome')
      await run(Promise.all(users.map((one) => one.close())))
    },
  )
}

await t.test('messages of a retired name are marked until it is registered again', async (t) => {
  const [ann, ben] = [await register('ann'), await register('ben')]
  const send = async (text: string) => {
    await run(ann.send('ben', text))
    await time.pass(5_000)
  }
  await send('Before')
  await run(ann.retire('ann'))
  await send('Unnoticed')
  await t.rejects(run(ben.contacts.check('ann')), { code: 'unknown-name' })
  await send('Noticed')
  await run(ann.register('ann'))
  await time.pass(61_000)
  await send('Back')
  t.strictSame(
    (await textsOf(ben, '@ann')).map((one) => one.isAfterRemoval ?? false),
    [false, true, true, false],
  )
  await run(Promise.all([ann.close(), ben.close()]))
})
