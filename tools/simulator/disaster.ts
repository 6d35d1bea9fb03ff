/**
 * Interrupts a world with the loss of disks, lets the remaining operators recover it, and checks the promises of
 * docs/protocol/recovery.md. The members that count as lost keep running, as if others had found their disks.
 */
import { memberIndexOf, type NodeApproval } from '../../cluster/recovery/approve.js'
import { type BaseEntry, BaseHasher, isLock } from '../../cluster/recovery/base.js'
import { recoveryThatStopsVoting } from '../../cluster/recovery/notice.js'
import { createUnsignedRecovery } from '../../cluster/recovery/record.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { verifyLock } from '../../proto/decisions/epoch-close.js'
import { catchRefusal } from '../../proto/errors.js'
import { type ManifestChain, newestManifestOf } from '../../proto/members/manifest.js'
import { createRecoveredManifest, signRecoveryApproval } from '../../proto/members/recovery.js'
import { openCertificate } from '../../proto/names/certificate.js'
import type { RecoveryFault } from './faults/fault-names.js'
import { worldStartMs } from './node-identity.js'
import type { RandomStream } from './random-streams.js'
import {
  type CompletedRecovery,
  combineApprovals,
  contentOfDisk,
  type DiskContent,
  preparePlan,
  RecoveryOperator,
} from './recovery-operators.js'
import type { DisasterPlan } from './scenario.js'
import { fakeEd25519Signer, simulatedSignatures as signatures } from './signatures.js'
import { type MemberNode, randomStreamOf, type WorldContext } from './world-context.js'

/** How long the old federation may go on after the last attempt. */
const aftermathMs = 500
const attemptsMax = 3

interface Disaster {
  readonly world: WorldContext
  readonly chance: RandomStream
  readonly planted: RecoveryFault | undefined
}

interface Attempt extends CompletedRecovery {
  /** Whether enough honest members have approved it with intact disks for the promise that nothing is lost. */
  readonly isAboveThreshold: boolean
}

export function playDisaster(
  world: WorldContext,
  plan: DisasterPlan,
  planted: RecoveryFault | undefined,
): void {
  const { time, nodes, scenario, tally } = world
  const disaster = { world, planted, chance: randomStreamOf(world, 'recovery') }
  time.runUntil(plan.backupsAtMs)
  const backups = nodes.map(contentOfDisk)
  const staleExports = runUntilDisaster(world, plan)
  checkThiefOfBackups(disaster)
  const operators = nodes.flatMap((node) => {
    const isLost = plan.lost.includes(node.index)
    if (isLost && !plan.restored.includes(node.index)) return []
    return new RecoveryOperator(node, isLost ? backups[node.index] : undefined)
  })
  const attempts = runAttempts(disaster, operators, staleExports)
  if (attempts.some((one) => one.isAboveThreshold)) {
    // Waiting until all faults have healed takes most of a world's time, so only some worlds do.
    const fromMs = disaster.chance.happens(0.2) ? scenario.healedAtMs : 0
    time.runUntil(Math.max(time.nowMs, fromMs) + aftermathMs)
  }
  for (const attempt of attempts) {
    tally.fault(`recovery ${attempt.isAboveThreshold ? 'above' : 'below'} the threshold`)
    if (attempt.isAboveThreshold) checkNothingIsLost(world, attempt)
    checkOnlyBaseIsValid(disaster, attempt, attempts)
  }
}

/**
 * Runs until the planned decision has become possible, or one that was contested for several rounds. Hardly any disk has
 * its certificate at that moment.
 * @returns Each disk as it was when it first had a lock. Old copies may turn up, and their locks may be overtaken.
 */
function runUntilDisaster(world: WorldContext, plan: DisasterPlan): DiskContent[] {
  const { time, promises, scenario, nodes } = world
  const { decisions } = promises
  const isDue = () =>
    decisions.size >= plan.atDecision || [...decisions.values()].some(({ round }) => round > 0)
  const firstLocked = new Map<MemberNode, DiskContent>()
  const endMs = scenario.healedAtMs + aftermathMs
  for (let next = time.nextAtMs ?? endMs; next < endMs && !isDue(); next = time.nextAtMs ?? endMs) {
    time.runUntil(next)
    for (const node of nodes) {
      const isLocked = () => node.disk.undecidedSlots().some(({ locked }) => locked !== undefined)
      if (!firstLocked.has(node) && isLocked()) firstLocked.set(node, contentOfDisk(node))
    }
  }
  time.runUntil(time.nowMs + plan.delayMs)
  return [...firstLocked.values()]
}

/** Returns the attempts that enough new members have signed. Operators try again even after a success. */
function runAttempts(
  disaster: Disaster,
  operators: readonly RecoveryOperator[],
  staleExports: readonly DiskContent[],
): Attempt[] {
  const { world, chance, planted } = disaster
  const honest = operators.filter(({ node }) => !node.liar)
  if (honest.length === 0) return []
  // The new manifest tolerates one liar from four members on.
  const liars = operators.filter(({ node }) => node.liar).slice(0, honest.length >= 3 ? 1 : 0)
  const attempts: Attempt[] = []
  let members = [...honest, ...liars].map((one) => one.offer())
  for (let number = 0; number < attemptsMax; number++) {
    const exports = [
      ...honest.map(({ content }) => content),
      ...(chance.happens(0.5) ? staleExports : []),
    ]
    if (number > 0) {
      // A careless coordinator keeps the voting keys of the earlier attempt. The export of a lost disk may turn up.
      if (chance.happens(0.6)) members = [...honest, ...liars].map((one) => one.offer())
      if (chance.happens(0.5)) exports.push(contentOfDisk(chance.pick(world.nodes)))
    }
    const omitOne = (base: BaseEntry[]): BaseEntry[] =>
      chance.happens(0.2) ? base.toSpliced(chance.below(base.length), 1) : base
    const plan = preparePlan(exports, members, omitOne, planted)
    const signed = new Map<RecoveryOperator, NodeApproval>()
    const witnesses: RecoveryOperator[] = []
    let isAnySettled = false
    for (const operator of operators) {
      if (chance.happens(0.2)) world.time.runUntil(world.time.nowMs + chance.exponential(20))
      const approval = chance.happens(0.95) ? operator.approve(plan, planted) : undefined
      if (approval === undefined) continue
      signed.set(operator, approval)
      if (!operator.isHonestAndIntact || approval.approval === undefined) continue
      witnesses.push(operator)
      isAnySettled ||= operator.node.disk.settledEpoch() === plan.chain.length - 1
    }
    const completed = combineApprovals(plan, signed)
    world.trace(() => `attempt ${number}: ${signed.size} approve, ${completed ? '' : 'in'}complete`)
    if (completed === undefined) continue
    const { members: last, quorum } = newestManifestOf(plan.chain).manifest
    const isAboveThreshold = isAnySettled && witnesses.length > last.length - quorum
    attempts.push({ ...completed, isAboveThreshold })
    if (chance.happens(0.5)) break
  }
  return attempts
}

/** Checks that the base has every registration that the old federation could certify, before or after the recovery. */
function checkNothingIsLost({ promises }: WorldContext, { certificates }: Attempt): void {
  const kept = new Set(certificates.map(({ registration }) => bytesToHex(registration.id)))
  for (const { value, epoch, round } of promises.decisions.values()) {
    if (kept.has(value) || promises.registry.claim(value)?.kind !== 'registration') continue
    promises.reportBrokenPromise(
      'recovery',
      `${value.slice(0, 6)} can be certified in round ${epoch}/${round}, but the recovery lacks it.`,
    )
  }
}

/** Checks that the base verifies after a recovery, and that nothing else from old disks or other attempts does. */
function checkOnlyBaseIsValid(
  { world, planted }: Disaster,
  attempt: Attempt,
  attempts: readonly Attempt[],
): void {
  const chain =
    planted === 'recovery-keeps-old-epochs' ? withoutMarks(attempt.chain) : attempt.chain
  const kept = new Set(attempt.certificates.map(({ registration }) => bytesToHex(registration.id)))
  const isValid = (entry: BaseEntry) =>
    catchRefusal(() =>
      isLock(entry)
        ? verifyLock(entry, chain, signatures)
        : openCertificate(entry, chain, signatures),
    ) === undefined
  if (!attempt.certificates.every(isValid)) {
    world.promises.reportBrokenPromise('recovery', 'A reissued certificate is not valid.')
  }
  const others = [
    ...world.nodes.flatMap((node) => contentOfDisk(node).entries),
    ...attempts.flatMap(({ certificates }) => certificates),
  ]
  const discarded = others.filter(({ registration }) => !kept.has(bytesToHex(registration.id)))
  const revived = discarded.find(isValid)
  if (revived === undefined) return
  world.promises.reportBrokenPromise(
    'recovery',
    `A proof of epoch ${revived.epoch} is valid after a recovery that has discarded its registration.`,
  )
}

/** Returns the chain as a verifier sees it that treats recoveries like ordinary epoch changes. */
function withoutMarks([genesis, ...later]: ManifestChain): ManifestChain {
  return [genesis, ...later.map((one) => ({ ...one, recovery: undefined }))]
}

/**
 * Checks that a thief of all backups, with the voting keys of all liars, can neither stop a node nor make a client ask
 * its user. Both go by the same classification of the signers. The thief tries every epoch.
 */
function checkThiefOfBackups({ world }: Disaster): void {
  const { nodes, promises } = world
  const [genesis, ...later] = promises.census.chain
  const nodeKey = fakeEd25519Signer('thief').publicKey
  const thief = { nodeKey, votingKey: fakeEd25519Signer('thief votes').publicKey, multiaddrs: [] }
  for (let epoch = 0; epoch <= later.length; epoch++) {
    const chain: ManifestChain = [genesis, ...later.slice(0, epoch)]
    const { manifest, recovery } = createUnsignedRecovery(
      chain,
      [thief],
      new BaseHasher(),
      worldStartMs,
    )
    const last = newestManifestOf(chain).manifest
    const approvals = nodes.flatMap(({ key, keys, liar }) => {
      const member = memberIndexOf(last, key.publicKey)
      if (member === undefined) return []
      const canVote = liar && last.members[member]?.votingKey !== undefined
      return signRecoveryApproval(recovery, member, key, canVote ? keys.signer(epoch) : undefined)
    })
    const forged = createRecoveredManifest(manifest, recovery, approvals)
    if (recoveryThatStopsVoting(chain, [forged], signatures) === undefined) continue
    promises.reportBrokenPromise(
      'membership',
      `A recovery of epoch ${epoch} that a thief of backups has signed stops nodes and prompts users.`,
    )
  }
}
