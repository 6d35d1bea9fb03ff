/** Benchmarks how a connection copes with slow lines and faults. Each measurement has a process of its own. */

import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { installRelease } from '../../../release/installed-release.js'
import { createResultRow, type Row } from '../../measure.js'
import { createTemporaryFolder } from '../../temporary-folder.js'
import type { InstalledBuild } from '../network.js'
import { situations } from './situations.js'

const program = fileURLToPath(new URL('situation-process.js', import.meta.url))

export async function benchConnection(current: InstalledBuild): Promise<Row[]> {
  const release = { name: 'cc07c4f', folder: await installRelease('cc07c4f') }
  const rows: Row[] = []
  for (const [name, situation] of Object.entries(situations)) {
    process.stderr.write(`    ${name} …\n`)
    const figures = await measureSituation(name, current)
    const references = await measureSituation(name, release)
    for (const [i, [what, unit, atMost]] of situation.rows.entries()) {
      const beside = { what: `with ${release.name}`, value: references[i] ?? Number.NaN }
      rows.push(
        createResultRow(what, figures[i] ?? Number.NaN, unit, {
          beside,
          target: { of: 'value', atMost },
        }),
      )
    }
  }
  return rows
}

async function measureSituation(name: string, { folder }: InstalledBuild): Promise<number[]> {
  const data = createTemporaryFolder()
  try {
    const { stdout } = await promisify(execFile)(process.execPath, [
      program,
      name,
      folder,
      data.path,
    ])
    return JSON.parse(stdout)
  } finally {
    data.remove()
  }
}
