/**
 * Handles Lookup, which returns the certificate of a name, and of up to three further names. See
 * docs/protocol/requests.md, "Names".
 *
 * Limits: each further name counts as a request, and the response includes as many as fit into its reply packets.
 *
 * Refusals: `not-ready`, and `unknown-name` from a mirror.
 */

import type { ServedCheckpoint } from '../../cluster/checkpoints/checkpoint-service.js'
import { RefusedError } from '../../proto/errors.js'
import { replyPacketBytes } from '../../proto/limits.js'
import { signAbsence } from '../../proto/names/absence.js'
import { provenLookupPacketsOf } from '../../proto/requests/reply-packets.js'
import {
  encodeResponse,
  type LookupOutcome,
  type ResponseBody,
} from '../../proto/requests/requests.js'
import { ownMemberEntry } from '../membership/federation.js'
import type { Handler, HandlerDeps } from './context.js'
import { unsettledRetryMs } from './limits.js'

/**
 * Answers the first name, and as many of the further ones, in order, as fit into the same reply packet, or into more if
 * they come with proofs. The request's last reply block is reserved for retransmitting a lost packet. The list ends before
 * the first name that would be refused. The client asks for the rest again, and then learns of the refusal.
 */
export const answerLookup: Handler<'lookup'> = (deps, { requestId }, request) => {
  const { name, more = [], withProofs } = request
  const served = withProofs ? deps.checkpoints.newest : undefined
  const lookUp = (one: string): LookupOutcome => {
    const outcome = lookUpName(deps, requestId, one, served)
    if (!(request.withOrders || withProofs) || outcome.outcome !== 'found') return outcome
    const inclusion =
      request.withInclusion && outcome.proof && served?.proveInclusion(outcome.certificate)
    return {
      ...outcome,
      order: deps.orders.appliedTo(one)?.proof(),
      ...(inclusion && { inclusion }),
    }
  }
  const first = {
    kind: 'lookup',
    ...lookUp(name),
    ...(served && { checkpoint: served.encoded }),
  } as const
  const bytesMax = replyPacketBytes * (served ? provenLookupPacketsOf(request) : 1)
  let body: ResponseBody = first
  const answered: LookupOutcome[] = []
  for (const further of more) {
    const outcome = undefinedIfRefused(() => lookUp(further))
    if (outcome === undefined) break
    answered.push(outcome)
    const longer: ResponseBody = { ...first, more: [...answered] }
    if (encodeResponse({ requestId, body: longer }).length > bytesMax) break
    body = longer
  }
  return body
}

function undefinedIfRefused<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

/**
 * Looks up one name. If it has no certificate, a member signs an absence, which proves nothing about the other members.
 * A member signs none before it knows all names of the previous epoch. Anyone can run a mirror, so a mirror
 * signs one only together with a proof against a checkpoint.
 * @throws RefusedError `not-ready`, and `unknown-name` from a mirror
 */
function lookUpName(
  { federation, look }: HandlerDeps,
  requestId: Uint8Array,
  name: string,
  served: ServedCheckpoint | undefined,
): LookupOutcome {
  const known = look(name)
  switch (known.kind) {
    case 'certificate': {
      const { certificate, settled, epoch } = known
      const proof = served?.prove(name, certificate.registration.sequence)
      return { outcome: 'found', certificate, epoch, settled, ...(proof && { proof }) }
    }
    case 'pending':
      return { outcome: 'pending', id: known.value, epoch: known.epoch }
    case 'absent': {
      const { id: federationId, nodeKey } = federation
      const proof = served?.prove(name, undefined)
      if (proof === undefined && ownMemberEntry(federation) === undefined)
        throw unknownToMirrorError(name)
      const content = { federationId, epoch: known.epoch, name, requestId }
      const absence = signAbsence({ ...content, nodeKey: nodeKey.publicKey }, nodeKey)
      return { outcome: 'absent', absence, ...(proof && { proof }) }
    }
    case 'unsettled':
      throw new RefusedError(
        'not-ready',
        'This node is still catching up and cannot confirm that the name is free.',
        unsettledRetryMs,
      )
  }
}

function unknownToMirrorError(name: string): RefusedError {
  const reason = `This node is a mirror and does not know '${name}'. Only members can confirm that a name is free.`
  return new RefusedError('unknown-name', reason)
}
