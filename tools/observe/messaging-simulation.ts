/**
 * Simulates users who exchange messages, reactions and files for some hours, all with the same usage pattern, while the
 * nodes record everything that they receive.
 */
import { randomBytes } from 'node:crypto'
import { generateUserNames } from '../soak/plan.js'
import { createSeededRandom, type SeededRandom } from '../year/seeded-random.js'
import { hourMs, minuteMs, type SimulatedTime } from '../year/simulated-time.js'
import { startSimulatedFederation } from '../year/town.js'
import { type NamePair, sortedNamePair } from './link-names.js'
import { type NodeObservations, ObservationCollector } from './observations.js'
import { withRecording } from './recording.js'
import {
  type SimulatedUser,
  splitIntoGroups,
  type UsagePattern,
  userFactories,
} from './simulated-users.js'

export interface SimulationOptions {
  readonly habit: UsagePattern
  readonly users: number
  readonly hours: number
  /** The average number of messages per user and hour. */
  readonly texts: number
  readonly seed: number
  /** An empty directory, which the caller removes afterwards. */
  readonly directory: string
  readonly time: SimulatedTime
  readonly tell: (line: string) => void
}

/** Counts of the users' actions. */
export interface ActivityCounts {
  readonly texts: number
  /** The number of messages with a file. */
  readonly files: number
  readonly reactions: number
}

export interface SimulationResult {
  readonly names: readonly string[]
  /** The true contact pairs. */
  readonly truth: ReadonlySet<NamePair>
  readonly done: ActivityCounts
  /** Each node's observations. The timing data starts after all contacts have been established. */
  readonly nodes: readonly NodeObservations[]
}

const nodeCount = 4
/** One message in this many has a file, and users try to download a file equally often. */
const messagesPerFile = 6
/** There is one reaction for this many messages. */
const messagesPerReaction = 3
const fileSizes = [2_000, 20_000, 60_000] as const

export async function simulateMessaging(options: SimulationOptions): Promise<SimulationResult> {
  const { habit, users, hours, texts, seed, directory, time, tell } = options
  const collectors = Array.from({ length: nodeCount }, () => new ObservationCollector())
  let isRecording = true
  const town = await startSimulatedFederation(directory, nodeCount, time, (node, number) =>
    withRecording(node, (entry) => {
      if (isRecording) collectors[number - 1]?.addRecordingEntry(entry)
    }),
  )
  const names = generateUserNames(users)
  const people = await userFactories[habit](town, names)
  tell(`${habit}: ${users} people are there`)
  for (const { write, friends } of people) for (const to of friends) await write(to, 'hello')
  await advancePastSetupTraffic(time)
  for (const { read } of people) await read?.()
  for (const { write, friends } of people) for (const to of friends) await write(to, 'hello again')
  await advancePastSetupTraffic(time)
  for (const reader of collectors) reader.discardTimingData()
  const done = await runRandomUserActions(people, {
    hours,
    texts,
    time,
    tell,
    chance: createSeededRandom(seed),
  })
  // Stop recording: closing all clients one after the other is an artefact of the simulation.
  isRecording = false
  for (const person of people) await person.close()
  for (const node of town.nodes) await node.stop()
  return { names, truth: trueContactsOf(habit, people), done, nodes: collectors }
}

/** Advances the clock until the delayed traffic from establishing contacts has ended. */
async function advancePastSetupTraffic(time: SimulatedTime): Promise<void> {
  for (let i = 0; i < 9; i++) {
    await time.leap(10 * minuteMs)
    await time.pass(20_000)
  }
}

interface ActivityOptions {
  readonly hours: number
  readonly texts: number
  readonly time: SimulatedTime
  readonly tell: (line: string) => void
  readonly chance: SeededRandom
}

/**
 * Runs the users' actions at times that are chosen at random in advance. No user replies to another, so any timing
 * correlation is caused by the clients.
 */
async function runRandomUserActions(
  people: readonly SimulatedUser[],
  { hours, texts, time, tell, chance }: ActivityOptions,
): Promise<ActivityCounts> {
  const startMs = time.elapsedMs
  const actions: { readonly atMs: number; readonly deed: () => Promise<unknown> }[] = []
  const done = { texts: 0, files: 0, reactions: 0 }
  const plan = (action: () => Promise<unknown>) =>
    actions.push({ atMs: chance.below(hours * hourMs), deed: action })
  for (const person of people) {
    const { read, react } = person
    for (let i = 0; i < hours * texts; i++) {
      const to = chance.pick(person.friends) ?? ''
      const file = chance.oneIn(messagesPerFile) ? randomFile(chance) : undefined
      plan(() => person.write(to, `${person.name} ${i}`, file))
      done.texts += 1
      if (file !== undefined) done.files += 1
      if (read) plan(read)
      if (chance.oneIn(messagesPerFile)) plan(() => person.fetchFile(to))
      if (react && chance.oneIn(messagesPerReaction)) {
        plan(async () => {
          if (await react(to, chance)) done.reactions += 1
        })
      }
    }
  }
  let loggedHours = 0
  for (const { atMs, deed: action } of actions.sort((a, b) => a.atMs - b.atMs)) {
    await time.pass(Math.max(0, startMs + atMs - time.elapsedMs))
    await action()
    const passed = Math.floor((time.elapsedMs - startMs) / hourMs)
    if (passed > loggedHours) tell(`${passed} of ${hours} hours`)
    loggedHours = passed
  }
  await time.pass(Math.max(0, startMs + hours * hourMs - time.elapsedMs))
  return done
}

/** Returns a random file. Half of the files begin like a JPEG, so that clients download them automatically. */
function randomFile(chance: SeededRandom): Uint8Array {
  const content = new Uint8Array(randomBytes(chance.pick(fileSizes) ?? 0))
  if (chance.oneIn(2)) content.set([0xff, 0xd8, 0xff])
  return content
}

function trueContactsOf(habit: UsagePattern, people: readonly SimulatedUser[]): Set<NamePair> {
  const pairs = (some: readonly string[]) =>
    some.flatMap((a, i) => some.slice(i + 1).map((b) => sortedNamePair(a, b)))
  const names = people.map(({ name }) => name)
  if (habit === 'groups') return new Set(splitIntoGroups(names).flatMap(pairs))
  return new Set(
    people.flatMap(({ name, friends }) => friends.map((one) => sortedNamePair(name, one))),
  )
}
