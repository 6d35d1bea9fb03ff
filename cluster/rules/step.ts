/**
 * The entry point to the rules of one slot: Tendermint consensus (arXiv 1807.04938) with a leaderless round 0. A step
 * is a pure function. The driver makes its output durable, signs the votes that it casts, and feeds them back as
 * inputs. See docs/protocol/deciding.md, "The rules".
 */

import { recordInputInSlot, type SlotInput } from './inputs.js'
import { assertStepInvariants } from './invariants.js'
import { MutableSlot, type StepOutput } from './mutable-slot.js'
import { applyRulesUntilStable } from './rounds.js'
import type { Slot, StepContext } from './slot.js'

/**
 * Applies one input to a slot, and then every rule that fires as a result.
 * @throws AssertionError if an invariant is violated, which stops the node.
 */
export function applyInputAndRules(slot: Slot, input: SlotInput, context: StepContext): StepOutput {
  const state = new MutableSlot(slot, context)
  recordInputInSlot(state, input)
  applyRulesUntilStable(state)
  const output = state.toStepOutput()
  assertStepInvariants(slot, output, context.epoch)
  return output
}
