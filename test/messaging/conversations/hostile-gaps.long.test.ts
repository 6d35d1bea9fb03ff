import t from 'tap'
import { type Content, encodeContent } from '../../../client/messaging/content/content.js'
import { answerBytesPerDayMax } from '../../../client/messaging/runtime/limits.js'
import {
  backUp,
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  whileLosing,
} from './gaps.js'
import { takeOver, visibleState } from './hostile.js'
import type { Device } from './people.js'

const id = new Uint8Array(16).fill(9)
const request: Content = { kind: 'gap-request', isKeyReused: false, report: { streams: [] } }

function answerOf(
  { name, signer }: Device,
  contents: Content[],
  snapshot: Content[] = [],
): Content {
  const entries = contents.map((content, i) => ({
    first: i + 1,
    last: i + 1,
    tag: 0,
    previousTag: 0,
    content: encodeContent(content),
  }))
  const parts = [{ name, device: signer.publicKey, entries, isReset: false }]
  return { kind: 'gap-answer', parts, snapshot: snapshot.map(encodeContent), hasMore: false }
}

t.test('an answer can do nothing that its sender may not do', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(1)
  await alice.messenger.changeRoles(key, { restrict: ['rename', 'timer'] })
  const message = await alice.messenger.sendGroup(key, 'stays')
  await clock.pass(hour)
  const forge = await takeOver(bob, key)
  const atMs = clock.nowMs()
  const text: Content = { kind: 'text', id, text: 'forged', sentAtMs: atMs - 300 * day }
  const of = Buffer.from(message.id, 'hex')
  const forbidden: Content[] = [
    {
      kind: 'group-note',
      note: 'renamed',
      text: 'Mine',
      titleVersion: { setAtMs: atMs, isReported: true },
    },
    { kind: 'lifetime', id, lifetime: { seconds: 60, setAtMs: atMs }, isKnown: true },
    { kind: 'group-link', id, link: { secret: id, entry: 'anybody' }, setAtMs: atMs, former: [] },
    { kind: 'decision', decision: 'cleared', name: '', atMs },
    {
      kind: 'local-deletion',
      conversation: key,
      messages: [{ writer: 'alice', id: of, noteAtMs: 0 }],
    },
    { kind: 'deletion', id, of, writer: 'alice' },
    answerOf(bob, [text]),
  ]
  const before = await visibleState(phone, key)
  await forge(phone, answerOf(bob, forbidden, forbidden))
  await forge(phone, answerOf(alice, [text]))
  t.strictSame(await visibleState(phone, key), before)
  await forge(phone, answerOf(bob, [text]))
  const shown = (await phone.messenger.history(key)).find((one) => one.text === 'forged')
  t.equal(shown?.sender, 'bob', 'its own message is accepted')
  t.ok((shown?.arrivedAtMs ?? 0) >= atMs, 'but does not count as an old one')
})

t.test(
  'endless requests cost a limited number of bytes, and a removed member gets nothing',
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(2)
    for (const letter of 'ab') await alice.messenger.sendGroup(key, letter.repeat(13_500))
    await clock.pass(hour)
    const forge = await takeOver(bob, key)
    const countAnswers = () =>
      world.office.accepted
        .splice(0)
        .filter(({ recipient, envelope }) => recipient === 'bob' && envelope.length > 27_000).length
    for (let i = 0; i < 96; i++) {
      await forge(alice, request)
      await clock.pass(15 * minute)
    }
    const count = countAnswers()
    t.ok(count > 10 && count <= (2 * answerBytesPerDayMax) / 27_000 + 1, `${count} answers`)
    await forge(alice, request)
    await alice.messenger.remove(key, 'bob')
    await clock.pass(6 * hour)
    t.equal(countAnswers(), 0)
  },
)

t.test(
  'a message that a device acknowledged over four weeks ago is not supplied again, and leaves a note',
  async (t) => {
    const { clock, alice, bob, key } = await createSettledGroup(3)
    const restore = await backUp(bob)
    await alice.messenger.sendGroup(key, 'long ago')
    await clock.pass(29 * day)
    await alice.messenger.sendGroup(key, 'recent')
    await clock.pass(hour)
    await restore()
    await clock.pass(day)
    t.strictSame([await bob.texts(key), await countGapNotes(bob, key)], [['recent'], 1])
  },
)

t.test('a cumulative receipt does not confirm a withheld message', async (t) => {
  const { clock, alice, bob } = await createSettledGroup(4)
  await alice.messenger.send('bob', 'hi')
  await clock.pass(2 * hour)
  await bob.messenger.block('alice')
  let key = ''
  await whileLosing(alice, async () => {
    key = (await alice.messenger.send('bob', 'withheld')).key
    await clock.pass(hour)
    await bob.messenger.unblock('alice')
  })
  await bob.messenger.send('alice', 'reply')
  await clock.pass(1_000)
  t.strictSame(await bob.texts('@alice'), ['hi', 'reply'])
  t.strictSame(
    [
      (await alice.texts('@bob')).at(-1),
      (await alice.messenger.message(key))?.deliveries?.bob?.isConfirmed,
    ],
    ['reply', false],
  )
})

t.test('invented numbers cause one note and few requests', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(5)
  const forge = await takeOver(bob, key)
  world.office.accepted.length = 0
  for (const number of [5, 1_000, 2 ** 32 - 1])
    await forge(alice, {
      kind: 'receipt',
      ids: [id],
      knowsReactions: true,
      position: { number, tag: 1, previousTag: 2, first: 1 },
    })
  await clock.pass(3 * day)
  t.equal(await countGapNotes(alice, key), 1)
  t.ok(world.office.accepted.length <= 6, `${world.office.accepted.length} requests`)
  t.strictSame(alice.warnings(), [])
})

t.test('a member harms no device through what the other device passes on', async (t) => {
  const { clock, bob, phone, laptop, key } = await createSettledGroup(6)
  await phone.messenger.sendGroup(key, 'stays')
  await clock.pass(hour)
  const forge = await takeOver(bob, key)
  const at = (number: number) => ({
    id: new Uint8Array(16).fill(number),
    position: { number, tag: 0, previousTag: 0, first: 1 },
  })
  const sentAtMs = clock.nowMs()
  const bytes = new Uint8Array(32).fill(1)
  const file = {
    id: bytes,
    key: bytes,
    node: bytes,
    size: 1,
    pieces: 1,
    type: 'text/plain',
    name: 'a',
  }
  await forge(phone, { kind: 'text', text: 'emptied', sentAtMs, ...at(1) })
  await forge(phone, {
    kind: 'edit',
    of: at(1).id,
    text: '',
    file,
    sentAtMs,
    editedAtMs: sentAtMs + 1,
    ...at(2),
  })
  await forge(phone, {
    kind: 'lifetime',
    lifetime: { seconds: 60, setAtMs: sentAtMs - day },
    isKnown: false,
    ...at(3),
  })
  await forge(laptop, { kind: 'text', text: 'last', sentAtMs: clock.nowMs(), ...at(4) })
  await clock.pass(hour)
  t.equal(laptop.messenger.conversation(key)?.lifetimeMs, minute)
  t.strictSame([await laptop.texts(key), phone.warnings()], [['stays', 'emptied', 'last'], []])
})

t.test('a late leave note does not end a later membership', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(7)
  const sendInOldEpoch = await takeOver(bob, key)
  await bob.open()
  await alice.messenger.remove(key, 'bob')
  await clock.pass(minute)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(minute)
  await sendInOldEpoch(alice, { kind: 'group-note', note: 'left', text: '' })
  await clock.pass(hour)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob', 'carol'])
})

t.test('repeated resets create one orphan stream, and copy no content', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(30)
  const forge = await takeOver(bob, key)
  const parts = [{ name: 'bob', device: bob.signer.publicKey, entries: [], isReset: true }]
  for (let i = 0; i < 5; i++) {
    const text: Content = {
      kind: 'text',
      id: new Uint8Array(16).fill(i),
      text: `${i}`,
      sentAtMs: clock.nowMs(),
    }
    await forge(alice, answerOf(bob, [text]))
    for (let again = 0; again < 2; again++)
      await forge(alice, { kind: 'gap-answer', parts, snapshot: [], hasMore: false })
  }
  const { streams = [] } = (await alice.memory.get('streams', key)) ?? {}
  t.strictSame(streams.map(({ highest }) => highest).sort(), [0, 5])
  t.equal((await alice.memory.all('journal')).length, 5)
})
