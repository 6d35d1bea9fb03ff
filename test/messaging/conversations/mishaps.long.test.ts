/** Tests situations in which a message could be lost while its sender believes that it is being delivered. */
import t from 'tap'
import { encodeMlsMessage } from 'ts-mls'
import { ClientError } from '../../../client/core/errors.js'
import { encodeInner } from '../../../client/messaging/content/inner-message.js'
import { sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import { foreignWaitingBytesMax } from '../../../client/messaging/runtime/limits.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { noFaults } from './office-settings.js'
import { createWorld, Device, federationId, openUser, register, type World } from './people.js'

async function last(device: Device, conversation: string) {
  const all = await device.messenger.history(conversation)
  return all.filter(({ kind }) => kind === 'text').at(-1)
}

async function stateOf(device: Device, conversation: string) {
  return (await last(device, conversation))?.state
}

t.test('reaches a contact who has only a new device, as after restoring a backup', async (t) => {
  for (const isNoticed of [true, false]) {
    const place = createWorld(isNoticed ? 81 : 82)
    const { clock } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    await alice.messenger.send('bob', 'Hello')
    await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
    bob.kill()
    const restored = new Device(place, 'bob')
    register(place, 'bob', [restored], 2, bob.signer.publicKey)
    await restored.open()
    await alice.messenger.checkContact('bob')
    // Test both cases: the lost device has been removed from the group, or not yet.
    if (isNoticed) await clock.pass(3_600_000)
    await alice.messenger.send('bob', 'Are you back?')
    await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'delivered')
    t.strictSame(await restored.texts('@alice'), ['Are you back?'])
    await restored.messenger.send('alice', 'I am.')
    await clock.until(async () => (await stateOf(restored, '@alice')) === 'delivered', 'answer')
    t.equal((await alice.texts('@bob')).at(-1), 'I am.')
    for (const each of [alice, restored]) await each.messenger.close()
  }
})

t.test('a first message that expired with its Welcome arrives when it is retried', async (t) => {
  const place = createWorld(83)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  place.office.swallowed.add('bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(15 * 86_400_000)
  t.equal(await stateOf(alice, '@bob'), 'expired')
  place.office.swallowed.clear()
  const message = await last(alice, '@bob')
  await alice.messenger.retry(message?.key ?? '')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'second try')
  t.strictSame(await bob.texts('@alice'), ['Hello'])
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('resends an envelope that a relay accepted but never forwarded', async (t) => {
  const place = createWorld(84)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
  office.relayed.add('bob')
  await alice.messenger.send('bob', 'Still there?')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'queued', 'queued')
  office.relayed.clear()
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'by a home')
  office.relayed.add('bob')
  await alice.messenger.send('bob', 'And now?')
  await clock.pass(15 * 86_400_000)
  t.equal(await stateOf(alice, '@bob'), 'expired')
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('reuses the last-resort key package across restarts', async (t) => {
  const place = createWorld(85)
  const bob = await openUser(place, 'bob')
  const lastResorts = async () =>
    (await bob.memory.all('packages')).filter(({ isLastResort }) => isLastResort).length
  for (let i = 0; i < 5; i++) {
    await bob.messenger.close()
    place.office.loseKeyPackages('bob')
    await bob.open()
  }
  t.equal(await lastResorts(), 1)
  await bob.messenger.close()
  await place.clock.pass(31 * 86_400_000)
  place.office.loseKeyPackages('bob')
  await bob.open()
  t.equal(await lastResorts(), 2, 'it is a month old')
  await bob.messenger.close()
})

t.test('sends messages written before a restart ahead of those written after it', async (t) => {
  const place = createWorld(86)
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  place.office.isDown = true
  for (const text of ['one', 'two', 'three']) await alice.messenger.send('bob', text)
  await alice.messenger.close()
  await alice.open()
  await alice.messenger.send('bob', 'four')
  const drafts = await alice.memory.all('drafts')
  const places = drafts.map(({ place }) => place ?? 0)
  t.strictSame(
    [...places].sort((a, b) => a - b),
    places,
  )
  t.equal(new Set(places).size, 4)
  for (const each of [alice, bob]) await each.messenger.close()
})

/** Seals arbitrary bytes for a device, which requires only its public device key. */
async function junk(
  { random }: World,
  { name, signer }: Device,
  message: Uint8Array,
  messageId = random(16),
) {
  const sealing = { federationId, name, deviceKeys: [signer.publicKey], random }
  const envelope = await sealEnvelope({ ...sealing, inner: encodeInner(message) })
  return { messageId, envelope, storedAtMs: undefined }
}

function noMessage({ random }: World, epoch: bigint, groupId = random(32), bytes = 64): Uint8Array {
  return encodeMlsMessage({
    ...({ version: 'mls10', wireformat: 'mls_private_message' } as const),
    privateMessage: {
      ...({ groupId, epoch, contentType: 'application' } as const),
      authenticatedData: new Uint8Array(),
      encryptedSenderData: random(28),
      ciphertext: new Uint8Array(bytes),
    },
  })
}

t.test('a forged envelope with the same id does not displace the real one', async (t) => {
  const place = createWorld(87)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const mail = office.mail(alice.address, () => true)
  alice.kill()
  alice.options = {
    mail: {
      ...mail,
      async post(letter, deadline) {
        // The first node that sees the id delivers a forged envelope to bob under it.
        const forged = await junk(place, bob, noMessage(place, 0n), letter.messageId)
        await office.direct.get(bob.address)?.(forged)
        return mail.post(letter, deadline)
      },
    },
  }
  await alice.open()
  await alice.messenger.send('bob', 'Hello')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
  t.strictSame(await bob.texts('@alice'), ['Hello'])
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('evicts buffered messages of unknown groups before those of known ones', async (t) => {
  const place = createWorld(88)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
  const [group] = await bob.memory.all('groups')
  const early = noMessage(place, 99n, hexToBytes(group?.key ?? ''))
  const take = office.direct.get(bob.address)
  await take?.(await junk(place, bob, early))
  const large = noMessage(place, 1n, place.random(32), 60_000)
  const fitting = Math.floor(foreignWaitingBytesMax / large.length)
  for (let i = 0; i < fitting + 10; i++) {
    await take?.(await junk(place, bob, large))
  }
  const waiting = await bob.memory.all('waiting')
  t.equal(waiting.length, fitting + 1)
  t.ok(waiting.some((row) => row.group === group?.key))
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('gives up with a warning on a change that loses its commit slot every time', async (t) => {
  const place = createWorld(89)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const walks = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.until(() => bob.messenger.conversation(walks) !== undefined, 'joined')
  alice.kill()
  const conflict = async () => {
    const { messageId, envelope } = await junk(place, alice, noMessage(place, 1n))
    return { outcome: 'conflict', messageId, envelope } as const
  }
  alice.options = {
    mail: { ...office.mail(alice.address, () => true), postInOrder: conflict },
  }
  await alice.open()
  await alice.messenger.remove(walks, 'bob')
  const isTold = () => alice.warnings().some((one) => one.startsWith('not-changed'))
  await clock.until(isTold, 'told')
  t.equal(alice.messenger.conversation(walks)?.changesWaiting, 0)
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test(
  'a group stays usable if its announced successor does not include this device',
  async (t) => {
    const place = createWorld(90)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    const mallory = await openUser(place, 'mallory')
    const walks = await alice.messenger.createGroup('Walks', ['bob', 'mallory'])
    const isIn = (each: Device) => each.messenger.conversation(walks) !== undefined
    await clock.until(() => isIn(bob) && isIn(mallory), 'joined')
    mallory.kill()
    const mail = office.mail(mallory.address, () => true)
    const withheld = new Set(['alice', 'bob'])
    mallory.options = {
      pace: { spreadMs: 0 },
      mail: {
        ...mail,
        async post(letter, deadline) {
          // Drop the first envelope to each member, which is the Welcome.
          const posted = { outcome: 'stored', node: mallory.signer.publicKey, untilMs: 0 } as const
          return withheld.delete(letter.recipient) ? posted : mail.post(letter, deadline)
        },
      },
    }
    await mallory.open()
    await mallory.messenger.acceptRequest(walks)
    await mallory.messenger.recreate(walks, 'because')
    const isTold = () => bob.messenger.conversation(walks)?.successor !== undefined
    await clock.until(isTold, 'told')
    await alice.messenger.sendGroup(walks, 'To the lake?')
    await clock.until(async () => (await bob.texts(walks)).length > 0, 'read')
    t.strictSame(await bob.texts(walks), ['To the lake?'])
    for (const each of [alice, bob, mallory]) await each.messenger.close()
  },
)

t.test('an invitation from an unknown name does not delay later messages', async (t) => {
  const place = createWorld(91)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const mallory = await openUser(place, 'mallory')
  await alice.messenger.send('bob', 'Hello')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
  await bob.messenger.close()
  const mail = office.mail(bob.address, () => true)
  bob.options = {
    mail: {
      ...mail,
      async addressee(name, ...others) {
        if (name === 'mallory') await clock.sleep(50_000)
        return mail.addressee(name, ...others)
      },
    },
  }
  const walks = await mallory.messenger.createGroup('Walks', ['bob'])
  await clock.settle()
  await bob.open()
  await alice.messenger.send('bob', 'Still there?')
  const isRead = async () => (await bob.texts('@alice')).includes('Still there?')
  await clock.until(isRead, 'read meanwhile', 20_000)
  t.equal(bob.messenger.conversation(walks), undefined, 'its maker is being looked up')
  const isIn = () => bob.messenger.conversation(walks) !== undefined
  await clock.until(isIn, 'joined', 3_600_000)
  for (const each of [alice, bob, mallory]) await each.messenger.close()
})

t.test(
  'fetch() resolves only after processing messages whose sender had to be looked up',
  async (t) => {
    const place = createWorld(92)
    const { clock, office } = place
    const alice = await openUser(place, 'alice')
    const bob = await openUser(place, 'bob')
    await bob.messenger.close()
    await alice.messenger.send('bob', 'Hello')
    await clock.until(async () => (await stateOf(alice, '@bob')) === 'stored', 'stored')
    office.faults = { ...noFaults, delayMsMax: 2_000 }
    await bob.open()
    // Wait until both envelopes are buffered: the Welcome from an unknown name, and the message.
    await clock.until(async () => (await bob.memory.all('waiting')).length === 2, 'taken')
    t.strictSame(await bob.texts('@alice'), [])
    const fetched = bob.messenger.fetch()
    let isOver = false
    void fetched.then(() => {
      isOver = true
    })
    await clock.until(() => isOver, 'fetched')
    t.strictSame(await bob.texts('@alice'), ['Hello'])
    for (const each of [alice, bob]) await each.messenger.close()
  },
)

t.test('no message is left waiting after a clock that was far ahead is set back', async (t) => {
  const place = createWorld(93)
  const { clock, office } = place
  const aheadMs = 300 * 86_400_000
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  await alice.messenger.send('bob', 'Hello')
  await clock.until(async () => (await stateOf(alice, '@bob')) === 'delivered', 'hello')
  clock.shift(aheadMs)
  office.isDown = true
  await alice.messenger.send('bob', 'Still there?')
  await clock.pass(60_000)
  clock.shift(-aheadMs)
  office.isDown = false
  const isThere = async () => (await stateOf(alice, '@bob')) === 'delivered'
  await clock.until(isThere, 'delivered', 3_600_000)
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Still there?'])
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('closing aborts envelopes in flight and starts no new ones', async (t) => {
  const place = createWorld(94)
  const { clock, office } = place
  const alice = await openUser(place, 'alice')
  const names = ['bob', 'carol', 'dave']
  for (const name of names) {
    const other = await openUser(place, name)
    await alice.messenger.send(name, 'Hello')
    await clock.until(async () => (await stateOf(alice, `@${name}`)) === 'delivered', 'hello')
    await other.messenger.close()
  }
  await alice.messenger.close()
  let posts = 0
  alice.options = {
    // Like the real `Mail`, abort running requests when the messenger closes, and reject new ones.
    mail: {
      ...office.mail(alice.address, () => true),
      post: (_letter, { signal }) => {
        posts += 1
        const error = new ClientError('aborted', 'Stopped.')
        // Hang instead of spinning for ever if the messenger keeps retrying.
        if (posts > 1_000) return new Promise(() => {})
        if (signal?.aborted) return Promise.reject(error)
        return new Promise((_, reject) => signal?.addEventListener('abort', () => reject(error)))
      },
    },
    // Make the mailbox close slowly.
    openMailbox: async (options) => {
      const mailbox = await office.openMailbox(options)
      const close = async () => {
        await new Promise((resolve) => setImmediate(resolve))
        await mailbox.close()
      }
      return { ...mailbox, close }
    },
  }
  await alice.open()
  for (const name of names) await alice.messenger.send(name, 'Still there?')
  await clock.until(() => posts === names.length, 'all are on their way')
  const before = alice.commits
  await alice.messenger.close()
  t.equal(posts, names.length, 'none began again')
  t.equal(alice.commits, before, 'they are due as they were')
})
