/** Handles the certificates that nodes push when a pending registration is decided, or one of our names changes. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { ClientError } from '../errors.js'
import { storeNewestCertificate } from './lookup-at-node.js'
import { isOwnName } from './own-keys.js'
import { verifyCertificateFor } from './verify-responses.js'

/**
 * Emits `decided` for each pushed certificate that is valid.
 * @returns A function whose promise resolves when all certificates received so far are handled.
 */
export function followPushedCertificates(
  context: Context,
  signatures: SignatureVerifier,
): () => Promise<unknown> {
  let handling: Promise<unknown> = Promise.resolve()
  context.onPushed('decided', ({ certificate }) => {
    handling = Promise.all([handling, handlePushedCertificate(certificate, context, signatures)])
    // A failure is reported to the caller of the returned function.
    handling.catch(() => {})
  })
  return () => handling
}

/**
 * Verifies a pushed certificate, since anyone who knows our address can push, and emits it if it is valid. Also stores
 * it if it decides the slot of our own draft: a node pushes only once, and the waiting call may be busy with another
 * node right now. A later registration of one of our names is stored too, so that the user can be warned at once.
 */
async function handlePushedCertificate(
  certificate: Certificate,
  context: Context,
  signatures: SignatureVerifier,
): Promise<void> {
  const { federation, memory, tell } = context
  const { name, slot, sequence } = certificate.registration
  try {
    const verified = verifyCertificateFor(
      name,
      certificate,
      federation.chain,
      signatures,
      'unknown',
    )
    // The keys of a closed epoch may be stolen. A lookup finds such a certificate if it is genuine.
    if (verified?.epoch !== federation.newest.epoch) return
    tell({ kind: 'decided', certificate: verified })
    const draft = await memory.loadDraft(name)
    const known = await memory.loadCertificate(name)
    const isLater = known !== undefined && known.registration.sequence < sequence
    if ((draft && equalBytes(draft.slot, slot)) || (isLater && (await isOwnName(context, name))))
      await storeNewestCertificate(context, verified, 'unknown')
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
  }
}
