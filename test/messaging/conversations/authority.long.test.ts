/** Tests that a receiver checks who may send which content, whatever the sender's client does. */
import t from 'tap'
import type { Content } from '../../../client/messaging/content/content.js'
import {
  encodeJoinRequest,
  hashLinkSecret,
} from '../../../client/messaging/content/join-request.js'
import { openPollText } from '../../../client/messaging/conversations/open-poll.js'
import { removalGraceMs } from '../../../client/messaging/runtime/timings.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { closeAtEnd, takeOver, visibleState } from './hostile.js'
import {
  createWorld,
  Device,
  federationId,
  openDevices,
  openUser,
  register,
  type World,
} from './people.js'
import { createGroupOfThree } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs

function text({ random, clock }: World, words: string) {
  return { kind: 'text', id: random(16), text: words, sentAtMs: clock.nowMs() } as const
}

/** Returns one content of every kind that changes what a user sees, apart from texts. */
function changes(place: World, writer: string, id: string): Content[] {
  const { random, clock } = place
  const [of, nowMs] = [hexToBytes(id), clock.nowMs()]
  const lifetime = { seconds: 60, setAtMs: nowMs }
  return [
    { kind: 'edit', id: random(16), of, text: 'Edited', sentAtMs: nowMs, editedAtMs: nowMs },
    { kind: 'reaction', id: random(16), writer, of, emoji: '👍', sentAtMs: nowMs },
    { kind: 'deletion', id: random(16), of },
    { kind: 'lifetime', id: random(16), lifetime, isKnown: false },
    { kind: 'history-note', note: 'messages-lost', text: 'Call me' },
    {
      kind: 'profile',
      id: random(16),
      displayName: 'Some One',
      picture: new Uint8Array(),
      setAtMs: nowMs,
    },
    { kind: 'decision', decision: 'cleared', name: '', atMs: nowMs },
    { kind: 'group-note', note: 'renamed', text: 'Mine now' },
    { kind: 'group-note', note: 'recreated', text: '', groupId: random(32) },
    { kind: 'group-note', note: 'left', text: 'Bye' },
    {
      kind: 'group-link',
      id: random(16),
      link: { secret: random(16), entry: 'anybody' },
      setAtMs: nowMs,
      former: [],
    },
  ]
}

async function marks({ messenger }: Device, key: string) {
  const texts = (await messenger.history(key)).filter(({ kind }) => kind === 'text')
  return texts.map((message) => [message.text, message.isAfterRemoval ?? false])
}

t.test('a stolen device changes nothing once its name has dropped it', async (t) => {
  const place = createWorld(5001)
  const { clock } = place
  const [laptop, phone] = (await openDevices(place, 'alice', 2)) as [Device, Device]
  const bob = await openUser(place, 'bob')
  closeAtEnd(t, laptop, bob)
  await bob.messenger.send('alice', 'Where do I pay?')
  await clock.pass(hourMs)
  const { id } = await phone.messenger.send('bob', 'Pay to 1111')
  await clock.pass(hourMs)
  const thief = await takeOver(phone, '@bob')
  register(place, 'alice', [laptop], 2)
  const removedAtMs = clock.nowMs()
  await laptop.messenger.syncDevices()
  await clock.pass(7 * hourMs)

  for (const [victim, key] of [
    [bob, '@alice'],
    [laptop, '@bob'],
  ] as const) {
    const before = await visibleState(victim, key)
    for (const content of changes(place, 'alice', id)) await thief(victim, content, removedAtMs)
    await thief(victim, text(place, 'Pay to 6666'), removedAtMs + removalGraceMs + 1)
    await thief(victim, text(place, 'Pay to 6666'))
    t.strictSame(await visibleState(victim, key), before, victim.name)
    t.strictSame(victim.warnings(), [])
  }

  const lifetime = { seconds: 3_600, setAtMs: clock.nowMs() }
  await thief(bob, text(place, 'Just before'), removedAtMs - 1)
  await thief(bob, { ...text(place, 'Just after'), lifetime }, removedAtMs + removalGraceMs)
  t.strictSame((await marks(bob, '@alice')).slice(2), [
    ['Just before', false],
    ['Just after', true],
  ])
  t.equal(bob.messenger.conversation('@alice')?.lifetimeMs, 0, 'a marked text sets no timer')
})

t.test('a contact who cannot tell when a device was lost marks all its messages', async (t) => {
  const place = createWorld(5020)
  const { clock } = place
  const [laptop, phone] = (await openDevices(place, 'alice', 2)) as [Device, Device]
  const bob = await openUser(place, 'bob')
  closeAtEnd(t, bob)
  await bob.messenger.send('alice', 'Where do I pay?')
  await clock.pass(hourMs)
  const { id } = await phone.messenger.send('bob', 'Pay to 1111')
  await clock.pass(hourMs)
  // This lookup proves that the phone was still listed after its first message.
  await bob.messenger.checkContact('alice')
  await Promise.all([laptop.messenger.close(), bob.messenger.close()])
  const thief = await takeOver(phone, '@bob')
  const newKey = phone.signer.publicKey.map((byte) => byte ^ 1)
  register(place, 'alice', [laptop], 2, newKey)
  await clock.pass(hourMs)
  const sentAtMs = clock.nowMs()
  await clock.pass(7 * hourMs)
  register(place, 'alice', [laptop], 3, newKey)
  await bob.open()
  await clock.pass(7 * hourMs)
  const before = await visibleState(bob, '@alice')
  for (const content of changes(place, 'alice', id)) await thief(bob, content, sentAtMs)
  t.strictSame(await visibleState(bob, '@alice'), before)
  await thief(bob, text(place, 'Pay to 6666'), sentAtMs)
  t.strictSame((await marks(bob, '@alice')).slice(1), [
    ['Pay to 1111', false],
    ['Pay to 6666', true],
  ])
})

t.test('a stolen device is refused before a commit has removed it', async (t) => {
  const place = createWorld(5002)
  const { clock } = place
  const [laptop, phone] = (await openDevices(place, 'alice', 2)) as [Device, Device]
  const bob = await openUser(place, 'bob')
  closeAtEnd(t, bob)
  await bob.messenger.send('alice', 'Hello')
  await clock.pass(hourMs)
  await laptop.messenger.close()
  const thief = await takeOver(phone, '@bob')
  register(place, 'alice', [laptop], 2)
  await clock.pass(removalGraceMs + 1)
  const checked = bob.messenger.checkContact('alice')
  await clock.pass(10_000)
  await checked
  const sent = await bob.messenger.send('alice', 'Are you there?')
  await thief(bob, { kind: 'receipt', ids: [hexToBytes(sent.id)], knowsReactions: true })
  await thief(bob, text(place, 'Pay to 6666'))
  t.equal((await bob.memory.all('groups'))[0]?.members.length, 3, 'the phone is still in the tree')
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Are you there?'])
  t.not((await bob.messenger.message(sent.key))?.state, 'delivered')
})

t.test('an old copy of a former member changes nothing', async (t) => {
  const place = createWorld(5003)
  const { clock } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob)
  const { id } = await carol.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  const copy = await takeOver(carol, key)
  await bob.messenger.close()
  const removedAtMs = clock.nowMs()
  await alice.messenger.remove(key, 'carol')
  await clock.pass(24 * hourMs)
  await bob.open()
  await clock.pass(minuteMs)

  // Bob has only just read the commit, but the removal counts from its arrival in his mailbox.
  for (const victim of [alice, bob]) {
    const before = await visibleState(victim, key)
    const storedAtMs = removedAtMs + 5 * minuteMs
    for (const content of changes(place, 'carol', id)) await copy(victim, content, storedAtMs)
    await copy(victim, text(place, 'Too late'), removedAtMs + hourMs)
    t.strictSame(await visibleState(victim, key), before, victim.name)
    await copy(victim, text(place, 'Just after'), storedAtMs)
    t.strictSame(await marks(victim, key), [
      ['Hello', false],
      ['Just after', true],
    ])
  }
})

t.test('a member who has announced that she leaves is refused before she is removed', async (t) => {
  const place = createWorld(5004)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, bob)
  await alice.messenger.close()
  const hostile = await takeOver(carol, key)
  await hostile(bob, { kind: 'group-note', note: 'left', text: '' })
  await hostile(bob, { kind: 'group-note', note: 'renamed', text: 'Mine now' })
  matches(t, bob.messenger.conversation(key), { title: 'Walks', members: ['alice', 'carol'] })
})

t.test('a removed member is refused while the sequencer is down', async (t) => {
  const place = createWorld(5012)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob)
  const hostile = await takeOver(carol, key)
  place.office.silent.add('alice')
  await alice.messenger.remove(key, 'carol')
  await place.clock.pass(hourMs)
  await hostile(bob, text(place, 'Still here'))
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol'], 'no commit yet')
  t.strictSame(await bob.texts(key), [])
})

t.test('a member who is invited again can write again', async (t) => {
  const place = createWorld(5005)
  const { clock } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob, carol)
  await carol.messenger.leave(key)
  await clock.pass(hourMs)
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hourMs)
  await carol.messenger.acceptRequest(key)
  await carol.messenger.sendGroup(key, 'I am back')
  await clock.pass(hourMs)
  for (const member of [alice, bob]) t.strictSame(await marks(member, key), [['I am back', false]])
})

t.test('a removal from a recreated group also applies to the old one', async (t) => {
  const place = createWorld(5006)
  const { clock } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob)
  const next = await alice.messenger.recreate(key, '')
  await clock.pass(hourMs)
  const copy = await takeOver(carol, key)
  await copy(bob, text(place, 'Still a member'))
  await alice.messenger.remove(next, 'carol')
  await clock.pass(hourMs)
  await copy(bob, text(place, 'No member'))
  t.strictSame(await bob.texts(key), ['Still a member'])
})

t.test(
  'a member cannot set an invisible title, or name a successor group that she did not create',
  async (t) => {
    const place = createWorld(5007)
    const { clock } = place
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    closeAtEnd(t, alice, bob)
    const other = await alice.messenger.createGroup('Tea', ['bob', 'carol'])
    await clock.pass(hourMs)
    const hostile = await takeOver(carol, key)
    const before = await visibleState(bob, key)
    for (const title of ['', ' ', 'x'.repeat(65)]) {
      await hostile(bob, { kind: 'group-note', note: 'renamed', text: title })
    }
    await hostile(bob, {
      kind: 'group-note',
      note: 'recreated',
      text: '',
      groupId: hexToBytes(other),
    })
    await hostile(bob, { kind: 'decision', decision: 'cleared', name: '', atMs: clock.nowMs() })
    t.strictSame(await visibleState(bob, key), before)
    await hostile(bob, { kind: 'group-note', note: 'renamed', text: 'x'.repeat(64) })
    t.equal(bob.messenger.conversation(key)?.title, 'x'.repeat(64))
  },
)

t.test('a backdated timer erases nothing, and its system message names the sender', async (t) => {
  for (const via of ['text', 'report', 'announcement'] as const) {
    const place = createWorld(5008)
    const { clock, random } = place
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    closeAtEnd(t, alice, bob)
    await alice.messenger.sendGroup(key, 'Minutes')
    await bob.messenger.sendGroup(key, 'Thanks')
    await clock.pass(hourMs)
    const before = await bob.texts(key)
    const hostile = await takeOver(carol, key)
    const lifetime = { seconds: 60, setAtMs: 1 }
    const setting = {
      kind: 'lifetime',
      id: random(16),
      lifetime,
      isKnown: via === 'report',
    } as const
    await hostile(bob, via === 'text' ? { ...text(place, 'Hi'), lifetime } : setting)
    await clock.pass(hourMs)
    const history = await bob.messenger.history(key)
    t.strictSame((await bob.texts(key)).slice(0, 2), before, via)
    t.strictSame(
      history.flatMap(({ note, sender }) => (note === 'lifetime' ? sender : [])),
      ['carol'],
    )
    const ending = (await bob.memory.all('history')).filter(({ endsAtMs }) => endsAtMs)
    t.strictSame(
      ending.map((row) => row.text),
      via === 'text' ? ['Hi'] : [],
    )
  }
})

t.test('a backdated timer spares a waiting message that is read after it', async (t) => {
  const place = createWorld(5028)
  const { clock, random } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, bob)
  const [honest, hostile] = [await takeOver(alice, key), await takeOver(carol, key)]
  const [waiting, storedAtMs] = [text(place, 'Earlier'), clock.nowMs()]
  await clock.pass(hourMs)
  const lifetime = { seconds: 60, setAtMs: 1 }
  await hostile(bob, { kind: 'lifetime', id: random(16), lifetime, isKnown: false })
  await honest(bob, waiting, storedAtMs)
  await honest(bob, text(place, 'Later'))
  const ending = (await bob.memory.all('history')).filter(({ endsAtMs }) => endsAtMs)
  t.ok((await bob.texts(key)).includes('Earlier'))
  t.strictSame(
    ending.map((row) => row.text),
    ['Later'],
  )
})

t.test('a blocked user', async (t) => {
  const place = createWorld(5009)
  const { clock } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  closeAtEnd(t, alice, bob, carol, dave)
  await bob.messenger.send('dave', 'Hello')
  await bob.messenger.changeLink(key, { entry: 'by-hand' })
  await clock.pass(hourMs)
  await bob.messenger.block('dave')

  await t.test('has her join request ignored', async (t) => {
    await dave.messenger.join((await bob.messenger.link(key)) ?? '')
    await clock.pass(hourMs)
    t.equal(bob.messenger.conversation(key)?.knocks, undefined)
    matches(t, alice.messenger.conversation(key)?.knocks, [{ name: 'dave' }])
  })

  await t.test('cannot put system messages into the direct conversation', async (t) => {
    const hostile = await takeOver(dave, '@bob')
    const before = await visibleState(bob, '@dave')
    await hostile(bob, { kind: 'history-note', note: 'messages-lost', text: 'Call me' })
    await hostile(bob, { kind: 'group-note', note: 'renamed', text: 'Call me' })
    t.strictSame(await visibleState(bob, '@dave'), before)
  })

  await t.test('cannot reopen a group that the user has left, but a contact can', async (t) => {
    await bob.messenger.block('carol')
    await bob.messenger.leave(key)
    await clock.pass(hourMs)
    const before = await visibleState(bob, key)
    await carol.messenger.invite(key, ['bob'])
    await clock.until(
      () => carol.messenger.conversation(key)?.members.includes('bob') === true,
      'added',
    )
    await carol.messenger.sendGroup(key, 'Gotcha')
    await carol.messenger.rename(key, 'Gotcha')
    await clock.pass(hourMs)
    t.strictSame(await visibleState(bob, key), before)
    t.strictSame(carol.messenger.conversation(key)?.members, ['alice'])

    await alice.messenger.invite(key, ['bob'])
    await clock.pass(hourMs)
    await alice.messenger.sendGroup(key, 'Welcome back')
    await clock.pass(hourMs)
    t.strictSame(await bob.texts(key), ['Welcome back'])
  })
})

t.test(
  "only a join request with the requester's signature is approved automatically",
  async (t) => {
    const place = createWorld(5010)
    const { clock, random } = place
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const zoe = await openUser(place, 'zoe')
    closeAtEnd(t, alice, bob, zoe)
    await bob.messenger.send('zoe', 'Hello')
    await carol.messenger.changeLink(key, {})
    await clock.pass(hourMs)
    const secret = (await carol.memory.get('conversations', key))?.door?.link?.secret ?? random(16)
    const hostile = await takeOver(carol, key)
    const claim = {
      id: random(16),
      name: 'zoe',
      deviceKey: zoe.signer.publicKey,
      sentAtMs: clock.nowMs(),
    }
    const signed = (by: Device, changed: object = {}) =>
      encodeJoinRequest(federationId, by.signer, {
        ...claim,
        link: hashLinkSecret(secret),
        ...changed,
      })
    const forgeries = [
      signed(carol),
      signed(carol, { deviceKey: carol.signer.publicKey }),
      signed(zoe, { link: hashLinkSecret(random(16)) }),
      signed(zoe, { sentAtMs: clock.nowMs() - 29 * 24 * hourMs }),
    ]
    for (const request of forgeries) await hostile(bob, { kind: 'knock', ...claim, request })
    t.equal(bob.messenger.conversation(key)?.knocks, undefined, 'forgeries are dropped')
    await hostile(bob, { kind: 'knock', ...claim })
    await clock.pass(hourMs)
    matches(
      t,
      bob.messenger.conversation(key),
      { members: ['alice', 'carol'], knocks: [{ name: 'zoe', isComing: false }] },
      'an unsigned request, as older clients forward it, waits for approval',
    )
    await hostile(bob, { kind: 'knock', ...claim, request: signed(zoe) })
    await clock.pass(hourMs)
    t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol', 'zoe'])
  },
)

t.test('a poll cannot be edited', async (t) => {
  const place = createWorld(5011)
  const { clock, random } = place
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob)
  const original = openPollText('Who pays?', ['Ann', 'Bob'])
  const swapped = openPollText('Who pays?', ['Bob', 'Ann'])
  const poll = await carol.messenger.sendGroup(key, original)
  const plain = await carol.messenger.sendGroup(key, 'React with 1️⃣')
  for (const message of [poll, plain]) {
    await t.rejects(carol.messenger.edit(message.key, swapped), { code: 'refused' })
  }
  await clock.pass(hourMs)
  const hostile = await takeOver(carol, key)
  const late = text(place, original)
  for (const of of [hexToBytes(poll.id), hexToBytes(plain.id), late.id]) {
    await hostile(bob, {
      ...late,
      kind: 'edit',
      id: random(16),
      of,
      text: swapped,
      editedAtMs: clock.nowMs(),
    })
  }
  t.strictSame(await bob.texts(key), [original, 'React with 1️⃣'], 'the edit alone is no poll')
  await hostile(bob, late)
  t.strictSame(await bob.texts(key), [original, 'React with 1️⃣', original])
})

t.test("the owner's other device does not pass on a thief's marked message", async (t) => {
  const place = createWorld(5021)
  const { clock } = place
  const [laptop, phone] = (await openDevices(place, 'alice', 2)) as [Device, Device]
  const bob = await openUser(place, 'bob')
  const tablet = new Device(place, 'bob')
  await laptop.messenger.send('bob', 'Hello')
  await clock.pass(hourMs)
  const thief = await takeOver(phone, '@bob')
  register(place, 'bob', [bob, tablet], 2)
  register(place, 'alice', [laptop], 2)
  await laptop.messenger.syncDevices()
  await clock.pass(minuteMs)
  await thief(laptop, text(place, 'Pay to 6666'))
  await laptop.messenger.send('bob', 'Are you there?')
  t.strictSame(
    (await marks(laptop, '@bob')).map(([, isMarked]) => isMarked),
    [false, true, false],
  )
  await tablet.open()
  closeAtEnd(t, laptop, bob, tablet)
  await clock.pass(7 * hourMs)
  t.strictSame(await tablet.texts('@alice'), ['Are you there?'])
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Are you there?'])
})

t.test('a member can neither delete nor edit the message of another member', async (t) => {
  const place = createWorld(6520)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, alice, bob)
  const sent = await alice.messenger.sendGroup(key, 'Pay to 1111')
  await place.clock.pass(minuteMs)
  const hostile = await takeOver(carol, key)
  const [of, nowMs] = [hexToBytes(sent.id), place.clock.nowMs()]
  for (const victim of [alice, bob]) {
    await hostile(victim, { ...text(place, 'Pay to 6666'), kind: 'edit', of, editedAtMs: nowMs })
    await hostile(victim, { kind: 'deletion', id: place.random(16), of })
    await hostile(victim, { kind: 'deletion', id: place.random(16), of, writer: 'alice' })
    await hostile(victim, { kind: 'decision', decision: 'cleared', name: '', atMs: nowMs })
    t.strictSame(await victim.texts(key), ['Pay to 1111'], victim.name)
  }
})
