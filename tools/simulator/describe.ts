/** Formats the messages and answers of a world as single lines for traces, with shortened ids. */
import type { PeerMessage } from '../../cluster/messages.js'
import type { ClaimOutcome, NameLookupResult } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Vote } from '../../proto/decisions/votes.js'
import { type Claim, claimId, slotIdOfClaim } from '../../proto/names/claim.js'

export function shortId(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? 'nil' : bytesToHex(bytes.subarray(0, 3))
}

export function describeClaim(claim: Claim): string {
  const what =
    claim.kind === 'manifest'
      ? `manifest ${claim.manifest.epoch}`
      : `${claim.registration.action} ${claim.registration.name}/${claim.registration.sequence} ` +
        `(epoch ${claim.registration.epoch})`
  return `${what} ${shortId(claimId(claim))} for slot ${shortId(slotIdOfClaim(claim))}`
}

function describeVote({ slot, epoch, round, phase, value }: Vote): string {
  return `${shortId(slot)} ${epoch}/${round} ${phase} ${shortId(value)}`
}

export function describeMessage(message: PeerMessage): string {
  switch (message.kind) {
    case 'claim':
      return describeClaim(message.claim)
    case 'batch':
      return `batch ${message.batch.number}: ${message.batch.votes.map(describeVote).join('; ')}`
    case 'votes':
      return `votes ${message.votes.map(({ vote, proof }) => `of ${proof.member}: ${describeVote(vote)}`).join('; ')}`
    case 'polka':
      return `polka ${shortId(message.slot)} ${message.epoch}/${message.round} ${shortId(message.value)}`
    case 'proposal': {
      const { slot, epoch, round, value, validRound } = message.offer.proposal
      const valid = validRound ? ` valid ${validRound.epoch}/${validRound.round}` : ''
      return `proposal ${shortId(slot)} ${epoch}/${round} ${shortId(value)}${valid}`
    }
    case 'certificate': {
      const { registration, epoch, round } = message.certificate
      return `certificate ${shortId(registration.slot)} ${shortId(registration.id)} of ${epoch}/${round}`
    }
    case 'manifest':
      return `manifest ${message.manifest.manifest.epoch} ${shortId(message.manifest.manifest.id)}`
    case 'closing': {
      const { closing, cover } = message
      const name = `CLOSE(${closing.epoch}) of ${closing.member}`
      if (cover === undefined) return name
      const locks = cover.locks.map(
        (lock) =>
          `${shortId(lock.registration.slot)} ${lock.epoch}/${lock.round} ${shortId(lock.registration.id)}`,
      )
      return (
        `${name}: ${cover.certified.length} certified, ` + `locks ${locks.join('; ') || 'none'}`
      )
    }
    case 'presence':
      return `presence of ${shortId(message.presence.nodeKey)}`
    case 'quality':
      return `quality report of ${shortId(message.report.nodeKey)}`
    case 'nym-nodes':
      return `nym-nodes named by ${shortId(message.list.nodeKey)}`
    case 'approval-notice':
      return `approval notice of ${shortId(message.notice.nodeKey)}`
    case 'order':
      return `order ${shortId(message.order.id)}`
    case 'orders-digest':
      return `digest of ${message.count} orders`
    case 'want-orders':
      return `want orders except ${message.known.length}`
    case 'checkpoint':
    case 'checkpoint-proposal':
    case 'checkpoint-vote':
      return `${message.kind} of ${shortId(message.checkpoint.namesRoot)} at ${message.checkpoint.timeMs}`
    case 'want-checkpoint-ranges':
    case 'checkpoint-ranges':
      return `${message.kind} of ${shortId(message.namesRoot)}`
    case 'voucher': {
      const { nodeKey, number, registrationId } = message.voucher
      return `voucher ${number} of ${shortId(nodeKey)} for ${shortId(registrationId)}`
    }
    case 'evidence':
      return `evidence (${message.evidence.kind})`
    case 'standing':
      return `standing in ${message.epoch}, ${message.settled ? 'settled' : 'not settled'}`
    case 'status-report':
      return `status report in ${message.epoch}, voting: ${message.voting}`
    case 'want-claim':
      return `want claim ${shortId(message.value)} of ${shortId(message.slot)}`
    case 'want-certificate':
      return `want certificate of ${shortId(message.slot)}`
    case 'want-cover':
      return `want cover of ${message.member} in ${message.epoch}`
    case 'want-batch-number':
      return `want batch number of ${message.member} in ${message.epoch}`
    case 'batch-number':
      return `batch number of ${message.member} in ${message.epoch}: ${message.vote?.proof.batchNumber ?? 'none'}`
    case 'want-ranges':
      return `want ${message.ranges.ranges.length} ranges`
    case 'ranges':
      return `${message.ranges.ranges.length} ranges`
    case 'want-certificates':
      return `want ${message.slots.length} certificates`
    case 'certificates':
      return `${message.certificates.length} certificates`
  }
}

export function describeClaimOutcome(answer: ClaimOutcome): string {
  switch (answer.outcome) {
    case 'refused':
      return `refused: ${answer.refusal.code}`
    case 'decided':
      return `decided: manifest ${answer.manifest.manifest.epoch}${answer.won ? '' : ', another'}`
    case 'faulted':
      return 'faulted'
    default:
      return `${answer.outcome}: ${shortId(answer.certificate.registration.id)}`
  }
}

export function describeLookupResult(known: NameLookupResult): string {
  switch (known.kind) {
    case 'certificate':
      return `certificate of sequence ${known.certificate.registration.sequence}${known.settled ? '' : ', not settled'}`
    case 'pending':
      return `pending ${shortId(known.value)}`
    case 'absent':
      return `absent in ${known.epoch}`
    case 'unsettled':
      return 'not settled'
  }
}
