/**
 * Handles recovery notices. A running node stops voting when it learns that a quorum has recovered the federation
 * without it. After a recovery, it tells the old members that are still missing. See docs/protocol/recovery.md, "Other
 * nodes".
 */
import type { KnownNode, OverlayLog, RecoveryNotice } from '../../cluster/overlay/options.js'
import type { Driver, Timers } from '../../cluster/ports.js'
import { recoveryThatStopsVoting } from '../../cluster/recovery/notice.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type CertifiedManifest, manifestAtEpoch } from '../../proto/members/manifest.js'
import {
  newestRecoveryOf,
  type RecoveredManifest,
  recoveryFingerprintOf,
} from '../../proto/members/recovery.js'
import type { DataPaths } from '../keys/data-directory.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { VotingKeyFiles } from '../keys/voting-keys.js'
import type { DeferredOverlay } from '../peers/peering.js'
import { type PendingRecovery, RecoveryDirectory } from './recovery-directory.js'

/** The pause between notices doubles from the first value to the second. */
const noticePauseMsMin = 1_000
const noticePauseMsMax = 300_000
/** How long after a recovery the old members' addresses are dialled. By then they may belong to others. */
const noticePeriodMs = 180 * 86_400_000

export interface RecoveryWatchDeps {
  readonly paths: DataPaths
  readonly nodeKey: Uint8Array
  readonly driver: Pick<Driver, 'chain' | 'onVotingKeysRemoved'>
  readonly votingKeys: Pick<VotingKeyFiles, 'closeAll'>
  readonly late: Pick<DeferredOverlay, 'opened' | 'peers'>
  readonly timers: Timers
  readonly log: OverlayLog
  readonly onFault: (fault: unknown) => void
}

export class RecoveryWatch {
  readonly #deps: RecoveryWatchDeps
  readonly #directory: RecoveryDirectory
  #pending: PendingRecovery | undefined
  #cancelTimer: (() => void) | undefined

  constructor(deps: RecoveryWatchDeps) {
    this.#deps = deps
    this.#directory = new RecoveryDirectory(deps.paths, deps.driver.chain)
    this.#pending = this.#directory.readPending()
    const entry = newestRecoveryOf(deps.driver.chain)
    if (entry !== undefined) this.#scheduleNotice(entry, noticePauseMsMin)
  }

  /**
   * The recovery that this node has stopped voting for. One that was only approved lapses if the others reach the next
   * epoch without it.
   */
  get pending(): PendingRecovery | undefined {
    const pending = this.#pending
    const hasLapsed =
      pending?.cause === 'approved' && pending.epoch < this.#deps.driver.chain.length
    return hasLapsed ? undefined : pending
  }

  /** Handles a notice from any sender. */
  receiveNotice(manifests: readonly CertifiedManifest[]): void {
    const { driver, votingKeys, log, onFault } = this.#deps
    const entry = recoveryThatStopsVoting(driver.chain, manifests, nodeSignatures)
    if (entry === undefined) return
    const { epoch } = entry.manifest
    const fingerprint = recoveryFingerprintOf(entry.recovery.id)
    if (this.#pending?.cause === 'announced' && this.#pending.epoch >= epoch) return
    try {
      this.#directory.stopVoting(epoch - 1)
      votingKeys.closeAll()
      driver.onVotingKeysRemoved()
      // The operator who has approved this recovery needs no alert, and installs it without giving its fingerprint.
      if (this.#pending?.fingerprint === fingerprint) return
      this.#pending = { fingerprint, epoch, cause: 'announced' }
      this.#directory.writePending(this.#pending)
      log.warn({ fingerprint }, 'the federation was recovered without this node')
    } catch (fault) {
      onFault(fault)
    }
  }

  stop(): void {
    this.#cancelTimer?.()
  }

  #scheduleNotice(entry: RecoveredManifest, pauseMs: number): void {
    const { timers, late } = this.#deps
    if (timers.now() > entry.recovery.preparedAtMs + noticePeriodMs) return
    this.#cancelTimer = timers.after(pauseMs, () => {
      const missing = this.#missingMembers(entry)
      if (missing.length > 0) late.opened?.sendRecoveryNotice?.(this.#noticeOf(entry), missing)
      this.#scheduleNotice(entry, Math.min(2 * pauseMs, noticePauseMsMax))
    })
  }

  #noticeOf({ manifest: { epoch } }: RecoveredManifest): RecoveryNotice {
    const { chain } = this.#deps.driver
    const previous = newestRecoveryOf(chain.slice(0, epoch))
    const manifests = chain.slice((previous?.manifest.epoch ?? 0) + 1, epoch + 1)
    return { previousRecoveryId: previous?.recovery.id, manifests }
  }

  /**
   * Returns the old members at the addresses where an old disk may still run. That includes the former address of a
   * member that was restored elsewhere.
   */
  #missingMembers({ manifest }: RecoveredManifest): KnownNode[] {
    const { driver, late, nodeKey: self } = this.#deps
    const connected = new Set([bytesToHex(self), ...late.peers()])
    return manifestAtEpoch(driver.chain, manifest.epoch - 1).members.flatMap((old) => {
      const { nodeKey } = old
      const now = manifest.members.find((one) => equalBytes(one.nodeKey, nodeKey))
      const inUse = connected.has(bytesToHex(nodeKey)) ? (now ?? old).multiaddrs : []
      const multiaddrs = old.multiaddrs.filter((one) => !inUse.includes(one))
      return multiaddrs.length > 0 ? { nodeKey, multiaddrs } : []
    })
  }
}

/** Returns the operator's warning about a pending recovery. */
export function describePendingRecovery({ fingerprint, cause }: PendingRecovery): string {
  return cause === 'approved'
    ? `This node has approved recovery ${fingerprint}, and no longer votes. When the coordinator sends the combined file, stop the node and run: rookery-node recover install FILE`
    : `The federation was recovered without this node, which no longer votes and serves outdated names. Stop it, compare the fingerprint ${fingerprint} with the other operators, and run with their file: rookery-node recover install FILE`
}
