/** Tests a node's small in-memory tables: reply routes, rate limits, challenges and the response cache. */
import { randomBytes } from 'node:crypto'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import t from 'tap'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createKeyedTokenBuckets, createTokenBucket } from '../../node/limits/token-buckets.js'
import { replyBlockExpiry } from '../../node/mixnet/reply-block-expiry.js'
import { ReplyRoutes } from '../../node/mixnet/reply-routes.js'
import { challengeBytes, createChallengeIssuer } from '../../node/requests/challenge.js'
import { ResponseCache } from '../../node/requests/response-cache.js'
import { createUsedChallenges } from '../../node/requests/used-challenges.js'
import { createDayTraffic } from '../../node/status/day-traffic.js'
import { createPerSecondCounter } from '../../node/status/per-second-counter.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { challengeBytesMax } from '../../proto/limits.js'
import { matches } from '../support/matches.js'

setFlagsFromString('--expose-gc')
const collectGarbage: () => void = runInNewContext('gc')

function usedMemory(): number {
  collectGarbage()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

const startMs = 1_795_228_800_000
const tag = (name: string) => name as SenderTag
const device = (n: number) => {
  const bytes = new Uint8Array(33).fill(0xff)
  new DataView(bytes.buffer).setUint32(29, n)
  return bytes
}

t.test('reply routes', async (t) => {
  const settings = { sessionSeconds: 100, routesMax: 3, noticeSeconds: 10 }
  const newRoutes = (changes = {}) => new ReplyRoutes({ ...settings, ...changes }, startMs)

  t.test('each sender has one session, and each device one sender', async (t) => {
    const routes = newRoutes()
    t.ok(routes.login(tag('a'), 'ada', device(1), 10, startMs))
    t.strictSame(routes.session(tag('a'), startMs), {
      name: 'ada',
      device: Buffer.from(device(1)),
      sessionSeconds: 100,
      repliesSpent: 0,
      budget: 10,
    })
    routes.login(tag('b'), 'ada', device(1), 10, startMs)
    t.equal(routes.session(tag('a'), startMs), undefined)
    t.equal(routes.tagOf('ada', device(1), startMs), tag('b'))
    routes.login(tag('b'), 'bob', device(2), 10, startMs)
    t.equal(routes.tagOf('ada', device(1), startMs), undefined)
    t.equal(routes.size, 1)
    t.ok(routes.endDeviceSession('bob', device(2)))
    t.notOk(routes.endDeviceSession('bob', device(2)))
    t.equal(routes.size, 0)
  })

  t.test('a hint lasts a minute, and ends if the clock is set back', async (t) => {
    const routes = newRoutes()
    routes.login(tag('a'), 'ada', device(1), 10, startMs)
    const hintedMs = startMs + 70_000
    routes.hint(tag('a'), hintedMs)
    t.ok(routes.isHinted(tag('a'), hintedMs + 59_000))
    t.notOk(routes.isHinted(tag('a'), hintedMs + 60_000))
    t.notOk(routes.isHinted(tag('a'), hintedMs - 10_000))
    routes.clearFetchHint(tag('a'))
    t.notOk(routes.isHinted(tag('a'), hintedMs))
  })

  t.test(
    'replies spend a budget that requests refill, up to what the transport retains',
    async (t) => {
      const routes = newRoutes()
      routes.login(tag('a'), 'ada', device(1), 10, startMs)
      routes.spent(tag('a'), 4)
      matches(t, routes.session(tag('a'), startMs), { repliesSpent: 4, budget: 6 })
      routes.spent(tag('a'), 40)
      matches(t, routes.session(tag('a'), startMs), { repliesSpent: 44, budget: 0 })
      routes.recordRequest(tag('a'), 10, startMs)
      matches(t, routes.session(tag('a'), startMs), { budget: 11 }, 'what was used is made up for')
      for (let i = 0; i < 300; i++) routes.recordRequest(tag('a'), 0, startMs)
      matches(t, routes.session(tag('a'), startMs), { budget: 200 })
      routes.recordRequest(tag('stranger'), 10, startMs)
      routes.spent(tag('stranger'), 1)
      t.equal(routes.size, 1)
    },
  )

  t.test('reply blocks expire a day after arrival, or with the keys of the mixes', (t) => {
    const dayMs = 86_400_000
    const table: readonly [string, number | undefined, number][] = [
      ['nothing is known', undefined, dayMs],
      ['keys that end soon', startMs + 600_000, 600_000],
      ['keys that outlive them', startMs + 2 * dayMs, dayMs],
      ['keys that have ended already', startMs, dayMs],
    ]
    for (const [what, keysEndMs, expectedMs] of table) {
      t.equal(replyBlockExpiry(startMs, keysEndMs) - startMs, expectedMs, what)
    }
    t.end()
  })

  t.test('a route is unusable once its reply blocks expire, but the session remains', async (t) => {
    const keys = { endMs: startMs + 600_000 }
    const routes = newRoutes({
      sessionSeconds: 3_600,
      replyBlocksEndMs: (cameMs: number) => replyBlockExpiry(cameMs, keys.endMs),
    })
    const tagAt = (seconds: number) => routes.tagOf('ada', device(1), startMs + seconds * 1_000)
    routes.login(tag('a'), 'ada', device(1), 10, startMs)
    t.equal(tagAt(599), tag('a'))
    t.equal(tagAt(600), undefined)
    const laterMs = startMs + 650_000
    matches(t, routes.session(tag('a'), laterMs), { sessionSeconds: 2_950 }, 'no login is needed')
    keys.endMs += 86_400_000
    routes.recordRequest(tag('a'), 10, laterMs)
    t.equal(tagAt(650), tag('a'), 'the next request has brought others')
    matches(
      t,
      routes.session(tag('a'), laterMs),
      { budget: 1 },
      'and those of before count no more',
    )
    routes.recordRequest(tag('a'), 10, laterMs)
    matches(t, routes.session(tag('a'), laterMs), { budget: 11 })
    t.equal(tagAt(3_600), undefined, 'a session ends all the same')
    t.equal(routes.session(tag('a'), startMs + 3_600_000), undefined)
    t.equal(routes.size, 0)
  })

  t.test('sends no expiry notice to a session without usable reply blocks', async (t) => {
    const routes = newRoutes({ replyBlocksEndMs: (cameMs: number) => cameMs + 50_000 })
    routes.login(tag('a'), 'ada', device(1), 10, startMs)
    t.strictSame(routes.pruneAndListExpiringSessions(startMs + 92_000).expiring, [])
    routes.recordRequest(tag('a'), 10, startMs + 93_000)
    matches(t, routes.pruneAndListExpiringSessions(startMs + 93_000).expiring, [
      { senderTag: 'a', sessionSeconds: 7 },
    ])
  })

  t.test('a sweep removes expired sessions, and reports each expiring one once', async (t) => {
    const routes = newRoutes()
    routes.login(tag('a'), 'ada', device(1), 10, startMs)
    routes.login(tag('b'), 'bob', device(2), 10, startMs + 50_000)
    t.strictSame(routes.pruneAndListExpiringSessions(startMs + 60_000), { ended: 0, expiring: [] })
    t.strictSame(routes.pruneAndListExpiringSessions(startMs + 91_000), {
      ended: 0,
      expiring: [{ senderTag: 'a', sessionSeconds: 9 }],
    })
    t.strictSame(routes.pruneAndListExpiringSessions(startMs + 92_000).expiring, [])
    t.equal(routes.pruneAndListExpiringSessions(startMs + 100_000).ended, 1)
    t.equal(routes.size, 1)
  })

  t.test('a full table accepts a login only if it replaces another', async (t) => {
    const routes = newRoutes()
    for (let i = 0; i < 3; i++) t.ok(routes.login(tag(`t${i}`), 'ada', device(i), 10, startMs))
    t.notOk(routes.login(tag('t3'), 'ada', device(3), 10, startMs))
    t.ok(routes.login(tag('t3'), 'ada', device(0), 10, startMs))
    t.ok(routes.login(tag('t3'), 'ada', device(3), 10, startMs + 99_000), 'its own')
    t.ok(routes.login(tag('t4'), 'ada', device(4), 10, startMs + 100_000), 'after the others ended')
  })

  t.test('a refused login does not consume the expiry notices of other sessions', async (t) => {
    const routes = newRoutes()
    for (let i = 0; i < 3; i++) routes.login(tag(`t${i}`), 'ada', device(i), 10, startMs)
    const later = startMs + 95_000
    t.notOk(routes.login(tag('t3'), 'ada', device(3), 10, later))
    t.equal(routes.pruneAndListExpiringSessions(later).expiring.length, 3)
    t.ok(routes.login(tag('t3'), 'ada', device(3), 10, startMs + 100_000))
  })

  t.test('100,000 live routes fit in 64 MiB', async (t) => {
    const count = 100_000
    const routes = newRoutes({ routesMax: count })
    const before = usedMemory()
    for (let i = 0; i < count; i++) {
      // Tags and names are separately allocated strings, as the decoder produces them.
      const senderTag = randomBytes(16).toString('base64').slice(0, 22) as SenderTag
      routes.login(senderTag, `name-${i}`, device(i), 10, startMs)
    }
    const used = usedMemory() - before
    t.equal(routes.size, count)
    t.ok(used < 64 * 1_024 * 1_024, `${Math.round(used / count)} bytes a route`)
  })
})

t.test('token buckets', async (t) => {
  t.test('a single bucket allows a burst and then refills at its rate', async (t) => {
    const bucket = createTokenBucket({ perSecond: 2, burst: 3 })
    t.strictSame(
      [1, 2, 3, 4].map(() => bucket.take(startMs)),
      [0, 0, 0, 500],
    )
    t.equal(bucket.take(startMs + 250), 250)
    t.equal(bucket.take(startMs + 500), 0)
    t.strictSame(
      [1, 2, 3, 4].map(() => bucket.take(startMs + 60_000)),
      [0, 0, 0, 500],
      'no more than full',
    )
    t.ok(bucket.take(startMs) > 0, 'a clock that goes back gives nothing')
  })

  t.test('each key has its own bucket, in bounded memory', async (t) => {
    const buckets = createKeyedTokenBuckets<string>({ perSecond: 1, burst: 2 }, 10)
    t.strictSame(
      [1, 2, 3].map(() => buckets.take('a', startMs)),
      [0, 0, 1_000],
    )
    t.equal(buckets.take('b', startMs), 0)
    for (let i = 0; i < 1_000; i++) buckets.take(`flood ${i}`, startMs)
    t.ok(buckets.size <= 11)
  })

  t.test('a key keeps its bucket from one generation to the next', async (t) => {
    const buckets = createKeyedTokenBuckets<string>({ perSecond: 1, burst: 2 }, 100)
    t.strictSame(
      [1, 2, 3].map(() => buckets.take('a', startMs)),
      [0, 0, 1_000],
    )
    t.equal(buckets.take('a', startMs + 1_999), 0)
    t.equal(buckets.take('a', startMs + 2_001), 0)
    t.ok(buckets.take('a', startMs + 2_001) > 0, 'two tokens came back in two seconds, not more')
    t.strictSame(
      [1, 2, 3].map(() => buckets.take('a', startMs + 60_000)),
      [0, 0, 1_000],
      'and who was away for long is forgotten, which is a full bucket',
    )
  })
})

t.test('a challenge is bound to its sender and purpose, and expires', async (t) => {
  const challenges = createChallengeIssuer(1_000)
  const issued = challenges.issue(tag('a'), 'login', startMs)
  const open = (challenge: Uint8Array, nowMs = startMs) =>
    challenges.open(challenge, tag('a'), 'login', nowMs)
  const bad = { code: 'bad-challenge', retry: false }

  t.equal(issued.length, challengeBytes)
  t.ok(challengeBytes <= challengeBytesMax)
  t.equal(open(issued), open(issued, startMs + 1_000))
  t.throws(() => open(issued, startMs + 1_001), bad, 'expired')
  t.throws(() => challenges.open(issued, tag('b'), 'login', startMs), bad, 'another sender')
  t.throws(() => challenges.open(issued, tag('a'), 'logout', startMs), bad, 'another purpose')
  t.throws(
    () => createChallengeIssuer(1_000).open(issued, tag('a'), 'login', startMs),
    bad,
    'a restart',
  )
  for (let i = 0; i < issued.length; i++) {
    const forged = Uint8Array.from(issued)
    forged[i] = (forged[i] ?? 0) ^ 1
    t.throws(() => open(forged), bad, `byte ${i} changed`)
  }
  for (const length of [0, 1, 16, 31, 33, 64]) {
    t.throws(() => open(new Uint8Array(length)), bad, `${length} bytes`)
  }

  const stamps = Array.from({ length: 5_000 }, () =>
    open(challenges.issue(tag('a'), 'login', startMs)),
  )
  t.ok(
    stamps.every((stamp, i) => i === 0 || stamp > (stamps[i - 1] ?? 0)),
    'all in order',
  )
  const back = challenges.issue(tag('a'), 'login', startMs - 60_000)
  t.ok(open(back) > (stamps.at(-1) ?? 0), 'also when the clock goes back')
})

t.test('a used challenge and older ones are refused for the same device', async (t) => {
  const taken = createUsedChallenges(1_000)
  taken.assertNewer('ada', device(1), 5)
  taken.take('ada', device(1), 5, startMs)
  t.throws(() => taken.assertNewer('ada', device(1), 5), { code: 'bad-challenge' })
  t.throws(() => taken.assertNewer('ada', device(1), 4), { code: 'bad-challenge' })
  t.doesNotThrow(() => taken.assertNewer('ada', device(1), 6))
  t.doesNotThrow(() => taken.assertNewer('ada', device(2), 4))
  t.doesNotThrow(() => taken.assertNewer('bob', device(1), 4))
  taken.take('bob', device(2), 7, startMs + 1_000)
  t.throws(() => taken.assertNewer('ada', device(1), 5), { code: 'bad-challenge' })
  taken.take('bob', device(2), 8, startMs + 2_000)
  t.equal(taken.size, 2, 'what would be refused as expired is forgotten')
})

t.test('the response cache is per sender, and bounded by age and size', async (t) => {
  const answered = new ResponseCache({ bytesMax: 3_000, ageMsMax: 1_000 })
  const id = (n: number) => new Uint8Array(16).fill(n)
  const answer = new Uint8Array(600)
  answered.set(tag('a'), id(1), answer, startMs)
  t.equal(answered.get(tag('a'), id(1), startMs + 1_000), answer)
  t.equal(answered.get(tag('a'), id(1), startMs + 1_001), undefined)
  t.equal(answered.get(tag('b'), id(1), startMs), undefined)
  for (let i = 2; i < 100; i++) answered.set(tag('a'), id(i), answer, startMs)
  t.ok(answered.bytes <= 3_000)
  t.equal(answered.get(tag('a'), id(1), startMs), undefined, 'the oldest is forgotten first')
  t.equal(answered.get(tag('a'), id(99), startMs), answer)
  answered.forget(tag('a'), id(99))
  t.equal(answered.get(tag('a'), id(99), startMs), undefined)
  answered.set(tag('a'), id(1), answer, startMs + 10_000)
  t.equal(answered.bytes, 900, 'what is too old is forgotten too')
})

t.test('the response cache handles many entries at a steady cost', async (t) => {
  const answered = new ResponseCache({ bytesMax: 3_000_000, ageMsMax: 1_000 })
  const answer = new Uint8Array(0)
  const id = (n: number) => {
    const bytes = new Uint8Array(16)
    new DataView(bytes.buffer).setUint32(0, n)
    return bytes
  }
  for (let i = 0; i < 40_000; i++) answered.set(tag('a'), id(i), answer, startMs)
  t.ok(answered.bytes <= 3_000_000)
  for (let i = 35_001; i < 40_000; i++) {
    if (answered.get(tag('a'), id(i), startMs) === undefined) t.fail(`${i} was forgotten`)
  }
  answered.set(tag('a'), id(1), new Uint8Array(2_000_000), startMs)
  t.equal(answered.get(tag('a'), id(1), startMs), undefined, 'too large to be kept')
})

t.test('RecentEntries keeps entries that are in use, within its size limit', async (t) => {
  const recent = new RecentEntries<number, string>(10)
  recent.set(0, 'kept')
  for (let i = 1; i < 100; i++) {
    recent.set(i, `${i}`)
    t.equal(recent.get(0), 'kept')
    t.equal(recent.get(i), `${i}`)
    t.ok(recent.size <= 10)
  }
  t.equal(recent.get(1), undefined)
  recent.set(0, 'changed')
  t.equal(recent.get(0), 'changed')
  recent.delete(0)
  t.equal(recent.get(0), undefined)
})

t.test('a per-second counter reports the last full second', async (t) => {
  const meter = createPerSecondCounter()
  meter.count(3, startMs)
  meter.count(4, startMs + 999)
  t.equal(meter.lastSecond(startMs + 999), 0)
  t.equal(meter.lastSecond(startMs + 1_000), 7)
  t.equal(meter.lastSecond(startMs + 3_000), 0)
})

t.test('totals the traffic of the last 24 hours in hourly buckets', async (t) => {
  let hours = 0.5
  const traffic = createDayTraffic(() => hours * 3_600_000)
  t.strictSame(traffic.total, { sentBytes: 0, receivedBytes: 0 })
  traffic.note({ sentBytes: 100, receivedBytes: 10 })
  traffic.note({ sentBytes: 150, receivedBytes: 10 })
  t.strictSame(traffic.total, { sentBytes: 150, receivedBytes: 10 })
  hours = 20
  traffic.note({ sentBytes: 250, receivedBytes: 70 })
  t.strictSame(traffic.total, { sentBytes: 250, receivedBytes: 70 })
  hours = 24
  t.strictSame(traffic.total, { sentBytes: 100, receivedBytes: 60 }, 'the first hour is a day ago')
  hours = 45
  t.strictSame(traffic.total, { sentBytes: 0, receivedBytes: 0 })
  traffic.note({ sentBytes: 5, receivedBytes: 1 })
  t.strictSame(traffic.total, { sentBytes: 5, receivedBytes: 1 }, 'a count that has begun anew')
})
