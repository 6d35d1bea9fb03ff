/** Tests who counts as having chosen the home nodes of a registration. */
import t from 'tap'
import { createNonce, homeNodeModeOf } from '../../client/core/names/home-node-mode.js'
import { systemRandom } from '../../client/core/ports.js'
import { nonceBytes } from '../../proto/limits.js'
import type { ManifestChain } from '../../proto/members/manifest.js'

const key = (number: number) => new Uint8Array(32).fill(number)
const chain = [[1], [1, 2, 3, 4], [2, 3, 4, 5]].map((numbers, epoch) => ({
  manifest: { epoch, members: numbers.map((number) => ({ nodeKey: key(number) })) },
})) as unknown as ManifestChain

function modeOf(epoch: number, homes: number[], nonce: Uint8Array = new Uint8Array(nonceBytes)) {
  return homeNodeModeOf({ epoch, homeNodes: homes.map(key), nonce, scheme: 'native' }, chain)
}

t.test('the nonce records the mode', async (t) => {
  t.equal(modeOf(1, [1], createNonce('automatic', systemRandom)), 'automatic')
  t.equal(modeOf(1, [1, 2, 3], createNonce('manual', systemRandom)), 'manual')
})

t.test('the list of an older client is automatic only if it was full', async (t) => {
  t.equal(modeOf(0, [1]), 'automatic', 'the federation had one member')
  t.equal(modeOf(1, [1, 2, 3]), 'automatic')
  t.equal(modeOf(2, [1, 2, 3]), 'automatic', 'one has left')
  t.equal(modeOf(1, [1, 2]), 'manual', 'the user may have removed one')
  t.equal(modeOf(0, []), 'manual')
  t.equal(modeOf(1, [1, 2, 9]), 'manual', 'only a user picks a mirror')
})

t.test('a nymCHAT server cannot make a list automatic', async (t) => {
  const nonce = createNonce('automatic', systemRandom)
  const registration = { epoch: 0, homeNodes: [key(1)], nonce, scheme: 'nymchat' } as const
  t.equal(homeNodeModeOf(registration, chain), 'manual')
})
