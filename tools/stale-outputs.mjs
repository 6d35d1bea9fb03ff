// Removes stale files from dist/. The compiler never deletes its output, so a deleted test would keep running.
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'

const outputEnding = /(\.d\.ts|\.js)(\.map)?$/

/**
 * Removes compiled files whose source is gone. The source is a TypeScript file, or a file that is copied unchanged.
 * @returns the removed paths, relative to `dist`
 */
export function removeStaleOutputs(root) {
  const dist = join(root, 'dist')
  const removed = []
  for (const entry of readdirSync(dist, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !outputEnding.test(entry.name)) continue
    const file = join(entry.parentPath, entry.name)
    const path = relative(dist, file)
    const sources = [path, ...['.ts', '.tsx'].map((end) => path.replace(outputEnding, end))]
    if (sources.some((source) => existsSync(join(root, source)))) continue
    rmSync(file)
    removed.push(path)
  }
  return removed
}
