/** Runs the demos as a new user does: `npm run demo -- --json`, but without npm. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { runProgram } from '../support/run-program.js'

// The path of a Unix socket must be short, so this is not the test's own (long) directory.
const temporary = mkdtempSync(join(tmpdir(), 'rookery-demo-'))
t.teardown(() => rmSync(temporary, { recursive: true, force: true }))

const run = (story: 'messages' | 'newcomers' | 'community' | 'vote', ...args: string[]) =>
  runProgram(`dist/tools/demo/${story}.js`, args, { ...process.env, TMPDIR: temporary })

t.test('the messages demo passes all its checks, and leaves nothing behind', async (t) => {
  const { code, stdout, stderr } = await run('messages', '--json', '--mean-delay-ms', '0')
  t.equal(code, 0, stderr)
  const told = JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')
  matches(t, told, {
    ok: true,
    storedMs: Number,
    deliveredMs: Number,
    secondHomeMs: Number,
    relayedMs: Number,
    groupMs: Number,
    deviceMs: Number,
    textsOnce: Number,
  })
  // Messages sent just before a new device was discovered by a lookup are sent to it again.
  t.ok(told.textsOnce >= 29, `${told.textsOnce} texts`)
  t.strictSame(told.warnings, [])
  t.match(stderr, /queued at another node/)
  t.match(stderr, /carol cannot read it/)
  t.strictSame(readdirSync(temporary), [])
})

t.test('two new users reach each other in four commands, even after a node dies', async (t) => {
  const { code, stdout, stderr } = await run('newcomers', '--json', '--mean-delay-ms', '0')
  t.equal(code, 0, stderr)
  matches(t, JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? ''), {
    ok: true,
    homes: { ann: 3, jon: 3 },
    before: { sendMs: Number, inboxMs: Number },
    after: { sendMs: Number, inboxMs: Number },
  })
  t.match(stderr, /is killed \(SIGKILL\): a home node of both/)
  t.match(stderr, /each message has arrived once/)
  t.strictSame(readdirSync(temporary), [])
})

t.test('a community keeps strangers out, and lets friends in', async (t) => {
  const { code, stdout, stderr } = await run('community', '--json', '--mean-delay-ms', '0')
  t.equal(code, 0, stderr)
  const told = JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')
  matches(t, told, { ok: true, strangersLetters: Number, friendMs: Number })
  t.ok(told.strangersLetters > 0, 'the flood came')
  t.match(stderr, /eve .*You need an invitation/)
  t.match(stderr, /tries the same link: ".*already used/)
  t.match(stderr, /carl .*Welcome, carl!/)
  t.strictSame(readdirSync(temporary), [])
})

t.test(
  'a vote is counted although a member cheats, and a service admits each user once',
  async (t) => {
    const args = ['--json', '--mean-delay-ms', '0', '--people', '4']
    const { code, stdout, stderr } = await run('vote', ...args)
    t.equal(code, 0, stderr)
    matches(t, JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? ''), {
      ok: true,
      voters: 4,
      votes: [2, 1, 1],
      resultBytes: Number,
    })
    t.match(stderr, /ned .*is warned: "Member \d refuses you a ballot, but others do not/)
    t.match(stderr, /counts again by the file alone .*: the same/)
    t.strictSame(readdirSync(temporary), [])
  },
)

t.test('invalid options are rejected before anything starts', async (t) => {
  const { code, stdout, stderr } = await run('messages', '--mean-delay-ms', '-1')
  t.equal(code, 1)
  t.equal(stdout, '')
  t.match(stderr, /mean-delay-ms/)
})
