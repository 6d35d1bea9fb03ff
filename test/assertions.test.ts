/** Every assertion must be able to fail. This file tests the strict matcher, and refuses tap's loose assertions. */
import { readdirSync, readFileSync } from 'node:fs'
import t from 'tap'
import { looseAssertions } from './support/loose-assertions.js'
import { containing, mismatches } from './support/matches.js'
import { repositoryFile } from './support/vectors.js'

t.test('no test uses a loose assertion', async (t) => {
  const files = readdirSync(repositoryFile('test'), { recursive: true, encoding: 'utf8' })
  const sources = files.filter((file) => file.endsWith('.ts')).map((file) => `test/${file}`)
  t.ok(sources.length > 400, `${sources.length} files`)
  const found = sources.flatMap((file) =>
    looseAssertions(readFileSync(repositoryFile(file), 'utf8')).map((one) => `${file}:${one}`),
  )
  t.strictSame(found, [])
})

t.test('the check detects each form of loose assertion', async (t) => {
  const loose = [
    't.same(0, false)',
    't.has(found, { list: [] })',
    't.hasStrict(found, { list: [] })',
    't.matchOnly(found, [])',
    't.match([[1]], [[]])',
    't.match(found, pattern)',
    't.pass()',
    't.throws(run, { exposed: [] })',
    'await t.rejects(promise, { cause: { list: [1] } })',
    't.resolveMatch(promise, [])',
    't.setTimeout(1_800_000)',
    "t.test('long', { timeout: 1_800_000 }, run)",
    'await fc.assert(property, { numRuns: 10 })',
    'fc.assert(property, { seed })',
    't.doesNotThrow(() => fc.assert(property, { seed }))',
  ]
  for (const source of loose) t.equal(looseAssertions(source).length, 1, source)
  const strict = [
    't.strictSame(found, [])',
    't.match(text, /x/)',
    't.match(text, new RegExp(x))',
    "t.throws(() => run([]), { code: 'busy' })",
    'text.match(pattern)',
    'await fc.assert(property, { seed, numRuns: 10 })',
    'await t.resolves(fc.assert(property, { seed }))',
  ]
  for (const source of strict) t.strictSame(looseAssertions(source), [], source)
})

t.test('the strict matcher rejects values that t.match accepts', async (t) => {
  const refused: [actual: unknown, pattern: unknown][] = [
    [['x'], []],
    [{ exposed: [2] }, { exposed: [] }],
    [[{ text: 'a' }, { text: 'a' }], [{ text: 'a' }]],
    [0, false],
    ['1', 1],
    [null, undefined],
    ['undelivered', 'delivered'],
    [undefined, /defined/],
    [undefined, {}],
    [{ length: 0 }, []],
    [new Set([1]), new Set()],
    [new Map([[1, 2]]), new Map()],
    [Uint8Array.of(1, 2), Uint8Array.of(1)],
    [new Error('one and two'), new Error('one')],
    [new Error('one'), TypeError],
    [Number.NaN, Number],
    [1, String],
    ['a-b', containing('a.b')],
  ]
  for (const [i, [actual, pattern]] of refused.entries()) {
    t.equal(mismatches(actual, pattern).length, 1, `case ${i}`)
  }
})

t.test('the matcher ignores unlisted properties, and reports the path of a mismatch', async (t) => {
  const actual = {
    id: 7,
    key: Buffer.of(1),
    error: new RangeError('x'),
    list: [{ a: 'a.b', b: 2 }],
  }
  const pattern = { id: Number, key: Uint8Array.of(1), error: RangeError, absent: undefined }
  t.strictSame(mismatches(actual, { ...pattern, list: [{ a: containing('.b') }] }), [])
  t.strictSame(mismatches(actual, { list: [{ b: 3 }] }), ['value.list[0].b is 2, expected 3'])
  t.throws(() => containing(''), /Every string/)
})
