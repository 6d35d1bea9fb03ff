/** Tests when a simulated user repeats a decision that a restore has erased. */
import t from 'tap'
import { ContactDecisions } from '../../tools/year/contact-decisions.js'
import { dayMs, hourMs } from '../../tools/year/simulated-time.js'

function createDevice() {
  const contact = { name: 'dave', isBlocked: false }
  const conversations = []
  const library = {
    conversations: async () => conversations,
    contacts: { list: async () => [contact], block: async () => (contact.isBlocked = true) },
  }
  return { contact, conversations, openedAtMs: 0, runInSimulatedTime: (work) => work(library) }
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

/** Returns the faults if a chat that the phone has begun is a request on the laptop, and the phone was lost `afterMs` later. */
async function faultsForRequest(afterMs: number): Promise<string[]> {
  const time = { elapsedMs: dayMs }
  const [laptop, phone] = [createDevice(), createDevice()]
  const owned = [laptop, phone].map((device) => ({ device, joinedAtMs: 0 }))
  const grace = { name: 'grace', open: [laptop], owned }
  const faults = []
  const decisions = new ContactDecisions({
    town: { time },
    here: [grace],
    people: [],
    chance: { oneIn: () => true },
    reportFault: ({ kind }) => faults.push(kind),
    runAndReportErrorAsFault: async () => {},
  })
  decisions.recordSend(grace, '@dave', phone)
  time.elapsedMs += afterMs
  await decisions.repeatAfterLoss(grace, phone)
  laptop.conversations.push({ key: '@dave', standing: 'request', creator: 'grace' })
  time.elapsedMs += 2 * dayMs
  await decisions.checkSyncAndAcceptRequests()
  return faults
}

t.test('a chat may be a request only if its first device was lost within an hour', async (t) => {
  t.strictSame(await faultsForRequest(hourMs), [])
  t.strictSame(await faultsForRequest(hourMs + 1), ['on one device'])
})

t.test('a user repeats a block only if the other device had no time to supply it', async (t) => {
  t.equal(await isBlockRepeated(hourMs), true)
  t.equal(await isBlockRepeated(hourMs + 1), false)
})
