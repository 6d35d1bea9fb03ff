/** The worker thread that verifies certificates. It runs the same checks as the main thread, with the same code. */
import { parentPort } from 'node:worker_threads'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { catchRefusal } from '../../proto/errors.js'
import { decodeCertifiedManifest, type ManifestChain } from '../../proto/members/manifest.js'
import {
  type Certificate,
  decodeCertificate,
  openCertificate,
} from '../../proto/names/certificate.js'
import { nodeSignatures, preloadP256Keys } from '../keys/signatures.js'
import type { VerificationRequest, VerificationResult } from './messages.js'

const port = parentPort
if (port === null) throw new Error('This is a worker')

const signatures = withSignatureCache(nodeSignatures)
let chain: ManifestChain | undefined

port.on('message', (message: VerificationRequest) => {
  if (message.kind === 'chain') {
    // The main thread of this process has already verified the chain.
    const [genesis, ...later] = message.manifests.map(decodeCertifiedManifest)
    if (genesis !== undefined) chain = [genesis, ...later]
    return
  }
  void verifyBatch(message, chain)
})

async function verifyBatch(
  { job, bytes, lengths }: VerificationRequest & { kind: 'open' },
  known: ManifestChain | undefined,
): Promise<void> {
  let at = 0
  const certificates = lengths.map((length) => {
    at += length
    return tryDecodeCertificate(bytes.subarray(at - length, at))
  })
  await preloadP256Keys(certificates.flatMap((one) => one?.registration.ownerKey ?? []))
  const holds = certificates.map((one) => isCertificateValidInChain(one, known))
  port?.postMessage({ job, holds } satisfies VerificationResult)
}

function tryDecodeCertificate(bytes: Uint8Array): Certificate | undefined {
  let certificate: Certificate | undefined
  catchRefusal(() => {
    certificate = decodeCertificate(bytes)
  })
  return certificate
}

function isCertificateValidInChain(
  certificate: Certificate | undefined,
  known: ManifestChain | undefined,
): boolean {
  if (certificate === undefined || known === undefined) return false
  return catchRefusal(() => openCertificate(certificate, known, signatures)) === undefined
}
