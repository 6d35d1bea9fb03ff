/** The list of all events that happen in a simulation besides ordinary messaging, with their frequencies. */
import { chatOccasions } from './chat-occasions.js'
import { groupOccasions } from './group-occasions.js'
import { hostileMember } from './hostile-member.js'
import { hostileOutsiders } from './hostile-outsiders.js'
import type { Life, Occasion } from './life.js'
import { mishaps } from './mishaps.js'
import { acceptKeyLater, addDevice, nameOccasions } from './name-occasions.js'
import type { Resident } from './resident.js'
import { hourMs, minuteMs } from './simulated-time.js'
import { between, others, somebody } from './somebody.js'
import { strangers } from './strangers.js'

async function goAway(life: Life, days: number): Promise<string | undefined> {
  const person = somebody(life)
  if (person === undefined || life.here.length < 3) return undefined
  person.awayUntilDay = life.today + days
  return `${person.name} for ${days} days`
}

/** Stops a random node for some days. At most one node is down at a time, which is what the federation tolerates. */
async function nodeAway(life: Life, days: number): Promise<string | undefined> {
  const { nodes, time } = life.town
  const node = life.chance.pick(nodes)
  if (node === undefined || nodes.some(({ isOn }) => !isOn)) return undefined
  await node.stop()
  life.later(days, async () => {
    await node.start()
    life.calmSinceMs = time.elapsedMs
  })
  return `node ${node.number} for ${days} days`
}

/**
 * Schedules a user to move away from a home node that is gone for good. The move happens two days later, or after the
 * user is back from a holiday.
 */
function leaveGone(life: Life, person: Resident, node: string): void {
  person.movedAtMs = Number.POSITIVE_INFINITY
  life.later(2, async () => {
    if (!life.people.includes(person)) return
    const { name, first } = person
    if (!first.isOpen) return leaveGone(life, person, node)
    await life.attempt(`${name} leaves the node that is gone`, () =>
      first.do(async (rookery) => {
        const homes = await rookery.homeNodes.list()
        const gone = homes.find((one) => Buffer.from(one.node).toString('hex') === node)
        if (gone !== undefined) await rookery.homeNodes.move(gone.node, { leaveSilent: () => true })
      }),
    )
    person.movedAtMs = life.town.time.elapsedMs
  })
}

export const occasions: readonly Occasion[] = [
  {
    name: 'holiday',
    describe: 'somebody is away for up to twelve days',
    everyDays: 12,
    happen: (life) => goAway(life, between(life, 2, 12)),
  },
  {
    name: 'long-holiday',
    describe: 'somebody is away for 15 to 45 days',
    everyDays: 40,
    happen: (life) => goAway(life, between(life, 15, 45)),
  },
  {
    name: 'half-year',
    describe: 'somebody is away for 150 to 200 days',
    everyDays: 200,
    happen: (life) => goAway(life, between(life, 150, 200)),
  },
  {
    name: 'restart',
    describe: 'a program is closed and opened',
    everyDays: 4,
    async happen({ chance, here }) {
      const device = chance.pick(here.flatMap(({ open }) => open))
      await device?.restart()
      return device?.id
    },
  },
  {
    name: 'node-restart',
    describe: 'a node is closed and started',
    everyDays: 10,
    async happen({ chance, town }) {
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
    happen: (life) => nodeAway(life, between(life, 1, 3)),
  },
  {
    name: 'node-away-long',
    describe: 'a node is off for 15 to 25 days',
    everyDays: 120,
    happen: (life) => nodeAway(life, between(life, 15, 25)),
  },
  {
    name: 'node-gone',
    describe: 'a node never comes back; people draw other home nodes',
    everyDays: 250,
    async happen(life) {
      const { nodes } = life.town
      const node = life.chance.pick(nodes)
      if (node === undefined || nodes.some(({ isOn }) => !isOn)) return undefined
      node.isGone = true
      await node.stop()
      life.lostAtMs = life.town.time.elapsedMs
      for (const person of life.people) if (!person.isStranger) leaveGone(life, person, node.key)
      return `node ${node.number}`
    },
  },
  {
    name: 'mixnet-away',
    describe: 'the mixnet is out of reach for hours',
    everyDays: 60,
    async happen(life) {
      const { network, time } = life.town
      const hours = between(life, 1, 20)
      network.interrupt()
      await time.leap(hours * hourMs)
      await time.pass(minuteMs)
      network.restore()
      life.calmSinceMs = time.elapsedMs
      return `${hours} hours`
    },
  },
  {
    name: 'newcomer',
    describe: 'somebody new registers and writes to somebody',
    everyDays: 35,
    async happen(life) {
      const person = await life.settle()
      const to = life.chance.pick(others(life, [person?.name ?? '']))
      if (person === undefined || to === undefined) return undefined
      await life.write(person, to)
      return `${person.name} writes to ${to}`
    },
  },
  {
    name: 'file',
    describe:
      'somebody sends a picture or a file, which others fetch at once, after days, or when it has expired',
    everyDays: 2,
    happen: (life) => life.files.send(),
  },
  ...groupOccasions,
  {
    name: 'device',
    describe: 'somebody gets a second device',
    everyDays: 40,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined || person.owned.length > 1) return undefined
      return (await addDevice(life, person)).id
    },
  },
  {
    name: 'device-removed',
    describe: 'a second device is removed from its name',
    everyDays: 100,
    async happen(life) {
      const person = life.chance.pick(life.here.filter((one) => one.owned.length > 1))
      const device = person?.owned[1]?.device
      if (person === undefined || device === undefined || !person.first.isOpen) return undefined
      await person.first.do(async (rookery) => {
        const known = await rookery.devices.list()
        const other = known.find(({ isHere, isOwner }) => !isHere && !isOwner)
        if (other !== undefined) await rookery.devices.remove(other.key)
      })
      person.remove(device)
      if (device.isOpen) await device.close()
      return device.id
    },
  },
  {
    name: 'drawer',
    describe: 'a second device lies in a drawer for months',
    everyDays: 50,
    async happen(life) {
      const all = life.here.flatMap(({ owned }) => owned.slice(1))
      const one = life.chance.pick(all.filter(({ device }) => device.isOpen))
      if (one === undefined) return undefined
      const days = between(life, 20, 150)
      one.drawerUntilDay = life.today + days
      return `${one.device.id} for ${days} days`
    },
  },
  {
    name: 'rotation',
    describe: 'somebody gets another owner key, and the others accept it',
    everyDays: 90,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined) return undefined
      await person.first.do(async (rookery) => rookery.client?.rotate(person.name))
      life.ledger.rights.changeName(person.name, Date.now())
      acceptKeyLater(life, person.name)
      return person.name
    },
  },
  {
    name: 'move',
    describe: 'somebody moves to another home node',
    everyDays: 30,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined || life.town.nodes.some(({ isOn }) => !isOn)) return undefined
      await person.first.do(async (rookery) => {
        const [home] = await rookery.homeNodes.list()
        if (home !== undefined) await rookery.homeNodes.move(home.node)
      })
      life.ledger.rights.changeName(person.name, Date.now())
      return person.name
    },
  },
  ...nameOccasions,
  ...chatOccasions,
  ...strangers,
  ...mishaps,
  hostileMember,
  ...hostileOutsiders,
]
