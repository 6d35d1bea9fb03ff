/**
 * Tests commit slots, which order the commits of a group. They must outlast a member's time offline without taking
 * space from other users.
 */
import t from 'tap'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { messageOverheadBytes } from '../../node/mailboxes/totals.js'
import {
  codeOf,
  messageTo,
  openTestMailboxes,
  phone,
  retentionMs,
  startMs,
  type TestMailboxes,
  type TestMessage,
} from './support/mailboxes.js'

const dayMs = 86_400_000

const orderOf = (epoch: number) => ({ group: new Uint8Array(32).fill(7), epoch })

/** Stores a commit in its slot, and acknowledges it as the devices of the group's creator would. */
async function place(
  box: TestMailboxes,
  epoch: number,
  changes: Partial<TestMessage> = {},
  nowMs = startMs,
): Promise<TestMessage> {
  const commit = messageTo('ada', { sentAtMs: nowMs, ...changes })
  await box.store(commit, { order: orderOf(epoch), nowMs })
  await box.mailboxes.acknowledge(commit.recipient, phone, [commit.messageId])
  return commit
}

/** Sends a rival commit for a slot. Returns the id of the winning commit, or else the outcome or error code. */
async function rival(box: TestMailboxes, epoch: number, nowMs = startMs, recipient = 'ada') {
  const message = messageTo(recipient, { sentAtMs: nowMs })
  return box.store(message, { order: orderOf(epoch), nowMs }).then(
    ({ outcome }) => (outcome.outcome === 'conflict' ? outcome.messageId : outcome.outcome),
    (error: { code?: string }) => error.code,
  )
}

t.test('a client that returns after a year still finds the commit that won a slot', async (t) => {
  const box = openTestMailboxes(t)
  const fetched = await place(box, 1)
  const unfetched = messageTo('ada')
  await box.store(unfetched, { order: orderOf(2) })
  for (const days of [14, 18, 40, 180, 365]) {
    const nowMs = startMs + days * dayMs + 1
    await box.sweepAll(nowMs)
    if (days === 180) box.reopen()
    t.strictSame(await rival(box, 1, nowMs), fetched.messageId, `after ${days} days`)
    t.strictSame(await rival(box, 2, nowMs), unfetched.messageId, 'also one that nobody fetched')
  }
  await box.sweepAll(startMs + retentionMs + defaultMailboxSettings.placesKnownMs + 31 * dayMs)
  t.strictSame(
    [box.count('places'), box.count('kept_commits')],
    [0, 0],
    'in the end it is forgotten',
  )
})

t.test('evicts the oldest commits of a name first, and keeps their slots taken', async (t) => {
  const box = openTestMailboxes(t, { settings: { commitBytesPerName: 1_400 } })
  await place(box, 0)
  const second = await place(box, 1)
  const others = await place(box, 0, { recipient: 'bob' })
  await place(box, 2)
  t.equal(await rival(box, 0), 'superseded')
  t.strictSame(await rival(box, 1), second.messageId)
  t.strictSame(await rival(box, 0, startMs, 'bob'), others.messageId, "not another name's")
})

t.test('a name that takes too many slots is the first to lose them', async (t) => {
  const box = openTestMailboxes(t, { settings: { placesPerName: 2, placesMax: 5 } })
  const kept = await place(box, 0, { recipient: 'bob' })
  for (let epoch = 0; epoch < 10; epoch++) await place(box, epoch)
  t.equal(box.count('places'), 5)
  t.strictSame(await rival(box, 0, startMs, 'bob'), kept.messageId, 'nobody else does')
  t.type(await rival(box, 0), Uint8Array, 'nor those that came first')
  const nowMs = startMs + retentionMs + 31 * dayMs
  await box.sweepAll(nowMs)
  t.equal(box.count('places'), 3, 'the further ones are known for a month')
  box.reopen()
  t.strictSame(await rival(box, 0, nowMs, 'bob'), kept.messageId)
})

t.test('evicts retained commits to make space for messages and key packages', async (t) => {
  const large = 60_000
  const bytesMax = 8 * (large + 100 + messageOverheadBytes)
  const box = openTestMailboxes(t, { settings: { bytesMax, bytesPerName: bytesMax } })
  const envelope = () => new Uint8Array(large).fill(5)
  const packages = { packages: [new Uint8Array(large)], lifetimeSeconds: 60, replace: false }
  const commits = []
  for (const epoch of [0, 1, 2]) commits.push(await place(box, epoch, { envelope: envelope() }))
  t.equal(box.count('kept_commits'), 2, 'they have a quarter of the room')
  t.equal(box.mailboxes.counts().percentFull, 0, 'which is as good as free')
  // After a restart, the node no longer knows which name each commit belongs to.
  box.reopen()
  for (let i = 0; i < 6; i++) await box.store(messageTo('bob', { envelope: envelope() }))
  t.equal(box.count('kept_commits'), 2)
  await box.mailboxes.storeKeyPackages('cleo', phone, packages, startMs)
  t.equal(box.count('kept_commits'), 1)
  t.strictSame([await rival(box, 1), await rival(box, 2)], ['superseded', commits[2]?.messageId])
  await box.mailboxes.storeKeyPackages('dora', phone, packages, startMs)
  t.equal(box.count('kept_commits'), 0)
  t.equal(await rival(box, 2), 'superseded', 'its place is known all the same')
  t.equal(
    await codeOf(box.mailboxes.storeKeyPackages('eve', phone, packages, startMs)),
    'mailbox-full',
  )
})
