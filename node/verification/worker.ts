/** The worker thread that verifies certificates. It runs the same checks as the main thread, with the same code. */
import { parentPort } from 'node:worker_threads'
import { cachedSignatures } from '../../cluster/signature-cache.js'
import { refusedBy } from '../../proto/errors.js'
import { decodeCertifiedManifest, type ManifestChain } from '../../proto/members/manifest.js'
import {
  type Certificate,
  decodeCertificate,
  openCertificate,
} from '../../proto/names/certificate.js'
import { nodeSignatures, takeP256Keys } from '../keys/signatures.js'
import type { FromWorker, ToWorker } from './messages.js'

const port = parentPort
if (port === null) throw new Error('This is a worker')

const signatures = cachedSignatures(nodeSignatures)
let chain: ManifestChain | undefined

port.on('message', (message: ToWorker) => {
  if (message.kind === 'chain') {
    // The main thread of this process has already verified the chain.
    const [genesis, ...later] = message.manifests.map(decodeCertifiedManifest)
    if (genesis !== undefined) chain = [genesis, ...later]
    return
  }
  void open(message, chain)
})

async function open(
  { job, bytes, lengths }: ToWorker & { kind: 'open' },
  known: ManifestChain | undefined,
): Promise<void> {
  let at = 0
  const certificates = lengths.map((length) => {
    at += length
    return read(bytes.subarray(at - length, at))
  })
  await takeP256Keys(certificates.flatMap((one) => one?.registration.ownerKey ?? []))
  const holds = certificates.map((one) => isGood(one, known))
  port?.postMessage({ job, holds } satisfies FromWorker)
}

function read(bytes: Uint8Array): Certificate | undefined {
  let certificate: Certificate | undefined
  refusedBy(() => {
    certificate = decodeCertificate(bytes)
  })
  return certificate
}

function isGood(certificate: Certificate | undefined, known: ManifestChain | undefined): boolean {
  if (certificate === undefined || known === undefined) return false
  return refusedBy(() => openCertificate(certificate, known, signatures)) === undefined
}
