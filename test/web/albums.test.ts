/** Tests which messages the page shows together as an album. */
import t from 'tap'
import type { Message } from '../../client/library/index.js'
import { logEntriesOf, messageOfEntry } from '../../client/web/page/albums.js'
import { leastProgressOf } from '../../client/web/page/views/message-state.js'
import { matches } from '../support/matches.js'

const atMs = new Date(2026, 6, 4, 12).getTime()
const text = {
  kind: 'text',
  text: '',
  sender: 'bob',
  sentAtMs: atMs,
  arrivedAtMs: atMs,
  place: atMs,
}
const part = (index: number, others = {}) => ({
  ...text,
  file: { type: 'image/webp' },
  album: { id: 'aa', index, count: 3 },
  ...others,
})

/** Returns the entries, each with the positions at which its messages arrived. */
function shown(...given: readonly object[]): string {
  const messages = given.map((message) => ({ ...message })) as Message[]
  return logEntriesOf(messages)
    .map((entry) => entry.messages.map((message) => messages.indexOf(message)).join(''))
    .join(' ')
}

t.test('the parts of an album are shown together, in the order of their sender', async (t) => {
  t.equal(shown(text, part(2), part(0), part(1), text), '0 231 4')
  t.equal(shown(part(0), part(2)), '01', 'although one is missing')
  const deleted = { ...text, kind: 'note', note: 'deleted' }
  t.equal(shown(part(0), deleted, part(2)), '02 1', 'although one was deleted')
})

t.test('a reused id moves no picture', async (t) => {
  t.equal(shown(part(1), { ...text, sender: 'ann' }, part(0)), '0 1 2', 'above a reply')
  t.equal(shown(part(1), part(0, { sender: 'eve' })), '0 1', 'into the album of someone else')
  t.equal(shown(part(0), part(1), part(2), part(0)), '012 3', 'into a full album')
  const larger = { album: { id: 'aa', index: 5, count: 10 } }
  t.equal(shown(part(0), part(5, larger)), '0 1', 'by stating another count')
  t.equal(shown(part(0), part(1, { file: { type: 'text/plain' } })), '0 1', 'that is no picture')
})

t.test('an album hides no caption, reaction or warning of its pictures', async (t) => {
  t.equal(shown(part(0, { text: 'one' }), part(1), part(2, { text: 'two' })), '01 2')
  t.equal(shown(part(0), part(1, { isForwarded: true })), '0 1')
  const reactions = [{ name: 'ann', emoji: '👍' }]
  const parts = [
    part(0, { reactions }),
    part(1, { key: 'b', text: 'Look' }),
    part(2, { reactions, isDoubtful: true, isEditMissing: true }),
  ]
  matches(t, logEntriesOf(parts as Message[]).map(messageOfEntry), [
    { key: 'b', text: 'Look', reactions, isDoubtful: true, isEditMissing: true },
  ])
})

t.test('a deleted album leaves one notice', async (t) => {
  const deleted = { ...text, kind: 'note', note: 'deleted' }
  t.equal(shown(deleted, deleted, deleted, text, deleted), '012 3 4')
  t.equal(shown({ ...deleted, sender: 'eve' }, deleted, { ...deleted, names: ['ada'] }), '0 1 2')
})

t.test('an album has reached a recipient only if all its pictures have', async (t) => {
  const [stored, delivered] = [
    { state: 'stored' },
    { state: 'delivered', isConfirmed: true },
  ] as const
  const first = { ...stored, deliveries: { ann: delivered, bob: stored, cy: delivered } }
  const second = { ...stored, deliveries: { ann: stored, bob: delivered, cy: delivered } }
  t.strictSame(leastProgressOf([first, second]), {
    ...stored,
    deliveries: { ann: stored, bob: stored, cy: delivered },
  })
  t.equal(leastProgressOf([first, { state: 'failed' }, { state: 'waiting' }]).state, 'failed')
})
