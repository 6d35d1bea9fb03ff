/**
 * Tests that messages which are written faster than they are saved keep their order, even if the page closes in
 * between.
 */
import t from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { openVault } from '../../client/store/vault.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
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
