/**
 * The voting demo: users vote at four members, one of which cheats. Anyone can count the result, and a service admits
 * each user once.
 */
import {
  ClientError,
  type CountedPoll,
  countPollFile,
  openRookery,
  type Rookery,
  verifyPass,
} from '../../client/library/index.js'
import { injectMixnetFault } from '../cluster/mixnet-faults.js'
import { setClockOffset } from '../cluster/operator-requests.js'
import type { StoryOptions } from './run-story.js'

export const storyMembers = 4
const choices = ['At the lake', 'In the wood', 'In town'] as const
/** The user to whom the cheating member refuses a ballot. */
const censoredName = 'ned'
/** The arguments of dishonest-node.ts: refuse a ballot to that user, and refuse votes for the first choice. */
export const cheating = [censoredName, '0']

export interface VoteFigures {
  readonly voters: number
  /** The number of votes for each choice. */
  readonly votes: readonly number[]
  readonly resultBytes: number
}

const dayMs = 86_400_000
const clockJumpMs = 2 * dayMs
/** The timeout of each wait. It allows for a slow machine; anything that takes longer is not going to happen. */
const timeoutMs = 240_000
/** The number of users who vote at once. More would only wait for each other. */
const concurrentVoters = 5

export async function runVoteStory(options: StoryOptions): Promise<VoteFigures> {
  const { cluster, narrator, people } = options
  await cluster.startAll()
  narrator.tell('nodes', `${cluster.running.length}, one federation`)
  narrator.tell('node-4', `cheats: no ballot for ${censoredName}, and no votes for "${choices[0]}"`)
  const link = await createPollAndGetLink(options)
  const chosen = await castVotesAndCountByChoice(options, link, people)
  await demonstrateOneTimePasses(options)
  const figures = await closePollAndCountVotes(options, link, chosen)
  return { voters: people, ...figures }
}

/** Runs `work` with an in-memory client, registered as `name` if that is given, and closes the client afterwards. */
async function withClient<Value>(
  { cluster, meanDelayMs, interrupted }: StoryOptions,
  name: string | undefined,
  work: (rookery: Rookery) => Promise<Value>,
): Promise<Value> {
  if (cluster.invite === undefined) throw new Error('No node has started.')
  const rookery = await openRookery({
    memory: true,
    invite: cluster.invite,
    mixnet: { kind: 'local', apiUrl: cluster.apiUrls, averageHopDelayMs: meanDelayMs },
    timeoutMs,
    signal: interrupted,
  })
  try {
    if (name !== undefined) await rookery.register(name)
    return await work(rookery)
  } finally {
    await rookery.close()
  }
}

async function createPollAndGetLink(options: StoryOptions): Promise<string> {
  const question = 'Where do we meet?'
  return withClient(options, 'olga', async ({ polls }) => {
    // The poll runs until tomorrow, so that it does not end if midnight passes during the demo.
    const pollOptions = { ageDays: 0, lastDayMs: Date.now() + dayMs }
    const { link } = await polls.create(question, choices, pollOptions)
    options.narrator.tell('olga', `asks everybody: "${question}"`)
    return link
  })
}

/**
 * Lets all users vote.
 * @returns the number of votes cast for each choice
 */
async function castVotesAndCountByChoice(
  options: StoryOptions,
  link: string,
  people: number,
): Promise<number[]> {
  const { narrator } = options
  const chosen = choices.map(() => 0)
  const names = [censoredName, ...Array.from({ length: people - 1 }, (_, i) => `voter-${i + 2}`)]
  const queue = names.entries()
  let cast = 0
  const voteInTurn = async (): Promise<void> => {
    for (const [i, name] of queue) {
      const choice = i % choices.length
      await withClient(options, name, (rookery) =>
        castVoteNow(options, rookery, { link, name, choice }),
      )
      chosen[choice] = (chosen[choice] ?? 0) + 1
      cast += 1
      if (cast % 10 === 0) narrator.tell('voters', `${cast} of ${people} have voted`)
    }
  }
  await Promise.all(Array.from({ length: concurrentVoters }, voteInTurn))
  narrator.tell('voters', `all ${people} have voted; nodes know who, and not what`)
  return chosen
}

interface PlannedVote {
  readonly link: string
  readonly name: string
  readonly choice: number
}

async function castVoteNow(
  { narrator }: StoryOptions,
  { polls }: Rookery,
  { link, name, choice }: PlannedVote,
): Promise<void> {
  // Casts the vote at once. Normally it is sent at some time in the following hours, which the demo cannot wait for.
  const { own } = await polls.vote(link, choice, { isNow: true })
  if (own.state !== 'cast') throw new Error(`${name} could not vote: ${JSON.stringify(own)}`)
  if (name !== censoredName) return
  if (own.warning === undefined) throw new Error(`${name} is not warned.`)
  narrator.tell(name, `votes, and is warned: "${own.warning.sentence}"`)
}

/**
 * Moves the clocks of the nodes past the end of the poll, and this process's clock too, because clients distrust a node
 * that is days ahead of them. The mixes keep their own clocks. They must not rotate their keys when the nodes, as
 * nym-api, report later epochs, because the clients would keep using the old keys.
 */
async function advanceClocksPastPollEnd({ cluster, narrator }: StoryOptions): Promise<void> {
  await injectMixnetFault(cluster.mixnet.countersUrl, { fault: 'keep-epochs' })
  const { now } = Date
  Date.now = () => now() + clockJumpMs
  for (const { name } of cluster.nodes) await setClockOffset(cluster.paths.node(name), clockJumpMs)
  narrator.tell('nodes', 'two days later, by all clocks: the poll is over')
}

async function closePollAndCountVotes(
  options: StoryOptions,
  link: string,
  chosen: readonly number[],
): Promise<Pick<VoteFigures, 'votes' | 'resultBytes'>> {
  const { narrator } = options
  const { count, file } = await withClient(options, undefined, async ({ polls }) => {
    await polls.open(link)
    await advanceClocksPastPollEnd(options)
    return countWithRetries(polls, link)
  })
  const shown = choices.map((one, i) => `${one}: ${count.votes[i]}`).join(', ')
  narrator.tell('anybody', `counts, without a name: ${shown}`)
  const again = await countPollFile(file)
  if (`${again.votes}` !== `${chosen}` || `${count.votes}` !== `${chosen}`) {
    throw new Error(`${chosen} have voted, and ${count.votes} and ${again.votes} were counted.`)
  }
  const kilobytes = Math.round(file.length / 1_000)
  narrator.tell('outsider', `counts again by the file alone (${kilobytes} KB): the same`)
  return { votes: again.votes, resultBytes: file.length }
}

/** Counts the poll, and retries while a busy machine keeps too many members from answering. */
async function countWithRetries(polls: Rookery['polls'], link: string): Promise<CountedPoll> {
  const endMs = performance.now() + timeoutMs
  for (;;) {
    try {
      return await polls.count(link)
    } catch (error) {
      const isTemporary = error instanceof ClientError && error.code === 'no-quorum'
      if (!isTemporary || performance.now() > endMs) throw error
    }
  }
}

async function demonstrateOneTimePasses(options: StoryOptions): Promise<void> {
  const { narrator } = options
  const seen = new Set<string>()
  /** Plays the service, which verifies a pass offline and admits each pass id only once. */
  const admit = async (service: string, pass: string): Promise<boolean> => {
    const id = await verifyPass(service, pass)
    return seen.size < seen.add(id).size
  }
  const visitTwice = async ({ passes }: Rookery, service: string) => {
    const isIn = await admit(service, await passes.draw(service))
    const isInAgain = await admit(service, await passes.draw(service))
    if (!isIn || isInAgain) throw new Error('The café does not let each member in once.')
    narrator.tell('café', 'lets a member in, and cannot tell which; a second time today: no')
  }
  await withClient(options, 'pia', async (pia) => {
    const service = await pia.passes.create('Wifi of the café', { days: 2, ageDays: 0 })
    narrator.tell('pia', 'opens a café, whose wifi is for members, once a day')
    await visitTwice(pia, service)
    await withClient(options, 'gus', (gus) => visitTwice(gus, service))
  })
}
