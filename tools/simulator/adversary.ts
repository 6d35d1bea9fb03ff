/**
 * Byzantine members ("liars"). Each runs the production driver, so that it is always up to date, behind a malicious
 * overlay. The overlay drops, duplicates and alters outgoing messages, signs conflicting versions with the member's own
 * keys (which it never erases), and sends messages of its own.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { NodeId, Overlay } from '../../cluster/ports.js'
import { forgeMessage } from './forgeries.js'
import { createLiarContext, type LiarContext } from './liar-context.js'
import { falsifyEpochClose } from './lying-epoch-closes.js'
import { createLyingGatherer, type LyingGatherer } from './lying-gatherer.js'
import { proposeAgainstVote, sendConflictingProposal } from './lying-proposals.js'
import {
  sendFalseBatchNumber,
  sendFarVote,
  sendVotesDishonestly,
  voteForSameValue,
} from './lying-votes.js'
import type { Lie } from './scenario.js'
import type { MemberNode, WorldContext } from './world-context.js'

/** The most messages that a liar keeps for replaying. */
const rememberedMax = 150
/**
 * The mean interval between a liar's unsolicited messages. `unsolicitedMax` limits how often it sends them in one
 * world.
 */
const unsolicitedMeanMs = 250
const unsolicitedMax = 60

export interface LiarTrafficHooks {
  wrapOverlay(overlay: Overlay, node: MemberNode): Overlay
  /**
   * Intercepts an incoming message.
   * @returns whether the liar's driver should receive it too
   */
  hear(from: NodeId, message: PeerMessage): boolean
}

export function createLiarTrafficHooks(
  world: WorldContext,
  index: number,
  lies: readonly Lie[],
): LiarTrafficHooks {
  const liar = createLiarContext(world, index, lies)
  const { chance, has } = liar
  const remembered: PeerMessage[] = []
  const proposed = new Set<string>()
  const gatherer = createLyingGatherer(liar)

  function rememberForReplay(message: PeerMessage): void {
    if (!has('replays') || message.kind === 'ranges') return
    if (remembered.length < rememberedMax) remembered.push(message)
    else if (chance.happens(0.2)) remembered[chance.below(rememberedMax)] = message
  }

  function interceptIncoming(from: NodeId, message: PeerMessage): boolean {
    rememberForReplay(message)
    if (has('contrary-proposals') && message.kind === 'batch') {
      for (const vote of message.batch.votes) proposeAgainstVote(liar, vote, proposed)
    }
    if (has('echoed-votes')) {
      if (message.kind === 'batch')
        for (const vote of message.batch.votes) voteForSameValue(liar, vote, from)
      if (message.kind === 'votes' && chance.happens(0.2)) {
        for (const { vote } of message.votes) voteForSameValue(liar, vote, from)
      }
    }
    if (has('false-batch-numbers') && message.kind === 'want-batch-number') {
      sendFalseBatchNumber(liar, message, from)
      return false
    }
    if (has('unfetchable-closings') && message.kind === 'want-cover' && chance.happens(0.7)) {
      liar.lied('unfetchable-closings')
      return false
    }
    return gatherer.hear(message) && (!has('silence') || chance.happens(0.9))
  }

  function scheduleUnsolicitedLies(left: number): void {
    if (left === 0) return
    world.time.after(chance.exponential(unsolicitedMeanMs), () => {
      if (liar.self?.driver !== undefined) sendUnsolicitedLies(liar, remembered)
      scheduleUnsolicitedLies(left - 1)
    })
  }

  scheduleUnsolicitedLies(unsolicitedMax)
  return {
    wrapOverlay(overlay, node) {
      liar.become(node, overlay)
      const pass = (message: PeerMessage, to: NodeId | undefined, sendUnchanged: () => void) => {
        rememberForReplay(message)
        tamperWithOutgoing(liar, gatherer, message, to, sendUnchanged)
      }
      return {
        broadcast: (message) => pass(message, undefined, () => overlay.broadcast(message)),
        send: (to, message) => pass(message, to, () => overlay.send(to, message)),
        peers: () => overlay.peers(),
      }
    },
    hear: interceptIncoming,
  }
}

/**
 * Applies the liar's lies to a message that its driver wants to send.
 * @param to The recipient, or undefined for a broadcast.
 * @param sendUnchanged Sends the message as it is.
 */
function tamperWithOutgoing(
  liar: LiarContext,
  gatherer: LyingGatherer,
  message: PeerMessage,
  to: NodeId | undefined,
  sendUnchanged: () => void,
): void {
  const { has } = liar
  const liesInProposals = has('two-faced-proposals') || has('contrary-proposals')
  const audience = to === undefined ? liar.others() : [to]
  if (has('silence')) {
    liar.lied('silence')
  } else if (isCertificateMessage(message) && has('hidden-certificates')) {
    liar.lied('hidden-certificates')
  } else if (to !== undefined && gatherer.tell(message, to)) {
    return
  } else if (message.kind === 'batch' && to === undefined) {
    sendVotesDishonestly(liar, message)
  } else if (message.kind === 'votes' && (has('withheld-votes') || has('votes-to-one'))) {
    const votes = message.votes.filter(
      ({ vote, proof }) => liar.memberIn(vote.epoch) !== proof.member,
    )
    if (votes.length > 0) liar.send({ kind: 'votes', votes }, audience)
  } else if (
    message.kind === 'proposal' &&
    liesInProposals &&
    sendConflictingProposal(liar, message)
  ) {
    return
  } else if (
    message.kind === 'closing' &&
    message.closing.member === liar.memberIn(message.closing.epoch)
  ) {
    for (const [version, share] of falsifyEpochClose(liar, message)) {
      liar.send(version, to === undefined && share === 'half' ? liar.half() : audience)
    }
  } else sendUnchanged()
}

function isCertificateMessage({ kind }: PeerMessage): boolean {
  return kind === 'certificate' || kind === 'certificates'
}

function sendUnsolicitedLies(liar: LiarContext, remembered: readonly PeerMessage[]): void {
  const { stage: world, chance, has, self } = liar
  if (has('replays') && remembered.length > 0) {
    liar.lied('replays')
    liar.send(chance.pick(remembered), [chance.pick(liar.others())])
  }
  if (has('far-rounds')) sendFarVote(liar)
  if (!has('forgeries') || self === undefined) return
  const forged = forgeMessage(world, chance, self)
  if (forged === undefined) return
  liar.lied('forgeries')
  liar.send(forged, liar.half())
}
