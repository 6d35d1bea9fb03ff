/** Checks which recorded envelopes a thief can decrypt with a stolen store, and when devices replace their keys. */
import t from 'tap'
import { decodeContent } from '../../../client/messaging/content/content.js'
import { decodeInner } from '../../../client/messaging/content/inner-message.js'
import { openEnvelope } from '../../../client/messaging/envelope/envelope.js'
import type { MailboxOptions } from '../../../client/messaging/mail/mail.js'
import { type MessengerOptions, openMessenger } from '../../../client/messaging/messenger.js'
import { createDeviceMlsEngine } from '../../../client/messaging/mls/engine.js'
import { decodeGroup, type MlsGroupHandle } from '../../../client/messaging/mls/group.js'
import { joinGroup } from '../../../client/messaging/mls/joining.js'
import {
  decryptAndVerifyMessage,
  readMessageHeader,
} from '../../../client/messaging/mls/messages.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createWorld, Device, federationId, openUser, register, type World } from './people.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs

/** Returns a device whose one-time key packages are used up, and a function that copies its store as a thief would. */
async function victim(place: World, name: string) {
  const device = new Device(place, name)
  register(place, name, [device], 1)
  const options = device.begin()
  await device.open()
  place.office.loseKeyPackages(name)
  return { device, steal: () => stealHome(place, device, options) }
}

/**
 * Copies a device's store. Returns a function that tries the copy on all envelopes that nodes have ever stored, and
 * lists the texts it can decrypt.
 */
async function stealHome(
  { office, random }: World,
  { memory, name }: Device,
  options: MessengerOptions,
) {
  const [packages, states] = [await memory.all('packages'), await memory.all('states')]
  const { signer, opener } = options.device
  const { signatures } = options
  const engine = await createDeviceMlsEngine({
    name,
    signer,
    signatures,
    random,
    isCertified: () => true,
  })
  return async (): Promise<string[]> => {
    const groups: MlsGroupHandle[] = states.map(({ state }) => decodeGroup(engine, state))
    const texts = new Set<string>()
    for (const { envelope } of office.accepted) {
      const opened = await openEnvelope(envelope, { federationId, name }, [opener])
      const inner = opened && decodeInner(opened)
      if (inner?.kind !== 'mls') continue
      const facts = readMessageHeader(inner.message)
      if (facts?.kind === 'welcome') {
        const own = packages.find(({ key }) => facts.keyPackageRefs.map(bytesToHex).includes(key))
        if (own !== undefined) groups.push((await joinGroup(engine, inner.message, own)).group)
        continue
      }
      for (const [i, group] of groups.entries()) {
        const received = await decryptAndVerifyMessage(engine, group, inner.message)
        if ('group' in received) groups[i] = received.group
        const content = received.kind === 'application' && decodeContent(received.content)
        if (content && content.kind === 'text') texts.add(content.text)
      }
    }
    return [...texts]
  }
}

const epochsOf = async ({ memory }: Device) =>
  (await memory.all('groups')).map(({ epoch }) => epoch)
const lastResortsOf = async ({ memory }: Device) =>
  (await memory.all('packages')).filter(({ isLastResort }) => isLastResort)

t.test(
  'a thief gradually loses access to a chat that began with the last-resort key package',
  async (t) => {
    const place = createWorld(701)
    const alice = await openUser(place, 'alice')
    const { device: bob, steal } = await victim(place, 'bob')
    const write = async (text: string, thenMs: number) => {
      await alice.messenger.send('bob', text)
      await place.clock.pass(thenMs)
    }
    await write('first', minuteMs)
    await bob.messenger.acceptRequest('@alice')
    const beforeUpdate = await steal()
    await place.clock.pass(26 * minuteMs)
    await write('second', hourMs)
    const afterUpdate = await steal()
    await write('third', 28 * dayMs)
    await write('fourth', hourMs)
    await write('fifth', 3 * dayMs)
    const afterDeletion = await steal()

    t.strictSame(await bob.texts('@alice'), ['first', 'second', 'third', 'fourth', 'fifth'])
    t.strictSame(await beforeUpdate(), ['first'], 'the first update locks an early thief out')
    t.strictSame(
      await afterUpdate(),
      ['first', 'third'],
      'the monthly update locks a later one out',
    )
    t.strictSame(await afterDeletion(), [], 'the secret of the last resort is gone')
    t.strictSame([alice.warnings(), bob.warnings()], [[], []])
  },
)

t.test(
  'a Welcome for a replaced last-resort key package still opens after 27 days in transit',
  async (t) => {
    const place = createWorld(702)
    const [alice, carol] = [await openUser(place, 'alice'), await openUser(place, 'carol')]
    const { device: bob } = await victim(place, 'bob')
    await alice.messenger.send('bob', 'hello')
    await place.clock.pass(minuteMs)
    place.office.relayed.add('bob')
    await carol.messenger.send('bob', 'late')
    await place.clock.pass(minuteMs)
    carol.kill()
    await place.clock.pass(27 * dayMs)
    t.equal((await lastResortsOf(bob)).length, 2)
    place.office.relay()
    await place.clock.pass(minuteMs)
    t.strictSame(await bob.texts('@carol'), ['late'])
  },
)

t.test('keeps the old secret while a home node may still serve its key package', async (t) => {
  const place = createWorld(703)
  const alice = await openUser(place, 'alice')
  const bob = new Device(place, 'bob')
  register(place, 'bob', [bob], 1)
  const silent = {
    node: new Uint8Array(32).fill(1),
    state: 'unreachable',
    reason: undefined,
  } as const
  let supply: MailboxOptions['keyPackages'] | undefined
  let read: MailboxOptions['onRead']
  bob.program = (options) =>
    openMessenger({
      ...options,
      async openMailbox(mailboxOptions) {
        supply = mailboxOptions.keyPackages
        read = mailboxOptions.onRead
        const mailbox = await options.openMailbox(mailboxOptions)
        return { ...mailbox, homes: [...mailbox.homes, silent] }
      },
    })
  await bob.open()
  place.office.loseKeyPackages('bob')
  await alice.messenger.send('bob', 'hello')
  const hasUsedSecret = async () => (await lastResortsOf(bob)).some(({ isUsed }) => isUsed)
  await place.clock.pass(31 * dayMs)
  await read?.(silent.node, place.clock.nowMs())
  await place.clock.pass(dayMs)
  t.equal(await hasUsedSecret(), true, 'the second home node has no newer package')
  const { lastResort = new Uint8Array() } = (await supply?.make(0, { withLastResort: true })) ?? {}
  await supply?.notePublished?.(silent.node, lastResort)
  await place.clock.pass(30 * dayMs)
  t.equal(await hasUsedSecret(), true, 'a Welcome may wait in the unread mailbox there')
  await read?.(silent.node, place.clock.nowMs())
  await place.clock.pass(dayMs)
  t.equal(await hasUsedSecret(), false)
})

t.test('strangers cause at most one new last-resort key package a day', async (t) => {
  const place = createWorld(704)
  const { device: bob } = await victim(place, 'bob')
  await place.clock.pass(dayMs + minuteMs)
  for (const name of ['mallory', 'trudy', 'oscar']) {
    place.office.loseKeyPackages('bob')
    await (await openUser(place, name)).messenger.send('bob', 'hi')
    await place.clock.pass(minuteMs)
    await bob.messenger.close()
    await bob.open()
  }
  t.strictSame(
    (await lastResortsOf(bob)).map(({ isUsed }) => isUsed),
    [true, true],
  )
})

t.test('makes no leaf update in a message request or for a blocked name', async (t) => {
  const place = createWorld(705)
  const bob = await openUser(place, 'bob')
  await (await openUser(place, 'mallory')).messenger.send('bob', 'hi')
  await (await openUser(place, 'trudy')).messenger.send('bob', 'hi')
  await place.clock.pass(minuteMs)
  await bob.messenger.acceptRequest('@trudy')
  await bob.messenger.block('trudy')
  await place.clock.pass(dayMs)
  t.strictSame(await epochsOf(bob), [1, 1])
  await bob.messenger.acceptRequest('@mallory')
  await place.clock.pass(minuteMs)
  t.strictSame((await epochsOf(bob)).sort(), [1, 2], 'the update follows the acceptance')
})

t.test(
  'each member updates its leaf after joining, then monthly while the group is in use',
  async (t) => {
    const place = createWorld(706)
    const alice = await openUser(place, 'alice')
    const others = [await openUser(place, 'bob'), await openUser(place, 'carol')]
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
    await place.clock.pass(minuteMs)
    for (const { messenger } of others) await messenger.acceptRequest(key)
    await place.clock.pass(36 * minuteMs)
    t.strictSame(await epochsOf(alice), [3])
    const write = async (text: string, thenMs: number) => {
      await alice.messenger.sendGroup(key, text)
      await place.clock.pass(thenMs)
      return epochsOf(alice)
    }
    t.strictSame(await write('one', 20 * dayMs), [3], 'nothing is due before three weeks')
    await place.clock.pass(9 * dayMs)
    t.strictSame(await epochsOf(alice), [6], 'also the members who only read')
    await place.clock.pass(40 * dayMs)
    t.strictSame(await epochsOf(alice), [6], 'a silent conversation is left alone')
    t.strictSame(await write('two', 2 * hourMs), [9], 'until the next message')
    for (const device of others) t.strictSame(await device.texts(key), ['one', 'two'])
    for (const device of others) await device.messenger.close()
    // A receipt that followed the last update allows one more.
    await place.clock.pass(30 * dayMs)
    const epochs = await epochsOf(alice)
    t.strictSame(await write('three', 30 * dayMs), epochs, 'nobody has answered')
  },
)
