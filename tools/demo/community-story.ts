/**
 * The community demo: a federation switches to names by invitation, invites friends, withstands a flood of messages
 * from strangers, and admits a user to a group by its link.
 */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { openRookery, type Rookery } from '../../client/library/index.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import type { SupervisedNode } from '../cluster/supervised-node.js'
import {
  type CommandLineUser,
  type CommandResult,
  inboxTextsOf,
  initCommandLineUser,
} from '../people/newcomer.js'
import { startFlood } from './flood.js'
import { runOperatorCommand } from './operator.js'
import type { StoryOptions } from './run-story.js'
import { pollUntil, waitForAllNodeStatuses, waitForMessage } from './waiting.js'

export const storyMembers = 4

export interface CommunityFigures {
  /** The number of envelopes from strangers that the home node had accepted when a friend sent a message. */
  readonly strangersLetters: number
  /** The time until the node had stored the friend's message during the flood. */
  readonly friendMs: number
}

const strangers = 2
/** The longest wait for the node to start refusing the strangers. */
const floodMs = 20_000

interface CommunityStoryContext extends StoryOptions {
  /** The open clients, which are closed at the end. */
  readonly open: Rookery[]
}

export async function runCommunityStory(options: StoryOptions): Promise<CommunityFigures> {
  const community: CommunityStoryContext = { ...options, open: [] }
  const { cluster, narrator } = options
  try {
    await cluster.startAll()
    narrator.tell('nodes', `${cluster.running.length}, one federation; anybody can take a name`)
    const ann = await openClient(community, inviteOf(community))
    await ann.register('ann')
    narrator.tell('ann', 'is there from the start')
    await switchToInvitationOnly(community)
    const eve = await showStrangerRefused(community)
    const [first = '', second = ''] = await createInvitationLinks(community)
    const ben = await registerInvitedFriend(community, { ann, eve, link: first })
    const figures = await showFloodResistance(community, ann, ben)
    await admitByGroupLink(community, { ann, link: second })
    return figures
  } finally {
    await Promise.all(community.open.map((one) => one.close()))
  }
}

function inviteOf({ cluster }: StoryOptions): string {
  if (cluster.invite === undefined) throw new Error('No node has started.')
  return cluster.invite
}

/** Opens a client that stays online, as the chat page does. */
async function openClient(community: CommunityStoryContext, invite: string): Promise<Rookery> {
  const { cluster, meanDelayMs, interrupted, open } = community
  const rookery = await openRookery({
    memory: true,
    invite,
    mixnet: { kind: 'local', apiUrl: cluster.apiUrls, averageHopDelayMs: meanDelayMs },
    // Receipts are normally delayed to hide timing, which would keep the demo's viewer waiting.
    receiptDelayMs: 1_000,
    signal: interrupted,
  })
  open.push(rookery)
  return rookery
}

/** Creates a user of the command line. */
function openCommandLineUser(
  community: CommunityStoryContext,
  name: string,
  invite: string,
): Promise<CommandLineUser> {
  const { cluster, directory, interrupted } = community
  const folder = join(directory, name)
  return initCommandLineUser({ name, folder, invite, apiUrl: cluster.apiUrls, signal: interrupted })
}

async function switchToInvitationOnly(community: CommunityStoryContext): Promise<void> {
  const { cluster, narrator, directory, interrupted } = community
  const [first, ...others] = cluster.nodes as [SupervisedNode, ...SupervisedNode[]]
  const runAt = ({ name }: SupervisedNode, ...argv: string[]) =>
    runOperatorCommand(cluster.paths.node(name), argv, interrupted)
  await waitForAllNodeStatuses(community, 'all members are ready for a change', ({ peers }) => {
    return Array.isArray(peers) && peers.every(({ announcesKey }) => announcesKey === true)
  })
  const file = join(directory, 'policy.json')
  const proposed = await runAt(first, 'propose', 'policy', '--names', 'invited', '--out', file)
  const ofNeeded = ({ approvals, needed }: typeof proposed) => `${approvals} of ${needed} approvals`
  narrator.tell(first.name, `rookery-node propose policy --names invited: ${ofNeeded(proposed)}`)
  for (const node of others) {
    const approved = await runAt(node, 'approve', file)
    narrator.tell(node.name, `rookery-node approve: ${ofNeeded(approved)}`)
    if (approved.outcome !== 'incomplete') break
  }
  await waitForAllNodeStatuses(community, 'the new policy holds', ({ epoch, settled }) => {
    return epoch === 1 && settled === true
  })
  narrator.tell('nodes', 'new names now need an invitation; existing names stay')
}

async function showStrangerRefused(community: CommunityStoryContext): Promise<CommandLineUser> {
  const eve = await openCommandLineUser(community, 'eve', inviteOf(community))
  const refused = await eve.expect(1, 'register', 'eve')
  community.narrator.tell(
    'eve',
    `a stranger, types rookery register eve: "${notInvitedMessageOf(refused)}"`,
  )
  return eve
}

function notInvitedMessageOf({ answer }: CommandResult): string {
  const { error } = answer as { readonly error?: { readonly code: string; message: string } }
  if (error?.code === 'not-invited') return error.message
  throw new Error(`Refused for another reason: ${JSON.stringify(answer)}`)
}

/** Creates two invitations and returns their links. */
async function createInvitationLinks(community: CommunityStoryContext): Promise<readonly string[]> {
  const { cluster, narrator, interrupted } = community
  const { invitations } = await runOperatorCommand(
    cluster.paths.node('node-1'),
    ['invitations', '2'],
    interrupted,
  )
  narrator.tell('node-1', 'rookery-node invitations 2: prints two links, each good for one name')
  return (invitations as readonly { readonly link: string }[]).map(({ link }) => link)
}

interface InvitationStepContext {
  readonly ann: Rookery
  readonly eve: CommandLineUser
  readonly link: string
}

/** Registers ben with an invitation. He gets only one home node, so that the strangers need not flood three. */
async function registerInvitedFriend(
  community: CommunityStoryContext,
  { ann, eve, link }: InvitationStepContext,
): Promise<Rookery> {
  const { narrator } = community
  const ben = await openClient(community, link)
  const homeNodes = [hexToBytes(homeOfBen(community).nodeKey)]
  await ben.register('ben', { homeNodes })
  narrator.tell('ben', 'a friend, opens one of them and takes his name; his mailbox is at node-2')
  const refused = await eve.expect(1, 'register', 'eve', '--invitation', link)
  narrator.tell('eve', `tries the same link: "${notInvitedMessageOf(refused)}"`)
  await ben.send('ann', 'Thanks for the link!')
  await waitForMessage(ann, '@ben', 'Thanks for the link!')
  narrator.tell('ben', '"Thanks for the link!": ann has it, and is his contact now')
  return ben
}

function homeOfBen({ cluster }: CommunityStoryContext) {
  const { ready } = cluster.node('node-2')
  if (ready === undefined) throw new Error('node-2 has not started.')
  return ready
}

async function showFloodResistance(
  community: CommunityStoryContext,
  ann: Rookery,
  ben: Rookery,
): Promise<CommunityFigures> {
  const { narrator } = community
  const invite = inviteOf(community)
  const entered = Array.from({ length: strangers }, () => openClient(community, invite))
  const clients = (await Promise.all(entered)).flatMap(({ client }) => client ?? [])
  narrator.tell('strangers', 'write to ben as fast as they can, without a name')
  const { address } = homeOfBen(community)
  const flooding = startFlood(clients, { name: 'ben', address })
  try {
    const isRefused = flooding.refused.then(() => true)
    const hasEnough = await Promise.race([isRefused, pause(floodMs, false, { ref: false })])
    const strangersLetters = flooding.taken
    const ending = hasEnough ? 'and refuses more' : 'as fast as this machine brings them'
    narrator.tell('node-2', `has ${strangersLetters} of their letters, ${ending}`)
    const { value, ms } = await narrator.timed(() => ann.send('ben', 'Tea at five?'))
    if (value.state !== 'stored' && value.state !== 'delivered') {
      throw new Error(`The flood keeps ann out: ${value.state} ${value.reason ?? ''}`)
    }
    const friendMs = Math.round(ms)
    narrator.tell('ann', `"Tea at five?" to ben, while they go on: ${value.state}, ${friendMs} ms`)
    await waitForMessage(ben, '@ann', 'Tea at five?')
    const chats = await ben.conversations()
    if (chats.length !== 1) throw new Error('Ben sees strangers who have said nothing.')
    narrator.tell('ben', 'reads it, and sees nothing of the strangers')
    return { strangersLetters, friendMs }
  } finally {
    await flooding.stop()
  }
}

interface JoinScene {
  readonly ann: Rookery
  readonly link: string
}

async function admitByGroupLink(
  community: CommunityStoryContext,
  { ann, link }: JoinScene,
): Promise<void> {
  const { narrator } = community
  const { key, title } = await ann.groups.create('Sunday walk', ['ben'])
  const groupLink = (await ann.groups.changeLink(key)) ?? ''
  narrator.tell('ann', `makes the group '${title}' with ben, and puts its link on a notice board`)
  const carl = await openCommandLineUser(community, 'carl', link)
  await carl.expect(0, 'register', 'carl')
  narrator.tell('carl', 'joins with the second invitation')
  await carl.expect(0, 'group', 'join', groupLink)
  narrator.tell('carl', 'rookery group join LINK: knocks')
  await pollUntil('carl is seen at the door of the group', async () => {
    const group = (await ann.groups.list()).find((one) => one.key === key)
    return group?.knocks?.some(({ name }) => name === 'carl') ?? false
  })
  await ann.groups.letIn(key, 'carl')
  narrator.tell('ann', 'sees "carl wants to join", and chooses "Approve"')
  const welcome = 'Welcome, carl! To the lake?'
  await ann.groups.send(key, welcome)
  await pollUntil('carl reads in the group', async () =>
    inboxTextsOf(await carl.expect(0, 'inbox')).includes(welcome),
  )
  narrator.tell('carl', `rookery inbox: "${welcome}"`)
}
