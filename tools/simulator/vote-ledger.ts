/**
 * Records every vote that an honest member has cast, whether or not any node received it. Members that may lie are
 * assumed to have voted for everything. So the ledger knows every certificate that could be assembled, including those
 * that no node holds. See docs/protocol/README.md, "Promises".
 */
import type { Hex } from '../../cluster/rules/slot.js'
import type { Phase } from '../../proto/decisions/votes.js'
import { type MemberSet, type MembershipAndFaultTracker, memberCountOf } from './member-census.js'

export interface CastVote {
  readonly slot: Hex
  readonly epoch: number
  readonly round: number
  readonly phase: Phase
  /** The value voted for, or undefined for nil. */
  readonly value: Hex | undefined
  /** The honest voter's index among the members of the epoch. */
  readonly member: number
}

export interface LedgerDeps {
  readonly census: MembershipAndFaultTracker
  /** Called for each slot and value that can be certified, possibly more than once. */
  readonly onCertifiable: (slot: Hex, value: Hex, epoch: number, round: number) => void
  /** Called when an honest member has cast two different votes in the same round and phase. */
  readonly onTwoVotes: (vote: CastVote, earlier: Hex | undefined) => void
  /** Called when liars and thieves hold enough voting keys of an epoch to certify anything. */
  readonly onLostEpoch: (epoch: number) => void
}

export interface VoteLedger {
  cast(vote: CastVote): void
  /** Records that the vote, or a lock or certificate that contains it, is on its member's disk. */
  durable(vote: CastVote): void
  /**
   * Returns the members that would still be bound to this round's value if all lost power now. A precommit for the
   * value in a later round counts too, because members forget their votes of old rounds.
   */
  survivors(slot: Hex, epoch: number, round: number, value: Hex): MemberSet
  /** Counts an epoch's votes again, after its set of suspects has grown. */
  recount(epoch: number): void
  /** Returns, for each slot, the highest round of the epoch in which the member precommitted a value. */
  precommits(epoch: number, member: number): ReadonlyMap<Hex, number>
}

/** The precommits for one value in one round of a slot. */
interface PrecommitCount {
  readonly slot: Hex
  readonly value: Hex
  readonly epoch: number
  readonly round: number
  cast: MemberSet
  durable: MemberSet
}

export function createVoteLedger(deps: LedgerDeps): VoteLedger {
  const { census } = deps
  const votes = new Map<string, Hex | undefined>()
  const counts = new Map<string, PrecommitCount>()
  const highest = new Map<string, Map<Hex, number>>()

  function getOrCreatePrecommitCount(
    slot: Hex,
    epoch: number,
    round: number,
    value: Hex,
  ): PrecommitCount {
    const key = `${slot} ${epoch} ${round} ${value}`
    const known = counts.get(key)
    if (known !== undefined) return known
    const count = { slot, value, epoch, round, cast: 0, durable: 0 }
    counts.set(key, count)
    return count
  }

  function reportIfCertifiable({ slot, value, epoch, round, cast }: PrecommitCount): void {
    const quorum = census.manifest(epoch)?.quorum
    if (quorum === undefined || cast === 0) return
    if (memberCountOf(cast | census.suspects(epoch)) >= quorum) {
      deps.onCertifiable(slot, value, epoch, round)
    }
  }

  function cast(vote: CastVote): void {
    const { slot, epoch, round, phase, value, member } = vote
    const key = `${slot} ${epoch} ${round} ${phase} ${member}`
    if (votes.has(key)) {
      const earlier = votes.get(key)
      if (earlier !== value) deps.onTwoVotes(vote, earlier)
      return
    }
    votes.set(key, value)
    if (phase !== 'precommit' || value === undefined) return
    recordHighestRound(vote, slot)
    const count = getOrCreatePrecommitCount(slot, epoch, round, value)
    count.cast |= 1 << member
    reportIfCertifiable(count)
  }

  function recordHighestRound({ epoch, round, member }: CastVote, slot: Hex): void {
    const key = `${epoch} ${member}`
    const rounds = highest.get(key) ?? new Map<Hex, number>()
    rounds.set(slot, Math.max(round, rounds.get(slot) ?? 0))
    highest.set(key, rounds)
  }

  return {
    cast,
    durable(vote) {
      cast(vote)
      const { slot, epoch, round, phase, value, member } = vote
      if (phase !== 'precommit' || value === undefined) return
      getOrCreatePrecommitCount(slot, epoch, round, value).durable |= 1 << member
    },
    survivors(slot, epoch, round, value) {
      let members: MemberSet = 0
      for (const count of counts.values()) {
        const isSame = count.slot === slot && count.epoch === epoch && count.value === value
        if (isSame && count.round >= round) members |= count.durable
      }
      return members
    },
    recount(epoch) {
      const quorum = census.manifest(epoch)?.quorum ?? Number.POSITIVE_INFINITY
      if (memberCountOf(census.suspects(epoch)) >= quorum) deps.onLostEpoch(epoch)
      for (const count of counts.values()) if (count.epoch === epoch) reportIfCertifiable(count)
    },
    precommits: (epoch, member) => highest.get(`${epoch} ${member}`) ?? new Map(),
  }
}
