/**
 * The child process that runs a node and the users whom the gateway observes. It is a separate process so that its work
 * does not distort the gateway's timestamps.
 */
import { join } from 'node:path'
import process from 'node:process'
import { setTimeout as pause } from 'node:timers/promises'
import { base58 } from '@scure/base'
import { contextOf } from '../../client/core/connect.js'
import { TrafficControl, type TrafficMode } from '../../client/mixnet/traffic-modes.js'
import { openNode } from '../../node/library.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { ensureNameRegistered, openConnectedUser, openPersonMessenger } from '../people/person.js'
import { createSeededRandom } from '../year/seeded-random.js'

export interface GatewayUsersOptions {
  readonly apiUrl: string
  readonly gateways: readonly string[]
  readonly directory: string
  readonly modes: readonly TrafficMode[]
  readonly minutes: number
  readonly seed: number
}

/** One minute of one user, and whether the user sent messages in it. */
export interface UserMinute {
  readonly mode: TrafficMode
  /** The client's identity key in hexadecimal, as in `GatewayEvent`. */
  readonly client: string
  readonly fromMs: number
  readonly toMs: number
  readonly hasMessages: boolean
}

const minuteMs = 60_000
const messagesPerMinute = 5
/** No message is sent this close to the end of a minute, so that its packets do not fall into the next one. */
const marginMs = 10_000
/** Nym's mean delay at each mix. */
const meanDelayMs = 15

const { apiUrl, gateways, directory, modes, minutes, seed } = JSON.parse(
  process.argv[2] ?? '',
) as GatewayUsersOptions
process.once('disconnect', () => process.exit(1))
const random = createSeededRandom(seed)
const node = await openNode({
  data: join(directory, 'node'),
  mixnet: { kind: 'nym', apiUrl },
  founding: { admissionBits: 1 },
})

async function openUser(name: string, mode: TrafficMode) {
  const trafficControl = new TrafficControl(mode)
  const surroundings = { apiUrl, gateways, invite: node.invite, meanDelayMs }
  const person = await openConnectedUser({
    surroundings,
    name,
    folder: join(directory, name),
    gateway: 0,
    trafficControl,
  })
  await ensureNameRegistered(
    person,
    contextOf(person.client).federation.newest.members.map(({ nodeKey }) => nodeKey),
  )
  const messenger = await openPersonMessenger(person, {})
  setInterval(() => trafficControl.noteActivity(), marginMs)
  const client = bytesToHex(base58.decode(person.client.address.split('.')[0] ?? ''))
  return { mode, client, messenger, close: () => messenger.close().then(person.close) }
}

const reader = await openUser('reader', 'save-data')
const writers = []
for (const [i, mode] of [...modes, ...modes].entries()) {
  const writer = await openUser(`writer${i}`, mode)
  await writer.messenger.send('reader', 'Hello')
  writers.push(writer)
}
await pause(2 * marginMs)
const userMinutes: UserMinute[] = []
for (let minute = 0; minute < minutes; minute++) {
  const fromMs = Date.now()
  // Each traffic mode has two users, and in each minute exactly one of them sends messages.
  const isFirstWriting = random.oneIn(2)
  const sends = writers.flatMap(({ mode, client, messenger }, i) => {
    const hasMessages = i < modes.length === isFirstWriting
    userMinutes.push({ mode, client, fromMs, toMs: fromMs + minuteMs, hasMessages })
    return Array.from({ length: hasMessages ? messagesPerMinute : 0 }, async () => {
      await pause(random.below(minuteMs - marginMs))
      await messenger.send('reader', 'Shall we meet at the station at five?')
    })
  })
  await Promise.all([...sends, pause(minuteMs)])
}
await Promise.all([reader, ...writers].map((user) => user.close()))
await node.close()
process.send?.(userMinutes)
