/** Runs `rookery-node` with the given arguments, and prints its peak memory in KiB as the last line. */
import { writeSync } from 'node:fs'
import process from 'node:process'

process.once('exit', () => writeSync(1, `${process.resourceUsage().maxRSS}\n`))
await import('../../node/main.js')
