/** Counts test cases. tap itself counts assertions, of which one loop can make thousands. */
import type { Test } from 'tap'
import type { PassFailSkipCounts } from './results.js'

type Parser = Test['parser']

/**
 * Counts each `t.test` once, also a nested one. An assertion outside any test counts as a case of its own.
 * @returns a function that returns the counts since its last call
 */
export function countCases(root: Parser): () => PassFailSkipCounts {
  let counts = { pass: 0, fail: 0, skip: 0 }
  function watch(parser: Parser): void {
    parser.on('child', watch)
    parser.on('assert', ({ ok, skip, todo, closingTestPoint }) => {
      if (skip || todo) counts.skip += 1
      else if (closingTestPoint || parser === root) counts[ok ? 'pass' : 'fail'] += 1
    })
  }
  watch(root)
  return () => {
    const taken = counts
    counts = { pass: 0, fail: 0, skip: 0 }
    return taken
  }
}
