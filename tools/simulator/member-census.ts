/**
 * Tracks which members are faulty in which epoch, and whether a world is still within the fault assumption. See
 * docs/protocol/README.md, "Quorum".
 */
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import type { CertifiedManifest, Manifest, ManifestChain } from '../../proto/members/manifest.js'

/** A set of members of one epoch, as a bit mask. Worlds have at most 30 members. */
export type MemberSet = number

export function memberCountOf(set: MemberSet): number {
  let left = set
  let size = 0
  for (; left !== 0; left &= left - 1) size += 1
  return size
}

export interface MembershipAndFaultTracker {
  /** All manifests that have been decided. */
  readonly chain: ManifestChain
  readonly newest: Manifest
  manifest(epoch: number): Manifest | undefined
  /**
   * Records a decided manifest.
   * @returns false if a different manifest was already decided for this epoch
   */
  decided(manifest: CertifiedManifest): boolean
  memberOf(epoch: number, node: Hex): number | undefined
  /** Marks a node as faulty from `fromEpoch` on, which is the first epoch whose voting key it holds. */
  markFaulty(node: Hex, fromEpoch: number): void
  isFaulty(node: Hex): boolean
  /** Records that a voting key was stolen after it should have been erased. Safety must not depend on that key. */
  markKeyStolen(epoch: number, member: number): void
  /** Returns the members that may have signed anything in an epoch: the faulty ones, and those whose key was stolen. */
  suspects(epoch: number): MemberSet
  /** The reason why this world is outside the fault assumption, or undefined if it is within it. */
  readonly outside: string | undefined
}

/** @param onSuspect Called with an epoch whose set of suspects may have grown. */
export function createMembershipTracker(
  genesis: CertifiedManifest,
  onSuspect: (epoch: number) => void,
): MembershipAndFaultTracker {
  const chain: [CertifiedManifest, ...CertifiedManifest[]] = [genesis]
  const distrusted = new Map<Hex, number>()
  const stolen = new Map<number, MemberSet>()
  const indexes = [memberIndexesByNodeKey(genesis.manifest)]
  let outside: string | undefined

  function faultyMembersInEpoch(epoch: number): MemberSet {
    let set = 0
    for (const [node, member] of indexes[epoch] ?? []) {
      if (epoch >= (distrusted.get(node) ?? Number.POSITIVE_INFINITY)) set |= 1 << member
    }
    return set
  }

  function checkFaultAssumption(epoch: number): void {
    const members = chain[epoch]?.manifest.members.length ?? 0
    const count = memberCountOf(faultyMembersInEpoch(epoch))
    const tolerated = faultsTolerated(members)
    if (count <= tolerated) return
    outside ??= `${count} of ${members} members of epoch ${epoch} are faulty, ${tolerated} may be`
  }

  return {
    chain,
    get newest() {
      return chain.at(-1)?.manifest ?? genesis.manifest
    },
    manifest: (epoch) => chain[epoch]?.manifest,
    decided(next) {
      const { epoch, id } = next.manifest
      const known = chain[epoch]
      if (known !== undefined) return bytesToHex(known.manifest.id) === bytesToHex(id)
      chain[epoch] = next
      indexes[epoch] = memberIndexesByNodeKey(next.manifest)
      checkFaultAssumption(epoch)
      return true
    },
    memberOf: (epoch, node) => indexes[epoch]?.get(node),
    markFaulty(node, fromEpoch) {
      distrusted.set(node, fromEpoch)
      for (const epoch of chain.keys()) {
        checkFaultAssumption(epoch)
        onSuspect(epoch)
      }
    },
    isFaulty: (node) => distrusted.has(node),
    markKeyStolen(epoch, member) {
      stolen.set(epoch, (stolen.get(epoch) ?? 0) | (1 << member))
      onSuspect(epoch)
    },
    suspects: (epoch) => faultyMembersInEpoch(epoch) | (stolen.get(epoch) ?? 0),
    get outside() {
      return outside
    },
  }
}

function memberIndexesByNodeKey({ members }: Manifest): ReadonlyMap<Hex, number> {
  return new Map(members.map(({ nodeKey }, index) => [bytesToHex(nodeKey), index]))
}
