/**
 * The planted faults, as changes to the compiled files of `cluster/`. When the code that a patch quotes changes,
 * `test/simulation` fails and names the patch.
 */
import type { CheckpointFault } from '../checkpoints/checkpoint-faults.js'
import type { Patch } from './apply-patches.js'
import {
  type OrderFault,
  oldKeyFaults,
  type PlantedFault,
  plantedFaults,
  type RecoveryFault,
} from './fault-names.js'

type Fault = PlantedFault | OrderFault | RecoveryFault | CheckpointFault
type Faults = Fault | readonly Fault[]

/** Evaluates `becomes` instead of a whole expression. */
function replace(faults: Faults, expression: string, becomes: string): Patch<Fault> {
  return { faults: [faults].flat(), expression, becomes }
}

/** Leaves out a call. */
function skip(faults: Faults, call: string): Patch<Fault> {
  return replace(faults, call, 'undefined')
}

/** Runs `insert` before the statement that begins with `before`. That statement must stand directly in a block. */
function prepend(faults: Faults, before: string, insert: string): Patch<Fault> {
  return { faults: [faults].flat(), before, insert }
}

/** These faults run without the rules' assertions, because a world must detect them by their effect on the federation. */
const unasserted = [...plantedFaults, ...oldKeyFaults]
const keepingKeys = ['keeps-closed-key', 'votes-after-close'] as const

export const patchesByFile: Readonly<Record<string, readonly Patch<Fault>[]>> = {
  'checkpoints/checkpoint-service.js': [
    replace('keeps-future-checkpoint', 'timeMs <= timers.now() + checkpointFreshMs', 'true'),
  ],
  'checkpoints/proposer.js': [
    prepend(
      'one-proposer',
      'if (this.#context.isInheritingOrders',
      'if (state.member !== 0) return false',
    ),
  ],
  'checkpoints/voter.js': [replace('signs-early', 'timers.now() <= proposal.timeMs', 'false')],
  'driver.js': [
    prepend(
      'vote-before-durable',
      'const writes = turn.collectWritesToCommit',
      'this.#sendAllWithVouchers(turn.sends.splice(0))',
    ),
  ],
  'epochs/closed-epochs.js': [
    prepend('trusts-old-certificates', 'if (this.handover.hasSealed(epoch) ||', 'return true'),
    replace('trusts-one-close', 'epoch === closed.epoch', 'true'),
    prepend('keeps-forgeries', 'turn.discarded.push(slot)', 'return'),
  ],
  'epochs/epoch-change.js': [
    skip(keepingKeys, 'turn.afterDurable.push(() => driver.keys.erase(epoch))'),
    skip(keepingKeys, 'turn.afterDurable.push(() => driver.keys.erase(closed.epoch))'),
    prepend(keepingKeys, 'const isStillToClose', 'return'),
    prepend(
      'closes-without-locks',
      'const names = certified.allSlotsIfWithinLimit',
      `for (const slot of openSlots.all)
        openSlots.setAndPersist({ ...slot, locked: undefined, valid: undefined }, turn)`,
    ),
    prepend(
      'closes-with-late-locks',
      'const content = { epoch, member, ...summariseHashedContent',
      'cover.locks = closeContentOf([], this.#deps.openSlots.all).locks',
    ),
    prepend('keeps-old-locks', 'openSlots.discardBufferedPolkasBefore', 'return'),
    replace(
      'settles-with-too-few',
      'this.#settling.complete.length < quorum',
      'this.#settling.complete.length < Math.max(1, quorum - 1)',
    ),
    prepend(
      'settles-with-too-few',
      'return complete.length < quorum',
      'if (complete.length >= Math.max(1, quorum - 1)) return complete',
    ),
  ],
  'epochs/handover.js': [
    prepend(
      ['handover-never-ends', 'reopens-sealed-epochs'],
      'return epoch < (this.#seal',
      'return false',
    ),
    prepend('handover-never-ends', 'if (this.isSealed || offers.isOfferedByMember)', 'return true'),
    replace('hides-seal-after-restart', 'this.#deps.offers.isServedHere', 'true'),
    prepend('handover-without-quorum', 'return new Set(members).size', 'return true'),
    replace('handover-with-strangers', 'this.#deps.membership.wasMemberLately(from)', 'true'),
  ],
  'member.js': [prepend('unsettled-absence', 'return knows ?', "return { kind: 'absent', epoch }")],
  'orders/closed-epoch-orders.js': [
    replace('old-orders-from-strangers', 'order.epoch >= current.epoch', 'true'),
    replace('old-orders-after-checkpoint', 'order.epoch < this.#confirmedEpoch', 'false'),
    replace('keeps-forged-orders', 'suspects.size === 0', 'true'),
  ],
  'orders/order-book.js': [
    replace('orders-in-arrival-order', 'supersedes(order, this.appliedTo(subject)?.order)', 'true'),
    replace(
      'orders-ranked-by-time',
      'this.appliedTo(subject)?.order',
      'this.appliedTo(subject) && { ...this.appliedTo(subject).order, epoch: order.epoch }',
    ),
  ],
  'orders/order-proposals.js': [replace('far-future-orders', 'ageMs < -aheadMsMax', 'false')],
  'orders/order-sync.js': [
    prepend('seals-without-orders', 'if (!closed || recovery', 'return false'),
  ],
  'recovery/approve.js': [
    replace('recovery-skips-coverage', 'checkCoverage(verified, node.own, signatures)', 'verified'),
    skip('recovery-keeps-voting', 'keys.stopVoting(last.epoch)'),
    skip('recovery-reuses-keys', 'keys.bindAttemptKey(recovery.id)'),
  ],
  'recovery/base.js': [
    prepend('recovery-drops-locks', 'const [chosen, ...others]', 'all = certificates'),
    replace(
      'recovery-takes-lowest-lock',
      'compareRounds(b.entry, a.entry)',
      'compareRounds(a.entry, b.entry)',
    ),
  ],
  'recovery/notice.js': [
    replace(
      'recovery-counts-node-keys',
      "signers.support === 'quorum'",
      'signers.nodeKeys.length >= chain.at(-1).manifest.quorum',
    ),
  ],
  'rules/retransmission.js': [
    prepend(
      'resends-own-latest-only',
      'const votes = slot.votes.filter',
      `const own = slot.votes.filter(({ member }) => member === arguments[1].epoch.self).slice(-1)
      return { votes: own, claims: claimsToResendWithVotes(slot, own, isTimely) }`,
    ),
  ],
  'rules/rounds.js': [
    skip(unasserted, 'assertMayCastVote(state, phase, value)'),
    prepend(
      'late-quorum-precommits',
      'if (state.valid === undefined || compareRounds(polka',
      `const { self, votes } = state.context.epoch
      const { epoch, round, value } = polka
      const own = [...state.casts, ...state.votes.filter(({ member }) => member === self)]
      const isCast = own.some((one) => one.round === round && one.phase === 'precommit' && one.value === value)
      if (votes && epoch === state.before.epoch && round < state.round && !isCast) {
        state.locked = polka
        state.casts.push({ round, phase: 'precommit', value })
      }`,
    ),
    prepend(
      'round-zero-ignores-lock',
      'const bound = state.locked ?? state.valid',
      `for (const [value, claim] of state.known)
        if (state.before.epoch > 0 && state.context.isTimely(claim)) return value`,
    ),
    prepend('no-lock-rule', 'if (state.locked === undefined || state.locked.value', 'return value'),
  ],
  'rules/step.js': [skip(unasserted, 'assertStepInvariants(slot, output, context.epoch)')],
  'slots/claim-timing.js': [
    replace('prevotes-unapproved-manifests', 'isApprovedByOperator?.(manifest)', 'true'),
    prepend('nobody-asks-for-vouchers', 'return retired === undefined ||', 'return false'),
    prepend('anyone-claims-back', 'return isFormerOwner(', 'return true'),
  ],
  'slots/slot-messages.js': [
    replace('epochs-added-up', 'vote.epoch === epoch', 'true'),
    replace(
      'unchecked-prevotes',
      'verifyPeerPolka(message, this.#verifier)',
      '{ ...message, value: bytesToHex(message.value) }',
    ),
  ],
  'state/own-membership.js': [
    replace(
      'votes-after-close',
      'number === this.current.epoch && this.voting === true',
      'number === this.current.epoch ? this.voting === true : number === this.current.epoch - 1 && !this.settled',
    ),
    prepend(
      'quorum-too-small',
      'return epochInfoOf(',
      `const epoch = epochInfoOf(manifest, this.ownMemberIndexIn(manifest), votes)
      return { ...epoch, quorum: Math.max(1, epoch.quorum - 1) }`,
    ),
  ],
  'state/vouchers.js': [
    skip('vouchers-never-expire', 'expectVoucherDay(voucher, turn.nowMs, voucherDays)'),
    prepend(
      'vouchers-never-expire',
      'if (epoch < chain.length)',
      'if (voucher?.day < utcDayNumberOf(nowMs) - voucherDays) return this.expectNumberUsedOnce(voucher)',
    ),
    prepend(
      'former-members-vouch',
      'if (epoch < chain.length)',
      'if (voucher) return this.expectNumberUsedOnce(voucher)',
    ),
    prepend(
      'number-stays-good',
      'verifyVoucherSignature(voucher',
      'if (known.length > 0) throw usedTwiceError()',
    ),
    prepend(
      'vouchers-are-counted',
      'verifyVoucherSignature(voucher',
      `if ([...this.#byNumber.values()].some(([one]) => one && equalBytes(one.nodeKey, voucher.nodeKey)))
        throw notInvitedError('The member that confirmed the invitation has confirmed too many.')`,
    ),
    prepend('number-gives-two-names', 'if ((this.#byNumber.get(', 'return'),
  ],
  'sync/checkpoint-catch-up.js': [
    replace('discards-early', 'attempt.surplus.push(slot)', 'this.#discardOld([slot], turn)'),
    replace('seals-with-missing-names', 'missing.size === 0', 'true'),
  ],
  'sync/incoming-certificates.js': [
    replace('skips-succession', 'registration.sequence === 0', 'true'),
  ],
  'sync/peer-comparison.js': [
    skip('trusts-checkpoint-ranges', 'verifyCheckpointRanges(asked, answer, this.#peerSummaries)'),
  ],
}
