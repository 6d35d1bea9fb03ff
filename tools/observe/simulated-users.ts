/** Simulated users. Each has a name, a few contacts, and one usage pattern (`habit`). */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodes } from '../../client/cli/exit-codes.js'
// Loaded in advance. Otherwise a command would load it on its first save, which takes real time and makes runs
// irreproducible.
import '../../client/cli/messaging/save.js'
import type { Message } from '../../client/messaging/events.js'
import { type Device, passphrase } from '../year/device.js'
import type { SeededRandom } from '../year/seeded-random.js'
import { sendToNameOrGroup } from '../year/sent-files.js'
import { minuteMs } from '../year/simulated-time.js'
import type { SimulatedFederation } from '../year/town.js'
import { CommandUser } from './command-user.js'

export const usagePatterns = {
  devices: 'everybody has two devices, which stay open',
  looks: 'everybody has two devices, and looks at the second one now and then',
  commands: 'everybody runs one command at a time: rookery send, inbox and save',
  groups: 'everybody writes in a group of four',
} as const
export type UsagePattern = keyof typeof usagePatterns

export interface SimulatedUser {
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
  react?(from: string, chance: SeededRandom): Promise<boolean>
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
const recentMessagesMax = 8

export const userFactories: Readonly<
  Record<
    UsagePattern,
    (town: SimulatedFederation, names: readonly string[]) => Promise<SimulatedUser[]>
  >
> = {
  devices: (town, names) => createUsersWithTwoDevices(town, names, { looks: false }),
  looks: (town, names) => createUsersWithTwoDevices(town, names, { looks: true }),
  async commands(town, names) {
    const people: SimulatedUser[] = []
    for (const [i, name] of names.entries()) {
      const device = await registerUser(town, name)
      await device.close()
      people.push({
        name,
        friends: ringNeighboursOf(names, i),
        ...commandLineActions(town, device),
      })
    }
    return people
  },
  async groups(town, names) {
    const devices = new Map<string, Device>()
    for (const name of names) devices.set(name, await registerUser(town, name))
    const people: SimulatedUser[] = []
    for (const members of splitIntoGroups(names)) {
      const [creator = '', ...others] = members
      const { key } = await (devices.get(creator) as Device).runInSimulatedTime((rookery) =>
        rookery.groups.create(`of ${creator}`, others),
      )
      await town.time.pass(minuteMs)
      for (const name of members) {
        people.push({ name, friends: [key], ...runningClientActions(devices.get(name) as Device) })
      }
    }
    return people
  },
}

type UserActions = Omit<SimulatedUser, 'name' | 'friends'>

/** Returns the actions of a user whose client keeps running. */
function runningClientActions(device: Device): UserActions {
  const lastFrom = async (to: string): Promise<readonly Message[]> => {
    const conversation = to.length >= 32 ? to : `@${to}`
    const last = await device.runInSimulatedTime((rookery) =>
      rookery.history(conversation, { limit: recentMessagesMax }),
    )
    return last.filter(({ kind, direction }) => kind === 'text' && direction === 'in')
  }
  return {
    write: (to, text, file) =>
      device.runInSimulatedTime((rookery) => sendToNameOrGroup(rookery, to, text, file)),
    async react(from, chance) {
      const message = chance.pick(await lastFrom(from))
      const emoji = chance.pick(emojis) ?? ''
      if (message !== undefined)
        await device.runInSimulatedTime((rookery) => rookery.react(message.key, emoji))
      return message !== undefined
    },
    async fetchFile(from) {
      const message = (await lastFrom(from)).findLast(({ file }) => file !== undefined)
      if (message === undefined) return false
      await device.runInSimulatedTime(async (rookery) => {
        for await (const _ of rookery.fileOf(message.key)) {
          // Read the whole file, as a user who opens it would.
        }
      })
      return true
    },
    close: () => device.close(),
  }
}

function commandLineActions(
  { time, network }: SimulatedFederation,
  { folder }: Device,
): UserActions {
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
      return (await user.runExpectingExitCodes([ok, notFound], 'save', from, '--to', saved)) === ok
    },
    close: async () => {},
  }
}

/**
 * Creates users with two devices each.
 * @param looks Whether the user also looks at the second device, which then asks the first for the messages that were
 *   written there.
 */
async function createUsersWithTwoDevices(
  town: SimulatedFederation,
  names: readonly string[],
  { looks }: { readonly looks: boolean },
): Promise<SimulatedUser[]> {
  const people: SimulatedUser[] = []
  for (const [i, name] of names.entries()) {
    const first = await registerUser(town, name)
    const second = await addDevice(town, first, name)
    const look = () =>
      second.runInSimulatedTime(async (rookery) => (await rookery.messenger()).attend())
    people.push({
      name,
      friends: ringNeighboursOf(names, i),
      ...runningClientActions(first),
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
function ringNeighboursOf(names: readonly string[], at: number): string[] {
  const { length } = names
  return [names[(at + 1) % length] ?? '', names[(at + length - 1) % length] ?? '']
}

export function splitIntoGroups(names: readonly string[]): string[][] {
  const groups: string[][] = []
  for (let i = 0; i < names.length; i += groupSize) groups.push(names.slice(i, i + groupSize))
  return groups.filter(({ length }) => length > 1)
}

async function registerUser(town: SimulatedFederation, name: string): Promise<Device> {
  const device = await openDevice(town, name)
  await device.runInSimulatedTime((rookery) => rookery.register(name))
  return device
}

/** Opens a device that downloads pictures automatically, as the chat page does. */
async function openDevice(town: SimulatedFederation, name: string): Promise<Device> {
  const device = town.device(name, 'sqlite')
  device.fetchesPictures = true
  await device.open()
  return device
}

async function addDevice(town: SimulatedFederation, first: Device, name: string): Promise<Device> {
  const device = await openDevice(town, name)
  const code = await device.runInSimulatedTime((rookery) => rookery.devices.request(name))
  await first.runInSimulatedTime((rookery) => rookery.devices.add(code))
  await device.runInSimulatedTime(async (rookery) => {
    await rookery.devices.joined(name)
    await rookery.login()
  })
  return device
}
