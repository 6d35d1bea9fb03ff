/**
 * Tests message notifications to subscribed programs. A message counts as shown once it has been written to one of
 * them.
 */
import { PassThrough, Writable } from 'node:stream'
import t from 'tap'
import { IncomingQueue } from '../../client/library/messenger/incoming-queue.js'
import { createReadMarks } from '../../client/library/messenger/read-marks.js'
import { openRpcConnection } from '../../client/rpc/connection/rpc-connection.js'
import { toJsonRpcError } from '../../client/rpc/connection/rpc-errors.js'
import { createSubscriptions } from '../../client/rpc/server/subscriptions.js'
import { createWorld, openUser } from '../messaging/conversations/people.js'

/** Creates a subscriber whose output fails after `linesMax` lines. */
function program(linesMax: number) {
  const lines: string[] = []
  const output = new Writable({
    write(chunk: Buffer, _encoding, done) {
      if (lines.length >= linesMax) return done(new Error('nobody reads'))
      lines.push(chunk.toString())
      done()
    },
  })
  const streams = { input: new PassThrough(), output, end: () => output.end() }
  const connection = openRpcConnection(streams, { lineBytesMax: 1_000, errorOf: toJsonRpcError })
  const texts = () => lines.flatMap((line) => JSON.parse(line).params.text ?? [])
  return { connection, texts }
}

t.test('messages that one program did not receive go to the next one', async (t) => {
  const place = createWorld(95)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const marks = createReadMarks(bob.memory)
  const incoming = new IncomingQueue(bob.messenger, marks)
  const subscriptions = createSubscriptions({
    async *messages({ signal } = {}) {
      for await (const { message } of incoming.iterateMessages(signal)) yield message
    },
    messenger: async () => bob.messenger,
    onEvent: bob.messenger.onEvent,
  })
  for (const text of ['one', 'two', 'three']) await alice.messenger.send('bob', text)
  await clock.until(async () => (await marks.count('@alice')) === 3, 'all here')

  const gone = program(1)
  subscriptions.add(gone.connection)
  await clock.until(() => gone.connection.signal.aborted, 'it has gone')
  await clock.settle()
  t.strictSame(gone.texts(), ['one'])
  t.equal(await marks.count('@alice'), 2, 'two are new still')

  const reading = program(100)
  const late = program(0)
  for (const { connection } of [late, reading]) subscriptions.add(connection)
  await clock.until(() => reading.texts().length === 2, 'the rest')
  await clock.until(async () => (await marks.count('@alice')) === 0, 'shown')
  t.strictSame(reading.texts(), ['two', 'three'])
  await alice.messenger.send('bob', 'four')
  await clock.until(() => reading.texts().length === 3, 'it goes on')
  for (const { connection } of [gone, late, reading]) connection.close()
  for (const each of [alice, bob]) await each.messenger.close()
})
