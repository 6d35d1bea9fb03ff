/**
 * Tests the mailbox space reserved for contacts: the share that strangers may use, and the rest, which requires the
 * recipient's contact token.
 */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { messageOverheadBytes } from '../../node/mailboxes/totals.js'
import { type ContactToken, contactMessageId } from '../../proto/requests/contact-tokens.js'
import { matches } from '../support/matches.js'
import { startHomeNodeOfAda } from './support/ada.js'
import {
  codeOf,
  ids,
  idsOf,
  laptop,
  messageTo,
  openTestMailboxes,
  phone,
  startMs,
  type TestMailboxes,
  tablet,
} from './support/mailboxes.js'
import { Caller, expectKind, newOwner } from './support/node.js'

const wordOf = (number: number): ContactToken => ({
  number,
  word: Uint8Array.from(randomBytes(16)),
})

function fitting({ word }: ContactToken, recipient = 'ada', changes = {}) {
  const message = messageTo(recipient, changes)
  return { ...message, messageId: contactMessageId(word, recipient, message.receiptHash) }
}

/** Stores a message as a home node does, after checking whether it comes from a stranger. */
function store(box: TestMailboxes, message: ReturnType<typeof messageTo>, more = {}) {
  return box.store(message, { isByStranger: box.mailboxes.isByStranger(message), ...more })
}

t.test('strangers share half of the message quota, and contacts can use all of it', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 6 } })
  const word = wordOf(1)
  await box.mailboxes.storeContactTokens('ada', phone, [word])
  const strangers = Array.from({ length: 3 }, () => messageTo('ada'))
  for (const one of strangers) await store(box, one)
  t.equal(await codeOf(store(box, messageTo('ada'))), 'mailbox-full')
  box.reopen()
  t.equal(await codeOf(store(box, messageTo('ada'))), 'mailbox-full', 'also after a restart')
  for (let i = 0; i < 3; i++) await store(box, fitting(word))
  t.equal(await codeOf(store(box, fitting(word))), 'mailbox-full', 'all of it is full')
  t.ok(box.mailboxes.isFullOfContacts('ada'))
  const [first] = strangers
  if (first === undefined) throw new Error('There are three.')
  await box.mailboxes.acknowledge('ada', phone, [first.messageId])
  matches(
    t,
    await store(box, messageTo('ada')),
    { outcome: { outcome: 'stored' } },
    'there is room',
  )
  await box.sweepAll(startMs + 40 * 86_400_000)
  t.equal(box.count('mailboxes'), 0, 'counted to the end')
})

t.test('the same split applies to the byte quota', async (t) => {
  const box = openTestMailboxes(t, { settings: { bytesPerName: 400 } })
  const word = wordOf(1)
  await box.mailboxes.storeContactTokens('ada', phone, [word])
  for (let i = 0; i < 2; i++) await store(box, messageTo('ada'))
  t.equal(await codeOf(store(box, messageTo('ada'))), 'mailbox-full')
  for (let i = 0; i < 2; i++) await store(box, fitting(word))
})

t.test('a name without a contact token offers its whole quota to all senders', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 4 } })
  for (let i = 0; i < 4; i++) await store(box, messageTo('ada'))
  await box.mailboxes.storeContactTokens('ada', phone, [wordOf(1)])
  t.notOk(box.mailboxes.isByStranger(messageTo('bob')))
  await box.mailboxes.acknowledge('ada', phone, [
    box.fetch('ada').messages[0]?.messageId ?? randomBytes(16),
  ])
  matches(
    t,
    await store(box, messageTo('ada')),
    { outcome: { outcome: 'stored' } },
    'what came before counts for nobody',
  )
})

t.test('keeps the two newest contact tokens, regardless of arrival order', async (t) => {
  const box = openTestMailboxes(t)
  const [one, two, three] = [wordOf(1), wordOf(2), wordOf(3)]
  const leave = (...words: ContactToken[]) => box.mailboxes.storeContactTokens('ada', phone, words)
  t.strictSame(await leave(), [], 'a device may only ask')
  t.strictSame(await leave(two), [two])
  t.strictSame(await leave(one), [two, one], 'one that was away brings the one before')
  t.strictSame(await leave(three, two), [three, two])
  t.strictSame(await leave(one), [three, two])
  const other = wordOf(3)
  const both = await leave(other)
  t.strictSame(
    both.map(({ number }) => number),
    [3, 2],
    'two devices made one at once',
  )
  t.strictSame(
    await box.mailboxes
      .storeContactTokens('bob', phone, [one, wordOf(1)])
      .then((all) => all.length),
    2,
  )
  box.reopen()
  const areStrange = [one, two, three].map((word) => box.mailboxes.isByStranger(fitting(word)))
  t.strictSame(areStrange.slice(0, 2), [true, false])
  const forBob = { ...fitting(two, 'bob'), recipient: 'ada' }
  t.ok(box.mailboxes.isByStranger(forBob), 'one for somebody else')
  const copied = { ...fitting(two), receiptHash: new Uint8Array(32) }
  t.ok(box.mailboxes.isByStranger(copied), 'an id is of no use to whoever sees it')
})

t.test('removes contact tokens together with the devices that published them', async (t) => {
  const box = openTestMailboxes(t)
  const word = wordOf(1)
  const packages = { packages: [new Uint8Array(9)], lifetimeSeconds: 60, replace: false }
  await box.mailboxes.storeKeyPackages('ada', laptop, packages, startMs)
  await box.mailboxes.storeContactTokens('ada', phone, [word])
  await box.mailboxes.dropDataOfUnlistedDevices('ada', [laptop, tablet])
  t.strictSame(
    await box.mailboxes.storeContactTokens('ada', laptop, []),
    [word],
    'another one is still here',
  )
  await box.mailboxes.dropDataOfUnlistedDevices('ada', [tablet])
  t.strictSame(
    await box.mailboxes.storeContactTokens('ada', tablet, []),
    [],
    'it may be somebody else',
  )
})

t.test(
  'strangers cannot evict messages from contacts that wait for an offline device',
  async (t) => {
    const box = openTestMailboxes(t, { settings: { messagesPerName: 4, awayMs: 1_000 } })
    const word = wordOf(1)
    await box.mailboxes.storeContactTokens('ada', phone, [word])
    const devices = [phone, laptop]
    const ofFriend = fitting(word)
    const ofStrangers = [messageTo('ada'), messageTo('ada')]
    for (const one of [ofFriend, ...ofStrangers]) await store(box, one, { devices })
    const all = [ofFriend, ...ofStrangers].map(({ messageId }) => messageId)
    await box.mailboxes.acknowledge('ada', phone, all)
    const nowMs = startMs + 1_000_000_000
    await box.mailboxes.recordDeviceActive('ada', phone, nowMs)
    const next = messageTo('ada', { sentAtMs: nowMs })
    await store(box, next, { devices, nowMs })
    const [, second] = ofStrangers
    if (second === undefined) throw new Error('There are two.')
    t.strictSame(idsOf(box.fetch('ada', laptop)), ids(ofFriend, second, next))
  },
)

t.test('an abandoned device does not block senders while another device fetches', async (t) => {
  const box = openTestMailboxes(t, { settings: { messagesPerName: 200, awayMs: 1_000 } })
  const word = wordOf(1)
  await box.mailboxes.storeContactTokens('ada', phone, [word])
  const devices = [phone, laptop]
  const nowMs = startMs + 1_000_000_000
  const fetchAll = async () => {
    for (
      let { messages } = box.fetch('ada');
      messages.length > 0;
      { messages } = box.fetch('ada')
    ) {
      const read = messages.map(({ messageId }) => messageId)
      await box.mailboxes.acknowledge('ada', phone, read)
    }
    await box.mailboxes.recordDeviceActive('ada', phone, nowMs)
  }
  for (let i = 0; i < 200; i++) await store(box, fitting(word), { devices })
  await fetchAll()
  // Contacts have filled the mailbox. Strangers then send more than their half, and the active device fetches it.
  for (let i = 0; i < 150; i++) {
    await store(box, messageTo('ada', { sentAtMs: nowMs }), { devices, nowMs })
    if (i % 50 === 49) await fetchAll()
  }
  for (let i = 0; i < 50; i++) {
    await store(box, fitting(word, 'ada', { sentAtMs: nowMs }), { devices, nowMs })
  }
  t.equal(box.mailboxes.countWaitingMessages('ada', laptop), 200)
})

t.test('a nearly full node reserves some space for the contacts of a flooded name', async (t) => {
  const small = 8 * (100 + messageOverheadBytes)
  const box = openTestMailboxes(t, { settings: { bytesMax: 4_096 * small } })
  const word = wordOf(1)
  await box.mailboxes.storeContactTokens('ada', phone, [word])
  const large = { envelope: new Uint8Array(60_000) }
  const flood = async () => {
    for (;;) await store(box, messageTo('ada', large))
  }
  t.equal(await codeOf(flood()), 'mailbox-full')
  for (;;) {
    // Fills the shared space completely.
    const code = await store(box, messageTo('eve')).then(
      () => undefined,
      ({ code }) => code,
    )
    if (code !== undefined) break
  }
  for (let i = 0; i < 4; i++) await store(box, fitting(word))
  t.equal(await codeOf(store(box, fitting(word))), 'mailbox-full', 'and no more than its share')
})

t.test(
  'strangers get half of the rate limit, and devices are told of a flood from contacts',
  async (t) => {
    const mailboxes = { recipientMessageBurst: 10, recipientMessagesPerSecond: 0.001 }
    const { caller, phone: device, loggedIn } = await startHomeNodeOfAda(t, { mailboxes })
    const refused = await caller.ask({ kind: 'contact-words', words: [] })
    matches(t, refused, { kind: 'refusal', code: 'no-session' })
    const onPhone = await loggedIn(device)
    const leave = async (...words: ContactToken[]) =>
      expectKind(await onPhone.ask({ kind: 'contact-words', words }), 'contact-words')
    const [one, two] = [wordOf(1), wordOf(2)]
    matches(t, await leave(one), { words: [{ number: 1 }], isFlooded: false })
    const send = async ({ messageId, envelope, receiptHash }: ReturnType<typeof messageTo>) => {
      const body = { kind: 'send', recipient: 'ada', messageId, envelope, receiptHash } as const
      const answer = await caller.ask(body)
      return answer.kind === 'refusal' ? answer.code : answer.kind
    }
    const envelope = Uint8Array.of(1, ...randomBytes(1_399))
    const stranger = () => send(messageTo('ada', { envelope }))
    const friend = () => send(fitting(one, 'ada', { envelope }))
    for (let i = 0; i < 5; i++) t.equal(await stranger(), 'send')
    t.equal(await stranger(), 'rate-limited')
    matches(t, await leave(one), { isFlooded: false })
    for (let i = 0; i < 5; i++) t.equal(await friend(), 'send')
    t.equal(await friend(), 'rate-limited')
    matches(t, await leave(one), { isFlooded: true })
    matches(t, await leave(two, one), { words: [{ number: 2 }, { number: 1 }], isFlooded: false })
  },
)

t.test('a login exchanges contact tokens, but only for a device of the name', async (t) => {
  const { node, clock, phone: device, supersede } = await startHomeNodeOfAda(t)
  const login = (signer: typeof device, ...contactTokens: ContactToken[]) =>
    new Caller(node, clock).session('login', 'ada', signer, undefined, { contactTokens })
  const token = wordOf(1)
  matches(t, await login(newOwner(), wordOf(2)), { kind: 'refusal', code: 'unknown-device' })
  t.strictSame(expectKind(await login(device, token), 'login').contactTokens?.words, [token])
  t.strictSame(expectKind(await login(device), 'login').contactTokens?.words, [token])

  await supersede('update', [device], [Uint8Array.from(randomBytes(32))])
  const elsewhere = expectKind(await login(device, wordOf(3)), 'login')
  t.equal(elsewhere.contactTokens, undefined, 'a node that is not a home node takes no tokens')
})

t.test('a challenge from a Hello is valid only for its sender and purpose', async (t) => {
  const { node, clock, caller, phone: device } = await startHomeNodeOfAda(t)
  const { challenges } = expectKind(await caller.ask({ kind: 'hello', versions: [7] }), 'hello')
  const refusal = { kind: 'refusal', code: 'bad-challenge' }
  const other = new Caller(node, clock)
  matches(t, await other.session('login', 'ada', device, challenges?.login), refusal)
  matches(t, await caller.session('login', 'ada', device, challenges?.register), refusal)
  matches(t, await caller.session('login', 'ada', device, challenges?.login), { kind: 'login' })
})
