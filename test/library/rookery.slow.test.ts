/** Programs that write to each other, through a mixnet and one real node. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import {
  ClientError,
  openRookery,
  type Rookery,
  type RookeryOptions,
  restoreHome,
} from '../../client/library/index.js'
import { startCluster } from '../../tools/testing/index.js'
import { temporaryFolder } from '../client/local-federation.js'
import { rookery as commandLine } from '../client/rookery.js'
import { matches } from '../support/matches.js'

const cluster = await startCluster({ users: ['alice', 'bob', 'carol'] })
const folder = temporaryFolder('rookery-library-')
t.teardown(async () => {
  await cluster.close()
  folder.remove()
})
const { alice, bob, carol } = cluster.users
const passphrase = 'correct horse'

/** The next message, dealt with. */
async function heardBy(rookery: Rookery, notes = false) {
  for await (const message of rookery.messages({ notes })) {
    await message.done()
    return message
  }
  throw new Error('It was closed.')
}

/** Gives the answers to lookups to whoever asked last first, once there are so many. */
function turnRound({ client }: Rookery, count: number): void {
  if (client === undefined) throw new Error('It is online.')
  const { lookup } = client
  const waiting: (() => void)[] = []
  const answerAll = async () => {
    for (const answer of waiting.splice(0).reverse()) {
      answer()
      await pause(0)
    }
  }
  Object.assign(client, {
    async lookup(...asked: Parameters<typeof lookup>) {
      const found = await lookup(...asked)
      await new Promise<void>((resolve) => {
        waiting.push(resolve)
        if (waiting.length === count) void answerAll()
      })
      return found
    },
  })
}

t.test('a text, its answer, and how far they came', async (t) => {
  const sent = await alice.send('Bob', 'hello')
  matches(t, sent, { state: 'stored', text: 'hello', conversation: '@bob', sender: 'alice' })
  const heard = await heardBy(bob)
  matches(t, heard, { sender: 'alice', text: 'hello', id: sent.id, group: undefined })
  matches(t, await heard.reply('hello alice', { wait: 'delivered' }), { state: 'delivered' })
  matches(t, await heardBy(alice), { text: 'hello alice', replyTo: sent.id })
  matches(t, await alice.history('@bob'), [{ text: 'hello' }, { text: 'hello alice' }])
  matches(t, await alice.send('bob', 'later', { wait: 'written' }), {
    state: 'waiting',
    reason: /sent as soon as possible/,
  })
  matches(t, await heardBy(bob), { text: 'later' })
  matches(t, await alice.conversations(), [{ key: '@bob', kind: 'pair' }])
  t.equal(await bob.unread('@alice'), 0)
})

t.test('a program that shows the history says what was read', async (t) => {
  await alice.send('bob', 'one')
  await alice.send('bob', 'two')
  while ((await bob.unread('@Alice')) < 2) await pause(50)
  const [first] = await bob.history('@alice', { limit: 2 })
  if (first !== undefined) await bob.markRead([first])
  t.equal(await bob.unread('@alice'), 1)
  matches(t, await heardBy(bob), { text: 'two' })
})

t.test('a reaction, an edit and a deletion', async (t) => {
  const { key } = await alice.send('bob', 'three')
  const heard = await heardBy(bob)
  const lastOf = async (rookery: Rookery, conversation: string) =>
    (await rookery.history(conversation, { limit: 1 }))[0]
  matches(t, await bob.react(heard.key, '🎉'), { reactions: [{ name: 'bob', emoji: '🎉' }] })
  // It would wait like a receipt.
  await (await bob.messenger()).hurry()
  while ((await lastOf(alice, '@bob'))?.reactions === undefined) await pause(50)
  await alice.edit(key, 'four')
  while ((await lastOf(bob, '@alice'))?.text !== 'four') await pause(50)
  matches(t, await lastOf(bob, '@alice'), { edited: { earlier: [{ text: 'three' }] } })
  await t.rejects(bob.edit(heard.key, 'five'), { code: 'refused' })
  await t.rejects(bob.react(heard.key, 'five'), { code: 'invalid-input' })
  await alice.deleteForAll(key)
  while ((await lastOf(bob, '@alice'))?.note !== 'deleted') await pause(50)
  await t.rejects(bob.react(heard.key, '🎉'), { code: 'unknown-name' })
  const unchecked = alice as unknown as { react(key: string): Promise<unknown> }
  await t.rejects(unchecked.react(key), { code: 'invalid-input' })
})

t.test('why a text does not arrive', async (t) => {
  await t.rejects(alice.send('nobody', 'hello'), { code: 'unknown-name' })
  await t.rejects(alice.send('no body', 'hello'), { code: 'invalid-name' })
  await t.rejects(alice.send('bob', ''), { code: 'invalid-input' })
  const dave = await cluster.open()
  await dave.client?.register('dave')
  const sent = await alice.send('dave', 'hello')
  matches(
    t,
    sent,
    { state: 'waiting', reason: /no device of this name has logged in/ },
    'he was never online',
  )
  await t.rejects(dave.register('bob'), { code: 'taken', details: { holder: {} } })
  await dave.register('dave')
  matches(t, await alice.send('dave', 'are you there?'), { state: 'stored' })
  matches(t, await heardBy(dave), { text: 'hello' }, 'what waited goes first')
  await dave.close()
  await t.rejects(dave.lookup('bob'), { code: 'closed' })
  await t.rejects(dave.send('bob', 'hello'), { code: 'closed' })
  await dave.close()
})

t.test('texts that are sent at once keep their order, whatever each waits for', async (t) => {
  const newcomer = await cluster.open()
  await newcomer.register('mia')
  turnRound(newcomer, 4)
  const refused = newcomer.send('bob', 'never', { signal: AbortSignal.abort() })
  const sent = [
    ...['1', '2', '3'].map((text) => newcomer.send('Bob', text)),
    newcomer.send('bob', '4', { wait: 'written' }),
    // It is told who holds this name before the first text to bob may leave, and does not wait for that.
    newcomer.send('carol', 'hello'),
  ]
  await t.rejects(refused, { code: 'aborted' })
  const texts = (await Promise.all(sent)).map(({ text }) => text)
  t.strictSame(texts, ['1', '2', '3', '4', 'hello'])
  for (const text of ['1', '2', '3', '4']) matches(t, await heardBy(bob), { sender: 'mia', text })
  matches(t, await heardBy(carol), { text: 'hello' })
  await newcomer.close()
})

t.test('who is who', async (t) => {
  matches(t, await alice.lookup('bob'), { status: 'held', name: 'bob' })
  matches(t, await alice.lookup('nobody', { assurance: 'quorum' }), { status: 'absent' })
  matches(t, await alice.contacts.check('bob'), { name: 'bob', state: 'known' })
  t.equal(await alice.contacts.safetyNumber('bob'), await bob.contacts.safetyNumber('alice'))
  matches(t, await bob.contacts.accept('alice'), { name: 'alice' })
  await t.rejects(alice.contacts.accept('nobody'), { code: 'unknown-name' })
  await t.rejects(alice.contacts.dismiss('bob'), { code: 'unknown-name' })
})

t.test('a group', async (t) => {
  const walks = await alice.groups.create('Walks', ['bob'])
  matches(t, walks, { title: 'Walks', members: ['bob'], standing: 'open' })
  matches(t, await alice.groups.send(walks.key, 'To the lake?'), { state: 'stored' })
  const heard = await heardBy(bob)
  matches(t, heard, { text: 'To the lake?', group: { title: 'Walks', key: walks.key } })
  matches(t, await heard.reply('Yes!'), { state: 'stored', conversation: walks.key })
  matches(t, await heardBy(alice), { text: 'Yes!', sender: 'bob' })
  matches(t, await alice.groups.invite(walks.key, ['carol']), { members: ['bob', 'carol'] })
  matches(t, await heardBy(carol, true), {
    kind: 'note',
    note: 'joined',
    group: { key: walks.key },
  })
  matches(t, await alice.groups.rename(walks.key, 'Swims'), { title: 'Swims' })
  matches(t, await heardBy(carol, true), { note: 'renamed', text: 'Swims' })
  matches(t, await carol.groups.accept(walks.key), { standing: 'open', title: 'Swims' })
  matches(t, await carol.groups.leave(walks.key), { standing: 'left' })
  await t.rejects(carol.groups.send(walks.key, 'Still here'), { code: 'refused' })
  await t.rejects(alice.groups.invite('0123', ['carol']), { code: 'unknown-name' })
  matches(t, await bob.groups.list(), [{ key: walks.key }])
})

t.test('people come into a group by its link, also from a command line', async (t) => {
  const { key } = await alice.groups.create('Swimmers', ['bob'])
  t.equal(await alice.groups.link(key), undefined)
  const link = (await alice.groups.changeLink(key, { entry: 'by-hand' })) ?? ''
  const isAsked = (name: string) =>
    new Promise<void>((resolve) => {
      const stop = alice.onEvent((event) => {
        if (event.kind !== 'group-changed') return
        if (!event.conversation.knocks?.some((one) => one.name === name)) return
        stop()
        resolve()
      })
    })
  const byNora = isAsked('nora')
  const nora = await cluster.open()
  await nora.register('nora')
  matches(t, await nora.groups.join(link), { joining: { title: 'Swimmers', state: 'asked' } })
  await byNora
  matches(t, await alice.groups.letIn(key, 'nora'), { members: ['bob', 'nora'] })
  matches(t, await heardBy(nora, true), { note: 'joined', group: { key, standing: 'open' } })
  matches(t, await nora.groups.join(link), { group: { key } })
  await t.rejects(nora.groups.join(link.slice(0, 50)), {
    code: 'invalid-input',
    message: /cut off/,
  })
  await nora.close()

  const home = join(folder.path, 'otto')
  const otto = await cluster.open({ home, passphrase })
  await otto.register('otto')
  await otto.close()
  const passphraseFile = join(folder.path, 'passphrase')
  writeFileSync(passphraseFile, `${passphrase}\n`, { mode: 0o600 })
  const run = (...words: string[]) =>
    commandLine([...words, '--home', home], { ROOKERY_PASSPHRASE_FILE: passphraseFile })
  const byOtto = isAsked('otto')
  matches(t, await run('group', 'join', link), {
    exitCode: 0,
    stdout: /asked to join 'Swimmers'/,
  })
  matches(t, await run('group', 'list'), {
    stdout: /Swimmers: waiting for approval \(alice, bob\)/,
  })
  await byOtto
  await alice.groups.letIn(key, 'otto')
  matches(t, await run('login'), { exitCode: 0 })
  matches(t, await run('group', 'link', 'swimmers'), { exitCode: 0, stdout: /^rookery-group:/ })
  const ended = await run('group', 'link', 'swimmers', '--for', 'nobody')
  matches(t, ended, { exitCode: 0, stdout: /has no link/ })
})

t.test('a home: one program after the other, and the command line in turn', async (t) => {
  const home = join(folder.path, 'erin')
  const open = (more: RookeryOptions = {}) => cluster.open({ home, passphrase, ...more })
  const first = await open()
  t.equal(first.name, undefined)
  await t.rejects(first.send('alice', 'hello'), { code: 'no-name' })
  matches(t, await first.register('erin'), { changed: true, homes: [{ state: 'live' }] })
  await t.rejects(open(), { code: 'locked' })
  await alice.send('erin', 'one')
  await alice.send('erin', 'two')
  const heard: string[] = []
  const mistake = async () => {
    for await (const { text } of first.messages()) {
      heard.push(text)
      if (text === 'two') throw new Error('a mistake')
    }
  }
  await t.rejects(mistake(), { message: 'a mistake' })
  t.strictSame(heard, ['one', 'two'])
  await first.close()

  const passphraseFile = join(folder.path, 'passphrase')
  writeFileSync(passphraseFile, `${passphrase}\n`, { mode: 0o600 })
  const run = (...words: string[]) =>
    commandLine([...words, '--home', home], { ROOKERY_PASSPHRASE_FILE: passphraseFile })
  matches(t, await run('send', 'bob', 'by hand'), { exitCode: 0, stdout: 'stored\n' })
  matches(t, await heardBy(bob), { sender: 'erin', text: 'by hand' })

  // What the home was made with serves from now on.
  const second = await openRookery({ home, passphrase })
  t.equal(second.name, 'erin')
  for await (const message of second.messages()) {
    t.equal(message.text, 'two', 'it was not dealt with')
    matches(t, await message.reply('I have it'), { state: 'stored' })
    // Ends the loop, which so asks for no other one.
    await message.done()
    await second.close()
  }
  matches(t, await heardBy(alice), { text: 'I have it' })
  matches(t, await run('inbox'), { exitCode: 0, stdout: /^No new messages/ })
})

t.test('several names in one home: one speaks', async (t) => {
  const home = join(folder.path, 'family')
  const open = (more: RookeryOptions = {}) => cluster.open({ home, passphrase, ...more })
  const first = await open()
  await first.register('fay')
  t.equal(first.name, 'fay')
  matches(t, await first.register('gus'), { name: 'gus', homes: [] })
  t.equal(first.name, 'fay')
  matches(t, await alice.send('gus', 'welcome'), { state: 'waiting' }, 'he was never online')
  await first.close()
  const undecided = await open()
  t.equal(undecided.name, undefined)
  await t.rejects(undecided.conversations(), { code: 'no-name', message: /fay, gus/ })
  await undecided.close()
  const gus = await open({ name: 'gus' })
  matches(t, await gus.login(), [{ state: 'live', isSupplied: true }])
  await alice.send('gus', 'hello gus')
  matches(t, await heardBy(gus), { text: 'welcome' })
  matches(t, await heardBy(gus), { text: 'hello gus' })
  await gus.close()
  const stranger = await open({ name: 'hal' })
  await t.rejects(stranger.login(), { code: 'no-name' })
  await stranger.close()
})

t.test('a second device of a name: asked for, added, and removed', async (t) => {
  const desk = await cluster.open()
  await desk.register('kim')
  await alice.send('kim', 'to the desk')
  matches(t, await heardBy(desk), { text: 'to the desk' })

  const phone = await cluster.open()
  await t.rejects(phone.devices.joined('kim'), { code: 'invalid-input' })
  const [code = '', same] = await Promise.all(['Kim', '@kim'].map(phone.devices.request))
  t.equal(same, code, 'one key for both')
  t.strictSame(await phone.devices.requests(), [{ name: 'kim', code }])
  const stop = new AbortController()
  const stopped = phone.devices.joined('kim', { signal: stop.signal })
  stop.abort()
  await t.rejects(stopped, { code: 'aborted' })

  await t.rejects(desk.devices.request('kim'), { code: 'invalid-input' })
  await t.rejects(desk.devices.add(code.slice(0, -1)), { code: 'invalid-input' })
  await t.rejects(alice.devices.add(code), { code: 'not-owner' })
  const joined = phone.devices.joined('kim')
  const both = await desk.devices.add(code)
  matches(t, both, [{ isHere: true }, { isHere: false }])
  t.strictSame(await desk.devices.add(code), both)
  await joined
  t.equal(phone.name, 'kim')
  t.strictSame(await phone.devices.requests(), [])
  matches(t, await phone.login(), [{ state: 'live', isSupplied: true }])

  await bob.send('kim', 'to both')
  matches(t, await heardBy(desk), { text: 'to both' })
  matches(t, await heardBy(phone), { text: 'to both' })
  // The desk lets it into what it had begun before.
  while (!(await phone.conversations()).some(({ key }) => key === '@alice')) await pause(100)
  await phone.send('alice', 'from the phone')
  matches(t, await heardBy(alice), { sender: 'kim', text: 'from the phone' })

  const [here, other] = both.map(({ key }) => key)
  if (here === undefined || other === undefined) throw new Error('There are two.')
  await t.rejects(desk.devices.remove(here), { code: 'invalid-input', message: /you are using/ })
  await t.rejects(phone.devices.remove(here), { code: 'not-owner' })
  matches(t, await desk.devices.remove(other), [{ isHere: true }])
  matches(t, await phone.devices.list(), [{ isHere: false }])
  t.strictSame(await phone.devices.requests(), [{ name: 'kim', code }], 'it can be added again')
  await t.rejects(desk.devices.remove(here), { message: /the only device/ })
  await phone.close()
  await desk.close()
})

t.test('offline: reads, and keeps what is written until it is online again', async (t) => {
  const home = join(folder.path, 'ivy')
  const online = await cluster.open({ home, passphrase })
  await online.register('ivy')
  await online.send('alice', 'hello')
  matches(t, await heardBy(alice), { sender: 'ivy', text: 'hello' })
  await online.close()
  const offline = await cluster.open({ home, passphrase, offline: true })
  matches(t, await offline.history('@alice'), [{ text: 'hello' }])
  matches(t, await offline.send('alice', 'from the train'), { state: 'waiting', reason: /offline/ })
  await t.rejects(offline.lookup('bob'), { code: 'unreachable' })
  await offline.close()
  const again = await cluster.open({ home, passphrase })
  await again.login()
  matches(t, await heardBy(alice), { text: 'from the train' })
  await again.close()
})

t.test('a backup: a new device in the place of the lost one', async (t) => {
  const lost = await cluster.open({ home: join(folder.path, 'lou'), passphrase })
  await lost.register('lou')
  await lost.send('alice', 'hello')
  matches(t, await heardBy(alice), { sender: 'lou' })
  await alice.send('lou', 'not read yet')
  for await (const message of lost.messages()) {
    t.equal(message.text, 'not read yet')
    break
  }
  const pieces: Uint8Array<ArrayBuffer>[] = []
  for await (const piece of lost.backup('battery')) pieces.push(piece)
  await lost.close()
  await t.rejects(lost.backup('battery').next(), { code: 'closed' })

  const home = join(folder.path, 'lou again')
  const restored = await restoreHome({ home, passphrase }, new Blob(pieces), 'battery')
  matches(t, restored, { messages: 2, devices: [{ name: 'lou', isOwned: true }] })
  const found = await openRookery({ home, passphrase })
  t.equal(found.name, 'lou')
  await t.rejects(found.login(), { code: 'not-owner', message: /replaceDevices/ })
  matches(t, await found.conversations(), [{ key: '@alice' }])
  t.equal((await found.history('@alice')).length, 2, 'what was said can be read')
  matches(t, await found.contacts.list(), [{ name: 'alice' }])
  t.equal(await found.unread('@alice'), 1)
  await t.rejects(found.send('alice', 'too early'), { code: 'not-owner' })
  await found.replaceDevices()
  matches(t, await found.login(), [{ state: 'live' }])
  matches(t, await heardBy(found), { text: 'not read yet' })
  matches(t, await found.send('alice', 'I am back'), { state: 'stored' })
  matches(t, await heardBy(alice), { text: 'I am back' })
  matches(t, await alice.send('lou', 'welcome'), { state: 'stored' })
  matches(t, await heardBy(found), { text: 'welcome' })
  const { certificate: before } = await found.register('lou')
  await found.replaceDevices()
  const { certificate: after } = await found.register('lou')
  t.equal(after.registration.sequence, before.registration.sequence, 'nothing was left to do')
  await found.close()
})

t.test('what is under way when everything closes', async (t) => {
  const one = await cluster.open()
  await one.register('jim')
  const states: string[] = []
  const stop = one.onEvent((event) => {
    if (event.kind === 'state-change') states.push(event.message.state ?? '')
  })
  const loop = (async () => {
    for await (const message of one.messages()) t.fail(message.text)
    return 'ended'
  })()
  await one.send('bob', 'last words', { wait: 'written' })
  await one[Symbol.asyncDispose]()
  stop()
  t.equal(await loop, 'ended')
  matches(t, await heardBy(bob), { text: 'last words' })
  t.ok(states.includes('stored'), states.join())
})

t.test('a node that is away for a while', async (t) => {
  await cluster.killNode(1)
  const waiting = await alice.send('bob', 'are you there?', { timeoutMs: 1_000 })
  t.ok(['waiting', 'sent'].includes(waiting.state), waiting.state)
  const toNobodyYet = await alice.send('zoe', 'hello', { timeoutMs: 1_000 })
  matches(t, toNobodyYet, { state: 'waiting', reason: /No node has accepted it yet/ })
  await t.rejects(alice.lookup('somebody', { timeoutMs: 1_000 }), ClientError)
  await cluster.startNode(1)
  matches(t, await heardBy(bob), { text: 'are you there?' })
})

t.test('a conversation is archived, keeps its texts for a while, and is deleted', async (t) => {
  await alice.send('carol', 'one')
  await heardBy(carol)
  await t.rejects(carol.setLifetime('@alice', 3_600_000), { code: 'refused' })
  await carol.contacts.accept('alice')
  matches(t, await carol.archive('@Alice'), { isArchived: true })
  const heard: string[] = []
  const stop = carol.onEvent(({ kind }) => heard.push(kind))
  matches(t, await carol.setLifetime('@alice', 3_600_000), { lifetimeMs: 3_600_000 })
  await alice.send('carol', 'two')
  matches(t, await heardBy(carol), { text: 'two' })
  const conversation = async (rookery: Rookery, name: string) =>
    (await rookery.conversations()).find(({ key }) => key === `@${name}`)
  matches(t, await conversation(carol, 'alice'), { isArchived: false })
  // She hears of it when carol's word has come.
  while ((await conversation(alice, 'carol'))?.lifetimeMs !== 3_600_000) await pause(50)
  await t.rejects(carol.setLifetime('@alice', 5), { code: 'invalid-input' })
  await carol.deleteConversation('@alice')
  t.equal(await conversation(carol, 'alice'), undefined)
  t.strictSame(await carol.history('@alice'), [])
  t.ok(heard.includes('conversation-deleted'))
  stop()
  await alice.send('carol', 'three')
  matches(t, await heardBy(carol), { text: 'three' })
  matches(t, await carol.history('@alice'), [{ text: 'three' }])
})
