/** Tests how a node handles client requests, and the responses that it sends. */
import { randomBytes } from 'node:crypto'
import Database from 'better-sqlite3'
import t from 'tap'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { createLoggers } from '../../node/loggers.js'
import { manifestPage, presencePage, presencePageBytesMax } from '../../node/requests/hello.js'
import { createRateLimitReport } from '../../node/requests/rate-limit-report.js'
import { defaultSettings } from '../../node/settings.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  mixnetAddressLengthMax,
  multiaddrLengthMax,
  multiaddrsMax,
  replyPacketBytes,
  requestBytesMax,
} from '../../proto/limits.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { signPresence, verifyPresenceSignature } from '../../proto/members/presence.js'
import { readAbsence, verifyAbsenceSignature } from '../../proto/names/absence.js'
import { signRegistration } from '../../proto/names/registration.js'
import {
  decodeResponse,
  encodeRequest,
  encodeResponse,
  registerSigningBytes,
} from '../../proto/requests/requests.js'
import * as wire from '../../proto/wire.js'
import { extendFederation, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import {
  Caller,
  expectKind,
  newOwner,
  newTag,
  refusal,
  startTestNode,
  testClock,
} from './support/node.js'

/** Encodes a request that our own encoder would not. */
function foreign(message: wire.Request.$Properties, extra: readonly number[] = []): Uint8Array {
  return Buffer.concat(
    [[1], wire.Request.encode(message).finish(), Uint8Array.from(extra)].map((part) =>
      Uint8Array.from(part),
    ),
  )
}

t.test('answers Hello, Presence and Challenge requests', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, admissionBits: 7 })
  const caller = new Caller(node, clock)

  const hello = expectKind(
    await caller.ask({ kind: 'hello', versions: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14] }),
    'hello',
  )
  matches(t, hello, {
    version: 13,
    more: false,
    timeMs: clock(),
    limits: { requestBytesMax, sessionSeconds: 86_400 },
  })
  t.equal(hello.manifests.length, 1)
  const earlier = expectKind(await caller.ask({ kind: 'hello', versions: [1, 6] }), 'hello')
  t.equal(earlier.challenges, undefined, 'a client of version 6 would refuse the challenges')
  const known = await caller.ask({ kind: 'hello', versions: [1], knownEpoch: 0 })
  matches(t, known, { version: 1, manifests: [] }, 'a client of an earlier version')
  t.strictSame(expectKind(known, 'hello').manifests, [])
  matches(t, refusal(await caller.ask({ kind: 'hello', versions: [14] })), {
    code: 'unsupported-version',
    retry: false,
  })

  const { nodes } = expectKind(await caller.ask({ kind: 'presence' }), 'presence')
  const [self] = nodes
  if (self === undefined) throw new Error('a node knows itself')
  verifyPresenceSignature(self, nodeSignatures)
  matches(t, self, { mixnetAddress: node.address, role: 'member', state: 'serving', namesCount: 0 })

  const challenge = expectKind(
    await caller.ask({ kind: 'challenge', purpose: 'register' }),
    'challenge',
  )
  matches(t, challenge, { validMs: 120_000, admissionBits: 7 })
})

t.test('the presence reflects new names at the next heartbeat', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, settings: { namesRootMs: 1 } })
  const caller = new Caller(node, clock)
  const presence = async () => {
    const { nodes } = expectKind(await caller.ask({ kind: 'presence' }), 'presence')
    const [self] = nodes
    if (self === undefined) throw new Error('a node knows itself')
    return self
  }
  const empty = await otherRoot(undefined)
  clock.advance(5_000)
  const before = await presence()
  t.equal(Buffer.from(before.namesRoot ?? []).toString('hex'), empty)
  await caller.claim('ada', newOwner())
  t.strictSame((await presence()).bytes, before.bytes)
  await otherRoot(empty)
  clock.advance(5_000)
  const after = await presence()
  t.equal(after.namesCount, 1)
  t.notSame(after.namesRoot, before.namesRoot)

  /** Waits until the node has computed a different names root. */
  async function otherRoot(than: string | undefined): Promise<string | undefined> {
    for (;;) {
      const { namesRoot } = node.status()
      if (namesRoot !== than) return namesRoot
      await new Promise((resolve) => setTimeout(resolve, 1))
    }
  }
})

t.test('pages manifests by size, with at least one per page', async (t) => {
  let federation = testFederation(1)
  for (let epoch = 1; epoch <= 4; epoch++) federation = extendFederation(federation)
  const { chain } = federation
  const epochs = (known: number | undefined, bytesMax: number) => {
    const { manifests, more } = manifestPage(chain, known, bytesMax)
    return [manifests.map((one) => one.manifest.epoch), more]
  }
  t.strictSame(epochs(undefined, 1_000_000), [[0, 1, 2, 3, 4], false])
  t.strictSame(epochs(undefined, 1), [[0], true])
  t.strictSame(epochs(2, 1), [[3], true])
  t.strictSame(epochs(3, 1), [[4], false])
  t.strictSame(epochs(4, 1_000), [[], false])
  t.strictSame(epochs(9, 1_000), [[], false])
  t.equal(newestManifestOf(chain).manifest.epoch, 4)
})

t.test('pages presences by size, in ascending order of node key', async (t) => {
  const { federationId, members } = testFederation(64)
  const nodes = members.map(({ node }) =>
    signPresence(
      {
        federationId,
        nodeKey: node.publicKey,
        issuedAtMs: 1,
        mixnetAddress: 'a'.repeat(mixnetAddressLengthMax),
        multiaddrs: Array.from({ length: multiaddrsMax }, () => 'm'.repeat(multiaddrLengthMax)),
        version: '1',
        role: 'member',
        state: 'serving',
        epoch: 0,
        namesCount: 0,
        packetsSentLastSecond: 0,
        packetsReceivedLastSecond: 0,
        loopProbesSent: 0,
        loopProbesReturned: 0,
      },
      node,
    ),
  )
  const listed: string[] = []
  for (let after: Uint8Array | undefined, more = true; more;) {
    const page = presencePage(nodes, after, presencePageBytesMax)
    const body = { kind: 'presence', ...page } as const
    t.ok(encodeResponse({ requestId: randomBytes(16), body }).length <= presencePageBytesMax + 100)
    listed.push(...page.nodes.map(({ nodeKey }) => bytesToHex(nodeKey)))
    after = page.nodes.at(-1)?.nodeKey
    more = page.more
  }
  t.strictSame(listed, nodes.map(({ nodeKey }) => bytesToHex(nodeKey)).sort())
  t.equal(presencePage(nodes, undefined, 1).nodes.length, 1, 'at least one at a time')
})

t.test(
  'answers a lookup of an unknown name with a signed absence bound to the request',
  async (t) => {
    const clock = testClock()
    const node = await startTestNode(t, { clock })
    const id = randomBytes(16)
    const answer = await new Caller(node, clock).ask({ kind: 'lookup', name: 'nobody' }, id)
    const found = expectKind(answer, 'lookup')
    if (found.outcome !== 'absent') throw new Error(found.outcome)
    const absence = verifyAbsenceSignature(
      readAbsence({ absence: found.absence.bytes, signature: found.absence.signature }),
      nodeSignatures,
    )
    t.strictSame(absence.requestId, new Uint8Array(id))
    matches(t, absence, { name: 'nobody', epoch: 0 })
  },
)

t.test('a lookup of several names returns as many as fit into one reply packet', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const owner = newOwner()
  const devices = Array.from({ length: 8 }, () => newOwner().publicKey)
  await caller.claim('small', owner)
  await caller.claim('large', owner, { devices })
  await caller.claim('larger', owner, { devices })
  const ask = async (name: string, ...more: string[]) => {
    const id = randomBytes(16)
    const frame = encodeRequest({ id, body: { kind: 'lookup', name, more } })
    const bytes = (await node.handle(frame, caller.tag)) ?? new Uint8Array()
    const { kind, more: further = [], ...first } = expectKind(decodeResponse(bytes).body, 'lookup')
    const names = [first, ...further].map((one) => {
      if (one.outcome === 'absent') t.strictSame(one.absence.requestId, new Uint8Array(id))
      if (one.outcome === 'absent') return one.absence.name
      return one.outcome === 'found' ? one.certificate.registration.name : one.outcome
    })
    t.ok(bytes.length <= replyPacketBytes, `${names.length} names in ${bytes.length} bytes`)
    return names
  }
  t.strictSame(await ask('small', 'nobody', 'none', 'no-one'), [
    'small',
    'nobody',
    'none',
    'no-one',
  ])
  t.strictSame(await ask('nobody', 'small'), ['nobody', 'small'])
  const three = ['large', 'larger', 'small'] as const
  t.strictSame(await ask(...three), three)
  t.strictSame(await ask(...three, 'nobody'), three, 'the last does not fit')
})

t.test('refuses or drops malformed requests', async (t) => {
  const node = await startTestNode(t)
  const id = randomBytes(16)
  const code = async (bytes: Uint8Array) => {
    const answer = await node.handle(bytes, newTag())
    if (answer === undefined) return 'no answer'
    const { requestId, body } = decodeResponse(answer)
    t.strictSame(requestId, new Uint8Array(id), 'the refusal names its request')
    return refusal(body).code
  }
  const ping = { id, ping: {} }
  const oversized = Buffer.concat([foreign(ping), Buffer.alloc(requestBytesMax)])
  const table: readonly [string, Uint8Array, string][] = [
    ['no body', foreign({ id }), 'malformed'],
    ['an unknown field', foreign(ping, [0xf8, 0x07, 0x01]), 'malformed'],
    ['an unknown request', foreign({ id }, [0xa2, 0x01, 0x00]), 'malformed'],
    ['two bodies', foreign(ping, [0x1a, 0x00]), 'malformed'],
    ['trailing garbage', foreign(ping, [0xff]), 'malformed'],
    ['an unknown purpose', foreign({ id }, [0x22, 0x02, 0x08, 0x09]), 'malformed'],
    ['no purpose', foreign({ id, challenge: {} }), 'malformed'],
    ['no versions', foreign({ id, hello: {} }), 'malformed'],
    ['upper case', foreign({ id, lookup: { names: ['Ada'] } }), 'invalid-name'],
    ['no name', foreign({ id, lookup: {} }), 'invalid-name'],
    ['no registration', foreign({ id, register: {} }), 'malformed'],
    ['an oversized frame', oversized, 'oversized'],
    ['a short id', foreign({ id: id.subarray(1), ping: {} }), 'no answer'],
    ['no id', foreign({ ping: {} }), 'no answer'],
    ['nothing', Uint8Array.of(1), 'no answer'],
    ['garbage', Uint8Array.of(1, 0xff, 0xff, 0xff), 'no answer'],
  ]
  for (const [what, bytes, expected] of table) t.equal(await code(bytes), expected, what)
})

t.test('ignores frames of other protocols and requests without a reply address', async (t) => {
  const node = await startTestNode(t)
  const ping = encodeRequest({ id: randomBytes(16), body: { kind: 'ping' } })
  t.equal(await node.handle(Buffer.from('{"action":"query"}'), newTag()), undefined)
  t.equal(await node.handle(new Uint8Array(), newTag()), undefined)
  t.equal(await node.handle(ping, undefined), undefined)
  t.equal(await node.handle(Buffer.from('{"action":"query"}'), undefined), undefined)
  matches(t, node.status().requests, { requests: 0, foreign: 2, dropped: { anonymous: 2 } })
})

t.test('a repeated request gets the cached response, separately for each sender', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, settings: { answeredMs: 60_000 } })
  const caller = new Caller(node, clock)
  const id = randomBytes(16)
  const frame = encodeRequest({ id, body: { kind: 'challenge', purpose: 'login' } })
  const first = await node.handle(frame, caller.tag)
  t.strictSame(await node.handle(frame, caller.tag), first)
  t.equal(node.status().requests.repeats, 1)
  t.notSame(await node.handle(frame, newTag()), first)
  clock.advance(60_001)
  t.notSame(await node.handle(frame, caller.tag), first, 'forgotten after a while')
})

t.test('a registration repeated while it is being decided is decided once', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const owner = newOwner()
  const id = randomBytes(16)
  const [first, second] = await Promise.all([
    caller.claim('ada', owner),
    caller.claim('ada', owner),
  ])
  t.strictSame([first, second].map((body) => body.kind === 'register' && body.outcome).sort(), [
    'certified',
    'taken',
  ])
  const frame = encodeRequest({ id, body: { kind: 'lookup', name: 'ada' } })
  const answers = await Promise.all([1, 2, 3].map(() => node.handle(frame, caller.tag)))
  t.strictSame(answers[1], answers[0])
  t.strictSame(answers[2], answers[0])
})

t.test('the rate limit counts each name of a lookup, and omits names beyond it', async (t) => {
  const clock = testClock()
  const settings = { requestsPerMinute: 60, requestBurst: 3 }
  const node = await startTestNode(t, { clock, settings })
  const caller = new Caller(node, clock)
  const more = ['b', 'c', 'd']
  const ask = () => caller.ask({ kind: 'lookup', name: 'a', more })
  t.equal(expectKind(await ask(), 'lookup').more?.length, 2)
  matches(t, refusal(await ask()), { code: 'rate-limited', retryAfterMs: 1_000 })
  clock.advance(1_000)
  t.equal(expectKind(await ask(), 'lookup').more, undefined)
  clock.advance(2_000)
  t.equal(expectKind(await ask(), 'lookup').more?.length, 1)
})

t.test('enforces rate limits per sender and for the whole node', async (t) => {
  const clock = testClock()
  const settings = { requestsPerMinute: 60, requestBurst: 3 }
  const node = await startTestNode(t, { clock, settings })
  const caller = new Caller(node, clock)
  const ping = () => caller.ask({ kind: 'ping' })
  for (let i = 0; i < 3; i++) t.equal((await ping()).kind, 'ping')
  matches(t, refusal(await ping()), { code: 'rate-limited', retry: true, retryAfterMs: 1_000 })
  await t.rejects(ping(), /no answer/, 'a flood is told once a second')
  t.equal(node.status().requests.dropped.flooding, 1)
  t.equal((await new Caller(node, clock).ask({ kind: 'ping' })).kind, 'ping', 'others go on')
  clock.advance(1_000)
  t.equal((await ping()).kind, 'ping')

  const flooded = await startTestNode(t, { clock, settings: { requestBurst: 1 } })
  let told = 0
  for (let i = 0; i < 300; i++) {
    const one = new Caller(flooded, clock)
    await one.ask({ kind: 'ping' })
    const frame = encodeRequest({ id: randomBytes(16), body: { kind: 'ping' } })
    if ((await flooded.handle(frame, one.tag)) !== undefined) told += 1
  }
  t.equal(told, 100, 'a flood from ever new senders is told so a hundred times a second')

  const busy = await startTestNode(t, {
    clock,
    settings: { nodeRequestsPerSecond: 1, nodeRequestBurst: 2 },
  })
  const answers = []
  for (let i = 0; i < 3; i++) answers.push(await new Caller(busy, clock).ask({ kind: 'ping' }))
  t.strictSame(
    answers.map(({ kind }) => kind),
    ['ping', 'ping', 'refusal'],
  )
})

t.test("sessions keep half of the node's rate when fresh tags have used all of it", async (t) => {
  const clock = testClock()
  const settings = { nodeRequestsPerSecond: 1, nodeRequestBurst: 20 }
  const node = await startTestNode(t, { clock, settings })
  const [ada, owner] = [new Caller(node, clock), newOwner()]
  await ada.claim('ada', owner)
  await ada.session('login', 'ada', owner)
  const countAnswers = async (callerOf: () => Caller) => {
    let answers = 0
    while ((await callerOf().ask({ kind: 'ping' })).kind === 'ping') answers += 1
    return answers
  }
  t.ok(
    (await countAnswers(() => new Caller(node, clock))) > 10,
    'others may use what sessions leave',
  )
  t.equal(await countAnswers(() => ada), 10)
})

t.test('a registration with a missing predecessor is refused as retryable', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const caller = new Caller(node, clock)
  const owner = newOwner()
  const first = signRegistration(caller.content('ada', owner), owner, 0)
  const next = { sequence: 1, previous: first.id, action: 'update' } as const
  const second = signRegistration(caller.content('ada', owner, next), owner, 0)
  const challenge = await caller.challenge('register')
  const message = registerSigningBytes(node.federationId, node.nodeKey, challenge, second.id)
  const signature = owner.sign(message)
  const id = randomBytes(16)
  const offer = () =>
    caller.ask({ kind: 'register', registration: second, challenge, signature }, id)
  matches(t, refusal(await offer()), { code: 'not-ready', retry: true, retryAfterMs: 2_000 })
  matches(t, expectKind(await caller.register(first, owner), 'register'), {
    outcome: 'certified',
  })
  matches(
    t,
    expectKind(await offer(), 'register'),
    { outcome: 'certified' },
    'the very same request',
  )
})

t.test(
  'a slot before a certified one counts as decided, even if its certificate is missing',
  async (t) => {
    const clock = testClock()
    const node = await startTestNode(t, { clock })
    const owner = newOwner()
    const caller = new Caller(node, clock)
    const first = signRegistration(caller.content('ada', owner), owner, 0)
    await caller.register(first, owner)
    await caller.claim('ada', owner, { sequence: 1, previous: first.id, action: 'update' })
    const database = new Database(node.paths.store)
    database.exec('DELETE FROM certificates WHERE sequence = 0')
    database.close()
    matches(t, refusal(await caller.claim('ada', newOwner())), { code: 'superseded', retry: false })
  },
)

t.test('logs floods for the operator as counts', async (t) => {
  const lines: string[] = []
  const loggers = createLoggers('warn', { write: (line) => lines.push(line) })
  const dropped = { anonymous: 0, unreadable: 0, flooding: 5, overloaded: 1 }
  const counts = { requests: 10, answers: 0, refusals: 1, repeats: 0, foreign: 0, dropped }
  const report = createRateLimitReport(counts, loggers.door)
  report.tell()
  t.strictSame(lines, [])
  Object.assign(counts, { requests: 40, refusals: 3 })
  dropped.flooding = 25
  report.tell()
  report.tell()
  dropped.overloaded = 8
  counts.requests = 50
  report.tell()
  report.tell()
  matches(
    t,
    lines.map((line) => JSON.parse(line)),
    [
      { dropped: 20, refused: 2, requests: 30, msg: /rate limit reached/ },
      { dropped: 7, requests: 10, msg: /too slow for all answers/ },
    ],
  )
  t.equal(lines.length, 2)
})

t.test('refuses claims as busy and retryable when the queue is full', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, {
    clock,
    settings: { deciding: { ...defaultSettings.deciding, queueMax: 1 } },
  })
  // Waits for the driver's own startup input, which uses the same queue.
  await new Promise((resolve) => setImmediate(resolve))
  const callers = Array.from({ length: 3 }, () => new Caller(node, clock))
  const answers = await Promise.all(callers.map((one, i) => one.claim(`name${i}`, newOwner())))
  const busy = answers.filter((body) => body.kind === 'refusal')
  t.equal(busy.length, 2)
  for (const body of busy) matches(t, body, { code: 'busy', retry: true })
})

t.test('logs and status reveal no sender, name or key', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  const tag = 'very-secret-sender' as SenderTag
  await new Caller(node, clock, tag).ask({ kind: 'lookup', name: 'secret-name' })
  t.notMatch(JSON.stringify(node.status()), /very-secret-sender|secret-name/)
})
