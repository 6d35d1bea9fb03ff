/** Creates signed name claims, each with a different owner, before a measurement starts. */
import { randomBytes } from 'node:crypto'
import { nodeP256Signer } from '../../node/keys/signatures.js'
import type { Registration } from '../../proto/names/registration.js'
import { signRegistration } from '../../proto/names/registration.js'
import { p256PrivateKey } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'

export interface RegistrationWithOwner {
  readonly owner: Signer
  readonly registration: Registration
}

/**
 * Returns `count` signed claims for the names `prefix` + index. They carry no proof of work, because the benchmarks
 * measure the node and not the price of a name.
 */
export function makeSignedNameClaims(
  count: number,
  prefix: string,
  { federationId, nodeKey }: { readonly federationId: Uint8Array; readonly nodeKey: Uint8Array },
): RegistrationWithOwner[] {
  return Array.from({ length: count }, (_, i) => {
    const owner = nodeP256Signer(p256PrivateKey(randomBytes(48)))
    const registration = signRegistration(
      {
        federationId,
        epoch: 0,
        name: `${prefix}${i}`,
        sequence: 0,
        action: 'claim',
        scheme: 'native',
        ownerKey: owner.publicKey,
        devices: [],
        homeNodes: [nodeKey],
        issuedAtMs: Date.now(),
        nonce: randomBytes(16),
      },
      owner,
      0,
    )
    return { owner, registration }
  })
}
