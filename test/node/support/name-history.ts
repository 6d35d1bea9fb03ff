/** The registrations of the name `ada`, as a node has stored them. Their signatures are not valid. */
import type { CertifiedNames } from '../../../node/names/name-ages.js'
import type { Registration } from '../../../proto/names/registration.js'
import { certify, claimName, labelBytes, testFederation } from '../../support/federation.js'

/** One registration in the history. `issuedAtMs` defaults to `storedAtMs`. */
type Change = Partial<Registration> & { readonly storedAtMs: number }

export function nameHistory(changes: readonly Change[]): CertifiedNames {
  const federation = testFederation(1)
  const template = certify(federation, claimName(federation, 'ada'))
  const stored = changes.map(({ storedAtMs, ...change }, sequence) => {
    const own = { sequence, slot: labelBytes(`slot ${sequence}`), issuedAtMs: storedAtMs }
    const registration = { ...template.registration, ...own, ...change }
    return { certificate: { ...template, registration }, storedAtMs }
  })
  return { newest: () => stored.at(-1), certificateAt: (_name, sequence) => stored[sequence] }
}
