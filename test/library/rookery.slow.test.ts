/**
 * Tests library users that exchange messages through a local mixnet and one real node. Scenarios that need neither the
 * mixnet nor other processes are in conversations.slow.test.ts.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import {
  ClientError,
  openRookery,
  type RookeryOptions,
  restoreHome,
} from '../../client/library/index.js'
import { startCluster } from '../../tools/testing/index.js'
import { temporaryFolder } from '../client/local-federation.js'
import { rookery as commandLine } from '../client/rookery.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { nextMessage } from './next-message.js'

const cluster = await startCluster({ users: ['alice', 'bob'] })
const folder = temporaryFolder('rookery-library-')
t.teardown(async () => {
  await cluster.close()
  folder.remove()
})
const { alice, bob } = cluster.users
const passphrase = 'correct horse'

t.test('sends a message and a reply, and reports their delivery states', async (t) => {
  const sent = await alice.send('Bob', 'hello')
  matches(t, sent, { state: 'stored', text: 'hello', conversation: '@bob', sender: 'alice' })
  const heard = await nextMessage(bob)
  matches(t, heard, { sender: 'alice', text: 'hello', id: sent.id, group: undefined })
  matches(t, await heard.reply('hello alice', { wait: 'delivered' }), { state: 'delivered' })
  matches(t, await nextMessage(alice), { text: 'hello alice', replyTo: sent.id })
  matches(t, await alice.history('@bob'), [{ text: 'hello' }, { text: 'hello alice' }])
  matches(t, await alice.send('bob', 'later', { wait: 'written' }), {
    state: 'waiting',
    reason: /sent as soon as possible/,
  })
  matches(t, await nextMessage(bob), { text: 'later' })
  matches(t, await alice.conversations(), [{ key: '@bob', kind: 'pair' }])
  t.equal(await bob.unread('@alice'), 0)
})

t.test('programs and the command line take turns using one data directory', async (t) => {
  const home = join(folder.path, 'erin')
  const open = (more: RookeryOptions = {}) =>
    cluster.open({ home, passphrase, scryptCost, ...more })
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
  matches(t, await nextMessage(bob), { sender: 'erin', text: 'by hand' })

  // The data directory remembers the settings that it was created with.
  const second = await openRookery({ home, passphrase })
  t.equal(second.name, 'erin')
  for await (const message of second.messages()) {
    t.equal(message.text, 'two', 'it was not dealt with')
    matches(t, await message.reply('I have it'), { state: 'stored' })
    // Closing ends the loop, so it does not request another message.
    await message.done()
    await second.close()
  }
  matches(t, await nextMessage(alice), { text: 'I have it' })
  matches(t, await run('inbox'), { exitCode: 0, stdout: /^No new messages/ })
})

t.test('a device restored from a backup replaces the lost one', async (t) => {
  const lost = await cluster.open({ home: join(folder.path, 'lou'), passphrase, scryptCost })
  await lost.register('lou')
  await lost.send('alice', 'hello')
  matches(t, await nextMessage(alice), { sender: 'lou' })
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
  const restored = await restoreHome({ home, passphrase, scryptCost }, new Blob(pieces), 'battery')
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
  matches(t, await nextMessage(found), { text: 'not read yet' })
  matches(t, await found.send('alice', 'I am back'), { state: 'stored' })
  matches(t, await nextMessage(alice), { text: 'I am back' })
  matches(t, await alice.send('lou', 'welcome'), { state: 'stored' })
  matches(t, await nextMessage(found), { text: 'welcome' })
  const { certificate: before } = await found.register('lou')
  await found.replaceDevices()
  const { certificate: after } = await found.register('lou')
  t.equal(after.registration.sequence, before.registration.sequence, 'nothing was left to do')
  await found.close()
})

t.test('closing sends queued messages and ends running loops', async (t) => {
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
  matches(t, await nextMessage(bob), { text: 'last words' })
  t.ok(states.includes('stored'), states.join())
})

t.test('delivers messages after a temporary outage of the node', async (t) => {
  await cluster.killNode(1)
  const waiting = await alice.send('bob', 'are you there?', { timeoutMs: 1_000 })
  t.ok(['waiting', 'sent'].includes(waiting.state), waiting.state)
  const toNobodyYet = await alice.send('zoe', 'hello', { timeoutMs: 1_000 })
  matches(t, toNobodyYet, { state: 'waiting', reason: /No node has accepted it yet/ })
  await t.rejects(alice.lookup('somebody', { timeoutMs: 1_000 }), ClientError)
  await cluster.startNode(1)
  matches(t, await nextMessage(bob), { text: 'are you there?' })
})
