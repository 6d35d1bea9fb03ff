/** The library reference is up to date with the library's types and comments. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { makeLibraryReference, referenceFile, tagText } from '../support/library-reference.js'

t.test('docs/library-reference.md matches the generated reference', async (t) => {
  const advice = 'run: node dist/test/support/make-library-reference.js'
  t.equal(makeLibraryReference(), readFileSync(referenceFile, 'utf8'), advice)
})

t.test('each tag of a doc comment is shown with its own meaning', async (t) => {
  t.equal(tagText('deprecated', 'Use `start`.'), '**Deprecated.** Use `start`.')
  t.equal(tagText('returns', 'the key'), 'Returns the key')
  t.equal(tagText('param', 'name The sender.'), '`name` The sender.')
  t.throws(() => tagText('example', 'start()'), { message: /@example/ })
})
