import { randomBytes } from 'node:crypto'
import t from 'tap'
import type { Signer } from '../../proto/signatures/signatures.js'
import { matches } from '../support/matches.js'
import { startHomeNodeOfAda } from './support/ada.js'
import { Caller, expectKind, newOwner, refusal, startTestNode, testClock } from './support/node.js'

const hourly = { settings: { sessionSeconds: 3_600 } }

async function sessionSeconds(caller: Caller): Promise<number> {
  return expectKind(await caller.ask({ kind: 'ping' }), 'ping').sessionSeconds
}

t.test('a listed device logs in, and its session expires', async (t) => {
  const { clock, node, phone } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  t.equal(await sessionSeconds(caller), 0)
  matches(t, await caller.session('login', 'ada', phone), { kind: 'login', waiting: 0 })
  clock.advance(1_000_000)
  t.equal(await sessionSeconds(caller), 2_600)
  clock.advance(2_600_000)
  t.equal(await sessionSeconds(caller), 0)
})

t.test('refuses logins with unlisted keys or for unknown names', async (t) => {
  const { clock, node, owner, phone } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  const code = async (name: string, device: Signer) =>
    refusal(await caller.session('login', name, device)).code
  t.equal(await code('ada', newOwner()), 'unknown-device')
  t.equal(
    await code('ada', owner),
    'unknown-device',
    'not the owner either, once devices are listed',
  )
  t.equal(await code('nobody', phone), 'unknown-name')
  const challenge = await caller.challenge('login')
  const forged = {
    kind: 'login',
    name: 'ada',
    device: phone.publicKey,
    challenge,
    signature: randomBytes(64),
  } as const
  t.equal(refusal(await caller.ask(forged)).code, 'bad-signature')
})

t.test('without devices the owner key logs in', async (t) => {
  const { clock, node } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  const owner = newOwner()
  await caller.claim('bob', owner)
  t.equal((await caller.session('login', 'bob', owner)).kind, 'login')
})

t.test('a second login of a device replaces the first', async (t) => {
  const { clock, node, phone, laptop } = await startHomeNodeOfAda(t, hourly)
  const [first, second, other] = [1, 2, 3].map(() => new Caller(node, clock))
  if (!first || !second || !other) throw new Error('three callers')
  await first.session('login', 'ada', phone)
  await other.session('login', 'ada', laptop)
  await second.session('login', 'ada', phone)
  t.equal(await sessionSeconds(first), 0)
  t.equal(await sessionSeconds(second), 3_600)
  t.equal(await sessionSeconds(other), 3_600, 'another device of the name stays')
  t.equal(node.status().sessions, 2)
})

t.test('a challenge can be used once, and not after a newer one', async (t) => {
  const { clock, node, phone } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  const older = await caller.challenge('login')
  const newer = await caller.challenge('login')
  t.equal((await caller.session('login', 'ada', phone, newer)).kind, 'login')
  for (const challenge of [newer, older]) {
    t.equal(refusal(await caller.session('login', 'ada', phone, challenge)).code, 'bad-challenge')
  }
})

t.test(
  'a logout from any sender ends the session, and an earlier challenge starts no new one',
  async (t) => {
    const { clock, node, phone } = await startHomeNodeOfAda(t, hourly)
    const there = new Caller(node, clock)
    const here = new Caller(node, clock)
    const early = await here.challenge('login')
    await there.session('login', 'ada', phone)
    matches(t, await here.session('logout', 'ada', phone), { kind: 'logout' })
    t.equal(await sessionSeconds(there), 0)
    t.equal(refusal(await here.session('logout', 'ada', phone)).code, 'no-session')
    t.equal(refusal(await here.session('login', 'ada', phone, early)).code, 'bad-challenge')
  },
)

t.test('refuses a challenge that has expired or is for another sender or purpose', async (t) => {
  const { clock, node, phone } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  const code = async (challenge: Uint8Array) =>
    refusal(await caller.session('login', 'ada', phone, challenge)).code
  t.equal(await code(await new Caller(node, clock).challenge('login')), 'bad-challenge')
  t.equal(await code(await caller.challenge('logout')), 'bad-challenge')
  t.equal(await code(randomBytes(32)), 'bad-challenge')
  const old = await caller.challenge('login')
  clock.advance(120_001)
  t.equal(await code(old), 'bad-challenge')
})

t.test('a session ends when a newer registration no longer lists its device', async (t) => {
  const { clock, node, phone, laptop, supersede } = await startHomeNodeOfAda(t, hourly)
  const onPhone = new Caller(node, clock)
  const onLaptop = new Caller(node, clock)
  await onPhone.session('login', 'ada', phone)
  await onLaptop.session('login', 'ada', laptop)
  expectKind(await supersede('update', [laptop]), 'register')
  t.equal(await sessionSeconds(onPhone), 0)
  t.equal(await sessionSeconds(onLaptop), 3_600)
  t.equal(refusal(await onPhone.session('login', 'ada', phone)).code, 'unknown-device')
})

t.test('retiring a name ends all its sessions', async (t) => {
  const { clock, node, phone, supersede } = await startHomeNodeOfAda(t, hourly)
  const caller = new Caller(node, clock)
  await caller.session('login', 'ada', phone)
  expectKind(await supersede('retire', [phone]), 'register')
  t.equal(await sessionSeconds(caller), 0)
  t.equal(refusal(await caller.session('login', 'ada', phone)).code, 'unknown-name')
})

t.test('refuses a login as retryable when the session table is full', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, settings: { routesMax: 1 } })
  const [ada, bob] = [newOwner(), newOwner()]
  const first = new Caller(node, clock)
  const second = new Caller(node, clock)
  await first.claim('ada', ada)
  await second.claim('bob', bob)
  await first.session('login', 'ada', ada)
  matches(t, refusal(await second.session('login', 'bob', bob)), { code: 'busy', retry: true })
  t.equal((await sessionSeconds(first)) > 0, true)
})
