/** Tests poll requests to a node: keys, tickets, ballots, and the data that it stores. */

import { readFileSync } from 'node:fs'
import t, { type Test } from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { excludePollsBeforeRestore } from '../../node/polls/database.js'
import { type RunningNode, startNode } from '../../node/start-node.js'
import { bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../proto/basics/days.js'
import { signRegistration } from '../../proto/names/registration.js'
import { ballotId, ballotListSigningBytes, receiptSigningBytes } from '../../proto/polls/ballot.js'
import { isValidTicket } from '../../proto/polls/poll-checks.js'
import {
  encodePollFile,
  type PollFile,
  type PollHeadContent,
  pollSigningBytes,
} from '../../proto/polls/poll-file.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import {
  Caller,
  expectKind,
  newOwner,
  nodeOptions,
  refusal,
  startTestNode,
  testClock,
} from './support/node.js'
import { keysOfNode, openPoll, type Person, signedHead, Voter } from './support/polls.js'

const dayMs = 86_400_000

interface Place {
  readonly node: RunningNode
  readonly clock: ReturnType<typeof testClock>
  readonly caller: Caller
}

async function oneNode(t: Test): Promise<Place> {
  const clock = testClock()
  const node = await startTestNode(t, { clock, elapsedMs: clock, settings: { sweepMs: 20 } })
  return { node, clock, caller: new Caller(node, clock) }
}

async function named({ caller }: Pick<Place, 'caller'>, name: string): Promise<Person> {
  const device = newOwner()
  matches(t, await caller.claim(name, device), { outcome: 'certified' })
  return { name, device }
}

async function pollAt(place: Place, content: Partial<PollHeadContent> = {}): Promise<PollFile> {
  const olga = await named(place, 'olga')
  return openPoll([place.caller], signedHead(place.node, olga, place.clock(), content))
}

/** Reads all ballots in pages of `count`. */
async function readAll({ caller }: Place, { hash: fileHash }: PollFile, count: number) {
  const pages = []
  for (let after: Uint8Array | undefined; ;) {
    const body = { kind: 'read-ballots', fileHash, after, count, isIdsOnly: false } as const
    const page = expectKind(await caller.ask(body), 'read-ballots')
    if (page.ids.length === 0) return pages
    pages.push(page)
    after = page.ids.at(-1)
  }
}

t.test('a name votes once, and any client can count the ballots after the end', async (t) => {
  const place = await oneNode(t)
  const { node, clock, caller } = place
  const file = await pollAt(place)
  const fileHash = file.hash
  const read = expectKind(await caller.ask({ kind: 'read-poll', fileHash }), 'read-poll')
  t.strictSame(read.file.bytes, file.bytes)

  const here = new Map([[0, caller]])
  const held: string[] = []
  for (const [i, name] of ['ann', 'bob', 'cat'].entries()) {
    const voter = new Voter(file, await named(place, name))
    const ballot = voter.vote(await voter.ticket(here), i % 2)
    // A different client submits the ballot, which cannot be linked to its voter.
    const body = { kind: 'cast-ballot', fileHash, ballot } as const
    const { receipt } = expectKind(await new Caller(node, clock).ask(body), 'cast-ballot')
    const id = ballotId(ballot)
    t.ok(nodeSignatures.verifyEd25519(node.nodeKey, receiptSigningBytes(file, id), receipt))
    t.strictSame(
      expectKind(await caller.ask(body), 'cast-ballot').receipt,
      receipt,
      'the same again',
    )
    held.push(bytesToHex(id))
  }
  t.strictSame(node.status().polls, { open: 1, ballots: 3 })

  const early = { kind: 'read-ballots', fileHash, count: 9, isIdsOnly: true } as const
  matches(t, refusal(await caller.ask(early)), {
    code: 'no-ballot',
    sentence: /counted after that/,
  })
  clock.advance(7 * dayMs)
  const pages = await readAll(place, file, 2)
  t.strictSame(
    pages.map(({ ids, ballots, total }) => [ids.length, ballots.length, total]),
    [
      [2, 2, 3],
      [1, 1, 3],
    ],
  )
  const ids = pages.flatMap((page) => page.ids)
  t.strictSame(ids.map(bytesToHex), held.sort())
  t.strictSame(
    pages.flatMap(({ ballots }) => ballots.map((one) => bytesToHex(ballotId(one)))),
    held,
  )
  for (const { signature } of pages) {
    t.ok(nodeSignatures.verifyEd25519(node.nodeKey, ballotListSigningBytes(file, ids), signature))
  }
  matches(t, await caller.ask(early), { ids: { length: 3 }, ballots: [] })
  matches(t, node.status().polls, { open: 0 })
})

t.test('each name gets one ticket, only on its first device, however often it asks', async (t) => {
  const place = await oneNode(t)
  const { caller, clock } = place
  const file = await pollAt(place)
  const ann = await named(place, 'ann')
  const voter = new Voter(file, ann)
  const first = expectKind(await voter.draw(caller), 'draw-ballot')
  t.strictSame(await voter.draw(new Caller(place.node, clock)), first, 'the same again')
  matches(t, refusal(await new Voter(file, ann).draw(caller)), {
    code: 'has-ballot',
    sentence: /already have a ballot/,
    retry: false,
  })

  const [laptop, phone] = [newOwner(), newOwner()]
  const devices = [laptop.publicKey, phone.publicKey]
  matches(t, await caller.claim('bob', newOwner(), { devices }), { outcome: 'certified' })
  const onPhone = new Voter(file, { name: 'bob', device: phone })
  matches(t, refusal(await onPhone.draw(caller)), { code: 'other-device' })
  expectKind(await new Voter(file, { name: 'bob', device: laptop }).draw(caller), 'draw-ballot')
  const nobody = new Voter(file, { name: 'nobody', device: phone })
  matches(t, refusal(await nobody.draw(caller)), { code: 'unknown-name' })

  // The point at infinity, an invalid encoding and a point outside the subgroup must not use up the ticket.
  const cat = new Voter(file, await named(place, 'cat'))
  const zero = new Uint8Array(96)
  zero[0] = 0xc0
  const outside = new Uint8Array(96)
  outside[0] = 0x80
  outside[95] = 2
  for (const point of [zero, new Uint8Array(96), outside]) {
    matches(t, refusal(await cat.draw(caller, point)), { code: 'malformed' })
  }
  const notes = [await cat.note(0, caller)]
  expectKind(await cat.sign(caller, notes), 'sign-ticket')

  matches(t, refusal(await cat.sign(caller, [])), { code: 'bad-signature', sentence: /Too few/ })
  const other = new Voter(file, cat.person)
  matches(
    t,
    refusal(await other.sign(caller, notes)),
    { code: 'bad-signature' },
    'of another ticket',
  )
})

t.test('a restart between obtaining a ticket and voting changes nothing', async (t) => {
  const place = await oneNode(t)
  const { node, clock, caller } = place
  const file = await pollAt(place)
  const [ann, bob] = [await named(place, 'ann'), await named(place, 'bob')]
  const voter = new Voter(file, ann)
  const first = await voter.draw(caller)
  await node.close()

  const options = { clock, elapsedMs: clock }
  const again = await startNode(nodeOptions(node.paths.directory, options))
  const there = new Caller(again, clock)
  t.strictSame(await voter.draw(there), first)
  matches(t, refusal(await new Voter(file, ann).draw(there)), { sentence: /already/ })
  const ballot = voter.vote(await voter.ticket(new Map([[0, there]])), 1)
  const body = { kind: 'cast-ballot', fileHash: file.hash, ballot } as const
  const receipt = expectKind(await there.ask(body), 'cast-ballot')
  await again.close()

  // Simulates a restore: issued tickets stay valid, and no name gets a second one.
  excludePollsBeforeRestore(node.paths.polls, utcDayNumberOf(clock()))
  const restored = await startTestNode(t, { ...options, dataDirectory: node.paths.directory })
  const last = new Caller(restored, clock)
  t.strictSame(await last.ask(body), receipt)
  t.strictSame(await voter.draw(last), first)
  matches(t, refusal(await new Voter(file, bob).draw(last)), { sentence: /restored from a backup/ })
  const head = signedHead(restored, bob, clock())
  const asked = { kind: 'open-poll', ...head, day: 0 } as const
  matches(t, refusal(await last.ask(asked)), { sentence: /restored from a backup.* or later/ })
  clock.advance(2 * dayMs)
  await openPoll([last], signedHead(restored, bob, clock()))
})

t.test("a name must have the poll's minimum age on its first day", async (t) => {
  const place = await oneNode(t)
  const { clock, caller } = place
  const ann = await named(place, 'ann')
  clock.advance(3 * dayMs)
  const bob = await named(place, 'bob')
  clock.advance(5 * dayMs)
  const file = await pollAt(place, { ageDays: 7, lastDay: utcDayNumberOf(clock()) + 20 })
  expectKind(await new Voter(file, ann).draw(caller), 'draw-ballot')
  clock.advance(9 * dayMs)
  const young = new Voter(file, bob)
  matches(t, refusal(await young.draw(caller)), {
    code: 'too-young',
    sentence: new RegExp(`on ${formatDayAsIsoDate(file.head.firstDay - 8)} or earlier can vote`),
  })

  // An owner who retires and reclaims a name keeps its age. For a new owner, the age starts again.
  const retire = async (one: Person) => {
    const newest = expectKind(await caller.ask({ kind: 'lookup', name: one.name }), 'lookup')
    if (newest.outcome !== 'found') throw new Error('it is registered')
    const previous = newest.certificate.registration
    const content = caller.content(one.name, one.device, {
      sequence: 1,
      previous: previous.id,
      action: 'retire',
      devices: [],
      homeNodes: [],
    })
    const registration = signRegistration(content, one.device, 0)
    matches(t, await caller.register(registration, one.device), { outcome: 'certified' })
    return registration.id
  }
  const cat = newOwner()
  const previous = await retire(ann)
  matches(t, await caller.claim('ann', cat, { sequence: 2, previous }), { outcome: 'certified' })
  matches(t, refusal(await new Voter(file, { name: 'ann', device: cat }).draw(caller)), {
    sentence: /too new/,
  })
})

t.test('a too-young refusal names the last registration day that is eligible', async (t) => {
  const place = await oneNode(t)
  const { clock, caller } = place
  const lastDay = utcDayNumberOf(clock()) + 1
  clock.advance((lastDay + 1) * dayMs - 1 - clock())
  const ann = await named(place, 'ann')
  clock.advance(1)
  const bob = await named(place, 'bob')
  clock.advance(7 * dayMs + 7_200_000)
  const file = await pollAt(place, { ageDays: 7 })
  expectKind(await new Voter(file, ann).draw(caller), 'draw-ballot')
  matches(t, refusal(await new Voter(file, bob).draw(caller)), {
    code: 'too-young',
    sentence: new RegExp(`registered on ${formatDayAsIsoDate(lastDay)} or earlier`),
  })
})

t.test('refuses invalid polls and polls beyond the quota', async (t) => {
  const place = await oneNode(t)
  const { node, clock, caller } = place
  const olga = await named(place, 'olga')
  const today = utcDayNumberOf(clock())
  const ask = async (who: Person, content: Partial<PollHeadContent> = {}) =>
    refusal(
      await caller.ask({ kind: 'open-poll', ...signedHead(node, who, clock(), content), day: 0 }),
    )
  matches(t, await ask({ name: 'olga', device: newOwner() }), {
    sentence: /need a name to take part/,
  })
  matches(t, await ask(olga, { epoch: 1 }), { code: 'unknown-epoch' })
  matches(t, await ask(olga, { federationId: new Uint8Array(32) }), { code: 'wrong-federation' })
  matches(t, await ask(olga, { firstDay: today + 2 }), { sentence: /Check your clock/ })
  const forged = { ...signedHead(node, olga, clock()), signature: new Uint8Array(64) }
  matches(t, refusal(await caller.ask({ kind: 'open-poll', ...forged, day: 0 })), {
    code: 'bad-signature',
  })

  const signed = signedHead(node, olga, clock())
  const keys = await keysOfNode(caller, signed)
  t.strictSame(await keysOfNode(caller, signed), keys, 'the same again')
  const foreign = await keysOfNode(caller, signedHead(node, olga, clock()))
  matches(t, await ask(olga), { code: 'too-many-polls' })
  const keep = (file: PollFile) => caller.ask({ kind: 'keep-poll', file })
  matches(t, refusal(await keep(encodePollFile(signed, [{ member: 0, keys: foreign }]))), {
    sentence: /does not take part in this poll/,
  })
  const changed = { ...signed, signature: new Uint8Array(64) }
  matches(t, refusal(await keep(encodePollFile(changed, [{ member: 0, keys }]))), {
    code: 'bad-signature',
  })
  const file = encodePollFile(signed, [{ member: 0, keys }])
  expectKind(await keep(file), 'keep-poll')
  expectKind(await keep(file), 'keep-poll')
  // P-256 signatures are randomised, so signing again yields a different poll file.
  const second = { ...signed, signature: olga.device.sign(pollSigningBytes(signed.head)) }
  matches(t, refusal(await keep(encodePollFile(second, [{ member: 0, keys }]))), {
    sentence: /already exists with another content/,
  })
  matches(t, refusal(await caller.ask({ kind: 'read-poll', fileHash: new Uint8Array(32) })), {
    code: 'no-ballot',
  })
  clock.advance(31 * dayMs)
  await keysOfNode(caller, signedHead(node, olga, clock()))
})

t.test('refuses the third of three concurrent polls by one name', async (t) => {
  const place = await oneNode(t)
  const { node, clock, caller } = place
  const olga = await named(place, 'olga')
  const asked = Array.from({ length: 3 }, () => {
    return caller.ask({ kind: 'open-poll', ...signedHead(node, olga, clock()), day: 0 })
  })
  const answers = await Promise.all(asked)
  t.strictSame(answers.map(({ kind }) => kind).sort(), ['open-poll', 'open-poll', 'refusal'])
  matches(t, node.status().polls, { open: 2 })
})

t.test(
  'two different choices with one ticket cancel each other, and a third is refused',
  async (t) => {
    const place = await oneNode(t)
    const { caller, clock, node } = place
    const file = await pollAt(place, { choices: ['one', 'two', 'three'] })
    const fileHash = file.hash
    const voter = new Voter(file, await named(place, 'ann'))
    const ticket = await voter.ticket(new Map([[0, caller]]))
    const cast = (choice: number, changes = {}) => {
      const ballot = { ...voter.vote(ticket, choice), ...changes }
      return caller.ask({ kind: 'cast-ballot', fileHash, ballot })
    }
    const stolen = { ...ticket, signature: ticket.signature.with(90, 1) }
    matches(t, refusal(await cast(0, { ticket: stolen })), { code: 'bad-signature' })
    matches(t, refusal(await cast(0, { choice: 1 })), { code: 'bad-signature' })
    matches(t, refusal(await cast(3)), { code: 'bad-signature' })
    expectKind(await cast(0), 'cast-ballot')
    expectKind(await cast(1), 'cast-ballot')
    matches(t, refusal(await cast(2)), { sentence: /does not count/ })
    matches(t, node.status().polls, { ballots: 2 })

    clock.advance(7 * dayMs)
    matches(t, refusal(await cast(2)), { code: 'poll-over' })
    expectKind(await cast(0), 'cast-ballot')
    const late = new Voter(file, await named(place, 'late'))
    matches(t, refusal(await late.draw(caller)), { sentence: /This poll is over/ })
    await readAll(place, file, 9)
    clock.advance(-7 * dayMs)
    matches(
      t,
      refusal(await cast(2)),
      { sentence: /over/ },
      'what was signed stays, whatever the clock',
    )
  },
)

t.test('a pass has a key for each day', async (t) => {
  const place = await oneNode(t)
  const { caller, clock } = place
  const today = utcDayNumberOf(clock())
  const file = await pollAt(place, { kind: 'pass', choices: [], lastDay: today + 30 })
  const ann = await named(place, 'ann')
  const here = new Map([[0, caller]])
  for (const day of [0, 3]) {
    t.ok(isValidTicket(file, await new Voter(file, ann, day).ticket(here), 1))
  }
  matches(t, refusal(await new Voter(file, ann, 3).draw(caller)), { sentence: /already/ })
  matches(t, refusal(await new Voter(file, ann, 31).draw(caller)), { code: 'malformed' })
  clock.advance(2 * dayMs)
  matches(t, refusal(await new Voter(file, ann, 1).draw(caller)), {
    sentence: /are no longer available/,
  })
  const body = { kind: 'read-ballots', fileHash: file.hash, count: 1, isIdsOnly: true } as const
  matches(t, refusal(await caller.ask(body)), { sentence: /not counted/ })
})

t.test(
  'the disk reveals neither who voted nor in which order, and old polls are deleted',
  async (t) => {
    const place = await oneNode(t)
    const { caller, clock, node } = place
    const file = await pollAt(place)
    const keys: Uint8Array[] = []
    for (let i = 0; i < 8; i++) {
      const voter = new Voter(file, await named(place, `voter-${i}`))
      const ballot = voter.vote(await voter.ticket(new Map([[0, caller]])), 0)
      await caller.ask({ kind: 'cast-ballot', fileHash: file.hash, ballot })
      keys.push(ballotId(ballot))
    }
    const disk = () =>
      concatBytes(...['', '-wal'].map((end) => readFileSync(`${node.paths.polls}${end}`)))
    const sorted = keys.map(bytesToHex).sort()
    const placesOf = () => {
      const bytes = Buffer.from(disk())
      return sorted.map((id) => bytes.indexOf(id, 0, 'hex'))
    }
    // SQLite fills a page from its end, so later rows have lower offsets.
    await until(() => {
      const places = placesOf()
      return places.every((at, i) => at > 0 && (i === 0 || at < (places[i - 1] ?? 0)))
    }, 'ballots lie in the order of their ids')
    t.notMatch(Buffer.from(disk()).toString('latin1'), /voter-/)

    clock.advance(66 * dayMs)
    await readAll(place, file, 9)
    matches(t, node.status().polls, { ballots: 8 }, 'for 60 days after the end')
    clock.advance(2 * dayMs)
    await until(() => node.status().polls?.ballots === 0, 'it is removed')
    const gone = { kind: 'read-poll', fileHash: file.hash } as const
    await until(
      () => Buffer.from(disk()).indexOf(file.head.id) === -1,
      'the disk has nothing of it',
    )
    matches(t, refusal(await caller.ask(gone)), { code: 'no-ballot' })
  },
)
