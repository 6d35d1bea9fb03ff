/**
 * Assertions of invariants that must hold whatever peers have sent. A failed assertion is a bug. It is never caught, so
 * the node stops rather than contradict itself.
 */
export class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

/**
 * Throws unless an invariant holds.
 * @param invariant Describes what is always true, or never happens.
 * @throws AssertionError
 */
export function assert(holds: boolean, sentence: string): asserts holds {
  if (!holds) throw new AssertionError(`Broken: ${sentence}`)
}
