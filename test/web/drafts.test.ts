/** Tests that the unsent input for a new message or an edit survives closed pages and full disks. */
import t from 'tap'
import { ClientError } from '../../client/core/errors.js'
import type { Message, Rookery } from '../../client/library/index.js'
import { openVault } from '../../client/store/vault.js'
import { DraftsByConversation } from '../../client/web/page/account/drafts.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { UnsavedEdits } from '../../client/web/page/account/unsaved-edits.js'
import { matches } from '../support/matches.js'
import { emptyStorage } from './page-interruption.js'

const vault = openVault(new Uint8Array(32).fill(7))
const message = { id: '01', key: '@bob/ann/01', text: 'Hello', conversation: '@bob' } as Message

t.test('drafts and edits in progress survive the page, encrypted', async (t) => {
  const storage = emptyStorage()
  const first = new DraftsByConversation(new EncryptedLocalStorage(vault, storage)).of('@bob')
  first.text.value = 'a secret'
  first.words.value = 'Hello you'
  first.edited.value = { key: message.key, text: 'Hello', isLeft: false }
  t.notMatch(JSON.stringify(storage), /secret|Hello|bob/)
  const next = new DraftsByConversation(new EncryptedLocalStorage(vault, storage)).of('@bob')
  t.equal(next.text.value, 'a secret')
  t.equal(next.words.value, 'Hello you')
  matches(t, next.edited.value, { key: message.key, text: 'Hello' })
})

t.test('keeps the typed text if the message being edited is deleted', async (t) => {
  const drafts = new DraftsByConversation(new EncryptedLocalStorage(vault, emptyStorage()))
  const draft = drafts.of('@bob')
  draft.text.value = 'Tomorrow?'
  draft.answered.value = { id: '01', direction: 'in', sender: 'bob', text: 'Hello' }
  draft.edited.value = { key: message.key, text: 'Hello', isLeft: false }
  draft.words.value = 'Hello you'
  drafts.handleEvent({
    kind: 'message-changed',
    conversation: '@bob',
    message: { ...message, kind: 'note', note: 'deleted' },
  })
  t.equal(draft.text.value, 'Tomorrow?\nHello you')
  t.strictSame([draft.edited.value, draft.answered.value], [undefined, undefined])
})

/**
 * Returns a stub account whose messenger has only `edit`.
 * @param edit May reject to refuse the edit.
 */
function accountThat(edit: (key: string, text: string) => Promise<unknown>) {
  const rookery = Promise.resolve({ edit } as unknown as Rookery)
  return { waitForSendableRookery: () => rookery }
}

function emptied({ all }: UnsavedEdits): Promise<void> {
  return new Promise((resolve) => {
    all.subscribe((edits) => {
      if (edits.length === 0) resolve()
    })
  })
}

t.test('the next page saves an edit that the previous one could not', async (t) => {
  const storage = emptyStorage()
  const notes = new EncryptedLocalStorage(vault, storage)
  const hanging = accountThat(() => new Promise(() => {}))
  const first = new UnsavedEdits(hanging, notes, () => {})
  first.queueEdit('@bob', message.key, 'Hello yo')
  first.queueEdit('@bob', message.key, 'Hello you')
  t.equal(first.all.value.length, 1, 'the later takes the place of the first')
  first.close()
  const saved: string[] = []
  const account = accountThat(async (_key, text) => saved.push(text))
  await emptied(new UnsavedEdits(account, new EncryptedLocalStorage(vault, storage), () => {}))
  t.strictSame(saved, ['Hello you'])
  const last = new UnsavedEdits(account, new EncryptedLocalStorage(vault, storage), () => {})
  t.strictSame(last.all.value, [], 'once')
})

t.test('an edit waits for free space, and reports the problem', async (t) => {
  let isFull = true
  const account = accountThat(async () => {
    if (isFull) throw new ClientError('memory', 'The disk is full.')
  })
  const edits = new UnsavedEdits(
    account,
    new EncryptedLocalStorage(vault, emptyStorage()),
    () => {},
  )
  edits.queueEdit('@bob', message.key, 'Hello you')
  while (edits.pendingEditOf(message.key)?.problem === undefined) await new Promise(setImmediate)
  isFull = false
  await emptied(edits)
  t.equal(edits.pendingEditOf(message.key), undefined)
})

t.test('returns the text of an edit to the user if its message was deleted', async (t) => {
  const account = accountThat(async () => {
    throw new ClientError('unknown-name', 'There is no such text.')
  })
  const back: string[] = []
  const notes = new EncryptedLocalStorage(vault, emptyStorage())
  const edits = new UnsavedEdits(account, notes, (...words) => back.push(words.join(' ')))
  edits.queueEdit('@bob', message.key, 'Hello you')
  await emptied(edits)
  t.strictSame(back, ['@bob Hello you'])
})
