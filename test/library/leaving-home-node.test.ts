/** Tests that no message is left behind at a home node that a name leaves. */
import t from 'tap'
import { changeHomeNodes } from '../../client/library/home-nodes/change-home-nodes.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import { labelBytes } from '../support/federation.js'

t.test('fetches a message that arrives while the change is being registered', async (t) => {
  const [leaving, staying] = [labelBytes('leaving'), labelBytes('staying')]
  const homes = [leaving, staying].map((node) => ({ node, state: 'live' }))
  const mailbox = ['before']
  const fetched: string[] = []
  const isChanged = await changeHomeNodes({
    before: [leaving, staying],
    after: [staying],
    async update() {
      t.strictSame(fetched, ['before'], 'the mailbox is emptied before the change')
      mailbox.push('meanwhile')
      return true
    },
    withMessenger: (work) => work({ homes } as unknown as Messenger),
    fetchAll: async () => fetched.push(...mailbox.splice(0)),
    confirmRemoval: () => Promise.reject(new Error('Both nodes answer.')),
  })
  t.equal(isChanged, true)
  t.strictSame(fetched, ['before', 'meanwhile'])
})
