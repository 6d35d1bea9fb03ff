/** The list of all events that happen in a simulation besides ordinary messaging, with their frequencies. */

import { chatEvents } from './chat-events.js'
import { failureEvents } from './failure-events.js'
import { groupEvents } from './group-events.js'
import { habitEvents } from './habit-events.js'
import { hostileMemberEvent } from './hostile-member.js'
import { hostileOutsiderEvents } from './hostile-outsiders.js'
import { acceptKeyLater, addDevice, nameEvents } from './name-events.js'
import { nonStrangerNamesExcept, pickOnlineUser, randomBetween } from './pick-users.js'
import { hourMs, minuteMs } from './simulated-time.js'
import type { SimulatedUser } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'
import { strangerEvents } from './stranger-events.js'

async function takeUserOffline(simulation: Simulation, days: number): Promise<string | undefined> {
  const person = pickOnlineUser(simulation)
  if (person === undefined || simulation.here.length < 3) return undefined
  person.awayUntilDay = simulation.today + days
  return `${person.name} for ${days} days`
}

/** Stops a random node for some days. At most one node is down at a time, which is what the federation tolerates. */
async function takeNodeOffline(simulation: Simulation, days: number): Promise<string | undefined> {
  const { nodes, time } = simulation.town
  const node = simulation.chance.pick(nodes)
  if (node === undefined || nodes.some(({ isOn }) => !isOn)) return undefined
  await node.stop()
  simulation.scheduleAfterDays(days, async () => {
    await node.start()
    simulation.stableSinceMs = time.elapsedMs
  })
  return `node ${node.number} for ${days} days`
}

/**
 * Schedules a user to move away from a home node that is gone for good. The move happens two days later, or after the
 * user is back from a holiday.
 */
function scheduleHomeNodeMove(simulation: Simulation, person: SimulatedUser, node: string): void {
  person.movedAtMs = Number.POSITIVE_INFINITY
  simulation.scheduleAfterDays(2, async () => {
    if (!simulation.people.includes(person)) return
    const { name, first } = person
    if (!first.isOpen) return scheduleHomeNodeMove(simulation, person, node)
    await simulation.runAndReportErrorAsFault(`${name} leaves the node that is gone`, () =>
      first.runInSimulatedTime(async (rookery) => {
        const homes = await rookery.homeNodes.list()
        const gone = homes.find((one) => Buffer.from(one.node).toString('hex') === node)
        if (gone !== undefined) await rookery.homeNodes.move(gone.node, { leaveSilent: () => true })
      }),
    )
    person.movedAtMs = simulation.town.time.elapsedMs
  })
}

export const allEvents: readonly SimulationEvent[] = [
  {
    name: 'holiday',
    describe: 'somebody is away for up to twelve days',
    everyDays: 12,
    perform: (simulation) => takeUserOffline(simulation, randomBetween(simulation, 2, 12)),
  },
  {
    name: 'long-holiday',
    describe: 'somebody is away for 15 to 45 days',
    everyDays: 40,
    perform: (simulation) => takeUserOffline(simulation, randomBetween(simulation, 15, 45)),
  },
  {
    name: 'half-year',
    describe: 'somebody is away for 150 to 200 days',
    everyDays: 200,
    perform: (simulation) => takeUserOffline(simulation, randomBetween(simulation, 150, 200)),
  },
  {
    name: 'restart',
    describe: 'a program is closed and opened',
    everyDays: 4,
    async perform({ chance, here }) {
      const device = chance.pick(here.flatMap(({ open }) => open))
      await device?.restart()
      return device?.id
    },
  },
  {
    name: 'node-restart',
    describe: 'a node is closed and started',
    everyDays: 10,
    async perform({ chance, town }) {
      const node = chance.pick(town.nodes.filter(({ isOn }) => isOn))
      await node?.stop()
      await node?.start()
      return node && `node ${node.number}`
    },
  },
  {
    name: 'node-away',
    describe: 'a node is off for up to three days',
    everyDays: 25,
    perform: (simulation) => takeNodeOffline(simulation, randomBetween(simulation, 1, 3)),
  },
  {
    name: 'node-away-long',
    describe: 'a node is off for 15 to 25 days',
    everyDays: 120,
    perform: (simulation) => takeNodeOffline(simulation, randomBetween(simulation, 15, 25)),
  },
  {
    name: 'node-gone',
    describe: 'a node never comes back; people draw other home nodes',
    everyDays: 250,
    async perform(simulation) {
      const { nodes } = simulation.town
      const node = simulation.chance.pick(nodes)
      if (node === undefined || nodes.some(({ isOn }) => !isOn)) return undefined
      node.isGone = true
      await node.stop()
      simulation.nodeLostAtMs = simulation.town.time.elapsedMs
      for (const person of simulation.people)
        if (!person.isStranger) scheduleHomeNodeMove(simulation, person, node.key)
      return `node ${node.number}`
    },
  },
  {
    name: 'mixnet-away',
    describe: 'the mixnet is out of reach for hours',
    everyDays: 60,
    async perform(simulation) {
      const { network, time } = simulation.town
      const hours = randomBetween(simulation, 1, 20)
      network.interrupt()
      await time.leap(hours * hourMs)
      await time.pass(minuteMs)
      network.restore()
      simulation.stableSinceMs = time.elapsedMs
      return `${hours} hours`
    },
  },
  {
    name: 'newcomer',
    describe: 'somebody new registers and writes to somebody',
    everyDays: 35,
    async perform(simulation) {
      const person = await simulation.addRegisteredUser()
      const to = simulation.chance.pick(nonStrangerNamesExcept(simulation, [person?.name ?? '']))
      if (person === undefined || to === undefined) return undefined
      await simulation.sendAndTrackMessage(person, to)
      return `${person.name} writes to ${to}`
    },
  },
  {
    name: 'file',
    describe:
      'somebody sends a picture or a file, which others fetch at once, after days, or when it has expired',
    everyDays: 2,
    perform: (simulation) => simulation.files.sendRandomFile(),
  },
  ...groupEvents,
  {
    name: 'device',
    describe: 'somebody gets a second device',
    everyDays: 40,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      if (person === undefined || person.owned.length > 1) return undefined
      return (await addDevice(simulation, person)).id
    },
  },
  {
    name: 'device-removed',
    describe: 'a second device is removed from its name',
    everyDays: 100,
    async perform(simulation) {
      const person = simulation.chance.pick(simulation.here.filter((one) => one.owned.length > 1))
      const device = person?.owned[1]?.device
      if (person === undefined || device === undefined || !person.first.isOpen) return undefined
      await person.first.runInSimulatedTime(async (rookery) => {
        const known = await rookery.devices.list()
        const other = known.find(({ isHere, isOwner }) => !isHere && !isOwner)
        if (other !== undefined) await rookery.devices.remove(other.key)
      })
      person.remove(device)
      if (device.isOpen) await device.close()
      await simulation.decisions.repeatAfterLoss(person, device)
      return device.id
    },
  },
  {
    name: 'drawer',
    describe: 'a second device lies in a drawer for months',
    everyDays: 50,
    async perform(simulation) {
      const all = simulation.here.flatMap(({ owned }) => owned.slice(1))
      const one = simulation.chance.pick(all.filter(({ device }) => device.isOpen))
      if (one === undefined) return undefined
      const days = randomBetween(simulation, 20, 150)
      one.unusedUntilDay = simulation.today + days
      return `${one.device.id} for ${days} days`
    },
  },
  {
    name: 'rotation',
    describe: 'somebody gets another owner key, and the others accept it',
    everyDays: 90,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      if (person === undefined) return undefined
      await person.first.runInSimulatedTime(async (rookery) => rookery.client?.rotate(person.name))
      simulation.ledger.rights.recordNameChange(person.name, Date.now())
      acceptKeyLater(simulation, person.name)
      return person.name
    },
  },
  {
    name: 'move',
    describe: 'somebody moves to another home node',
    everyDays: 30,
    async perform(simulation) {
      const { nodes, time } = simulation.town
      const person = pickOnlineUser(simulation)
      if (person === undefined || nodes.some(({ isOn }) => !isOn)) return undefined
      // A user who has registered during a node's outage cannot know its address until it has announced itself again.
      if (time.elapsedMs - simulation.stableSinceMs < minuteMs) await time.pass(minuteMs)
      await person.first.runInSimulatedTime(async (rookery) => {
        const [home] = await rookery.homeNodes.list()
        if (home !== undefined) await rookery.homeNodes.move(home.node)
      })
      simulation.ledger.rights.recordNameChange(person.name, Date.now())
      return person.name
    },
  },
  ...nameEvents,
  ...chatEvents,
  ...strangerEvents,
  ...failureEvents,
  hostileMemberEvent,
  ...hostileOutsiderEvents,
  ...habitEvents,
]
