// Runs one of the commands of package.json, after installing and building what it needs.
//
// Usage: node tools/run.mjs COMMAND [arguments]
import process from 'node:process'
import { become, isCurrent, runOnCurrentNode } from './current-node.mjs'
import { watchNpm } from './npm-parent.mjs'
import { ensureBuilt, ensureInstalled, root } from './setup.mjs'

// With V8's defaults, a long simulation spends a quarter of its time collecting garbage.
const rareCollections = ['--min-semi-space-size=64', '--heap-growing-percent=300']

const programs = new Map([
  ['start', ['dist/tools/start/main.js']],
  ['demo', ['dist/tools/demo/messages.js']],
  ['demo-newcomers', ['dist/tools/demo/newcomers.js']],
  ['demo-community', ['dist/tools/demo/community.js']],
  ['demo-disaster', ['dist/tools/demo/disaster.js']],
  ['demo-nymchat', ['dist/tools/demo/nymchat.js']],
  ['demo-service', ['dist/tools/demo/service.js']],
  ['demo-vote', ['dist/tools/demo/vote.js']],
  ['test', ['dist/tools/test-runner/main.js']],
  ['check', ['dist/tools/test-runner/main.js', '--tier', 'checks']],
  ['bench', ['--expose-gc', 'dist/tools/bench/main.js']],
  ['soak', ['dist/tools/soak/main.js']],
  ['chaos', ['dist/tools/chaos/main.js']],
  ['year', [...rareCollections, 'dist/tools/year/main.js']],
  ['observe', ['dist/tools/observe/main.js']],
  ['simulate', ['dist/tools/simulator/main.js']],
  ['mutants', ['dist/tools/simulator/mutants.js']],
  ['fuzz', ['dist/tools/fuzz/main.js']],
  ['release', ['dist/tools/release/main.js']],
  ['build', undefined],
  ['packages', undefined],
])

const isParentGone = watchNpm()
const [command = '', ...args] = process.argv.slice(2)
if (!programs.has(command)) {
  process.stderr.write(`Unknown command '${command}': one of ${[...programs.keys()].join(', ')}.\n`)
  process.exit(2)
}
if (isCurrent) run(programs.get(command))
else runOnCurrentNode(isParentGone)

function run(program) {
  ensureInstalled()
  // `npm start` is a newcomer's first command, and needs neither the tests nor a type check.
  if (command !== 'packages') ensureBuilt(command === 'start' ? 'programs' : 'whole')
  if (program !== undefined)
    become(process.execPath, [...program, ...args], { cwd: root }, isParentGone)
}
