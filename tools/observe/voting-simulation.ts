/** Simulates users who vote at random times within some hours, while the nodes record everything that they receive. */
import { generateUserNames } from '../soak/plan.js'
import { createSeededRandom } from '../year/seeded-random.js'
import { hourMs } from '../year/simulated-time.js'
import { startSimulatedFederation } from '../year/town.js'
import type { SimulationOptions } from './messaging-simulation.js'
import { ObservationCollector } from './observations.js'
import { withRecording } from './recording.js'
import type { VotingResult } from './vote-attacks.js'

const nodeCount = 4
const choiceCount = 10
/** How long to wait for all ballots. Clients send them within half a day. */
const timeoutHours = 24

export async function simulateVoting({
  users,
  hours,
  seed,
  directory,
  time,
  tell,
}: Omit<SimulationOptions, 'habit' | 'texts'>): Promise<VotingResult> {
  const collectors = Array.from({ length: nodeCount }, () => new ObservationCollector())
  const town = await startSimulatedFederation(directory, nodeCount, time, (node, number) =>
    withRecording(node, (entry) => collectors[number - 1]?.addRecordingEntry(entry)),
  )
  const people = generateUserNames(users).map((name) => ({
    name,
    device: town.device(name, 'sqlite'),
  }))
  for (const { name, device } of people) {
    await device.open()
    await device.runInSimulatedTime((rookery) => rookery.register(name))
  }
  const [organiser] = people
  if (organiser === undefined) throw new RangeError('Nobody votes.')
  const choices = Array.from({ length: choiceCount }, (_, i) => `Choice ${i + 1}`)
  const { link } = await organiser.device.runInSimulatedTime(({ polls }) =>
    polls.create('Which one?', choices, { ageDays: 0 }),
  )
  const chance = createSeededRandom(seed)
  const startMs = time.elapsedMs
  const votes = people.map((person, i) => {
    return { ...person, choice: i % choiceCount, atMs: chance.below(hours * hourMs) }
  })
  for (const { device, choice, atMs } of votes.toSorted((a, b) => a.atMs - b.atMs)) {
    await time.pass(Math.max(0, startMs + atMs - time.elapsedMs))
    await device.runInSimulatedTime(({ polls }) => polls.vote(link, choice))
  }
  tell(`votes: ${users} people have voted, and their ballots leave`)
  const isOver = () => collectors.every(({ ballots }) => ballots.size === users)
  for (let hour = 0; !isOver(); hour++) {
    if (hour === timeoutHours) throw new Error('Some ballots have not left within a day.')
    await time.pass(hourMs)
  }
  for (const { device } of people) await device.close()
  for (const node of town.nodes) await node.stop()
  return { truth: new Map(votes.map(({ name, choice }) => [name, choice])), nodes: collectors }
}
