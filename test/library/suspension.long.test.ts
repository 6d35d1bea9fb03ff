/** A real node suspends names and reinstates them, while their contacts and groups carry on. */
import t, { type Test } from 'tap'
import { contextOf } from '../../client/core/client-context.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { CommonOptions, Rookery, RookeryEvent } from '../../client/library/rookery.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { issueOrder } from '../node/support/operators.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'

async function startCommunity(t: Test, options: CommonOptions = {}) {
  const federation = await startMemoryFederation(t)
  const open = (place = createInMemoryStorage()) =>
    federation.open({ ...place, close: () => {} }, { receiptDelayMs: 0, ...options })
  return {
    node: federation.node,
    open,
    async register(name: string, place = createInMemoryStorage()) {
      const rookery = await open(place)
      await rookery.register(name)
      return rookery
    },
    suspend: (name: string) => issueOrder([federation.node], ['suspend', name, '--reason', 'spam']),
    lift: (name: string) => issueOrder([federation.node], ['lift', name]),
  }
}

/** Makes a client ignore suspensions, as an older or a modified one does. Returns a function that undoes this. */
function ignoreSuspensions({ client }: Rookery): () => void {
  if (client === undefined) throw new TypeError('The Rookery is offline.')
  const { suspensions } = contextOf(client)
  Object.assign(suspensions, { remember: async () => {} })
  return () => Reflect.deleteProperty(suspensions, 'remember')
}

async function textsIn(rookery: Rookery, conversation: string): Promise<string[]> {
  const messages = await rookery.history(conversation)
  return messages.filter(({ kind }) => kind === 'text').map(({ text }) => text)
}

const untilShown = (rookery: Rookery, conversation: string, text: string) =>
  until(
    async () => (await textsIn(rookery, conversation)).includes(text),
    `${rookery.name} has '${text}'`,
  )

const untilSent = (rookery: Rookery) => until(async () => (await rookery.unsent()) === 0)

const deliveryOf = async (rookery: Rookery, key: string, name: string) =>
  (await rookery.message(key))?.deliveries?.[name]

async function untilConfirmed(rookery: Rookery, key: string, name: string): Promise<void> {
  await until(async () => {
    const delivery = await deliveryOf(rookery, key, name)
    return delivery?.state === 'delivered' && delivery.reason === undefined
  }, `${name} has confirmed the message`)
}

async function startChat(first: Rookery, second: Rookery) {
  const [from = '', to = ''] = [first.name, second.name]
  const hello = await first.send(to, 'hello')
  await untilShown(second, `@${from}`, 'hello')
  const reply = await second.send(from, 'hi')
  await untilConfirmed(first, hello.key, to)
  await untilConfirmed(second, reply.key, from)
  return hello
}

t.test('a contact hides what a suspended name sends, and gets it after a lift', async (t) => {
  const { register, suspend, lift } = await startCommunity(t)
  const [ann, eve] = [await register('ann'), await register('eve')]
  const hello = await startChat(eve, ann)
  const before = await ann.history('@eve')
  const [trusted] = await ann.contacts.list()
  const stopIgnoring = ignoreSuspensions(eve)
  await suspend('eve')
  const found = await ann.lookup('eve')
  matches(t, found, { status: 'held', suspension: { reason: 'spam' } })
  const suspension = found.status === 'held' ? found.suspension : undefined
  await t.rejects(ann.send('eve', 'stop it'), { code: 'suspended', details: { suspension } })
  t.strictSame(await ann.contacts.list(), [{ ...trusted, suspension }], 'the key stays pinned')

  const events: RookeryEvent['kind'][] = []
  const aboutNodes = ['home-state', 'repeat', 'next-node']
  ann.onEvent(({ kind }) => !aboutNodes.includes(kind) && events.push(kind))
  const insult = await eve.send('ann', 'an insult')
  await eve.edit(hello.key, 'edited')
  await eve.react(hello.key, '👎')
  await eve.profiles.set({ displayName: 'Rude' })
  await eve.flush()
  await untilSent(eve)
  await ann.fetch()
  t.strictSame(await ann.history('@eve'), before)
  t.strictSame(events, [])

  stopIgnoring()
  await eve.lookup('eve')
  await eve.checkDeliveries('@ann')
  matches(t, await deliveryOf(eve, insult.key, 'ann'), { state: 'stored' }, 'it was only fetched')

  await lift('eve')
  await eve.fetch()
  t.equal(eve.suspension, undefined)
  await ann.send('eve', 'welcome back')
  await untilShown(eve, '@ann', 'welcome back')
  await untilConfirmed(eve, insult.key, 'ann')
  await untilShown(ann, '@eve', 'edited')
})

t.test(
  'a message fails at once if its lookup finds the suspension, and can be retried',
  async (t) => {
    const { register, suspend, lift } = await startCommunity(t)
    const [ann, eve, bob] = [await register('ann'), await register('eve'), await register('bob')]
    await startChat(ann, eve)
    await suspend('eve')
    const failed = await ann.send('eve', 'are you there?')
    matches(t, failed, { state: 'failed', reason: /^The operators have suspended 'eve'/ })
    await t.rejects(bob.send('eve', 'hello'), { code: 'suspended' })
    await t.rejects(bob.groups.create('Walks', ['eve']), { code: 'suspended' })
    await lift('eve')
    await ann.retry(failed.key)
    await eve.fetch()
    await untilShown(eve, '@ann', 'are you there?')
  },
)

t.test('the lookup before a receipt finds a suspension', async (t) => {
  const { register, open, suspend } = await startCommunity(t)
  const place = createInMemoryStorage()
  const [earlier, eve] = [await register('ann', place), await register('eve')]
  await startChat(eve, earlier)
  await earlier.close()
  ignoreSuspensions(eve)
  await suspend('eve')
  await eve.send('ann', 'the first insult')
  const ann = await open(place)
  await ann.fetch()
  await until(async () => (await ann.contacts.list())[0]?.suspension !== undefined)
  await untilSent(ann)
  await eve.send('ann', 'another insult')
  await ann.fetch()
  t.strictSame(await textsIn(ann, '@eve'), ['hello', 'hi', 'the first insult'])
})

t.test('direct mode does not bypass a suspension', async (t) => {
  const { register, suspend } = await startCommunity(t, { isDirect: true })
  const registerWithStore = async (name: string) => {
    const place = createInMemoryStorage()
    const rookery = await register(name, place)
    const device = (await rookery.devices.list())[0]?.key ?? new Uint8Array()
    return [rookery, await place.messages(name, device)] as const
  }
  const [ann, store] = await registerWithStore('ann')
  const [eve, evesStore] = await registerWithStore('eve')
  await startChat(eve, ann)
  await until(async () =>
    (await evesStore.all('contacts')).some(({ addresses }) => Object.keys(addresses).length > 0),
  )
  ignoreSuspensions(eve)
  await suspend('eve')
  await ann.lookup('eve')
  const { key } = await eve.send('ann', 'an insult', { wait: 'written' })
  await until(async () => (await store.all('owed')).some(({ about }) => about === 'suspended'))
  t.strictSame(await textsIn(ann, '@eve'), ['hello', 'hi'])
  t.strictSame(await deliveryOf(eve, key, 'ann'), { state: 'sent' }, 'no node has stored it')
})

t.test('a stranger sees no request, invitation or join request of a suspended name', async (t) => {
  const { register, suspend } = await startCommunity(t)
  const [ann, bob, eve] = [await register('ann'), await register('bob'), await register('eve')]
  const { key } = await ann.groups.create('Walks', ['bob'])
  const link = (await ann.groups.changeLink(key, { entry: 'anybody' })) ?? ''
  await until(async () => (await bob.groups.list()).length === 1)
  ignoreSuspensions(eve)
  await suspend('eve')
  await eve.send('ann', 'an insult')
  await eve.groups.create('Insults', ['ann'])
  await eve.groups.join(link)
  await untilSent(eve)
  await ann.fetch()
  const conversations = await ann.conversations()
  t.strictSame(
    conversations.map(({ title, members, knocks, changesWaiting }) => ({
      title,
      members,
      knocks,
      changesWaiting,
    })),
    [{ title: 'Walks', members: ['bob'], knocks: undefined, changesWaiting: 0 }],
  )
})

t.test('a group carries on without suspended members, who catch up later', async (t) => {
  const { register, suspend, lift } = await startCommunity(t)
  const [eve, ann, bob] = [await register('eve'), await register('ann'), await register('bob')]
  await register('cleo')
  const dan = await register('dan')
  const { key } = await eve.groups.create('Walks', ['ann', 'bob', 'dan'], { hasAdmins: true })
  await eve.groups.changeRoles(key, { promote: ['ann'] })
  const untilAdmins = async (count: number) => {
    for (const member of [ann, bob, dan])
      await until(async () => (await member.groups.list())[0]?.roles?.admins.length === count)
  }
  await untilAdmins(2)
  for (const member of [ann, bob, dan]) await member.groups.accept(key)
  const membersAt = async (member: Rookery) => (await member.groups.list())[0]?.members.join()
  ignoreSuspensions(eve)
  await suspend('eve')
  for (const member of [ann, dan]) await member.lookup('eve')
  await eve.groups.send(key, 'an insult')
  await eve.groups.rename(key, 'Insults')
  await eve.groups.changeRoles(key, { promote: ['bob'] })
  await untilAdmins(3)
  t.strictSame(await textsIn(ann, key), [])
  t.equal((await ann.groups.list())[0]?.title, 'Walks', 'only the commit is applied')

  await suspend('dan')
  await ann.groups.remove(key, 'bob')
  await ann.groups.invite(key, ['cleo'])
  const sent = await ann.groups.send(key, 'without them')
  t.strictSame(Object.keys(sent.deliveries ?? {}), ['cleo'])
  await untilConfirmed(ann, sent.key, 'cleo')
  t.equal((await ann.message(sent.key))?.state, 'delivered')
  await untilSent(ann)
  t.equal(await membersAt(dan), 'ann,bob,eve', 'nodes have refused the commits for dan')

  await lift('dan')
  // A device that has not even noticed its suspension finds the lift in the regular lookup of its name.
  await (await dan.messenger()).syncHomes()
  await dan.fetch()
  await until(async () => (await membersAt(dan)) === 'ann,cleo,eve', 'dan has caught up')
  // Ann would otherwise trust her last lookup for a minute, and hide the message until her next one.
  await ann.lookup('dan')
  await dan.groups.send(key, 'back again')
  await untilShown(ann, key, 'back again')
  await ann.groups.send(key, 'welcome back')
  await untilShown(dan, key, 'welcome back')

  await ann.groups.remove(key, 'eve')
  await until(async () => (await membersAt(dan)) === 'ann,cleo', 'an admin can remove the creator')
})

t.test('members can send files in a group whose creator is suspended', async (t) => {
  const { register, suspend } = await startCommunity(t)
  const [eve, ann, bob] = [await register('eve'), await register('ann'), await register('bob')]
  const { key } = await eve.groups.create('Walks', ['ann', 'bob'])
  for (const member of [ann, bob]) {
    await until(async () => (await member.groups.list()).length === 1)
    await member.groups.accept(key)
  }
  await untilSent(ann)
  await suspend('eve')
  // Ann learns of the suspension only from the refusal of her first upload.
  for (const text of ['first', 'second']) {
    const content = Buffer.from(`the ${text} file`)
    await ann.groups.sendFile(key, content, { text, name: 'notes.txt' })
    const find = async () => (await bob.history(key)).find((one) => one.text === text)
    await until(async () => (await find()) !== undefined)
    const chunks = await Array.fromAsync(bob.fileOf((await find())?.key ?? ''))
    t.strictSame(Buffer.concat(chunks), content)
  }
})

t.test(
  'the suspended user learns why, keeps control of the name, and resumes after a lift',
  async (t) => {
    const { node, register, open, suspend, lift } = await startCommunity(t)
    const place = createInMemoryStorage()
    const [ann, eve, phone] = [await register('ann'), await register('eve', place), await open()]
    const devices = await eve.devices.add(await phone.devices.request('eve'))
    await issueOrder(
      [node],
      ['label', bytesToHex(node.nodeKey), 'Olga', '--contact', 'olga@example.org'],
    )
    await suspend('eve')
    await t.rejects(eve.fetch(), { code: 'suspended', message: /your name 'eve'/ })
    const { suspension } = eve
    matches(t, suspension, { reason: 'spam' })
    t.strictSame(
      eve.homes.map(({ state, suspension }) => ({ state, suspension })),
      [{ state: 'refused', suspension }],
    )
    await t.rejects(eve.send('ann', 'hello'), { code: 'suspended', details: { suspension } })
    t.strictSame(await eve.operators(), {
      members: [{ nodeKey: node.nodeKey, label: 'Olga', contact: 'olga@example.org' }],
    })
    const other = devices.find(({ isHere }) => !isHere)?.key ?? new Uint8Array()
    t.equal((await eve.devices.remove(other)).length, 1)
    t.ok((await Array.fromAsync(eve.backup('a passphrase'))).length > 0)

    await lift('eve')
    // This is the lookup that a mailbox makes every ten minutes.
    await (await eve.messenger()).syncHomes()
    await until(() => eve.homes[0]?.state === 'live')
    t.equal(eve.homes[0]?.suspension, undefined)
    await startChat(ann, eve)

    await suspend('eve')
    await eve.close()
    const reopened = await open(place)
    const states: unknown[] = []
    reopened.onEvent(
      (event) => event.kind === 'home-state' && states.push(event.homes[0]?.suspension?.reason),
    )
    await reopened.start()
    t.strictSame(states, ['spam'], 'a device that starts while suspended reports it')
    await reopened.client?.retire('eve')
    matches(t, await ann.lookup('eve'), { status: 'retired', suspension: { reason: 'spam' } })
  },
)
