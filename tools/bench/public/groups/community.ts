/** Sets up four real nodes and a group of people with two devices each, and offers the steps that scenes share. */
import { minuteMs, type SimulatedTime } from '../../../year/simulated-time.js'
import type { SimulatedNode } from '../../../year/town.js'
import type { Build } from './build.js'
import { type Device, openDevice } from './device.js'
import { PacketNetwork, randomAddress } from './packet-network.js'

export type Person = readonly [first: Device, second: Device]

export interface Community {
  readonly time: SimulatedTime
  readonly network: PacketNetwork
  readonly nodes: readonly SimulatedNode[]
  /** The members of the group. The first has created it. */
  readonly people: [Person, Person, ...Person[]]
  readonly group: string
  createPerson(name: string): Promise<Person>
}

export interface WrittenMessage {
  readonly text: string
  readonly atMs: number
  readonly readers: readonly Device[]
}

export async function createCommunity(
  build: Build,
  time: SimulatedTime,
  directory: string,
  size: number,
): Promise<Community> {
  const network = new PacketNetwork(build)
  const addresses: string[] = []
  const { nodes, invite } = await build.startSimulatedFederation(
    directory,
    4,
    time,
    (options, number) => {
      const address = addresses[number] ?? randomAddress()
      addresses[number] = address
      return { ...options, openCarrier: async (events) => network.openNode(address, events) }
    },
  )
  await time.pass(20_000)
  const register = async (name: string): Promise<Person> => {
    const first = await openDevice(build, network, invite, name)
    await first.app.register(name)
    const second = await openDevice(build, network, invite, name)
    await first.app.devices.add(await second.app.devices.request(name))
    await second.app.devices.joined(name)
    await second.app.login()
    return [first, second]
  }
  const createPerson = (name: string): Promise<Person> => time.outcome(register(name))
  const people: Community['people'] = [await createPerson('person0'), await createPerson('person1')]
  while (people.length < size) people.push(await createPerson(`person${people.length}`))
  await time.pass(10_000)
  const [[creator], ...invited] = people
  const { key } = await time.outcome(
    creator.app.groups.create(
      'Walks',
      invited.map(([{ name }]) => name),
    ),
  )
  const community = { time, network, nodes, people, group: key, createPerson }
  for (const device of invited.flat()) await acceptGroup(community, device)
  return community
}

export async function acceptGroup(community: Community, { app }: Device): Promise<void> {
  await until(community, async () => (await app.groups.list()).length > 0)
  await community.time.outcome(app.groups.accept(community.group))
}

/** Lets pending receipts leave and cached lookups expire, until all devices are idle. */
export async function settle({ time, network }: Community): Promise<void> {
  network.isInstant = true
  await time.pass(20_000)
  for (let i = 0; i < 3; i++) {
    await time.leap(41 * minuteMs)
    await time.pass(15_000)
  }
  network.isInstant = false
  await time.pass(90_000)
}

export async function until(
  { time }: Community,
  isDone: () => boolean | Promise<boolean>,
): Promise<void> {
  const endMs = time.elapsedMs + 30 * minuteMs
  while (!(await time.outcome(Promise.resolve(isDone())))) {
    if (time.elapsedMs > endMs)
      throw new Error('The scene did not end within 30 simulated minutes.')
    await time.pass(500)
  }
}

export async function write(
  { time, group, people }: Community,
  writer: Device,
): Promise<WrittenMessage> {
  const atMs = time.elapsedMs
  const text = `${writer.name} ${atMs} `.padEnd(100, 'x')
  await time.outcome(writer.app.groups.send(group, text, { wait: 'written' }))
  return { text, atMs, readers: people.flat().filter(({ name }) => name !== writer.name) }
}

/** Waits until all readers show the messages, and returns the delay of each in seconds. */
export async function secondsUntilShown(
  community: Community,
  messages: readonly WrittenMessage[],
): Promise<number[]> {
  const delays = (): number[] =>
    messages.flatMap(({ text, atMs, readers }) =>
      readers.map(({ shownAtMs }) => ((shownAtMs.get(text) ?? Number.NaN) - atMs) / 1_000),
    )
  await until(community, () => delays().every(Number.isFinite))
  return delays()
}
