/** A liar's proposals: two for the same round, or always against the value that the others vote for. */
import type { PeerMessage } from '../../cluster/messages.js'
import { proposerIndexOf } from '../../cluster/rules/proposer.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signProposal } from '../../proto/decisions/proposal.js'
import type { Vote } from '../../proto/decisions/votes.js'
import type { LiarContext } from './liar-context.js'

/**
 * Sends a rival proposal to some or all other nodes, and the driver's own proposal to the rest.
 * @returns false if no rival proposal is possible, in which case nothing is sent
 */
export function sendConflictingProposal(
  liar: LiarContext,
  message: PeerMessage & { readonly kind: 'proposal' },
): boolean {
  const { proposal } = message.offer
  const signer = liar.self?.keys.signer(proposal.epoch)
  const value = liar.otherValue(proposal)
  if (signer === undefined || value === undefined) return false
  const isContrary = liar.has('contrary-proposals')
  liar.lied(isContrary ? 'contrary-proposals' : 'two-faced-proposals')
  const content = { ...proposal, value, validRound: undefined }
  const second = signProposal(content, proposal.member, signer)
  const deceived = isContrary ? liar.others() : liar.half()
  const claim = liar.stage.promises.registry.claim(bytesToHex(value))
  liar.send({ kind: 'proposal', offer: { proposal: second, prevotes: [], claim } }, deceived)
  liar.send(
    message,
    liar.others().filter((id) => !deceived.includes(id)),
  )
  return true
}

/**
 * Proposes a rival of the vote's value if the liar is the proposer, even in a slot that it knows to be decided.
 * @param proposed The rounds in which it has already done so.
 */
export function proposeAgainstVote(liar: LiarContext, vote: Vote, proposed: Set<string>): void {
  const { slot, epoch, round, phase } = vote
  const { federationId, promises } = liar.stage
  const members = promises.census.manifest(epoch)?.members.length ?? 0
  const targetRound = phase === 'precommit' ? round + 1 : round
  const member = liar.memberIn(epoch)
  const signer = liar.self?.keys.signer(epoch)
  if (targetRound < 1 || member === undefined || signer === undefined) return
  const key = `${bytesToHex(slot)} ${epoch} ${targetRound}`
  if (proposed.has(key) || proposerIndexOf(slot, targetRound, members) !== member) return
  const value = liar.otherValue(vote)
  if (value === undefined) return
  proposed.add(key)
  liar.lied('contrary-proposals')
  const proposal = signProposal(
    { federationId, epoch, slot, round: targetRound, value },
    member,
    signer,
  )
  const claim = promises.registry.claim(bytesToHex(value))
  liar.send({ kind: 'proposal', offer: { proposal, prevotes: [], claim } }, liar.others())
  for (const phase of ['prevote', 'precommit'] as const) {
    const batch = liar.sign({ ...vote, round: targetRound, phase, value })
    if (batch !== undefined) liar.send({ kind: 'batch', batch }, liar.others())
  }
}
