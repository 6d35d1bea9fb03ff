/** Runs `rookery-node recover` in this process, as the operators of stopped nodes would. */
import { mkdtempSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { RecoverySummary } from '../../../node/cli/confirm-recovery.js'
import { runInProcess } from './program.js'

/** Runs one step for a data directory, and returns its JSON result. */
export async function runRecoveryStep<Result = Record<string, unknown>>(
  directory: string,
  ...args: readonly string[]
): Promise<Result> {
  const all = ['recover', ...args, '--data', directory, '--json']
  const { code, stdout, stderr } = await runInProcess(all)
  if (code !== 0) throw new Error(`rookery-node ${all.join(' ')}: ${stderr}`)
  return JSON.parse(stdout) as Result
}

export interface RecoveryOptions {
  /** The directories of the nodes that only contribute an export, such as mirrors. */
  readonly alsoExporting?: readonly string[]
  /** The new address of each node that has moved, by its directory. */
  readonly announce?: Readonly<Record<string, string>>
}

export interface PlannedRecovery {
  /** A new folder with the files of this attempt. */
  readonly folder: string
  readonly plan: string
  readonly fingerprint: string
}

/** Exports every directory, and prepares a plan whose members are the nodes of `directories`. */
export async function planRecovery(
  directories: readonly string[],
  { alsoExporting = [], announce = {} }: RecoveryOptions = {},
): Promise<PlannedRecovery> {
  const [coordinator = ''] = directories
  const folder = mkdtempSync(join(dirname(coordinator), 'recovery-'))
  const exported: { file: string; nodeKey: string }[] = []
  for (const [i, directory] of [...directories, ...alsoExporting].entries()) {
    const address = announce[directory]
    const options = [
      '--out',
      join(folder, `${i}.export`),
      ...(address ? ['--announce', address] : []),
    ]
    exported.push(await runRecoveryStep(directory, 'export', ...options))
  }
  const members = exported.slice(0, directories.length).map(({ nodeKey }) => nodeKey)
  const plan = join(folder, 'plan')
  const { fingerprint } = await runRecoveryStep<RecoverySummary>(
    coordinator,
    ...['prepare', ...exported.map(({ file }) => file)],
    ...['--members', members.join(','), '--out', plan],
  )
  return { folder, plan, fingerprint }
}

export interface CombinedRecovery extends RecoverySummary {
  /** The file for `recover install`. */
  readonly file: string
  readonly warnings: readonly string[]
}

/** Approves a plan in every directory, and combines the approvals. */
export async function approveAndCombine(
  directories: readonly string[],
  { folder, plan, fingerprint }: PlannedRecovery,
): Promise<CombinedRecovery> {
  const approvals: string[] = []
  for (const [i, directory] of directories.entries()) {
    const out = join(folder, `${i}.approval`)
    await runRecoveryStep(directory, 'approve', plan, '--recovery', fingerprint, '--out', out)
    approvals.push(out)
  }
  const out = join(folder, 'names')
  return runRecoveryStep(directories[0] ?? '', 'combine', plan, ...approvals, '--out', out)
}

/** Runs the whole procedure. The nodes of `directories` must be stopped, and become the members. */
export async function recoverDirectories(
  directories: readonly string[],
  options: RecoveryOptions = {},
): Promise<CombinedRecovery> {
  const combined = await approveAndCombine(directories, await planRecovery(directories, options))
  for (const directory of directories) await runRecoveryStep(directory, 'install', combined.file)
  return combined
}
