/** Tests when a simulated user repeats a decision that a restore has erased. */
import t from 'tap'
import { ContactDecisions } from '../../tools/year/contact-decisions.js'
import { dayMs, hourMs } from '../../tools/year/simulated-time.js'

function createDevice() {
  const contact = { name: 'dave', isBlocked: false }
  const library = {
    conversations: async () => [],
    contacts: { list: async () => [contact], block: async () => (contact.isBlocked = true) },
  }
  return { contact, runInSimulatedTime: (work) => work(library) }
}

/** Returns whether a block is back on a restored laptop, if the phone is lost `afterMs` later and has supplied nothing. */
async function isBlockRepeated(afterMs: number): Promise<boolean> {
  const time = { elapsedMs: dayMs }
  const decisions = new ContactDecisions({ town: { time } })
  const [laptop, phone] = [createDevice(), createDevice()]
  const open = [laptop, phone]
  const grace = { name: 'grace', open, owned: open.map((device) => ({ device, joinedAtMs: 0 })) }
  await decisions.applyAndRecordDecision(grace, '@dave', 'block', laptop)
  time.elapsedMs += dayMs
  laptop.contact.isBlocked = false
  await decisions.repeatAfterRestore(grace, laptop, 0)
  time.elapsedMs += afterMs
  open.pop()
  await decisions.repeatAfterLoss(grace, phone)
  return laptop.contact.isBlocked
}

t.test('a user repeats a block only if the other device had no time to supply it', async (t) => {
  t.equal(await isBlockRepeated(hourMs), true)
  t.equal(await isBlockRepeated(hourMs + 1), false)
})
