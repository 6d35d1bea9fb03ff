/** Tests the messaging commands without a network: help, bad input, and what works offline. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { formatDeviceCode, parseDeviceCode } from '../../client/library/devices/device-code.js'
import type { Conversation } from '../../client/messaging/events.js'
import type { ContactRow } from '../../client/messaging/store/rows/contact-rows.js'
import type { ConversationRow } from '../../client/messaging/store/rows/conversation-rows.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { CarrierError } from '../../client/mixnet/transport.js'
import { resolveDeviceKey } from '../../client/rpc/server/resolve-device.js'
import { openHome } from '../../client/store/home.js'
import { resolveGroup } from '../../client/tui/text/resolve-group.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { claim } from './rig.js'
import { brokenOutputs, runWithBrokenOutput, start } from './rookery.js'
import { helpOf, rookeryInProcess } from './rookery-in-process.js'
import { filled, smallFederation } from './small-federation.js'

const federation = smallFederation()
const invite = formatInvite({ federationId: federation.id, addresses: ['a.b@c'] })

interface Made {
  readonly folder: string
  readonly env: Record<string, string>
}

/** Creates a data directory with the given names, and with all the state that registering them would have stored. */
async function madeHome(folder: string, names: readonly string[]): Promise<Made> {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const home = openHome({
    folder: join(folder, 'home'),
    create: true,
    scryptCost,
    passphrase: async () => 'horse',
  })
  const mixnet = JSON.stringify({ kind: 'local', apiUrl: 'http://127.0.0.1:9/api' })
  home.saveSettings({ invite, mixnet })
  for (const name of names) {
    const owner = await home.keys.create({ name, purpose: 'owner' })
    const { publicKey } = await home.keys.create({ name, purpose: 'device' })
    const content = { ownerKey: owner.publicKey, devices: [publicKey] }
    const registration = claim(federation, name, content, owner)
    await home.memory.saveCertificate(federation.certify(registration))
  }
  home.close()
  const passphrase = join(folder, 'passphrase')
  writeFileSync(passphrase, 'horse\n', { mode: 0o600 })
  return {
    folder: join(folder, 'home'),
    env: {
      ROOKERY_HOME: join(folder, 'home'),
      ROOKERY_PASSPHRASE_FILE: passphrase,
      ROOKERY_TIMEOUT: '2',
    },
  }
}

/** Runs a command whose transport fails at once. A real one tries to reach the mixnet until the timeout. */
function offline(words: readonly string[], env: Record<string, string>) {
  const openCarrier = () => Promise.reject(new CarrierError('disconnected', 'there is no mixnet'))
  return rookeryInProcess(words, env, { ways: { openCarrier, openSeparateCarrier: openCarrier } })
}

function conversationWith(name: string): ConversationRow {
  return {
    key: `@${name}`,
    kind: 'pair',
    title: '',
    creator: name,
    standing: 'open',
    groups: [],
    requestTexts: 0,
  }
}

function textOf(sender: string, text: string): HistoryRow {
  const [shelf, atMs] = [`@${sender}`, Date.now()]
  return {
    key: `${shelf}/${text}`,
    shelf,
    place: atMs * 1_000,
    conversation: shelf,
    kind: 'text',
    direction: 'in',
    sender,
    id: filled(1, 16),
    text,
    sentAtMs: atMs,
    arrivedAtMs: atMs,
  }
}

t.test('each command has help', async (t) => {
  const cases: [words: string[], stdout: RegExp][] = [
    [[], /rookery send \[words\.\.\][\s\S]*7 saved and sent/],
    [['login'], /--stay[\s\S]*--receipt-delay[\s\S]*\[default: 10\]/],
    [['send'], /NAME TEXT…[\s\S]*--wait[\s\S]*rookery send bob hello there/],
    [['inbox'], /--all[\s\S]*--limit[\s\S]*--watch/],
    [['chat'], /--group/],
    [['home'], /add \[nodes\.\.\][\s\S]*remove <node>[\s\S]*move <from> \[to\]/],
    [['group'], /create <title> <names\.\.>[\s\S]*recreate <group>/],
    [['contacts'], /accept <name>/],
    [['devices'], /request <name>[\s\S]*add <code>[\s\S]*remove <device>/],
    [['export'], /--force[\s\S]*--backup-passphrase-file/],
    [['import'], /--replace-device/],
  ]
  for (const [words, stdout] of cases) {
    matches(t, await helpOf(words), { exitCode: 0, stdout, stderr: '' })
  }
})

t.test('bad input gives exit code 2 and an error message', async (t) => {
  const { folder, env } = await madeHome(join(t.testdir(), 'x'), ['alice', 'bob'])
  const cases: [words: string[], stderr: RegExp][] = [
    [['send'], /Missing recipient\. Use: rookery send NAME TEXT/],
    [['send', 'carol'], /Missing text/],
    [['send', 'carol', '   '], /Missing text/],
    [['send', 'c..', 'x'], /"c\.\." is not a valid name\. Use letters/],
    [['inbox', 'b ob'], /"b ob" is not a valid name/],
    [['send', 'carol', 'x', '--as', 'a..'], /"a\.\." is not a valid name/],
    [['send', 'carol', 'x'.repeat(20_345)], /too long: 20,345 characters, the limit is 16,000/],
    [['send', 'carol', '--wiat', 'x'], /Unknown option: --wiat\. Did you mean --wait\?/],
    [['group', 'lst'], /Unknown argument: lst\. Did you mean list\?/],
    [['group', 'rename', 'Friends'], /Missing title/],
    [['send', 'carol', 'x', '--wait', 'read'], /--wait must be one of stored, delivered, not read/],
    [['send', 'carol', 'x'], /several names: alice, bob\. Choose one with --as NAME/],
    [['send', 'carol', 'x', '--as', 'dora'], /do not have the name 'dora'/],
    [['inbox', 'carol', '--group', 'G'], /a name or --group, not both/],
    [['inbox', '--limit', '0'], /--limit must be a whole number/],
    [['inbox', '--receipt-delay', '-1'], /--receipt-delay must be a number of minutes, up to 1440/],
    [['chat'], /Missing name/],
    [['chat', 'carol', '--group', 'G'], /Missing name/],
    [['chat', 'carol'], /needs a terminal/],
    [['group'], /Missing command\. Try: rookery group list/],
    [['group', 'create', 'Friends'], /needs more arguments\. See rookery group create --help\n$/],
    [['conversations', 'archive'], /Missing conversation\. Give a NAME or --group GROUP/],
    [['conversations', 'lifetime', 'soon', 'bob'], /'soon' is not a valid time\. Use off, 1h/],
    [['devices'], /Missing command\. Try: rookery devices list alice/],
    [['devices', 'request', 'alice'], /already has the owner key of 'alice'/],
    [['import', join(folder, 'nothing')], /There is already a home in/],
    [['export', folder], /is not a regular file/],
  ]
  for (const [words, stderr] of cases) {
    const ended = await rookeryInProcess(words, env)
    matches(t, ended, { exitCode: 2, stdout: '', stderr }, words.join(' '))
  }
})

t.test('offline, sent messages wait and stored ones can be read', async (t) => {
  const { env } = await madeHome(join(t.testdir(), 'x'), ['alice'])
  const run = (...words: string[]) => rookeryInProcess(words, env)
  const sent = await run('send', 'bob', 'hello', 'there')
  matches(t, sent, {
    exitCode: 7,
    stdout: 'waiting\n',
    stderr: /will be sent later/,
  })
  const json = await run('send', 'bob', '--json', '--', '-1', 'degrees')
  matches(t, json.json(), { ok: false, state: 'waiting', text: '-1 degrees', sender: 'alice' })
  const all = await run('inbox', 'bob', '--all')
  matches(t, all, {
    exitCode: 5,
    stdout: /^bob\n {2}\S+ \S+ {2}alice: hello there {2}\(waiting\)\n/,
  })
  matches(t, (await run('inbox', '--all', '--limit', '1', '--json')).json(), {
    conversations: [{ key: '@bob', kind: 'pair', messages: [{ text: '-1 degrees' }] }],
  })
  matches(t, await run('inbox', 'carol'), { exitCode: 3, stderr: /no conversation with 'carol'/ })
  matches(t, await run('contacts'), { exitCode: 0, stdout: /No contacts yet/ })
  matches(t, await run('contacts', 'show', 'bob'), { exitCode: 3, stderr: /not a contact yet/ })
  matches(t, await run('group', 'list'), { exitCode: 0, stdout: /No groups/ })
  matches(t, await run('group', 'show', 'Friends'), { exitCode: 2, stderr: /No group 'Friends'/ })
  matches(t, await run('send', '--group', 'Friends', 'x'), {
    exitCode: 2,
    stderr: /No group 'Friends'/,
  })
  const piped = await start(['send', 'bob', '-', '--json'], env, 'one\ntwo\n').ended
  matches(t, piped.json(), { text: 'one\ntwo' })
  const typed = ['tea - or use --json -- for scripts', 'and a book '.repeat(1_000)].join(' ').trim()
  const wordy = await run('send', '@Carol', ...typed.split(' '))
  matches(t, wordy, { exitCode: 7, stdout: 'waiting\n' })
  const kept = await run('inbox', ' CAROL', '--all', '--json')
  matches(t, kept.json(), { conversations: [{ key: '@carol', messages: [{ text: typed }] }] })
  matches(t, await run('login'), { exitCode: 5, stdout: '' })
  // The first note creates a group, which needs a node.
  matches(t, await run('send', 'alice', 'x'), { exitCode: 5, stderr: /./ })
})

t.test('conversations can be archived and deleted, and their messages can disappear', async (t) => {
  const { env } = await madeHome(join(t.testdir(), 'x'), ['alice'])
  const run = (...words: string[]) => offline(['conversations', ...words], env)
  matches(t, await run(), { exitCode: 0, stdout: /No conversations yet/ })
  await offline(['send', 'bob', 'hello'], env)
  matches(t, await run('archive', 'bob', '--stay'), {
    stdout: /'bob' is archived, and stays archived/,
  })
  matches(t, (await run('--json')).json(), { conversations: [{ key: '@bob', isArchived: true }] })
  matches(t, await run('unarchive', '@Bob'), { stdout: /no longer archived/ })
  await offline(['send', 'carol', 'hello'], env)
  matches(t, await run('mute', 'bob'), { stdout: /'bob' is muted/ })
  matches(t, await run('pin', 'carol'), { stdout: /'carol' is pinned/ })
  matches(t, await run(), { stdout: /^carol +pinned\nbob +muted\n$/ })
  matches(t, await run('unmute', 'bob'), { stdout: /'bob' is no longer muted/ })
  matches(t, await run('delete', 'carol', '--yes'), { exitCode: 0 })
  const lifetime = await run('lifetime', '1w', 'bob')
  matches(t, lifetime, {
    stdout: /deletes new messages 1 week after they are read/,
    stderr: /do not disappear .* older version/,
  })
  matches(t, await run(), { stdout: /^bob +messages disappear after 1 week$/m })
  const all = await offline(['inbox', 'bob', '--all'], env)
  t.match(all.stdout, /alice set messages to disappear after 1 week\./)
  matches(t, await run('delete', 'bob', '--yes'), { exitCode: 0, stdout: /'bob' is deleted/ })
  matches(t, await run(), { stdout: /No conversations yet/ })
  matches(t, await run('delete', 'bob'), { exitCode: 3, stderr: /no conversation with 'bob'/ })
})

t.test('messages that could not be printed stay unread', async (t) => {
  const { folder, env } = await madeHome(join(t.testdir(), 'x'), ['alice'])
  const home = openHome({ folder, create: false, passphrase: async () => 'horse' })
  const [, device] = await home.keys.list()
  const messages = await home.messages('alice', device?.publicKey ?? filled(0, 33))
  await messages.commit([
    { table: 'conversations', put: conversationWith('bob') },
    { table: 'history', put: textOf('bob', 'hello') },
  ])
  home.close()
  for (const place of brokenOutputs) {
    const isQuiet = place === 'a closed pipe'
    for (const more of isQuiet ? [[]] : [['--json'], ['bob', '--limit', '1']]) {
      const ended = await runWithBrokenOutput(place, ['inbox', ...more], env)
      const what = `${place} ${more.join(' ')}`
      t.equal(ended.exitCode, 1, what)
      const said = /The output could not be written: ENOSPC/
      if (isQuiet) t.notMatch(ended.stderr, /could not be written/, what)
      else matches(t, ended.stderr, said, what)
    }
    const looked = await runWithBrokenOutput(place, ['whoami'], env)
    matches(t, looked, { exitCode: 1, stderr: isQuiet ? /^$/ : /could not be written/ })
  }
  matches(t, await offline(['inbox'], env), { stdout: /bob: hello/ })
  matches(t, await offline(['inbox'], env), { stdout: /^No new messages/ })
})

t.test("warns before the first message to a name that looks like a contact's", async (t) => {
  const { folder, env } = await madeHome(join(t.testdir(), 'x'), ['alice'])
  const home = openHome({ folder, create: false, passphrase: async () => 'horse' })
  const [owner, device] = await home.keys.list()
  const messages = await home.messages('alice', device?.publicKey ?? filled(0, 33))
  const key = owner?.publicKey ?? filled(0, 33)
  const contact: ContactRow = {
    key: 'annabell',
    pinnedKey: key,
    ownerKey: key,
    sequence: 0,
    devices: [],
    firstSeenMs: 0,
    addresses: {},
    toldUntilMs: 0,
  }
  await messages.commit([
    { table: 'contacts', put: contact },
    { table: 'conversations', put: conversationWith('annabell') },
  ])
  home.close()
  const warning = /Warning: 'annabe11' looks like your contact 'annabell'/
  const first = await offline(['send', 'annabe11', 'hello'], env)
  matches(t, first, { exitCode: 7, stdout: 'waiting\n', stderr: warning })
  t.notMatch((await offline(['send', 'annabe11', 'once more'], env)).stderr, warning)
  t.notMatch((await offline(['send', 'annabell', 'hello'], env)).stderr, /Warning/)
})

t.test('exports a data directory to a backup, and imports it again', async (t) => {
  const folder = t.testdir()
  const { env } = await madeHome(join(folder, 'x'), ['alice'])
  const file = join(folder, 'backup')
  t.equal((await offline(['send', 'bob', 'hello'], env)).exitCode, 7)
  const exported = await offline(['export', file, '--json'], env)
  matches(t, exported.json(), { ok: true, names: ['alice'], ownerKeys: 1, messages: 1 })
  const into = { ...env, ROOKERY_HOME: join(folder, 'y', 'new') }
  const imported = await offline(['import', file], into)
  matches(t, imported, {
    exitCode: 0,
    stdout: /This device has not been added to 'alice' yet\. Add it: rookery devices add/,
  })
  t.match(imported.stdout, /1 message restored/)
  const read = await offline(['inbox', 'bob', '--all'], into)
  matches(t, read, {
    stdout: /hello/,
    stderr: /This device has not been added to 'alice'.*\n.*you can read/,
  })
  matches(t, await offline(['contacts', 'list'], into), { exitCode: 0 })
  matches(t, await offline(['send', 'bob', 'x'], into), { exitCode: 4 })
  matches(t, await offline(['whoami', '--json'], into), {
    exitCode: 0,
    stdout: /"status":"held"/,
  })
  matches(t, await offline(['import', file], into), {
    exitCode: 2,
    stderr: /There is already a home in/,
  })
  writeFileSync(file, 'rookery backup 1\nscribbled over')
  const elsewhere = { ...env, ROOKERY_HOME: join(folder, 'z') }
  matches(t, await offline(['import', file, '--json'], elsewhere), {
    exitCode: 1,
    stdout: /"code":"backup","message":"[^"]*is incomplete/,
  })
  t.notOk(existsSync(join(folder, 'z')))
})

t.test('a device code encodes federation, name and key, and detects typos', async (t) => {
  const code = { federationId: federation.id, name: 'alice', key: filled(3, 33) }
  const text = formatDeviceCode(code)
  t.match(text, /^rookery-device:alice@(03){33}\.[0-9a-f]{8}$/)
  t.strictSame(parseDeviceCode(` ${text.toUpperCase()}\n`, federation.id), code)
  t.throws(() => parseDeviceCode(text, filled(9)), { message: /another federation/ })
  for (let at = 'rookery-device:'.length; at < text.length; at++) {
    const slip = text.slice(0, at) + (text[at] === 'a' ? 'b' : 'a') + text.slice(at + 1)
    t.throws(() => parseDeviceCode(slip, federation.id), { code: 'invalid-input' }, slip)
  }
  t.throws(() => parseDeviceCode('rookery:x', federation.id), { message: /not a device code/ })
})

t.test('a device is resolved by its number in the list, or by digits of its key', (t) => {
  const devices = [filled(0x12, 33), filled(0x34, 33), filled(0x35, 33)]
  const table: readonly (readonly [asked: string, meant: number])[] = [
    ...([
      ['1', 0],
      ['3', 2],
      ['34343434', 1],
      ['3535 3535 35', 2],
    ] as const),
  ]
  for (const [asked, meant] of table)
    t.equal(resolveDeviceKey(devices, asked, 'bob'), devices[meant])
  for (const asked of ['0', '4', '3434', '', '99999999']) {
    t.throws(() => resolveDeviceKey(devices, asked, 'bob'), { name: 'UsageError' }, asked)
  }
  t.end()
})

t.test('a group is resolved by its title in any letter case, or by its number', (t) => {
  const group = (key: string, title: string): Conversation => ({
    key: key.repeat(64),
    kind: 'group',
    title,
    creator: 'ann',
    standing: 'open',
    members: [],
    ownDevices: 1,
    changesWaiting: 0,
    isArchived: false,
    lifetimeMs: 0,
  })
  const groups = [group('1', 'Friends'), group('2', 'Café'), group('3', 'Tea'), group('4', 'TEA')]
  const table: readonly (readonly [asked: string, meant: number])[] = [
    ...([
      ['Friends', 0],
      ['friends', 0],
      [' FRIENDS ', 0],
      ['cafe\u0301', 1],
      ['Tea', 2],
      ['TEA', 3],
      ['2222', 1],
    ] as const),
  ]
  for (const [asked, meant] of table) t.equal(resolveGroup(groups, asked), groups[meant], asked)
  t.throws(() => resolveGroup(groups, 'tea'), { message: /several groups: 3{8} .*, 4{8} / })
  t.throws(() => resolveGroup(groups, 'coffee'), { message: /No group 'coffee'/ })
  const ofStrangers: Conversation = { ...group('5', 'friends'), standing: 'request' }
  const besieged = [...groups, ofStrangers]
  t.equal(resolveGroup(besieged, 'Friends'), groups[0])
  t.throws(() => resolveGroup(besieged, 'friends'), { message: /several groups: 1{8} .*, 5{8} / })
  t.end()
})
