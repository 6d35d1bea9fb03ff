/**
 * Checks every file of a running node, and sends the findings to it. Only file-watch.ts starts it. It is a process and
 * no thread, because SQLite's check cannot be interrupted, and must not delay the node's exit.
 */
import { constants, setPriority } from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { dataPaths } from '../keys/data-directory.js'
import { inspectFilesWithPauses } from './inspect.js'

/** The pause after each step leaves most of a core to the node. */
const pauseMs = 200

process.once('disconnect', () => process.exit())
try {
  setPriority(constants.priority.PRIORITY_LOW)
} catch {
  // Some sandboxes forbid this.
}
const paths = dataPaths(String(process.argv[2]))
const result = await inspectFilesWithPauses(paths, { depth: 'content' }, () =>
  setTimeout(pauseMs),
).catch(String)
process.send?.(result, () => process.exit())
