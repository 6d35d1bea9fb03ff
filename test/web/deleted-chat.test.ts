/** Texts that wait in a chat while it is deleted: in Node.js, with a Rookery that only listens. */
import t from 'tap'
import { ClientError } from '../../client/core/errors.js'
import type { Rookery } from '../../client/library/index.js'
import { openVault } from '../../client/store/vault.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { UnsentMessages } from '../../client/web/page/account/unsent-messages.js'
import { emptyStorage } from './page-interruption.js'
import { replaceGlobal } from './replace-global.js'

// The page listens for storage events from other tabs, which Node.js does not have.
for (const name of ['addEventListener', 'removeEventListener']) replaceGlobal(t, name, () => {})

const vault = openVault(new Uint8Array(32).fill(7))

async function settled(): Promise<void> {
  for (let i = 0; i < 20; i++) await new Promise(setImmediate)
}

t.test('never sends the queued messages of a deleted chat, but sends later ones', async (t) => {
  const sent: string[] = []
  let isTrusted = false
  const send = async (to: string, text: string) => {
    if (to === 'bob' && !isTrusted) throw new ClientError('key-changed', 'The key has changed.')
    sent.push(`${to}: ${text}`)
  }
  const rookery = { send } as unknown as Rookery
  let come = (_rookery: Rookery) => {}
  const coming = new Promise<Rookery>((resolve) => {
    come = resolve
  })
  const account = { waitForSendableRookery: () => coming, onEvent: () => () => {} }
  const notes = new EncryptedLocalStorage(vault, emptyStorage())
  const texts = new UnsentMessages(account, notes)
  t.teardown(() => texts.close())

  texts.queueForSending('@carol', 'before anybody can be asked', undefined)
  texts.discardAllInConversation('@carol')
  come(rookery)
  for (const text of ['one', 'two', 'three']) texts.queueForSending('@bob', text, undefined)
  texts.queueForSending('@dora', 'hello', undefined)
  await settled()
  t.strictSame(sent, ['dora: hello'])

  isTrusted = true
  texts.discardAllInConversation('@bob')
  await settled()
  t.strictSame(sent, ['dora: hello'])
  t.strictSame(texts.all.value, [])
  t.strictSame(new UnsentMessages(account, notes).all.value, [], 'nor by the next page')

  texts.queueForSending('@bob', 'a new chat', undefined)
  await settled()
  t.strictSame(sent, ['dora: hello', 'bob: a new chat'])
})
