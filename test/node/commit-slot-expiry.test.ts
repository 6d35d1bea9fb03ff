/** A node remembers which commit won an epoch of a group for the whole time that its settings promise. */
import t from 'tap'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { matches } from '../support/matches.js'
import { messageTo, openTestMailboxes, phone, retentionMs, startMs } from './support/mailboxes.js'

t.test('a commit slot is still taken in its last millisecond', async (t) => {
  const box = openTestMailboxes(t)
  const order = { group: new Uint8Array(32).fill(7), epoch: 1 }
  const winner = messageTo('ada')
  await box.store(winner, { order })
  await box.mailboxes.acknowledge('ada', phone, [winner.messageId])

  const nowMs = startMs + retentionMs + defaultMailboxSettings.placesKnownMs - 1
  await box.sweepAll(nowMs)
  const { outcome } = await box.store(messageTo('ada', { sentAtMs: nowMs }), { order, nowMs })
  matches(t, outcome, { outcome: 'conflict', messageId: winner.messageId })
})
