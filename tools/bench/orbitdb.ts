/**
 * Compares replication with OrbitDB, the most similar system that replicates records among peers. Both run two nodes,
 * and the second joins when the first already has all records. OrbitDB's packages are installed into a temporary
 * folder.
 */
import { spawnSync } from 'node:child_process'
import { cpSync } from 'node:fs'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { dataPaths } from '../../node/keys/data-directory.js'
import { createProcessCluster, pollUntil } from './cluster-processes.js'
import { createResultRow, type Row } from './measure.js'
import { createSignedNames } from './signed-names.js'
import { createTemporaryFolder } from './temporary-folder.js'

/**
 * The number of records. A node's one-time costs (its connection and its verification threads) are spread over them.
 */
const records = 10_000
const source = fileURLToPath(new URL('../../../tools/bench/orbitdb', import.meta.url))

export async function benchOrbitDb(): Promise<Row[]> {
  const theirs = orbitDbPerSecond()
  if (theirs === undefined) return []
  const ours = await mirrorPerSecond()
  return [
    createResultRow(`${records} names to a mirror that comes late`, ours, 'per s', {
      beside: { what: 'records per s of OrbitDB to a late replica', value: theirs },
      target: { of: 'ratio', atLeast: 10 },
    }),
  ]
}

/** Returns the records per second that OrbitDB replicates, or undefined if its packages cannot be installed. */
function orbitDbPerSecond(): number | undefined {
  const folder = createTemporaryFolder()
  try {
    cpSync(source, folder.path, { recursive: true })
    const run = (command: string, args: string[]) =>
      spawnSync(command, args, {
        cwd: folder.path,
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'ignore'],
      })
    const install = ['install', '--no-audit', '--no-fund', '--ignore-scripts']
    if (run('npm', install).status !== 0) {
      process.stderr.write('OrbitDB could not be installed; it is left out.\n')
      return undefined
    }
    const { stdout } = run(process.execPath, ['orbitdb.mjs', String(records)])
    const perSecond: unknown = JSON.parse(
      stdout.trim().split('\n').at(-1) ?? '',
    ).replicatedPerSecond
    if (typeof perSecond !== 'number') throw new Error(`OrbitDB said: ${stdout}`)
    return perSecond
  } finally {
    folder.remove()
  }
}

/** Returns the names per second that a new mirror fetches from a member, verifies and stores. */
async function mirrorPerSecond(): Promise<number> {
  const cluster = await createProcessCluster(1)
  try {
    const [directory = ''] = cluster.directories
    const names = await createSignedNames([directory])
    names.fill(dataPaths(directory).store, records)
    names.own(0, dataPaths(directory).store)
    await cluster.startAll()
    const mirror = await cluster.follow()
    const started = performance.now()
    await pollUntil(async () => (await mirror.ask('status', {})).certificates === records, {
      everyMs: 20,
    })
    return records / ((performance.now() - started) / 1_000)
  } finally {
    await cluster.close()
  }
}
