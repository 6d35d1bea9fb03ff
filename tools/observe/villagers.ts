/** Simulated users. Each has a name, a few contacts, and one usage pattern (`habit`). */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodes } from '../../client/cli/exit-codes.js'
// Loaded in advance. Otherwise a command would load it on its first save, which takes real time and makes runs
// irreproducible.
import '../../client/cli/messaging/save.js'
import type { Message } from '../../client/messaging/events.js'
import { type Device, passphrase } from '../year/device.js'
import { say } from '../year/files.js'
import type { Chance } from '../year/seeded-chance.js'
import { minuteMs } from '../year/simulated-time.js'
import type { Town } from '../year/town.js'
import { CommandUser } from './command-user.js'

export const habits = {
  devices: 'everybody has two devices, which stay open',
  looks: 'everybody has two devices, and looks at the second one now and then',
  commands: 'everybody runs one command at a time: rookery send, inbox and save',
  groups: 'everybody writes in a group of four',
} as const
export type Habit = keyof typeof habits

export interface Villager {
  readonly name: string
  /** The user's recipients: names or group keys. */
  readonly friends: readonly string[]
  write(to: string, text: string, file?: Uint8Array): Promise<unknown>
  /** Checks for new messages. Absent if the usage pattern has no separate step for that. */
  read?(): Promise<unknown>
  /**
   * Reacts to one of the latest messages in a conversation. Absent if the user's client cannot react.
   * @returns whether there was a message
   */
  react?(from: string, chance: Chance): Promise<boolean>
  /**
   * Downloads the newest file in a conversation.
   * @returns whether there was one
   */
  fetchFile(from: string): Promise<boolean>
  close(): Promise<void>
}

const groupSize = 4
const emojis = ['👍', '❤️', '😂', '🎉'] as const
/** The number of recent messages that a user considers for reactions and downloads. */
const lastMax = 8

export const settlers: Readonly<
  Record<Habit, (town: Town, names: readonly string[]) => Promise<Villager[]>>
> = {
  devices: (town, names) => withTwoDevices(town, names, { looks: false }),
  looks: (town, names) => withTwoDevices(town, names, { looks: true }),
  async commands(town, names) {
    const people: Villager[] = []
    for (const [i, name] of names.entries()) {
      const device = await newcomer(town, name)
      await device.close()
      people.push({ name, friends: neighbours(names, i), ...byCommands(town, device) })
    }
    return people
  },
  async groups(town, names) {
    const devices = new Map<string, Device>()
    for (const name of names) devices.set(name, await newcomer(town, name))
    const people: Villager[] = []
    for (const circle of circlesOf(names)) {
      const [maker = '', ...others] = circle
      const { key } = await (devices.get(maker) as Device).do((rookery) =>
        rookery.groups.create(`of ${maker}`, others),
      )
      await town.time.pass(minuteMs)
      for (const name of circle) {
        people.push({ name, friends: [key], ...byProgram(devices.get(name) as Device) })
      }
    }
    return people
  },
}

type Acts = Omit<Villager, 'name' | 'friends'>

/** Returns the actions of a user whose client keeps running. */
function byProgram(device: Device): Acts {
  const lastFrom = async (to: string): Promise<readonly Message[]> => {
    const conversation = to.length >= 32 ? to : `@${to}`
    const last = await device.do((rookery) => rookery.history(conversation, { limit: lastMax }))
    return last.filter(({ kind, direction }) => kind === 'text' && direction === 'in')
  }
  return {
    write: (to, text, file) => device.do((rookery) => say(rookery, to, text, file)),
    async react(from, chance) {
      const message = chance.pick(await lastFrom(from))
      const emoji = chance.pick(emojis) ?? ''
      if (message !== undefined) await device.do((rookery) => rookery.react(message.key, emoji))
      return message !== undefined
    },
    async fetchFile(from) {
      const message = (await lastFrom(from)).findLast(({ file }) => file !== undefined)
      if (message === undefined) return false
      await device.do(async (rookery) => {
        for await (const _ of rookery.fileOf(message.key)) {
          // Read the whole file, as a user who opens it would.
        }
      })
      return true
    },
    close: () => device.close(),
  }
}

function byCommands({ time, network }: Town, { folder }: Device): Acts {
  const openCarrier: ConstructorParameters<typeof CommandUser>[0]['openCarrier'] = (events) =>
    network.open(events)
  const user = new CommandUser({ time, folder, passphrase, openCarrier })
  const saved = `${folder}-saved`
  mkdirSync(saved)
  const path = join(saved, 'to send')
  return {
    async write(to, text, file) {
      if (file !== undefined) writeFileSync(path, file)
      await user.run('send', to, ...(file === undefined ? [] : ['--file', path]), text)
    },
    read: () => user.run('inbox'),
    async fetchFile(from) {
      const { ok, notFound } = exitCodes
      return (await user.expect([ok, notFound], 'save', from, '--to', saved)) === ok
    },
    close: async () => {},
  }
}

/**
 * Creates users with two devices each.
 * @param looks Whether the user also looks at the second device, which then asks the first for the messages that were
 *   written there.
 */
async function withTwoDevices(
  town: Town,
  names: readonly string[],
  { looks }: { readonly looks: boolean },
): Promise<Villager[]> {
  const people: Villager[] = []
  for (const [i, name] of names.entries()) {
    const first = await newcomer(town, name)
    const second = await addDevice(town, first, name)
    const look = () => second.do(async (rookery) => (await rookery.messenger()).attend())
    people.push({
      name,
      friends: neighbours(names, i),
      ...byProgram(first),
      ...(looks && { read: look }),
      async close() {
        await first.close()
        await second.close()
      },
    })
  }
  return people
}

/** Returns a user's two contacts: the neighbours on a ring of all names. */
function neighbours(names: readonly string[], at: number): string[] {
  const { length } = names
  return [names[(at + 1) % length] ?? '', names[(at + length - 1) % length] ?? '']
}

export function circlesOf(names: readonly string[]): string[][] {
  const circles: string[][] = []
  for (let i = 0; i < names.length; i += groupSize) circles.push(names.slice(i, i + groupSize))
  return circles.filter(({ length }) => length > 1)
}

async function newcomer(town: Town, name: string): Promise<Device> {
  const device = await opened(town, name)
  await device.do((rookery) => rookery.register(name))
  return device
}

/** Opens a device that downloads pictures automatically, as the chat page does. */
async function opened(town: Town, name: string): Promise<Device> {
  const device = town.device(name, 'sqlite')
  device.fetchesPictures = true
  await device.open()
  return device
}

async function addDevice(town: Town, first: Device, name: string): Promise<Device> {
  const device = await opened(town, name)
  const code = await device.do((rookery) => rookery.devices.request(name))
  await first.do((rookery) => rookery.devices.add(code))
  await device.do(async (rookery) => {
    await rookery.devices.joined(name)
    await rookery.login()
  })
  return device
}
