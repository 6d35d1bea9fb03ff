/** Events in which users and bots send messages to a user who does not know them, or does not want their messages. */

import { nonStrangerNamesExcept, pickOnlineUser, randomBetween } from './pick-users.js'
import { hourMs, minuteMs } from './simulated-time.js'
import type { SimulatedUser } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'

/**
 * The possible numbers and lengths of a stranger's messages. A client stores up to 500 messages and 200,000 characters
 * from a stranger; the last two entries exceed that.
 */
const messageVolumes = [
  { texts: 1, length: 0 },
  { texts: 4, length: 0 },
  { texts: 18, length: 16_000 },
  { texts: 600, length: 0 },
] as const

async function sendMessageBurst(
  simulation: Simulation,
  from: SimulatedUser,
  to: string,
  { texts, length }: { readonly texts: number; readonly length: number },
): Promise<void> {
  for (let i = 1; i <= texts; i++) {
    await simulation.sendAndTrackMessage(from, to, length)
    if (i % 20 === 0) await simulation.town.time.pass(minuteMs)
  }
  // After a large batch, the sender stays online until all of it has been sent.
  if (texts >= 20) await simulation.town.time.pass(15 * minuteMs)
}

/**
 * The ways in which a user can respond to a stranger. Each returns the number of days until the response is complete.
 */
const responses: Readonly<
  Record<string, (simulation: Simulation, to: SimulatedUser, stranger: string) => Promise<number>>
> = {
  'accepted at once': async (simulation, to, stranger) => {
    await simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'accept')
    return 0
  },
  'accepted hours later': async (simulation, to, stranger) => {
    await simulation.town.time.leap(5 * hourMs)
    await simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'accept')
    return 0
  },
  'accepted weeks later': async (simulation, to, stranger) => {
    const days = randomBetween(simulation, 8, 25)
    scheduleWhenOnline(simulation, days, to, () =>
      simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'accept'),
    )
    return days
  },
  deleted: async (simulation, to, stranger) => {
    await simulation.decisions.dismissContact(to, stranger)
    return 0
  },
  blocked: async (simulation, to, stranger) => {
    await simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'block')
    return 0
  },
  'blocked for days': async (simulation, to, stranger) => {
    await simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'block')
    const days = randomBetween(simulation, 2, 10)
    scheduleWhenOnline(simulation, days, to, () =>
      simulation.decisions.applyAndRecordDecision(to, `@${stranger}`, 'unblock'),
    )
    return days
  },
  ignored: async () => 0,
}

/** Schedules a user's action for a later day. If the user is offline then, it is postponed until they are back. */
function scheduleWhenOnline(
  simulation: Simulation,
  days: number,
  to: SimulatedUser,
  work: () => Promise<unknown>,
): void {
  simulation.scheduleAfterDays(days, async () => {
    if (!to.isHere) scheduleWhenOnline(simulation, 1, to, work)
    else await simulation.runAndReportErrorAsFault(`${to.name} answers a stranger`, work)
  })
}

export const strangerEvents: readonly SimulationEvent[] = [
  {
    name: 'stranger',
    describe:
      'a stranger writes up to 600 texts; is accepted, deleted or blocked; and writes again',
    everyDays: 25,
    async perform(simulation) {
      const number = simulation.people.filter(({ isStranger }) => isStranger).length + 1
      const person = await simulation.addRegisteredUser(`stranger-${number}`)
      if (person !== undefined) person.isStranger = true
      const to = pickOnlineUser(simulation)
      const volume = simulation.chance.pick(messageVolumes)
      const [name, answer] = simulation.chance.pick(Object.entries(responses)) ?? []
      if (!person || !to || !volume || !answer) return undefined
      await sendMessageBurst(simulation, person, to.name, volume)
      await simulation.town.time.pass(minuteMs)
      // The user cannot answer a request before it has arrived, which takes longer while a node is down.
      for (let minutes = 0; minutes < 15 && !(await knows(to, person.name)); minutes++)
        await simulation.town.time.pass(minuteMs)
      const days = await answer(simulation, to, person.name)
      simulation.scheduleAfterDays(3, () => simulation.sendAndTrackMessage(person, to.name))
      // Take the stranger offline for good: an idle client would keep running and slow the simulation down.
      simulation.scheduleAfterDays(days + 10, async () => {
        person.awayUntilDay = Number.POSITIVE_INFINITY
      })
      return `${person.name} writes ${volume.texts} texts to ${to.name}, and is ${name}`
    },
  },
  {
    name: 'block',
    describe: 'somebody blocks a friend for some days',
    everyDays: 60,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      const device = simulation.chance.pick(person?.open ?? [])
      // Ask the device itself for its contacts, because a device that was added recently has fewer.
      const contacts = await device?.runInSimulatedTime((one) => one.contacts.list())
      const names = nonStrangerNamesExcept(simulation, [person?.name ?? ''])
      const known = contacts?.filter((one) => names.includes(one.name) && !one.isBlocked)
      const friend = simulation.chance.pick(known ?? [])
      if (person === undefined || friend === undefined) return undefined
      const conversation = `@${friend.name}`
      // An invitation of this morning arrives first. The ledger could not tell whether the block has declined it.
      await simulation.town.time.pass(30_000)
      await simulation.decisions.applyAndRecordDecision(person, conversation, 'block', device)
      const days = randomBetween(simulation, 2, 10)
      scheduleWhenOnline(simulation, days, person, () =>
        simulation.decisions.applyAndRecordDecision(person, conversation, 'unblock'),
      )
      return `${person.name} blocks ${friend.name} for ${days} days`
    },
  },
  {
    name: 'bot',
    describe: 'a program writes 60 to 400 texts in an hour',
    everyDays: 50,
    async perform(simulation) {
      const from = pickOnlineUser(simulation)
      const to = from && simulation.chance.pick(nonStrangerNamesExcept(simulation, [from.name]))
      if (from === undefined || to === undefined) return undefined
      const texts = randomBetween(simulation, 60, 400)
      await sendMessageBurst(simulation, from, to, { texts, length: 0 })
      return `${from.name} writes ${texts} texts to ${to}`
    },
  },
]

async function knows(user: SimulatedUser, name: string): Promise<boolean> {
  const lists = await Promise.all(
    user.open.map((device) => device.runInSimulatedTime(({ contacts }) => contacts.list())),
  )
  return lists.every((contacts) => contacts.some((contact) => contact.name === name))
}
