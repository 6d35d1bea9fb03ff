/** The state and helpers that all actors of a world share: owners, operators, clients and liars. */
import type { ClaimOutcome, Driver, NodeId } from '../../cluster/ports.js'
import type { Hex } from '../../cluster/rules/slot.js'
import { validateClaim } from '../../cluster/slots/signature-checks.js'
import { RefusedError } from '../../proto/errors.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Claim } from '../../proto/names/claim.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { VirtualTime } from '../clock/virtual-time.js'
import { describeClaim, describeClaimOutcome } from './describe.js'
import type { SimulatedDisk } from './disk.js'
import type { PromiseChecker } from './promise-checker.js'
import { createRandomStream, type RandomStream } from './random-streams.js'
import type { Scenario } from './scenario.js'
import { simulatedSignatures } from './signatures.js'
import type { WorldEventCounters } from './tally.js'
import type { VotingKeyRing } from './voting-keys.js'
import type { VoucherIssuer } from './voucher-issuer.js'

export interface MemberNode {
  readonly index: number
  readonly id: NodeId
  readonly key: Signer
  readonly keys: VotingKeyRing
  readonly disk: SimulatedDisk
  readonly liar: boolean
  /** The ids of the manifests that the node's operator has approved. They survive a crash. */
  readonly approved: Set<Hex>
  /** Whether the node prevotes a manifest without its operator's approval, as liars and older versions do. */
  readonly prevotesAnyManifest: boolean
  /** Whether the node was restored from an old backup. It then counts as faulty until it rejoins under a new key. */
  restored: boolean
  slowDisk: boolean
  /** The number of starts and crashes so far. */
  readonly life: number
  /** The node's driver, or undefined while the node is down. */
  readonly driver: Driver | undefined
  /** Whether the driver has deferred work pending, so that input which it has accepted may not be written yet. */
  readonly isBusy: boolean
  start(): void
  /**
   * Crashes the node.
   * @param kept The number of unsynced commits that reach the disk anyway.
   */
  crash(kept: number): void
}

export interface WorldContext {
  readonly scenario: Scenario
  readonly federationId: Uint8Array
  readonly time: VirtualTime
  readonly nodes: readonly MemberNode[]
  readonly promises: PromiseChecker
  readonly vouching: VoucherIssuer
  readonly tally: WorldEventCounters
  readonly trace: (what: () => string) => void
}

/** An actor whose work must finish for the world to terminate. */
export interface AwaitedActor {
  readonly finished: boolean
  /** The time since which the actor has been waiting for a decision, or undefined if it is not waiting. */
  readonly waitingSinceMs: number | undefined
  readonly waitingFor: string
}

export function randomStreamOf(world: WorldContext, name: string): RandomStream {
  return createRandomStream(world.scenario.seed, name)
}

/** Returns the running nodes, in order of their index. */
export function runningNodes({ nodes }: WorldContext): MemberNode[] {
  return nodes.filter(({ driver }) => driver !== undefined)
}

/** The mean time that a request or answer takes through the simulated mixnet, in ms. */
const mixnetMeanMs = 60

/**
 * Submits a claim to a node, and returns the answer through `onAnswer`. There is no answer if the node is down, or
 * crashes before it answers.
 */
export function submitClaim(
  world: WorldContext,
  chance: RandomStream,
  index: number,
  claim: Claim,
  onAnswer: (answer: ClaimOutcome) => void,
  voucher?: Voucher | undefined,
): void {
  world.promises.registry.add(claim)
  world.time.after(chance.exponential(mixnetMeanMs), () => {
    const node = world.nodes[index]
    if (node?.driver === undefined) return
    world.trace(() => `client asks node ${index}: ${describeClaim(claim)}`)
    let answered = false
    handleClaimRequest(node, claim, voucher, (answer) => {
      if (answered)
        world.promises.reportBrokenPromise('no fault', `Node ${index} answers a claim twice.`)
      answered = true
      world.trace(() => `node ${index} answers: ${describeClaimOutcome(answer)}`)
      world.time.after(chance.exponential(mixnetMeanMs), () => {
        if ('certificate' in answer) world.promises.checkCertificateSeenByClient(answer.certificate)
        onAnswer(answer)
      })
    })
  })
}

/** Validates a claim as a real node's request handler does, and passes it to the driver only if it is valid. */
function handleClaimRequest(
  node: MemberNode,
  claim: Claim,
  voucher: Voucher | undefined,
  answer: (answer: ClaimOutcome) => void,
): void {
  const { driver, disk } = node
  if (driver === undefined) return
  const superseded =
    claim.kind === 'registration' && claim.registration.sequence > 0
      ? disk.certificateAt(claim.registration.name, claim.registration.sequence - 1)
      : undefined
  let valid: ReturnType<typeof validateClaim>
  try {
    valid = validateClaim(claim, superseded?.certificate.registration, {
      chain: driver.chain,
      signatures: simulatedSignatures,
    })
  } catch (refusal) {
    if (!(refusal instanceof RefusedError)) throw refusal
    answer({ outcome: 'refused', refusal })
    return
  }
  driver.submit(valid, answer, voucher)
}
