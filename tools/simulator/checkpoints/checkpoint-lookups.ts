/**
 * Checks the answers that honest nodes and liars can give from a world's checkpoints. The client is a small model around
 * the production verifiers. test/client tests the real one.
 */
import type { FrozenSet } from '../../../cluster/checkpoints/frozen-set.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  type Checkpoint,
  isFreshCheckpoint,
  verifyCheckpoint,
} from '../../../proto/checkpoints/checkpoint.js'
import {
  decodeNameProof,
  encodeNameProof,
  type NameAnswer,
  nextSlotOf,
  verifyNameProof,
} from '../../../proto/checkpoints/name-proof.js'
import { rootOfSlotProof, type SlotProof } from '../../../proto/checkpoints/slot-proof.js'
import { catchRefusal } from '../../../proto/errors.js'
import { checkpointFreshMs } from '../../../proto/limits.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import { nameSlotId } from '../../../proto/names/registration.js'
import { worldStartMs } from '../node-identity.js'
import { simulatedSignatures } from '../signatures.js'
import type { CheckpointNode } from './checkpoint-node.js'
import { ownedNames } from './checkpoint-scenario.js'
import type { CheckpointWorld } from './checkpoint-world.js'

interface LookupReply {
  readonly answer: NameAnswer
  /** Undefined if the node claims to be of a version without checkpoints. */
  readonly proven: { readonly checkpoint: Checkpoint; readonly proof: Uint8Array } | undefined
  readonly nodeTimeMs: number
}

/** A node must prove its answers, unless it still lacks a certificate that its checkpoint lists. */
export function checkHonestAnswer(world: CheckpointWorld, node: CheckpointNode): void {
  const served = node.service?.newest
  if (served === undefined || node.driver === undefined) return
  const { checkpoint } = served
  const name = world.random.pick(ownedNames)
  const sequence = node.disk.newest(name)?.certificate.registration.sequence
  const order = name === ownedNames[0] ? node.order : undefined
  const answer = { federationId: world.federationId, name, sequence, order }
  const proof = served.prove(name, sequence)
  const reply = { answer, proven: proof && { checkpoint, proof }, nodeTimeMs: node.clockMs() }
  const isRight = proof
    ? isConfirmed(world, node.driver.chain, reply, checkpoint.timeMs)
    : world.ledger.setWithRoot(checkpoint.namesRoot).has(nextSlotOf(answer))
  if (!isRight) world.fail('provable', `Node ${node.index} cannot prove its answer for '${name}'.`)
}

/** A liar omits one certified registration, with a checkpoint of its choice and every proof that it can think of. */
export function checkLyingAnswers(world: CheckpointWorld, node: CheckpointNode): void {
  const { ledger, random, leadMs, federationId, order, orderSets, time } = world
  const certified = ledger.slots.filter(({ certifiedAtMs }) => Number.isFinite(certifiedAtMs))
  const [genesis] = world.chain
  if (certified.length === 0 || ledger.checkpoints.length === 0) return
  const { registration, certifiedAtMs } = random.pick(certified)
  const { name, slot } = registration
  const sequence = registration.sequence === 0 ? undefined : registration.sequence - 1
  const answer = { federationId, name, sequence, order }
  const checkpoint = world.liars.assemble(random.pick(ledger.checkpoints))
  const { timeMs, epoch, namesRoot, ordersRoot } = checkpoint
  // The client may know only the first epoch, and may ask long after the world has ended.
  const chain: ManifestChain = [genesis, ...node.disk.manifests().slice(1, epoch + 1)]
  const nowMs = worldStartMs + time.nowMs + random.below(2 * checkpointFreshMs)
  const orders = orderSets.find(({ root }) => equalBytes(root, ordersRoot))
  const orderProof =
    sequence === undefined ? undefined : orders?.prove(nameSlotId(federationId, name, 0))
  const proofs = forgeProofs(ledger.setWithRoot(namesRoot), slot).map((nextSlot) => ({
    checkpoint,
    proof: encodeNameProof({ nextSlot, order: orderProof }),
  }))
  for (const proven of [...proofs, undefined]) {
    if (!isConfirmed(world, chain, { answer, proven, nodeTimeMs: timeMs }, nowMs)) continue
    if (proven && certifiedAtMs <= timeMs - leadMs)
      world.fail('complete', `A client accepts a proof that hides a registration of '${name}'.`)
    else if (certifiedAtMs < nowMs - checkpointFreshMs - leadMs)
      world.fail('fresh', `A client confirms an answer for '${name}' that is long outdated.`)
  }
}

/** Returns the true proof for a slot, those for its neighbours, and variants that prune or relabel a leaf. */
function forgeProofs(set: FrozenSet, slot: Uint8Array): SlotProof[] {
  const proof = set.prove(slot)
  const { before, after, path } = proof
  if (before === undefined || !equalBytes(before.slot, slot)) return [proof]
  const pruned = rootOfSlotProof({ before, after: undefined, path: [] })
  const previous = set.pairs('').findLast((_, i, all) => all[i + 1]?.slot === before.slot)
  return [
    proof,
    { before: undefined, after, path: [{ hash: pruned, isLeft: true }, ...path] },
    { before: { ...before, slot: new Uint8Array(slot.length) }, after, path },
    ...[previous, after].flatMap((other) => (other ? [set.prove(other.slot)] : [])),
    ...(previous ? [{ before: set.prove(previous.slot).before, after, path }] : []),
  ]
}

/** Whether a client with a correct clock reports an answer as confirmed. */
function isConfirmed(
  { options: { planted } }: CheckpointWorld,
  chain: ManifestChain,
  { answer, proven, nodeTimeMs }: LookupReply,
  nowMs: number,
): boolean {
  if (proven === undefined) return planted === 'trusts-node-version'
  const { checkpoint, proof } = proven
  if (!isFreshCheckpoint(checkpoint, planted === 'trusts-node-clock' ? nodeTimeMs : nowMs))
    return false
  const refusal = catchRefusal(() => {
    if (planted !== 'skips-adjacency' || !showsLaterLeaf(proof, checkpoint))
      verifyNameProof(proof, checkpoint, answer)
    verifyCheckpoint(checkpoint, chain, simulatedSignatures)
  })
  return refusal === undefined
}

/** Whether a proof shows only a leaf after the slot. A faulty client accepts that, whatever lies to the leaf's left. */
function showsLaterLeaf(proof: Uint8Array, { namesRoot }: Checkpoint): boolean {
  const { nextSlot } = decodeNameProof(proof)
  return nextSlot.before === undefined && equalBytes(rootOfSlotProof(nextSlot), namesRoot)
}
