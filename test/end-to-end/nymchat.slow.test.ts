/** Runs `npm run demo:nymchat` without npm: nymCHAT's clients use two nym-client websockets and the local mixnet. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { runProgram } from '../support/run-program.js'

// The path of a Unix socket must be short, so this is not the test's own (long) directory.
const temporary = mkdtempSync(join(tmpdir(), 'rookery-nymchat-'))
t.teardown(() => rmSync(temporary, { recursive: true, force: true, maxRetries: 5 }))

const demo = (...args: string[]) =>
  runProgram('dist/tools/demo/nymchat.js', args, { ...process.env, TMPDIR: temporary })

t.test('the nymCHAT demo runs to its end, and leaves nothing behind', async (t) => {
  const { code, stdout, stderr } = await demo('--json', '--mean-delay-ms', '0')
  t.equal(code, 0, stderr)
  const { repeated, ...told } = JSON.parse(stdout)
  matches(t, told, {
    ok: true,
    nodes: 3,
    certified: true,
    registerMs: Number,
    loginMs: Number,
    lookupMs: Number,
    messageMs: Number,
    waitedMs: Number,
  })
  t.strictSame(told.messages.alice, ['bob: And hello back.'])
  t.strictSame(told.messages.bob.toSorted(), [
    'alice: Hello from another node.',
    'alice: It will wait.',
    'alice: You are away.',
  ])
  t.ok(repeated <= 1, 'only what bob had not confirmed before he went can come again')
  t.strictSame(readdirSync(temporary), [], 'the temporary folder is gone')
})

t.test('reports an invalid option', async (t) => {
  const { code, stderr } = await demo('--mean-delay-ms', 'soon')
  t.equal(code, 1)
  t.match(stderr, /from 0 to 10000/)
})
