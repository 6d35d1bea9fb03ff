/**
 * Tests the driver of a one-member federation on the node's real store: the guarantees that the request handlers rely
 * on.
 */
import { join } from 'node:path'
import t from 'tap'
import { createDriver } from '../../cluster/driver.js'
import type { ClaimOutcome, DriverDeps } from '../../cluster/ports.js'
import { expectValidRegistration } from '../../cluster/rules/validity.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { defaultSettings } from '../../node/settings.js'
import { openNameStore } from '../../node/store/store.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { openCertificate } from '../../proto/names/certificate.js'
import { type RegistrationContent, signRegistration } from '../../proto/names/registration.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { type CleanUp, temporaryDirectory } from '../node/support/directory.js'
import { claimContent, labelBytes, testFederation, testOwner } from '../support/federation.js'
import { matches } from '../support/matches.js'

const federation = testFederation(1)
const { manifest } = newestManifestOf(federation.chain)
const [member] = federation.members
if (member === undefined) throw new Error('a federation of one has a member')
const nodeKey = member.node.publicKey

function claim(name: string, owner: string, changes: Partial<RegistrationContent> = {}) {
  const signer = testOwner(owner)
  const content = claimContent(federation, name, {
    ownerKey: signer.publicKey,
    nonce: labelBytes(`${name} ${owner}`, 16),
    ...changes,
  })
  const signed = signRegistration(content, signer, 0)
  return expectValidRegistration(signed, manifest, undefined, portableSignatures)
}

/** Starts a driver on a real store. Its turns run only when the test triggers them. */
function drive(t: CleanUp, changes: Partial<DriverDeps> = {}, path = storePath(t)) {
  const store = openNameStore(path, { nodeKey })
  t.teardown(() => store.close())
  if (store.manifests().length === 0) store.addManifest(federation.chain[0])
  const deferred: (() => void)[] = []
  const faults: unknown[] = []
  const driver = createDriver({
    store,
    overlay: new DeferredOverlay(),
    timers: {
      now: () => 1_000_000,
      after: () => () => undefined,
      defer: (run) => deferred.push(run),
    },
    keys: { signer: (epoch) => member?.voting(epoch), erase: () => undefined },
    signatures: portableSignatures,
    nodeKey,
    settings: defaultSettings.deciding,
    onFault: (fault) => faults.push(fault),
    ...changes,
  })
  const turn = () => deferred.shift()?.()
  turn()
  const submit = (registration: ReturnType<typeof claim>) => {
    const answers: ClaimOutcome[] = []
    const one = markAsVerified({ kind: 'registration', registration } as const)
    driver.submit(one, (answer) => answers.push(answer))
    return answers
  }
  return { driver, store, faults, deferred, turn, submit }
}

const storePath = (t: CleanUp) => join(temporaryDirectory(t), 'names.sqlite')

/** Returns the answer to a decided claim, and checks that there was exactly one. */
function decided(answers: readonly ClaimOutcome[]) {
  const [answer, ...more] = answers
  if (more.length > 0) throw new Error('a claim is answered exactly once')
  if (answer?.outcome === 'certified' || answer?.outcome === 'taken') return answer
  throw new Error(`not decided: ${answer?.outcome}`)
}

t.test(
  'claims that arrive together share a turn, and each certificate verifies on its own',
  async (t) => {
    const { driver, store, turn, submit, deferred } = drive(t)
    const answers = ['ada', 'bob', 'cleo'].map((name) => submit(claim(name, name)))
    t.equal(driver.status.waiting, 3)
    t.equal(deferred.length, 1, 'one turn for all of them')
    turn()
    for (const one of answers) {
      const { outcome, certificate } = decided(one)
      t.equal(outcome, 'certified')
      openCertificate(certificate, federation.chain, portableSignatures)
      matches(t, certificate.precommits, [{ leafCount: 3 }])
    }
    t.strictSame(store.undecidedSlots(), [])
    matches(t, driver.status, { epoch: 0, settled: true, voting: true, undecided: 0, waiting: 0 })
  },
)

t.test(
  'votes that overflow a batch go into the next one, with a higher batch number',
  async (t) => {
    const { store, turn, submit } = drive(t)
    const answers = Array.from({ length: 70 }, (_, i) => submit(claim(`name${i}`, `owner${i}`)))
    turn()
    const batches = new Map<number, number>()
    for (const one of answers) {
      const { certificate } = decided(one)
      openCertificate(certificate, federation.chain, portableSignatures)
      for (const { batchNumber, leafCount } of certificate.precommits) {
        batches.set(batchNumber, leafCount)
      }
    }
    t.ok(batches.size > 1)
    for (const leafCount of batches.values()) t.ok(leafCount <= 64)
    const highest = store.batchNumber(0, 0)?.number ?? 0
    t.ok(Math.max(...batches.keys()) <= highest, 'the number on disk is that of the last batch')
  },
)

t.test(
  'the first of several rival claims wins, and the others get its certificate, in that turn or later',
  async (t) => {
    const { turn, submit } = drive(t)
    const winner = claim('prize', 'ada')
    const answers = [winner, claim('prize', 'bob'), winner].map(submit)
    turn()
    const late = submit(claim('prize', 'cleo'))
    turn()
    const all = [...answers, late].map(decided)
    t.strictSame(
      all.map(({ outcome }) => outcome),
      ['certified', 'taken', 'certified', 'taken'],
    )
    for (const { certificate } of all) t.strictSame(certificate.registration.id, winner.id)
  },
)

t.test('batch numbers resume from the stored value after a restart', async (t) => {
  const path = storePath(t)
  const before = drive(t, {}, path)
  const first = before.submit(claim('ada', 'ada'))
  before.turn()
  const [earlier] = decided(first).certificate.precommits
  before.store.close()
  const { turn, submit } = drive(t, {}, path)
  const second = submit(claim('bob', 'bob'))
  turn()
  const [later] = decided(second).certificate.precommits
  t.ok(earlier && later && later.batchNumber > earlier.batchNumber)
})

t.test('refuses a claim as busy when the queue is full, without side effects', async (t) => {
  const settings = { ...defaultSettings.deciding, queueMax: 1 }
  const { driver, turn, submit } = drive(t, { settings })
  const first = submit(claim('ada', 'ada'))
  const [answer] = submit(claim('bob', 'bob'))
  matches(t, answer, { outcome: 'refused', refusal: { code: 'busy', retryAfterMs: 1_000 } })
  turn()
  t.equal(decided(first).outcome, 'certified')
  t.equal(driver.status.waiting, 0)
})

t.test('refuses a claim for a future epoch without voting', async (t) => {
  const { store, turn, submit } = drive(t)
  // The claim is valid under the manifest of its own epoch, which this driver has not entered.
  const answers = submit({ ...claim('ada', 'ada'), epoch: 1 })
  turn()
  matches(t, answers, [{ outcome: 'refused', refusal: { code: 'unknown-epoch' } }])
  t.equal(store.batchNumber(0, 0), undefined)
})

t.test('on shutdown, answers accepted claims and refuses new ones', async (t) => {
  const { driver, turn, submit } = drive(t)
  const answers = submit(claim('ada', 'ada'))
  let closed = false
  driver.close(() => {
    closed = true
  })
  matches(t, submit(claim('bob', 'bob')), [
    { outcome: 'refused', refusal: { code: 'stopping-down' } },
  ])
  t.notOk(closed)
  turn()
  t.equal(decided(answers).outcome, 'certified')
  t.ok(closed)
})

t.test('a store failure stops the driver permanently and fails every pending claim', async (t) => {
  const certified: unknown[] = []
  const settings = { ...defaultSettings.deciding, queueMax: 1_000 }
  const { store, faults, turn, submit } = drive(t, {
    settings,
    onCertified: (one) => certified.push(one),
  })
  // There are more claims than one turn processes, and one name is claimed twice.
  const answers = Array.from({ length: 300 }, (_, i) =>
    submit(claim(`name${i % 299}`, `owner${i}`)),
  )
  store.close()
  turn()
  for (const one of answers) {
    matches(t, one, [{ outcome: 'faulted', fault: { name: 'StoreFault' } }])
    t.equal(one.length, 1)
  }
  t.equal(faults.length, 1)
  t.strictSame(certified, [])
  matches(t, submit(claim('cleo', 'cleo')), [{ outcome: 'faulted' }])
})
