/** The library reference is up to date with the library's types and comments. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { makeLibraryReference, referenceFile } from '../support/library-reference.js'

t.test('docs/library-reference.md matches the generated reference', async (t) => {
  const advice = 'run: node dist/test/support/make-library-reference.js'
  t.equal(makeLibraryReference(), readFileSync(referenceFile, 'utf8'), advice)
})
