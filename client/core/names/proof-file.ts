/** Turns the result of a lookup into a proof file. See docs/protocol/checkpoints.md, "Proof files". */
import { decodeCheckpoint } from '../../../proto/checkpoints/checkpoint.js'
import { writeProofFile } from '../../../proto/checkpoints/proof-file.js'
import { encodeCertifiedManifest, type ManifestChain } from '../../../proto/members/manifest.js'
import { encodeCertificate } from '../../../proto/names/certificate.js'
import type { LookupResult } from './lookup-result.js'

/** Returns the text of a file that anybody can verify offline, or undefined if no checkpoint has confirmed the result. */
export function formatProofFile(chain: ManifestChain, result: LookupResult): string | undefined {
  const { name, proof } = result
  if (proof === undefined || result.status === 'pending') return undefined
  // The client may have learned of a later epoch since the lookup.
  const manifests = chain.slice(0, decodeCheckpoint(proof.checkpoint).epoch + 1)
  return writeProofFile({
    name,
    manifests: manifests.map(encodeCertifiedManifest),
    certificate: result.status === 'absent' ? undefined : encodeCertificate(result.certificate),
    order: proof.order,
    checkpoint: proof.checkpoint,
    nameProof: proof.nameProof,
    inclusion: proof.inclusion,
  })
}
