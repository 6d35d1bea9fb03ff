/** Tests that a lying home node causes a bounded number of requests, and that the other home nodes keep working. */

import t from 'tap'
import { QueuePosition } from '../../../client/messaging/mail/queue-position.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { WaitingMessage } from '../../../proto/requests/messages.js'
import type { ResponseRewriter } from '../../client/fake-node.js'
import { refusal } from '../mailbox-node.js'
import { postOffice, testEnvelope } from '../post-office.js'

const message = (number: number, place = number): WaitingMessage => {
  const { messageId, envelope } = testEnvelope('bob', number)
  return { place, messageId, envelope, storedAtMs: 1_795_228_800_000 }
}

let invented = 0

interface Lie {
  readonly about: string
  readonly twist: ResponseRewriter
  /** The most requests that the lie may cause in ten minutes. */
  readonly requestsMax: number
}

const lies: readonly Lie[] = [
  {
    about: 'more, and gives none',
    twist: (said) =>
      said.kind === 'fetch' ? { ...said, messages: [], more: true, waiting: 7 } : said,
    requestsMax: 20,
  },
  {
    about: 'the same page for ever',
    twist: (said) =>
      said.kind === 'fetch' ? { ...said, messages: [message(1)], more: true, waiting: 7 } : said,
    requestsMax: 20,
  },
  {
    about: 'what was acknowledged, again and again, and that it waits',
    twist: (said) => {
      if (said.kind === 'acknowledge') return { ...said, waiting: 9 }
      if (said.kind !== 'fetch') return said
      return { ...said, messages: [message(1)], more: false, waiting: 9 }
    },
    requestsMax: 60,
  },
  {
    about: 'invented envelopes without end',
    twist: (said) => {
      if (said.kind !== 'fetch') return said
      invented += 1
      return { ...said, messages: [message(invented)], more: true, waiting: 9 }
    },
    // The client fetches a page of 32 and then pauses, as it would with a mailbox that is really full.
    requestsMax: 600 * 40,
  },
  {
    about: 'logins, and knows no session afterwards',
    twist: (said) => (said.kind === 'fetch' ? refusal('no-session') : said),
    requestsMax: 80,
  },
  {
    about: 'sessions of no time',
    twist: (said) =>
      said.kind === 'login' || said.kind === 'ping' ? { ...said, sessionSeconds: 0 } : said,
    requestsMax: 120,
  },
  {
    about: 'that no key packages are left, whatever it gets',
    twist: (said) => (said.kind === 'publish-key-packages' ? { ...said, available: 0 } : said),
    requestsMax: 60,
  },
  {
    about: 'pings, and nothing else',
    twist: (said) => (said.kind === 'ping' ? said : undefined),
    requestsMax: 60,
  },
  {
    about: 'answers of another kind',
    twist: (said) => (said.kind === 'fetch' ? { kind: 'acknowledge', waiting: 3 } : said),
    requestsMax: 20,
  },
]

for (const { about, twist, requestsMax } of lies) {
  t.test(`limits requests to a home node that reports: ${about}`, async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const bob = await office.enter()
    office.twist(2, twist)
    const box = await office.open(bob, 'bob', device)
    await office.clock.settle()
    office.at(1).store({ kind: 'send', ...testEnvelope('bob', 200) })
    const minutes = about.startsWith('invented') ? 0.2 : 10
    await office.clock.pass(minutes * 60_000)
    t.ok(
      box.taken.some(({ messageId }) => messageId[1] === 200),
      'the honest one is heard',
    )
    t.equal(office.at(1).waiting(device.publicKey).length, 0)
    const heard = office.place.at(2).asked().length
    t.ok(heard <= (requestsMax * minutes) / 10 + 10, `${heard} requests in ${minutes} minutes`)
  })
}

t.test('a forged push does not hide the real envelope with the same id', async (t) => {
  const office = await postOffice(t)
  const device = office.name('bob', [2])
  const bob = await office.enter()
  const box = await office.open(bob, 'bob', device)
  await office.clock.settle()
  const forged = { ...message(1), envelope: new Uint8Array(1_400) }
  await office.place.at(0).push({ kind: 'arrived', message: forged, waiting: 1 })
  await office.clock.settle()
  office.at(2).pushes = 'nothing'
  office.at(2).store({ kind: 'send', ...testEnvelope('bob', 1) })
  t.equal(await office.clock.outcome(box.mailbox.fetch(bob.within())), 1)
  t.strictSame(
    box.taken.map(({ envelope }) => envelope[0]),
    [0, 1],
    'the id alone makes it not the same',
  )
})

t.test(
  "an envelope pushed by one home node does not delete another's envelope with the same id",
  async (t) => {
    const office = await postOffice(t)
    const device = office.name('bob', [2, 1])
    const bob = await office.enter()
    const box = await office.open(bob, 'bob', device)
    await office.clock.settle()
    office.at(1).pushes = 'nothing'
    office.at(1).store({ kind: 'send', ...testEnvelope('bob', 1) })
    const { messageId, envelope } = testEnvelope('bob', 1)
    const forged = { place: 1, messageId, envelope: testEnvelope('bob', 2).envelope, storedAtMs: 5 }
    await office.place.at(2).push({ kind: 'arrived', message: forged, waiting: 0 })
    await office.clock.pass(5_000)
    t.equal(office.at(1).waiting(device.publicKey).length, 0)
    t.ok(box.taken.some((one) => equalBytes(one.envelope, envelope)))
  },
)

/** Opens a mailbox at two home nodes, whose queues both end at a position that the device knows. */
async function mailboxAtPosition(t: Parameters<typeof postOffice>[0], position: number) {
  const office = await postOffice(t)
  const device = office.name('bob', [2, 1])
  office.at(1).lastPlace = position - 1
  office.at(2).lastPlace = 2 ** 46
  const lastAt = (node: Uint8Array) =>
    equalBytes(node, office.nodeKey(1)) ? position - 1 : 2 ** 46
  const positions = { lastAt, save: async () => {} }
  const box = await office.open(await office.enter(), 'bob', device, { positions })
  await office.clock.settle()
  // The first envelope is fetched, which confirms the position.
  office.at(1).store({ kind: 'send', ...testEnvelope('bob', 9) })
  await office.clock.pass(5_000)
  box.taken.length = 0
  return { office, device, box }
}

t.test('a push with the next secret position is acknowledged without a fetch', async (t) => {
  const { office, device, box } = await mailboxAtPosition(t, 2 ** 45)
  const fetches = [office.requests(1, 'fetch'), office.requests(2, 'fetch')]
  office.at(1).store({ kind: 'send', ...testEnvelope('bob', 1) })
  await office.clock.pass(5_000)
  t.equal(box.taken.length, 1)
  t.equal(office.at(1).waiting(device.publicKey).length, 0)
  t.strictSame(
    [office.requests(1, 'fetch'), office.requests(2, 'fetch'), office.requests(2, 'acknowledge')],
    [...fetches, 0],
  )
})

for (const [about, position, forgedPosition] of [
  ['an earlier position', 2 ** 45, 2 ** 44],
  ['the guessable position of an early node', 7, 8],
] as const) {
  t.test(`a forged push with ${about} deletes nothing at another home node`, async (t) => {
    const { office, box } = await mailboxAtPosition(t, position)
    office.at(1).pushes = 'nothing'
    office.at(1).store({ kind: 'send', ...testEnvelope('bob', 1) })
    const forged = { ...message(1, forgedPosition), envelope: new Uint8Array(1_400) }
    await office.place.at(2).push({ kind: 'arrived', message: forged, waiting: 0 })
    await office.clock.pass(125_000)
    t.strictSame(
      box.taken.map(({ envelope }) => envelope[0]),
      [0, 1],
    )
  })
}

t.test('a position that only a push has stated proves nothing', async (t) => {
  const position = new QueuePosition(new Uint8Array(), { lastAt: () => 2 ** 45 })
  t.notOk(position.provesOrigin(2 ** 45 + 1), 'a stored position may be from a push')
  position.recordEmptyAt(2 ** 45)
  position.recordPushed(2 ** 45 + 1)
  t.ok(position.provesOrigin(2 ** 45 + 2))
  position.recordPushed(2 ** 44)
  t.notOk(position.provesOrigin(2 ** 44 + 1))
})

t.test('a line that keeps dropping causes few logins', async (t) => {
  const { office } = await mailboxAtPosition(t, 2 ** 45)
  const before = office.requests(1, 'login')
  for (let i = 0; i < 15; i++) {
    office.place.network.interrupt()
    office.place.network.restore()
    await office.clock.pass(11_000)
  }
  t.equal(office.requests(1, 'login') - before, 3)
})
