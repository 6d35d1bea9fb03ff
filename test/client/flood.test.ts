/** Messages from contacts still arrive while strangers flood a mailbox. */
import { createHash, randomBytes } from 'node:crypto'
import t from 'tap'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { Caller, refusal } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { startNodeForUsers } from './two-people.js'

t.test("a contact's message arrives while strangers are refused", async (t) => {
  const messagesPerName = 40
  const mailboxes = { ...defaultMailboxSettings, messagesPerName }
  const { node, open } = await startNodeForUsers(t, { mailboxes })
  const place = { ...createInMemoryStorage(), close() {} }
  const [ann, ben] = [await open('ann'), await open('ben', place)]
  const arrived = (text: string) =>
    new Promise<void>((resolve) => {
      ann.onEvent((event) => {
        if (event.kind === 'message' && event.message.text === text) resolve()
      })
    })
  const answered = arrived('Tea?')
  await ben.send('ann', 'Tea?')
  await answered
  await ben.close()

  const stranger = new Caller(node, Date.now)
  const flood = async () => {
    for (let count = 0; ; count++) {
      const answer = await stranger.ask({
        kind: 'send',
        recipient: 'ben',
        messageId: randomBytes(16),
        envelope: Buffer.concat([Uint8Array.of(1), randomBytes(1_399)]),
        receiptHash: createHash('sha256').update(randomBytes(32)).digest(),
      })
      if (answer.kind === 'refusal') return { count, code: refusal(answer).code }
    }
  }
  const half = messagesPerName / 2
  matches(t, await flood(), { count: half, code: 'mailbox-full' }, 'half of the room is theirs')
  matches(t, await ann.send('ben', 'At five'), { state: 'stored' })
  matches(t, await flood(), { count: 0, code: 'mailbox-full' })

  const again = await open('ben', place)
  await again.fetch()
  const texts = (await again.history('@ann')).map(({ text }) => text)
  t.ok(texts.includes('At five'), 'and ben reads it')
})
