/** The calls that a web client needs to survive closed tabs and lost connections. */
import t from 'tap'
import 'fake-indexeddb/auto'
import './page-locks.js'
import {
  checkRecoveryPhrase,
  copyHomeUnderNewKey,
  listHomes,
  newMessageId,
  openBrowserHome,
  parseEnteredInvite,
} from '../../client/library/browser.js'
import { openKeyValueStore } from '../../client/library/browser-storage.js'
import { scryptCost } from '../support/cheap-home.js'
import { startMemoryFederation } from '../support/memory-federation.js'

t.test('a repeated send with the same id writes one message', async (t) => {
  const federation = await startMemoryFederation(t)
  const ann = await federation.register('ann')
  await federation.register('ben')
  const group = await ann.groups.create('Walk', ['ben'])
  const options = { id: newMessageId(), wait: 'written' } as const
  for (let attempt = 0; attempt < 2; attempt++) {
    await ann.send('ben', 'Hello', options)
    await ann.groups.send(group.key, 'Hello', options)
  }
  for (const conversation of ['@ben', group.key]) {
    const texts = (await ann.history(conversation)).filter(({ kind }) => kind === 'text')
    t.strictSame(
      texts.map(({ id }) => id),
      [options.id],
    )
  }
  await t.rejects(ann.send('ben', 'Hello', { id: 'abcd' }), { code: 'invalid-input' })
})

t.test('a browser home stays open when its Rookery closes', async (t) => {
  const options = { home: 'chat', passphrase: 'horse', scryptCost }
  const home = await openBrowserHome(options)
  const session = {
    invite: { federationId: new Uint8Array(32), addresses: [] },
    mixnet: { kind: 'local', workerUrl: 'worker.js' },
  } as const
  const first = await home.openRookery(session)
  const code = await first.devices.request('ann')
  await first.close()
  await t.rejects(openBrowserHome(options), { code: 'locked' })

  const second = await home.openRookery(session)
  t.strictSame(await second.devices.requests(), [{ name: 'ann', code }])
  await second.close()
  await home.close()
  await (await openBrowserHome(options)).close()
  t.strictSame(await listHomes(), ['chat'])
})

t.test('an invite that is cut off is invalid input', async (t) => {
  t.throws(() => parseEnteredInvite('rookery:12'), { code: 'malformed' })
})

t.test('a key-value store takes its initial content only when it is created', async (t) => {
  const first = await openKeyValueStore(
    'settings',
    new Map([
      ['draft a', 1],
      ['theme', 2],
    ]),
  )
  await first.update({ 'draft b': 3 }, ['draft a'])
  first.close()
  const second = await openKeyValueStore('settings', new Map([['theme', 4]]))
  t.teardown(() => second.close())
  t.equal(await second.get('theme'), 2)
  t.strictSame([...(await second.entries('draft '))], [['draft b', 3]])
})

t.test('the copy of a home has its keys, and opens only with the new passphrase', async (t) => {
  const from = { home: 'original', passphrase: 'horse', scryptCost }
  const to = { home: 'copy', passphrase: 'battery', scryptCost }
  const session = {
    invite: { federationId: new Uint8Array(32), addresses: [] },
    mixnet: { kind: 'local', workerUrl: 'worker.js' },
  } as const
  const deviceCodeIn = async (options: typeof from) => {
    const home = await openBrowserHome(options)
    const rookery = await home.openRookery(session)
    const code = await rookery.devices.request('ann')
    await rookery.close()
    await home.close()
    return code
  }
  const code = await deviceCodeIn(from)
  await copyHomeUnderNewKey({
    from,
    to,
    onCopied: async () => void (await t.rejects(openBrowserHome(to), { code: 'locked' })),
  })
  await t.rejects(openBrowserHome({ ...to, passphrase: from.passphrase }), { code: 'passphrase' })
  t.equal(await deviceCodeIn(to), code)
})

t.test('recovery words are completed and checked while they are typed', async (t) => {
  t.strictSame(await checkRecoveryPhrase('1. Aban, 2. zoo'), {
    words: ['abandon', 'zoo'],
    problem: { kind: 'count', count: 2 },
  })
})
