/** Measures each step of a recovery, in which two of four members have lost their voting keys. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { dataPaths } from '../../node/keys/data-directory.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { buildInitialPolicy } from '../../node/membership/new-data-directory.js'
import { createResultRow, type Row } from './measure.js'
import { createSignedNames } from './signed-names.js'
import { createTemporaryFolder } from './temporary-folder.js'

const stepProgram = fileURLToPath(new URL('./recovery-process.js', import.meta.url))

export async function benchRecovery({ names }: { readonly names: number }): Promise<Row[]> {
  const folder = createTemporaryFolder()
  try {
    const directories = [0, 1, 2, 3].map((i) => join(folder.path, `n${i}`))
    await createMembers(directories, names)
    return measureSteps(folder.path, directories, names)
  } finally {
    folder.remove()
  }
}

async function createMembers(directories: readonly string[], names: number): Promise<void> {
  const addresses = directories.map((_, i) => [`/ip4/127.0.0.1/tcp/${7_001 + i}`])
  const policy = buildInitialPolicy({ admissionBits: 0, quarantineMs: 0 })
  foundFederationIfMissing({ directories, addresses, policy })
  const [first = '', ...others] = directories.map((directory) => dataPaths(directory).store)
  const signed = await createSignedNames(directories.slice(0, 3))
  signed.fill(first, names)
  for (const store of others) copyFileSync(first, store)
  for (const directory of directories.slice(2)) rmSync(dataPaths(directory).votingKey(0))
}

/** Runs the procedure with as few steps as it needs: a quorum approves, and one member installs. */
function measureSteps(root: string, directories: readonly string[], names: number): Row[] {
  const slowest = new Map<string, number>()
  let peakMiB = 0
  function run(directory: string, step: string, ...args: string[]): Record<string, unknown> {
    const startedAt = performance.now()
    const { status, stdout } = spawnSync(
      process.execPath,
      [stepProgram, 'recover', step, ...args, '--data', directory, '--json'],
      { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] },
    )
    if (status !== 0) throw new Error(`recover ${step} has failed.`)
    const seconds = (performance.now() - startedAt) / 1_000
    slowest.set(step, Math.max(seconds, slowest.get(step) ?? 0))
    const [result = '', maxRssKiB = ''] = stdout.split('\n')
    peakMiB = Math.max(peakMiB, Number(maxRssKiB) / 1_024)
    return JSON.parse(result)
  }
  const [coordinator = ''] = directories
  const [plan, recovery] = [join(root, 'plan'), join(root, 'names')]
  const exports = directories.map((directory) => `${directory}.export`)
  for (const directory of directories) run(directory, 'export', '--out', `${directory}.export`)
  const fingerprint = String(run(coordinator, 'prepare', ...exports, '--out', plan).fingerprint)
  for (const file of exports) rmSync(file)
  const approvals = directories.slice(0, 3).map((directory) => {
    const out = `${directory}.approval`
    run(directory, 'approve', plan, '--recovery', fingerprint, '--out', out)
    return out
  })
  run(coordinator, 'combine', plan, ...approvals, '--out', recovery)
  const { registrations } = run(coordinator, 'install', recovery)
  if (registrations !== names) throw new Error(`${registrations} of ${names} names were recovered.`)
  const total = [...slowest.values()].reduce((sum, seconds) => sum + seconds, 0)
  return [
    ...[...slowest].map(([step, seconds]) => createResultRow(`recover ${step}`, seconds, 's')),
    createResultRow(`recovery of ${names} names, all steps`, total, 's'),
    createResultRow('recovery: most memory of a step', peakMiB, 'MiB'),
    createResultRow('recovery: size of the plan', statSync(plan).size / 2 ** 20, 'MiB'),
  ]
}
