/** Events that affect a whole chat: a user archives it, deletes it, or sets its timer for disappearing messages. */

import { dayMs } from './simulated-time.js'
import { hasRight } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'
import { firstLineOf } from './traces.js'

const lifetimeDays = [0, 1, 7, 28] as const

/** Picks an online user, one of their devices, and a chat in which that user can send messages. */
export async function pickUserDeviceAndChat({ chance, here, decisions, retired }: Simulation) {
  const person = chance.pick(here.filter(({ isStranger }) => !isStranger))
  const device = person && chance.pick(person.open)
  if (person === undefined || device === undefined) return undefined
  const all = await device.runInSimulatedTime((rookery) => rookery.conversations())
  const chat = chance.pick(
    all.filter(({ standing, successor, key }) => {
      if (retired.has(key.slice(1))) return false
      return standing === 'open' && !successor && !decisions.isBlocked(person.name, key.slice(1))
    }),
  )
  return chat && { person, device, chat, title: chat.title || chat.key }
}

export const chatEvents: readonly SimulationEvent[] = [
  {
    name: 'lifetime',
    describe: 'somebody lets the texts of a chat disappear, or stay again',
    everyDays: 12,
    async perform(simulation) {
      const found = await pickUserDeviceAndChat(simulation)
      const days = simulation.chance.pick(lifetimeDays) ?? 0
      if (found === undefined) return undefined
      const { device, chat, title } = found
      if (!hasRight(chat, device.name, 'timer')) return undefined
      simulation.lifetimes.recordLifetimeSetting(device, chat.key, days * dayMs)
      await device.doAcceptingKeys((rookery) => rookery.setLifetime(chat.key, days * dayMs))
      return `${device.id} in ${title}: ${days} days`
    },
  },
  {
    name: 'archive',
    describe: 'somebody archives a chat',
    everyDays: 25,
    async perform(simulation) {
      const found = await pickUserDeviceAndChat(simulation)
      if (found === undefined) return undefined
      const { device, chat, title } = found
      await device.runInSimulatedTime((rookery) => rookery.archive(chat.key))
      return `${device.id} archives ${title}`
    },
  },
  {
    name: 'deleted-chat',
    describe: 'somebody deletes a chat; what is written later begins it anew',
    everyDays: 40,
    async perform(simulation) {
      const found = await pickUserDeviceAndChat(simulation)
      if (found === undefined) return undefined
      const { person, device, chat, title } = found
      const { key } = chat
      const forget = () => {
        if (!key.startsWith('@')) {
          simulation.ledger.drop(person.name, key)
          simulation.ledger.rights.allowRemovalsOf(person.name, key)
          return simulation.ledger.remove(key, person.name, Date.now())
        }
        simulation.ledger.forget(key.slice(1), person.name)
        simulation.ledger.forget(person.name, key.slice(1))
      }
      await device.acceptChangedContactKeys()
      forget()
      const older = (await device.memory?.page('history', key, Infinity, 1_000_000)) ?? []
      const texts = [...(await device.texts(key)), ...older.map(({ text }) => text)]
      simulation.ledger.recordOwnDeletion(person.name, texts.map(firstLineOf))
      await device.runInSimulatedTime((rookery) => rookery.deleteConversation(key))
      forget()
      // Nobody deletes on one device and writes on another in the same millisecond.
      await simulation.town.time.pass(1_000)
      return `${device.id} deletes ${title}`
    },
  },
]
