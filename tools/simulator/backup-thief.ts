/**
 * Simulates a thief who has the backups of all members, and therefore their node keys but no voting key. Also checks the
 * promise that the thief and the liars together cause no membership change. See docs/protocol/epochs.md, "Voting on a
 * manifest".
 */
import type { Hex } from '../../cluster/rules/slot.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  decodeManifest,
  encodeManifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import { fakeEd25519Signer } from './signatures.js'
import { votingSigner } from './voting-keys.js'
import type { WorldContext } from './world-context.js'

export function scheduleBackupThefts(world: WorldContext): void {
  for (const [number, atMs] of (world.scenario.approvals?.theftsAtMs ?? []).entries()) {
    world.time.after(atMs, () => sendForgedManifest(world, `thief ${number}`))
  }
}

/** Sends every node a manifest whose only member is the thief. The liars learn of it too, and vote for it. */
function sendForgedManifest(world: WorldContext, thief: string): void {
  const { federationId, nodes, promises } = world
  const { newest } = promises.census
  const epoch = newest.epoch + 1
  const nodeKey = fakeEd25519Signer(thief).publicKey
  const members = [{ nodeKey, votingKey: votingSigner(thief, epoch).publicKey, multiaddrs: [] }]
  const bytes = encodeManifest({
    federationId,
    epoch,
    previous: newest.id,
    members,
    policy: newest.policy,
  })
  const approvals = newest.members.flatMap((listed, member) =>
    nodes
      .filter(({ id }) => id === bytesToHex(listed.nodeKey))
      .map(({ key }) => signManifestApproval(federationId, bytes, member, key)),
  )
  const claim: Claim = { kind: 'manifest', manifest: decodeManifest(bytes), approvals }
  promises.registry.add(claim)
  world.tally.fault('stolen backups')
  world.trace(() => `${thief} sends manifest ${epoch} with forged approvals`)
  for (const { driver } of nodes) driver?.receive(bytesToHex(nodeKey), { kind: 'claim', claim })
}

/**
 * Checks a manifest that has just been decided in `epoch`: q members must have their operator's approval for it, or be
 * liars, or run an older version.
 */
export function checkManifestApproval(
  { nodes, promises }: WorldContext,
  slot: Hex,
  epoch: number,
): void {
  const { census } = promises
  const value = promises.decidedValueOf(slot) ?? ''
  const supporters = nodes.filter(
    ({ id, approved, prevotesAnyManifest }) =>
      census.memberOf(epoch, id) !== undefined && (prevotesAnyManifest || approved.has(value)),
  )
  const quorum = census.manifest(epoch)?.quorum ?? 0
  if (supporters.length >= quorum) return
  promises.reportBrokenPromise(
    'membership',
    `Manifest ${epoch + 1} is decided, but only ${supporters.length} of the required ${quorum} members may prevote it.`,
  )
}
