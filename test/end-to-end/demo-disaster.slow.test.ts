/** Runs `npm run demo:disaster -- --json`, but without npm. It is the longest demo, so it has a file of its own. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { runProgram } from '../support/run-program.js'

t.test('users chat through a lost founder, a recovery and a suspension', async (t) => {
  // The path of a Unix socket must be short, so this is not the test's own (long) directory.
  const temporary = mkdtempSync(join(tmpdir(), 'rookery-demo-'))
  t.teardown(() => rmSync(temporary, { recursive: true, force: true }))
  const { code, stdout, stderr } = await runProgram(
    'dist/tools/demo/disaster.js',
    ['--json', '--mean-delay-ms', '0'],
    { ...process.env, TMPDIR: temporary },
  )
  t.equal(code, 0, stderr)
  matches(t, JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? ''), { ok: true, messages: 10 })
  t.match(stderr, /The quorum is lost: .* use rookery-node recover/)
  t.match(stderr, /ben .*The operators have suspended your name/)
  t.strictSame(readdirSync(temporary), [])
})
