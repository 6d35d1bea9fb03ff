/** Sends a lookup to one node and verifies the response, without comparing it with what the client has stored. */
import { firstValidEpochOf } from '../../../proto/members/manifest.js'
import type { SignedNameAbsence } from '../../../proto/names/absence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { isRefusedFor } from '../requests/failures.js'
import type { NameOrder } from './known-suspensions.js'
import type { LookupExtras } from './lookup-batcher.js'
import { checkProof, type Evidence, evidenceOf, openCheckpoint } from './lookup-proofs.js'
import { verifyNameOrder } from './name-orders.js'

/** One node's verified response about a name. */
export type NodeLookupResponse = {
  readonly evidence: Evidence
  /** Whether a checkpoint of the newest epoch, however old, vouches for the response. */
  readonly isProven: boolean
} & (
  | {
      readonly kind: 'certificate'
      readonly certificate: Verified<Certificate>
      /** Whether the node has settled in the newest epoch that this client knows, or has a fresh proof. */
      readonly settled: boolean
      /** The node's newest order about the name, if it has one. */
      readonly order?: NameOrder | undefined
    }
  | { readonly kind: 'absence'; readonly absence: Verified<SignedNameAbsence> }
  | { readonly kind: 'pending'; readonly id: Uint8Array; readonly epoch: number }
)

/**
 * Sends a lookup to one node and verifies the response. If the response names an unknown later epoch, fetches that
 * epoch's manifest. Use `fetchVouchedLookup` for anything that is stored or shown.
 * @throws ClientError `outdated` for an absence from an earlier epoch, `refused` for a mirror's absence without a fresh
 *   proof, `misbehaviour`, and the errors of node requests
 */
export async function fetchVerifiedLookup(
  context: Context,
  {
    address: node,
    presence,
    supportsOrders,
    supportsCheckpoints,
    supportsInclusion,
  }: IntroducedNode,
  name: string,
  deadline: Deadline,
  { withProofs = false } = {},
): Promise<NodeLookupResponse> {
  const { federation } = context
  const { answers } = federation
  await answers.assertSameRecoveries(node, deadline)
  const ask = (extras: LookupExtras) =>
    federation.ask(node, { kind: 'lookup', name, ...extras }, deadline)
  const askOlder = (extras: LookupExtras) => (error: unknown) => {
    // The node may have returned to an older version since its Hello.
    if (!isRefusedFor(error, 'malformed')) throw error
    answers.forgetIntroduction(node)
    return ask(extras)
  }
  // Every lookup needs a proof once there are closed epochs, or it would have to ask witnesses.
  const hasClosedEpochs = federation.newest.epoch > firstValidEpochOf(federation.chain)
  const withInclusion = supportsInclusion && (withProofs || hasClosedEpochs)
  const asksProofs = withInclusion || (withProofs && supportsCheckpoints)
  let response = ask(
    asksProofs ? { withProofs: true, withInclusion } : { withOrders: supportsOrders },
  )
  if (withInclusion) response = response.catch(askOlder({ withProofs: true }))
  if (asksProofs) response = response.catch(askOlder({ withOrders: true }))
  if (supportsOrders) response = response.catch(askOlder({}))
  const { requestId, body } = await response
  const checkpoint =
    body.checkpoint && (await openCheckpoint(context, body.checkpoint, node, deadline))
  if (body.outcome === 'absent') {
    const checked = checkProof(context, checkpoint, body, { name }, node)
    const evidence = evidenceOf(context, withProofs ? checked : undefined)
    const provenEpoch = evidence.proof && checkpoint?.checkpoint.epoch
    const question = { name, requestId, nodeKey: presence.nodeKey, node, provenEpoch }
    const absence = await answers.verifyAbsence(question, body.absence, deadline)
    const isProven = absence.epoch === checked?.checkpoint.epoch
    return {
      kind: 'absence',
      absence,
      isProven,
      evidence: isProven ? evidence : evidenceOf(context),
    }
  }
  const { epoch } = body
  await answers.fetchManifestsUpToEpoch(epoch, node, deadline)
  if (body.outcome === 'pending')
    return { kind: 'pending', id: body.id, epoch, isProven: false, evidence: evidenceOf(context) }
  const certificate = await answers.openCertificate(name, body.certificate, node, deadline)
  const order = body.order && verifyNameOrder(context, name, body.order, node)
  const checked = checkProof(context, checkpoint, body, { name, certificate, order }, node)
  const evidence = evidenceOf(context, withProofs ? checked : undefined)
  const settled = !!evidence.proof || (body.settled && epoch === federation.newest.epoch)
  return {
    kind: 'certificate',
    certificate,
    settled,
    order,
    evidence,
    isProven: checked !== undefined,
  }
}
