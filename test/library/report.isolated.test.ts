/** Tests problem reports, which must describe what is wrong without identifying any user. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { ClientError } from '../../client/core/errors.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { describeRuntimeAndOs } from '../../client/library/report/platform.js'
import { recentProblems, recordProblem } from '../../client/library/report/problems.js'
import { version } from '../../client/library/report/version.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { commandsOf } from '../client/commands-in-process.js'
import { fourMembers } from '../client/four-members.js'
import { startTestNode } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'

t.test('the reported version matches package.json', async (t) => {
  const file = JSON.parse(readFileSync(repositoryFile('package.json'), 'utf8'))
  t.equal(version, file.version)
})

t.test(
  'records the error codes and source locations of a problem, but not its message',
  async (t) => {
    const from = recentProblems().length
    const refusal = { code: 'rate-limited', sentence: 'alice is too fast' }
    const cause = Object.assign(new Error('connect 10.1.2.3'), { code: 'ECONNREFUSED' })
    const details = { node: 'address-of-a-node', refusal } as never
    const error = new ClientError('refused', "'alice' wrote to bob", details, { cause })
    const hour = 500_000
    recordProblem('send', error, hour * 3_600_000 + 1)
    recordProblem('send', error)
    recordProblem('send', new ClientError('aborted', 'Stopped.'))
    recordProblem('sendFile', Object.assign(new Error('no'), { code: 'alice@home', name: 'Alice' }))
    recordProblem('key-changed', { kind: 'key-changed', name: 'alice', code: 'K7QX' })
    const [sent, ...others] = recentProblems().slice(from)
    const codes = ['refused', 'rate-limited', 'ECONNREFUSED']
    matches(t, sent, { during: 'send', codes, hour, times: 1 })
    t.match(sent?.places[0], /^test\/library\/report\.isolated\.test\.[jt]s:\d+:\d+$/)
    t.strictSame(
      others.map((one) => one.codes),
      [[], []],
    )
    for (let i = 0; i < 3; i++) recordProblem('fetch', new TypeError(`alice ${i}`))
    matches(t, recentProblems().at(-1), { during: 'fetch', codes: ['TypeError'], times: 3 })
    t.notMatch(JSON.stringify(recentProblems()), /alice|bob|10\.1|address-of|K7QX/i)
  },
)

t.test('describes the platform too coarsely to identify a user', async (t) => {
  const of = (userAgent: string) => describeRuntimeAndOs({ navigator: { userAgent } })
  const phone =
    'Mozilla/5.0 (Linux; Android 14; SM-A505F of Ann) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.6778.39 Mobile Safari/537.36'
  t.equal(of(phone), 'Chrome 131, Android')
  t.equal(of('Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko Firefox/140.0'), 'Firefox 140, Linux')
  t.equal(of('curl'), 'an unknown browser, an unknown system')
  t.match(describeRuntimeAndOs(globalThis), /^Node\.js \d+\.\d+\.\d+, \w+ \w+$/)
})

t.test(
  'a report describes the current state and contains no names, addresses or keys',
  async (t) => {
    const network = createMemoryNetwork()
    const node = await startTestNode(t, { network, clock: Date.now })
    const open = (events: Parameters<typeof network.open>[0]) => network.open(events)
    const rookery = await openInPlace({
      place: createInMemoryStorage(),
      invite: parseInvite(node.invite),
      ways: { openCarrier: open, openSeparateCarrier: open },
      settings: { mixnet: '{"kind":"local","apiUrl":"http://10.1.2.3/api"}' },
      options: {},
    })
    t.teardown(() => rookery.close())
    matches(t, await rookery.report(), { names: 0, homes: [], waiting: undefined, mixnet: 'local' })
    await rookery.register('alice')
    await t.rejects(rookery.send('nobody-here', 'the secret'), { code: 'unknown-name' })
    const report = await rookery.report()
    matches(t, report, {
      connection: 'connected',
      homes: [{ member: 0, answers: true, state: 'live' }],
      names: 1,
      conversations: 0,
      waiting: { files: 0 },
    })
    // Problems are recorded per process, newest first. The older ones come from the tests above.
    matches(t, report.problems[0], {
      during: 'send',
      codes: ['unknown-name'],
      times: 1,
      hoursAgo: 0,
    })
    for (const line of ['Home node 0: answers, live', '- send: unknown-name (in the last hour)']) {
      t.ok(report.text.includes(line), line)
    }
    const device = await rookery.devices.list()
    const telling = [
      ...['alice', 'nobody-here', 'the secret', '10.1.2.3', rookery.federationId],
      ...[rookery.client?.address ?? '', node.invite.slice(-20), device[0]?.fingerprint ?? ''],
    ]
    for (const one of telling) t.notOk(JSON.stringify(report).includes(one), one)
  },
)

t.test('the report command includes problems from earlier commands', async (t) => {
  const place = await fourMembers(t)
  const { run } = commandsOf(t, place, 'ann')
  matches(t, await run('register', 'ann'), { exitCode: 0 })
  matches(t, await run('send', 'nobody-here', 'the secret'), { exitCode: 3 })
  const shown = await run('report')
  matches(t, shown, { exitCode: 0, stdout: /^Rookery [\s\S]*\nHome node \d: answers/ })
  t.match(shown.stdout, /- send: unknown-name/)
  t.notMatch(shown.stdout, /ann|nobody-here|secret|rookery-ann/)
  place.network.interrupt()
  const away = await run('report', '--json', '--timeout', '1')
  matches(t, away, { exitCode: 0, stdout: /"connection":"offline"/ })
  matches(t, JSON.parse(away.stdout).problems[0], { codes: [/^(timeout|unreachable)$/] })
})
