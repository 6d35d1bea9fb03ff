/** Helpers that all lies share: choosing recipients, signing as the liar, and finding conflicting values. */
import type { PeerMessage } from '../../cluster/messages.js'
import type { NodeId, Overlay } from '../../cluster/ports.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import type { Vote, VoteBatch } from '../../proto/decisions/votes.js'
import { signVoteAs } from './liar-votes.js'
import type { RandomStream } from './random-streams.js'
import type { Lie } from './scenario.js'
import type { MemberNode } from './world-context.js'
import { randomStreamOf, type WorldContext } from './world-context.js'

export interface LiarContext {
  readonly stage: WorldContext
  readonly chance: RandomStream
  readonly lies: readonly Lie[]
  /** The liar's node. Undefined until it has started for the first time. */
  readonly self: MemberNode | undefined
  has(lie: Lie): boolean
  /** Counts one use of a lie in the statistics. */
  lied(lie: Lie): void
  send(message: PeerMessage, to: readonly NodeId[]): void
  others(): NodeId[]
  /** Returns a random half of the other nodes. */
  half(): NodeId[]
  /** Returns the liar's index among the members of an epoch, or undefined if it is not a member. */
  memberIn(epoch: number): number | undefined
  /** Returns a rival value for the same slot, or undefined for nil. */
  otherValue(vote: Pick<Vote, 'slot' | 'value'>): Uint8Array | undefined
  /** Signs a vote as the liar. Returns undefined if it has no voting key for that epoch. */
  sign(vote: Vote): VoteBatch | undefined
  /** Sets the node as which the liar signs, and the overlay through which it sends. */
  become(node: MemberNode, overlay: Overlay): void
}

export function createLiarContext(
  world: WorldContext,
  index: number,
  lies: readonly Lie[],
): LiarContext {
  const chance = randomStreamOf(world, `liar ${index}`)
  // Liars collude with all claimants, so they know every claim.
  const { census, registry } = world.promises
  let out: Overlay | undefined
  let self: MemberNode | undefined

  function otherNodeIds(): NodeId[] {
    return world.nodes.filter((node) => node.index !== index).map(({ id }) => id)
  }

  return {
    stage: world,
    chance,
    lies,
    others: otherNodeIds,
    get self() {
      return self
    },
    has: (lie) => lies.includes(lie),
    lied: (lie) => world.tally.fault(`lie: ${lie}`),
    send(message, to) {
      Object.freeze(message)
      for (const one of to) out?.send(one, message)
    },
    half() {
      const all = otherNodeIds()
      return chance.some(all, Math.ceil(all.length / 2))
    },
    memberIn: (epoch) => self && census.memberOf(epoch, self.id),
    otherValue({ slot, value }) {
      const known = value && bytesToHex(value)
      const rivals = registry.rivals(bytesToHex(slot)).filter((one) => one !== known)
      const nil = rivals.length === 0 || (value !== undefined && chance.happens(0.2))
      return nil ? undefined : hexToBytes(chance.pick(rivals))
    },
    sign: (vote) => self && signVoteAs(world, self, vote),
    become(node, overlay) {
      self = node
      out = overlay
    },
  }
}
