// The launcher behind the three executables in tools/bin.
import module from 'node:module'
import { isCurrent, runOnCurrentNode } from './current-node.mjs'

/**
 * Runs a program with this process's arguments, on a current Node.js if this one is too old.
 * @param program its entry file below dist/
 */
export async function startProgram(program) {
  if (!isCurrent) return runOnCurrentNode()
  // Caches compiled code in the system's temporary folder, which halves the time of the next start.
  module.enableCompileCache()
  await import(new URL(`../dist/${program}`, import.meta.url).href)
}
