/** Verifies every certificate in a store again, against the chain of manifests from the genesis on. */

import { describeRegistration } from '../../cluster/recovery/base.js'
import { expectSuccession } from '../../cluster/rules/validity.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { decodeCertificate, openCertificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { FederationError, verifyStoredChain } from '../membership/federation.js'
import { StoreFault } from '../store/fault.js'
import type { NameStore } from '../store/store.js'

/** The maximum number of faults that are described. Further ones are only counted. */
const faultsListedMax = 20

export interface StoreFindings {
  readonly federationId: Uint8Array | undefined
  /** The epoch of the newest manifest. Undefined if the chain is invalid. */
  readonly epoch: number | undefined
  readonly certificates: number
  /** The number of registrations whose predecessor is missing. Each is also a fault. */
  readonly gaps: number
  readonly faultsCount: number
  /** Descriptions of the first faults found. */
  readonly faults: readonly string[]
}

/**
 * Verifies the whole store in one pass, in bounded memory, without changing it.
 * @param onProgress Called periodically with the number of certificates checked and their total number.
 */
export function verifyStore(
  store: Pick<NameStore, 'manifests' | 'certificates' | 'certificateOf' | 'counts'>,
  signatures: SignatureVerifier,
  onProgress: (checked: number, total: number) => void = () => undefined,
): StoreFindings {
  const faults: string[] = []
  let faultsCount = 0
  let gaps = 0
  let certificates = 0
  const onFault = (description: string) => {
    faultsCount += 1
    if (faults.length < faultsListedMax) faults.push(description)
  }
  const chain = openStoredChain(store, signatures, onFault)
  const found = () => ({
    federationId: chain?.[0].manifest.federationId,
    epoch: chain === undefined ? undefined : chain.length - 1,
    certificates,
    gaps,
    faultsCount,
    faults,
  })
  if (chain === undefined) return found()
  const { certificates: total } = store.counts()
  let before: Registration | undefined
  for (const bytes of store.certificates()) {
    certificates += 1
    if (certificates % 1_000 === 0) onProgress(certificates, total)
    const what = `Certificate ${certificates}`
    const registration = verifyCertificateAndIndex(bytes, chain, store, signatures, (reason) => {
      onFault(`${what}: ${reason}`)
    })
    if (registration === undefined) continue
    if (registration.sequence > 0) {
      const isNext =
        before?.name === registration.name && before.sequence + 1 === registration.sequence
      if (!isNext) gaps += 1
      runAndReportIntegrityErrors(
        () => expectSuccession(registration, isNext ? before : undefined, signatures),
        (reason) => onFault(`${what}: ${reason} It is ${describeRegistration(registration)}.`),
      )
    }
    before = registration
  }
  return found()
}

function openStoredChain(
  store: Pick<NameStore, 'manifests'>,
  signatures: SignatureVerifier,
  onFault: (description: string) => void,
): ManifestChain | undefined {
  try {
    return verifyStoredChain(store.manifests(), signatures)
  } catch (error) {
    if (!isIntegrityError(error)) throw error
    onFault(`The chain of manifests is not valid: ${error.message}`)
    return undefined
  }
}

/** Verifies one certificate and its index entry. Returns its registration, or undefined if it cannot be decoded. */
function verifyCertificateAndIndex(
  bytes: Uint8Array,
  chain: ManifestChain,
  store: Pick<NameStore, 'certificateOf'>,
  signatures: SignatureVerifier,
  onFault: (reason: string) => void,
): Registration | undefined {
  let registration: Registration | undefined
  runAndReportIntegrityErrors(() => {
    const certificate = decodeCertificate(bytes)
    registration = certificate.registration
    openCertificate(certificate, chain, signatures)
    const { slot, id } = registration
    const indexed = store.certificateOf(slot)?.certificate.registration.id
    if (indexed === undefined || !equalBytes(indexed, id)) {
      throw new StoreFault('it is missing in the index.')
    }
  }, onFault)
  return registration
}

function runAndReportIntegrityErrors(run: () => void, onFault: (reason: string) => void): void {
  try {
    run()
  } catch (error) {
    if (!isIntegrityError(error)) throw error
    onFault(error.message)
  }
}

function isIntegrityError(error: unknown): error is Error {
  return (
    error instanceof RefusedError || error instanceof StoreFault || error instanceof FederationError
  )
}
