/**
 * Handles Labels, which returns the proofs of the members' labels. See docs/protocol/orders.md, "Proofs".
 *
 * Limits: `labelPageBytesMax` for one response. Refusals: none.
 */
import { compareBytes } from '../../proto/basics/bytes.js'
import type { Handler } from './context.js'

/** The size limit of the proofs in one response: ten reply packets. */
const labelPageBytesMax = 16_040

export const answerLabels: Handler<'labels'> = ({ federation, orders }, _request, { after }) => {
  const missing = federation.current.members
    .map(({ nodeKey }) => nodeKey)
    .filter((nodeKey) => after === undefined || compareBytes(nodeKey, after) > 0)
    .sort(compareBytes)
    .flatMap((nodeKey) => orders.labelOf(nodeKey) ?? [])
  const labels: Uint8Array[] = []
  let bytes = 0
  for (const { proof } of missing) {
    bytes += proof().length
    if (bytes > labelPageBytesMax) break
    labels.push(proof())
  }
  return { kind: 'labels', labels, more: labels.length < missing.length }
}
