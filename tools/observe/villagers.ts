/** People with one habit, who have a name and know some others. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodes } from '../../client/cli/exit-codes.js'
// A command would load this when it first saves something, which takes a moment that no seed knows.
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
  /** To whom she writes: names, or keys of groups. */
  readonly friends: readonly string[]
  write(to: string, text: string, file?: Uint8Array): Promise<unknown>
  /** Where that is something of its own. */
  read?(): Promise<unknown>
  /** To one of the last texts from there; absent: her program cannot. @returns whether there was one */
  react?(from: string, chance: Chance): Promise<boolean>
  /** The newest file from there. @returns whether there was one */
  fetchFile(from: string): Promise<boolean>
  close(): Promise<void>
}

const groupSize = 4
const emojis = ['👍', '❤️', '😂', '🎉'] as const
/** Nobody looks further up. */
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

/** A program that stays open. */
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
          // Whoever looks at it needs all of it.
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

/** @param looks whether somebody looks at the second one as well: then it asks the first for what was written there */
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

/** On a ring: everybody knows two. */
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

/** As the chat page is: pictures come by themselves. */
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
