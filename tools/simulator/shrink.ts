/** Shrinks a failing scenario by removing everything that the failure does not depend on. */
import type { PromiseName } from './promise-checker.js'
import type { Scenario } from './scenario.js'
import { playScenario, type WorldFault } from './world.js'

/** The most candidates to try. Each plays one world, which takes tens of milliseconds. */
const attemptsMax = 250

export function shrinkFailingScenario(
  scenario: Scenario,
  promise: PromiseName,
  planted: WorldFault | undefined,
): Scenario {
  let smallest = scenario
  let attempts = 0
  let changed = true

  function stillFails(candidate: Scenario): boolean {
    attempts += 1
    const { broken, outside } = playScenario(candidate, { planted })
    return broken?.promise === promise && outside === undefined
  }

  while (changed && attempts < attemptsMax) {
    changed = false
    for (const candidate of smallerScenarios(smallest)) {
      if (attempts >= attemptsMax) break
      if (!stillFails(candidate)) continue
      smallest = candidate
      changed = true
      break
    }
  }
  return smallest
}

/** Yields variants of a scenario with one element removed, starting with the most significant elements. */
function* smallerScenarios(scenario: Scenario): Iterable<Scenario> {
  for (const acts of variantsWithOneRemoved(scenario.acts)) yield { ...scenario, acts }
  for (const owners of variantsWithOneRemoved(scenario.owners)) yield { ...scenario, owners }
  if (scenario.changes.length > 0) yield { ...scenario, changes: scenario.changes.slice(0, -1) }
  if (scenario.approvals !== undefined) {
    const { approvals } = scenario
    for (const theftsAtMs of variantsWithOneRemoved(approvals.theftsAtMs)) {
      yield { ...scenario, approvals: { ...approvals, theftsAtMs } }
    }
    if (approvals.stalledChanges > 0)
      yield { ...scenario, approvals: { ...approvals, stalledChanges: 0 } }
  }
  for (const [i, node] of scenario.nodes.entries()) {
    if (node.lies !== undefined) {
      for (const lies of [undefined, ...variantsWithOneRemoved(node.lies)]) {
        yield { ...scenario, nodes: scenario.nodes.with(i, { ...node, lies }) }
      }
    }
    const plain = { ...node, clockOffsetMs: 0, clockRate: 1, syncMs: undefined }
    if (node.clockRate !== 1 || node.syncMs !== undefined) {
      yield { ...scenario, nodes: scenario.nodes.with(i, plain) }
    }
  }
  if (scenario.quality.loss > 0) yield { ...scenario, quality: { ...scenario.quality, loss: 0 } }
  if (scenario.quality.repetition > 0)
    yield { ...scenario, quality: { ...scenario.quality, repetition: 0 } }
}

function* variantsWithOneRemoved<Item>(items: readonly Item[]): Iterable<readonly Item[]> {
  for (const i of items.keys()) yield items.toSpliced(i, 1)
}
