/** Checks which recorded envelopes a thief can decrypt with a stolen home, and when a last-resort key package is deleted. */
import t from 'tap'
import { decodeContent } from '../../../client/messaging/content/content.js'
import { decodeInner } from '../../../client/messaging/content/envelope-content.js'
import { open } from '../../../client/messaging/envelope/envelope.js'
import type { MailboxOptions } from '../../../client/messaging/mail/mail.js'
import { openEngine } from '../../../client/messaging/mls/engine.js'
import { decodeGroup, type Group } from '../../../client/messaging/mls/group.js'
import { join } from '../../../client/messaging/mls/joining.js'
import { messageFacts, receive } from '../../../client/messaging/mls/messages.js'
import { type MessengerOptions, openMessenger } from '../../../client/messaging/talk/messenger.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { Device, federationId, one, register, type World, world } from './people.js'

const minuteMs = 60_000
const dayMs = 86_400_000

/** Returns a person whose one-time key packages are used up, and a function that copies the home as a thief would. */
async function victim(place: World, name: string) {
  const device = new Device(place, name)
  register(place, name, [device], 1)
  const options = device.begin()
  await device.open()
  place.office.loseKeyPackages(name)
  return { device, steal: () => stealHome(place, device, options) }
}

/** @returns a function that lists the texts which the copy can decrypt, of all envelopes that nodes have ever stored */
async function stealHome(
  { office, random }: World,
  { memory, name }: Device,
  options: MessengerOptions,
) {
  const [packages, states] = [await memory.all('packages'), await memory.all('states')]
  const { signer, opener } = options.device
  const { signatures } = options
  const engine = await openEngine({ name, signer, signatures, random, isCertified: () => true })
  return async (): Promise<string[]> => {
    const groups: Group[] = states.map(({ state }) => decodeGroup(engine, state))
    const texts = new Set<string>()
    for (const { envelope } of office.accepted) {
      const opened = await open(envelope, { federationId, name }, [opener])
      const inner = opened && decodeInner(opened)
      if (inner?.kind !== 'mls') continue
      const facts = messageFacts(inner.message)
      if (facts?.kind === 'welcome') {
        const own = packages.find(({ key }) => facts.keyPackageRefs.map(bytesToHex).includes(key))
        if (own !== undefined) groups.push((await join(engine, inner.message, own)).group)
        continue
      }
      for (const [i, group] of groups.entries()) {
        const received = await receive(engine, group, inner.message)
        if ('group' in received) groups[i] = received.group
        const content = received.kind === 'application' && decodeContent(received.content)
        if (content && content.kind === 'text') texts.add(content.text)
      }
    }
    return [...texts]
  }
}

const lastResortsOf = async ({ memory }: Device) =>
  (await memory.all('packages')).filter(({ isLastResort }) => isLastResort)

t.test('a chat that began with the last resort is closed to a thief after a month', async (t) => {
  const place = world(701)
  const alice = await one(place, 'alice')
  const { device: bob, steal } = await victim(place, 'bob')
  const write = async (text: string, thenMs: number) => {
    await alice.messenger.send('bob', text)
    await place.clock.pass(thenMs)
  }
  await write('first', minuteMs)
  await bob.messenger.acceptRequest('@alice')
  await write('second', 27 * dayMs)
  const beforeDeletion = await steal()
  t.strictSame(await beforeDeletion(), ['first', 'second'], 'Welcomes may still be on their way')
  await write('third', 4 * dayMs)
  const afterDeletion = await steal()
  t.strictSame(await afterDeletion(), [])
  t.strictSame(await bob.texts('@alice'), ['first', 'second', 'third'])
  t.strictSame([alice.warnings(), bob.warnings()], [[], []])
})

t.test('a Welcome to the replaced last resort still opens after 27 days on its way', async (t) => {
  const place = world(702)
  const [alice, carol] = [await one(place, 'alice'), await one(place, 'carol')]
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
})

t.test('the old secret stays while a home node may still give the package out', async (t) => {
  const place = world(703)
  const alice = await one(place, 'alice')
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

t.test('strangers cause at most one new last resort a day', async (t) => {
  const place = world(704)
  const { device: bob } = await victim(place, 'bob')
  await place.clock.pass(dayMs + minuteMs)
  for (const name of ['mallory', 'trudy', 'oscar']) {
    place.office.loseKeyPackages('bob')
    await (await one(place, name)).messenger.send('bob', 'hi')
    await place.clock.pass(minuteMs)
    await bob.messenger.close()
    await bob.open()
  }
  t.strictSame(
    (await lastResortsOf(bob)).map(({ isUsed }) => isUsed),
    [true, true],
  )
})
