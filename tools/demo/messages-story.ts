/**
 * The messaging demo, end to end: an offline recipient, a home node that is killed, a group of three, and a second
 * device. Every step checks its result, and throws if it is wrong.
 */
import { join } from 'node:path'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { ensureNameRegistered, type PersonEnvironment } from '../people/person.js'
import { DemoUser } from './actor.js'
import type { StoryOptions } from './run-story.js'

export interface MessagesFigures {
  readonly storedMs: number
  readonly deliveredMs: number
  readonly secondHomeMs: number
  readonly relayedMs: number
  readonly groupMs: number
  readonly deviceMs: number
  /** The number of messages in all conversations at the end, each checked to occur only once. */
  readonly textsOnce: number
  readonly warnings: readonly string[]
}

export const storyMembers = 4

/** Each user's home nodes by node number, in order of preference. Bob has two, and his first is Carol's only one. */
const homeNodeNumbers = { ann: [1], bob: [3, 4], carol: [3] } as const
type Role = keyof typeof homeNodeNumbers

interface StoryUsers extends Readonly<Record<Role, DemoUser>> {
  /** Bob's second device, which joins in the last step. */
  phone?: DemoUser
}

export async function runMessagesStory(options: StoryOptions): Promise<MessagesFigures> {
  const { cluster, narrator } = options
  await cluster.startAll()
  narrator.tell('nodes', `${cluster.running.length}, one federation; each name has its mailboxes`)
  const cast = await openStoryUsers(options)
  const all = () => [cast.ann, cast.bob, cast.carol, ...(cast.phone ? [cast.phone] : [])]
  try {
    const offline = await showOfflineDelivery(options, cast)
    const outage = await showNodeOutage(options, cast)
    const groupMs = await showGroupChat(options, cast)
    const deviceMs = await showSecondDevice(options, cast)
    const textsOnce = await assertNoDuplicates(all())
    narrator.tell('in the end', `${textsOnce} texts in the histories, each exactly once`)
    const warnings = all().flatMap((one) => one.warnings)
    return { ...offline, ...outage, groupMs, deviceMs, textsOnce, warnings }
  } finally {
    await Promise.all(all().map((one) => one.close()))
  }
}

function environmentOf({ cluster, meanDelayMs }: StoryOptions): PersonEnvironment {
  const { invite, mixnet, apiUrls } = cluster
  if (invite === undefined) throw new Error('No node has started.')
  return { apiUrl: apiUrls, gateways: mixnet.gateways, invite, meanDelayMs }
}

async function openStoryUsers(options: StoryOptions): Promise<StoryUsers> {
  const { cluster, narrator, directory, interrupted } = options
  const surroundings = environmentOf(options)
  const open = async (name: Role, gateway: number) => {
    const actor = await DemoUser.open({
      surroundings,
      name,
      gateway,
      signal: interrupted,
      folder: join(directory, 'homes', name),
    })
    const homes = homeNodeNumbers[name].map(
      (number) => cluster.node(`${number}`).ready?.nodeKey ?? '',
    )
    await ensureNameRegistered(actor.person, homes.map(hexToBytes))
    await actor.comeOnline()
    return actor
  }
  const [ann, bob, carol] = await Promise.all([open('ann', 0), open('bob', 1), open('carol', 0)])
  for (const one of Object.keys(homeNodeNumbers) as Role[]) {
    const nodes = homeNodeNumbers[one].map((number) => `node-${number}`).join(', then ')
    narrator.tell(one, `registered; mailbox at ${nodes}; key packages are there`)
  }
  return { ann, bob, carol }
}

const msSince = (since: number): number => Math.round(performance.now() - since)

async function showOfflineDelivery({ narrator }: StoryOptions, { ann, bob }: StoryUsers) {
  await bob.goOffline()
  narrator.tell('bob', 'goes offline')
  const sentMs = performance.now()
  const first = await ann.messenger.send('bob', 'Are you there?')
  narrator.tell('ann', `"${first.text}" to bob, whom she has never met: ${first.state}`)
  await ann.untilState(first, ['stored'])
  const storedMs = msSince(sentMs)
  narrator.tell('', `stored after ${storedMs} ms: it waits encrypted in his mailbox`)
  const secondSentMs = performance.now()
  const second = await ann.messenger.send('bob', 'Write when you are.')
  await ann.untilState(second, ['stored'])
  narrator.tell('', `"${second.text}": stored after ${msSince(secondSentMs)} ms`)
  const backMs = performance.now()
  await bob.comeOnline()
  await bob.waitForMessageAndAccept('@ann', first.text)
  await bob.waitForMessageAndAccept('@ann', second.text)
  narrator.tell('bob', `comes back and receives both after ${msSince(backMs)} ms`)
  await ann.untilState(first, ['delivered'])
  await ann.untilState(second, ['delivered'])
  const deliveredMs = msSince(backMs)
  narrator.tell(
    'ann',
    `delivered: his encrypted receipts arrived ${deliveredMs} ms after he came back`,
  )
  const answer = await bob.messenger.send('ann', 'Here I am.')
  await ann.waitForMessageAndAccept('@bob', answer.text)
  await bob.untilState(answer, ['delivered'])
  narrator.tell('bob', `"${answer.text}": delivered`)
  return { storedMs, deliveredMs }
}

async function showNodeOutage(
  { cluster, narrator }: StoryOptions,
  { ann, bob, carol }: StoryUsers,
) {
  const hello = await ann.messenger.send('carol', 'Hello Carol, I am Ann.')
  await carol.waitForMessageAndAccept('@ann', hello.text)
  await ann.untilState(hello, ['delivered'])
  narrator.tell('ann', `"${hello.text}" to carol: delivered`)
  const node = cluster.node('3')
  await node.kill()
  narrator.tell(node.name, 'is killed (SIGKILL): the first home of bob, the only one of carol')
  const writtenMs = performance.now()
  const toBob = await ann.messenger.send('bob', 'Is your node down?')
  const toCarol = await ann.messenger.send('carol', 'And yours?')
  await bob.waitForMessageAndAccept('@ann', toBob.text)
  await ann.untilState(toBob, ['delivered'])
  const secondHomeMs = msSince(writtenMs)
  narrator.tell('ann', `"${toBob.text}" to bob: delivered by node-4 after ${secondHomeMs} ms`)
  await ann.untilState(toCarol, ['queued'])
  narrator.tell('', `"${toCarol.text}" to carol: queued at another node, which will forward it`)
  const backMs = performance.now()
  await cluster.startNode(node.name)
  narrator.tell(node.name, 'is restarted')
  await carol.messenger.fetch()
  await carol.waitForMessageAndAccept('@ann', toCarol.text)
  await ann.untilState(toCarol, ['delivered'])
  const relayedMs = msSince(backMs)
  narrator.tell('carol', 'checks her mailbox and receives it; ann sees: delivered')
  return { secondHomeMs, relayedMs }
}

async function showGroupChat(
  { narrator }: StoryOptions,
  { ann, bob, carol }: StoryUsers,
): Promise<number> {
  const startedMs = performance.now()
  const key = await ann.messenger.createGroup('picnic', ['bob', 'carol'])
  await Promise.all([bob.waitForGroupAndAccept('picnic'), carol.waitForGroupAndAccept('picnic')])
  const groupMs = msSince(startedMs)
  narrator.tell(
    'ann',
    `creates the group 'picnic' with bob and carol: everybody is in it after ${groupMs} ms`,
  )
  for (const [sender, text] of [
    [ann, 'Sunday at noon?'],
    [bob, 'I bring bread.'],
    [carol, 'I cannot, have fun!'],
  ] as const) {
    const sent = await sender.messenger.sendGroup(key, text)
    const others = [ann, bob, carol].filter((one) => one !== sender)
    await Promise.all(others.map((one) => one.waitForMessageAndAccept(key, text)))
    await sender.untilState(sent, ['delivered'])
    narrator.tell(sender.name, `"${text}": delivered to both`)
  }
  await carol.messenger.leave(key)
  await Promise.all(
    [ann, bob].map((one) =>
      one.until('carol is removed from the group', () => {
        const members = one.messenger.conversation(key)?.members ?? []
        return members.includes('carol') ? undefined : true
      }),
    ),
  )
  narrator.tell('carol', 'leaves; the others get new keys')
  const after = await bob.messenger.sendGroup(key, 'Ann, just us two then.')
  await ann.waitForMessageAndAccept(key, after.text)
  await bob.untilState(after, ['delivered'])
  const seen = await carol.countOccurrencesByText(key)
  if (seen.has(after.text)) throw new Error('Carol reads what was said after she left.')
  narrator.tell('bob', `"${after.text}": delivered to ann; carol cannot read it`)
  return groupMs
}

async function showSecondDevice(options: StoryOptions, cast: StoryUsers): Promise<number> {
  const { narrator, directory, interrupted } = options
  const { ann, bob } = cast
  const phone = await DemoUser.open({
    surroundings: environmentOf(options),
    name: 'bob',
    gateway: 0,
    signal: interrupted,
    folder: join(directory, 'homes', 'phone'),
  })
  cast.phone = phone
  const { publicKey } = await phone.person.home.keys.create({ name: 'bob', purpose: 'device' })
  const startedMs = performance.now()
  const known = await bob.person.home.memory.loadCertificate('bob')
  if (known === undefined) throw new Error('Bob holds no certificate.')
  const devices = [...keysAllowedToLogIn(known.registration), publicKey]
  await bob.person.client.update('bob', { devices })
  await phone.comeOnline()
  await bob.messenger.syncDevices()
  narrator.tell('bob', 'adds his phone: the members confirm the change')
  await phone.until('the phone joins the chat with ann', () => {
    const conversation = phone.messenger.conversation('@ann')
    return conversation?.standing === 'open' ? true : undefined
  })
  const deviceMs = msSince(startedMs)
  narrator.tell('phone', `is in his chats after ${deviceMs} ms`)
  const later = await ann.messenger.send('bob', 'Is this your phone?')
  await Promise.all([
    bob.waitForMessageAndAccept('@ann', later.text),
    phone.waitForMessageAndAccept('@ann', later.text),
  ])
  await ann.untilState(later, ['delivered'])
  const answer = await phone.messenger.send('ann', 'It is.')
  await ann.waitForMessageAndAccept('@bob', answer.text)
  await bob.waitForMessageAndAccept('@ann', answer.text)
  narrator.tell('ann', `"${later.text}" arrives on both of his devices`)
  narrator.tell('phone', `"${answer.text}": arrives at ann and on his other device`)
  const seen = await phone.countOccurrencesByText('@ann')
  if (seen.has('Are you there?')) throw new Error('The phone reads what was said before it came.')
  narrator.tell('', `earlier messages stay on the old device: the phone has ${seen.size} messages`)
  return deviceMs
}

/**
 * Checks that no message occurs twice in a conversation.
 * @returns the number of messages
 * @throws Error for a duplicate
 */
async function assertNoDuplicates(actors: readonly DemoUser[]): Promise<number> {
  let texts = 0
  for (const actor of actors) {
    for (const { key } of actor.messenger.conversations()) {
      for (const [text, count] of await actor.countOccurrencesByText(key)) {
        if (count !== 1) throw new Error(`${actor.name} has '${text}' ${count} times.`)
        texts++
      }
    }
  }
  return texts
}
