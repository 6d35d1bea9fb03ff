/** Benchmarks the consensus rules alone: how many slots one member decides in memory, without signature checks. */
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import type { SlotInput } from '../../cluster/rules/inputs.js'
import {
  type KnownVote,
  type Slot,
  type StepContext,
  valueOfClaim,
} from '../../cluster/rules/slot.js'
import { openSlot } from '../../cluster/rules/slot-opening.js'
import { applyInputAndRules } from '../../cluster/rules/step.js'
import { faultsTolerated, quorumSizeOf } from '../../proto/decisions/quorum.js'
import type { VoteProof } from '../../proto/decisions/votes.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { makeSignedNameClaims } from './claims.js'
import { createResultRow, quantile, type Row } from './measure.js'

const members = 4
const slots = 2_000
const rounds = 15

/** The inputs that a member receives for one slot: the claim, and then each vote separately. */
interface SlotScript {
  readonly claim: Parameters<typeof openSlot>[0]
  readonly inputs: readonly SlotInput[]
}

const context: StepContext = {
  epoch: {
    number: 0,
    members,
    quorum: quorumSizeOf(members),
    faults: faultsTolerated(members),
    self: 0,
    votes: true,
  },
  timeouts: { firstMs: 1_000, growthMs: 500 },
  isTimely: () => true,
}

export async function benchConsensusRules(): Promise<Row[]> {
  const claims = makeSignedNameClaims(slots, 'bench', {
    federationId: randomBytes(32),
    nodeKey: randomBytes(32),
  })
  const scripts = claims.map(({ registration }): SlotScript => {
    const claim = markAsVerified({ kind: 'registration', registration } as const)
    return {
      claim,
      inputs: [
        ...voteInputsFromAllMembers(claim, 'prevote'),
        ...voteInputsFromAllMembers(claim, 'precommit'),
      ],
    }
  })
  const perSecond: number[] = []
  for (let round = -2; round < rounds; round++) {
    const started = process.hrtime.bigint()
    for (const script of scripts) feedSlotUntilDecided(script)
    const elapsedNs = Number(process.hrtime.bigint() - started)
    if (round >= 0) perSecond.push((slots / elapsedNs) * 1e9)
  }
  return [
    createResultRow('Rules alone, uncontested slots, per member', quantile(perSecond, 0.5), '/s', {
      target: { of: 'value', atLeast: 20_000 },
    }),
  ]
}

function voteInputsFromAllMembers(
  claim: SlotScript['claim'],
  phase: KnownVote['phase'],
): SlotInput[] {
  return Array.from({ length: members }, (_, member) => {
    const proof: VoteProof = {
      member,
      batchNumber: 1,
      leafCount: 1,
      leafIndex: 0,
      path: [],
      signature: randomBytes(64),
    }
    const vote = { member, round: 0, phase, value: valueOfClaim(claim), proof }
    return { kind: 'votes', votes: [vote] }
  })
}

/**
 * Feeds the inputs to a new slot until it is decided.
 * @throws Error if the slot is not decided, because the measurement would then be meaningless
 */
function feedSlotUntilDecided({ claim, inputs }: SlotScript): void {
  let slot: Slot = applyInputAndRules(openSlot(claim, 0), { kind: 'wake' }, context).slot
  for (const input of inputs) {
    const output = applyInputAndRules(slot, input, context)
    if (output.decided !== undefined) return
    slot = output.slot
  }
  throw new Error('An uncontested slot is decided')
}
