/** The reference of the library says what its types and comments say now. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { makeLibraryReference, referenceFile } from '../support/library-reference.js'

t.test('the page is that of these types', async (t) => {
  const advice = 'run: node dist/test/support/make-library-reference.js'
  t.equal(makeLibraryReference(), readFileSync(referenceFile, 'utf8'), advice)
})
