/**
 * Exposes a node and two users to everything that the real network does in a day: midnight, new mix keys, a gateway
 * that restarts, moves and forgets its clients, and a nym-api outage that outlasts a client's topology. The users
 * message and look up each other throughout, and no message may be lost or duplicated.
 */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t, { type Test } from 'tap'
import type { Message } from '../../client/messaging/events.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { createLoggers } from '../../node/loggers.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { defaultSettings } from '../../node/settings.js'
import { startNode } from '../../node/start-node.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import {
  type ConnectedUser,
  ensureNameRegistered,
  openConnectedUser,
  openPersonMessenger,
  type PersonEnvironment,
} from '../../tools/people/person.js'
import { temporaryFolder } from '../client/local-federation.js'
import { until } from '../support/until.js'

/** Epochs of seconds instead of an hour, with which the clients refresh the topology every half second. */
const epochs = { epochSeconds: 6, rotationEpochs: 10_000 }
/** The time after which a client discards its topology: ten failed nym-api requests, or 55 minutes with real epochs. */
const topologyEndsMs = 8_000
const writingMs = 1_000

interface Talker {
  readonly person: ConnectedUser
  readonly messenger: Messenger
  /** The received messages, in order. */
  readonly heard: Message[]
}

async function startNodeAt(t: Test, folder: string, apiUrl: string, gateway: string) {
  const dataDirectory = join(folder, 'node')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 4, quarantineMs: 0 })
  const node = await startNode({
    dataDirectory,
    settings: defaultSettings,
    loggers: createLoggers('silent', process.stderr),
    clock: Date.now,
    openCarrier: (events, identityStore) =>
      openNymWasmTransport(
        {
          apiUrl,
          identityStore,
          preferredGateway: gateway,
          coverTraffic: false,
          averageHopDelayMs: 0,
        },
        events,
      ),
  })
  t.teardown(() => node.close())
  return node
}

async function openTalker(
  t: Test,
  surroundings: PersonEnvironment,
  {
    name,
    folder,
    gateway,
    homes,
  }: {
    name: string
    folder: string
    gateway: number
    homes: readonly Uint8Array[]
  },
): Promise<Talker> {
  const person = await openConnectedUser({ surroundings, name, folder, gateway })
  t.teardown(() => person.close())
  await ensureNameRegistered(person, homes)
  const heard: Message[] = []
  const messenger = await openPersonMessenger(person, {
    onEvent: (event) => {
      const isText = event.kind === 'message' && event.message.kind === 'text'
      if (isText && event.message.direction === 'in') heard.push(event.message)
    },
  })
  t.teardown(() => messenger.close())
  // A first message to this user is possible only once its home nodes have key packages.
  while (!messenger.homes.every(({ isSupplied }) => isSupplied)) await pause(20)
  return { person, messenger, heard }
}

/**
 * Makes both users send messages and look each other up until `end` is called, which returns how many messages each has
 * sent.
 */
function keepTalking(t: Test, [ann, bob]: readonly [Talker, Talker]) {
  let isOver = false
  const lookups: Promise<void>[] = []
  const look = async (at: Talker, name: string) => {
    const found = await at.person.client.lookup(name, { timeoutMs: 240_000 })
    if (found.status !== 'held') t.fail(`'${name}' was not found`)
  }
  const talking = (async () => {
    let texts = 0
    for (; !isOver; texts++) {
      await ann.messenger.send('bob', `from ann ${texts}`)
      await bob.messenger.send('ann', `from bob ${texts}`)
      lookups.push(look(ann, 'bob'), look(bob, 'ann'))
      await pause(writingMs)
    }
    await Promise.all(lookups)
    return texts
  })()
  return {
    end() {
      isOver = true
      return talking
    },
  }
}

t.test('no message is lost or duplicated during a day of network events', async (t) => {
  const folder = temporaryFolder('rookery-day-')
  const network = await startLocalnet({ gateways: 3, meanDelayMs: 0, ...epochs })
  const { apiUrl, faults } = network
  const gateways = network.gateways.map(({ identity }) => identity)
  const node = await startNodeAt(t, folder.path, apiUrl, gateways[0] ?? '')
  const surroundings = { apiUrl, gateways, invite: node.invite, meanDelayMs: 0 }
  const home = (name: string, gateway: number) =>
    openTalker(t, surroundings, {
      name,
      folder: join(folder.path, name),
      gateway,
      homes: [node.nodeKey],
    })
  const talkers = [await home('ann', 1), await home('bob', 2)] as const
  const [ann, bob] = talkers
  t.teardown(async () => {
    await network.close()
    folder.remove()
  })

  const hours: readonly (readonly [what: string, happen: () => Promise<void> | void])[] = [
    ['midnight', () => gateways.forEach((_, gateway) => void faults.endBandwidth(gateway))],
    ['new mix keys', () => faults.rotateKeys()],
    [
      'a gateway that restarts',
      async () => {
        await network.stopGateway(0)
        await pause(2_000)
        await network.startGateway(0)
      },
    ],
    ['a gateway that moves', async () => void (await faults.moveGateway(0))],
    ['a gateway that lost its clients', () => faults.forgetClients(0)],
    [
      'no nym-api for an hour',
      async () => {
        await faults.stopApi()
        await pause(topologyEndsMs)
        await faults.startApi()
      },
    ],
  ]
  const talk = keepTalking(t, talkers)
  for (const [what, happen] of hours) {
    const before = ann.heard.length
    await happen()
    // The next event begins only when messages have got through after this one.
    await t.resolves(
      until(() => ann.heard.length >= before + 2),
      `${what}: texts go on`,
    )
  }
  const texts = await talk.end()
  for (const [from, { heard, messenger }] of [
    ['bob', ann],
    ['ann', bob],
  ] as const) {
    // Messages that were pushed to a dropped connection are still in the mailbox, which is polled only every two
    // minutes. A fetch is one short attempt, which can time out on a busy machine.
    await until(async () => {
      if (heard.length >= texts) return true
      await messenger.fetch().catch((error) => {
        if (error.code !== 'timeout') throw error
      })
      return false
    }, `all texts of ${from} have arrived`)
    const expected = Array.from({ length: texts }, (_, i) => `from ${from} ${i}`)
    const came = heard.map(({ text }) => text)
    t.strictSame([...came].sort(), expected.sort(), `each of ${from}'s texts came once`)
  }
})
