/** Tests that a content is judged by the roles of its own time, although a change of the roles was read first. */
import t from 'tap'
import { day, hour, minute } from './gaps.js'
import { takeOver } from './hostile.js'
import { createWalks } from './walks.js'

for (const [story, wasAdmin, arrival, counts] of [
  ['a member who was promoted since', false, 'before', false],
  ['an admin who was demoted since', true, 'before', true],
  ['a former admin who uses the old epoch', true, 'after', false],
] as const) {
  t.test(`the changes of ${story} ${counts ? 'count' : 'do not count'}`, async (t) => {
    const { world, clock, alice, bob, phone, key, restrict, expectAllRead } = await createWalks(t)
    await restrict()
    if (wasAdmin) await alice.messenger.changeRoles(key, { promote: ['bob'] })
    await expectAllRead('Spam', alice, phone)
    const { id } = (await phone.memory.all('history')).find(({ text }) => text === 'Spam') ?? {}
    const forge = await takeOver(bob, key)
    const beforeMs = clock.nowMs()
    await clock.pass(minute)
    await alice.messenger.changeRoles(key, { [wasAdmin ? 'demote' : 'promote']: ['bob'] })
    await clock.pass(hour)
    const atMs = arrival === 'before' ? beforeMs : clock.nowMs()
    const lifetime = { seconds: 86_400, setAtMs: atMs }
    for (const content of [
      { kind: 'group-note', note: 'renamed', text: 'Hikes' },
      { kind: 'lifetime', id: world.random(16), lifetime, isKnown: false },
      { kind: 'text', id: world.random(16), text: 'Timed', sentAtMs: atMs, lifetime },
      { kind: 'deletion', id: world.random(16), of: id, writer: 'alice' },
    ] as const)
      await forge(phone, content, atMs)
    await clock.pass(minute)
    const { title, lifetimeMs } = phone.messenger.conversation(key) ?? {}
    t.strictSame(
      [title, lifetimeMs, await phone.texts(key)],
      counts ? ['Hikes', day, ['Timed']] : ['Walks', 0, ['Spam', 'Timed']],
    )
  })
}

t.test(
  'a former admin changes nothing on a device that reads his demotion from the log',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key, restrict } = await createWalks(t)
    await restrict()
    await alice.messenger.changeRoles(key, { promote: ['bob'] })
    await clock.pass(hour)
    for (const { messenger } of [phone, laptop]) await messenger.close()
    const forge = await takeOver(bob, key, { isPosted: true })
    await alice.messenger.changeRoles(key, { demote: ['bob'] })
    await clock.pass(20 * day)
    await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
    await phone.open()
    await clock.pass(hour)
    t.equal(phone.messenger.conversation(key)?.title, 'Walks')
  },
)

t.test(
  'a leave note ends the rights of its sender although the commit was read first',
  async (t) => {
    const { clock, alice, bob, phone, key } = await createWalks(t)
    const forge = await takeOver(bob, key)
    const leftAtMs = clock.nowMs()
    const note = { kind: 'group-note', note: 'left', text: '' } as const
    await clock.pass(minute)
    await forge(alice, note)
    await clock.pass(hour)
    t.strictSame(phone.messenger.conversation(key)?.members, ['alice'])
    await forge(phone, note, leftAtMs)
    await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' }, leftAtMs + 1_000)
    await clock.pass(minute)
    t.equal(phone.messenger.conversation(key)?.title, 'Walks')
  },
)

t.test('what a removed member sends does not count although he was invited again', async (t) => {
  const { world, clock, alice, bob, phone, key } = await createWalks(t)
  const forge = await takeOver(bob, key)
  const write = (text: string, atMs: number) =>
    forge(phone, { kind: 'text', id: world.random(16), text, sentAtMs: atMs }, atMs)
  const beforeMs = clock.nowMs()
  await clock.pass(minute)
  await alice.messenger.remove(key, 'bob')
  await clock.pass(2 * day)
  const outsideMs = clock.nowMs()
  await clock.pass(minute)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(hour)
  await write('As a member', beforeMs)
  await write('From outside', outsideMs)
  await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' }, outsideMs)
  await clock.pass(hour)
  const { title, members } = phone.messenger.conversation(key) ?? {}
  t.strictSame([title, members], ['Walks', ['alice', 'bob']])
  t.strictSame(await phone.texts(key), ['As a member'])
})
