/** Tests this device's mailbox from login to close, with nodes that restart and a network that loses packets. */
import t from 'tap'
import { fetchAllWaiting } from '../../../client/library/messenger/fetch-all.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { filled } from '../../client/small-federation.js'
import { matches } from '../../support/matches.js'
import { refusal } from '../mailbox-node.js'
import {
  type OpenedMailbox,
  type PostOffice,
  postOffice,
  type TestClient,
  testEnvelope,
} from '../post-office.js'

const send = (recipient: string, number: number, bytes?: number) =>
  ({ kind: 'send', ...testEnvelope(recipient, number, bytes) }) as const

const numbersOf = ({ taken }: OpenedMailbox) => taken.map(({ messageId }) => messageId[1])
const statesOf = ({ mailbox }: OpenedMailbox) => mailbox.homes.map(({ state }) => state)

t.test('logs in at every home node and fetches waiting envelopes', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2, 1])
  const bob = await office.enter()
  const sender = await office.enter()
  await office.clock.outcome(sender.mail.post(testEnvelope('bob', 1), sender.within()))
  office.twist(2, (said) => (said.kind === 'send' ? undefined : said))
  await office.clock.outcome(sender.mail.post(testEnvelope('bob', 2), sender.within()))
  const box = await office.open(bob, 'bob', device)
  t.strictSame(statesOf(box), ['connecting', 'connecting'])
  await office.clock.settle()
  t.strictSame(statesOf(box), ['live', 'live'])
  t.strictSame(box.mailbox.homes[0]?.node, office.nodeKey(2))
  t.strictSame(numbersOf(box).toSorted(), [1, 2])
  t.equal(office.at(1).waiting(device.publicKey).length, 0, 'acknowledged')
  t.equal(office.at(2).waiting(device.publicKey).length, 0, 'acknowledged')
})

t.test('retries the lookup of a newly registered name until it is decided', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  let undecided = 3
  for (const member of [0, 1, 2, 3]) {
    office.twist(member, (said) => {
      if (said.kind !== 'lookup' || undecided === 0) return said
      undecided -= 1
      return { kind: 'lookup', outcome: 'pending', id: filled(7), epoch: 0 }
    })
  }
  const box = await office.clock.outcome(office.open(bob, 'bob', device))
  t.equal(undecided, 0)
  await office.clock.settle()
  t.strictSame(statesOf(box), ['live'])
})

t.test('handles pushed envelopes immediately, and acknowledges them in batches', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  for (let number = 1; number <= 100; number++) office.at(2).store(send('bob', number))
  await office.clock.settle()
  t.equal(new Set(numbersOf(box)).size, 100)
  await office.clock.pass(2_050)
  t.equal(office.at(2).waiting(device.publicKey).length, 0)
  t.equal(office.requests(2, 'acknowledge'), 3, 'a few at once, and then as many as fit')
  t.equal(office.requests(2, 'fetch'), 0, 'nothing had to be fetched')
})

t.test('fetches after a hint, but throttles a storm of hints', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  office.at(2).pushes = 'hint'
  await office.clock.pass(5_000)
  const fetched = office.requests(2, 'fetch')
  office.at(2).store(send('bob', 1))
  await office.clock.settle()
  t.strictSame(numbersOf(box), [1])
  for (let i = 0; i < 50; i++) {
    await office.place.at(2).push({ kind: 'arrived', waiting: 1 })
    await office.clock.pass(10)
  }
  t.ok(office.requests(2, 'fetch') - fetched <= 3)
})

t.test('periodic polling finds envelopes whose push was lost', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  office.at(2).pushes = 'nothing'
  office.at(2).store(send('bob', 1))
  await office.clock.pass(180_000)
  t.strictSame(numbersOf(box), [1])
  office.at(2).store(send('bob', 2))
  office.at(2).pushes = 'envelope'
  office.at(2).store(send('bob', 3))
  await office.clock.pass(2_000)
  t.strictSame(numbersOf(box), [1, 3, 2], 'the acknowledgement of one told of another')
})

t.test(
  'handles an envelope once, even if both home nodes have it and it is pushed again',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const bob = await office.enter()
    const box = await office.open(bob, 'bob', device)
    await office.clock.settle()
    for (const home of [1, 2]) office.at(home).store(send('bob', 1))
    await office.clock.settle()
    const { messageId, envelope } = testEnvelope('bob', 1)
    const message = { place: 1, messageId, envelope, storedAtMs: 5 }
    await office.place.at(2).push({ kind: 'arrived', message, waiting: 0 })
    await office.clock.pass(1_000)
    t.strictSame(numbersOf(box), [1])
    for (const home of [1, 2]) t.equal(office.at(home).waiting(device.publicKey).length, 0)
  },
)

t.test(
  'fetches a pushed envelope from further home nodes only if the first does not have it',
  async (t) => {
    const office = await postOffice(t)
    const homes = [2, 1, 0]
    const device = office.name('bob', homes)
    const box = await office.open(await office.enter(), 'bob', device)
    await office.clock.settle()
    const fetches = () => homes.map((home) => office.requests(home, 'fetch'))
    const waiting = () => homes.map((home) => office.at(home).waiting(device.publicKey).length)
    office.at(2).store(send('bob', 1))
    await office.clock.pass(2_000)
    t.strictSame(fetches(), [1, 0, 0])
    office.at(0).store(send('bob', 2))
    await office.clock.pass(2_000)
    t.strictSame(fetches(), [2, 1, 1])
    t.strictSame(waiting(), [0, 0, 0])
    office.twist(2, () => undefined)
    office.at(1).store(send('bob', 3))
    await office.clock.pass(10_000)
    t.strictSame(numbersOf(box), [1, 2, 3])
    t.strictSame(waiting(), [0, 0, 0], 'also when the first is silent')
  },
)

t.test('an envelope whose handler fails is not acknowledged, and is delivered again', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  let isBroken = true
  const box = await office.open(bob, 'bob', device, {
    async take({ messageId }) {
      if (messageId[1] === 1 && isBroken) throw new Error('The disk is full')
    },
  })
  await office.clock.settle()
  for (const number of [1, 2]) office.at(2).store(send('bob', number))
  await office.clock.pass(600_000)
  t.strictSame(numbersOf(box), [2])
  t.equal(office.at(2).waiting(device.publicKey).length, 1)
  const tries = office.place.events.filter(({ kind }) => kind === 'not-taken').length
  t.ok(tries >= 4 && tries <= 12, `${tries} tries in ten minutes`)
  isBroken = false
  await office.clock.pass(180_000)
  t.strictSame(numbersOf(box), [2, 1])
  t.equal(office.at(2).waiting(device.publicKey).length, 0)
})

t.test('reads a mailbox of many pages', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const sender = await office.enter()
  await office.clock.outcome(sender.mail.post(testEnvelope('bob', 1, 65_000), sender.within()))
  for (let number = 2; number <= 1_200; number++) office.at(2).store(send('bob', number))
  const box = await office.open(bob, 'bob', device)
  await office.clock.pass(10_000)
  t.equal(new Set(box.taken.map(({ messageId }) => messageId.join())).size, 1_200)
  t.equal(box.taken.length, 1_200)
  t.equal(office.at(2).waiting(device.publicKey).length, 0)
})

/** Fetches until the mailbox is empty, as the library does when its user waits for all messages. */
function fetchingAll(office: PostOffice, bob: TestClient, { mailbox }: OpenedMailbox) {
  const messenger = {
    fetch: () => mailbox.fetch(bob.within(600_000)),
    get homes() {
      return mailbox.homes
    },
    onEvent: () => () => {},
  }
  const { signal } = new AbortController()
  return office.clock.outcome(fetchAllWaiting(messenger, { signal, onProgress: () => {} }))
}

t.test('fetching everything continues beyond the limit of one fetch', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const sender = await office.enter()
  await office.clock.outcome(sender.mail.post(testEnvelope('bob', 1), sender.within()))
  for (let number = 2; number <= 3_900; number++) office.at(2).store(send('bob', number))
  const box = await office.open(bob, 'bob', device)
  t.equal(await fetchingAll(office, bob, box), 0)
  t.equal(new Set(box.taken.map(({ messageId }) => messageId.join())).size, 3_900)
  t.equal(office.at(2).waiting(device.publicKey).length, 0)
})

t.test('fetching ends even if the mailbox fills faster than it is read', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const sender = await office.enter()
  await office.clock.outcome(sender.mail.post(testEnvelope('bob', 1), sender.within()))
  let number = 1
  const more = () => office.at(2).store(send('bob', ++number))
  while (number < 2_500) more()
  office.at(2).pushes = 'nothing'
  const box = await office.open(bob, 'bob', device, {
    async take() {
      more()
    },
  })
  const left = await fetchingAll(office, bob, box)
  t.ok(left >= 2_500, `${left} have come in the meantime`)
  const taken = new Set(box.taken.map(({ messageId }) => messageId.join()))
  for (let one = 1; one <= 2_500; one++) {
    if (!taken.has(testEnvelope('bob', one).messageId.join())) t.fail(`${one} was there before`)
  }
  await box.mailbox.close()
})

t.test('logs in again after a node has restarted and forgotten the session', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  office.at(2).restart()
  office.at(2).store(send('bob', 1))
  await office.clock.pass(60_000)
  t.strictSame(numbersOf(box), [1], 'a ping has told')
  t.equal(office.at(2).logins, 2)
  office.at(2).restart()
  office.at(2).store(send('bob', 2))
  t.equal(await office.clock.outcome(box.mailbox.fetch(bob.within())), 1)
  t.strictSame(numbersOf(box), [1, 2])
  t.equal(office.at(2).logins, 3)
})

t.test('renews a session before it expires', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  office.at(2).sessionSeconds = 600
  const bob = await office.enter()
  await office.open(bob, 'bob', device)
  // The session's end is counted from the login, whatever a ping reports.
  office.twist(2, (said) => (said.kind === 'ping' ? { ...said, sessionSeconds: 600 } : said))
  await office.clock.pass(539_000)
  t.equal(office.at(2).logins, 1)
  await office.clock.pass(2_000)
  t.equal(office.at(2).logins, 2)
})

t.test('checks a notice that the session is expiring, and renews only if it is true', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  await office.open(bob, 'bob', device)
  await office.clock.pass(20_000)
  const pings = office.requests(2, 'ping')
  for (let i = 0; i < 20; i++) {
    await office.place.at(2).push({ kind: 'expiring', sessionSeconds: 1 })
    await office.clock.settle()
  }
  t.equal(office.requests(2, 'ping') - pings, 1, 'anybody can say so')
  t.equal(office.at(2).logins, 1)
  await office.clock.pass(20_000)
  office.twist(2, (said) => (said.kind === 'ping' ? { ...said, sessionSeconds: 10 } : said))
  await office.place.at(2).push({ kind: 'expiring', sessionSeconds: 10 })
  await office.clock.pass(8_000)
  t.equal(office.at(2).logins, 1)
  await office.clock.pass(2_000)
  t.equal(office.at(2).logins, 2)
})

t.test('an idle mailbox costs one ping a minute', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  await office.open(bob, 'bob', device)
  await office.clock.pass(3_600_000)
  const heard = office.place.at(2).asked().length
  t.ok(heard >= 60 && heard <= 80, `${heard} requests in an hour`)
})

t.test('tracks the state of home nodes that fail and recover', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2, 1])
  const bob = await office.enter()
  office.twist(2, () => undefined)
  office.twist(1, (said) => (said.kind === 'login' ? refusal('unknown-device') : said))
  const box = await office.open(bob, 'bob', device)
  let changes = 0
  const stop = box.mailbox.onChange(() => {
    changes += 1
  })
  await office.clock.pass(90_000)
  matches(t, box.mailbox.homes, [
    { state: 'unreachable', reason: /did not answer/ },
    { state: 'refused', reason: 'No: unknown-device.' },
  ])
  await t.rejects(office.clock.outcome(box.mailbox.fetch(bob.within())), {
    code: 'refused',
    details: { refusal: { code: 'unknown-device' } },
  })
  const logins = office.requests(1, 'login')
  await office.clock.pass(3_600_000)
  t.ok(office.requests(1, 'login') - logins < 20, 'later each time')
  office.twist(2, undefined)
  office.twist(1, undefined)
  await office.clock.until(() => statesOf(box).every((state) => state === 'live'), 'all are live')
  matches(t, box.mailbox.homes[0], { reason: undefined })
  t.ok(changes >= 4)
  stop()
  const before = changes
  office.at(2).restart()
  await office.clock.pass(60_000)
  t.equal(changes, before)
})

/** Sets up a mailbox whose only home node has not answered for half an hour. */
async function silentHome(t: Parameters<typeof postOffice>[0]) {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  office.twist(2, () => undefined)
  const box = await office.open(bob, 'bob', device)
  await office.clock.pass(1_800_000)
  return { office, bob, box }
}

t.test('reconnects within a minute after an outage, and backs off during a long one', async (t) => {
  const { office, box } = await silentHome(t)
  office.twist(2, undefined)
  const beforeMs = office.clock.elapsedMs()
  await office.clock.until(() => statesOf(box)[0] === 'live', 'the first is live')
  const tookMs = office.clock.elapsedMs() - beforeMs
  t.ok(tookMs <= 60_000, `${tookMs} ms`)

  office.twist(2, () => undefined)
  await office.clock.pass(3_700_000)
  const asked = () => office.place.at(2).asked().length
  const before = asked()
  await office.clock.pass(3_600_000)
  const count = asked() - before
  t.ok(count > 0 && count < 60, `${count} requests in an hour to one that stays away`)
})

t.test('fetch() does not wait for the next scheduled reconnection', async (t) => {
  const { office, bob, box } = await silentHome(t)
  office.twist(2, undefined)
  office.at(2).store(send('bob', 1))
  const before = office.clock.elapsedMs()
  t.equal(await office.clock.outcome(box.mailbox.fetch(bob.within())), 1)
  t.ok(office.clock.elapsedMs() - before < 60_000)
  t.strictSame(statesOf(box), ['live'])
})

t.test('fetch() succeeds although an earlier connection attempt fails meanwhile', async (t) => {
  const { office, bob, box } = await silentHome(t)
  office.twist(2, (said) => (said.kind === 'ping' ? said : undefined))
  const hellos = office.requests(2, 'hello')
  await office.clock.until(() => office.requests(2, 'hello') > hellos, 'another hello', 3_600_000)
  // Wait until near the end of the attempt's 15 s, when its request is no longer repeated.
  await office.clock.pass(14_500)
  office.twist(2, undefined)
  office.at(2).store(send('bob', 1))
  t.equal(await office.clock.outcome(box.mailbox.fetch(bob.within())), 1)
  t.strictSame(statesOf(box), ['live'])
})

t.test(
  'waits only once, for a few seconds, for a dead home node, and uses the others',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const only = office.name('carol', [2])
    const sender = await office.enter()
    await office.place.at(2).close()
    const posted = await office.clock.outcome(
      sender.mail.post(testEnvelope('bob', 1), sender.within()),
    )
    t.strictSame(posted.node, office.nodeKey(1))
    const bob = await office.enter()
    const soonMs = 10_000
    const box = await office.open(bob, 'bob', device)
    t.equal(await office.clock.outcome(box.mailbox.fetch(bob.within()), soonMs), 1)
    t.strictSame(statesOf(box), ['unreachable', 'live'])
    const carol = await office.enter()
    const lonely = await office.open(carol, 'carol', only)
    await t.rejects(office.clock.outcome(lonely.mailbox.fetch(carol.within()), soonMs), {
      code: 'timeout',
    })
  },
)

t.test('follows the home nodes of the newest registration', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2, 1])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  office.name('bob', [3, 1], { owner: device, isUpdate: true })
  await office.clock.until(() => office.at(3).logins === 1, 'a login', 700_000)
  t.strictSame(
    box.mailbox.homes.map(({ node, state }) => ({ node, state })),
    [3, 1].map((member) => ({ node: office.nodeKey(member), state: 'live' })),
  )
  t.equal(office.at(1).logins, 1, 'stays')
  const heard = office.place.at(2).asked().length
  await office.clock.pass(600_000)
  const lookups = office.place.at(2).asked().slice(heard)
  t.ok(lookups.every(({ body }) => body.kind === 'lookup' || body.kind === 'presence'))
})

t.test(
  'refuses to open for an unknown name, a name without home nodes, or an unlisted device',
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2])
    office.name('carol', [])
    const bob = await office.enter()
    await t.rejects(office.open(bob, 'dave', device), { code: 'unknown-name' })
    await t.rejects(office.open(bob, 'carol', device), { code: 'no-mailbox' })
    const other = office.name('erin', [2])
    await t.rejects(office.open(bob, 'bob', other), { code: 'not-owner' })
  },
)

t.test('closing acknowledges the envelopes already handled, and handles no more', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  let goOn = () => {}
  const box = await office.open(bob, 'bob', device, {
    take: () =>
      new Promise((resolve) => {
        goOn = resolve
      }),
  })
  await office.clock.settle()
  for (const number of [1, 2, 3]) office.at(2).store(send('bob', number))
  await office.clock.settle()
  const fetching = box.mailbox.fetch(bob.within())
  const closed = box.mailbox.close()
  goOn()
  await Promise.all([
    office.clock.outcome(closed),
    t.rejects(office.clock.outcome(fetching), { code: 'closed' }),
  ])
  t.strictSame(numbersOf(box), [1])
  t.strictSame(
    office
      .at(2)
      .waiting(device.publicKey)
      .map(({ messageId }) => messageId[1]),
    [2, 3],
  )
  const heard = office.place.nodes.map((node) => node.heard.length)
  await office.clock.pass(3_600_000)
  t.strictSame(
    office.place.nodes.map((node) => node.heard.length),
    heard,
  )
  await t.rejects(box.mailbox.fetch(bob.within()), { code: 'closed' })
  await box.mailbox.close()
})

t.test('closing the client closes its mailbox', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  await bob.client.close()
  await box.mailbox.close()
  const heard = office.place.at(2).heard.length
  await office.clock.pass(3_600_000)
  t.equal(office.place.at(2).heard.length, heard)
})

t.test('two devices of a name each have their own queue', async (t) => {
  const office = await postOffice(t)
  const [first, second] = [office.name('x', []), office.name('y', [])]
  office.name('bob', [2], { devices: [first.publicKey, second.publicKey] })
  const boxes = []
  for (const device of [first, second]) {
    boxes.push(await office.open(await office.enter(), 'bob', device))
  }
  await office.clock.settle()
  office.at(2).store(send('bob', 1))
  await office.clock.pass(1_000)
  t.strictSame(boxes.map(numbersOf), [[1], [1]])
  const keys = [...office.at(2).sessions.values()].map(({ device }) => device)
  t.ok([first, second].every(({ publicKey }) => keys.some((key) => equalBytes(key, publicKey))))
})

t.test('reports a gap for an expired envelope, but not for a lost push', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const gaps: boolean[] = []
  const box = await office.open(await office.enter(), 'bob', device, {
    positions: {
      lastAt: () => undefined,
      save: async (_node, _position, { hasGap }) => void gaps.push(hasGap),
    },
  })
  await office.clock.settle()
  const node = office.at(2)
  const arrive = async (number: number, pushes: typeof node.pushes) => {
    node.pushes = pushes
    node.store(send('bob', number))
    await office.clock.pass(5_000)
  }
  await arrive(1, 'envelope')
  await arrive(2, 'nothing')
  await arrive(3, 'envelope')
  t.notOk(gaps.includes(true))
  await arrive(4, 'nothing')
  const queue = node.waiting(device.publicKey) as unknown[]
  queue.length = 0
  await arrive(5, 'envelope')
  t.strictSame(numbersOf(box), [1, 3, 2, 5])
  t.equal(gaps.filter(Boolean).length, 1)
})

t.test('records the reads of a mailbox that has been busy ever since a new login', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const { mailbox } = await office.open(bob, 'bob', device, { timings: { readMs: 60_000 } })
  await office.clock.settle()
  const { readAtMs } = mailbox.homes[0]
  office.at(2).restart()
  for (let number = 1; number <= 6; number++) {
    office.at(2).store(send('bob', number))
    await office.clock.outcome(mailbox.fetch(bob.within()))
    await office.clock.pass(30_000)
  }
  t.not(mailbox.homes[0].readAtMs, readAtMs)
})
