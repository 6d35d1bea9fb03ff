/**
 * The newcomers demo: two new users reach each other with four commands, even after a home node that they share is
 * killed.
 */
import { join } from 'node:path'
import type { SupervisedNode } from '../cluster/supervised-node.js'
import {
  type CommandLineUser,
  inboxTextsOf,
  initCommandLineUser,
  registeredHomeNodesOf,
} from '../people/newcomer.js'
import type { StoryOptions } from './run-story.js'

export const storyMembers = 4

export interface NewcomersFigures {
  /** The durations of the commands before the node is killed, including the start of their processes. */
  readonly before: CommandDurations
  readonly after: CommandDurations
  readonly homes: Readonly<Record<string, number>>
}

interface CommandDurations {
  readonly sendMs: number
  readonly inboxMs: number
}

interface UserWithHomeNodes {
  readonly newcomer: CommandLineUser
  /** The node keys of the user's home nodes, in hex. */
  readonly homes: readonly string[]
}

export async function runNewcomersStory(options: StoryOptions): Promise<NewcomersFigures> {
  const { cluster, narrator } = options
  await cluster.startAll()
  narrator.tell('nodes', `${cluster.running.length}, one federation`)
  const ann = await registerUser(options, 'ann')
  const jon = await registerUser(options, 'jon')
  const before = await sendAndReceive(options, ann.newcomer, jon.newcomer, 'Are you there, jon?')
  const dead = commonHomeNode(options, ann, jon)
  await dead.kill()
  narrator.tell(dead.name, 'is killed (SIGKILL): a home node of both')
  const there = await sendAndReceive(
    options,
    jon.newcomer,
    ann.newcomer,
    'I am, although a node is not.',
  )
  const back = await sendAndReceive(options, ann.newcomer, jon.newcomer, 'Which one?')
  narrator.tell('in the end', 'each message has arrived once')
  return {
    before,
    after: {
      sendMs: Math.max(there.sendMs, back.sendMs),
      inboxMs: Math.max(there.inboxMs, back.inboxMs),
    },
    homes: { ann: ann.homes.length, jon: jon.homes.length },
  }
}

async function registerUser(options: StoryOptions, name: string): Promise<UserWithHomeNodes> {
  const { cluster, narrator, directory, interrupted } = options
  const { invite, apiUrls } = cluster
  if (invite === undefined) throw new Error('No node has started.')
  const newcomer = await initCommandLineUser({
    name,
    invite,
    apiUrl: apiUrls,
    signal: interrupted,
    folder: join(directory, name),
  })
  const homes = registeredHomeNodesOf(await newcomer.expect(0, 'register', name))
  const names = homes.map((key) => findNodeByKey(options, key).name).join(', ')
  narrator.tell(name, `init, register: '${name}' is registered, with home nodes ${names}`)
  return { newcomer, homes }
}

function findNodeByKey({ cluster }: StoryOptions, key: string): SupervisedNode {
  const node = cluster.nodes.find(({ ready }) => ready?.nodeKey === key)
  if (node === undefined) throw new Error(`No node has the key ${key}.`)
  return node
}

function commonHomeNode(
  options: StoryOptions,
  one: UserWithHomeNodes,
  other: UserWithHomeNodes,
): SupervisedNode {
  const key = one.homes.find((home) => other.homes.includes(home))
  if (key === undefined) throw new Error('They have no home node in common.')
  return findNodeByKey(options, key)
}

/** Sends one message with `send`, and checks that the recipient's `inbox` shows it. */
async function sendAndReceive(
  { narrator }: StoryOptions,
  from: CommandLineUser,
  to: CommandLineUser,
  text: string,
): Promise<CommandDurations> {
  const sent = await from.expect(0, 'send', to.name, text)
  narrator.tell(
    from.name,
    `send ${to.name} "${text}": ${sent.answer.state}, ${formatSeconds(sent.ms)}`,
  )
  const shown = await to.expect(0, 'inbox')
  const texts = inboxTextsOf(shown)
  if (texts.length !== 1 || texts[0] !== text) {
    throw new Error(`${to.name} has not got '${text}' but ${JSON.stringify(texts)}.`)
  }
  narrator.tell(to.name, `inbox: has it, ${formatSeconds(shown.ms)}`)
  return { sendMs: Math.round(sent.ms), inboxMs: Math.round(shown.ms) }
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`
}
