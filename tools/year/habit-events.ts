/** Events from the habits of ordinary people: short visits, busy groups, two devices at once, and system backups. */

import { chmodSync, cpSync, renameSync, rmSync } from 'node:fs'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import { pickUserDeviceAndChat } from './chat-events.js'
import type { Device } from './device.js'
import { ignoreClientError } from './forger.js'
import { createGroup } from './group-events.js'
import { nonStrangerNamesExcept, pickOnlineUser, randomBetween } from './pick-users.js'
import { showMs } from './promises/rules.js'
import { sendFromDevice } from './send-from-device.js'
import { hourMs, minuteMs } from './simulated-time.js'
import { listOpenGroups, type SimulatedUser } from './simulated-user.js'
import type { Simulation, SimulationEvent } from './simulation.js'

const busyMessagesPerDay = 50

/** Schedules `work` for each of the next `days` days. */
function scheduleDaily(
  simulation: Simulation,
  name: string,
  days: number,
  work: () => Promise<void>,
): void {
  for (let day = 1; day <= days; day++)
    simulation.scheduleAfterDays(day, () => simulation.runAndReportErrorAsFault(name, work))
}

/** Opens a device for one minute, in which its user writes a message. */
async function visit(simulation: Simulation, person: SimulatedUser): Promise<void> {
  const { chance, town } = simulation
  if (person.isHere || !simulation.people.includes(person)) return
  const device = person.first
  const endMs = town.time.elapsedMs + minuteMs
  try {
    await device.open()
    await town.time.pass(randomBetween(simulation, 5, 45) * 1_000)
    const groups = (await listOpenGroups(device)).map(({ key }) => key)
    const to = chance.pick([...groups, ...nonStrangerNamesExcept(simulation, [person.name])])
    if (to !== undefined) await simulation.sendAndTrackMessage(person, to)
    await town.time.pass(Math.max(0, endMs - town.time.elapsedMs))
    await simulation.judge?.check()
  } finally {
    await device.close()
  }
}

/** Lets the members who are online write `count` messages to a group, or to its successor. */
async function talkInGroup(simulation: Simulation, key: string, count: number): Promise<void> {
  const { chance, town } = simulation
  const { rights } = simulation.ledger
  const origin = rights.firstGroupInSuccessorChain(key)
  for (let i = 0; i < count; i++) {
    const from = chance.pick(simulation.here.filter(({ name }) => rights.isMember(key, name)))
    const device = chance.pick(from?.open ?? [])
    if (from === undefined || device === undefined) return
    const groups = await listOpenGroups(device)
    const group = groups.find((one) => rights.firstGroupInSuccessorChain(one.key) === origin)
    if (group !== undefined) await sendFromDevice(simulation, from, device, group.key)
    await town.time.pass(chance.below(10_000))
  }
}

async function startBusyGroup(simulation: Simulation): Promise<string | undefined> {
  const creator = pickOnlineUser(simulation)
  if (creator === undefined) return undefined
  while ((await simulation.addRegisteredUser()) !== undefined) {}
  const names = nonStrangerNamesExcept(simulation, [creator.name])
  const { key } = await createGroup(simulation, creator.first, names, { hasAdmins: true })
  await simulation.town.time.pass(minuteMs)
  for (const person of simulation.here.filter(({ first }) => first.isOpen)) {
    const groups = await person.first.runInSimulatedTime((rookery) => rookery.groups.list())
    if (groups.some((group) => group.key === key && group.standing === 'request'))
      await simulation.decisions.applyAndRecordDecision(person, key, 'accept', person.first)
  }
  const days = randomBetween(simulation, 3, 21)
  scheduleDaily(simulation, 'busy-group', days, () =>
    talkInGroup(simulation, key, busyMessagesPerDay),
  )
  return `${creator.name} with ${names.length} others, for ${days} days`
}

async function closeLidDuringTalk(simulation: Simulation): Promise<string | undefined> {
  const { chance, town, here } = simulation
  const device = chance.pick(here.flatMap(({ open }) => open))
  const group = device && chance.pick(await listOpenGroups(device))
  const node = chance.pick(town.nodes)
  if (!device || !group || !node || town.nodes.some(({ isOn }) => !isOn)) return undefined
  await device.close()
  await talkInGroup(simulation, group.key, 3)
  for (let i = 0; i < 8; i++) {
    await town.time.pass(15_000)
    await town.time.leap(hourMs / 4)
  }
  await node.stop()
  try {
    await device.open()
    await town.time.pass(10 * minuteMs)
  } finally {
    await node.start()
  }
  await simulation.judge?.awaitDeadlines(showMs)
  return `${device.id} opens while node ${node.number} is off`
}

/** Lets a user look at two devices and write on one, in a chat that both have. */
async function writeWithTwoDevices(simulation: Simulation): Promise<string | undefined> {
  const { chance, here, town } = simulation
  const person = chance.pick(here.filter(({ open }) => open.length > 1))
  const writer = chance.pick(person?.open ?? [])
  const other = person?.open.find((device) => device !== writer)
  if (!person || !writer || !other) return undefined
  const chatsOf = async (device: Device): Promise<string[]> =>
    (await device.runInSimulatedTime((rookery) => rookery.conversations()))
      .filter(
        ({ standing, ownDevices, successor }) =>
          standing === 'open' && ownDevices > 1 && !successor,
      )
      .map(({ key }) => key)
  const onOther = await chatsOf(other)
  const key = chance.pick((await chatsOf(writer)).filter((one) => onOther.includes(one)))
  if (key === undefined) return undefined
  // The chat page makes this call when it becomes visible.
  for (const device of [other, writer])
    await device.runInSimulatedTime((one) => one.requestCopies())
  await town.time.pass(minuteMs)
  const head = await sendFromDevice(simulation, person, writer, key.replace('@', ''))
  if (head !== undefined) await simulation.judge?.expectOwnCopy(head, other)
  return head && `${writer.id} writes '${head}' beside ${other.id}`
}

/** Copies the folder of a device, and returns a function that puts the copy back. */
async function backUpFolder(
  simulation: Simulation,
  person: SimulatedUser,
  device: Device,
): Promise<() => Promise<void>> {
  const backup = `${device.folder}-day-${simulation.today}`
  const savedAtMs = simulation.town.time.elapsedMs
  const rows: RowChange[] = []
  await device.editStoreWhileStopped(async (store) => {
    cpSync(device.folder, backup, { recursive: true })
    for (const table of ['conversations', 'groups', 'history', 'news'] as const)
      for (const put of await store.all(table)) rows.push({ table, put } as RowChange)
  })
  const words = (): Promise<string | undefined> =>
    device.runInSimulatedTime((rookery) => rookery.words()).catch(ignoreClientError)
  const savedWords = await words()
  return async () => {
    const owned = person.owned.find((one) => one.device === device)
    // A backup from before a new owner key would lose that key, and with it the name.
    if (owned === undefined || !device.isOpen || (await words()) !== savedWords) return
    await device.close()
    rmSync(device.folder, { recursive: true })
    renameSync(backup, device.folder)
    chmodSync(device.folder, 0o700)
    owned.returnedAtMs = simulation.town.time.elapsedMs
    simulation.ledger.recordRestore(device)
    simulation.lifetimes.recordRestore(device, savedAtMs)
    simulation.judge?.recordRestore(device, rows, savedAtMs)
    await device.open()
    await simulation.decisions.repeatAfterRestore(person, device, savedAtMs)
    simulation.options.tell(`day ${simulation.today}  the folder of ${device.id} is restored`)
  }
}

export const habitEvents: readonly SimulationEvent[] = [
  {
    name: 'visits',
    describe: 'somebody is online for only one minute a day, for up to three weeks',
    everyDays: 20,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      if (person === undefined || simulation.here.length < 3) return undefined
      const days = randomBetween(simulation, 3, 21)
      person.awayUntilDay = simulation.today + days
      scheduleDaily(simulation, 'visits', days, () => visit(simulation, person))
      return `${person.name} for ${days} days`
    },
  },
  {
    name: 'busy-group',
    describe: `a group of twelve writes ${busyMessagesPerDay} messages a day, for up to three weeks`,
    everyDays: 120,
    perform: startBusyGroup,
  },
  {
    name: 'closed-lid',
    describe: 'a device is closed for two hours, and then a node is off for ten minutes',
    everyDays: 15,
    perform: closeLidDuringTalk,
  },
  {
    name: 'both-devices',
    describe: 'somebody writes while both devices are in use',
    everyDays: 5,
    perform: writeWithTwoDevices,
  },
  {
    name: 'reading',
    describe: 'somebody reads all chats on one device',
    everyDays: 2,
    async perform(simulation) {
      const device = simulation.chance.pick(simulation.here.flatMap(({ open }) => open))
      if (device !== undefined) await simulation.lifetimes.readChats(device, () => true)
      return device?.id
    },
  },
  {
    name: 'mark',
    describe: 'somebody mutes or pins a chat, or takes that back',
    everyDays: 8,
    async perform(simulation) {
      const found = await pickUserDeviceAndChat(simulation)
      if (found === undefined) return undefined
      const { device, chat, title } = found
      const mark = simulation.chance.oneIn(2) ? 'isMuted' : 'isPinned'
      await device.runInSimulatedTime((rookery) => rookery.mark(chat.key, { [mark]: !chat[mark] }))
      return `${device.id} sets ${mark} of ${title} to ${!chat[mark]}`
    },
  },
  {
    name: 'restored-folder',
    describe: 'a data directory is put back from a system backup of up to five days ago',
    everyDays: 60,
    async perform(simulation) {
      const person = pickOnlineUser(simulation)
      // Version 0.3.0 promises nothing for a restored folder.
      const suitable = person?.open.filter(
        ({ store, isReleased }) => store === 'sqlite' && !isReleased,
      )
      const device = simulation.chance.pick(suitable ?? [])
      if (!person || !device || simulation.judge === undefined) return undefined
      const restore = await backUpFolder(simulation, person, device)
      const days = randomBetween(simulation, 1, 5)
      simulation.scheduleAfterDays(days, () =>
        simulation.runAndReportErrorAsFault('restored-folder', restore),
      )
      return `${device.id} is backed up, for a restore in ${days} days`
    },
  },
]
