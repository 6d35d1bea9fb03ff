/** A node erases the data of a retired name. The tests search the files of its data directory for that data. */
import { randomBytes } from 'node:crypto'
import { copyFileSync, cpSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { InvitationCodeStore } from '../../node/invitations/invitations.js'
import { startRetirementEraser } from '../../node/names/retirement-eraser.js'
import { defaultSettings, type NodeSettings } from '../../node/settings.js'
import type { RunningNode } from '../../node/start-node.js'
import { realTimers } from '../../node/timers.js'
import { dayMs } from '../../proto/basics/days.js'
import { parseInvitationCode } from '../../proto/invites/invitation-code.js'
import { signRegistration } from '../../proto/names/registration.js'
import type { RequestBody } from '../../proto/requests/requests.js'
import { certify, claimName, testFederation, testSigner } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { messageTo } from './support/mailboxes.js'
import { Caller, expectKind, newOwner, refusal, startTestNode } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'

const sweepMs = 20
const neverMs = dayMs
const { mailboxes, shelf, rings } = defaultSettings
const quickSweeps: Partial<NodeSettings> = {
  sweepMs,
  mailboxes: { ...mailboxes, sweepMs },
  shelf: { ...shelf, sweepMs },
  rings: { ...rings, sweepMs },
}

type Traces = Readonly<Record<string, Uint8Array>>

const bytes = (length: number) => new Uint8Array(randomBytes(length))

/** Returns the labels of the traces that any file contains. The directory of names is public, and is skipped. */
function tracesIn(directory: string, traces: Traces): string[] {
  const contents = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('names.sqlite'))
    .map(({ name }) => readFileSync(join(directory, name)))
  const isFound = (trace: Uint8Array) => contents.some((one) => one.includes(Buffer.from(trace)))
  return Object.entries(traces).flatMap(([label, trace]) => (isFound(trace) ? label : []))
}

/** Registers a name, and makes its home node store every kind of data for it. */
async function storeEverythingFor(node: RunningNode, name: string) {
  const [owner, device] = [newOwner(), newOwner()]
  const [user, sender] = [new Caller(node, Date.now), new Caller(node, Date.now)]
  const content = user.content(name, owner, { devices: [device.publicKey] })
  const claim = signRegistration(content, owner, 0)
  expectKind(await user.register(claim, owner), 'register')
  expectKind(await user.session('login', name, device), 'login')
  const { messageId, envelope, receiptHash } = messageTo(name)
  const traces = {
    name: new TextEncoder().encode(name),
    device: device.publicKey,
    messageId,
    envelope,
    keyPackage: bytes(40),
    lastResort: bytes(40),
    contactToken: bytes(16),
    pushToken: bytes(32),
    pushRelay: bytes(32),
    fileBeforeToken: bytes(100),
    fileOfStranger: bytes(100),
  }
  const upload = (piece: Uint8Array) =>
    ({ kind: 'shelve', name, fileId: bytes(32), number: 0, pieces: 1, piece }) as const
  const { keyPackage, lastResort } = traces
  const requests: readonly [Caller, RequestBody][] = [
    [sender, { kind: 'send', recipient: name, messageId, envelope, receiptHash }],
    [sender, upload(traces.fileBeforeToken)],
    [user, { kind: 'contact-words', words: [{ number: 1, word: traces.contactToken }] }],
    [sender, upload(traces.fileOfStranger)],
    [
      user,
      {
        kind: 'publish-key-packages',
        packages: [keyPackage],
        lastResort,
        lifetimeSeconds: 86_400,
        replace: false,
      },
    ],
    [
      user,
      { kind: 'leave-ring-number', place: { node: traces.pushRelay, number: traces.pushToken } },
    ],
  ]
  for (const [caller, body] of requests) expectKind(await caller.ask(body), body.kind)
  async function retireAt(other: RunningNode): Promise<void> {
    const changes = { sequence: 1, previous: claim.id, action: 'retire', homeNodes: [] } as const
    const answer = await new Caller(other, Date.now).claim(name, owner, changes)
    if (expectKind(answer, 'register').outcome !== 'certified') throw new Error('not certified')
  }
  return { traces, retireAt }
}

/** Stores data for two names. Only the first one will be retired. */
async function twoNames(t: Test, node: RunningNode) {
  const gone = await storeEverythingFor(node, 'gone-for-good')
  const { traces: kept } = await storeEverythingFor(node, 'here-to-stay')
  const stored = tracesIn(node.paths.directory, gone.traces)
  t.strictSame(stored, Object.keys(gone.traces), 'the search finds everything at first')
  async function expectErasedAt(running: RunningNode): Promise<void> {
    const { directory } = running.paths
    await until(() => tracesIn(directory, gone.traces).length === 0, 'no file has a trace')
    t.strictSame(tracesIn(directory, kept), Object.keys(kept), 'the other name keeps its data')
    matches(t, running.status(), { shelf: { files: 2, bytes: 200 }, rings: { devices: 1 } })
  }
  return { retireAt: gone.retireAt, traces: gone.traces, expectErasedAt }
}

t.test('a running node erases the data at once', async (t) => {
  const settings = { ...quickSweeps, sweepMs: neverMs }
  const node = await startTestNode(t, { clock: Date.now, settings })
  const { retireAt, expectErasedAt } = await twoNames(t, node)
  await retireAt(node)
  await expectErasedAt(node)
  t.equal(node.status().sessions, 1)
})

t.test('a restart finishes what a crash or an earlier version has left', async (t) => {
  const first = await startTestNode(t, { clock: Date.now })
  const { retireAt, traces, expectErasedAt } = await twoNames(t, first)
  await first.close()
  const { directory, store } = first.paths
  const copy = join(temporaryDirectory(t), 'data')
  cpSync(directory, copy, { recursive: true })
  const start = (dataDirectory: string, settings: Partial<NodeSettings>) =>
    startTestNode(t, { clock: Date.now, dataDirectory, settings })
  const second = await start(directory, { shelf: { ...shelf, sweepMs: neverMs } })
  await retireAt(second)
  await second.close()

  t.ok(tracesIn(directory, traces).includes('fileOfStranger'), 'the node has stopped halfway')
  await expectErasedAt(await start(directory, quickSweeps))

  copyFileSync(store, join(copy, 'names.sqlite'))
  t.strictSame(tracesIn(copy, traces), Object.keys(traces), 'only the RETIRE is stored')
  await expectErasedAt(await start(copy, quickSweeps))
})

t.test('a member that was away erases the data when it catches up', async (t) => {
  const cluster = foundTestNodeCluster(t, 4)
  const [away, other] = await Promise.all(cluster.directories.map((one) => cluster.start(one)))
  if (away === undefined || other === undefined) throw new Error('four members')
  const { retireAt, expectErasedAt } = await twoNames(t, away)
  await away.close()
  await retireAt(other)
  const settings = { ...quickSweeps, sweepMs: neverMs }
  await expectErasedAt(await cluster.start(away.paths.directory, { settings }))
})

t.test('a name that is claimed again has no old files, and keeps new ones', async (t) => {
  const node = await startTestNode(t, { clock: Date.now, settings: quickSweeps })
  const [caller, owner] = [new Caller(node, Date.now), newOwner()]
  let last: { sequence: number; previous?: Uint8Array } = { sequence: 0 }
  async function register(action: 'claim' | 'retire'): Promise<void> {
    const changes = { ...last, action, ...(action === 'retire' && { homeNodes: [] }) }
    const registration = signRegistration(caller.content('ada', owner, changes), owner, 0)
    expectKind(await caller.register(registration, owner), 'register')
    last = { sequence: last.sequence + 1, previous: registration.id }
  }
  const chunk = { kind: 'shelve', name: 'ada', number: 0, pieces: 1, piece: bytes(50) } as const
  const take = (fileId: Uint8Array) =>
    caller.ask({ kind: 'take-piece', fileId, number: 0, bytesMax: 50 })
  const [before, after] = [bytes(32), bytes(32)]
  await register('claim')
  expectKind(await caller.ask({ ...chunk, fileId: before }), 'shelve')
  await register('retire')
  await register('claim')
  expectKind(await caller.ask({ ...chunk, fileId: after }), 'shelve')
  t.equal(refusal(await take(before)).code, 'stale')
  await until(() => node.status().shelf.files === 1)
  t.strictSame(await take(after), { kind: 'take-piece', piece: chunk.piece })
})

t.test('a RETIRE that arrives after the next claim erases nothing', async (t) => {
  const federation = testFederation(1)
  const previous = claimName(federation, 'ada').id
  const changes = { action: 'retire', sequence: 1, previous, homeNodes: [] } as const
  const retirement = certify(federation, claimName(federation, 'ada', changes))
  const next = claimName(federation, 'ada', { sequence: 2, previous: retirement.registration.id })
  let newest = certify(federation, next)
  const calls: unknown[] = []
  const eraser = startRetirementEraser({
    names: {
      newest: () => ({ certificate: newest, storedAtMs: 0 }),
      retiredNamesAfter: () => ({ retired: [], last: undefined }),
    },
    eraseStoredData: async (name) => calls.push(`data of ${name}`),
    endSessions: (name) => calls.push(`sessions of ${name}`),
    sweep: () => undefined,
    timers: realTimers(Date.now),
    sweepMs: neverMs,
    onFault: (fault) => calls.push(fault),
  })
  t.teardown(eraser.close)
  eraser.onCertified(retirement)
  t.strictSame(calls, [])
  newest = retirement
  eraser.onCertified(retirement)
  t.strictSame(calls, ['sessions of ada', 'data of ada'])
})

t.test('the invitations keep only the count of this month', async (t) => {
  const node = await startTestNode(t, { clock: Date.now })
  const name = 'gone-for-good'
  const [caller, owner] = [new Caller(node, Date.now), newOwner()]
  const claim = signRegistration(caller.content(name, owner), owner, 0)
  expectKind(await caller.register(claim, owner), 'register')
  await node.close()
  const { directory, invitations: path } = node.paths
  const open = () =>
    new InvitationCodeStore({
      path,
      federationId: node.federationId,
      nodeKey: testSigner('node'),
      issuedAtAgeMs: dayMs,
      oldestEpoch: () => 0,
      names: { certificateAt: () => undefined, hasCertified: () => false },
    })
  const nowMs = Date.now()
  const before = open()
  const code = parseInvitationCode(before.make(1)[0] ?? '')?.secret ?? bytes(16)
  before.vouch({ code, registrationId: claim.id }, nowMs)
  // The count is for a later month, so that no month can end during the test.
  const laterMs = nowMs + 40 * dayMs
  const left = before.leave(name, [bytes(32)], laterMs)
  before.close()
  const traces = { registration: claim.id, name: new TextEncoder().encode(name) }
  t.strictSame(tracesIn(directory, traces), ['registration', 'name'])

  const options = { clock: Date.now, dataDirectory: directory, settings: quickSweeps }
  const again = await startTestNode(t, options)
  const changes = { sequence: 1, previous: claim.id, action: 'retire', homeNodes: [] } as const
  expectKind(await new Caller(again, Date.now).claim(name, owner, changes), 'register')
  await until(() => !tracesIn(directory, traces).includes('registration'))
  await again.close()

  const after = open()
  t.teardown(() => after.close())
  t.throws(() => after.vouch({ code, registrationId: bytes(32) }, nowMs), /was already used/)
  t.equal(after.counts(nowMs).vouchedToday, 1, 'the voucher number stays used')
  after.sweep(laterMs)
  t.equal(after.leave(name, [], laterMs), left, 'claiming the name again resets no limit')
  after.sweep(laterMs + 31 * dayMs)
  t.strictSame(tracesIn(directory, traces), [])
})
