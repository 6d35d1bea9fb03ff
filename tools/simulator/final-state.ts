/**
 * Checks the final state of a world, in which all faults have healed, all honest nodes are running, and liars keep
 * lying.
 */

import type { Hex, Slot } from '../../cluster/rules/slot.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { isReturningOwner } from './decisions.js'
import { shortId } from './describe.js'
import type { AwaitedActor, MemberNode, WorldContext } from './world-context.js'

/** Returns the honest members of the newest epoch, excluding those that were restored from a backup. */
export function honestUnrestoredMembers({ nodes, promises }: WorldContext): MemberNode[] {
  const { members } = promises.census.newest
  return members.flatMap(({ nodeKey }) =>
    nodes.filter(
      ({ key, liar, restored }) => !liar && !restored && equalBytes(key.publicKey, nodeKey),
    ),
  )
}

/**
 * Describes the work that a world has not finished yet, or returns undefined if there is none. See
 * docs/protocol/README.md, "Promises".
 */
export function findUnfinishedWork(
  world: WorldContext,
  actors: readonly AwaitedActor[],
): string | undefined {
  const waiting = actors.find(({ finished }) => !finished)
  if (waiting !== undefined) return `${waiting.waitingFor} is not decided`
  const { epoch } = world.promises.census.newest
  for (const node of honestUnrestoredMembers(world)) {
    const why = findUnfinishedMemberWork(world, node, epoch)
    if (why !== undefined) return `node ${node.index}: ${why}`
  }
  return findMissingCertificate(world)
}

function findUnfinishedMemberWork(
  world: WorldContext,
  { driver, disk, prevotesAnyManifest }: MemberNode,
  epoch: number,
): string | undefined {
  if (driver === undefined) return 'is down'
  const { status } = driver
  if (status.epoch !== epoch) return `is in epoch ${status.epoch} of ${epoch}`
  if (!status.settled) return `has not settled in epoch ${epoch}`
  // All planned changes are decided by now, so a manifest can only be a thief's. An older member waits for it in vain.
  const isWaitingForThief = ({ claims }: Slot) =>
    prevotesAnyManifest && [...claims.values()].some(({ kind }) => kind === 'manifest')
  const open = disk
    .undecidedSlots()
    .find((slot) => !mayStayOpen(world, slot.key) && !isWaitingForThief(slot))
  if (open !== undefined) {
    return `slot ${shortId(open.slot)} is undecided in round ${open.epoch}/${open.round} (${open.step})`
  }
  return undefined
}

/**
 * Whether a slot may legitimately stay undecided. A member that vouches for two registrations under one number can keep
 * both from a quorum, because each other member accepts only the one that arrives first. The slot then waits for
 * another claimant, or for the end of the following epoch.
 */
function mayStayOpen({ vouching, promises }: WorldContext, slot: Hex): boolean {
  const { registry } = promises
  const rivals = registry.rivals(slot)
  const canWin = (value: Hex) => {
    const claim = registry.claim(value)
    if (claim?.kind !== 'registration' || claim.registration.action !== 'claim') return true
    const isVouchedFor = vouching.numberOf(value) !== undefined && !vouching.isShared(value)
    return isVouchedFor || isReturningOwner(claim.registration, registry)
  }
  return rivals.some((value) => vouching.isShared(value)) && !rivals.some(canWin)
}

/**
 * Checks durability: all honest members must have the same certificates, including every one that a client has seen.
 * Describes the first that is missing, if any.
 */
function findMissingCertificate(world: WorldContext): string | undefined {
  const wanted = new Map(world.promises.seen)
  const members = honestUnrestoredMembers(world)
  for (const { disk } of members) {
    for (const { slot, id } of disk.certifiedSlots()) wanted.set(bytesToHex(slot), bytesToHex(id))
  }
  for (const { index, disk } of members) {
    const held = new Map(
      disk.certifiedSlots().map(({ slot, id }) => [bytesToHex(slot), bytesToHex(id)]),
    )
    for (const [slot, value] of wanted) {
      if (held.get(slot) !== value) {
        return `node ${index} lacks the certificate of slot ${slot.slice(0, 6)}`
      }
    }
  }
  return undefined
}
