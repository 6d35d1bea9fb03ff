/** Decides which recoveries the user is asked about. See docs/protocol/recovery.md, "Who accepts a recovery". */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  type ManifestChain,
  manifestAtEpoch,
} from '../../../proto/members/manifest.js'
import {
  isRecoveredManifest,
  type RecoveredManifest,
  recoveryFingerprintOf,
  recoverySignersOf,
} from '../../../proto/members/recovery.js'
import { ClientError, shortAddress } from '../errors.js'
import type { Tell } from '../events.js'
import type { Divergence, RecoveryState } from './state.js'
import type { FederationRecovery, FederationRecoveryEvent } from './types.js'

/** A recovery that the user may accept. */
export interface Offer {
  /** The chain after the acceptance. It ends before any further recovery. */
  readonly chain: ManifestChain
  readonly recovery: FederationRecovery
}

/** Returns the number of entries with which both chains begin. */
export function sharedLengthOf(ours: ManifestChain, theirs: ManifestChain): number {
  const idOf = (one: CertifiedManifest): Uint8Array => one.recovery?.id ?? one.manifest.id
  const first = ours.findIndex((one, i) => !theirs[i] || !equalBytes(idOf(one), idOf(theirs[i])))
  return first === -1 ? ours.length : first
}

/** Returns the entries of a chain that come before its first recovery after `epoch`. */
export function untilNextRecovery(chain: ManifestChain, epoch: number): ManifestChain {
  const next = chain.findIndex((one, i) => i > epoch && one.recovery)
  return next === -1 ? chain : [chain[0], ...chain.slice(1, next)]
}

export function findRecovery(
  chain: readonly CertifiedManifest[],
  id: Uint8Array | undefined,
): RecoveredManifest | undefined {
  return id && chain.filter(isRecoveredManifest).find(({ recovery }) => equalBytes(recovery.id, id))
}

/**
 * Returns the recovery of a verified chain that the user may be asked about: the one that the invite names, or else the
 * next one, if enough members have signed it and we know no different manifest for its epoch.
 */
export function offerIn(
  theirs: ManifestChain,
  ours: ManifestChain,
  invitedId: Uint8Array | undefined,
): Offer | undefined {
  const shared = sharedLengthOf(ours, theirs)
  const unaccepted = theirs.slice(shared).filter(isRecoveredManifest)
  const invited = findRecovery(unaccepted, invitedId)
  const entry = invited ?? unaccepted[0]
  if (entry === undefined) return undefined
  const { epoch } = entry.manifest
  const weak = unaccepted.find(
    (one) => one.manifest.epoch <= epoch && !isSignedByQuorum(one, theirs),
  )
  const isContinuation = shared === ours.length && weak === undefined
  if (!isContinuation && invited === undefined) return undefined
  const recovery = describeRecovery(entry, theirs, weak)
  return {
    chain: untilNextRecovery(theirs, epoch),
    recovery: isContinuation ? recovery : { ...recovery, kind: 'successor' },
  }
}

export function isSignedByQuorum(
  { recovery, manifest }: RecoveredManifest,
  chain: ManifestChain,
): boolean {
  const before = manifestAtEpoch(chain, manifest.epoch - 1)
  return recoverySignersOf(recovery, before).support === 'quorum'
}

/**
 * @param signed The recovery whose signers are shown. Whoever makes a recovery without signatures can add a fully signed
 *   one after it, so an offer shows the signers of the first that lacks a quorum.
 */
export function describeRecovery(
  entry: RecoveredManifest,
  chain: ManifestChain,
  signed = entry,
): FederationRecovery {
  const { manifest, recovery } = entry
  const before = manifestAtEpoch(chain, signed.manifest.epoch - 1)
  const { nodeKeys, votingKeys, support } = recoverySignersOf(signed.recovery, before)
  return {
    fingerprint: recoveryFingerprintOf(recovery.id),
    epoch: manifest.epoch,
    kind: support === 'quorum' ? 'continuation' : 'successor',
    formerMembers: before.members.map(({ nodeKey }, i) => ({
      nodeKey: bytesToHex(nodeKey),
      signed: votingKeys.includes(i) ? 'voting-key' : nodeKeys.includes(i) ? 'node-key' : 'no',
    })),
    members: manifest.members.map(({ nodeKey }) => ({
      nodeKey: bytesToHex(nodeKey),
      isNew: !before.members.some((one) => equalBytes(one.nodeKey, nodeKey)),
    })),
  }
}

/** Returns the offers that still stand. One lapses if we have since learned of a different manifest for its epoch. */
export function standingOffers(state: RecoveryState, ours: ManifestChain): readonly Offer[] {
  return [...state.offers.values()].flatMap((chain) => offerIn(chain, ours, state.invitedId) ?? [])
}

export function offerEventOf(recovery: FederationRecovery): FederationRecoveryEvent {
  const what =
    recovery.kind === 'continuation'
      ? 'The operators have recovered this federation after it lost its quorum.'
      : 'Your invite names a successor of this federation.'
  const sentence = `${what} Until you accept it, you can only write to people whom you know already. Review it: rookery federation show`
  return { kind: 'federation-recovery', recovery, sentence }
}

export function emitRecoveryEvent(
  { listeners }: RecoveryState,
  tell: Tell,
  event: FederationRecoveryEvent,
): void {
  for (const listener of [tell, ...listeners]) listener(event)
}

/**
 * Returns the error for a request that a node with a different chain cannot serve. Another node is tried if the error
 * names this one. That is not so for a continuation, because a quorum has stopped the old epoch.
 */
export function divergenceError(divergence: Divergence, node: string): ClientError {
  if (divergence === 'behind') {
    const message = `Node ${shortAddress(node)} has not installed the federation's recovery.`
    return new ClientError('outdated', message, { node })
  }
  if (divergence === 'successor') {
    const message = `Node ${shortAddress(node)} follows the successor that your invite names, which needs your decision first. Review it: rookery federation show`
    return new ClientError('federation-recovery', message, { recovery: 'offered', node })
  }
  if (divergence === 'continuation') {
    const message =
      'The federation was recovered, and this needs your decision first. Review it: rookery federation show'
    return new ClientError('federation-recovery', message, { recovery: 'offered' })
  }
  const message = `Node ${shortAddress(node)} follows a successor of this federation that this device cannot verify. If your operators have published a new invite, review it: rookery federation show --invite INVITE`
  return new ClientError('federation-recovery', message, { recovery: 'needs-invite', node })
}
