/** Tests that shortening a text never splits a character. */
import t from 'tap'
import { truncateEnd } from '../../proto/basics/truncate.js'

t.test('the beginning of a text ends between characters', async (t) => {
  const cuts = [0, 1, 2, 3, 4, 5, 6].map((length) => truncateEnd('a😀😀', length))
  t.strictSame(cuts, ['', 'a', 'a', 'a😀', 'a😀', 'a😀😀', 'a😀😀'])
})
