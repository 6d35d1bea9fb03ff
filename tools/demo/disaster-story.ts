/**
 * The disaster demo: the founder vanishes, two of four members lose their disks, the operators recover, an old disk comes
 * back, and a name is suspended and reinstated.
 */
import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { readPlan } from '../cluster/cluster-plan.js'
import { DisasterOperators } from './disaster-operators.js'
import { DisasterUsers } from './disaster-users.js'
import type { StoryOptions } from './run-story.js'
import { pollUntil } from './waiting.js'

export interface DisasterFigures {
  /** The number of messages. Each has arrived once. */
  readonly messages: number
  /** The time from the first export until all members could vote again, including the users' chats. */
  readonly recoveryMs: number
}

interface Story extends StoryOptions {
  readonly operators: DisasterOperators
  readonly users: DisasterUsers
}

interface Recovery {
  readonly file: string
  readonly fingerprint: string
}

const founder = 'node-1'
/** A server that runs a mirror until it replaces the founder. */
const spare = 'mirror-1'
const members = ['node-2', 'node-3', 'node-4', spare] as const
const [coordinator] = members
const unlucky = ['node-3', 'node-4'] as const
const quorum = members.slice(0, 3)

export async function runDisasterStory(options: StoryOptions): Promise<DisasterFigures> {
  const { cluster, narrator } = options
  const users = new DisasterUsers(options)
  const story: Story = { ...options, users, operators: new DisasterOperators(options) }
  try {
    await cluster.startAll()
    narrator.tell('nodes', 'four members and a mirror')
    await loseFounder(story)
    await loseQuorum(story)
    const { value: recovery, ms } = await narrator.timed(() => recover(story))
    await acceptRecovery(story, recovery)
    await returnOldDisk(story, recovery)
    await suspendAndReinstate(story)
    await users.checkOwners('cat')
    const messages = await users.countMessagesReceivedOnce()
    narrator.tell('in the end', `each of ${messages} messages has arrived once`)
    return { messages, recoveryMs: Math.round(ms) }
  } finally {
    await users.close()
  }
}

function nodeKeyOf({ cluster }: Story, node: string): string {
  return cluster.node(node).ready?.nodeKey ?? ''
}

async function inviteOf({ operators }: Story, node: string): Promise<string> {
  return String((await operators.run(node, 'invite')).invite)
}

function waitUntilAllVote({ operators }: Story, nodes: readonly string[], epoch: number) {
  return operators.waitForStatus(nodes, `all members vote in epoch ${epoch}`, (status) => {
    return status.epoch === epoch && status.membersVoting === members.length
  })
}

async function loseFounder(story: Story): Promise<void> {
  const { cluster, narrator, operators, users } = story
  await waitUntilAllVote(story, [founder], 0)
  const invite = await inviteOf(story, founder)
  await users.register('ann', invite)
  narrator.tell('ann', "registers with the founder's invite")
  await cluster.node(founder).kill()
  rmSync(cluster.paths.node(founder), { recursive: true })
  narrator.tell(founder, 'the founder vanishes, with the server')
  await users.register('ben', invite)
  narrator.tell('ben', 'registers with the same invite: it lists other members too')
  await users.say('ben', 'ann', 'Where is the founder?')

  const card = await createSpareMember(story)
  await operators.waitForStatus([coordinator], 'all are ready for a change', ({ peers }) => {
    const announcing = (peers as readonly { announcesKey: boolean }[]).filter((p) => p.announcesKey)
    return announcing.length >= quorum.length - 1
  })
  const change = ['replace', nodeKeyOf(story, founder), card, '--out', operators.newFile('json')]
  await operators.decide(quorum, ...change)
  await waitUntilAllVote(story, members, 1)
  narrator.tell('operators', `propose replace, approve ID: ${spare} is a member instead`)
  await users.checkOwners('ann')
  await users.checkOwners('ben')
  for (const name of users.names) await waitForThreeHomeNodes(story, name)
  narrator.tell('ann, ben', 'have three members as home nodes, without doing anything')
  await users.say('ann', 'ben', 'Gone, but we are not.')
}

/** Replaces the spare server's mirror with a future member, and returns the path of its card. */
async function createSpareMember({ cluster, operators }: Story): Promise<string> {
  const { paths } = cluster
  const address = readPlan(paths)?.nodes.find(({ name }) => name === spare)?.multiaddr ?? ''
  await cluster.node(spare).stop()
  rmSync(paths.node(spare), { recursive: true })
  await operators.run(spare, 'init', '--member', '--genesis', paths.genesis, '--announce', address)
  await cluster.startNode(spare)
  const card = operators.newFile('card')
  writeFileSync(card, JSON.stringify(await operators.run(spare, 'card')))
  return card
}

function waitForThreeHomeNodes(story: Story, name: string): Promise<void> {
  const rookery = story.users.of(name)
  const keys = members.map((node) => nodeKeyOf(story, node))
  return pollUntil(`${name} has three home nodes`, async () => {
    await rookery.fetch()
    const homes = (await rookery.messenger()).homes.map(({ node }) => bytesToHex(node))
    return homes.length === 3 && homes.every((key) => keys.includes(key))
  })
}

function lostDiskOf({ cluster }: Story, node: string): string {
  return `${cluster.paths.node(node)}.lost`
}

async function loseQuorum(story: Story): Promise<void> {
  const { cluster, narrator, operators, users } = story
  const backups = new Map(unlucky.map((node) => [node, operators.newFile('backup')]))
  for (const [node, backup] of backups) await operators.run(node, 'backup', backup)
  for (const node of unlucky) {
    await cluster.node(node).kill()
    renameSync(cluster.paths.node(node), lostDiskOf(story, node))
    narrator.tell(node, 'loses its disk')
  }
  await users.say('ben', 'ann', 'Two more nodes are down.')
  for (const [node, backup] of backups) {
    await operators.run(node, 'restore', backup)
    await cluster.startNode(node)
    narrator.tell(node, 'is restored from its backup, which has no voting key')
  }
  await operators.waitForStatus(members, 'no quorum can vote', (s) => s.quorumCanVote === 'no')
  const { quorumReason } = await operators.run(coordinator, 'status')
  narrator.tell(coordinator, `status: "${quorumReason}"`)
}

async function recover(story: Story): Promise<Recovery> {
  const { narrator, operators, users } = story
  const atCoordinator = (...argv: string[]) => operators.run(coordinator, 'recover', ...argv)
  const exports = await operators.recoverInTurn(members, ['export'], 'export')
  const plan = operators.newFile('plan')
  const fingerprint = String(
    (await atCoordinator('prepare', ...exports, '--out', plan)).fingerprint,
  )
  narrator.tell('operators', `recover export, recover prepare: ${fingerprint}`)
  await users.say('ann', 'ben', 'The operators are working on it.')

  const confirmed = ['--recovery', fingerprint]
  const approvals = await operators.recoverInTurn(members, ['approve', plan, ...confirmed], 'ok')
  const file = operators.newFile('names')
  await atCoordinator('combine', plan, ...approvals, '--out', file)
  narrator.tell('operators', 'recover approve, recover combine')
  await operators.recoverInTurn(members, ['install', file, ...confirmed])
  await waitUntilAllVote(story, members, 2)
  narrator.tell('operators', 'recover install: all four members vote again')
  return { file, fingerprint }
}

async function acceptRecovery(story: Story, { fingerprint }: Recovery): Promise<void> {
  const { narrator, users } = story
  await users.say('ben', 'ann', 'My chat asks about a recovery.')
  for (const name of users.names) {
    const { federationRecovery } = users.of(name)
    const { pending } = await federationRecovery.check()
    if (pending[0]?.fingerprint !== fingerprint) throw new Error(`${name} is not asked to confirm.`)
    const { conflicts } = await federationRecovery.accept(fingerprint)
    if (conflicts.length > 0) throw new Error(`${name} finds that registrations were lost.`)
    narrator.tell(name, 'compares the fingerprint, and accepts the recovery')
  }
  await users.register('cat', await inviteOf(story, coordinator))
  narrator.tell('cat', 'registers: names can be decided again')
  await users.say('cat', 'ann', 'I am new here.')
  await users.checkOwners('ann')
}

async function returnOldDisk(story: Story, { file, fingerprint }: Recovery): Promise<void> {
  const { cluster, narrator, operators, users } = story
  const [node] = unlucky
  const directory = cluster.paths.node(node)
  await cluster.node(node).stop()
  renameSync(directory, `${directory}.restored`)
  renameSync(lostDiskOf(story, node), directory)
  await cluster.startNode(node)
  narrator.tell(node, 'its old disk turns up, and is started in place of the restored one')
  await operators.waitForStatus([node], 'it learns of the recovery', ({ pendingRecovery }) => {
    return JSON.stringify(pendingRecovery ?? '').includes(fingerprint)
  })
  narrator.tell(node, 'learns of the recovery, stops voting and alerts its operator')
  await users.say('ann', 'cat', 'An old disk changes nothing.')
  await operators.recoverInTurn([node], ['install', file, '--recovery', fingerprint])
  await operators.waitForStatus([node], 'it catches up', ({ epoch, names, votingState }) => {
    return epoch === 2 && names === users.names.length && votingState === 'no-key'
  })
  narrator.tell(node, 'recover install: it has all names, and no voting key')
}

async function suspendAndReinstate(story: Story): Promise<void> {
  const { narrator, operators, users } = story
  const voters = members.filter((node) => node !== unlucky[0])
  const [ann, ben] = [users.of('ann'), users.of('ben')]
  const waitUntilSuspended = (isWanted: boolean) =>
    pollUntil(`ann and ben know that he is ${isWanted ? 'suspended' : 'reinstated'}`, async () => {
      const results = await Promise.all([ann.lookup('ben'), ben.lookup('ben')])
      return results.every((found) => 'suspension' in found === isWanted)
    })

  await operators.decide(voters, 'suspend', 'ben', '--reason', 'spam')
  narrator.tell('operators', 'propose suspend ben --reason spam, approve ID')
  await waitUntilSuspended(true)
  const refusal = await ben.send('ann', 'Buy my socks!').then(
    () => undefined,
    (error: unknown) => error,
  )
  if (!(refusal instanceof Error && 'code' in refusal && refusal.code === 'suspended')) {
    throw new Error('Ben can still write.', { cause: refusal })
  }
  narrator.tell('ben', `tries to write: "${refusal.message}"`)
  await users.say('cat', 'ann', 'It is quiet without ben.')
  await users.checkOwners('ann')

  await operators.decide(voters, 'lift', 'ben')
  narrator.tell('operators', 'propose lift ben, approve ID')
  await waitUntilSuspended(false)
  await users.say('ben', 'ann', 'I am back, and sorry.')
  await users.say('ann', 'ben', 'Welcome back.')
}
