/** Tests groups: membership, the order of commits, and what happens when members leave. */
import t from 'tap'
import { createDeviceMlsEngine } from '../../../client/messaging/mls/engine.js'
import { decodeGroup } from '../../../client/messaging/mls/group.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { matches } from '../../support/matches.js'
import { encryptionKeyOf, withCopiedKey } from '../copied-key.js'
import { noFaults } from './office-settings.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { closeAll, createGroupOfThree, joined } from './three-members.js'

t.test('tracks the delivery of a group message per member', async (t) => {
  const place = createWorld(21)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  t.strictSame(bob.messenger.conversation(key)?.title, 'Walks')
  t.equal(bob.messenger.conversation(key)?.creator, 'alice')
  await bob.messenger.sendGroup(key, 'To the lake?')
  carol.kill()
  const state = async () => (await bob.messenger.history(key)).at(-1)
  await place.clock.until(async () => {
    const { deliveries } = (await state()) ?? {}
    return deliveries?.alice?.state === 'delivered'
  }, 'alice has it')
  await place.clock.pass(10_000)
  t.equal((await state())?.state, 'stored', 'the least far')
  await carol.open()
  await place.clock.until(async () => (await state())?.state === 'delivered', 'carol has it')
  t.strictSame(await alice.texts(key), ['To the lake?'])
  await closeAll([alice, bob, carol])
})

t.test(
  'the first message of a new group is shown after the note that the reader joined',
  async (t) => {
    const place = createWorld(30)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    place.office.faults = { ...noFaults, delayMsMax: 2_000 }
    let key = ''
    const begun = alice.messenger.createGroup('Walks', ['bob']).then((made) => {
      key = made
      return alice.messenger.sendGroup(made, 'To the lake?')
    })
    const hasText = async () => key !== '' && (await bob.texts(key)).length === 1
    await place.clock.until(hasText, 'bob has it')
    await begun
    const shown = await bob.messenger.history(key)
    t.strictSame(
      shown.map(({ note, text }) => note ?? text),
      ['joined', 'To the lake?'],
    )
    // Let envelopes in flight arrive first, because closing waits for them.
    place.office.faults = noFaults
    await place.clock.pass(60_000)
    await closeAll([alice, bob])
  },
)

t.test('envelopes to several members are sent one by one, the first without delay', async (t) => {
  const place = createWorld(29)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  await place.clock.pass(60_000)
  const mail = place.office.mail(alice.address, () => true)
  const sentAtMs = new Map<string, number>()
  await alice.messenger.close()
  alice.options = {
    mail: {
      ...mail,
      post(letter, deadline) {
        if (!sentAtMs.has(letter.recipient)) sentAtMs.set(letter.recipient, place.clock.elapsedMs())
        return mail.post(letter, deadline)
      },
    },
  }
  await alice.open()
  const writtenAtMs = place.clock.elapsedMs()
  await alice.messenger.sendGroup(key, 'Who comes?')
  await place.clock.until(() => sentAtMs.size === 2, 'both')
  const [first = -1, second = -1] = [...sentAtMs.values()].map((atMs) => atMs - writtenAtMs)
  t.equal(first, 0)
  t.ok(second > 200 && second < 10_000, `${second} ms later`)
  await closeAll([alice, bob, carol])
})

t.test(
  'if two changes race, one wins the commit slot and the other is redone on top of it',
  async (t) => {
    const place = createWorld(22)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    const erin = await openUser(place, 'erin')
    await Promise.all([bob.messenger.invite(key, ['dave']), carol.messenger.invite(key, ['erin'])])
    for (const each of [alice, bob, carol, dave, erin]) {
      const others = ['alice', 'bob', 'carol', 'dave', 'erin'].filter((name) => name !== each.name)
      await place.clock.until(joined(each.messenger, key, others), `${each.name} sees all`)
    }
    await erin.messenger.acceptRequest(key)
    await erin.messenger.sendGroup(key, 'Hello all')
    for (const each of [alice, bob, carol, dave]) {
      await place.clock.until(async () => (await each.texts(key)).includes('Hello all'), 'heard')
      t.strictSame(each.warnings(), [])
    }
    await closeAll([alice, bob, carol, dave, erin])
  },
)

t.test('a member that crashes while changing a group resumes the change', async (t) => {
  for (const isDurable of [false, true]) {
    for (let at = 1; at <= 4; at++) {
      const place = createWorld(40 + at)
      const { alice, bob, carol, key } = await createGroupOfThree(place)
      const dave = await openUser(place, 'dave')
      await bob.messenger.invite(key, ['dave'])
      bob.cut = { afterCommits: bob.commits + at, isDurable }
      const isIn = joined(dave.messenger, key, ['alice', 'bob', 'carol'])
      await place.clock.until(async () => {
        if (!bob.isAlive) await bob.open()
        return isIn() && joined(carol.messenger, key, ['alice', 'bob', 'dave'])()
      }, `dave in, though bob was cut off at ${at}`)
      t.ok(isIn())
      await closeAll([alice, bob, carol, dave])
    }
  }
})

t.test('follows a commit that only the sequencer has because its sender crashed', async (t) => {
  const place = createWorld(29)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  await openUser(place, 'dave')
  const erin = await openUser(place, 'erin')
  await place.clock.pass(60_000)
  await bob.messenger.invite(key, ['dave'])
  // Bob crashes after the commit is durable and has won its slot, so he sends it to no other member.
  bob.cut = { afterCommits: bob.commits + 2, isDurable: false }
  await place.clock.until(() => !bob.isAlive, 'bob is gone')
  await place.clock.until(joined(alice.messenger, key, ['bob', 'carol', 'dave']), 'alice has it')
  t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'bob'], 'carol was not told')
  await carol.messenger.invite(key, ['erin'])
  const all = ['alice', 'bob', 'dave', 'erin']
  await place.clock.until(joined(carol.messenger, key, all), 'carol took it, and made hers anew')
  await place.clock.until(joined(erin.messenger, key, ['alice', 'bob', 'carol', 'dave']), 'erin in')
  t.strictSame(carol.warnings(), [])
  await closeAll([alice, carol, erin])
})

t.test(
  'a member that missed a commit buffers later messages, fetches the commit and reads them',
  async (t) => {
    const place = createWorld(30)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    place.office.swallowed.add('carol')
    await bob.messenger.invite(key, ['dave'])
    await place.clock.until(joined(dave.messenger, key, ['alice', 'bob', 'carol']), 'dave in')
    await place.clock.pass(60_000)
    place.office.swallowed.clear()
    await bob.messenger.sendGroup(key, 'after it')
    await place.clock.pass(60_000)
    t.strictSame(await carol.texts(key), [], 'not yet')
    await carol.messenger.close()
    await carol.open()
    await place.clock.until(async () => (await carol.texts(key)).includes('after it'), 'read')
    t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'bob', 'dave'])
    await closeAll([alice, bob, carol, dave])
  },
)

t.test(
  'a removed member reads nothing further, and a leaving member is removed by another',
  async (t) => {
    const place = createWorld(23)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    await alice.messenger.sendGroup(key, 'Hello')
    await place.clock.until(async () => (await carol.texts(key)).length === 1, 'carol reads')
    await bob.messenger.remove(key, 'carol')
    await place.clock.until(
      () => carol.messenger.conversation(key)?.standing === 'removed',
      'carol knows',
    )
    await alice.messenger.sendGroup(key, 'Without carol')
    await place.clock.until(async () => (await bob.texts(key)).length === 2, 'bob reads')
    await place.clock.pass(60_000)
    t.strictSame(await carol.texts(key), ['Hello'])
    const [hello] = (await alice.messenger.history(key)).filter(({ text }) => text === 'Hello')
    t.strictSame(
      hello?.deliveries?.carol,
      { state: 'delivered', isConfirmed: true },
      'carol says so when she has to go',
    )
    await t.rejects(carol.messenger.sendGroup(key, 'Hey'), { code: 'refused' })
    await t.rejects(alice.messenger.remove(key, 'alice'), { code: 'invalid-input' })
    await alice.messenger.sendGroup(key, 'Are you going?')
    await place.clock.until(async () => (await bob.texts(key)).length === 3, 'bob reads')
    await bob.messenger.leave(key)
    t.equal(bob.messenger.conversation(key)?.standing, 'left')
    await t.rejects(bob.messenger.sendGroup(key, 'Hm'), { code: 'refused' })
    await place.clock.until(joined(alice.messenger, key, []), 'bob is gone')
    const history = await alice.messenger.history(key)
    const notes = history.flatMap(({ note, names }) => (note ? [`${note} ${names?.join()}`] : []))
    t.strictSame(notes, ['created bob,carol', 'removed carol', 'left bob'])
    const deliveries = history.find(({ text }) => text === 'Are you going?')?.deliveries
    t.strictSame(
      deliveries,
      { bob: { state: 'delivered', isConfirmed: true } },
      'what he has read, he says before he goes',
    )
    await closeAll([alice, bob, carol])
  },
)

t.test(
  'a member who was offline, removed and invited again reads the messages from before the removal',
  async (t) => {
    const place = createWorld(27)
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const carol = await openUser(place, 'carol')
    await bob.messenger.close()
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await place.clock.pass(60_000)
    await carol.messenger.acceptRequest(key)
    await place.clock.pass(10 * 86_400_000)
    await carol.messenger.sendGroup(key, 'Are you back?')
    await place.clock.pass(60_000)
    await alice.messenger.remove(key, 'bob')
    // Bob's first invitation expires.
    await place.clock.pass(5 * 86_400_000)
    await alice.messenger.invite(key, ['bob'])
    await place.clock.pass(60_000)
    await bob.open()
    await place.clock.pass(3_600_000)
    t.strictSame(await bob.texts(key), ['Are you back?'])
    await closeAll([alice, bob, carol])
  },
)

t.test('only a member who was added after the founding has joined late', async (t) => {
  const place = createWorld(24)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  await alice.messenger.invite(key, ['dave'])
  await place.clock.until(joined(dave.messenger, key, ['alice', 'bob', 'carol']), 'dave in')
  await dave.messenger.acceptRequest(key)
  const all = [alice, bob, carol, dave]
  t.strictSame(
    all.map(({ messenger }) => messenger.conversation(key)?.isJoinedLate),
    [undefined, undefined, undefined, true],
  )
  await closeAll(all)
})

t.test('a new title reaches all members', async (t) => {
  const place = createWorld(24)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  await carol.messenger.rename(key, 'Long walks')
  for (const each of [alice, bob, carol]) {
    await place.clock.until(
      () => each.messenger.conversation(key)?.title === 'Long walks',
      'renamed',
    )
  }
  await t.rejects(bob.messenger.rename(key, 'two\nlines'), { code: 'invalid-input' })
  await closeAll([alice, bob, carol])
})

t.test(
  'a group whose sequencer is gone can be recreated, and the old group names its successor',
  async (t) => {
    const place = createWorld(25)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const next = await bob.messenger.recreate(key, 'The home of alice is gone.')
    await place.clock.until(
      () => carol.messenger.conversation(key)?.successor === next,
      'carol told',
    )
    await place.clock.until(joined(carol.messenger, next, ['alice', 'bob']), 'carol in')
    t.equal(carol.messenger.conversation(next)?.title, 'Walks')
    t.equal(carol.messenger.conversation(next)?.creator, 'bob')
    await t.rejects(bob.messenger.sendGroup(key, 'Old'), { code: 'refused' })
    await bob.messenger.sendGroup(next, 'New')
    await place.clock.until(async () => (await alice.texts(next)).includes('New'), 'goes on')
    await closeAll([alice, bob, carol])
  },
)

t.test('creates no group if one of the members cannot be reached', async (t) => {
  const place = createWorld(26)
  const alice = await openUser(place, 'alice')
  await openUser(place, 'bob')
  await t.rejects(alice.messenger.createGroup('Two', ['bob', 'nobody']), { code: 'unknown-name' })
  t.strictSame(alice.messenger.conversations(), [])
  await alice.messenger.close()
})

t.test(
  'a new device joins a direct conversation whose creator has left the sequencer',
  async (t) => {
    const place = createWorld(54)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    await alice.messenger.send('bob', 'before')
    await place.clock.until(async () => (await bob.texts('@alice')).length === 1, 'before')
    const second = new Device(place, 'alice')
    register(place, 'alice', [alice, second], 2)
    place.office.register({
      ...place.office.registered('alice'),
      sequence: 3,
      homeNodes: [new Uint8Array(32).fill(1)],
    })
    await second.open()
    await alice.messenger.syncDevices()
    await place.clock.until(
      () => second.messenger.conversation('@bob') !== undefined,
      'in the pair',
    )
    await bob.messenger.send('alice', 'to both')
    for (const each of [alice, second]) {
      await place.clock.until(async () => (await each.texts('@bob')).includes('to both'), 'to both')
    }
    await second.messenger.send('bob', 'from the second')
    await place.clock.until(async () => (await bob.texts('@alice')).length === 3, 'all three')
    t.strictSame(await bob.texts('@alice'), ['before', 'to both', 'from the second'])
    t.strictSame(alice.warnings(), [])
    await closeAll([alice, bob, second])
  },
)

t.test('removes a device of a contact that is no longer listed', async (t) => {
  const place = createWorld(28)
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  const bob = await openUser(place, 'bob')
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await bob.messenger.send('alice', 'hello')
  await place.clock.until(async () => (await phone.texts('@bob')).length === 1, 'hello')
  laptop.kill()
  phone.kill()
  register(place, 'alice', [laptop], 2)
  await bob.messenger.checkContact('alice')
  await place.clock.until(
    () => bob.messenger.conversation('@alice')?.changesWaiting === 0,
    'removed',
  )
  await laptop.open()
  await bob.messenger.send('alice', 'only for one')
  await place.clock.until(
    async () => (await laptop.texts('@bob')).length === 2,
    'the laptop has it',
  )
  t.equal(laptop.messenger.conversation('@bob')?.ownDevices, 1, 'the phone is no member')
  t.strictSame(bob.warnings(), [])
  await closeAll([laptop, bob])
})

t.test(
  'does not remove an active member when a node reports the invitation as expired',
  async (t) => {
    const place = createWorld(36)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    await carol.messenger.close()
    carol.options = {
      mail: {
        ...place.office.mail(carol.address, () => true),
        stateOf: async () => 'expired',
      },
    }
    await carol.open()
    await carol.messenger.invite(key, ['dave'])
    await place.clock.until(joined(dave.messenger, key, ['alice', 'bob', 'carol']), 'dave in')
    await dave.messenger.acceptRequest(key)
    await dave.messenger.sendGroup(key, 'Hello')
    await place.clock.until(async () => (await carol.texts(key)).length === 1, 'heard')
    await place.clock.pass(86_400_000)
    t.strictSame(carol.messenger.conversation(key)?.members, ['alice', 'bob', 'dave'])
    t.strictSame(carol.warnings(), [])
    await closeAll([alice, bob, carol, dave])
  },
)

t.test(
  'an invited device that copies a member’s key is left out, and the others join',
  async (t) => {
    const place = createWorld(27)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    const dave = await openUser(place, 'dave')
    const mallory = new Device(place, 'mallory')
    register(place, 'mallory', [mallory], 1)
    const engine = await createDeviceMlsEngine({
      name: 'mallory',
      signer: mallory.signer,
      signatures: portableSignatures,
      random: place.random,
      isCertified: () => true,
    })
    const state = (await alice.memory.get('states', key))?.state ?? new Uint8Array()
    const copied = encryptionKeyOf(decodeGroup(engine, state), 1)
    mallory.options = {
      openMailbox: ({ keyPackages, ...others }) =>
        place.office.openMailbox({
          ...others,
          keyPackages: {
            ...keyPackages,
            async make(...asked) {
              const { packages } = await keyPackages.make(...asked)
              const changed = packages.map((one) => withCopiedKey(engine, one, copied))
              return { packages: await Promise.all(changed) }
            },
          },
        }),
    }
    await mallory.open()
    await alice.messenger.invite(key, ['mallory', 'dave'])
    await place.clock.until(joined(dave.messenger, key, ['alice', 'bob', 'carol']), 'dave in')
    matches(t, alice.warnings(), [
      /^not-changed: 'mallory' could not be added: .*'mallory' has the encryption key of '(bob|carol)'/,
    ])
    t.strictSame(mallory.messenger.conversations(), [])
    await closeAll([alice, bob, carol, dave, mallory])
  },
)

t.test('tells an invited user to accept the group before writing there', async (t) => {
  const place = createWorld(6705)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const key = await alice.messenger.createGroup('Walks', ['bob'])
  await place.clock.until(joined(bob.messenger, key, ['alice']), 'bob in')
  await t.rejects(bob.messenger.sendGroup(key, 'Hello'), {
    code: 'refused',
    message: /not accepted/,
  })
  await closeAll([alice, bob])
})
