/** Compares our encoding of secret trees with that of ts-mls. */
import t from 'tap'
import { encode } from 'ts-mls/codec/tlsEncoder.js'
import { secretTreeEncoder as reference } from 'ts-mls/secretTree.js'
import { secretTreeEncoder } from '../../client/messaging/mls/secret-tree-encoding.js'

// These numbers of skipped keys lie on both sides of each size of a length field.
for (const skipped of [0, 1, 2, 442, 443]) {
  t.test(`a tree with ${skipped} skipped keys`, async (t) => {
    const keys = Array.from({ length: skipped }, (_, i) => [300 * i, new Uint8Array(32).fill(i)])
    const node = {
      handshake: { secret: new Uint8Array(), generation: 2 ** 32 - 1, unusedGenerations: {} },
      application: {
        secret: new Uint8Array(32).fill(7),
        generation: 200_000,
        unusedGenerations: Object.fromEntries(keys),
      },
    }
    for (const tree of [[], [node], [node, node, node]])
      t.equal(Buffer.compare(encode(secretTreeEncoder)(tree), encode(reference)(tree)), 0)
  })
}
