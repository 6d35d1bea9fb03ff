/** Tests that the cost of one registration grows linearly, not quadratically, with the number of members. */
import t from 'tap'
import { measureRegistrationCost } from '../../tools/simulator/registration-cost.js'

/**
 * The expected messages by federation size: four between the coordinator and each of the q - 1 other voters, plus a
 * certificate for every other member.
 */
const messagesOf = { 5: 16, 16: 55, 31: 110 }

for (const [members, messages] of Object.entries(messagesOf)) {
  t.test(
    `a registration among ${members} members takes the expected number of messages`,
    async (t) => {
      const growth = measureRegistrationCost({ members: Number(members), registrations: 3 })
      t.equal(growth.messages, messages)
    },
  )
}

t.test('the message count stays low when the network is slower than members expect', async (t) => {
  // This timeout is a tenth of the real duration, so the coordinator falls back to all members and then adapts it.
  const settings = { firstQuorumMs: 10 }
  const { messages } = measureRegistrationCost({ members: 16, registrations: 6, settings })
  t.ok(messages <= 90, `${messages} messages`)
})
