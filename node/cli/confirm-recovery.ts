/** Shows a recovery to an operator, and checks that the operator has confirmed its fingerprint. */
import { memberIndexOf } from '../../cluster/recovery/approve.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { type ManifestChain, manifestAtEpoch } from '../../proto/members/manifest.js'
import {
  type RecoveredManifest,
  recoveryFingerprintOf,
  recoverySignersOf,
} from '../../proto/members/recovery.js'
import { type CliOptions, UsageError } from './options.js'
import type { Terminal } from './terminal.js'

/** The content of a recovery, as `--json` prints it. Nodes are given by their node keys in hex. */
export interface RecoverySummary {
  readonly fingerprint: string
  readonly epoch: number
  readonly registrations: number
  readonly members: readonly string[]
  /** The addresses of each member, by its node key. */
  readonly addresses: Readonly<Record<string, readonly string[]>>
  readonly added: readonly string[]
  readonly removed: readonly string[]
  readonly signedWithNodeKey: readonly string[]
  readonly signedWithVotingKey: readonly string[]
  readonly support: 'quorum' | 'fewer'
  /** Whether more than n - q members have signed with intact disks. If they are honest, no registration is lost. */
  readonly isAboveThreshold: boolean
}

export function summariseRecovery(chain: ManifestChain, entry: RecoveredManifest): RecoverySummary {
  const { manifest, recovery } = entry
  const before = manifestAtEpoch(chain, manifest.epoch - 1)
  const { nodeKeys, votingKeys, support } = recoverySignersOf(recovery, before)
  const keysOf = (members: typeof before.members) => members.map((one) => bytesToHex(one.nodeKey))
  const notIn = (other: typeof before) => (one: (typeof before.members)[number]) =>
    memberIndexOf(other, one.nodeKey) === undefined
  return {
    fingerprint: recoveryFingerprintOf(recovery.id),
    epoch: manifest.epoch,
    registrations: recovery.baseCount,
    members: keysOf(manifest.members),
    addresses: Object.fromEntries(
      manifest.members.map((one) => [bytesToHex(one.nodeKey), one.multiaddrs]),
    ),
    added: keysOf(manifest.members.filter(notIn(before))),
    removed: keysOf(before.members.filter(notIn(manifest))),
    signedWithNodeKey: keysOf(before.members.filter((_, i) => nodeKeys.includes(i))),
    signedWithVotingKey: keysOf(before.members.filter((_, i) => votingKeys.includes(i))),
    support,
    isAboveThreshold: votingKeys.length > before.members.length - before.quorum,
  }
}

export function formatNodeKeys(keys: readonly string[]): string {
  return keys.map((key) => key.slice(0, 8)).join(', ') || 'none'
}

export function formatRecoverySummary(summary: RecoverySummary): string[] {
  const { fingerprint, epoch, registrations, members, addresses, added, removed } = summary
  const isSigned = summary.signedWithNodeKey.length > 0
  return [
    `Recovery ${fingerprint}`,
    `  It begins epoch ${epoch} with ${countWithNoun(registrations, 'registration')}.`,
    ...members.flatMap((key) => [
      `  Member ${key}${added.includes(key) ? ' (new)' : ''}`,
      ...(addresses[key] ?? []).map((address) => `    at ${address}`),
    ]),
    ...(removed.length > 0 ? [`  No longer members: ${formatNodeKeys(removed)}`] : []),
    ...(isSigned
      ? [
          `  Signed with a node key: ${formatNodeKeys(summary.signedWithNodeKey)}`,
          `  Signed with a voting key too: ${formatNodeKeys(summary.signedWithVotingKey)}`,
        ]
      : []),
  ]
}

/** Whether an operator has typed this recovery's fingerprint. Case, spaces and hyphens do not matter. */
export function isFingerprintOf(
  { fingerprint }: RecoverySummary,
  given: string | undefined,
): boolean {
  const digitsOf = (text: string) => text.toLowerCase().replace(/[\s-]/g, '')
  return given !== undefined && digitsOf(given) === digitsOf(fingerprint)
}

/**
 * Checks that `--recovery` names this recovery. Anybody can make a file with a recovery that hands the federation to
 * other members, so only the operator can tell whether it is the right one.
 * @param advice What to do first. The error message continues it with "repeat this command".
 * @throws UsageError otherwise, after showing the recovery
 */
export function requireConfirmedRecovery(
  cliOptions: CliOptions,
  summary: RecoverySummary,
  terminal: Terminal,
  advice = 'Check the members above. Ask the other operators for the fingerprint, by another channel than the file, and',
): void {
  const given = cliOptions.text('recovery')
  if (isFingerprintOf(summary, given)) return
  for (const line of formatRecoverySummary(summary)) terminal.notice(line)
  throw new UsageError(
    given === undefined
      ? `${advice} repeat this command with --recovery FINGERPRINT. Nothing was changed.`
      : 'The file has another fingerprint than --recovery. Do not use it before you know why. Nothing was changed.',
  )
}
