/** Tests `rookery poll` and `rookery pass` with real members. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { formatServiceFile } from '../../client/library/polls/service-file.js'
import { toJsonRpcError } from '../../client/rpc/connection/rpc-errors.js'
import { requests } from '../../client/rpc/server/methods.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { formatPass } from '../../proto/polls/pass.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { testPoll, testTicket } from '../support/polls.js'
import { type CommandResult, commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const json = ({ stdout }: CommandResult) => JSON.parse(stdout)
/** Returns the UTC date that is `days` days ahead. */
const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

t.test('a poll is created, voted in and counted', async (t) => {
  let aheadMs = 0
  const place = await fourMembers(t, () => Date.now() + aheadMs)
  const folder = t.testdir()
  const [ann, ben, cat] = ['ann', 'ben', 'cat'].map((name) => commandsOf(t, place, name))
  if (!ann || !ben || !cat) return
  for (const [i, one] of [ann, ben, cat].entries()) {
    matches(t, await one.run('register', ['ann', 'ben', 'cat'][i] ?? ''), { exitCode: 0 })
  }

  const lastDay = dayIn(1)
  const create = ['poll', 'create', 'Where', 'to?', '--age', '0', '--until']
  const choices = ['--choice', 'At the lake', '--choice', '2027']
  for (const [words, stderr] of [
    [[...create, '2027-02-29', ...choices], /'2027-02-29' is not a valid date/],
    [[...create, lastDay, '--choice', 'one'], /2 to 10 choices/],
    [[...create, '2020-01-01', ...choices], /day/],
    [['poll', 'create', 'Where?', '--age', 'old', ...choices], /--age must be a whole number/],
    [['poll', 'create', 'Where?'], /choice/],
    [['poll', 'show', 'rookery-poll:abc'], /cut off/],
    [['poll'], /rookery poll show/],
  ] as const) {
    matches(t, await ann.run(...words), { exitCode: 2, stderr, stdout: '' }, words.join(' '))
  }

  const stop = await ann.stay('login', '--stay')
  const made = await ann.run(...create, lastDay, ...choices, '--json')
  const shown = { question: 'Where to?', choices: ['At the lake', '2027'], organiser: 'ann' }
  matches(t, json(made), { ok: true, ...shown, ageDays: 0, isOver: false })
  t.match(made.stderr, new RegExp(`until the end of ${lastDay}`))
  t.notMatch(made.stderr, /Warning/)
  const { link, endsAt } = json(made)
  matches(t, await ann.run('poll', 'create', 'Who?', ...choices), {
    exitCode: 0,
    stderr: /Warning: Only names .* yours is newer\..* --age 0.*People can vote until/s,
  })

  matches(t, await ben.run('poll', 'show', '--json'), { exitCode: 0, stdout: /"polls":\[\]/ })
  matches(t, await ben.run('poll', 'show', `Look: ${link} !`), {
    exitCode: 0,
    stdout:
      /^Where to\?\n {2}1 {2}At the lake\n {2}2 {2}2027\ncreated by +ann\n.*\nTo vote, run: /s,
  })
  matches(t, json(await ben.run('poll', 'show', '--json')), { polls: [{ link, ...shown }] })

  matches(t, await ben.run('poll', 'vote', link, '3'), {
    exitCode: 2,
    stderr: /1 At the lake, 2 2027/,
  })
  const byWords = await ben.run('poll', 'vote', link, 'at', 'the', 'Lake', '--now', '--json')
  matches(t, json(byWords), { own: { state: 'cast', choice: 0 } })
  matches(t, await ben.run('poll', 'vote', link, '2'), { exitCode: 1 }, 'he has voted')
  const later = await cat.run('poll', 'vote', link, '1')
  matches(t, later, {
    exitCode: 0,
    stdout: /'At the lake' will be sent at 20.*login --stay/s,
  })
  matches(t, await ann.run('poll', 'vote', link, '2027', '--now'), {
    exitCode: 0,
    stdout: /'2027' is cast/,
  })
  matches(t, await ann.run('poll', 'count', link), { exitCode: 1, stderr: /is not over yet/ })

  matches(t, await stop(), { exitCode: 0 })

  const [waiting] = json(await cat.run('poll', 'show', '--json')).polls
  aheadMs = Date.parse(waiting.own.leavesAt) - Date.now() + 1_000
  matches(t, await cat.run('login'), { exitCode: 0 })
  const after = json(await cat.run('poll', 'show', '--json'))
  matches(t, after, { polls: [{ own: { state: 'cast', choice: 0 } }] }, 'a command brings it')

  aheadMs = Date.parse(endsAt) - Date.now() + 1_000
  const file = join(folder, 'result.json')
  const result = { votes: [2, 1], late: 0, double: 0, members: { counted: 4, all: 4 } }
  const counted = json(await ann.run('poll', 'count', link, '--save', file, '--json'))
  matches(t, counted, { ok: true, question: 'Where to?', ...result, isOwnCounted: true, file })
  matches(t, await ann.run('poll', 'count', link, '--save', file), {
    exitCode: 2,
    stderr: /To overwrite it, add --force/,
  })

  const offline = await ben.run('poll', 'count', file, file, '--home', join(folder, 'none'))
  matches(t, offline, { exitCode: 0, asked: { length: 0 } })
  t.match(offline.stdout, /^Where to\?\n {2}2 {2}At the lake\n {2}1 {2}2027\nballots +3\n/)
  t.notOk(existsSync(join(folder, 'none')), 'no home is made')
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, text.slice(0, -100))
  matches(t, await ben.run('poll', 'count', file), { exitCode: 2 })
  matches(t, await ben.run('poll', 'count', join(folder, 'lost')), { exitCode: 2, stderr: /lost/ })
})

t.test('a pass is obtained and checked', async (t) => {
  const place = await fourMembers(t)
  const folder = t.testdir()
  const [ann, ben] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'ben')]
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })
  matches(t, await ann.run('pass', 'create', 'Wifi', '--days', '32'), { exitCode: 2 })
  const created = await ann.run('pass', 'create', 'Our', 'wifi', '--days', '2', '--age', '0')
  matches(t, created, { exitCode: 0, stderr: /everybody gets the same copy/ })
  const wifi = join(folder, 'wifi.json')
  writeFileSync(wifi, created.stdout)

  const passes = new Set<string>()
  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ben.stay('login', '--stay')
    const drawn = await ben.run('pass', wifi)
    matches(t, drawn, { exitCode: 0, stdout: /^rookery-pass:[\w-]{196}\n$/ }, how)
    passes.add(drawn.stdout.trim())
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }
  t.equal(passes.size, 1, 'it is the same one again')
  const [pass = ''] = passes
  const none = ['--home', join(folder, 'none')]
  const good = await ann.run('pass', 'check', wifi, pass, ...none, '--json')
  matches(t, good, { exitCode: 0, asked: { length: 0 } })
  matches(t, json(good), { ok: true, id: /^20\d\d-\d\d-\d\d-[0-9a-f]{64}$/ })
  const slip = await ann.run('pass', 'check', wifi, pass.slice(0, -1), ...none, '--json')
  matches(t, slip, { exitCode: 1, stdout: /"code":"damaged"/ })
  const tomorrow = dayIn(1)
  const next = await ben.run('pass', wifi, '--day', tomorrow)
  matches(t, next, { exitCode: 0 })
  matches(t, await ann.run('pass', 'check', wifi, next.stdout.trim()), {
    exitCode: 1,
    stderr: /Today is/,
  })
  matches(t, await ben.run('pass', wifi, '--day', '2020-01-01'), { exitCode: 2 })
  matches(t, await ben.run('pass', join(folder, 'none.json')), {
    exitCode: 2,
    stderr: /service file/,
  })
})

t.test('services in other languages can check passes through serve', async (t) => {
  const firstDay = utcDayNumberOf(Date.now())
  const days = { firstDay, lastDay: firstDay + 1 }
  const wifi = { kind: 'pass', question: 'Wifi', choices: [], ...days } as const
  const { file, quorum, ...others } = testPoll(testFederation(4), wifi)
  const service = formatServiceFile({ passes: file, quorum })
  const pass = formatPass(file, testTicket({ file, quorum, ...others }, 'alice'))
  const call = { signal: new AbortController().signal, tell: () => {} }
  // The method needs neither a name nor a data directory.
  const check = (params: object) => requests['passes.check'].answer(params, {} as never, call)
  matches(t, await check({ service, pass }), { id: /^20\d\d-/ })
  for (const [params, error] of [
    [
      { service, pass: pass.slice(0, -1) },
      { code: -32_000, data: { code: 'damaged' } },
    ],
    [
      { service: '{}', pass },
      { code: -32_602, data: { code: 'invalid-input' } },
    ],
    [{ service }, { code: -32_602, data: { code: 'usage' } }],
  ] as const) {
    matches(t, toJsonRpcError(await check(params).catch((fault: unknown) => fault)), error)
  }
})
