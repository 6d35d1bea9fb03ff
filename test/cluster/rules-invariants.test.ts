/**
 * Tests the invariants that the rules assert for a slot, and that a failed assertion stops the member instead of being
 * handled as a refusal.
 */
import t from 'tap'
import { assertMayCastVote } from '../../cluster/rules/invariants.js'
import { MutableSlot } from '../../cluster/rules/mutable-slot.js'
import type { Slot } from '../../cluster/rules/slot.js'
import { openSlot } from '../../cluster/rules/slot-opening.js'
import { applyInputAndRules } from '../../cluster/rules/step.js'
import { AssertionError, assert } from '../../proto/basics/assert.js'
import { catchRefusal, RefusedError } from '../../proto/errors.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { matches } from '../support/matches.js'
import {
  claimMessage,
  genesisOf,
  newDisk,
  nodeIdOf,
  registrationOf,
  startMember,
  voteFor,
  votesBy,
} from './driver-rig.js'
import { contextOf, type Given, polkaOf, slotOf, valueNamed } from './slot-rows.js'

t.test('a failed assertion is not treated as a refusal', async (t) => {
  assert(true, 'this holds')
  t.throws(
    () => catchRefusal(() => assert(false, 'one is two')),
    new AssertionError('Broken: one is two'),
  )
  t.notOk(new AssertionError('') instanceof RefusedError)
})

const unsound: readonly { readonly says: string; readonly slot: Slot }[] = [
  { says: 'a slot has a claim', slot: { ...slotOf({}), claims: new Map() } },
  {
    says: 'the claim of the locked value is known',
    slot: slotOf({ locked: 'b@2.0', valid: 'a@2.1' }),
  },
  { says: 'the claim of the valid value is known', slot: slotOf({ valid: 'b@2.0' }) },
  {
    says: 'a lock is a valid value too',
    slot: { ...slotOf({ locked: 'a@2.0' }), valid: undefined },
  },
  {
    says: 'the valid value is never below the lock',
    slot: slotOf({ locked: 'a@2.1', valid: 'a@2.0' }),
  },
  {
    says: 'no round has two locks',
    slot: slotOf({ knows: 'a b', locked: 'a@2.1', valid: 'b@2.1' }),
  },
]

for (const { says, slot } of unsound) {
  t.test(says, async (t) => {
    const wake = () =>
      applyInputAndRules({ ...slot, round: 1, step: 'precommit' }, { kind: 'wake' }, contextOf({}))
    t.throws(wake, new AssertionError(`Broken: ${says}`))
  })
}

interface Vote {
  readonly says: string
  readonly given: Given
  readonly phase: 'prevote' | 'precommit'
  readonly value: string
  /** The expected assertion message. Undefined if the vote may be cast. */
  readonly broken?: RegExp
}

const votes: readonly Vote[] = [
  { says: 'a first prevote', given: {}, phase: 'prevote', value: 'a' },
  { says: 'a second', given: { step: 'prevote' }, phase: 'prevote', value: 'a', broken: /once/ },
  { says: 'a precommit before it', given: {}, phase: 'precommit', value: 'nil', broken: /once/ },
  {
    says: 'a precommit of what is not locked',
    given: { step: 'prevote' },
    phase: 'precommit',
    value: 'a',
    broken: /only what it has locked/,
  },
  {
    says: 'a precommit of what was locked in an earlier round',
    given: { step: 'prevote', round: 1, locked: 'a@2.0' },
    phase: 'precommit',
    value: 'a',
    broken: /only what it has locked/,
  },
  {
    says: 'a prevote against the lock',
    given: { knows: 'a b', round: 1, locked: 'a@2.0', proposals: ['1 proposes 1 b'] },
    phase: 'prevote',
    value: 'b',
    broken: /against a lock/,
  },
  {
    says: 'a prevote of what q members have prevoted since',
    given: {
      knows: 'a b',
      round: 2,
      locked: 'a@2.0',
      proposals: ['2 proposes 2 b by prevotes of 2.1'],
    },
    phase: 'prevote',
    value: 'b',
  },
]

for (const { says, given, phase, value, broken } of votes) {
  t.test(`${says} ${broken === undefined ? 'may' : 'must not'} be cast`, async (t) => {
    const draft = new MutableSlot(slotOf(given), contextOf({}))
    const cast = () => assertMayCastVote(draft, phase, valueNamed(value))
    if (broken === undefined) t.doesNotThrow(cast)
    else t.throws(cast, { name: 'AssertionError', message: broken })
  })
}

t.test(
  'a member with an inconsistent slot stops at the next vote for it, and sends nothing',
  async (t) => {
    const genesis = genesisOf(4)
    const registration = registrationOf(genesis, 'alice', 'ann')
    const claim = markAsVerified({ kind: 'registration', registration } as const)
    // The slot is locked on a claim that it does not hold.
    const slot: Slot = {
      ...openSlot(claim, 0),
      step: 'precommit',
      locked: polkaOf('b', { epoch: 0, round: 0 }),
    }
    const disk = newDisk(genesis)
    const nothing = { batchNumbers: [], dropped: [], manifests: [], closings: [], evidence: [] }
    disk.commit({ ...nothing, slots: [slot], certificates: [] }, () => undefined)
    // The member has not finished its restart check, so it has not evaluated its slots yet.
    const member = startMember(genesis, { disk, sure: false })
    t.strictSame(member.faults, [])
    member.sent()
    const answers: unknown[] = []
    member.driver.submit(claim, (answer) => answers.push(answer))
    member.turns()
    t.strictSame(answers, [], 'an owner waits')
    member.receive(1, votesBy([1], [voteFor(genesis, registration)]))
    matches(t, member.faults, [{ name: 'AssertionError' }])
    matches(t, answers, [{ outcome: 'faulted', fault: { name: 'AssertionError' } }])
    t.strictSame(member.sent(), [])
    t.equal(member.driver.receive(nodeIdOf(1), claimMessage(registration)), 'ignore')
  },
)
