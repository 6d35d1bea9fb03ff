/** Runs the main entry point as a new user does: `npm start -- --once --json`, but without npm. */
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { startProgram } from '../support/run-program.js'

const run = (file: string, ...args: string[]) =>
  startProgram(file, args, { ...process.env, TMPDIR: temporary })
const start = (...args: string[]) => run('dist/tools/start/main.js', ...args)

// The path of a Unix socket must be short, so this is not the test's own (long) directory.
const temporary = mkdtempSync(join(tmpdir(), 'rookery-start-'))
t.teardown(() => rmSync(temporary, { recursive: true, force: true }))

t.test('--once --json runs the whole demo, verifies it, and leaves nothing behind', async (t) => {
  const { said, ended } = start('--once', '--json', '--mean-delay-ms', '0')
  t.equal(await ended, 0, said.stderr)
  const result = JSON.parse(said.stdout.trimEnd().split('\n').at(-1) ?? '')
  matches(t, result, {
    ok: true,
    register: { name: /^guest-[0-9a-f]{6}$/, ms: Number },
    nodes: 4,
    lookup: { ms: Number, verified: true },
    lookups: ['node-2', 'node-3', 'node-4'].map((node) => ({ node, ms: Number, verified: true })),
    contested: { name: /^wanted-[0-9a-f]{6}$/, round: Number, loserVerified: true, ms: Number },
    caughtUp: true,
    caughtUpMs: Number,
    staleAnswer: { refused: 'node-4', answeredBy: /^node-[123]$/, confirmedBy: 'checkpoint' },
    invite: /^rookery:[0-9a-f]{64}@([^,]+,){3}[^,]+$/,
  })
  const { lookup, lookups, contested } = result
  t.strictSame(
    lookup,
    { ms: lookups[0].ms, verified: lookups[0].verified },
    'the first of the lookups',
  )
  t.strictSame([contested.winner, contested.loser].sort(), ['node-2', 'node-3'])
  t.notOk('web' in result, 'no chat page that would be gone at once')
  t.strictSame(readdirSync(temporary), [], 'the temporary folder is gone')
})

t.test('start runs until it is interrupted, and restarts with its state', async (t) => {
  const data = join(temporary, 'state')
  // Data left by an older version: a federation of one, which is not part of this cluster.
  mkdirSync(join(data, 'node'), { recursive: true })
  writeFileSync(join(data, 'node', 'names.sqlite'), '')
  const invites: string[] = []
  const pages: string[] = []
  // As from a script or a closed terminal, the signal reaches only the command that npm runs.
  for (const signal of ['SIGINT', 'SIGHUP'] as const) {
    const args = ['--data', data, '--json', '--mean-delay-ms', '0']
    const { child, said, ended } = run('tools/run.mjs', 'start', ...args)
    while (!said.stderr.includes('Press Ctrl-C to stop')) {
      if (child.exitCode !== null) throw new Error(said.stderr)
      await Promise.race([once(child.stderr, 'data'), ended])
    }
    const status = run('dist/tools/cluster/main.js', 'status', '--data', data, '--json')
    await status.ended
    const { nodes } = JSON.parse(status.said.stdout)
    t.strictSame(
      nodes.map(({ name, state }: Record<string, unknown>) => `${name} ${state}`),
      [1, 2, 3, 4].map((i) => `node-${i} running`),
      'rookery-cluster works on it',
    )
    const { invite, web } = JSON.parse(said.stdout.trimEnd().split('\n').at(-1) ?? '')
    matches(t, await (await fetch(`${web}configuration.json`)).json(), { invite, mixnet: Object })
    t.match(said.stderr, new RegExp(`browser:\\s+${web}\\s[^]*npx rookery`), 'the chat comes first')
    child.kill(signal)
    t.equal(await ended, 0, `${signal} ends it: ${said.stderr}`)
    invites.push(invite)
    pages.push(web)
  }
  t.equal(invites[0], invites[1], 'same federation, same mixnet addresses')
  t.equal(pages[0], pages[1], 'a browser finds its names again')
  t.ok(existsSync(join(data, 'log')))
})

t.test('invalid options are rejected before anything starts', async (t) => {
  for (const args of [['--mean-delay-ms', '-1'], ['--nonsense'], ['--mean-delay-ms', 'x']]) {
    const { said, ended } = start(...args)
    t.not(await ended, 0, args.join(' '))
    t.match(said.stderr, /mean-delay-ms|nonsense/)
    t.equal(said.stdout, '')
  }
})
