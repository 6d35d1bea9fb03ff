/**
 * A short round on the other versions of Node.js that we promise, which npm provides: only where
 * ROOKERY_TEST_NODES=fetch allows to fetch them, as CI does.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import t, { type Test } from 'tap'
import {
  emptyFolder,
  gitAddress,
  install,
  npm,
  packed,
  root,
  run,
  sumsOf,
  talked,
  writeTalk,
} from './install.js'

t.setTimeout(1_800_000)

const isAllowed = process.env.ROOKERY_TEST_NODES === 'fetch'
const skip = isAllowed ? false : 'ROOKERY_TEST_NODES=fetch fetches three versions of Node.js'

/** 22.14 is the oldest on which everything runs as it is. All tests run on the version that is not here. */
const versions = [
  { version: '22.14.0', source: () => released, startsAll: true },
  { version: '24.18.1', source: () => gitAddress, startsAll: false },
]
const oldest = '20.19.6'

const folder = emptyFolder(t)
const released = isAllowed ? await packed(join(folder, 'release')) : ''

/** @returns the program, kept for the next time */
async function nodeOf(version: string): Promise<string> {
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
  const place = join(cache, 'rookery', `test-node-${version}`)
  const name = `node-${process.platform}-${process.arch}`
  const program = join(place, 'node_modules', name, 'bin/node')
  if (existsSync(program)) return program
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, 'package.json'), '{ "private": true }')
  await npm(['install', '--ignore-scripts', '--no-save', `${name}@${version}`], place)
  return program
}

/** Of a person whose machine has this Node.js and no other. */
function envOf(node: string): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` }
}

/** Stores, signatures and packets: what differs most between versions. */
const tests = ['client/store', 'node/store', 'proto/signatures', 'localnet/sphinx-vectors']

for (const { version, source, startsAll } of versions) {
  t.test(`Node.js ${version}`, { skip }, async (t) => {
    const node = await nodeOf(version)
    t.equal((await run(node, ['--version'])).stdout, `v${version}\n`)
    const app = join(folder, `app-${version}`)
    await install(source(), app, node)
    writeTalk(app)
    t.equal((await run(node, ['talk.js'], { cwd: app, env: envOf(node) })).stdout, talked)
    for (const test of tests) {
      // It rejects where one fails; the plan, which comes last, says that all were run.
      const { stdout } = await run(node, [`dist/test/${test}.test.js`], {
        cwd: root,
        maxBuffer: 2 ** 26,
      })
      t.ok(/^1\.\.\d+$/m.test(stdout), test)
    }
    if (startsAll) await startOnce(t, node)
  })
}

t.test('from git comes the same to the byte as in a release', { skip }, async (t) => {
  const { stdout } = await run('git', ['status', '--porcelain'], { cwd: root })
  if (stdout !== '') return void t.pass('not tested', { skip: 'git lacks changes that are here' })
  const [packed, built] = versions.map(({ version }) => sumsOf(join(folder, `app-${version}`)))
  t.ok((packed?.length ?? 0) > 1_000)
  t.strictSame(built, packed)
})

t.test(`Node.js ${oldest}, whose programs run on a newer one`, { skip }, async (t) => {
  const node = await nodeOf(oldest)
  const app = join(folder, `app-${oldest}`)
  await install(released, app, node)
  const { stdout, stderr } = await run(
    join(app, 'node_modules/.bin/rookery'),
    ['whoami', '--home', join(folder, 'nobody'), '--json'],
    { cwd: app, env: envOf(node) },
  ).catch((error: { stdout: string; stderr: string }) => error)
  t.match(JSON.parse(stdout), { ok: false, error: { code: 'missing' } }, stderr)
  writeTalk(app)
  const refused = run(node, ['talk.js'], { cwd: app, env: envOf(node) })
  await t.rejects(refused, /need Node\.js 22\.14 or newer; this is 20\.19\.6/)
})

/** The main job, as `npm start -- --once` runs it. */
async function startOnce(t: Test, node: string): Promise<void> {
  const args = ['tools/run.mjs', 'start', '--once', '--json', '--mean-delay-ms', '0']
  const { stdout } = await run(node, args, { cwd: root, env: envOf(node) })
  t.match(JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? ''), { ok: true, caughtUp: true })
}
