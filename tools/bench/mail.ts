/** Benchmarks messages between two users of the same node, through the local mixnet without mix delay. */
import { createHash, randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import type { MessengerEvent } from '../../client/messaging/events.js'
import { createMail } from '../../client/messaging/mail/create-mail.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import type { DeliveryState } from '../../client/messaging/store/rows/history-rows.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { startLocalNode } from '../cluster/local-node.js'
import {
  type ConnectedUser,
  ensureNameRegistered,
  openConnectedUser,
  openPersonMessenger,
} from '../people/person.js'
import { createResultRow, quantile, type Row, runAndTimeConcurrentJobs } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'
import { createTemporaryFolder } from './temporary-folder.js'

const messageCount = 60
const envelopeBytes = 1_400
const receiptDelayMs = 0

export async function benchMail(): Promise<Row[]> {
  const closers: (() => Promise<void> | void)[] = []
  try {
    const folder = createTemporaryFolder()
    closers.push(() => folder.remove())
    const mixnet = await startMixnetProcess('--mean-delay-ms', '0')
    closers.push(() => mixnet.stop())
    const { apiUrl, gateways } = mixnet
    const node = await startLocalNode({
      dataDirectory: join(folder.path, 'node'),
      apiUrl,
      admissionBits: 0,
      logFile: join(folder.path, 'node.log'),
    })
    closers.push(() => node.child.stop())
    const homeNodes = [hexToBytes(String(node.child.ready.nodeKey))]
    const surroundings = {
      apiUrl,
      invite: node.invite,
      meanDelayMs: 0,
      gateways: gateways.map(({ identity }) => identity),
    }
    const registerPerson = async (name: string, gateway: number, isCareless = false) => {
      const person = await openConnectedUser({
        surroundings,
        name,
        gateway,
        isCareless,
        folder: join(folder.path, name),
      })
      closers.push(() => person.close())
      await ensureNameRegistered(person, homeNodes)
      return person
    }
    const ann = await registerPerson('ann', 0)
    await ann.client.register('quiet', { homeNodes })
    const sends = await measureSendTimes(ann, 'quiet')
    const bob = await registerPerson('bob', 1)
    const conversation = await timeStorageAndDelivery(ann, bob, closers)
    const carla = await registerPerson('carla', 0, true)
    const dan = await registerPerson('dan', 1, true)
    const beside = await timeStorageAndDelivery(carla, dan, closers)
    const comparedWith = (ms: number, atMost: number) => ({
      beside: { what: 'ms where nodes see who writes to whom', value: ms },
      target: { of: 'ratio', atMost } as const,
    })
    return [
      createResultRow('Send of one envelope until stored, p50', quantile(sends, 0.5), 'ms', {
        target: { of: 'value', atMost: 100 },
      }),
      createResultRow('  the same, p90', quantile(sends, 0.9), 'ms'),
      createResultRow('First text to somebody, until stored', conversation.firstMs, 'ms', {
        beside: { what: 'ms where nodes see who writes to whom', value: beside.firstMs },
        target: { of: 'value', atMost: beside.firstMs + 2_000 },
      }),
      createResultRow(
        'Text written until stored, p50',
        quantile(conversation.stored, 0.5),
        'ms',
        comparedWith(quantile(beside.stored, 0.5), 1.5),
      ),
      createResultRow('  the same, p90', quantile(conversation.stored, 0.9), 'ms'),
      createResultRow(
        'Text written until its receipt is here, p50',
        quantile(conversation.delivered, 0.5),
        'ms',
        comparedWith(quantile(beside.delivered, 0.5), 1.5),
      ),
      createResultRow('  the same, p90', quantile(conversation.delivered, 0.9), 'ms'),
    ]
  } finally {
    for (const close of closers.reverse()) await close()
  }
}

/** Times the send request alone, in ms. The envelopes are random bytes that no recipient reads. */
async function measureSendTimes({ client }: ConnectedUser, recipient: string): Promise<number[]> {
  const context = contextOf(client)
  const mail = createMail(context)
  const post = async () => {
    const posted = await mail.post(
      {
        recipient,
        messageId: randomBytes(16),
        envelope: randomBytes(envelopeBytes),
        receiptHash: createHash('sha256').update(randomBytes(32)).digest(),
      },
      deadlineIn(context.clock, 60_000),
    )
    if (posted.outcome !== 'stored') throw new Error('not stored')
  }
  await runAndTimeConcurrentJobs(10, 1, post)
  return (await runAndTimeConcurrentJobs(messageCount, 1, post)).latenciesMs
}

type Closers = (() => Promise<void> | void)[]

async function openBenchMessenger(
  person: ConnectedUser,
  closers: Closers,
  onEvent?: (event: MessengerEvent) => void,
): Promise<Messenger> {
  const messenger = await openPersonMessenger(person, {
    timings: { receiptDelayMs },
    ...(onEvent && { onEvent }),
  })
  closers.push(() => messenger.close())
  return messenger
}

/**
 * Times messages until they are stored and until they are delivered. Each is sent after the previous one was delivered.
 */
async function timeStorageAndDelivery(one: ConnectedUser, other: ConnectedUser, closers: Closers) {
  const states = recordDeliveryStateTimes()
  const sender = await openBenchMessenger(one, closers, states.take)
  const reader = await openBenchMessenger(other, closers)
  await reader.fetch()
  const stored: number[] = []
  const delivered: number[] = []
  const sendAndTime = async (text: string, isCounted: boolean) => {
    const startedMs = performance.now()
    const { key } = await sender.send(other.name, text)
    const isStored = states.reached(key, ['stored', 'delivered'])
    const isDelivered = states.reached(key, ['delivered'])
    const storedMs = (await isStored) - startedMs
    const deliveredMs = (await isDelivered) - startedMs
    await reader.acceptRequest(`@${one.name}`)
    if (!isCounted) return storedMs
    stored.push(storedMs)
    delivered.push(deliveredMs)
    return storedMs
  }
  const firstMs = await sendAndTime('first', false)
  for (let i = 0; i < 10; i++) await sendAndTime(`warm ${i}`, false)
  for (let i = 0; i < messageCount; i++) await sendAndTime(`text ${i}`, true)
  return { firstMs, stored, delivered }
}

/** Records when each message reaches each delivery state, by `performance.now`. */
function recordDeliveryStateTimes() {
  const seen = new Map<string, Map<DeliveryState, number>>()
  let wake: (() => void)[] = []
  return {
    take(event: MessengerEvent): void {
      if (event.kind !== 'message' && event.kind !== 'state-change') return
      const { key, state } = event.message
      if (state === undefined) return
      const times = seen.get(key) ?? new Map<DeliveryState, number>()
      seen.set(key, times)
      if (!times.has(state)) times.set(state, performance.now())
      for (const one of wake.splice(0)) one()
    },
    async reached(key: string, states: readonly DeliveryState[]): Promise<number> {
      for (;;) {
        const times = states.flatMap((state) => seen.get(key)?.get(state) ?? [])
        if (times.length > 0) return Math.min(...times)
        await new Promise<void>((resolve) => {
          wake = [...wake, resolve]
        })
      }
    },
  }
}
