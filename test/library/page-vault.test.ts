/** AES-GCM reveals the content and allows forgeries when a nonce is used twice with one key. */
import t from 'tap'
import { createPageVault } from '../../client/library/page/vault.js'
import { nonceBytes } from '../../client/store/cipher.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { labelBytes } from '../support/federation.js'

for (const method of ['seal', 'sealLong'] as const) {
  t.test(`${method} uses a new nonce each time, also after the page is reloaded`, async (t) => {
    const key = labelBytes('key of the vault')
    const content = labelBytes('content')
    const [vault, reloaded] = [createPageVault(key), createPageVault(key)]
    const nonces = new Set<string>()
    for (const each of [vault, vault, reloaded]) {
      const sealed = await each[method](content, 'label')
      t.strictSame(vault.unseal(sealed, 'label'), content)
      nonces.add(bytesToHex(sealed.subarray(0, nonceBytes)))
    }
    t.equal(nonces.size, 3)
  })
}
