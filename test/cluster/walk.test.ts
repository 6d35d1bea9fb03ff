/** Tests that the documented example of a contested name matches the behaviour of the rules. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { repositoryFile } from '../support/vectors.js'
import { walk } from './walk.js'

t.test('the example in docs/protocol/deciding.md matches the output of the rules', async (t) => {
  const page = readFileSync(repositoryFile('docs/protocol/deciding.md'), 'utf8')
  const { text, decided } = walk()
  t.strictSame(decided, ['b', 'b', 'b'])
  const shown = page.slice(page.indexOf(text.slice(0, text.indexOf('\n'))))
  t.equal(
    shown,
    `${text}\n`,
    'the page ends with what `node dist/test/cluster/print-walk.js` prints',
  )
})
