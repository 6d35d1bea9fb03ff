/** Tests names by invitation through a node's requests: codes, vouchers and the operator's commands. */

import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { setFirstVoucherDay } from '../../node/invitations/database.js'
import { monthStartMs } from '../../node/limits/months.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { startNode } from '../../node/start-node.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { parseInvitationCode } from '../../proto/invites/invitation-code.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import { registerSigningBytes } from '../../proto/requests/requests.js'
import type { Signer } from '../../proto/signatures/signatures.js'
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
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { runInProcess } from './support/program.js'

const dayMs = 86_400_000

async function ask(node: RunningNode, what: string, given: object = {}) {
  const answer = await askOperatorJson(node.paths.operatorSocket, what, given)
  if (answer === undefined) throw new Error('the node runs')
  return answer
}

async function close(node: RunningNode): Promise<void> {
  await ask(node, 'propose', { change: 'policy', policy: { names: 'invited' } })
}

async function codesOf(node: RunningNode, count: number): Promise<Uint8Array[]> {
  const { codes } = await ask(node, 'invitations', { make: count })
  return (codes as string[]).map((code) => {
    const read = parseInvitationCode(code)
    if (read === undefined || !equalBytes(read.node, node.nodeKey.subarray(0, 6))) {
      throw new Error('A code names its node')
    }
    return read.secret
  })
}

/** A new user with an owner key, who signs registrations and presents invitation codes. */
class Newcomer extends Caller {
  readonly owner: Signer = newOwner()

  sign(name: string): Registration {
    const { epoch } = this.node.status()
    return signRegistration(this.content(name, this.owner, { epoch }), this.owner, 0)
  }

  show(code: Uint8Array, { id }: Registration, replaced?: Registration) {
    return this.ask({ kind: 'vouch', code, registrationId: id, replaced })
  }

  /** Presents the code, and registers with the voucher that it yields. */
  async enter(code: Uint8Array, registration: Registration) {
    const shown = await this.show(code, registration)
    if (shown.kind === 'refusal') return shown
    const { voucher } = expectKind(shown, 'vouch')
    const challenge = await this.challenge('register')
    const { federationId, nodeKey } = this.node
    const message = registerSigningBytes(federationId, nodeKey, challenge, registration.id)
    const signature = this.owner.sign(message)
    return this.ask({ kind: 'register', registration, challenge, signature, voucher })
  }
}

async function closedNode(t: Test) {
  const clock = testClock()
  const node = await startTestNode(t, { clock })
  await close(node)
  return { clock, node, newcomer: () => new Newcomer(node, clock) }
}

t.test('a code admits one user, and registration without a code is refused', async (t) => {
  const { node, clock, newcomer } = await closedNode(t)
  const [code, other] = await codesOf(node, 2)
  if (code === undefined || other === undefined) throw new Error('two codes')
  const epoch = 1
  matches(
    t,
    refusal(await new Caller(node, clock).claim('ann', newOwner(), { epoch })),
    {
      code: 'invalid-registration',
      sentence: /need an invitation .* Ask a member .* use Rookery 0\.2/,
      retry: false,
    },
    'an earlier client shows this sentence',
  )

  const ann = newcomer()
  const registration = ann.sign('ann')
  matches(t, await ann.enter(code, registration), { outcome: 'certified' })
  const late = newcomer()
  matches(t, refusal(await late.enter(code, late.sign('bob'))), { sentence: /was already used/ })
  matches(t, await late.enter(other, late.sign('bob')), { outcome: 'certified' })
  matches(t, node.status().invitations, {
    open: 0,
    used: 2,
    vouchedToday: 2,
    vouchers: [{ given: 2 }],
  })
})

t.test(
  'if two users present the same code, the first proceeds and the other may retry the next day',
  async (t) => {
    const { node, clock, newcomer } = await closedNode(t)
    const [code] = await codesOf(node, 1)
    if (code === undefined) throw new Error('a code')
    const [ann, bob] = [newcomer(), newcomer()]
    const registration = ann.sign('ann')
    const first = expectKind(await ann.show(code, registration), 'vouch')
    matches(t, refusal(await bob.show(code, bob.sign('bob'))), {
      code: 'not-invited',
      sentence: /is being used right now\. .* tomorrow/,
    })
    t.strictSame(
      expectKind(await ann.show(code, registration), 'vouch'),
      first,
      'the same voucher again',
    )
    clock.advance(2 * dayMs)
    matches(
      t,
      await bob.enter(code, bob.sign('bob')),
      { outcome: 'certified' },
      'she never came back',
    )
  },
)

t.test('losing a race for a name does not use up the invitation', async (t) => {
  const { node, newcomer } = await closedNode(t)
  const [code, other] = await codesOf(node, 2)
  if (code === undefined || other === undefined) throw new Error('two codes')
  const [ann, bob] = [newcomer(), newcomer()]
  const lost = ann.sign('star')
  await ann.show(code, lost)
  matches(t, await bob.enter(other, bob.sign('star')), { outcome: 'certified' })
  const again = ann.sign('starling')
  matches(t, refusal(await ann.show(code, again)), { code: 'not-invited' })
  expectKind(await ann.show(code, again, lost), 'vouch')
  matches(t, await ann.enter(code, again), { outcome: 'certified' })
  matches(t, refusal(await ann.show(code, ann.sign('more'), again)), { sentence: /already used/ })
})

t.test('a voucher expires, and the same code yields a new one', async (t) => {
  const { node, clock, newcomer } = await closedNode(t)
  const [code] = await codesOf(node, 1)
  if (code === undefined) throw new Error('a code')
  const ann = newcomer()
  const registration = ann.sign('ann')
  const { voucher } = expectKind(await ann.show(code, registration), 'vouch')
  clock.advance(7 * dayMs)
  const later = ann.sign('ann')
  const challenge = await ann.challenge('register')
  const message = registerSigningBytes(node.federationId, node.nodeKey, challenge, registration.id)
  const signature = ann.owner.sign(message)
  const old = { kind: 'register', registration, challenge, signature, voucher } as const
  matches(t, refusal(await ann.ask(old)), { code: 'not-invited', sentence: /has expired/ })
  matches(t, await ann.enter(code, later), { outcome: 'certified' })
})

t.test('refuses revoked codes and those of another federation', async (t) => {
  const [here, elsewhere] = [await closedNode(t), await closedNode(t)]
  const [foreign] = await codesOf(elsewhere.node, 1)
  const [one, two, three] = await codesOf(here.node, 3)
  if (!foreign || !one || !two || !three) throw new Error('codes')
  const ann = here.newcomer()
  const registration = ann.sign('ann')
  matches(t, refusal(await ann.show(foreign, registration)), {
    sentence: /This invitation is not valid/,
  })
  const { codes } = await ask(here.node, 'invitations', { make: 1 })
  matches(t, await ask(here.node, 'invitations', { stop: codes }), { stopped: 1 })
  matches(t, await ask(here.node, 'invitations'), { open: 3 })
  matches(t, await ask(here.node, 'invitations', { stop: ['all'] }), { stopped: 3 })
  matches(t, refusal(await ann.show(one, registration)), { sentence: /was cancelled/ })
  matches(t, await ask(here.node, 'invitations', { allow: ['all'] }), { stopped: [] })
})

t.test('a name that is a month old can invite three friends per month', async (t) => {
  const { node, clock, newcomer } = await closedNode(t)
  const [code] = await codesOf(node, 1)
  if (code === undefined) throw new Error('a code')
  const ann = newcomer()
  await ann.enter(code, ann.sign('ann'))
  const leave = (count: number, first = 0) => {
    const hashes = Array.from({ length: count }, (_, i) => new Uint8Array(32).fill(first + i + 1))
    return ann.ask({ kind: 'leave-invitations', hashes })
  }
  matches(t, refusal(await leave(0)), { code: 'no-session' })
  await ann.session('login', 'ann', ann.owner)
  matches(t, refusal(await leave(1)), { sentence: /30 days old/ })
  clock.advance(31 * dayMs)
  await ann.session('login', 'ann', ann.owner)
  matches(t, await leave(0), { left: 3 })
  matches(t, await leave(2), { left: 1 })
  matches(t, await leave(2), { left: 1 }, 'the same again counts once')
  matches(t, refusal(await leave(2, 50)), { sentence: /1 more of them/ })
  await t.rejects(ask(node, 'invitations', { stop: ['Ann', 'ABCDE'] }), {
    message: /"ABCDE" is neither/,
  })
  matches(t, await leave(0), { left: 1 }, 'nothing was changed')
  await ask(node, 'invitations', { stop: ['Ann'] })
  matches(t, refusal(await leave(1, 50)), { sentence: /no more invitations/ })
  matches(t, node.status().invitations, { openOfMembers: 2, stopped: ['ann'] })
})

t.test(
  'a name can invite at only one node per month, even if it changes its home nodes',
  async (t) => {
    let aheadMs = 0
    const clock = () => Date.now() + aheadMs
    const leapToNextMonth = () => {
      aheadMs += monthStartMs(monthStartMs(clock()) + 32 * dayMs) + 3_600_000 - clock()
    }
    const several = foundTestNodeCluster(t, 3, clock)
    const nodes = await Promise.all(several.directories.map((one) => several.start(one)))
    const [first, second] = nodes
    if (!first || !second) throw new RangeError('three nodes')
    await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
    const owner = newOwner()
    const homeNodes = [first.nodeKey, second.nodeKey]
    const door = new Caller(first, clock)
    const claimed = expectKind(await door.claim('ann', owner, { homeNodes }), 'register')
    if (claimed.outcome !== 'certified') throw new Error(claimed.outcome)
    await until(() => first.status().peers.every(({ state }) => state !== null), 'all are heard')
    const invited = { change: 'policy', policy: { names: 'invited' } }
    await ask(second, 'approve', { proposal: (await ask(first, 'propose', invited)).proposal })
    const isReady = ({ status }: RunningNode) => status().epoch === 1 && status().settled
    await until(() => nodes.every(isReady), 'names are by invitation')
    const leave = async (node: RunningNode, count: number) => {
      const caller = new Caller(node, clock)
      await caller.session('login', 'ann', owner)
      const hashes = Array.from({ length: count }, () => new Uint8Array(randomBytes(32)))
      return caller.ask({ kind: 'leave-invitations', hashes })
    }

    aheadMs += 31 * dayMs
    leapToNextMonth()
    matches(t, await leave(first, 3), { left: 0 })
    matches(t, refusal(await leave(second, 1)), { sentence: /Only your first home node/ })

    const moved = await new Caller(second, clock).claim('ann', owner, {
      action: 'update',
      epoch: 1,
      sequence: 1,
      previous: claimed.certificate.registration.id,
      homeNodes: [second.nodeKey],
      // The signed time is in the last month, and must not count.
      issuedAtMs: clock() - 7_200_000,
    })
    matches(t, moved, { outcome: 'certified' })
    matches(t, refusal(await leave(second, 1)), { code: 'not-invited', sentence: /next month/ })
    leapToNextMonth()
    matches(t, await leave(second, 3), { left: 0 })
  },
)

t.test('codes survive a restart, and no voucher number is reused after a restore', async (t) => {
  const clock = testClock()
  const options = { clock }
  const node = await startTestNode(t, options)
  await close(node)
  const [code] = await codesOf(node, 1)
  if (code === undefined) throw new Error('a code')
  const ann = new Newcomer(node, clock)
  const registration = ann.sign('ann')
  const { voucher } = expectKind(await ann.show(code, registration), 'vouch')
  await node.close()
  setFirstVoucherDay(node.paths.invitations, utcDayNumberOf(clock()) + 1)
  const again = await startNode(nodeOptions(node.paths.directory, options))
  t.teardown(() => again.close())
  const back = new Newcomer(again, clock)
  t.strictSame(expectKind(await back.show(code, registration), 'vouch').voucher, voucher)
  const [next] = await codesOf(again, 1)
  if (next === undefined) throw new Error('a code')
  const bob = new Newcomer(again, clock)
  const other = bob.sign('bob')
  matches(t, expectKind(await bob.show(next, other), 'vouch').voucher, {
    day: utcDayNumberOf(clock()) + 1,
    number: 1,
  })
  matches(t, await bob.enter(next, other), { outcome: 'certified' })
})

t.test('a code is valid at one of four members, and its voucher at all of them', async (t) => {
  const several = foundTestNodeCluster(t, 4)
  const nodes = await Promise.all(several.directories.map((one) => several.start(one)))
  await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
  const [first, second, third] = nodes
  if (!first || !second || !third) throw new RangeError('four nodes')
  await until(() => first.status().peers.every(({ state }) => state !== null), 'all are heard')
  let proposal = (await ask(first, 'propose', { change: 'policy', policy: { names: 'invited' } }))
    .proposal
  proposal = (await ask(second, 'approve', { proposal })).proposal
  await ask(third, 'approve', { proposal })
  await until(
    () => nodes.every((node) => node.status().epoch === 1 && node.status().settled),
    'epoch 1',
  )
  const [code] = await codesOf(first, 1)
  if (code === undefined) throw new Error('a code')
  const ann = new Newcomer(first, Date.now)
  const registration = ann.sign('ann')
  const { voucher } = expectKind(await ann.show(code, registration), 'vouch')
  const there = new Caller(second, Date.now)
  matches(t, refusal(await there.ask({ kind: 'vouch', code, registrationId: registration.id })), {
    code: 'not-invited',
  })
  await first.close()
  const challenge = await there.challenge('register')
  const message = registerSigningBytes(
    second.federationId,
    second.nodeKey,
    challenge,
    registration.id,
  )
  const signature = ann.owner.sign(message)
  const answer = await there.ask({ kind: 'register', registration, challenge, signature, voucher })
  matches(t, answer, { outcome: 'certified' }, 'also while the one that vouched is down')
  await until(() => third.status().invitations?.vouchers[0]?.given === 1, 'each sees who vouched')
})

t.test('an operator prints invitations and reserves names for the community', async (t) => {
  const { node } = await closedNode(t)
  const { directory } = node.paths
  const run = (...words: string[]) => runInProcess([...words, '--data', directory])
  const sheet = join(directory, 'sheet.html')
  const printed = await run('invitations', '3', '--out', sheet)
  t.equal(printed.stdout.trim(), sheet)
  const page = readFileSync(sheet, 'utf8')
  t.equal(page.match(/<svg/g)?.length, 3)
  t.not((await run('invitations', '3', '--out', sheet)).code, 0, 'it is there already')
  t.match(
    (await run('invitations')).stdout,
    /open: 3 created by you/,
    'what nobody sees is good nowhere',
  )
  const listed = await run('invitations', '2', '--json', '--page', 'https://chat.example/')
  const { invitations } = JSON.parse(listed.stdout)
  matches(t, invitations[0], {
    code: /^[A-Z2-7]{40}$/,
    link: /^https:\/\/chat\.example\/#\/\?rookery:.*-[A-Z2-7]{40},:1\.[0-9a-f]{32}$/,
  })
  t.match((await run('invitations', 'stop', invitations[0].link)).stdout, /Cancelled 1 invitation/)
  t.match((await run('invitations')).stdout, /open: 4 created by you/)
  t.equal((await run('invitations', 'many')).code, 2)

  const reserved = await run('reserve', 'admin', 'Support', 'x', '--json')
  const names = JSON.parse(reserved.stdout).reserved
  matches(t, names, [
    { name: 'admin', outcome: 'reserved', words: /^([a-z]+ ){23}[a-z]+$/ },
    { name: 'support', outcome: 'reserved' },
    { name: 'x', outcome: 'refused', reason: /2/ },
  ])
  const again = JSON.parse((await run('reserve', 'admin', '--json')).stdout).reserved
  t.strictSame(again, names.slice(0, 1), 'the words can be shown again')
  t.match((await run('status')).stdout, /new names by [0-9a-f]{8} in a week: 2/)
})
