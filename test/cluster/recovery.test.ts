/** The rules of a recovery that the simulator's honest disks never reach, and its notices on real connections. */
import t from 'tap'
import { approveRecovery } from '../../cluster/recovery/approve.js'
import {
  type BaseEntry,
  BaseHasher,
  buildBase,
  checkCoverage,
  forgeryTestOf,
} from '../../cluster/recovery/base.js'
import { recoveryThatStopsVoting } from '../../cluster/recovery/notice.js'
import { createUnsignedRecovery } from '../../cluster/recovery/record.js'
import { verifyReissuedBase } from '../../cluster/recovery/reissue.js'
import { nodeSignatures as signatures } from '../../node/keys/signatures.js'
import type { SlotLock } from '../../proto/decisions/epoch-close.js'
import type { CertifiedManifest, ManifestChain } from '../../proto/members/manifest.js'
import { precommitVoteOf } from '../../proto/names/certificate.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import {
  certify,
  claimContent,
  claimName,
  extendFederation,
  labelBytes,
  testFederation,
  testOwner,
  testPolicy,
  testProofs,
  testSigner,
} from '../support/federation.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { until } from '../support/until.js'
import { knownAs, openNode } from './overlay-rig.js'

const federation = testFederation(4)
const { chain, federationId } = federation
const ada = claimName(federation, 'ada')
const rival = claimName(federation, 'ada', { nonce: labelBytes('rival', 16) })
const update = claimName(federation, 'ada', { sequence: 1, action: 'update', previous: ada.id })
const bob = claimName(federation, 'bob')
const certified = (registration: Registration) => certify(federation, registration)

function locked(registration: Registration, round: number): SlotLock {
  const vote = precommitVoteOf({ registration, epoch: 0, round, precommits: [] })
  const prevotes = testProofs({ ...vote, phase: 'prevote' }, federation.members, [0, 1, 2])
  return { registration, epoch: 0, round, prevotes }
}

function baseOf(...exports: (readonly BaseEntry[])[]): Registration[] {
  const sources = exports.map((entries, i) => ({ label: `file ${i}`, entries }))
  return [...buildBase(sources, { chain, signatures })].map(({ registration }) => registration)
}

t.test('the base has the certificate of each slot, or else its highest lock', async (t) => {
  t.strictSame(baseOf([locked(rival, 0), certified(bob)], [locked(ada, 1)]), [ada, bob])
  t.strictSame(baseOf([locked(rival, 0)], [certified(ada), locked(update, 0)]), [ada, update])
  t.strictSame(
    baseOf([locked(rival, 0)], [certified(ada), certified(update)]),
    [ada, update],
    'an overtaken lock',
  )
})

t.test('a registration that does not follow neither enters nor stops the base', async (t) => {
  t.strictSame(baseOf([certified(rival)], [certified(update), certified(bob)]), [rival, bob])
  t.strictSame(baseOf([locked(rival, 0)], [certified(update)]), [rival])
  t.strictSame(baseOf([certified(update)]), [])
})

t.test('entries of a sealed epoch count only if the node has them', async (t) => {
  const isForged = forgeryTestOf({
    seal: () => ({ epoch: 1 }),
    certifiedIdOfSlot: (slot) => (slot.join() === ada.slot.join() ? ada.id : undefined),
  })
  const leftOut: Registration[] = []
  const sources = [
    { label: 'thief', entries: [certified(rival), locked(bob, 0)] },
    { label: 'own', entries: [certified(ada)] },
  ]
  const base = buildBase(sources, {
    chain,
    signatures,
    isForged,
    onLeftOut: (one) => leftOut.push(one),
  })
  t.strictSame([...base], [certified(ada)])
  t.strictSame(leftOut, [rival, bob])
})

t.test('contradictions and forgeries stop the base, and name the files', async (t) => {
  const contradiction = { message: /^file 0 and file 1 contradict each other in registration 0 of/ }
  t.throws(() => baseOf([certified(ada)], [certified(rival)]), contradiction)
  t.throws(() => baseOf([locked(ada, 1)], [locked(rival, 1)]), contradiction)
  const forged = { message: /^file 1 has an invalid proof/ }
  t.throws(() => baseOf([certified(ada)], [{ ...certified(ada), registration: rival }]), forged)
  t.throws(() => baseOf([locked(ada, 0)], [{ ...locked(rival, 0), round: 9 }]), forged)
  t.throws(() => baseOf([certified(bob), certified(ada)]), { message: /out of order/ })
})

t.test('a base must cover all certificates and locks of a node', async (t) => {
  const check = (base: readonly BaseEntry[], own: BaseEntry) => () => [
    ...checkCoverage(base, { label: 'own', entries: [own] }, signatures),
  ]
  const lacks = { message: /^The plan lacks/ }
  t.throws(check([certified(ada)], certified(update)), lacks)
  t.throws(check([certified(ada), certified(bob)], locked(update, 0)), lacks)
  t.throws(check([locked(rival, 5)], certified(ada)), lacks)
  t.throws(check([locked(rival, 0)], locked(ada, 1)), lacks)
  t.throws(check([certified(update)], locked(ada, 0)), lacks)
  t.doesNotThrow(check([locked(ada, 1)], locked(rival, 0)))
  t.doesNotThrow(check([certified(ada)], locked(rival, 0)))
  t.throws(check([certified(update)], locked(rival, 0)), lacks)
  t.doesNotThrow(check([certified(rival)], certified(update)), 'it does not follow')
})

t.test("no file can corrupt the old owner's signature of a key rotation", async (t) => {
  const owner = testOwner('next owner of ada')
  const content = claimContent(federation, 'ada', {
    sequence: 1,
    action: 'rotate',
    previous: ada.id,
    ownerKey: owner.publicKey,
  })
  const intact = signRegistration(content, owner, 0, testOwner('owner of ada'))
  const corrupt = { ...intact, previousSignature: intact.signature }
  const exportOf = (rotation: Registration) => [certified(ada), certified(rotation)]
  t.strictSame(baseOf(exportOf(corrupt), exportOf(intact)), [ada, intact])
  t.strictSame(baseOf(exportOf(intact), exportOf(corrupt)), [ada, intact])
  t.strictSame(baseOf(exportOf(corrupt), [locked(intact, 0)]), [ada, intact])
  t.strictSame(baseOf(exportOf(corrupt)), [ada], 'without a sound copy it may be forged')

  const approve = (planned: Registration, own: Registration) => () => [
    ...checkCoverage(
      baseOf(exportOf(planned)).map(certified),
      { label: 'own', entries: exportOf(own) },
      signatures,
    ),
  ]
  t.throws(approve(corrupt, intact), { message: /^The plan lacks registration 1 of ada/ })
  t.doesNotThrow(approve(intact, corrupt))

  const after = recoverFederation(federation, { base: [ada, intact] })
  const install = (rotation: Registration) => () => {
    const certificates = [ada, rotation].map((one) => certify(after, one))
    return [
      ...verifyReissuedBase({ label: 'file', certificates }, after.chain, after.entry, signatures),
    ]
  }
  t.throws(install(corrupt), { message: /does not have the registrations that its record names/ })
  t.doesNotThrow(install(intact))
})

t.test('a node refuses a plan that changes more than the members', async (t) => {
  const untouched = () => {
    throw new Error('A refused plan changes no key.')
  }
  const keys = {
    nodeKey: testSigner('test 0 node'),
    oldVotingKey: untouched,
    stopVoting: untouched,
    attemptKey: untouched,
    bindAttemptKey: untouched,
  }
  const node = { chain, signatures, keys, own: { label: 'own', entries: [] } }
  const base = { label: 'plan', entries: [] }
  const { entry } = recoverFederation(federation, {
    content: { policy: { ...testPolicy, quarantineMs: 0 } },
  })
  t.throws(() => approveRecovery({ chain, entry, base }, node), { message: /changes the policy/ })

  const inserted: ManifestChain = recoverFederation(federation, { nodeKeys: [] }).chain
  const second = createUnsignedRecovery(inserted, chain[0].manifest.members, new BaseHasher(), 0)
  t.throws(() => approveRecovery({ chain: inserted, entry: second, base }, node), {
    message: /does not continue this node's history/,
  })
})

t.test('only a recovery of the newest epoch stops a node', async (t) => {
  const later = extendFederation(federation)
  const { chain: after, entry } = recoverFederation(later)
  t.equal(recoveryThatStopsVoting(chain, after.slice(1), signatures), entry, 'it is behind')
  const ofEpoch0 = recoverFederation(federation).entry
  t.equal(recoveryThatStopsVoting(later.chain, [ofEpoch0], signatures), undefined)
  const weak = recoverFederation(federation, { votingKeys: [0] }).entry
  t.equal(recoveryThatStopsVoting(chain, [weak], signatures), undefined)
})

t.test('an old disk cannot connect to a recovered node, but gets its notice', async (t) => {
  const { chain: after, entry } = recoverFederation(extendFederation(federation))
  const recoveryId = entry.recovery.id
  const a = await openNode(t, federationId, 'a', { recoveryId })
  const known = () => [knownAs(a)]
  const restored = await openNode(t, federationId, 'b', { recoveryId, known, listen: [] })
  await until(() => a.connected.length > 0)

  const notices: (readonly CertifiedManifest[])[] = []
  let hasFailedToDial = false
  const note = (fields: object) => {
    hasFailedToDial ||= 'error' in fields
  }
  const old = await openNode(t, federationId, 'b', {
    known,
    log: { debug: note, info: note, warn: note },
    onRecoveryNotice: (manifests) => notices.push(manifests),
  })
  await until(() => hasFailedToDial || old.connected.length > 0)
  const manifests = after.slice(1)
  a.overlay.sendRecoveryNotice?.({ previousRecoveryId: undefined, manifests }, [knownAs(old)])
  await until(() => notices.length > 0)
  t.strictSame(notices, [manifests])
  t.strictSame(old.connected, [])
  t.strictSame(a.connected, [restored.id], 'the node with the same key stays connected')
})
