/** Tests a member's responses about names that are not decided yet. See docs/protocol/names.md, "Asking a quorum". */

import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import t from 'tap'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createDriver } from '../../cluster/driver.js'
import type { Driver } from '../../cluster/ports.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { openMailboxDatabase } from '../../node/mailboxes/database.js'
import {
  createLiveFederation,
  federationFromVerifiedManifests,
} from '../../node/membership/federation.js'
import { createMessageService } from '../../node/messages/message-service.js'
import { ReplyRoutes } from '../../node/mixnet/reply-routes.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { createChallengeIssuer } from '../../node/requests/challenge.js'
import { FrameHandler } from '../../node/requests/handle-frame.js'
import { createPendingRegistrations } from '../../node/requests/pending-registrations.js'
import { createUsedChallenges } from '../../node/requests/used-challenges.js'
import { type NameStore, openNameStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import {
  decodeResponse,
  encodeRequest,
  type RequestBody,
  type ResponseBody,
  registerSigningBytes,
} from '../../proto/requests/requests.js'
import { noWrites } from '../cluster/store-conformance.js'
import { federation, next, ownMember, ownNodeKey, richSlot } from '../cluster/store-samples.js'
import { certify, claimContent, claimName, testOwner, testTimeMs } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { noOrders } from '../support/orders.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { expectKind, newTag, refusal, unthrottledSettings } from './support/node.js'

const self = federation.members[ownMember]
const other = bytesToHex(federation.members[0]?.node.publicKey ?? new Uint8Array())
if (self === undefined) throw new Error('a member of the federation')
const nodeKey = self.node

interface Waiting {
  readonly ms: number
  readonly run: () => void
}

function neverAsked(): never {
  throw new Error('nobody asks for it here')
}

/**
 * Creates the request handler of one member of four that receives nothing from its peers. Timers fire only when the
 * test triggers them.
 */
function memberDoor(
  t: CleanUp,
  prepare: (store: NameStore) => void = () => undefined,
  settings = {},
) {
  const store = openNameStore(join(temporaryDirectory(t), 'names.sqlite'), { nodeKey: ownNodeKey })
  t.teardown(() => store.close())
  store.addManifest(federation.chain[0])
  prepare(store)
  const waiting = new Set<Waiting>()
  const deferred: (() => void)[] = []
  const timers = {
    now: () => testTimeMs,
    after(ms: number, run: () => void) {
      const one = { ms, run }
      waiting.add(one)
      return () => waiting.delete(one)
    },
    defer: (run: () => void) => deferred.push(run),
  }
  const faults: unknown[] = []
  const onFault = (fault: unknown) => faults.push(fault)
  const all = { ...unthrottledSettings, ...settings }
  const driver = createDriver({
    store,
    timers,
    onFault,
    overlay: new DeferredOverlay(),
    keys: { signer: (epoch) => self?.voting(epoch), erase: () => undefined },
    signatures: nodeSignatures,
    nodeKey: ownNodeKey,
    settings: all.deciding,
  })
  const opened = federationFromVerifiedManifests(store.manifests(), nodeKey, nodeSignatures)
  const pushed: { senderTag: SenderTag; body: ResponseBody }[] = []
  const replyBlocks = { liveMs: 1 }
  const undecided = createPendingRegistrations({
    driver,
    timers,
    replyBlocksEndMs: (cameMs) => cameMs + replyBlocks.liveMs,
    pendingMs: all.pendingMs,
    undecidedMax: all.deciding.slotsMax,
    push: (senderTag, body) => pushed.push({ senderTag, body }),
  })
  const livingOne = createLiveFederation(opened, driver)
  const routes = new ReplyRoutes({ ...all, noticeSeconds: 600 }, testTimeMs)
  const mailboxDatabase = openMailboxDatabase(join(temporaryDirectory(t), 'messages.sqlite'))
  t.teardown(() => mailboxDatabase.close())
  const look = (name: string) => driver.lookUpName(name)
  const messages = createMessageService({
    orders: noOrders,
    database: mailboxDatabase,
    settings: all.mailboxes,
    federation: livingOne,
    names: store,
    look,
    routes,
    timers,
    onFault,
    push: () => undefined,
    nodeKey: ownNodeKey,
    presences: { of: () => undefined, all: () => [] },
    elapsedMs: () => 0,
    overlay: new DeferredOverlay(),
  })
  const door = new FrameHandler(
    {
      orders: noOrders,
      federation: livingOne,
      messages,
      invitations: { vouch: neverAsked, leave: neverAsked },
      polls: {
        open: neverAsked,
        keep: neverAsked,
        read: neverAsked,
        draw: neverAsked,
        sign: neverAsked,
        cast: neverAsked,
        page: neverAsked,
      },
      shelf: { put: neverAsked, take: neverAsked, state: neverAsked, isFullOfContacts: neverAsked },
      rings: { publicKey: undefined, keepAddress: neverAsked, keepNumber: neverAsked },
      look,
      routes,
      entrance: {
        backlog: {
          isCongested: false,
          admitRequestOrRecordDrop: () => true,
          hasRoomForLargeResponse: () => true,
        },
        presence: neverAsked,
        mayGetOldRequests: neverAsked,
      },
      signatures: nodeSignatures,
      settings: all,
      names: store,
      undecided,
      challenges: createChallengeIssuer(all.challengeMs),
      takenChallenges: createUsedChallenges(all.challengeMs),
      presences: () => [],
      foreign: () => Promise.resolve(),
      onFault,
    },
    () => testTimeMs,
  )
  const turn = () => {
    for (const run of deferred.splice(0)) run()
  }
  turn()

  async function ask(body: RequestBody, tag = newTag()): Promise<ResponseBody> {
    const answer = await door.handle(encodeRequest({ id: randomBytes(16), body }), tag)
    if (answer === undefined) throw new Error('no answer')
    return decodeResponse(answer).body
  }
  return {
    ask,
    store,
    driver,
    undecided,
    pushed,
    faults,
    turn,
    replyBlocks,
    /** Sends a register request, and runs the driver's turn that accepts the claim. */
    async register(registration: Registration, owner: string, tag = newTag()) {
      const asked = expectKind(
        await ask({ kind: 'challenge', purpose: 'register' }, tag),
        'challenge',
      )
      const { challenge } = asked
      const { federationId } = federation
      const message = registerSigningBytes(federationId, ownNodeKey, challenge, registration.id)
      const signature = testOwner(owner).sign(message)
      const answer = ask({ kind: 'register', registration, challenge, signature }, tag)
      turn()
      return { answer }
    },
    /** Fires the timeouts of all requests that wait for a decision. */
    passPendingMs() {
      for (const one of [...waiting]) {
        if (one.ms !== all.pendingMs) continue
        waiting.delete(one)
        one.run()
      }
    },
  }
}

function hear(driver: Driver, registration: Registration): void {
  const certificate = certify(federation, registration)
  driver.receive(other, { kind: 'certificate', certificate })
}

const ada = claimName(federation, 'ada')

t.test('answers an undecided claim as pending, and pushes the decision later', async (t) => {
  const { register, driver, undecided, pushed, passPendingMs, turn } = memberDoor(t)
  const tag = newTag()
  const { answer } = await register(ada, 'owner of ada', tag)
  passPendingMs()
  t.strictSame(expectKind(await answer, 'register'), {
    kind: 'register',
    outcome: 'pending',
    id: ada.id,
  })
  t.equal(undecided.size, 1)
  t.strictSame(pushed, [])

  hear(driver, ada)
  turn()
  t.equal(undecided.size, 0)
  t.equal(pushed.length, 1)
  t.equal(pushed[0]?.senderTag, tag)
  const told = expectKind(pushed[0]?.body as ResponseBody, 'decided')
  t.strictSame(told.certificate.registration.id, ada.id)
  const again = await register(ada, 'owner of ada', tag)
  t.equal(expectKind(await again.answer, 'register').outcome, 'certified')
})

t.test('does not push a decision into expired reply blocks', async (t) => {
  const { register, driver, pushed, passPendingMs, turn, replyBlocks } = memberDoor(t)
  replyBlocks.liveMs = 0
  const { answer } = await register(ada, 'owner of ada')
  passPendingMs()
  matches(t, await answer, { outcome: 'pending' })
  hear(driver, ada)
  turn()
  t.strictSame(pushed, [])
})

t.test(
  'a repeated request waits with the others, and gets no push in addition to its response',
  async (t) => {
    const { register, driver, undecided, pushed, passPendingMs, turn } = memberDoor(t)
    const tag = newTag()
    const first = await register(ada, 'owner of ada', tag)
    passPendingMs()
    await first.answer
    const second = await register(ada, 'owner of ada', tag)
    const third = await register(ada, 'owner of ada')
    t.equal(undecided.size, 1, 'one claim, however often it is asked for')
    hear(driver, ada)
    turn()
    for (const { answer } of [second, third]) {
      t.equal(expectKind(await answer, 'register').outcome, 'certified')
    }
    t.strictSame(pushed, [])
  },
)

t.test('a rival learns who won, in the response or by a later push', async (t) => {
  const { register, driver, pushed, passPendingMs, turn } = memberDoor(t)
  const rivals = ['bob', 'cleo'].map((owner) => {
    const content = claimContent(federation, 'ada', { ownerKey: testOwner(owner).publicKey })
    return { owner, registration: signRegistration(content, testOwner(owner), 0) }
  })
  const [bob, cleo] = rivals
  if (bob === undefined || cleo === undefined) throw new Error('two rivals')
  const early = await register(bob.registration, bob.owner)
  passPendingMs()
  t.equal(expectKind(await early.answer, 'register').outcome, 'pending')
  const late = await register(cleo.registration, cleo.owner)
  hear(driver, ada)
  turn()
  const taken = expectKind(await late.answer, 'register')
  if (taken.outcome !== 'taken') throw new Error(taken.outcome)
  t.strictSame(taken.certificate.registration.id, ada.id)
  t.strictSame(
    pushed.map(({ body }) => body.kind === 'decided' && body.certificate.registration.id),
    [ada.id],
  )
})

t.test('refuses claims as busy when the slot table is full', async (t) => {
  const settings = { deciding: { ...unthrottledSettings.deciding, slotsMax: 1 } }
  const { register, undecided } = memberDoor(t, undefined, settings)
  await register(ada, 'owner of ada')
  const { answer } = await register(claimName(federation, 'bob'), 'owner of bob')
  matches(t, refusal(await answer), { code: 'busy', retry: true })
  t.equal(undecided.size, 1)
})

t.test('stopWaiting answers all waiting requests as pending at once', async (t) => {
  const { register, undecided, passPendingMs, pushed, driver, turn } = memberDoor(t)
  const waiting = await Promise.all([1, 2].map(() => register(ada, 'owner of ada')))
  undecided.stopWaiting()
  for (const { answer } of waiting) {
    t.equal(expectKind(await answer, 'register').outcome, 'pending')
  }
  passPendingMs()
  hear(driver, ada)
  turn()
  t.equal(pushed.length, 2)
})

t.test('a driver fault fails the waiting requests', async (t) => {
  const { register, driver, undecided } = memberDoor(t)
  const { answer } = await register(ada, 'owner of ada')
  const fault = new Error('the disk is gone')
  driver.stopWithFault(fault)
  await t.rejects(answer, fault)
  t.equal(undecided.size, 0)
})

t.test(
  'lookups answer absent, found or pending, and are refused until the member has settled',
  async (t) => {
    const lookup = (door: ReturnType<typeof memberDoor>, name: string) =>
      door.ask({ kind: 'lookup', name })
    const settled = memberDoor(t, (store) =>
      store.commit({ ...noWrites, slots: [richSlot] }, () => {}),
    )
    matches(
      t,
      refusal(await lookup(settled, 'ada')),
      { code: 'not-ready' },
      'its disk may be an old copy',
    )
    hearNumbers(settled.driver)
    settled.turn()
    matches(t, await lookup(settled, 'ada'), {
      outcome: 'absent',
      absence: { epoch: 0, name: 'ada' },
    })
    matches(t, await settled.ask({ kind: 'lookup', name: 'ada', more: ['contested', 'bob'] }), {
      outcome: 'absent',
      more: [{ outcome: 'pending' }, { outcome: 'absent', absence: { name: 'bob' } }],
    })
    hear(settled.driver, ada)
    settled.turn()
    t.equal(expectKind(await lookup(settled, 'ada'), 'lookup').outcome, 'found')
    const locked = expectKind(await lookup(settled, 'contested'), 'lookup')
    if (locked.outcome !== 'pending') throw new Error(locked.outcome)
    t.equal(bytesToHex(locked.id), richSlot.locked?.value)

    const unsettled = memberDoor(t, (store) => {
      const certificates = [{ certificate: certify(federation, ada), storedAtMs: 1 }]
      store.commit({ ...noWrites, manifests: next.chain.slice(1), certificates }, () => {})
    })
    matches(t, refusal(await lookup(unsettled, 'bob')), {
      code: 'not-ready',
      retry: true,
      retryAfterMs: 2_000,
    })
    t.equal(expectKind(await lookup(unsettled, 'ada'), 'lookup').outcome, 'found')
    const mixed = await unsettled.ask({ kind: 'lookup', name: 'ada', more: ['bob', 'ada-2'] })
    matches(t, mixed, { outcome: 'found', more: undefined }, 'a refusal ends the row')
  },
)

/** Completes the restart check: no peer knows of a later vote by this member. */
function hearNumbers(driver: Driver): void {
  for (const [i, { node }] of federation.members.entries()) {
    if (i === ownMember) continue
    const message = { kind: 'batch-number', epoch: 0, member: ownMember, vote: undefined } as const
    driver.receive(bytesToHex(node.publicKey), message)
  }
}
