/** Tests that the HTTP statistics do not reveal who is online to an observer who reads or records them. */
import t from 'tap'
import { withCoarseStats } from '../../node/http/coarse-stats.js'
import { sampleFigures } from '../../node/http/figures.js'
import { createPrometheusExporter } from '../../node/http/metrics.js'
import {
  countsResponse,
  type HttpDataSource,
  mailboxesResponse,
  outboxResponse,
} from '../../node/http/responses.js'
import { startTestNode, testClock } from './support/node.js'

t.test('with few users, activity figures are rounded and delayed', async (t) => {
  const node = await startTestNode(t, { clock: testClock() })
  const seen = { sessions: 3, requests: 1_234, stored: 17, packets: 0, oldestMs: 1_234_567 }
  const status = () => {
    const now = node.status()
    const { sessions, requests, stored, oldestMs } = seen
    const outbox = { ...now.messages.outbox, queued: 3, oldestMs }
    return {
      ...now,
      sessions,
      requests: { ...now.requests, requests, answers: requests },
      messages: { ...now.messages, stored, waiting: stored, outbox },
    }
  }
  let elapsedMs = 0
  const health = () => ({ healthy: true, reasons: [] })
  const packets = () => ({ sent: seen.packets, received: 0 })
  const given = { status, health, packets } as unknown as HttpDataSource
  const facts = withCoarseStats(given, () => elapsedMs)
  const metrics = createPrometheusExporter(facts)
  const read = async () => {
    const text = await metrics.text()
    const figureOf = (name: string) =>
      Number(
        text
          .split('\n')
          .find((line) => line.startsWith(`${name} `))
          ?.split(' ')
          .at(-1),
      )
    const told = [
      figureOf('rookery_sessions'),
      figureOf('rookery_requests_total{end="answered"}'),
      figureOf('rookery_messages_total{end="stored"}'),
    ]
    const all = { status: facts.status() } as Parameters<typeof countsResponse>[0]
    const counts = countsResponse(all)
    const figures = sampleFigures(facts, 0)
    const same = [counts.sessions, counts.answers, mailboxesResponse(all).stored]
    t.strictSame(same, told, 'the API says the same as metrics')
    t.strictSame([figures.sessions, figures.requests], told.slice(0, 2), 'and so do the plots')
    return told
  }
  t.strictSame(await read(), [0, 1_200, 20])
  const { oldestAt } = outboxResponse({ status: facts.status() } as Parameters<
    typeof outboxResponse
  >[0])
  t.equal(oldestAt, '1970-01-01T00:20:00.000Z')
  Object.assign(seen, { sessions: 8, requests: 1_777, stored: 44, packets: 1_000 })
  elapsedMs = 599_999
  t.strictSame(await read(), [0, 1_200, 20], 'not at once')
  elapsedMs = 600_000
  t.strictSame(await read(), [10, 1_200, 20])
  elapsedMs = 900_000
  t.strictSame(await read(), [10, 1_500, 30], 'evenly, so that rates are means')
  elapsedMs = 1_200_000
  t.strictSame(await read(), [10, 1_800, 40])
  Object.assign(seen, { sessions: 100, requests: 1_801, stored: 44 })
  t.strictSame(await read(), [100, 1_801, 44], 'among many at once and exactly')
  t.strictSame(facts.packets().sent, 1_000)
  seen.sessions = 99
  t.strictSame(await read(), [10, 1_801, 44], 'no counter goes back')
})

t.test(
  'with few users, polling does not reveal the packet counts of a single second',
  async (t) => {
    const node = await startTestNode(t, { clock: testClock() })
    let [elapsedMs, sent] = [0, 20]
    const given = { status: () => node.status(), packets: () => ({ sent, received: sent }) }
    const facts = withCoarseStats(given as unknown as HttpDataSource, () => elapsedMs)
    facts.status()
    t.strictSame(facts.packets(), { sent: 20, received: 20 })
    elapsedMs = 1_000
    sent = 40
    t.strictSame(facts.packets(), { sent: 20, received: 20 })
  },
)

t.test('the totals of the SURB table are published, and rounded with few users', async (t) => {
  const base = (await startTestNode(t, { clock: testClock() })).status()
  const replyBlocks = {
    senders: 123,
    blocks: 1_234,
    bytes: 1_234_567,
    bytesMax: 2 ** 26,
    used: 321,
    expired: 7,
    evicted: 0,
  }
  const read = async (more: Partial<typeof base>): Promise<string[] | null> => {
    const source = {
      status: () => ({ ...base, ...more }),
      health: () => ({ healthy: true }),
      packets: () => ({ sent: 0, received: 0 }),
    } as unknown as HttpDataSource
    const text = await createPrometheusExporter(withCoarseStats(source, () => 0)).text()
    return text.match(/(?<=^rookery_(responder|reply_block)\S+ )\d+/gm)
  }
  t.equal(await read({}), null)
  t.equal((await read({ responder: { replyBlocks } }))?.join(), '1,1000,100,1000000,300,0,0')
  t.equal(
    (await read({ responder: { replyBlocks }, sessions: 1_000 }))?.join(),
    '1,1234,123,1234567,321,7,0',
  )
  t.equal((await read({ responder: { fallbackReason: 'lost probes' } }))?.join(), '0')
  const used = [321, 5, 20]
  const moving = withCoarseStats(
    {
      status: () => ({
        ...base,
        sessions: 1_000,
        responder: { replyBlocks: { ...replyBlocks, used: used.shift() } },
      }),
      packets: () => ({ sent: 0, received: 0 }),
    } as unknown as HttpDataSource,
    () => 0,
  )
  for (const total of [321, 326, 341])
    t.equal(moving.status().responder?.replyBlocks?.used, total, 'counts on after a move')
})
