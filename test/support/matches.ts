/**
 * A strict partial match. tap's `t.match` accepts extra list items, so `[]` matches every list. It also accepts any string
 * that contains the expected one, and `0` for `false`.
 */
import { inspect, isDeepStrictEqual } from 'node:util'
import type { Test } from 'tap'

/**
 * Asserts that a value matches a pattern. Only objects match partially.
 *
 * | pattern | matches |
 * |---|---|
 * | `{ a: 1 }` | an object whose listed properties match. Others are ignored |
 * | `[a, b]` | a list of the same length whose items match |
 * | `/text/`, `containing('text')` | a string that contains a match |
 * | `String`, `Number`, `Boolean`, a class | a value of that type |
 * | an error | an error with the same name and message |
 * | anything else | an equal value |
 */
export function matches(t: Test, actual: unknown, pattern: unknown, message?: string): boolean {
  const found = mismatches(actual, pattern)
  // tap reports the line that called this function.
  t.currentAssert = matches
  return t.ok(found.length === 0, message ?? 'should match', found.length ? { found } : {})
}

/** Returns a pattern for any string that contains the text. */
export function containing(text: string): RegExp {
  if (text === '') throw new Error('Every string contains the empty string.')
  return new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
}

/** Describes each mismatch between a value and a pattern, with its path. */
export function mismatches(actual: unknown, pattern: unknown, path = 'value'): string[] {
  const differs = () => [`${path} is ${show(actual)}, expected ${show(pattern)}`]
  if (Array.isArray(pattern)) {
    if (!Array.isArray(actual)) return differs()
    if (actual.length !== pattern.length) {
      return [`${path} has ${actual.length} items, expected ${pattern.length}: ${show(actual)}`]
    }
    return pattern.flatMap((item, i) => mismatches(actual[i], item, `${path}[${i}]`))
  }
  if (!isPlainObject(pattern)) return matchesLeaf(actual, pattern) ? [] : differs()
  if (typeof actual !== 'object' || actual === null) return differs()
  return Object.entries(pattern).flatMap(([key, wanted]) =>
    mismatches(Reflect.get(actual, key), wanted, `${path}.${key}`),
  )
}

const primitiveTypes = new Map<unknown, string>([
  [String, 'string'],
  [Boolean, 'boolean'],
  [BigInt, 'bigint'],
])

function matchesLeaf(actual: unknown, pattern: unknown): boolean {
  if (pattern instanceof RegExp) return typeof actual === 'string' && actual.search(pattern) >= 0
  if (pattern === Number) return Number.isFinite(actual)
  if (primitiveTypes.has(pattern)) return typeof actual === primitiveTypes.get(pattern)
  if (actual === pattern) return true
  if (typeof pattern === 'function') return 'prototype' in pattern && actual instanceof pattern
  if (pattern instanceof Uint8Array) {
    return actual instanceof Uint8Array && Buffer.compare(actual, pattern) === 0
  }
  if (pattern instanceof Error) {
    const { name, message } = pattern
    return actual instanceof Error && actual.name === name && actual.message === message
  }
  return isDeepStrictEqual(actual, pattern)
}

function isPlainObject(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false
  return [Object.prototype, null].includes(Object.getPrototypeOf(value))
}

function show(value: unknown): string {
  return inspect(value, { depth: 4, breakLength: Number.POSITIVE_INFINITY, compact: true })
}
