/** A program that only sends must still read its mailbox once a day, or receipts and group changes expire there. */
import t from 'tap'
import { attachContextToClient } from '../../client/core/client-context.js'
import type { Client } from '../../client/core/connect.js'
import type { Context } from '../../client/core/context.js'
import { MessageSender } from '../../client/library/chats/message-sender.js'
import type { ActiveName } from '../../client/library/messenger/active-name.js'

const hourMs = 3_600_000

/** Sends one message in an existing conversation, and returns the names of the messenger methods that were called. */
async function callsWhenLastRead(hoursAgo: number): Promise<string[]> {
  const calls: string[] = []
  const { signal } = new AbortController()
  const messenger = {
    homes: [],
    conversation: () => ({}),
    isCurrentWith: async () => true,
    onEvent: () => () => undefined,
    fetch: async () => calls.push('fetch'),
    async send() {
      calls.push('send')
      return { key: 'message', state: 'stored' }
    },
  }
  const activeName = {
    isWriting: true,
    signal,
    getOrOpenMessenger: async () => messenger,
    getOrOpenMessaging: async () => ({ readAtMs: Date.now() - hoursAgo * hourMs }),
    waitLimitsFor: () => ({ signals: [signal], timeoutMs: hourMs }),
  }
  const client = {} as Client
  attachContextToClient(client, { suspensions: { of: () => undefined } } as unknown as Context)
  await new MessageSender(activeName as unknown as ActiveName, client).send('bob', 'Hello')
  return calls
}

t.test('the mailbox is fetched before sending only if it was not read for a day', async (t) => {
  t.strictSame(await callsWhenLastRead(23), ['send'])
  t.strictSame(await callsWhenLastRead(25), ['fetch', 'send'])
})
