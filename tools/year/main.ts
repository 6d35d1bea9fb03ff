/** `npm run year`: simulates months of ordinary use in minutes. The exit code is 0 if no fault was found. */
import { mkdtempSync, rmSync } from 'node:fs'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { ramDiskOrTempDirectory } from '../soak/scratch.js'
import { defineYearOptions } from './options.js'
import { seedGlobalRandomness } from './seeded-random.js'
import { installSimulatedTime } from './simulated-time.js'

const options = await defineYearOptions(yargs(hideBin(process.argv))).parseAsync()
const directory = mkdtempSync(`${ramDiskOrTempDirectory()}/rookery-year-`)
process.once('exit', () => rmSync(directory, { recursive: true, force: true }))
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => process.exit(130))
}
const seed = options.seed ?? Math.floor(Math.random() * 1_000_000)
// This must come before the other modules are imported, because they keep the clocks, timers and random sources that
// they find.
const time = installSimulatedTime()
seedGlobalRandomness(seed)
const { runYear } = await import('./run.js')
process.exit(await runYear({ ...options, seed }, directory, time))
