import t from 'tap'
import { extensionsMax, readExtensions, writeExtensions } from '../../proto/extensions.js'

const value = Uint8Array.of(7)
const read = (...types: number[]) =>
  readExtensions(
    types.map((type) => ({ type, value })),
    [1, 2],
    'Test',
  )

t.test('an unknown odd type is ignored, and an unknown even type is refused', async (t) => {
  t.strictSame([...read(1, 2, 3).keys()], [1, 2])
  t.throws(() => read(1, 4), /extension 4 is required/)
})

t.test('a list has one valid order, and a limited length', async (t) => {
  for (const types of [[0], [1, 1], [3, 1]]) t.throws(() => read(...types), /do not ascend/)
  const odd = (length: number) => Array.from({ length }, (_, i) => 2 * i + 1)
  t.equal(read(...odd(extensionsMax)).size, 1)
  t.throws(() => read(...odd(extensionsMax + 1)), /more than 32/)
  const written = writeExtensions(
    new Map([
      [3, value],
      [2, undefined],
      [1, value],
    ]),
  )
  t.strictSame(
    written.map(({ type }) => type),
    [1, 3],
  )
})
