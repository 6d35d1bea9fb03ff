/** Tests voting from data directories and from browser storage, with four real members over an in-memory network. */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import 'fake-indexeddb/auto'
import './page-locks.js'
import { ClientError } from '../../client/core/errors.js'
import { streamBackupParts } from '../../client/library/homes/backup.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { copyHomeUnderNewKey } from '../../client/library/page/copy-home.js'
import { openPageHome } from '../../client/library/page/home.js'
import { countPollFile } from '../../client/library/polls/count-poll-file.js'
import type { Poll, PollEvent } from '../../client/library/polls/polls.js'
import { openHome } from '../../client/store/home.js'
import { restoreHomeFromBackup } from '../../client/store/restore.js'
import { formatPollLink } from '../../proto/invites/poll-link.js'
import { blind } from '../../proto/polls/blind-signatures.js'
import type { ResponseBody } from '../../proto/requests/responses.js'
import { pollVersion } from '../../proto/requests/versions.js'
import { untilAllKnowEachOther } from '../client/four-members.js'
import { scryptCost } from '../support/cheap-home.js'
import { labelBytes } from '../support/federation.js'
import { matches } from '../support/matches.js'
import {
  dayMs,
  pollOf,
  type ResponseRewriter,
  type Voter,
  votersWorld,
  waitForBallotState,
} from './voters.js'

const passphrase = 'horse'
const question = 'Where do we meet?'
const choices = ['At the lake', 'In the wood']
const forAll = { ageDays: 0 }

t.test('each name votes once, and every count gives the same result', async (t) => {
  const { clock, open, enter, answered } = await votersWorld(t)
  const [ann, bob, cat, dan] = await Promise.all(
    ['ann', 'bob', 'cat', 'dan'].map((one) => enter(one)),
  )
  if (!ann || !bob || !cat || !dan) return
  const { link, ...made } = await ann.rookery.polls.create(question, choices, forAll)
  matches(t, made, { question, choices, organiser: 'ann', isOver: false, ageDays: 0 })
  const voters = [ann, bob, cat, dan]
  for (const [i, voter] of voters.entries()) {
    const { own } = await voter.rookery.polls.open(`See https://chat.example/#/?${link} soon`)
    t.match(own.state, /none|drawn/)
    t.strictSame(await waitForBallotState(voter, link, 'drawn'), { state: 'drawn' })
    const nowMs = clock.nowMs()
    const voted = await voter.rookery.polls.vote(link, i === 0 ? 0 : 1)
    matches(t, voted.own, { state: 'waiting', choice: i === 0 ? 0 : 1 })
    const { leavesAtMs = 0 } = voted.own as { leavesAtMs?: number }
    t.ok(leavesAtMs > nowMs + 4 * 60_000 && leavesAtMs < nowMs + 12.2 * 3_600_000, `${leavesAtMs}`)
  }
  await t.rejects(bob.rookery.polls.vote(link, 0), { code: 'refused' }, 'once and for good')
  await t.rejects(bob.rookery.polls.vote(link, 2), { code: 'invalid-input' })
  await t.rejects(bob.rookery.polls.count(link), { code: 'refused' }, 'it is not over')
  clock.leap(13 * 3_600_000)
  // The clock jumps as if the voters' computers had slept. Their ballots are sent some minutes later.
  for (const voter of voters)
    matches(t, await waitForBallotState(voter, link, 'cast', clock), { holders: 4 })
  const told = bob.events.filter((one): one is PollEvent => one.kind === 'poll-changed')
  t.strictSame(
    [...new Set(told.map(({ poll }) => poll.own.state))],
    ['drawn', 'waiting', 'leaving', 'cast'],
  )

  // A jump of the clock can time a ballot out, which is then repeated by a further Nym client.
  const casting = answered('cast-ballot')
  const countReceipts = (bodies: ResponseBody[]) =>
    new Set(bodies.flatMap((body) => (body.kind === 'cast-ballot' ? `${body.receipt}` : []))).size
  t.equal(countReceipts(casting.flat()), 16, 'each ballot comes to each member')
  t.strictSame([...new Set(casting.map(countReceipts))], [1], 'by a Nym client of its own')
  const others = new Set<string>(casting.flat().map(({ kind }) => kind))
  for (const kind of ['login', 'lookup', 'draw-ballot', 'sign-ticket', 'fetch']) {
    t.notOk(others.has(kind), `which does nothing else: ${kind}`)
  }

  clock.leap(8 * dayMs)
  matches(t, await pollOf(bob, link), { isOver: true, own: { state: 'cast' } })
  const { count, file } = await bob.rookery.polls.count(link)
  matches(t, count, {
    votes: [1, 3],
    double: 0,
    late: 0,
    members: { counted: 4, all: 4 },
    isOwnCounted: true,
    federationId: bob.rookery.federationId,
  })
  const outsider = await open()
  const counted = await outsider.rookery.polls.count(link)
  matches(t, counted.count, { votes: [1, 3], isOwnCounted: undefined })
  matches(t, await countPollFile(file), { question, choices, votes: [1, 3] })
  matches(t, await countPollFile([counted.file, file]), { votes: [1, 3] }, 'together')
})

const homes = {
  'on disk': async (folder: string): Promise<HomeStorage> =>
    openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost }),
  'in a page': (folder: string) => openPageHome({ name: folder, passphrase, scryptCost }),
}

for (const [kind, openPlace] of Object.entries(homes)) {
  t.test(`a ballot stored ${kind} survives restarts and is sent by a later run`, async (t) => {
    const { clock, open, enter } = await votersWorld(t)
    const { link } = await (await enter('ann')).rookery.polls.create(question, choices, forAll)
    const folder = join(t.testdir(), 'home')
    const run = async (work: (bob: Voter) => Promise<void>) => {
      const place = await openPlace(folder)
      const bob = await open(place)
      await work(bob)
      await bob.rookery.close()
      await place.close()
    }
    await run(async (bob) => {
      await bob.rookery.register('bob')
      await bob.rookery.polls.open(link)
      await waitForBallotState(bob, link, 'drawn')
    })
    await run(async ({ rookery }) => {
      matches(t, await rookery.polls.vote(link, 1), { own: { state: 'waiting', choice: 1 } })
    })
    // The ballot becomes due while no program is running.
    clock.leap(dayMs)
    await run(async (bob) => {
      await bob.rookery.login()
      const { leavesAtMs = 0 } = (await waitForBallotState(bob, link, 'waiting')) as {
        leavesAtMs?: number
      }
      const nowMs = clock.nowMs()
      t.ok(leavesAtMs > nowMs && leavesAtMs < nowMs + 1_800_000, 'members have seen the login')
      matches(t, await waitForBallotState(bob, link, 'cast', clock), { choice: 1 })
      clock.leap(7 * dayMs)
      matches(t, (await bob.rookery.polls.count(link)).count, { votes: [0, 1], isOwnCounted: true })
    })
  })
}

t.test('a vote is cast although a member is down and the computer sleeps repeatedly', async (t) => {
  const { clock, nodes, start, enter } = await votersWorld(t, { nodeShareMs: 10_000 })
  const ann = await enter('ann')
  const bob = await enter('bob')
  await nodes[3]?.close()
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  const now = { isNow: true }
  matches(t, await ann.rookery.polls.vote(link, 0, now), { own: { state: 'cast', holders: 3 } })
  await nodes[2]?.close()
  await bob.rookery.polls.open(link)
  matches(t, await bob.rookery.polls.vote(link, 1, { timeoutMs: 5_000 }), { own: { choice: 1 } })
  const leavesAtMs = async () => {
    const own = (await pollOf(bob, link))?.own
    return own?.state === 'waiting' ? own.leavesAtMs : undefined
  }
  const atFirstMs = await leavesAtMs()
  await untilAllKnowEachOther([...nodes.slice(0, 2), await start(2)])
  // After the jumps below, the nodes have no fresh addresses from which ann could learn where to count.
  await ann.rookery.client?.nodes()
  // The restarted member has a new address, which the client learns from the others. Once that member has signed, the
  // ballot is rescheduled. Advance in small steps: the timers of nodes do not jump, so they would soon have no fresh
  // addresses to offer.
  while ((await leavesAtMs()) === atFirstMs) {
    clock.leap(10_000)
    await pause(200)
  }
  for (let awakeMs = 100; (await pollOf(bob, link))?.own.state !== 'cast'; awakeMs += 10) {
    clock.leap(600_000)
    await pause(awakeMs)
  }
  clock.leap(8 * dayMs)
  matches(t, (await ann.rookery.polls.count(link)).count, {
    votes: [1, 1],
    members: { counted: 3, all: 4 },
  })
})

t.test(
  'voting works if one member misses the creation of the poll and another fails later',
  async (t) => {
    const { clock, nodes, start, enter } = await votersWorld(t, { nodeShareMs: 5_000 })
    const ann = await enter('ann')
    await nodes[3]?.close()
    const { link } = await ann.rookery.polls.create(question, choices, forAll)
    await ann.rookery.polls.vote(link, 0, { isNow: true })
    await waitForBallotState(ann, link, 'cast', clock)
    await ann.rookery.close()
    await untilAllKnowEachOther([...nodes.slice(0, 3), await start(3)])
    const bob = await enter('bob')
    await nodes[0]?.close()
    await bob.rookery.polls.vote(link, 1, { isNow: true })
    t.strictSame(await waitForBallotState(bob, link, 'cast', clock), {
      state: 'cast',
      choice: 1,
      holders: 3,
    })
    clock.leap(8 * dayMs)
    const { count, file } = await bob.rookery.polls.count(link, { timeoutMs: 60_000 })
    matches(t, count, { votes: [1, 1], members: { counted: 3, all: 4 }, isOwnCounted: true })
    matches(t, await countPollFile(file), { votes: [1, 1] })
  },
)

t.test(
  'does not warn about an older member that missed the creation and cannot join',
  async (t) => {
    const sentence = 'This node does not take part in this poll.'
    const older: ResponseRewriter = (truth) =>
      ['open-poll', 'keep-poll', 'draw-ballot', 'cast-ballot'].includes(truth.kind)
        ? { kind: 'refusal', code: 'no-ballot', sentence, retry: false, retryAfterMs: 0 }
        : truth
    const { enter } = await votersWorld(t, { twists: { 3: older } })
    const ann = await enter('ann')
    const { link } = await ann.rookery.polls.create(question, choices, forAll)
    const { own } = await ann.rookery.polls.vote(link, 0, { isNow: true })
    t.strictSame(own, { state: 'cast', choice: 0, holders: 3 })
  },
)

t.test('ignores a member that signs the wrong value, and warns the voter', async (t) => {
  const { point } = blind(labelBytes('other', 32), labelBytes('factor', 48))
  const { enter } = await votersWorld(t, {
    twists: {
      2: (truth) => (truth.kind === 'sign-ticket' ? { ...truth, signed: point } : truth),
    },
  })
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  matches(t, await waitForBallotState(ann, link, 'drawn'), {
    warning: {
      code: 'lied',
      members: [2],
      sentence: /^Member 2 signed something other than your ballot/,
    },
  })
  matches(t, await ann.rookery.polls.vote(link, 0, { isNow: true }), {
    own: { state: 'cast', holders: 4 },
  })
})

t.test('refuses to open a poll if members serve a different one than the link names', async (t) => {
  let other: ResponseBody | undefined
  let isLying = false
  const swap: ResponseRewriter = (truth) => {
    if (truth.kind !== 'read-poll') return truth
    other ??= truth
    return isLying ? other : truth
  }
  const { enter } = await votersWorld(t, { twists: { 0: swap, 1: swap, 2: swap, 3: swap } })
  const [ann, bob] = [await enter('ann'), await enter('bob')]
  const first = await ann.rookery.polls.create(question, choices, forAll)
  const second = await ann.rookery.polls.create(question, choices, forAll)
  await bob.rookery.polls.open(first.link)
  isLying = true
  await t.rejects(bob.rookery.polls.open(second.link), { code: 'misbehaviour' })
  t.strictSame(
    (await bob.rookery.polls.list()).map(({ link }) => link),
    [first.link],
  )
})

t.test(
  'warns if a single member refuses a ticket, and fails if too few members support polls',
  async (t) => {
    const refusal = { kind: 'refusal', code: 'no-ballot', sentence: 'Not you.' } as const
    const refuse: ResponseRewriter = (truth) =>
      truth.kind === 'sign-ticket' ? { ...refusal, retry: false, retryAfterMs: 0 } : truth
    const twists = { 1: refuse }
    const { enter } = await votersWorld(t, { twists })
    const ann = await enter('ann')
    const { link } = await ann.rookery.polls.create(question, choices, forAll)
    const sentence = 'Member 1 refuses you a ballot, but others do not: Not you.'
    const warning = { code: 'refused', members: [1], sentence }
    matches(t, await waitForBallotState(ann, link, 'drawn'), { warning })

    const earlier: ResponseRewriter = (truth) => {
      return truth.kind === 'hello' ? { ...truth, version: pollVersion - 1 } : truth
    }
    const old = await votersWorld(t, { twists: { 0: earlier, 1: earlier } })
    const bob = await old.enter('bob')
    await t.rejects(bob.rookery.polls.create(question, choices, forAll), {
      code: 'no-quorum',
      message: /^Only 2 of 4 members support polls, and 3 are needed/,
    })
  },
)

t.test('does not warn about a member that has not learned of a new name yet', async (t) => {
  let isBehind = true
  const behind: ResponseRewriter = (truth) => {
    if (truth.kind !== 'draw-ballot' || !isBehind) return truth
    isBehind = false
    const sentence = 'Nobody has this name.'
    return { kind: 'refusal', code: 'unknown-name', sentence, retry: false, retryAfterMs: 0 }
  }
  const { enter } = await votersWorld(t, { twists: { 3: behind } })
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  t.strictSame(await waitForBallotState(ann, link, 'drawn'), { state: 'drawn' })
  t.notOk(isBehind)
})

t.test('reports why a name or device gets no ballot', async (t) => {
  const { clock, open, enter } = await votersWorld(t)
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, { ageDays: 2 })
  matches(t, await waitForBallotState(ann, link, 'refused'), { code: 'too-young', reason: /./ })
  await t.rejects(ann.rookery.polls.vote(link, 0), { code: 'refused' })

  const { link: forEach } = await ann.rookery.polls.create('Which day?', choices, forAll)
  const phone = await open()
  const request = await phone.rookery.devices.request('ann')
  await ann.rookery.devices.add(request)
  await phone.rookery.devices.joined('ann')
  await phone.rookery.polls.open(forEach)
  matches(t, await waitForBallotState(phone, forEach, 'refused'), {
    code: 'other-device',
    reason: /on the first device of 'ann'/,
  })
  await waitForBallotState(ann, forEach, 'drawn')

  const stranger = await open()
  matches(t, await stranger.rookery.polls.open(forEach), { question: 'Which day?', own: {} })
  await t.rejects(stranger.rookery.polls.vote(forEach, 0), { code: 'no-name' })
  const { federationId } = ann.rookery
  const elsewhere = formatPollLink(labelBytes('other', 32), labelBytes('poll', 32))
  await t.rejects(ann.rookery.polls.open(elsewhere), {
    code: 'invalid-input',
    message: /another community/,
  })
  const unknown = formatPollLink(Buffer.from(federationId, 'hex'), labelBytes('poll', 32))
  await t.rejects(ann.rookery.polls.open(unknown), { code: 'unknown-name' })

  clock.leap(8 * dayMs)
  await t.rejects(ann.rookery.polls.vote(forEach, 0), { code: 'refused', message: /over/ })
})

t.test(
  'a device restored from a backup has no ballot, and tells the user where to vote',
  async (t) => {
    const { open, enter } = await votersWorld(t)
    const ann = await enter('ann')
    const { link } = await ann.rookery.polls.create(question, choices, forAll)
    await waitForBallotState(ann, link, 'drawn')
    const place = createInMemoryStorage()
    await restoreHomeFromBackup(place, streamBackupParts(ann.place))
    const restored = await open(place)
    t.strictSame(await restored.rookery.polls.list(), [])
    await restored.rookery.replaceDevices()
    await restored.rookery.polls.open(link)
    matches(t, await waitForBallotState(restored, link, 'refused'), {
      code: 'has-ballot',
      reason: /where you opened the poll first/,
    })
    // A ticket that was obtained earlier stays valid, whichever devices the name lists now.
    matches(t, await ann.rookery.polls.vote(link, 0, { isNow: true }), { own: { state: 'cast' } })
  },
)

t.test("a copy of a page's storage keeps its ballots", async (t) => {
  const { open, enter } = await votersWorld(t)
  const from = { name: 'before', passphrase, scryptCost }
  const to = { name: 'after', passphrase: 'battery', scryptCost }
  const first = await openPageHome(from)
  const ann = await enter('ann', first)
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  await ann.rookery.polls.vote(link, 1)
  await ann.rookery.close()
  await first.close()
  await copyHomeUnderNewKey({
    from: { home: from.name, passphrase },
    to: { home: to.name, passphrase: to.passphrase, scryptCost },
    onCopied: async () => {},
  })
  const second = await openPageHome(to)
  const again = await open(second)
  matches(t, await again.rookery.polls.list(), [{ link, own: { state: 'waiting', choice: 1 } }])
  await again.rookery.close()
  await second.close()
})

t.test('a short-lived program sends a ballot that is due before it closes', async (t) => {
  const { clock, open, enter } = await votersWorld(t)
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  await ann.rookery.polls.vote(link, 0)
  await ann.rookery.close()
  clock.leap(dayMs)
  const short = await open(ann.place)
  await short.rookery.login()
  await short.rookery.close()
  const last = await open(ann.place)
  matches(t, await pollOf(last, link), { own: { state: 'cast', holders: 4 } })
})

t.test('a temporarily wrong clock does not lose a vote', async (t) => {
  const { clock, enter } = await votersWorld(t)
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  await ann.rookery.polls.vote(link, 0)
  clock.aheadMs = 30 * dayMs
  clock.leap(600_000)
  while (!ann.events.some((one) => one.kind === 'poll-changed' && one.poll.isOver)) await pause(20)
  clock.aheadMs = 0
  matches(t, await waitForBallotState(ann, link, 'cast', clock), { choice: 0 })
})

t.test('a member that serves an endless list of ballots cannot block the count', async (t) => {
  let pages = 0
  const endless: ResponseRewriter = (truth) => {
    if (truth.kind !== 'read-ballots') return truth
    pages += 1
    const id = new Uint8Array(32)
    new DataView(id.buffer).setUint32(0, pages)
    return { ...truth, ids: [id], total: 1_000_000 }
  }
  const { clock, enter, answered } = await votersWorld(t, { twists: { 0: endless } })
  const ann = await enter('ann')
  const { link } = await ann.rookery.polls.create(question, choices, forAll)
  await ann.rookery.polls.vote(link, 1, { isNow: true })
  clock.leap(8 * dayMs)
  const counting = ann.rookery.polls.count(link)
  const listed = () => answered('read-ballots').length
  while (listed() < 4) await pause(20)
  // After five more pages, the other members have certainly answered.
  const others = pages + 5
  while (pages < others) await pause(20)
  clock.leap(8 * 60_000)
  const { count } = await counting
  matches(t, count, { votes: [0, 1], members: { counted: 3, all: 4 }, isOwnCounted: true })
})

t.test('retrying a failed creation a day later opens the same poll', async (t) => {
  const { clock, nodes, start, enter } = await votersWorld(t, { nodeShareMs: 5_000 })
  const ann = await enter('ann')
  await Promise.all([nodes[2]?.close(), nodes[3]?.close()])
  await t.rejects(ann.rookery.polls.create(question, choices, forAll), { code: 'no-quorum' })
  await Promise.all([start(2), start(3)])
  clock.leap(dayMs)
  const again = async (): Promise<Poll> => {
    try {
      return await ann.rookery.polls.create(question, choices, forAll)
    } catch (error) {
      // Retry until the client has found the restarted members.
      if (error instanceof ClientError && error.code === 'no-quorum') return again()
      throw error
    }
  }
  matches(t, await again(), { question })
  t.ok(await ann.rookery.polls.create('Which day?', choices, forAll), 'it counts once')
  await t.rejects(ann.rookery.polls.create('Which hour?', choices, forAll), {
    code: 'refused',
    details: { refusal: { code: 'too-many-polls' } },
  })
})

t.test('a member that has moved is asked at its new address in the same call', async (t) => {
  const { nodes, start, enter } = await votersWorld(t, { nodeShareMs: 15_000 })
  const ann = await enter('ann')
  await Promise.all([nodes[2]?.close(), nodes[3]?.close()])
  await untilAllKnowEachOther([...nodes.slice(0, 2), await start(2), await start(3)])
  matches(t, await ann.rookery.polls.create(question, choices, forAll), { question })
})
