/** Tests message requests to a node: authorisation, pushes to devices, and flood limits. */
import { createHash, randomBytes } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { createRateLimits } from '../../node/requests/rate-limits.js'
import type { SendBody } from '../../proto/requests/messages.js'
import { decodeResponse, encodeRequest, type ResponseBody } from '../../proto/requests/requests.js'
import { matches } from '../support/matches.js'
import { hasMode } from '../support/systems.js'
import { until } from '../support/until.js'
import { startHomeNodeOfAda } from './support/ada.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, refusal, startTestNode, testClock } from './support/node.js'
import { dayMs } from './support/numbered-messages.js'

interface Sent extends SendBody {
  readonly receiptKey: Uint8Array
}

function sendTo(recipient: string, changes: Partial<SendBody> = {}): Sent {
  const receiptKey = new Uint8Array(randomBytes(32))
  return {
    kind: 'send',
    recipient,
    messageId: new Uint8Array(randomBytes(16)),
    envelope: new Uint8Array(randomBytes(1_400)),
    receiptHash: new Uint8Array(createHash('sha256').update(receiptKey).digest()),
    receiptKey,
    ...changes,
  }
}

const fetchAll = { kind: 'fetch', after: 0, bytesMax: 1_000_000 } as const

async function fetched(caller: Caller) {
  return expectKind(await caller.ask(fetchAll), 'fetch')
}

async function codeOf(answer: Promise<ResponseBody>): Promise<string> {
  return refusal(await answer).code
}

t.test(
  'a message from any sender reaches every device, and the sender can query its state',
  async (t) => {
    const { node, clock, phone, laptop, loggedIn } = await startHomeNodeOfAda(t)
    const sender = new Caller(node, clock)
    const message = sendTo('ada')
    const { recipient, messageId, receiptKey } = message
    const status = async () => {
      const asked = { kind: 'status', recipient, messageId, receiptKey } as const
      return expectKind(await sender.ask(asked), 'status').state
    }
    t.equal(await status(), 'unknown')
    const untilMs = clock() + 14 * 86_400_000
    matches(t, await sender.ask(message), { kind: 'send', outcome: 'stored', untilMs })
    matches(t, await new Caller(node, clock).ask(message), { outcome: 'stored', untilMs }, 'again')
    t.equal(await status(), 'stored')
    const onPhone = new Caller(node, clock)
    matches(t, await onPhone.session('login', 'ada', phone), { kind: 'login', waiting: 1 })
    const onLaptop = await loggedIn(laptop)
    for (const device of [onPhone, onLaptop]) {
      const { messages, waiting, more } = await fetched(device)
      matches(t, messages, [{ messageId, envelope: message.envelope }])
      t.strictSame([waiting, more], [1, false])
    }
    const acknowledge = { kind: 'acknowledge', messageIds: [messageId] } as const
    matches(t, await onPhone.ask(acknowledge), { kind: 'acknowledge', waiting: 0 })
    matches(t, await onPhone.ask(acknowledge), { kind: 'acknowledge', waiting: 0 })
    t.equal(await status(), 'fetched')
    t.equal((await fetched(onPhone)).messages.length, 0)
    t.equal((await fetched(onLaptop)).messages.length, 1)
    matches(t, node.status().messages, {
      names: 1,
      waiting: 1,
      bytes: 1_400,
      stored: 1,
      refused: 0,
    })
  },
)

t.test(
  'answers a repeated request from the current state, not from the response cache',
  async (t) => {
    const { phone, loggedIn, caller } = await startHomeNodeOfAda(t)
    const onPhone = await loggedIn(phone)
    const id = randomBytes(16)
    t.equal(expectKind(await onPhone.ask(fetchAll, id), 'fetch').messages.length, 0)
    await caller.ask(sendTo('ada'))
    t.equal(expectKind(await onPhone.ask(fetchAll, id), 'fetch').messages.length, 1)
  },
)

t.test('refuses invalid send requests with a specific code', async (t) => {
  const { node, clock, caller, supersede, owner } = await startHomeNodeOfAda(t)
  const ask = (body: SendBody) => new Caller(node, clock).ask(body)
  t.equal(await codeOf(ask(sendTo('nobody'))), 'unknown-name')
  const homeless = newOwner()
  await caller.claim('bob', homeless, { homeNodes: [] })
  matches(t, refusal(await ask(sendTo('bob'))), { code: 'not-home', sentence: /no home node/ })
  const elsewhere = newOwner()
  await caller.claim('cleo', elsewhere, { homeNodes: [new Uint8Array(randomBytes(32))] })
  const order = { group: new Uint8Array(32), epoch: 1 }
  matches(t, refusal(await ask(sendTo('cleo', { order }))), { code: 'not-home', sentence: /order/ })
  const { receiptKey, ...relayed } = sendTo('cleo')
  matches(t, await ask(relayed), { kind: 'send', outcome: 'queued' })
  const { messageId } = relayed
  const status = { kind: 'status', recipient: 'cleo', messageId, receiptKey } as const
  matches(t, await new Caller(node, clock).ask(status), { state: 'queued' })
  t.equal((await ask(sendTo('ada', { order }))).kind, 'send')
  const second = sendTo('ada', { order })
  matches(t, await ask(second), { kind: 'send', outcome: 'conflict' })
  const other = sendTo('ada', { messageId: second.messageId })
  matches(t, await ask(other), { outcome: 'stored' })
  t.equal(
    await codeOf(ask({ ...second, messageId: other.messageId, order: undefined })),
    'malformed',
  )
  await supersede('retire', [owner])
  t.equal(await codeOf(ask(sendTo('ada'))), 'unknown-name')
})

t.test(
  'a former home node still reports the commit slots of a name, but assigns no new ones',
  async (t) => {
    const { node, clock, supersede, phone } = await startHomeNodeOfAda(t)
    const ask = (body: SendBody) => new Caller(node, clock).ask(body)
    const order = { group: new Uint8Array(32), epoch: 1 }
    const first = sendTo('ada', { order })
    matches(t, await ask(first), { outcome: 'stored' })
    await supersede('update', [phone], [new Uint8Array(randomBytes(32))])
    matches(t, await ask(first), { outcome: 'stored' }, 'again')
    matches(t, await ask(sendTo('ada', { order })), {
      outcome: 'conflict',
      messageId: first.messageId,
    })
    t.equal(await codeOf(ask(sendTo('ada', { order: { ...order, epoch: 2 } }))), 'not-home')
    const read = { kind: 'read-commit', recipient: 'ada', order } as const
    t.equal(expectKind(await ask(read), 'read-commit').commit?.envelope.length, 1_400)
    t.equal(await codeOf(ask({ ...read, order: { ...order, epoch: 2 } })), 'not-home')
  },
)

t.test('rate limits charge for the size of the response, not only of the request', (t) => {
  const rates = { requestsPerMinute: 60, requestBurst: 20 }
  const gate = createRateLimits({ ...rates, nodeRequestsPerSecond: 1_000, nodeRequestBurst: 1_000 })
  const [reader, other] = ['reader' as SenderTag, 'other' as SenderTag]
  t.strictSame(gate.admit(reader, 100, 1_000), { kind: 'admitted' })
  gate.answered(reader, 8_192, 1_000)
  t.strictSame(gate.admit(reader, 100, 1_000), { kind: 'admitted' }, 'a short one costs no more')
  gate.answered(reader, 200_000, 1_000)
  t.strictSame(gate.admit(reader, 100, 1_000), { kind: 'refused', waitMs: 7_000 })
  t.strictSame(gate.admit(other, 100, 1_000), { kind: 'admitted' })
  t.strictSame(gate.admit(reader, 100, 8_000), { kind: 'admitted' })
  t.end()
})

t.test('refuses mailbox requests without a valid session', async (t) => {
  const { node, clock, phone, laptop, supersede, loggedIn } = await startHomeNodeOfAda(t)
  const publish = {
    kind: 'publish-key-packages' as const,
    packages: [new Uint8Array(9)],
    lifetimeSeconds: 60,
    replace: false,
  }
  const acknowledge = { kind: 'acknowledge', messageIds: [new Uint8Array(16)] } as const
  const stranger = new Caller(node, clock)
  const onPhone = await loggedIn(phone)
  const onLaptop = await loggedIn(laptop)
  for (const body of [fetchAll, acknowledge, publish]) {
    t.equal(await codeOf(stranger.ask(body)), 'no-session', body.kind)
    t.equal((await onPhone.ask(body)).kind, body.kind)
  }
  await supersede('update', [laptop])
  for (const body of [fetchAll, acknowledge, publish]) {
    t.equal(await codeOf(onPhone.ask(body)), 'no-session', `${body.kind} of an unlisted device`)
    t.equal((await onLaptop.ask(body)).kind, body.kind)
  }
})

t.test('deletes the queued messages of a device that is no longer listed', async (t) => {
  // Postpones the startup sweep, which would delete them too.
  const mailboxes = { sweepMs: 3_600_000 }
  const { node, caller, phone, laptop, supersede, loggedIn } = await startHomeNodeOfAda(t, {
    mailboxes,
  })
  await caller.ask(sendTo('ada'))
  await (await loggedIn(phone)).ask({
    kind: 'publish-key-packages',
    packages: [new Uint8Array(9)],
    lifetimeSeconds: 60,
    replace: false,
  })
  t.equal(node.status().messages.keyPackageBytes, 9)
  await supersede('update', [laptop])
  t.equal((await fetched(await loggedIn(laptop))).waiting, 1)
  await caller.ask(sendTo('ada'))
  t.equal((await fetched(await loggedIn(laptop))).waiting, 2)
  t.equal(await codeOf(caller.session('login', 'ada', phone)), 'unknown-device')
  t.equal(node.status().messages.waiting, 2)
  await until(() => node.status().messages.keyPackageBytes === 0, 'its packages are gone')
})

t.test(
  'devices publish key packages, any client can take them, and they never run out',
  async (t) => {
    const mailboxes = { namePackageBurst: 3, packageBurst: 3 }
    const { node, clock, caller, owner, phone, laptop, loggedIn } = await startHomeNodeOfAda(t, {
      mailboxes,
    })
    const take = (more: object = {}, by = new Caller(node, clock)) =>
      by.ask({ kind: 'take-key-package', name: 'ada', ...more })
    matches(t, await take(), { kind: 'take-key-package', packages: [] })
    const onPhone = await loggedIn(phone)
    const onLaptop = await loggedIn(laptop)
    const published = {
      kind: 'publish-key-packages' as const,
      packages: [1, 2, 3].map((number) => new Uint8Array([number])),
      lastResort: new Uint8Array([200]),
      lifetimeSeconds: dayMs / 1_000,
      replace: false,
    }
    matches(t, await onPhone.ask(published), { kind: 'publish-key-packages', available: 3 })
    await onLaptop.ask({ ...published, lastResort: undefined })
    const { packages } = expectKind(await take(), 'take-key-package')
    t.strictSame(
      packages.map((one) => [one.package[0], one.isLastResort]),
      [
        [1, false],
        [1, false],
      ],
    )
    const ofPhone = { device: phone.publicKey }
    const one = expectKind(await take(ofPhone), 'take-key-package').packages
    matches(t, one, [{ device: phone.publicKey, isLastResort: false }])
    const scarce = expectKind(await take(), 'take-key-package').packages
    t.strictSame(
      scarce.map((each) => each.isLastResort),
      [true],
      'the name was asked for too often',
    )
    t.equal(
      await codeOf(take({ device: laptop.publicKey })),
      'rate-limited',
      'without a last resort',
    )
    clock.advance(dayMs)
    matches(t, await take(ofPhone), { packages: [{ isLastResort: true }] }, 'expired')
    t.equal(await codeOf(take({ device: owner.publicKey })), 'unknown-device')
    t.equal(await codeOf(take({ name: 'nobody' })), 'unknown-name')
    const greedy = new Caller(node, clock)
    for (let i = 0; i < 3; i++) await take({}, greedy)
    t.equal(await codeOf(take({}, greedy)), 'rate-limited')
    t.equal((await take()).kind, 'take-key-package', 'others are not')

    const away = newOwner()
    await caller.claim('bob', away, { homeNodes: [] })
    const bob = new Caller(node, clock)
    await bob.session('login', 'bob', away)
    t.equal(await codeOf(bob.ask(published)), 'not-home')
    t.equal(await codeOf(take({ name: 'bob' })), 'not-home')
  },
)

t.test('a flood to one name does not affect other names', async (t) => {
  const mailboxes = { recipientMessagesPerSecond: 1, recipientMessageBurst: 5 }
  const { node, clock, caller } = await startHomeNodeOfAda(t, { mailboxes })
  await caller.claim('bob', newOwner())
  const answers: ResponseBody[] = []
  for (let i = 0; i < 20; i++) answers.push(await new Caller(node, clock).ask(sendTo('ada')))
  t.equal(answers.filter(({ kind }) => kind === 'send').length, 5)
  const last = answers.at(-1)
  if (last === undefined) throw new Error('twenty answers')
  matches(t, refusal(last), { code: 'rate-limited', retry: true, retryAfterMs: 1_000 })
  t.equal((await caller.ask(sendTo('bob'))).kind, 'send')
  clock.advance(1_000)
  t.equal((await caller.ask(sendTo('ada'))).kind, 'send')
  matches(t, node.status().messages, { stored: 7, refused: 15 })
})

t.test('a flooding sender is limited by bytes, without affecting other senders', async (t) => {
  const settings = { requestBurst: 20, requestsPerMinute: 60 }
  const { node, clock } = await startHomeNodeOfAda(t, { settings })
  const flooder = new Caller(node, clock)
  const large = () => sendTo('ada', { envelope: new Uint8Array(65_536) })
  // Each request costs nine of the twenty tokens.
  t.equal((await flooder.ask(large())).kind, 'send')
  t.equal((await flooder.ask(large())).kind, 'send')
  t.equal(await codeOf(flooder.ask(large())), 'rate-limited')
  t.equal((await new Caller(node, clock).ask(large())).kind, 'send')
  clock.advance(9_000)
  t.equal((await flooder.ask(large())).kind, 'send')
})

t.test('tiny envelopes cannot be used to fill a mailbox cheaply', async (t) => {
  const { node, caller } = await startHomeNodeOfAda(t)
  const ask = (...envelope: number[]) =>
    caller.ask(sendTo('ada', { envelope: Uint8Array.from(envelope) }))
  matches(t, refusal(await ask(1)), { code: 'malformed', sentence: /No envelope has 1 bytes/ })
  matches(t, node.status().messages, { waiting: 0, bytes: 0 })
  t.equal((await ask(2)).kind, 'send', 'one of nymCHAT may be short')
  matches(t, node.status().messages, { waiting: 1, bytes: 1_400 }, 'and counts like one of ours')
})

t.test('rate-limits status requests', async (t) => {
  const { node, clock, caller } = await startHomeNodeOfAda(t, { mailboxes: { stateBurst: 2 } })
  const { recipient, messageId, receiptKey } = sendTo('ada')
  const asked = { kind: 'status', recipient, messageId, receiptKey } as const
  for (let i = 0; i < 2; i++) matches(t, await caller.ask(asked), { state: 'unknown' })
  t.equal(await codeOf(caller.ask(asked)), 'rate-limited')
  matches(t, await new Caller(node, clock).ask(asked), { state: 'unknown' })
})

t.test(
  'messages survive a restart, and an older data directory gets a message database',
  async (t) => {
    const dataDirectory = join(temporaryDirectory(t), 'data')
    foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
    const file = join(dataDirectory, 'messages.sqlite')
    t.notOk(existsSync(file), 'as of an earlier version')
    const first = await startHomeNodeOfAda(t, { dataDirectory })
    hasMode(t, file, 0o600)
    const message = sendTo('ada')
    await first.caller.ask(message)
    await first.node.close()
    const node = await startTestNode(t, { dataDirectory, clock: first.clock })
    const onPhone = new Caller(node, first.clock)
    matches(t, await onPhone.session('login', 'ada', first.phone), { waiting: 1 })
    matches(t, (await fetched(onPhone)).messages, [{ messageId: message.messageId }])
    await node.close()
    for (const one of [file, `${file}-wal`, `${file}-shm`]) rmSync(one, { force: true })
    const third = await startTestNode(t, { dataDirectory, clock: first.clock })
    matches(t, await new Caller(third, first.clock).session('login', 'ada', first.phone), {
      waiting: 0,
    })
  },
)

t.test('a stopping node answers accepted requests and refuses new ones', async (t) => {
  const { node, caller } = await startHomeNodeOfAda(t)
  const taken = caller.ask(sendTo('ada'))
  const closed = node.close()
  matches(t, await taken, { kind: 'send', outcome: 'stored' })
  t.equal(await codeOf(caller.ask(sendTo('ada'))), 'stopping-down')
  await closed
})

// ---------------------------------------------------------------- pushes to devices

/** Connects one of Ada's devices through the mixnet, and records everything that the node pushes to it. */
async function deviceOnMixnet(
  t: CleanUp,
  replyBlocks: number,
  network = createMemoryNetwork({ seed: 7 }),
) {
  const home = await startHomeNodeOfAda(t, { network })
  const pushed: ResponseBody[] = []
  const answers = new Map<string, (body: ResponseBody) => void>()
  const carrier = await network.open({
    onFrame({ bytes }) {
      const { requestId, body } = decodeResponse(bytes)
      if (requestId === undefined) pushed.push(body)
      else answers.get(Buffer.from(requestId).toString('hex'))?.(body)
    },
  })
  t.teardown(() => carrier.close())
  const caller = new Caller(home.node, home.clock)
  caller.ask = async (body) => {
    const id = randomBytes(16)
    const answer = new Promise<ResponseBody>((resolve) => {
      answers.set(id.toString('hex'), resolve)
    })
    await carrier.send(home.node.address, encodeRequest({ id, body }), replyBlocks)
    return answer
  }
  expectKind(await caller.session('login', 'ada', home.phone), 'login')
  return { ...home, device: caller, pushed }
}

t.test(
  'pushes new envelopes to a device while reply blocks last, and then a single hint',
  async (t) => {
    const { caller, device, pushed } = await deviceOnMixnet(t, 10)
    const first = sendTo('ada')
    await caller.ask(first)
    await caller.ask(first)
    // A later response proves that all earlier pushes have arrived.
    await device.ask({ kind: 'ping' })
    matches(t, pushed, [
      {
        kind: 'arrived',
        waiting: 1,
        message: { messageId: first.messageId, envelope: first.envelope },
      },
    ])
    t.equal(pushed.length, 1, 'a repeat arrives nowhere')

    await Promise.all(Array.from({ length: 100 }, () => caller.ask(sendTo('ada'))))
    await device.ask({ kind: 'ping' })
    const hints = pushed.filter((one) => one.kind === 'arrived' && one.message === undefined)
    const envelopes = pushed.length - 1 - hints.length
    t.equal(hints.length, 1, 'one hint for all that is left')
    t.ok(envelopes >= 5 && envelopes <= 26, `${envelopes} of 100 as far as the reply blocks go`)

    await caller.ask(sendTo('ada'))
    await device.ask({ kind: 'ping' })
    t.equal(pushed.length, envelopes + 2, 'nothing more until it fetches')
    t.equal((await fetched(device)).waiting, 102)
    await caller.ask(sendTo('ada'))
    await device.ask({ kind: 'ping' })
    t.equal(pushed.length, envelopes + 3, 'then it is told again')
  },
)

t.test('a large envelope stays in the mailbox, and a lost hint is repeated', async (t) => {
  const { clock, caller, device, pushed } = await deviceOnMixnet(t, 10)
  await caller.ask(sendTo('ada', { envelope: new Uint8Array(65_536) }))
  await device.ask({ kind: 'ping' })
  matches(t, pushed, [{ kind: 'arrived', waiting: 1 }])
  t.notOk(pushed[0]?.kind === 'arrived' && pushed[0].message)
  clock.advance(60_000)
  await caller.ask(sendTo('ada'))
  await device.ask({ kind: 'ping' })
  t.equal(pushed.length, 2)
})

t.test('does not answer a repeated Fetch while its oversized page is on its way', async (t) => {
  const { node, clock, phone, loggedIn } = await startHomeNodeOfAda(t)
  const device = await loggedIn(phone)
  await new Caller(node, clock).ask(sendTo('ada', { envelope: new Uint8Array(65_000) }))
  const isAnswered = async (id: number, bytesMax: number): Promise<boolean> => {
    const request = { id: new Uint8Array(16).fill(id), body: { ...fetchAll, bytesMax } }
    return (await node.handle(encodeRequest(request), device.tag)) !== undefined
  }
  t.strictSame([await isAnswered(1, 12_800), await isAnswered(1, 12_800)], [true, false])
  t.strictSame([await isAnswered(2, 65_000), await isAnswered(2, 65_000)], [true, true])
  clock.advance(45_000)
  t.ok(await isAnswered(1, 12_800), 'by now the page counts as lost')
})

t.test('keeps pushing in the minute after the mix keys have changed', async (t) => {
  const keys = { replyBlocksEndMs: testClock()() + 600_000 }
  const { clock, caller, device, pushed } = await deviceOnMixnet(t, 10, createMemoryNetwork(keys))
  clock.advance(660_000)
  await caller.ask(sendTo('ada'))
  await device.ask({ kind: 'ping' })
  matches(t, pushed, [{ kind: 'arrived', waiting: 1 }])
})

t.test('does not push into expired reply blocks, and recovers without a new login', async (t) => {
  const keys = { replyBlocksEndMs: testClock()() + 600_000 }
  const { clock, caller, device, pushed } = await deviceOnMixnet(t, 10, createMemoryNetwork(keys))
  clock.advance(720_000)
  await caller.ask(sendTo('ada'))
  keys.replyBlocksEndMs += 86_400_000
  matches(t, await device.ask({ kind: 'ping' }), { sessionSeconds: 23 * 3_600 + 2_880 })
  t.strictSame(pushed, [])
  await caller.ask(sendTo('ada'))
  await device.ask({ kind: 'ping' })
  matches(t, pushed, [{ kind: 'arrived', waiting: 2 }], 'the ping has brought others')
})

t.test('a node shows the slots that it gave to a retired name, and gives no more', async (t) => {
  const { node, clock, supersede, owner } = await startHomeNodeOfAda(t)
  const ask = (body: SendBody) => new Caller(node, clock).ask(body)
  const order = { group: new Uint8Array(32), epoch: 1 }
  const { messageId, envelope } = sendTo('ada')
  await ask(sendTo('ada', { order, messageId, envelope }))
  await supersede('retire', [owner])
  matches(t, await ask(sendTo('ada', { order })), { outcome: 'conflict', messageId, envelope })
  t.equal(await codeOf(ask(sendTo('ada', { order: { ...order, epoch: 2 } }))), 'unknown-name')
})
