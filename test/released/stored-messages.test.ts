/**
 * A node reads a messages.sqlite of a release that has a message in each state. test/fixtures/make-messages.ts wrote it.
 * test/node/mailboxes-disk.test.ts covers the earlier versions, whose databases must be converted.
 */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { defaultOutboxLimits, openOutbox } from '../../node/relay/outbox.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { temporaryDirectory } from '../node/support/directory.js'
import {
  codeOf,
  ids,
  idsOf,
  laptop,
  messageTo,
  openTestMailboxes,
  phone,
  startMs,
} from '../node/support/mailboxes.js'
import { numbered, orderGroup } from '../node/support/numbered-messages.js'
import { repositoryFile } from '../support/vectors.js'
import { newerVersions } from './stored-data.js'

for (const version of newerVersions) {
  t.test(`a node reads messages.sqlite of ${version}`, async (t) => {
    const path = join(temporaryDirectory(t), 'messages.sqlite')
    copyFileSync(repositoryFile(`test/fixtures/messages-${version}.sqlite`), path)
    const box = openTestMailboxes(t, { path })
    const { mailboxes, database } = box
    t.equal(database.sql.pragma('integrity_check', { simple: true }), 'ok')
    t.strictSame(database.sql.pragma('foreign_key_check'), [])

    t.strictSame(idsOf(box.fetch('ada', phone)), ids(numbered(1), numbered(7)))
    t.strictSame(idsOf(box.fetch('ada', laptop)), ids(numbered(1), numbered(2), numbered(7)))
    const states = [1, 2, 3, 4, 5, 6, 7]
      .map((number) => numbered(number))
      .map(({ messageId, receiptKey }) => mailboxes.stateOf('ada', messageId, receiptKey))
    t.strictSame(states, [
      'stored',
      'fetched',
      'fetched',
      'expired',
      'fetched',
      'fetched',
      'stored',
    ])
    for (const number of [1, 3]) {
      const { outcome, arrivals } = await box.store(numbered(number))
      t.equal(outcome.outcome, 'stored')
      t.strictSame(arrivals, [], 'a repeated message is not delivered again')
    }

    const commitAt = (epoch: number) =>
      box.store(messageTo('ada'), { order: { group: orderGroup, epoch } })
    t.equal(await codeOf(commitAt(0)), 'superseded')
    for (const epoch of [1, 2]) {
      const { outcome } = await commitAt(epoch)
      const winner = outcome.outcome === 'conflict' ? bytesToHex(outcome.messageId) : undefined
      t.equal(winner, bytesToHex(numbered(5 + epoch).messageId), `epoch ${epoch} has its commit`)
      const read = box.mailboxes.readCommit('ada', { group: orderGroup, epoch })
      t.strictSame(read?.envelope, numbered(5 + epoch).envelope)
    }

    const outbox = openOutbox(database, defaultOutboxLimits)
    const relayed = [8, 9, 10]
      .map((number) => numbered(number))
      .map(({ messageId, receiptKey }) => outbox.deliveryStateOf('bob', messageId, receiptKey))
    t.strictSame(relayed, ['queued', 'stored', 'expired'])
    const queued =
      outbox.nextUnexpiredMessage('bob', 0, startMs)?.message.envelope ?? new Uint8Array()
    t.equal(bytesToHex(queued), bytesToHex(numbered(8).envelope))
  })
}
