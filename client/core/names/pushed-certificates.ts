/** Handles the certificates that nodes push when a pending registration is decided. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Signatures } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import { ClientError } from '../errors.js'
import { rememberNewest } from './lookup.js'
import { openCertificateFor } from './trust.js'

/**
 * Emits `decided` for each pushed certificate that is valid.
 * @returns A function whose promise resolves when all certificates received so far are handled.
 */
export function followPushedCertificates(
  context: Context,
  signatures: Signatures,
): () => Promise<unknown> {
  let taking: Promise<unknown> = Promise.resolve()
  context.onPushed('decided', ({ certificate }) => {
    taking = Promise.all([taking, take(certificate, context, signatures)])
    // A failure is reported to the caller of the returned function.
    taking.catch(() => {})
  })
  return () => taking
}

/**
 * Verifies a pushed certificate, since anyone who knows our address can push, and emits it if it is valid. Also stores
 * it if it decides the slot of our own draft: a node pushes only once, and the waiting call may be busy with another
 * node right now.
 */
async function take(
  certificate: Certificate,
  context: Context,
  signatures: Signatures,
): Promise<void> {
  const { federation, memory, tell } = context
  const { name, slot } = certificate.registration
  try {
    const opened = openCertificateFor(name, certificate, federation.chain, signatures, 'unknown')
    if (opened === undefined) return
    tell({ kind: 'decided', certificate: opened })
    const draft = await memory.loadDraft(name)
    if (draft && equalBytes(draft.slot, slot)) await rememberNewest(context, opened, 'unknown')
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
  }
}
