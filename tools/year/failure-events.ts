/** Events in which machines fail: wrong clocks, full or broken disks, and full mailboxes. */
import { ClientError } from '../../client/core/errors.js'
import { textLengthMax } from '../../proto/limits.js'
import type { Device } from './device.js'
import { countTextsToOverflow } from './mailbox-quota.js'
import { pickOnlineUser, randomBetween } from './pick-users.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'
import type { Simulation, SimulationEvent } from './simulation.js'

/** The possible offsets of a wrong clock, in days. Positive if the clock is ahead, negative if it is behind. */
const clockOffsetDays = [60, 2, -2, -60] as const
/** The offset of a clock whose battery is empty: it restarts at a date years in the past. */
const emptyBatteryMs = -5 * 365 * dayMs

/** Sets the clock of a running device or node wrong for an hour. Returns a description of the offset. */
async function runWithWrongClock(
  simulation: Simulation,
  one: { aheadMs: number; clockSetAtMs?: number },
): Promise<string> {
  const days = simulation.chance.pick(clockOffsetDays) ?? 0
  one.aheadMs = days * dayMs
  for (let i = 0; i < 6; i++) {
    await simulation.town.time.leap(10 * minuteMs)
    await simulation.town.time.pass(10_000)
  }
  one.aheadMs = 0
  one.clockSetAtMs = simulation.town.time.elapsedMs
  simulation.stableSinceMs = simulation.town.time.elapsedMs
  return `${Math.abs(days)} days ${days < 0 ? 'behind' : 'ahead'}`
}

function pickOpenDevice({ chance, here }: Simulation): Device | undefined {
  return chance.pick(here.flatMap(({ open }) => open))
}

/**
 * Makes the disk of a random device fail for an hour, while its user sends and receives messages.
 * @returns The device, whose disk keeps failing until the caller resets it. Undefined if no device is open.
 */
async function runWithFailingDisk(
  simulation: Simulation,
  disk: Device['disk'],
): Promise<Device | undefined> {
  const device = pickOpenDevice(simulation)
  if (device === undefined) return undefined
  device.disk = disk
  const owner = simulation.here.find(({ name }) => name === device.name)
  const friends = simulation.here.filter((one) => one !== owner && !one.isStranger).slice(0, 3)
  for (const friend of friends) {
    await simulation.sendAndTrackMessage(friend, device.name)
    if (owner !== undefined) await simulation.sendAndTrackMessage(owner, friend.name)
  }
  await simulation.town.time.leap(hourMs)
  await simulation.town.time.pass(minuteMs)
  return device
}

export const failureEvents: readonly SimulationEvent[] = [
  {
    name: 'clock',
    describe: 'the clock of a device is days ahead or behind for an hour',
    everyDays: 45,
    async perform(simulation) {
      const device = pickOpenDevice(simulation)
      return device && `${device.id} ${await runWithWrongClock(simulation, device)}`
    },
  },
  {
    name: 'clock-waking',
    describe: 'a device wakes up or starts with a clock that is years behind, and is put right',
    everyDays: 45,
    async perform(simulation) {
      const device = pickOpenDevice(simulation)
      if (device === undefined) return undefined
      const isStarted = simulation.chance.oneIn(2)
      device.aheadMs = emptyBatteryMs
      if (isStarted) {
        await device.restart().catch((error: unknown) => {
          // A `clock` error is expected: the user reads it and corrects the clock.
          if (!(error instanceof ClientError) || error.code !== 'clock') throw error
        })
      } else await simulation.town.time.leap(8 * hourMs)
      await simulation.town.time.pass(randomBetween(simulation, 1, 10) * minuteMs)
      device.aheadMs = 0
      simulation.stableSinceMs = simulation.town.time.elapsedMs
      return `${device.id} ${isStarted ? 'starts' : 'wakes up'}`
    },
  },
  {
    name: 'node-clock',
    describe: 'the clock of a node is days ahead or behind for an hour',
    everyDays: 120,
    async perform(simulation) {
      const node = simulation.chance.pick(simulation.town.nodes.filter(({ isOn }) => isOn))
      return node && `node ${node.number} ${await runWithWrongClock(simulation, node)}`
    },
  },
  {
    name: 'full-disk',
    describe: 'a disk is full for an hour; its program goes on',
    everyDays: 45,
    async perform(simulation) {
      const device = await runWithFailingDisk(simulation, 'full')
      if (device !== undefined) device.disk = 'works'
      return device?.id
    },
  },
  {
    name: 'broken-disk',
    describe: 'a disk does not answer for an hour; its program is opened again',
    everyDays: 90,
    async perform(simulation) {
      const device = await runWithFailingDisk(simulation, 'broken')
      if (device === undefined) return undefined
      // Close the client before the disk is repaired. Until it is closed, it rightly warns that messages may be lost.
      await device.close()
      device.disk = 'works'
      await device.open()
      return device.id
    },
  },
  {
    name: 'full-mailbox',
    describe: 'somebody who is away gets more than her mailbox has room for',
    everyDays: 60,
    async perform(simulation) {
      const from = pickOnlineUser(simulation)
      const away = simulation.people.filter(({ isHere, isStranger }) => !isHere && !isStranger)
      const to = simulation.chance.pick(away)
      if (from === undefined || to === undefined) return undefined
      const count = countTextsToOverflow(textLengthMax)
      for (let i = 1; i <= count; i++) {
        await simulation.sendAndTrackMessage(from, to.name, textLengthMax)
        if (i % 20 === 0) await simulation.town.time.pass(minuteMs)
      }
      return `${from.name} writes ${count} long texts to ${to.name}`
    },
  },
]
