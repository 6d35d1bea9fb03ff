/**
 * An overlay wrapper that turns the production driver into a lying member. It votes twice, withholds messages, ignores
 * requests and sends forgeries.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { NodeId, Overlay } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { signBatch, type Vote, type VoteBatch } from '../../proto/decisions/votes.js'
import { type Forger, forgeriesOf } from './forgeries.js'

/** The maximum number of slots whose rival claims are remembered for double voting. */
const rivalsMax = 1_000

export interface LyingDeps {
  readonly honest: Overlay
  readonly forger: () => Forger | undefined
}

export interface LyingOverlay {
  readonly overlay: Overlay
  /**
   * Inspects an incoming message.
   * @returns Whether to pass it on to the driver.
   */
  hear(from: NodeId, message: PeerMessage): boolean
  /** The number of lies told so far, by kind. */
  readonly told: Readonly<Record<string, number>>
}

export function createLyingOverlay({ honest, forger }: LyingDeps): LyingOverlay {
  const told: Record<string, number> = {}
  const lied = (kind: string) => {
    told[kind] = (told[kind] ?? 0) + 1
  }
  /** The ids of the observed claims, by slot. */
  const rivals = new Map<string, Uint8Array[]>()
  let turn = 0

  function otherValue({ slot, value }: Vote): Uint8Array | undefined {
    const key = value && bytesToHex(value)
    return rivals.get(bytesToHex(slot))?.find((id) => bytesToHex(id) !== key)
  }

  /** Signs a batch with the same number, slots, rounds and phases, but with different values. */
  function otherwise({ votes, number, member }: VoteBatch): PeerMessage | undefined {
    const signer = forger()?.votingKey
    if (signer === undefined) return undefined
    const others = votes.map((vote) => ({ ...vote, value: otherValue(vote) }))
    return { kind: 'batch', batch: signBatch(others, member, number, signer).batch }
  }

  function equivocate(message: PeerMessage & { readonly kind: 'batch' }): void {
    const other = otherwise(message.batch)
    if (other === undefined) return
    turn += 1
    const [first, ...rest] = honest.peers()
    if (turn % 2 === 0 || first === undefined) {
      lied('two votes to everyone')
      honest.broadcast(message)
      honest.broadcast(other)
      return
    }
    lied('one vote to one, another to the others')
    honest.send(first, other)
    for (const peer of rest) honest.send(peer, message)
  }

  function tell(message: PeerMessage, pass: () => void): void {
    if (message.kind === 'batch') equivocate(message)
    else if (message.kind === 'certificate') lied('withheld certificate')
    else if (message.kind === 'votes') lied('withheld votes')
    else pass()
  }

  function onClaim(message: PeerMessage & { readonly kind: 'claim' }): void {
    const { claim } = message
    const forging = forger()
    if (claim.kind !== 'registration' || forging === undefined) return
    const { registration } = claim
    const key = bytesToHex(registration.slot)
    const known = rivals.get(key) ?? []
    if (rivals.size < rivalsMax) rivals.set(key, [...known, registration.id])
    for (const [kind, forgery] of Object.entries(forgeriesOf(forging, registration))) {
      lied(`forged ${kind}`)
      honest.broadcast(forgery)
      for (const peer of honest.peers()) honest.send(peer, forgery)
    }
  }

  return {
    told,
    overlay: {
      broadcast: (message) => tell(message, () => honest.broadcast(message)),
      send: (to, message) => tell(message, () => honest.send(to, message)),
      peers: () => honest.peers(),
    },
    hear(_from, message) {
      if (message.kind === 'claim') onClaim(message)
      const isQuestion = message.kind.startsWith('want-') || message.kind === 'ranges'
      if (isQuestion) lied('question not answered')
      return !isQuestion
    },
  }
}
