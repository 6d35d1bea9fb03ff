/** What one registration costs grows with the number of members, not with its square. */
import t from 'tap'
import { measureGrowth } from '../../tools/simulator/growth.js'

/** The coordinator and each of the q - 1 others four times, then a certificate for every other member. */
const messagesOf = { 5: 16, 16: 55, 31: 110 }

for (const [members, messages] of Object.entries(messagesOf)) {
  t.test(`a registration among ${members} members`, async (t) => {
    const growth = measureGrowth({ members: Number(members), registrations: 3 })
    t.equal(growth.messages, messages)
  })
}

t.test('a federation that is slower than its members expect stays cheap', async (t) => {
  // A tenth of what it takes: the coordinator asks all members, and learns how long it takes.
  const settings = { firstQuorumMs: 10 }
  const { messages } = measureGrowth({ members: 16, registrations: 6, settings })
  t.ok(messages <= 90, `${messages} messages`)
})
