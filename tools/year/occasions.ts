/** What happens in the life of a town besides talk, and how often. */
import { chatOccasions } from './chat-occasions.js'
import type { Device } from './device.js'
import type { Life, Occasion } from './life.js'
import { mishaps } from './mishaps.js'
import { groupsOf, type Resident } from './resident.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'
import { between, others, somebody } from './somebody.js'
import { strangers } from './strangers.js'

async function someGroup(life: Life) {
  const person = somebody(life)
  if (person === undefined) return undefined
  const group = life.chance.pick(await groupsOf(person.first))
  return group && { person, device: person.first, group }
}

async function goAway(life: Life, days: number): Promise<string | undefined> {
  const person = somebody(life)
  if (person === undefined || life.here.length < 3) return undefined
  person.awayUntilDay = life.today + days
  return `${person.name} for ${days} days`
}

/** At most one node is away at a time: the federation tolerates that. */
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

/** Two days later, or after coming back from a holiday. */
function leaveGone(life: Life, person: Resident, node: string): void {
  const { name, first } = person
  person.movedAtMs = Number.POSITIVE_INFINITY
  life.later(2, async () => {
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

async function addDevice(life: Life, person: Resident): Promise<Device> {
  const device = life.newDevice(person.name)
  await device.open()
  const code = await device.do((rookery) => rookery.devices.request(person.name))
  await person.first.do((rookery) => rookery.devices.add(code))
  await device.do(async (rookery) => {
    await rookery.devices.joined(person.name)
    await rookery.login()
  })
  // Conversations let it in one after the other.
  person.add(device, life.town.time.elapsedMs + dayMs)
  return device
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
  {
    name: 'group',
    describe: 'somebody makes a group',
    everyDays: 30,
    async happen(life) {
      const person = somebody(life)
      if (person === undefined) return undefined
      const names = others(life, [person.name]).filter(() => life.chance.oneIn(2))
      if (names.length === 0) return undefined
      await person.first.do((rookery) => rookery.groups.create(`Group ${life.today}`, names))
      return `${person.name} with ${names.join(', ')}`
    },
  },
  {
    name: 'invitation',
    describe: 'somebody is added to a group',
    everyDays: 15,
    async happen(life) {
      const found = await someGroup(life)
      const name =
        found && life.chance.pick(others(life, [found.person.name, ...found.group.members]))
      if (found === undefined || name === undefined) return undefined
      const { person, device, group } = found
      await device.do((rookery) => rookery.groups.invite(group.key, [name]))
      return `${person.name} adds ${name} to ${group.title}`
    },
  },
  {
    name: 'removal',
    describe: 'somebody is removed from a group, and perhaps added later',
    everyDays: 45,
    async happen(life) {
      const found = await someGroup(life)
      const name = life.chance.pick(found?.group.members ?? [])
      if (found === undefined || name === undefined) return undefined
      const { person, device, group } = found
      life.ledger.leave(group.key, name)
      await device.do((rookery) => rookery.groups.remove(group.key, name))
      life.ledger.leave(group.key, name)
      return `${person.name} removes ${name} from ${group.title}`
    },
  },
  {
    name: 'leaving',
    describe: 'somebody leaves a group',
    everyDays: 45,
    async happen(life) {
      const found = await someGroup(life)
      if (found === undefined) return undefined
      const { person, device, group } = found
      life.ledger.leave(group.key, person.name)
      await device.do((rookery) => rookery.groups.leave(group.key))
      life.ledger.leave(group.key, person.name)
      return `${person.name} leaves ${group.title}`
    },
  },
  {
    name: 'title',
    describe: 'a group gets another title',
    everyDays: 30,
    async happen(life) {
      const found = await someGroup(life)
      if (found === undefined) return undefined
      const { person, device, group } = found
      await device.do((rookery) => rookery.groups.rename(group.key, `Title ${life.today}`))
      return `${person.name} renames ${group.title}`
    },
  },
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
      life.later(1, async () => {
        for (const device of life.here.flatMap(({ open }) => open)) {
          if (device.name === person.name) continue
          const contacts = await device.do((rookery) => rookery.contacts.list())
          if (!contacts.some(({ name }) => name === person.name)) continue
          await life.attempt(`${device.id} accepts the key of ${person.name}`, () =>
            device.do((rookery) => rookery.contacts.accept(person.name)),
          )
        }
      })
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
      return person.name
    },
  },
  ...chatOccasions,
  ...strangers,
  ...mishaps,
]
