/** Plays the stories of `planted-faults.ts` on a simulated clock, and prints their findings as JSON. */
import { mkdtempSync, rmSync } from 'node:fs'
import process from 'node:process'
import { ramDiskOrTempDirectory } from '../../tools/soak/scratch.js'
import { seedGlobalRandomness } from '../../tools/year/seeded-random.js'
import { installSimulatedTime } from '../../tools/year/simulated-time.js'

const directory = mkdtempSync(`${ramDiskOrTempDirectory()}/rookery-planted-`)
process.once('exit', () => rmSync(directory, { recursive: true, force: true }))
const time = installSimulatedTime()
seedGlobalRandomness(1)
const { playStories } = await import('./planted-faults.js')
process.stdout.write(JSON.stringify(await playStories(directory, time)), () => process.exit(0))
