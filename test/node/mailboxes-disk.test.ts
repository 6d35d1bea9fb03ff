/**
 * Tests the mailbox database on disk: later versions can migrate all messages, and finished messages leave no revealing
 * metadata.
 */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t, { type Test } from 'tap'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { openMailboxDatabase } from '../../node/mailboxes/database.js'
import { roundUpToHour } from '../../node/mailboxes/message-traces.js'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { defaultOutboxLimits, openOutbox } from '../../node/relay/outbox.js'
import { uint64BigEndianBytes } from '../../proto/basics/bytes.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { temporaryDirectory } from './support/directory.js'
import {
  codeOf,
  ids,
  idsOf,
  laptop,
  messageTo,
  openTestMailboxes,
  phone,
  retentionMs,
  startMs,
  type TestMailboxes,
} from './support/mailboxes.js'
import { dayMs, numbered, orderGroup } from './support/numbered-messages.js'

/** Returns all values of a table as one string. */
function valuesOf(box: TestMailboxes, table: string): string {
  const rows = box.database.sql.prepare(`SELECT * FROM ${table}`).raw().all() as unknown[][]
  return rows.flat().map(String).join(' ')
}

for (const version of ['cc96a1a', '2cf1d87']) {
  t.test(`migrates the messages of version ${version}`, (t) => takesOver(t, version))
}

/** Inserts the key packages of a device that has two left after seven were handed out. */
function leavePackages(path: string, expiresAtMs: number): void {
  const sql = openSqlite(path)
  const insert = sql.prepare('INSERT INTO key_packages VALUES (?, ?, ?, ?, ?)')
  insert.run('ada', phone, 0, new Uint8Array(9), null)
  for (const position of [8, 9]) insert.run('ada', phone, position, new Uint8Array(9), expiresAtMs)
  sql.close()
}

interface PackageRow {
  readonly position: number
  readonly expiresAtMs: number | null
}

function packagesOf({ database }: TestMailboxes): PackageRow[] {
  const columns = 'position, expires_at_ms AS expiresAtMs'
  return database.sql
    .prepare<[], PackageRow>(`SELECT ${columns} FROM key_packages ORDER BY name, position`)
    .all()
}

async function takesOver(t: Test, version: string): Promise<void> {
  const path = join(temporaryDirectory(t), 'messages.sqlite')
  copyFileSync(fileURLToPath(repositoryFile(`test/fixtures/messages-${version}.sqlite`)), path)
  const expiresAtMs = startMs + 30 * dayMs + 12_345
  leavePackages(path, expiresAtMs)
  const takenOver: number[] = []
  openMailboxDatabase(path, (messages) => takenOver.push(messages)).close()
  t.strictSame(takenOver, [7], 'an operator who waits for that is told')
  const box = openTestMailboxes(t, { path })
  const { mailboxes, database } = box
  t.equal(database.sql.pragma('integrity_check', { simple: true }), 'ok')
  t.strictSame(database.sql.pragma('foreign_key_check'), [])

  t.strictSame(idsOf(box.fetch('ada', phone)), ids(numbered(1), numbered(7)))
  t.strictSame(idsOf(box.fetch('ada', laptop)), ids(numbered(1), numbered(2), numbered(7)))
  const [earliest] = box.fetch('ada', phone).messages
  t.ok((earliest?.place ?? 0) > 2 ** 42, 'its place tells no time any more')
  matches(t, mailboxes.counts(), { names: 1, waiting: 3, bytes: 300, atRest: 4 })
  const states = [1, 2, 3, 4, 5, 6, 7].map((number) => {
    const { messageId, receiptKey } = numbered(number)
    return mailboxes.stateOf('ada', messageId, receiptKey)
  })
  const [stored, fetched] = ['stored', 'fetched']
  t.strictSame(states, [stored, fetched, fetched, 'expired', fetched, fetched, stored])
  for (const number of [1, 3]) {
    const { outcome, arrivals } = await box.store(numbered(number))
    matches(t, outcome, { outcome: 'stored' })
    t.strictSame(arrivals, [], 'a repeat is known')
  }

  const rival = (epoch: number) =>
    box.store(messageTo('ada'), { order: { group: orderGroup, epoch } })
  t.equal(await codeOf(rival(0)), 'superseded')
  for (const [epoch, number] of [
    [1, 6],
    [2, 7],
  ] as const) {
    const { messageId, envelope } = numbered(number)
    t.strictSame((await rival(epoch)).outcome, { outcome: 'conflict', messageId, envelope })
  }

  const [lastResort, first, second] = packagesOf(box)
  t.strictSame([lastResort?.position, lastResort?.expiresAtMs], [0, null])
  t.ok((first?.position ?? 0) > 2 ** 42, 'nor how many key packages were given out')
  t.equal(second?.position, (first?.position ?? 0) + 1)
  t.equal(first?.expiresAtMs, Math.floor(expiresAtMs / dayMs) * dayMs)

  const outbox = openOutbox(database, defaultOutboxLimits)
  const onTheirWay = [8, 9, 10].map((number) => {
    const { messageId, receiptKey } = numbered(number)
    return outbox.deliveryStateOf('bob', messageId, receiptKey)
  })
  t.strictSame(onTheirWay, ['queued', 'stored', 'expired'])
  matches(t, outbox.nextUnexpiredMessage('bob', 0, startMs), {
    message: { envelope: numbered(8).envelope },
  })

  await box.sweepAll()
  t.notOk(box.holds(orderGroup), 'no group is left')
  for (const number of [3, 4, 5, 6, 9, 10]) {
    t.notOk(box.holds(numbered(number).messageId), `nor message ${number}`)
  }
}

t.test('a finished message leaves no name, group, size or time on disk', async (t) => {
  const box = openTestMailboxes(t)
  const order = { group: orderGroup, epoch: 3 }
  const [text, commit, lost] = [messageTo('ada'), messageTo('ada'), messageTo('ada')]
  await box.store(text)
  await box.store(commit, { order })
  await box.store(lost)
  t.ok(box.holds(text.messageId), 'its id is found while it waits')
  t.notOk(box.holds(orderGroup), 'its group never')
  const { messageId } = commit
  await box.mailboxes.acknowledge('ada', phone, [text.messageId, messageId])
  await box.sweepAll(startMs + retentionMs)

  t.strictSame([box.count('messages'), box.count('mailboxes'), box.count('at_rest')], [0, 0, 3])
  t.notOk(valuesOf(box, 'at_rest').includes('ada'))
  for (const one of [text, commit, lost]) {
    t.notOk(box.holds(one.messageId))
    t.notOk(box.holds(one.envelope))
  }
})

t.test(
  'stores the winning commit of a slot encrypted, and decrypts it for a rival sender',
  async (t) => {
    const box = openTestMailboxes(t)
    const order = { group: orderGroup, epoch: 3 }
    const commit = messageTo('ada')
    const { messageId, envelope } = commit
    await box.store(commit, { order })
    await box.mailboxes.acknowledge('ada', phone, [messageId])
    await box.sweepAll()
    t.notOk(box.holds(messageId))
    t.notOk(box.holds(envelope))
    const second = await box.store(messageTo('ada'), { order })
    t.strictSame(second.outcome, { outcome: 'conflict', messageId, envelope })
  },
)

t.test('keeps the time at which a commit took its slot, and stores it encrypted', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 1 } })
  const leadMs = 3 * dayMs
  const [fetched, undelivered] = [messageTo('ada'), messageTo('ada')]
  const read = (epoch: number, presentLeadMs = 2 * leadMs) =>
    box.mailboxes.readCommit('ada', { group: orderGroup, epoch }, presentLeadMs)
  await box.store(fetched, { order: { group: orderGroup, epoch: 1 }, leadMs })
  await box.store(undelivered, { order: { group: orderGroup, epoch: 2 }, leadMs })
  const takenAtMs = startMs + leadMs
  const expected = [fetched, undelivered].map(({ envelope }) => ({ envelope, takenAtMs }))
  t.strictSame([read(1), read(2)], expected)
  await box.mailboxes.acknowledge('ada', phone, [fetched.messageId])
  await box.sweepAll()
  box.reopen()
  t.strictSame([read(1), read(2)], expected)
  t.equal(
    read(1, 0)?.takenAtMs,
    startMs,
    'the lead of a clock that has been corrected does not count',
  )
  t.notOk(box.holds(uint64BigEndianBytes(startMs).subarray(2)))
})

t.test('a queue reveals neither how many messages arrived nor when', async (t) => {
  const box = openTestMailboxes(t)
  const names = Array.from({ length: 16 }, (_, i) => `name${i}`)
  for (const name of names) await box.store(messageTo(name))
  const queues = box.database.sql
    .prepare('SELECT last_place AS place, seen_at_ms AS seenAtMs FROM queues')
    .all() as { place: number; seenAtMs: number }[]
  const places = queues.map(({ place }) => place)
  t.ok(Math.max(...places) - Math.min(...places) > 2 ** 40, 'places begin anywhere')
  for (const { seenAtMs } of queues) {
    t.equal(seenAtMs % dayMs, 0)
    t.ok(seenAtMs >= startMs && seenAtMs < startMs + dayMs)
  }
})

t.test(
  'key packages reveal neither how many were handed out nor when their device was online',
  async (t) => {
    const box = openTestMailboxes(t)
    const names = Array.from({ length: 16 }, (_, i) => `name${i}`)
    const packages = [1, 2].map((number) => new Uint8Array(9).fill(number))
    const lifetimeSeconds = (30 * dayMs) / 1_000
    for (const name of names) {
      await box.mailboxes.storeKeyPackages(
        name,
        phone,
        { packages, lifetimeSeconds, replace: false },
        startMs,
      )
      await box.mailboxes.consumeKeyPackages(name, [phone], startMs, false)
    }
    const rows = packagesOf(box)
    const positions = rows.map(({ position }) => position)
    t.ok(Math.max(...positions) - Math.min(...positions) > 2 ** 40, 'positions begin anywhere')
    const lastDay = Math.floor(startMs / dayMs + 30) * dayMs
    t.strictSame(new Set(rows.map(({ expiresAtMs }) => expiresAtMs)), new Set([lastDay]))
  },
)

t.test('rounds the times of finished messages to whole hours', async (t) => {
  const box = openTestMailboxes(t)
  const message = messageTo('ada', { sentAtMs: startMs - 12_345 })
  await box.store(message)
  await box.mailboxes.acknowledge('ada', phone, [message.messageId])
  const endMs = startMs - 12_345 + retentionMs
  const untilMs = roundUpToHour(endMs)
  t.strictSame((await box.store(message)).outcome, { outcome: 'stored', untilMs })
  const times = box.database.sql.prepare('SELECT until_ms, forget_at_ms FROM at_rest').raw().get()
  t.strictSame(times, [untilMs, roundUpToHour(endMs + defaultMailboxSettings.finishedKnownMs)])
})

t.test('the outbox forgets the recipient once a home node has stored the message', async (t) => {
  const box = openTestMailboxes(t)
  const outbox = openOutbox(box.database, defaultOutboxLimits)
  const message = messageTo('bob', { sentAtMs: startMs - 12_345 })
  const { recipient, messageId, receiptKey } = message
  await outbox.enqueue(message, startMs + retentionMs - 12_345)
  await outbox.stored(outbox.nextUnexpiredMessage(recipient, 0, startMs)?.place ?? 0)
  await box.sweepAll()
  t.notOk(box.holds(messageId))
  t.notOk(valuesOf(box, 'outbox').includes('bob'))
  t.notOk(valuesOf(box, 'outbox').includes(String(message.sentAtMs)))
  t.equal(outbox.deliveryStateOf(recipient, messageId, receiptKey), 'stored', 'its sender can ask')
  const untilMs = roundUpToHour(startMs + retentionMs - 12_345)
  t.strictSame(
    await outbox.enqueue(message, startMs + retentionMs),
    { untilMs },
    'and a repeat is known',
  )
  t.equal(outbox.counts().queued, 0)
})

t.test('the outbox counts each envelope that it deletes against its transaction', async (t) => {
  const { database } = openTestMailboxes(t)
  const outbox = openOutbox(database, defaultOutboxLimits)
  const counted = t.capture(database, 'countWrittenOver')
  const position = () => outbox.nextUnexpiredMessage('bob', 0, startMs)?.place ?? 0
  const endings = {
    stored: () => outbox.stored(position()),
    refused: () => outbox.giveUpOne(position(), startMs),
    retired: () => outbox.expireAllForRecipient('bob', startMs),
    overdue: () => outbox.expireOverdueAndPruneTraces(startMs + retentionMs),
  }
  for (const [name, end] of Object.entries(endings)) {
    await outbox.enqueue(messageTo('bob'), startMs + retentionMs)
    const { bytes } = outbox.counts()
    await end()
    t.strictSame(counted.args(), [[bytes]], name)
  }
})

t.test(
  'a commit gets its slot although the mailbox is full, and takes no space there',
  async (t) => {
    const box = openTestMailboxes(t, { settings: { messagesPerName: 1 } })
    await box.store(messageTo('ada'))
    await t.rejects(box.store(messageTo('ada')), { code: 'mailbox-full' })
    const order = { group: orderGroup, epoch: 3 }
    const commit = messageTo('ada')
    t.equal((await box.store(commit, { order })).outcome.outcome, 'stored')
    box.reopen()
    const { messageId, envelope } = commit
    const rival = await box.store(messageTo('ada'), { order })
    t.strictSame(rival.outcome, { outcome: 'conflict', messageId, envelope })
    t.equal(box.fetch('ada').waiting, 1)
  },
)
