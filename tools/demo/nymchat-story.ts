/**
 * The nymCHAT demo: two nymCHAT users at two Rookery nodes register, look each other up and write both ways, and one is
 * offline for a while. Every step checks its result, and throws if it is wrong.
 */
import { fingerprintOf } from '../../client/core/fingerprint.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { shortAddress } from '../start/narrator.js'
import { openNodeClient } from '../start/node-client.js'
import { NymchatUser } from './nymchat-user.js'
import type { StoryOptions } from './run-story.js'

/** The figures that `--json` prints. */
export interface NymchatFigures {
  readonly nodes: number
  readonly registerMs: number
  readonly loginMs: number
  readonly lookupMs: number
  /** The time of a message from one user to the other, through two nodes. */
  readonly messageMs: number
  /** The time from the returning user's login until all waiting messages had arrived. */
  readonly waitedMs: number
  readonly messages: { readonly alice: readonly string[]; readonly bob: readonly string[] }
  /** Whether a Rookery client has verified the certificate of a name that was registered through nymCHAT. */
  readonly certified: boolean
  /**
   * The number of messages that a server delivered again, because it cannot know that they had arrived. Each is shown
   * only once.
   */
  readonly repeated: number
}

/** The smallest federation that has more than one node. */
export const storyMembers = 3

interface StoryUsers {
  readonly alice: NymchatUser
  readonly bob: NymchatUser
}

/**
 * Runs the demo.
 * @throws NymchatError, ClientError, or Error if a step has a wrong result
 */
export async function runNymchatStory(options: StoryOptions): Promise<NymchatFigures> {
  const { cluster, narrator } = options
  await cluster.startAll()
  narrator.tell('nodes', `${cluster.running.length}, one federation; each is a nymCHAT server, too`)
  const cast = await openStoryUsers(options)
  try {
    const { registerMs, loginMs } = await timeRegistrationAndLogin(options, cast)
    const certified = await verifyAtThirdNode(options, cast)
    const lookupMs = await measureLookupMs(options, cast)
    const messageMs = await measureMessageDeliveryMs(options, cast)
    const waitedMs = await deliverAfterOffline(options, cast)
    const { alice, bob } = cast
    const messages = {
      alice: textsAssertingNoDuplicates(alice),
      bob: textsAssertingNoDuplicates(bob),
    }
    const repeated = countRepeatedDeliveries([alice, bob])
    narrator.tell(
      'end',
      `alice has read ${messages.alice.length} message, bob ${messages.bob.length}: each once`,
    )
    const nodes = cluster.running.length
    const times = { registerMs, loginMs, lookupMs, messageMs, waitedMs }
    return { nodes, ...times, messages, certified, repeated }
  } finally {
    await Promise.all([cast.alice.goOfflineSilently(), cast.bob.goOfflineSilently()])
  }
}

async function openStoryUsers({ cluster, narrator, directory, interrupted }: StoryOptions) {
  const { apiUrl, gateways } = cluster.mixnet
  const open = async (name: string, number: number) => {
    const user = new NymchatUser({
      name,
      apiUrl,
      directory,
      signal: interrupted,
      server: cluster.node(`${number}`).ready?.address ?? '',
      gateway: gateways[number % gateways.length],
    })
    const address = await user.connectAndGetAddress()
    narrator.tell(name, `a nym-client at ${shortAddress(address)}; its server is node-${number}`)
    return user
  }
  return { alice: await open('alice', 1), bob: await open('bob', 2) }
}

async function timeRegistrationAndLogin({ narrator }: StoryOptions, { alice, bob }: StoryUsers) {
  const registered = await narrator.timed(() => alice.client.register())
  await bob.client.register()
  const how = 'the nonce commits to it, the node does the work, the members decide'
  narrator.tell('register', `alice at node-1, bob at node-2, ${formatMs(registered.ms)}: ${how}`)
  const { ms: loginMs } = await narrator.timed(() => alice.client.login())
  await bob.client.login()
  narrator.tell('login', `both, ${formatMs(loginMs)}`)
  return { registerMs: registered.ms, loginMs }
}

/** Lets a Rookery client verify, at the third node, the name that was registered at the first. */
async function verifyAtThirdNode(options: StoryOptions, { alice }: StoryUsers): Promise<boolean> {
  const { cluster, narrator, meanDelayMs, interrupted: signal } = options
  const { mixnet, apiUrls } = cluster
  const surroundings = { mixnet, apiUrls, meanDelayMs, signal }
  const { client, node } = await openNodeClient(cluster.node('3'), 0, surroundings)
  try {
    const found = await client.lookup('alice', { signal })
    if (found.status !== 'held') throw new Error(`alice is ${found.status} at ${node}.`)
    const { ownerKey } = found.certificate.registration
    if (!equalBytes(ownerKey, alice.publicKey)) throw new Error('alice has another key there.')
    narrator.tell('', `our own client verifies alice's certificate at ${node}`)
    return true
  } finally {
    await client.close()
  }
}

async function measureLookupMs(
  { narrator }: StoryOptions,
  { alice, bob }: StoryUsers,
): Promise<number> {
  const found = await narrator.timed(() => alice.client.lookUp('bob'))
  const key = found.value
  if (key === undefined || !equalBytes(key, bob.publicKey)) throw new Error("not bob's key")
  narrator.tell('query', `alice asks node-1 for bob, ${formatMs(found.ms)}: ${fingerprintOf(key)}`)
  const unknownUser = await alice.client.lookUp('nobody')
  if (unknownUser !== undefined) throw new Error('somebody is called nobody')
  return found.ms
}

async function measureMessageDeliveryMs(
  { narrator }: StoryOptions,
  { alice, bob }: StoryUsers,
): Promise<number> {
  const { ms } = await narrator.timed(async () => {
    await alice.client.send('bob', chat('Hello from another node.'))
    await bob.waitForMessageCount(1)
  })
  narrator.tell(
    'send',
    `alice to bob, ${formatMs(ms)}: node-1 relays it to his home, that pushes it`,
  )
  await bob.client.send('alice', chat('And hello back.'))
  await alice.waitForMessageCount(1)
  narrator.tell('', 'bob to alice')
  return ms
}

async function deliverAfterOffline(
  { narrator }: StoryOptions,
  { alice, bob }: StoryUsers,
): Promise<number> {
  await bob.goOfflineSilently()
  const before = bob.messages.length
  await alice.client.send('bob', chat('You are away.'))
  await alice.client.send('bob', chat('It will wait.'))
  narrator.tell('away', 'bob and his nym-client have ended; alice writes twice, success both times')
  const address = await bob.connectAndGetAddress()
  const { ms } = await narrator.timed(async () => {
    await bob.client.login()
    await bob.waitForMessageCount(before + 2)
  })
  const [last] = bob.messages.slice(-1)
  if (last === undefined || !last.isVerified) throw new Error('what waited is not verified')
  narrator.tell('back', `at ${shortAddress(address)}: both come after his login, ${formatMs(ms)}`)
  return ms
}

/**
 * Returns the messages that a user has read, and checks that none occurs twice. A repeated delivery must show up as a
 * problem and not as a message.
 */
function textsAssertingNoDuplicates(user: NymchatUser): string[] {
  const texts = user.messages.map(({ sender, text }) => `${sender}: ${text}`)
  if (new Set(texts).size !== texts.length) throw new Error(`${user.name} has read something twice`)
  return texts
}

/**
 * Counts the repeated deliveries.
 * @throws Error if a user had any other problem with an incoming message
 */
function countRepeatedDeliveries(users: readonly NymchatUser[]): number {
  const problems = users.flatMap((user) => user.problems)
  const other = problems.find(({ code }) => code !== 'repeated')
  if (other !== undefined) throw new Error(`Something came that is ${other.code}.`)
  return problems.length
}

const chat = (text: string) => ({ kind: 'chat', text }) as const

function formatMs(ms: number): string {
  return `${Math.round(ms)} ms`
}
