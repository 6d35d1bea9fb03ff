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
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new AssertionError(`Broken: ${invariant}`)
}
