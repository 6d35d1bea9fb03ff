/** Tests the events that a step of the messenger emits. */
import t from 'tap'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import { TransactionRunner } from '../../client/messaging/store/transactions.js'

t.test('a step announces only the delivery state that it saves', async (t) => {
  const announced: string[] = []
  const emit = ({ message }) => announced.push(`${message.key} ${message.state}`)
  const transactions = await TransactionRunner.open(createInMemoryMessageStore(), emit, () => {})
  await transactions.step(async (transaction) => {
    for (const [key, state] of [
      ['a', 'stored'],
      ['b', 'stored'],
      ['a', 'delivered'],
    ])
      transaction.emitAfterCommit({ kind: 'state-change', message: { key, state } })
  })
  t.strictSame(announced, ['b stored', 'a delivered'])
})
