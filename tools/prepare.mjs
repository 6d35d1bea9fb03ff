// Builds the package after npm has installed it from source: in a checkout, from a git URL, or linked by
// `npm install --global .` or `npx`, which do not install the packages that the build needs.
// - `node tools/prepare.mjs` builds enough for the programs to run.
// - `node tools/prepare.mjs --pack` builds for packing.
import process from 'node:process'
import { ensureBuilt, ensureInstalled } from './setup.mjs'

if (process.env.ROOKERY_SETUP === undefined) {
  ensureInstalled(['--ignore-scripts'])
  ensureBuilt(process.argv.includes('--pack') ? 'package' : 'programs')
}
