/** Options that several commands share, and their validation. */
import { resolve } from 'node:path'
import { expandTilde } from '../../client/platform/files/folders.js'
import { admissionBitsMax } from '../../proto/limits.js'
import { usageError } from './cluster-error.js'
import { type ClusterPaths, clusterPaths } from './cluster-plan.js'
import { readOptionalPassphrase } from './initialise-cluster.js'

export const dataOption = {
  data: {
    type: 'string',
    default: '.rookery',
    requiresArg: true,
    describe: 'Directory of the cluster',
  },
} as const

export const jsonOption = {
  json: { type: 'boolean', default: false, describe: 'Print JSON' },
} as const

export const likePublicOption = {
  'like-public': {
    type: 'boolean',
    default: false,
    describe: 'Simulate the public Nym network: a round trip of 470 ms, and 1.5 % loss each way',
  },
} as const

/** The options for creating a new federation. */
export const foundingOptions = {
  'admission-bits': {
    type: 'number',
    requiresArg: true,
    describe: 'Proof of work for a registration, in bits [genesis: 18, up: 8]',
  },
  'quarantine-days': {
    type: 'number',
    requiresArg: true,
    describe: 'How long a retired name cannot be registered again [30]',
  },
  'passphrase-file': {
    type: 'string',
    requiresArg: true,
    describe: 'File with the passphrase for all private keys in its first line',
  },
} as const

export const exitCodesText =
  'Exit codes: 0 done, 1 failed, 2 wrong input (nothing was changed), 3 the cluster is not running, ' +
  '4 unhealthy (status, load).'

export function clusterPathsFromDataOption({ data }: { readonly data: string }): ClusterPaths {
  if (typeof data !== 'string' || data === '') throw usageError('--data must be one directory.')
  return clusterPaths(resolve(expandTilde(data)))
}

/**
 * Checks a numeric option, if it is given.
 * @throws ClusterError if it is not a valid number or is out of range
 */
export function assertNumberOption(
  value: number | undefined,
  flag: string,
  {
    min,
    max,
    whole = true,
  }: { readonly min: number; readonly max: number; readonly whole?: boolean },
): void {
  if (value === undefined) return
  const isNumber = whole ? Number.isInteger(value) : Number.isFinite(value)
  if (isNumber && value >= min && value <= max) return
  throw usageError(`${flag} must be a ${whole ? 'whole ' : ''}number from ${min} to ${max}.`)
}

export function parseFoundingOptions(args: {
  readonly admissionBits?: number | undefined
  readonly quarantineDays?: number | undefined
  readonly passphraseFile?: string | undefined
}) {
  const { admissionBits, quarantineDays, passphraseFile } = args
  assertNumberOption(admissionBits, '--admission-bits', { min: 0, max: admissionBitsMax })
  assertNumberOption(quarantineDays, '--quarantine-days', { min: 0, max: 3_652 })
  // The file is read again when it is needed. Reading it here reports any problem before anything is created.
  readOptionalPassphrase(passphraseFile)
  return { admissionBits, quarantineDays, passphraseFile }
}
