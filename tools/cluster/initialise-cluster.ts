/** Creates the data for a cluster's plan: the members' keys, genesis and stores, and the mirrors. */

import { existsSync, rmSync } from 'node:fs'
import { parseCliOptions } from '../../node/cli/options.js'
import { readPassphrase } from '../../node/cli/passphrases.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { defaultPolicy } from '../../node/membership/default-policy.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { readGenesisFile, writeGenesisFile } from '../../node/membership/genesis-file.js'
import {
  assertNeverRun,
  buildInitialPolicy,
  initialiseFollower,
} from '../../node/membership/new-data-directory.js'
import { usableSocketPath } from '../../node/operator/protocol.js'
import type { CertifiedManifest, FederationPolicy } from '../../proto/members/manifest.js'
import { usageError } from './cluster-error.js'
import { type ClusterPaths, type ClusterPlan, membersOf, mirrorsOf } from './cluster-plan.js'

/** The proof of work for a name in a local federation: enough to exercise the mechanism, and quick to compute. */
export const localAdmissionBits = 8

/** Options for the genesis. An undefined field keeps the existing value, or takes the default in a new federation. */
export interface FoundingOptions {
  readonly admissionBits?: number | undefined
  /** Used for a new federation if `admissionBits` is not given. If this is absent too, the default policy applies. */
  readonly admissionBitsDefault?: number | undefined
  readonly quarantineDays?: number | undefined
  /** A file whose first line is the passphrase that encrypts all private keys. */
  readonly passphraseFile?: string | undefined
}

const dayMs = 86_400_000

/**
 * Creates the members' data directories and the genesis. It is idempotent: it completes an interrupted attempt, and
 * leaves a complete cluster alone.
 * @returns the genesis, and whether anything was created
 * @throws ClusterError, UsageError, InitialiseError, KeyFileError, SocketPathError
 */
export function initialiseCluster(
  paths: ClusterPaths,
  plan: ClusterPlan,
  options: FoundingOptions,
): { readonly made: boolean; readonly genesis: CertifiedManifest } {
  const members = membersOf(plan)
  for (const { name } of members) usableSocketPath(dataPaths(paths.node(name)).operatorSocket)
  const { made, genesis } = foundFederationIfMissing({
    directories: members.map(({ name }) => paths.node(name)),
    addresses: members.map(({ multiaddr }) => [multiaddr]),
    policy: buildInitialPolicy(genesisPolicyFromOptions(options)),
    passphrase: readOptionalPassphrase(options.passphraseFile),
  })
  assertPolicyMatches(genesis.manifest.policy, options)
  if (existsSync(paths.genesis)) return { made, genesis }
  writeGenesisFile(paths.genesis, [genesis], { replace: true })
  return { made: true, genesis }
}

/** Returns the requested policy, with defaults for anything not given. */
export function genesisPolicyFromOptions(options: FoundingOptions) {
  const { admissionBits, admissionBitsDefault, quarantineDays } = options
  return {
    admissionBits: admissionBits ?? admissionBitsDefault ?? defaultPolicy.admissionBits,
    quarantineMs:
      quarantineDays === undefined ? defaultPolicy.quarantineMs : quarantineDays * dayMs,
  }
}

/** Checks that the options given explicitly match the policy of the existing federation. */
function assertPolicyMatches(
  policy: FederationPolicy,
  { admissionBits, quarantineDays }: FoundingOptions,
): void {
  if (admissionBits !== undefined && admissionBits !== policy.admissionBits) {
    throw usageError(
      `This federation was created with --admission-bits ${policy.admissionBits}, not ` +
        `${admissionBits}. That cannot be changed.`,
    )
  }
  const days = policy.quarantineMs / dayMs
  if (quarantineDays !== undefined && quarantineDays !== days) {
    throw usageError(
      `This federation was created with --quarantine-days ${days}, not ${quarantineDays}. ` +
        'That cannot be changed.',
    )
  }
}

/**
 * Creates the planned mirrors that do not exist yet.
 * @throws InitialiseError, GenesisFileError
 */
export function createMissingMirrors(
  paths: ClusterPaths,
  plan: ClusterPlan,
  { passphraseFile }: FoundingOptions,
): void {
  const missing = mirrorsOf(plan).filter(
    ({ name }) => !existsSync(dataPaths(paths.node(name)).store),
  )
  if (missing.length === 0) return
  const chain = readGenesisFile(paths.genesis, nodeSignatures)
  const passphrase = readOptionalPassphrase(passphraseFile)
  for (const { name } of missing) {
    const mirror = dataPaths(paths.node(name))
    usableSocketPath(mirror.operatorSocket)
    assertNeverRun(mirror)
    // Removes the leftovers of an interrupted start. That is safe, because no peer has seen this key.
    for (const file of [mirror.nodeKey, mirror.mirror]) rmSync(file, { force: true })
    initialiseFollower({ dataDirectory: paths.node(name), chain, role: 'mirror', passphrase })
  }
}

/**
 * Reads the passphrase from a file, if one is given.
 * @throws UsageError if the file is unreadable or empty
 */
export function readOptionalPassphrase(file: string | undefined): Uint8Array | undefined {
  return file === undefined
    ? undefined
    : readPassphrase(parseCliOptions({ 'passphrase-file': file }, {}))
}
