import { setTimeout as pause } from 'node:timers/promises'
import type { Worker } from 'node:worker_threads'
import t from 'tap'
import {
  type NymWasmTransportOptions,
  openNymWasmTransport,
} from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'
import { expectTransportError } from './conformance.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { startTestNetwork, type TestNetwork } from './test-network.js'

/**
 * A client at one gateway that sends requests to a server at another until it is stopped. A connection that drops loses
 * the data that the gateway had written to it, so each request is repeated until its response arrives.
 */
interface Conversation {
  readonly asker: ServerTransport
  readonly askerInbox: Inbox
  readonly answerer: ServerTransport
  readonly answererInbox: Inbox
  /**
   * Sends requests continuously until `stop`, which resolves with the number of requests that the transport accepted.
   */
  askSteadily(): { stop(): Promise<number> }
  /** Resolves when every request and every response has arrived. */
  complete(questions: number): Promise<void>
  close(): Promise<void>
}

/** A generous limit: it only determines how long a test takes to fail if the transport loses everything. */
const roundsMax = 20
const repeatMs = 3_000

function opener(network: TestNetwork) {
  return (events: TransportEvents, more: Partial<NymWasmTransportOptions> = {}) =>
    openNymWasmTransport(
      { apiUrl: network.apiUrl, coverTraffic: false, averageHopDelayMs: 0, ...more },
      events,
    )
}

async function converse(network: TestNetwork): Promise<Conversation> {
  const open = opener(network)
  const [askersGateway, answerersGateway] = network.gateways
  if (askersGateway === undefined || answerersGateway === undefined) throw new Error('two gateways')
  const answererInbox = new Inbox(({ bytes, senderTag }) => {
    if (senderTag !== undefined) void answerer.reply(senderTag, utf8(`re ${text(bytes)}`))
  })
  const answerer: ServerTransport = await open(answererInbox, {
    preferredGateway: answerersGateway.identity,
  })
  const askerInbox = new Inbox()
  const asker = await open(askerInbox, { preferredGateway: askersGateway.identity })
  t.ok(asker.address.endsWith(askersGateway.identity), 'the preferred gateway is used')
  return {
    asker,
    askerInbox,
    answerer,
    answererInbox,
    askSteadily() {
      let going = true
      const asked = (async () => {
        let count = 0
        for (; going; count++) {
          await asker.send(answerer.address, utf8(`question ${count}`), 5)
          await pause(15)
        }
        return count
      })()
      return {
        stop() {
          going = false
          return asked
        },
      }
    },
    async complete(questions) {
      const isAnswered = (count: number) => {
        const answer = utf8(`re question ${count}`)
        return askerInbox.frames.some(({ bytes }) => sameBytes(bytes, answer))
      }
      const open = new Set(Array.from({ length: questions }, (_, count) => count))
      for (let round = 0; open.size > 0 && round < roundsMax; round++) {
        if (round > 0) await pause(repeatMs)
        for (const count of open) {
          if (isAnswered(count)) open.delete(count)
          else if (round > 0) await asker.send(answerer.address, utf8(`question ${count}`), 5)
        }
      }
      t.equal(open.size, 0, 'questions without an answer')
    },
    async close() {
      await Promise.all([asker.close(), answerer.close()])
    },
  }
}

function text(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes)
}

async function restartGateway(network: TestNetwork, index: number, downMs: number): Promise<void> {
  await network.stopGateway(index)
  await pause(downMs)
  await network.startGateway(index)
}

t.test('six dropped connections at either gateway lose no message under traffic', async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  const conversation = await converse(network)
  const asking = conversation.askSteadily()
  for (let drop = 0; drop < 6; drop++) {
    const index = drop % 2
    const inbox = index === 0 ? conversation.askerInbox : conversation.answererInbox
    const told = inbox.states.length
    await restartGateway(network, index, 50)
    await inbox.state('reconnecting', told)
    await inbox.state('connected', told)
    await pause(150)
  }
  const questions = await asking.stop()
  await t.resolves(
    conversation.complete(questions),
    `${questions} questions and their answers arrived`,
  )
  t.equal(conversation.asker.state, 'connected')
  await conversation.close()
  await network.close()
})

t.test('a gateway outage of three seconds loses no message under traffic', async (t) => {
  const network = await startTestNetwork({ gateways: 2 })
  const conversation = await converse(network)
  for (const index of [0, 1]) {
    const asking = conversation.askSteadily()
    await pause(200)
    await restartGateway(network, index, 3_000)
    await pause(200)
    const questions = await asking.stop()
    await t.resolves(
      conversation.complete(questions),
      `${questions} questions and their answers arrived`,
    )
  }
  await conversation.close()
  await network.close()
})

t.test('sends fail with an error after waitMsMax offline, and later sends succeed', async (t) => {
  const network = await startTestNetwork({ gateways: 1 })
  const inbox = new Inbox()
  const carrier = await opener(network)(inbox, { waitMsMax: 400 })
  await network.stopGateway(0)
  await inbox.state('reconnecting')
  const started = performance.now()
  const error = await expectTransportError(
    carrier.send(carrier.address, utf8('too late'), 0),
    'disconnected',
  )
  t.match(error.message, /400 ms/)
  t.ok(performance.now() - started >= 399, 'it did wait')
  const waiting = carrier.send(carrier.address, utf8('also too late'), 0)
  await expectTransportError(waiting, 'disconnected')
  await network.startGateway(0)
  await inbox.state('connected', inbox.states.indexOf('reconnecting'))
  await carrier.send(carrier.address, utf8('in time'), 0)
  await inbox.frame(({ bytes }) => sameBytes(bytes, utf8('in time')), 'the later message')
  t.equal(inbox.frames.length, 1, 'what failed was not sent after all')
  await carrier.close()
  await network.close()
})

t.test('closing while the gateway is down completes, and rejects waiting sends', async () => {
  const network = await startTestNetwork({ gateways: 1 })
  const inbox = new Inbox()
  const carrier = await opener(network)(inbox)
  await network.stopGateway(0)
  await inbox.state('reconnecting')
  const waiting = expectTransportError(carrier.send(carrier.address, utf8('x'), 0), 'closed')
  await carrier.close()
  await waiting
  await network.close()
})

t.test(
  'a worker that dies or traps is replaced, with the same address and no exception',
  async (t) => {
    const network = await startTestNetwork({ gateways: 1 })
    const workers: Worker[] = []
    const onWorker = (worker: Worker) => workers.push(worker)
    process.on('worker', onWorker)
    const inbox = new Inbox()
    const carrier = await opener(network)(inbox)
    const { address } = carrier
    const deaths = [
      (worker: Worker) => void worker.terminate(),
      // A sender tag that is not a string makes the WASM instance trap.
      (worker: Worker) =>
        worker.postMessage({
          kind: 'job',
          lane: 0,
          id: -1,
          job: { kind: 'reply', senderTag: 5, bytes: utf8('x') },
        }),
    ]
    for (const [index, die] of deaths.entries()) {
      const worker = workers.at(-1)
      if (worker === undefined) throw new Error('no worker was started')
      const told = inbox.states.length
      const gone = new Promise((resolve) => worker.once('exit', resolve))
      die(worker)
      await gone
      const text = utf8(`after death ${index}`)
      await carrier.send(address, text, 0)
      await inbox.frame(({ bytes }) => sameBytes(bytes, text), 'a message to itself')
      t.strictSame(inbox.states.slice(told), ['reconnecting', 'connected'])
      t.equal(carrier.address, address)
    }
    t.equal(workers.length, 3)
    process.off('worker', onWorker)
    await carrier.close()
    await network.close()
  },
)

t.test(
  'closing while a replacement client starts, or just when it is ready, ends its threads',
  async (t) => {
    const network = await startTestNetwork({ gateways: 1 })
    for (const moment of ['created', 'ready'] as const) {
      const workers: Worker[] = []
      const inbox = new Inbox()
      const closed = new Promise<void>((resolve) => {
        process.on('worker', onWorker)
        function onWorker(worker: Worker): void {
          workers.push(worker)
          if (workers.length === 1) return
          process.off('worker', onWorker)
          if (moment === 'created') resolve(carrier.close())
          // Prepended, so that the test sees the message before the transport does.
          else worker.prependListener('message', () => resolve(carrier.close()))
        }
      })
      const carrier = await opener(network)(inbox)
      void workers[0]?.terminate()
      await closed
      t.equal(workers.length, 2, moment)
      t.strictSame(
        workers.map(({ threadId }) => threadId),
        [-1, -1],
        'both threads have ended',
      )
      t.strictSame(inbox.states.slice(-2), ['reconnecting', 'closed'])
    }
    await network.close()
  },
)

t.test(
  'replies that were waiting when the client crashed are rejected, not silently dropped',
  async () => {
    const network = await startTestNetwork({ gateways: 1 })
    const open = opener(network)
    const workers: Worker[] = []
    const onWorker = (worker: Worker) => workers.push(worker)
    process.on('worker', onWorker)
    const inbox = new Inbox()
    const answerer = await open(inbox)
    process.off('worker', onWorker)
    const asker = await open(new Inbox())
    await asker.send(answerer.address, utf8('hello'), 5)
    const { senderTag } = await inbox.frame(() => true, 'a question')
    if (senderTag === undefined) throw new Error('it came without a tag')
    await network.stopGateway(0)
    await inbox.state('reconnecting')
    const waiting = expectTransportError(answerer.reply(senderTag, utf8('too late')), 'unknown-tag')
    const message = answerer.send(asker.address, utf8('waits on'), 0)
    void workers[0]?.terminate()
    await waiting
    await network.startGateway(0)
    await message
    await Promise.all([asker.close(), answerer.close()])
    await network.close()
  },
)

t.test('a client that keeps crashing ends in the state failed', async (t) => {
  const network = await startTestNetwork({ gateways: 1 })
  const inbox = new Inbox()
  const bystander = await opener(network)(inbox)
  const onWorker = (worker: Worker) =>
    worker.on('message', ({ kind }: { kind: string }) => {
      if (kind === 'ready') void worker.terminate()
    })
  process.on('worker', onWorker)
  const brokenInbox = new Inbox()
  const broken = await opener(network)(brokenInbox)
  await brokenInbox.state('failed')
  const error = await expectTransportError(broken.send(broken.address, utf8('x'), 0), 'failed')
  t.match(error.message, /crashed 5 times within a minute/)
  process.off('worker', onWorker)
  await broken.close()
  t.equal(broken.state, 'closed')
  t.equal(bystander.state, 'connected', 'other carriers in the process do not notice')
  await bystander.close()
  await network.close()
})
