/**
 * Tests that messages which are written faster than they are saved keep their order, even if the page closes in
 * between.
 */
import t from 'tap'
import { Forwarding } from '../../client/web/page/account/forwarding.js'
import 'fake-indexeddb/auto'
import '../library/page-locks.js'
import type { Rookery } from '../../client/library/index.js'
import { openVault } from '../../client/store/vault.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { SendOrder } from '../../client/web/page/account/send-order.js'
import { UnsentFiles } from '../../client/web/page/account/unsent-files.js'
import { UnsentMessages } from '../../client/web/page/account/unsent-messages.js'
import { until } from '../support/until.js'
import { emptyStorage } from './page-interruption.js'
import { replaceGlobal } from './replace-global.js'

for (const name of ['addEventListener', 'removeEventListener']) replaceGlobal(t, name, () => {})

t.test('110 messages in a burst are sent once each, in order', async (t) => {
  const notes = new EncryptedLocalStorage(openVault(new Uint8Array(32).fill(7)), emptyStorage())
  const sent: string[] = []
  /** Opens a page whose disk hangs when `limit` messages have been sent. */
  const openPage = (limit: number) => {
    const send = async (_to: string, text: string) => {
      if (sent.length === limit) await new Promise(() => {})
      sent.push(text)
    }
    const rookery = Promise.resolve({ send } as unknown as Rookery)
    return new UnsentMessages(
      { waitForSendableRookery: () => rookery, onEvent: () => () => {} },
      notes,
    )
  }
  const texts = Array.from({ length: 110 }, (_, i) => `${i}`)

  const first = openPage(40)
  for (const text of texts) first.queueForSending('@bob', text, undefined)
  await until(() => first.all.value.length === 70)
  first.close()
  t.strictSame(sent, texts.slice(0, 40))

  const second = openPage(Number.POSITIVE_INFINITY)
  await until(() => second.all.value.length === 0)
  second.close()
  t.strictSame(sent, texts)
  t.strictSame(notes.listEntryNumbers('unsent texts'), [], 'no note is left')
})

t.test(
  'texts, files and recordings keep their order, also across a reload and a failure',
  async (t) => {
    replaceGlobal(t, 'localStorage', emptyStorage())
    replaceGlobal(t, 'indexedDB', new IDBFactory())
    const notes = new EncryptedLocalStorage(openVault(new Uint8Array(32).fill(7)), emptyStorage())
    const openPage = (rookery: Promise<Rookery>) => {
      const account = { waitForSendableRookery: () => rookery, onEvent: () => () => {} }
      const order = new SendOrder()
      const texts = new UnsentMessages(account, notes, () => {}, order)
      const files = new UnsentFiles(account, notes, 'home', () => {}, order)
      t.teardown(() => {
        texts.close()
        files.close()
      })
      return { texts, files }
    }
    const content = new Uint8Array(9)
    const fileNamed = (name: string) => ({ content, metadata: { name, text: '' } })
    const first = openPage(new Promise(() => {}))
    await first.files.storeWithoutSending('@bob', content, { name: 'voice', text: '' })
    await first.files.queueForSending('@bob', [fileNamed('photo')])
    first.texts.queueForSending('@bob', 'look', undefined)
    first.files.sendHeldRecording(first.files.all.value[0])
    await first.files.queueForSending('@bob', [fileNamed('refused'), fileNamed('map')])
    first.texts.queueForSending('@bob', 'bye', undefined)

    const sent: string[] = []
    const send = async (_to: string, text: string) => {
      if (text === 'refused') throw new Error('refused')
      sent.push(text)
    }
    const sendFile = (to: string, _: Uint8Array, { name }: { name: string }) => send(to, name)
    const { texts, files } = openPage(
      Promise.resolve({ send, sendFile, history: async () => [] } as unknown as Rookery),
    )
    await until(() => files.problems.value.size === 1)
    texts.queueForSending('@cy', 'another chat', undefined)
    await until(() => sent.includes('another chat'))
    t.strictSame(sent.splice(0), ['photo', 'look', 'voice', 'another chat'])
    await files.discard(files.all.value[0])
    await until(() => texts.all.value.length === 0)
    t.strictSame(sent, ['map', 'bye'])
  },
)

t.test('a discarded file is never sent, and a forward waits for the earlier files', async (t) => {
  replaceGlobal(t, 'localStorage', emptyStorage())
  replaceGlobal(t, 'indexedDB', new IDBFactory())
  const notes = new EncryptedLocalStorage(openVault(new Uint8Array(32).fill(7)), emptyStorage())
  const sent: string[] = []
  const history = Promise.withResolvers()
  const rookery = Promise.resolve({
    history: () => history.promise,
    sendFile: async (_to, _content, { name }) => sent.push(name),
    forward: async (key) => sent.push(key),
  })
  const order = new SendOrder()
  const files = new UnsentFiles(
    { waitForSendableRookery: () => rookery },
    notes,
    'home',
    () => {},
    order,
  )
  t.teardown(() => files.close())
  await files.queueForSending(
    '@bob',
    ['wrong', 'right'].map((name) => ({
      content: new Uint8Array(9),
      metadata: { name, text: '' },
    })),
  )
  const forwarded = new Forwarding([{ key: 'forward' }], order).run(
    await rookery,
    ['@bob'],
    new AbortController().signal,
  )
  const discarded = files.discard(files.all.value[0])
  history.resolve([])
  await Promise.all([discarded, forwarded])
  t.strictSame(sent, ['right', 'forward'])
  t.equal(files.problems.value.size, 0)
})
