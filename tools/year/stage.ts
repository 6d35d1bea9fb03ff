/**
 * Runs scripted scenarios. It gives each one a federation, a way to add users and advance time, and checks of its
 * expectations.
 */
import type { Device, StoreKind } from './device.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'
import type { SimulatedFederation } from './town.js'

export interface ScriptedScenario {
  /** The only kind of storage for which the story makes sense, if there is one. */
  readonly store?: StoreKind
  readonly describe: string
  readonly away: number
  /** The number of nodes in the scenario's federation. The default is 4. */
  readonly members?: number
  run(stage: ScenarioContext): Promise<void>
}

export interface ScenarioContext {
  readonly town: SimulatedFederation
  readonly away: number
  /** Registers a name on a new device. */
  person(name: string): Promise<Device>
  days(count: number): Promise<void>
  /**
   * Advances the clock by about `count` hours. One minute passes timer by timer, and the rest in leaps, because most of
   * what nodes do in an hour is repetition.
   */
  hours(count: number): Promise<void>
  /**
   * Logs an expectation, and records a fault if it is not met.
   * @param what A description of the expected state.
   */
  expect(what: string, isMet: boolean, seen?: unknown): void
}

/** Returns the delivery state that the sender sees for a message, by recipient name. */
export async function deliveryStatesOf(device: Device, conversation: string, text: string) {
  const all = await device.runInSimulatedTime((rookery) =>
    rookery.history(conversation, { limit: 200 }),
  )
  const one = all.find((message) => message.direction === 'out' && message.text === text)
  return Object.fromEntries(
    Object.entries(one?.deliveries ?? {}).map(([name, { state }]) => [name, state]),
  )
}

export const bringOnline = async (device: Device, { hours }: ScenarioContext) => {
  await device.open()
  await hours(2)
}

export async function createDirectConversation(stage: ScenarioContext) {
  const alice = await stage.person('alice')
  const bob = await stage.person('bob')
  await alice.runInSimulatedTime((rookery) => rookery.send('bob', 'before'))
  await stage.hours(1)
  await bob.runInSimulatedTime((rookery) => rookery.send('alice', 'yes'))
  await stage.hours(1)
  return { alice, bob }
}

export async function createGroupOfThree(stage: ScenarioContext) {
  const alice = await stage.person('alice')
  const bob = await stage.person('bob')
  const carol = await stage.person('carol')
  const { key } = await alice.runInSimulatedTime((one) =>
    one.groups.create('Walks', ['bob', 'carol']),
  )
  await stage.town.time.pass(minuteMs)
  for (const device of [bob, carol])
    await device.runInSimulatedTime((one) => one.groups.accept(key))
  await stage.hours(1)
  return { alice, bob, carol, key }
}

export const sendToGroup = (device: Device, group: string, text: string) =>
  device.runInSimulatedTime((one) => one.groups.send(group, text, { wait: 'written' }))

export async function addSecondDevice(first: Device, { town }: ScenarioContext): Promise<Device> {
  const device = town.device(first.name, first.store)
  await device.open()
  const code = await device.runInSimulatedTime((one) => one.devices.request(first.name))
  await first.runInSimulatedTime((one) => one.devices.add(code))
  await device.runInSimulatedTime(async (one) => {
    await one.devices.joined(first.name)
    await one.login()
  })
  return device
}

/**
 * Runs a scenario.
 * @returns The descriptions of the expectations that were not met.
 */
export async function runScenarioAndListFaults(
  scenario: ScriptedScenario,
  {
    town,
    store,
    away,
  }: { readonly town: SimulatedFederation; readonly store: StoreKind; readonly away: number },
  log: (line: string) => void,
): Promise<string[]> {
  const faults: string[] = []
  await scenario.run({
    town,
    away,
    async person(name) {
      const device = town.device(name, store)
      await device.open()
      await device.runInSimulatedTime((rookery) => rookery.register(name))
      return device
    },
    async days(count) {
      for (let i = 0; i < count * 2; i++) {
        await town.time.leap(dayMs / 2)
        await town.time.pass(10_000)
      }
    },
    async hours(count) {
      await town.time.pass(minuteMs)
      for (let i = 0; i < count * 4; i++) {
        await town.time.leap(hourMs / 4)
        await town.time.pass(10_000)
      }
    },
    expect(what, isMet, seen) {
      const line = isMet || seen === undefined ? what : `${what}; seen: ${JSON.stringify(seen)}`
      log(`${isMet ? 'right' : 'WRONG'}  ${line}`)
      if (!isMet) faults.push(line)
    },
  })
  return faults
}
