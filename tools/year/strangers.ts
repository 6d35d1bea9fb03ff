/** Events in which users and bots send messages to a user who does not know them, or does not want their messages. */
import type { Life, Occasion } from './life.js'
import type { Resident } from './resident.js'
import { hourMs, minuteMs } from './simulated-time.js'
import { between, others, somebody } from './somebody.js'

/**
 * The possible numbers and lengths of a stranger's messages. A client stores up to 500 messages and 200,000 characters
 * from a stranger; the last two entries exceed that.
 */
const zeal = [
  { texts: 1, length: 0 },
  { texts: 4, length: 0 },
  { texts: 18, length: 16_000 },
  { texts: 600, length: 0 },
] as const

async function writeMany(
  life: Life,
  from: Resident,
  to: string,
  { texts, length }: { readonly texts: number; readonly length: number },
): Promise<void> {
  for (let i = 1; i <= texts; i++) {
    await life.write(from, to, length)
    if (i % 20 === 0) await life.town.time.pass(minuteMs)
  }
  // After a large batch, the sender stays online until all of it has been sent.
  if (texts >= 20) await life.town.time.pass(15 * minuteMs)
}

/**
 * The ways in which a user can respond to a stranger. Each returns the number of days until the response is complete.
 */
const answers: Readonly<
  Record<string, (life: Life, to: Resident, stranger: string) => Promise<number>>
> = {
  'accepted at once': async (life, to, stranger) => {
    await life.decisions.answer(to, `@${stranger}`, 'accept')
    return 0
  },
  'accepted hours later': async (life, to, stranger) => {
    await life.town.time.leap(5 * hourMs)
    await life.decisions.answer(to, `@${stranger}`, 'accept')
    return 0
  },
  'accepted weeks later': async (life, to, stranger) => {
    const days = between(life, 8, 25)
    later(life, days, to, () => life.decisions.answer(to, `@${stranger}`, 'accept'))
    return days
  },
  deleted: async (life, to, stranger) => {
    await life.decisions.delete(to, stranger)
    return 0
  },
  blocked: async (life, to, stranger) => {
    await life.decisions.answer(to, `@${stranger}`, 'block')
    return 0
  },
  'blocked for days': async (life, to, stranger) => {
    await life.decisions.answer(to, `@${stranger}`, 'block')
    const days = between(life, 2, 10)
    later(life, days, to, () => life.decisions.answer(to, `@${stranger}`, 'unblock'))
    return days
  },
  ignored: async () => 0,
}

/** Schedules a user's action for a later day. If the user is offline then, it is postponed until they are back. */
function later(life: Life, days: number, to: Resident, work: () => Promise<unknown>): void {
  life.later(days, async () => {
    if (!to.isHere) later(life, 1, to, work)
    else await life.attempt(`${to.name} answers a stranger`, work)
  })
}

export const strangers: readonly Occasion[] = [
  {
    name: 'stranger',
    describe:
      'a stranger writes up to 600 texts; is accepted, deleted or blocked; and writes again',
    everyDays: 25,
    async happen(life) {
      const number = life.people.filter(({ isStranger }) => isStranger).length + 1
      const person = await life.settle(`stranger-${number}`)
      if (person !== undefined) person.isStranger = true
      const to = somebody(life)
      const much = life.chance.pick(zeal)
      const [name, answer] = life.chance.pick(Object.entries(answers)) ?? []
      if (!person || !to || !much || !answer) return undefined
      await writeMany(life, person, to.name, much)
      await life.town.time.pass(minuteMs)
      const days = await answer(life, to, person.name)
      life.later(3, () => life.write(person, to.name))
      // Take the stranger offline for good: an idle client would keep running and slow the simulation down.
      life.later(days + 10, async () => {
        person.awayUntilDay = Number.POSITIVE_INFINITY
      })
      return `${person.name} writes ${much.texts} texts to ${to.name}, and is ${name}`
    },
  },
  {
    name: 'block',
    describe: 'somebody blocks a friend for some days',
    everyDays: 60,
    async happen(life) {
      const person = somebody(life)
      const device = life.chance.pick(person?.open ?? [])
      // Ask the device itself for its contacts, because a device that was added recently has fewer.
      const contacts = await device?.do((one) => one.contacts.list())
      const names = others(life, [person?.name ?? ''])
      const known = contacts?.filter((one) => names.includes(one.name) && !one.isBlocked)
      const friend = life.chance.pick(known ?? [])
      if (person === undefined || friend === undefined) return undefined
      const conversation = `@${friend.name}`
      await life.decisions.answer(person, conversation, 'block', device)
      const days = between(life, 2, 10)
      later(life, days, person, () => life.decisions.answer(person, conversation, 'unblock'))
      return `${person.name} blocks ${friend.name} for ${days} days`
    },
  },
  {
    name: 'bot',
    describe: 'a program writes 60 to 400 texts in an hour',
    everyDays: 50,
    async happen(life) {
      const from = somebody(life)
      const to = from && life.chance.pick(others(life, [from.name]))
      if (from === undefined || to === undefined) return undefined
      const texts = between(life, 60, 400)
      await writeMany(life, from, to, { texts, length: 0 })
      return `${from.name} writes ${texts} texts to ${to}`
    },
  },
]
