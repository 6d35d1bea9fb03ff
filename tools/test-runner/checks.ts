/** The linter, the layers of client/messaging, and the type checks that the build does not run. The build itself checks the types of all sources. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import type { FileOrCheckResult } from './results.js'
import { root } from './root.js'

export interface CheckCommand {
  readonly name: string
  /** The arguments for Node.js that run the check. */
  readonly args: readonly string[]
}

const biome = join(root, 'node_modules/@biomejs/biome/bin/biome')
const tsc = join(root, 'node_modules/typescript/bin/tsc')

export const checks: readonly CheckCommand[] = [
  { name: 'lint and format', args: [biome, 'check', '--diagnostic-level=error', '.'] },
  { name: 'proto uses neither DOM nor Node.js', args: [tsc, '-p', 'proto/tsconfig.json'] },
  {
    name: 'cluster/rules uses neither DOM nor Node.js',
    args: [tsc, '-p', 'cluster/rules/tsconfig.json'],
  },
  {
    name: 'client/messaging imports only lower layers',
    args: ['dist/tools/test-runner/messaging-layers.js'],
  },
]

export function runCheck({ name, args }: CheckCommand): Promise<FileOrCheckResult> {
  const startedMs = performance.now()
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: root }, (error, stdout, stderr) => {
      resolve({
        name,
        counts: { pass: error ? 0 : 1, fail: error ? 1 : 0, skip: 0 },
        lines: error ? [`${stdout}${stderr}`.trimEnd()] : [],
        wallMs: performance.now() - startedMs,
      })
    })
  })
}
