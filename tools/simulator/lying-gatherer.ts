/**
 * Lies for the case in which one member gathers the votes of a slot. The liar may be the gatherer, to which the others
 * send their votes exclusively, or one of those others. See docs/protocol/deciding.md, "The first quorum".
 */
import type { MessageOf, PeerMessage } from '../../cluster/messages.js'
import type { NodeId } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { provenVotesOf, type Vote, type VoteProof } from '../../proto/decisions/votes.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import type { LiarContext } from './liar-context.js'
import { signVoteAs } from './liar-votes.js'

export interface LyingGatherer {
  /**
   * Intercepts a message that the liar's driver sends to one member.
   * @returns true if a lie has replaced it
   */
  tell(message: PeerMessage, to: NodeId): boolean
  /**
   * Intercepts an incoming message.
   * @returns whether the liar's driver should receive it too
   */
  hear(message: PeerMessage): boolean
}

export function createLyingGatherer(liar: LiarContext): LyingGatherer {
  const { chance, has, lied } = liar
  /**
   * The slots in which the liar has sent rival claims to different members, each with the value that its driver knows.
   */
  const divided = new Map<string, string>()
  const quorums = new CollectedVotes(liar)

  function interceptClaim(message: MessageOf<'claim'>, to: NodeId): boolean {
    if (!has('divided-members') || message.isDirect !== true) return false
    if (message.claim.kind === 'manifest') return false
    const { slot, id } = message.claim.registration
    const rival = liar.otherValue({ slot, value: id })
    const claim = rival && liar.stage.promises.registry.claim(bytesToHex(rival))
    if (claim === undefined || chance.happens(0.5)) return false
    lied('divided-members')
    divided.set(bytesToHex(slot), bytesToHex(id))
    liar.send({ kind: 'claim', claim, isDirect: true }, [to])
    return true
  }

  function interceptPolka(message: MessageOf<'polka'>, to: NodeId): boolean {
    if (message.isDirect !== true || !chance.happens(0.6)) return false
    if (has('withheld-prevotes')) {
      lied('withheld-prevotes')
      return true
    }
    if (!has('false-prevotes')) return false
    lied('false-prevotes')
    liar.send(falsifyPolka(liar, message), [to])
    return true
  }

  /** Sends two conflicting votes for the same round and phase to the gatherer, where no other member sees them. */
  function equivocateToGatherer(message: MessageOf<'batch'>, to: NodeId): boolean {
    if (!has('two-votes-for-one') || chance.happens(0.4)) return false
    lied('two-votes-for-one')
    const others = message.batch.votes.flatMap((vote) => {
      const batch = liar.sign({ ...vote, value: liar.otherValue(vote) })
      return batch === undefined ? [] : [{ kind: 'batch', batch } as const]
    })
    for (const one of chance.some([message, ...others], 1 + others.length)) liar.send(one, [to])
    return true
  }

  return {
    tell(message, to) {
      if (message.kind === 'claim') return interceptClaim(message, to)
      if (message.kind === 'batch') return equivocateToGatherer(message, to)
      return message.kind === 'polka' && interceptPolka(message, to)
    },
    hear(message) {
      if (message.kind !== 'batch' || divided.size === 0) return true
      const { votes } = message.batch
      for (const { vote, proof } of provenVotesOf(markAsVerified(message.batch))) {
        if (divided.has(bytesToHex(vote.slot))) quorums.addAndSendOnQuorum(vote, proof)
      }
      // Hide votes for other values from the liar's driver, which would broadcast the rival claim.
      return votes.every(({ slot, value }) => {
        const known = divided.get(bytesToHex(slot))
        return known === undefined || (value !== undefined && known === bytesToHex(value))
      })
    },
  }
}

/** Returns an invalid polka: its prevotes are for another value or round, or one of them appears twice. */
function falsifyPolka(liar: LiarContext, message: MessageOf<'polka'>): MessageOf<'polka'> {
  const { chance } = liar
  const [first, ...others] = message.prevotes
  const value = liar.otherValue(message)
  if (value !== undefined && chance.happens(0.5)) return { ...message, value }
  if (first === undefined || chance.happens(0.5)) return { ...message, round: message.round + 1 }
  return { ...message, prevotes: [first, ...others.slice(0, -1), first] }
}

/** Collects the votes for every value of a divided slot. All liars collude and vote for each value. */
class CollectedVotes {
  readonly #liar: LiarContext
  readonly #proofs = new Map<string, Map<number, VoteProof>>()

  constructor(liar: LiarContext) {
    this.#liar = liar
  }

  addAndSendOnQuorum(vote: Vote, proof: VoteProof): void {
    if (vote.value === undefined || vote.round > 0) return
    const key = [vote.slot, vote.value].map(bytesToHex).concat(vote.phase, `${vote.epoch}`).join()
    const proofs = this.#proofs.get(key) ?? this.#votesOfAllLiars(vote)
    this.#proofs.set(key, proofs)
    const { quorum = Number.POSITIVE_INFINITY } =
      this.#liar.stage.promises.census.manifest(vote.epoch) ?? {}
    const isNew = !proofs.has(proof.member)
    proofs.set(proof.member, proof)
    if (!isNew || proofs.size < quorum) return
    const all = [...proofs.values()].sort((a, b) => a.member - b.member).slice(0, quorum)
    this.#sendQuorumToRandomHalf(vote, vote.value, all)
  }

  #votesOfAllLiars(vote: Vote): Map<number, VoteProof> {
    const { stage: world } = this.#liar
    const proofs = world.nodes.flatMap((node) => {
      const batch = node.liar ? signVoteAs(world, node, vote) : undefined
      return batch === undefined
        ? []
        : provenVotesOf(markAsVerified(batch)).map(({ proof }) => proof)
    })
    return new Map(proofs.map((proof) => [proof.member, proof]))
  }

  /** Sends a polka or certificate to a random half of the other nodes, regardless of how they have voted. */
  #sendQuorumToRandomHalf(
    { slot, epoch, round, phase }: Vote,
    value: Uint8Array,
    proofs: VoteProof[],
  ): void {
    const liar = this.#liar
    if (phase === 'prevote') {
      const polka = { kind: 'polka', slot, value, epoch, round, prevotes: proofs } as const
      liar.send({ ...polka, isDirect: true }, liar.half())
      return
    }
    const claim = liar.stage.promises.registry.claim(bytesToHex(value))
    if (claim?.kind !== 'registration') return
    const certificate = { registration: claim.registration, epoch, round, precommits: proofs }
    liar.send({ kind: 'certificate', certificate }, liar.half())
  }
}
