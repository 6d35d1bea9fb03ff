/** Tests the options that `openRookery` rejects before it uses the network, and the examples in the manual. */
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Script } from 'node:vm'
import t from 'tap'
import { openRookery as openInPage } from '../../client/library/browser.js'
import { openRookery, type RookeryOptions, restoreHome } from '../../client/library/index.js'
import { openHome } from '../../client/store/home.js'
import { openNode } from '../../node/library.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { startCluster } from '../../tools/testing/index.js'
import { filled } from '../client/small-federation.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'

const address = `${'1'.repeat(31)}2.${'1'.repeat(31)}2@${'1'.repeat(31)}2`
const invite = formatInvite({ federationId: filled(1), addresses: [address] })

t.test('invalid options create no data directory', async (t) => {
  const folder = t.testdir()
  const home = join(folder, 'home')
  const wrong: readonly [
    RookeryOptions,
    { readonly name?: string; readonly code: string; readonly message?: RegExp },
  ][] = [
    [{ invite }, { code: 'invalid-input', message: /either a home/ }],
    [
      { home, memory: true, invite },
      { code: 'invalid-input', message: /either a home/ },
    ],
    [{ memory: true }, { code: 'invalid-input', message: /needs an invite/ }],
    [{ home, invite: 'rookery:there' }, { code: 'invalid-input' }],
    [{ home, invite, mixnet: { kind: 'local' } as never }, { code: 'invalid-input' }],
    [{ home }, { name: 'HomeError', code: 'missing', message: /with an invite/ }],
    [
      { home, invite, offline: true },
      { name: 'HomeError', code: 'missing' },
    ],
    [
      { memory: true, invite, offline: true },
      { code: 'invalid-input', message: /a home/ },
    ],
  ]
  for (const [options, error] of wrong) await t.rejects(openRookery(options), error)
  t.strictSame(readdirSync(folder), [])
})

t.test('a data directory opens only with its own passphrase and federation', async (t) => {
  const home = t.testdir()
  chmodSync(home, 0o700)
  const made = openHome({ folder: home, create: true, passphrase: async () => 'horse' })
  await made.keys.unlock()
  made.saveSettings({ invite })
  made.close()
  const offline = { home, offline: true }
  const wrong = openRookery({ ...offline, passphrase: 'cow' })
  await t.rejects(wrong, { name: 'HomeError', code: 'passphrase' })
  const other = formatInvite({ federationId: filled(2), addresses: [address] })
  await t.rejects(openRookery({ ...offline, invite: other }), { code: 'memory' })
  const again = await openRookery({ ...offline, passphrase: async () => 'horse' })
  t.equal(again.federationId, '01'.repeat(32))
  await t.rejects(again.send('bob', 'hello'), { code: 'no-name' })
  // The text is validated before the recipient is looked up, which would need the network.
  const half = { code: 'invalid-input', message: /half an emoji at character 7: .ud83d/ }
  await t.rejects(again.send('bob', 'Hello \ud83d'), half)
  await t.rejects(again.groups.send('friends', 'Hello \ud83d\ud83d\udc4b'), half)
  await again.close()
})

t.test('reports wrong types and misspelt options with a clear error message', async (t) => {
  const home = t.testdir()
  chmodSync(home, 0o700)
  const made = openHome({ folder: home, create: true, passphrase: async () => 'horse', scryptCost })
  made.saveSettings({ invite })
  made.close()
  // Call the functions as plain JavaScript would, without type checks.
  const open = (...given: unknown[]) => Reflect.apply(openRookery, undefined, given)
  const restore = (...given: unknown[]) => Reflect.apply(restoreHome, undefined, given)
  const rookery = await open({ home, passphrase: 'horse', offline: true, onEvent: null })
  t.teardown(() => rookery.close())
  const opened = { home, offline: true }
  const wrong: readonly [() => unknown, RegExp][] = [
    [
      () => open({ ...opened, timeout: 5 }),
      /openRookery\(\) has no option 'timeout'. It takes: home/,
    ],
    [() => open({ ...opened, timeoutMs: '5' }), /'timeoutMs' of openRookery\(\) must be a number/],
    [() => open({ ...opened, passphrase: 5 }), /must be text, or a function that gives it, not 5/],
    [() => open({ ...opened, mixnet: { kind: 'nym', apiurl: 'x' } }), /no option apiurl/],
    [
      () => open({ ...opened, scryptCost: { costLog2: 4, blocksize: 8 } }),
      /'scryptCost' of openRookery\(\) has no option 'blocksize'/,
    ],
    [() => open({ ...opened, scryptCost: { costLog2: 4 } }), /has costLog2, blockSize and/],
    [
      () => open({ ...opened, scryptCost: { costLog2: 21, blockSize: 8, parallelism: 1 } }),
      /1 GiB of memory, and this one takes more/,
    ],
    [() => open('home'), /takes options in an object, not text/],
    [() => restore({ home: 5, passphrase: 'x' }, new Uint8Array(), 'x'), /must be text, not 5/],
    [() => restore({ home }, new Uint8Array(), 'x'), /new home is missing: it must be text/],
    [() => rookery.send('bob', 5), /'text' of send\(\) must be text, not 5/],
    [() => rookery.send('bob', 'x', { waitFor: 'stored' }), /send\(\) has no option 'waitFor'/],
    [
      () => rookery.send('bob', 'x', { wait: 'sent' }),
      /'written', 'stored' or 'delivered', not 'sent'/,
    ],
    [() => rookery.lookup('bob', 5_000), /lookup\(\) takes options in an object, not 5000/],
    [() => rookery.lookup('bob', { signal: true }), /must be an AbortSignal, not true/],
    [() => rookery.history('@bob', { limit: -1 }), /must be a whole number from 0, not -1/],
    [
      () => rookery.groups.create('Friends', 'bob'),
      /'members' of groups.create\(\) must be a list/,
    ],
    [() => rookery.groups.create('Friends', [5]), /at place 1, must be text/],
    [
      () => rookery.devices.remove('ab'),
      /must be bytes \(a Uint8Array\), or a function .*, not text/,
    ],
    [() => rookery.homeNodes.move(new Uint8Array(32), { too: 1 }), /has no option 'too'/],
    [async () => rookery.messages({ note: true }), /messages\(\) has no option 'note'/],
  ]
  for (const [call, message] of wrong) {
    await t.rejects(async () => call(), { name: 'ClientError', code: 'invalid-input', message })
  }
})

t.test('a node and a test cluster report invalid options too', async (t) => {
  const data = join(t.testdir(), 'node')
  const wrong: readonly [object, RegExp][] = [
    [{ data, port: 5 }, /openNode\(\) has no option 'port'/],
    [{ data, founding: { bits: 5 } }, /'founding' of openNode\(\) has no option 'bits'/],
    [{ data, settings: { stopMs: '5' } }, /'stopMs' of .* must be a number, not text/],
    [{ data, logLevel: 'all' }, /'debug' or 'silent', not 'all'/],
    [{}, /'data' of openNode\(\) is missing/],
  ]
  for (const [options, message] of wrong) {
    await t.rejects(openNode(options as never), { name: 'InputError', message })
  }
  t.notOk(existsSync(data))
  const cluster = startCluster({ user: ['ann'] } as never)
  await t.rejects(cluster, { code: 'invalid-input', message: /has no option 'user'/ })
})

t.test('tolerates harmless deviations from the declared option types', async (t) => {
  const home = t.testdir()
  chmodSync(home, 0o700)
  const made = openHome({ folder: home, create: true, passphrase: async () => 'horse' })
  made.saveSettings({ invite })
  made.close()
  const options = { home, offline: true, memory: false, name: undefined, assurance: null }
  const rookery = await openRookery(options as never)
  t.teardown(() => rookery.close())
  const offline = { code: 'unreachable' }
  // Callers may reuse one options object for different calls, pass null, or pass the method to `map`.
  const all = {
    wait: 'stored',
    replyTo: 'ab',
    timeoutMs: 5.5,
    signal: new AbortController().signal,
  }
  await t.rejects(rookery.lookup('bob', all), offline)
  await t.rejects(rookery.lookup('bob', null as never), offline)
  const looked = await Promise.allSettled(['ann', 'bob'].map(rookery.lookup as never))
  matches(t, looked, [{ reason: offline }, { reason: offline }])
})

t.test('a page must specify its storage and its mixnet', async (t) => {
  const mixnet = { kind: 'local', workerUrl: 'worker.js' } as const
  await t.rejects(openInPage({ invite, mixnet } as never), { code: 'invalid-input' })
  await t.rejects(openInPage({ invite, mixnet, memory: true }), { message: /apiUrl/ })
  const slip = { ...mixnet, forceTLS: true }
  await t.rejects(openInPage({ invite, mixnet: slip, memory: true }), { message: /'forceTLS'/ })
  await t.rejects(openInPage({ invite, memory: true } as never), { message: /option mixnet/ })
})

t.test('the manual quotes bot.mjs exactly', async (t) => {
  const text = (path: string) => readFileSync(repositoryFile(path), 'utf8')
  t.ok(text('docs/library.md').includes(`\`\`\`js\n${text('docs/examples/bot.mjs')}\`\`\``))
})

t.test('the worker for pages is a single file that contains the Nym SDK', async (t) => {
  const text = readFileSync(fileURLToPath(import.meta.resolve('rookery/worker.js')), 'utf8')
  t.doesNotThrow(() => new Script(text))
  t.match(text, /^function startNymSdk\(\) \{/)
  t.notMatch(text, /sourceMappingURL/)
  const ours = text.slice(text.lastIndexOf('\n}\n'))
  t.match(ours, /startNymSdk\(/)
  t.notMatch(ours, /importScripts/, 'it loads no other file')
})
