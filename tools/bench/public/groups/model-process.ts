/** Runs the model in a process of its own, whose clock is simulated. It prints the figures as JSON. */
import { mkdtempSync, rmSync } from 'node:fs'
import { registerHooks } from 'node:module'
import process from 'node:process'
import { ramDiskOrTempDirectory } from '../../../soak/scratch.js'
import { seedGlobalRandomness } from '../../../year/seeded-random.js'
import { dayMs, installSimulatedTime } from '../../../year/simulated-time.js'
import type { ModelOptions } from './index.js'
import type { SceneName } from './scenes.js'

/**
 * The constants that the model replaces while the modules load. The first leaf updates are postponed, because they
 * would blur the counts. The other values only save processor time.
 */
const replacedConstants: Record<string, Record<string, number>> = {
  'runtime/timings.js': { leafUpdateFirstDelayMs: 10 * dayMs },
  'mail/timings.js': { keyPackagesMin: 1, keyPackagesTarget: 2 },
  'peers/heartbeat.js': { checkIntervalMs: 10_000 },
}

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context)
    const constants = replacedConstants[url.split('/').slice(-2).join('/')] ?? {}
    for (const [name, value] of Object.entries(constants)) {
      const declaration = new RegExp(`const ${name} = .*`)
      if (!declaration.test(String(loaded.source)))
        throw new Error(`${url} does not declare ${name}.`)
      loaded.source = String(loaded.source).replace(declaration, `const ${name} = ${value};`)
    }
    return loaded
  },
})

const options: ModelOptions<SceneName> = JSON.parse(process.argv[2] ?? '')
const directory = mkdtempSync(`${ramDiskOrTempDirectory()}/rookery-groups-`)
process.once('exit', () => rmSync(directory, { recursive: true, force: true }))
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
// The other modules are imported afterwards, because they keep the clocks and random sources that they find.
const time = installSimulatedTime()
seedGlobalRandomness(options.seed ?? 1)
const { loadBuild } = await import('./build.js')
const { createCommunity, settle } = await import('./community.js')
const { scenes } = await import('./scenes.js')

const founders = options.people - options.scenes.filter((name) => name.startsWith('join')).length
const community = await createCommunity(await loadBuild(options.folder), time, directory, founders)
const figures: Record<string, unknown> = {}
for (const [name, play] of Object.entries(scenes)) {
  if (!options.scenes.some((chosen) => chosen === name)) continue
  await settle(community)
  figures[name] = await play(community)
}
process.stdout.write(JSON.stringify(figures), () => process.exit())
