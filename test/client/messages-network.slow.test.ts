/** The commands of messages end to end: a local mixnet, a real node, a home for each name. */
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesOnNetwork, registered, textsOf } from './homes-on-network.js'
import { rookery, start } from './rookery.js'

/** A nym-api that nobody answers at. */
const nowhere = ['--mixnet', 'local', '--mixnet-api', 'http://127.0.0.1:9/api']

t.test('texts and groups', async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const alice = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  const carol = await registered(t, homes, 'carol')

  await t.test('a text, read once, and its receipt', async (t) => {
    matches(t, await alice('send', 'nobody', 'hello'), {
      exitCode: 3,
      stderr: /'nobody' is not registered/,
    })
    const sent = await alice('send', 'bob', 'hello', 'there', '42', '--json')
    matches(t, sent, { exitCode: 0 })
    matches(t, sent.json(), {
      ok: true,
      state: 'stored',
      text: 'hello there 42',
      conversation: '@bob',
    })
    const arrived = await bob('inbox')
    t.match(
      arrived.stdout,
      /^alice \(message request[^\n]*\n {2}[-\d]+ [\d:]+ {2}alice: hello there 42\n$/,
    )
    matches(t, await bob('inbox', '--json'), { exitCode: 0, stdout: /"conversations":\[\]/ })
    t.strictSame(textsOf(await bob('inbox', 'alice', '--all', '--json')), ['hello there 42'])
    matches(t, await alice('inbox', 'bob', '--all'), { stdout: /hello there 42 {2}\(delivered\)/ })
    matches(t, await bob('contacts'), { exitCode: 0, stdout: /alice +message request/ })
    matches(t, await bob('contacts', 'accept', 'alice', '--json'), { exitCode: 0 })
    const numbers = await Promise.all(
      (
        [
          ['alice', alice, 'bob'],
          ['bob', bob, 'alice'],
        ] as const
      ).map(async ([, one, name]) => {
        return ((await one('contacts', 'show', name, '--json')).json() as { safetyNumber: string })
          .safetyNumber
      }),
    )
    t.match(numbers[0], /^(\d{5} ){11}\d{5}$/)
    t.equal(numbers[0], numbers[1])
  })

  await t.test('out of reach it waits, and the next command sends it', async (t) => {
    const waiting = await bob('send', 'alice', 'later', ...nowhere, '--timeout', '5', '--json')
    matches(t, waiting, { exitCode: 7, stderr: /will be sent later/ })
    matches(t, waiting.json(), { ok: false, state: 'waiting', text: 'later' })
    matches(t, await bob('inbox', ...nowhere, '--timeout', '5'), { exitCode: 5 })
    matches(t, await bob('login'), { exitCode: 0 })
    t.strictSame(textsOf(await alice('inbox', '--json')), ['later'])
  })

  await t.test('an answer by a clock that is behind stands below the question', async (t) => {
    const minutesBehind = 'data:text/javascript,Date.now=(now=>()=>now()-3e5)(Date.now)'
    const late = { ...env, NODE_OPTIONS: `--import=${minutesBehind}` }
    const answering = (...words: string[]) =>
      rookery([...words, '--home', join(folder, 'bob')], late)
    matches(t, await alice('send', 'bob', 'a question'), { exitCode: 0 })
    matches(t, await answering('inbox'), {
      stdout: /a question/,
      stderr: /minutes behind the node's, so the node's time is used/,
    })
    matches(t, await answering('send', 'alice', 'an answer'), { exitCode: 0 })
    const both = ['a question', 'an answer']
    t.strictSame(textsOf(await alice('inbox', 'bob', '--all', '--json')).slice(-2), both)
    t.strictSame(textsOf(await bob('inbox', 'alice', '--all', '--json')).slice(-2), both)
  })

  await t.test('online: messages are printed as they come, until Ctrl-C', async (t) => {
    const staying = start(['login', '--stay', '--json', '--home', join(folder, 'bob')], env)
    await staying.says('Online. Press Ctrl-C to stop.')
    matches(t, await alice('send', 'bob', '--wait', 'delivered', 'now'), {
      exitCode: 0,
      stdout: 'delivered\n',
    })
    staying.process.kill('SIGINT')
    const { exitCode, stdout } = await staying.ended
    t.equal(exitCode, 0)
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    matches(t, lines.at(-1), { event: 'message', text: 'now', sender: 'alice' })
    t.strictSame(textsOf(await bob('inbox', '--json')), [], 'it was shown')
  })

  await t.test('a group: made, written in, left', async (t) => {
    matches(t, await carol('login'), { exitCode: 0 })
    matches(t, await alice('group', 'create', 'Friends', 'b0b'), {
      exitCode: 3,
      stderr: /'b0b' looks like your contact 'bob'/,
    })
    matches(t, await alice('group', 'create', 'Friends', 'bob', '--json'), { exitCode: 0 })
    matches(t, await alice('group', 'invite', 'Friends', 'carol'), {
      exitCode: 0,
      stdout: /you, bob, carol/,
    })
    matches(t, await alice('send', '--group', 'Friends', 'all of you'), {
      exitCode: 0,
      stdout: /bob: stored\n {2}carol: stored/,
    })
    t.ok(textsOf(await bob('inbox', '--group', 'Friends', '--json')).includes('all of you'))
    t.ok(textsOf(await carol('inbox', '--json')).includes('all of you'))
    matches(t, await carol('group', 'accept', 'Friends'), { exitCode: 0 })
    matches(t, await carol('group', 'rename', 'Friends', 'Comrades'), { exitCode: 0 })
    matches(t, await carol('group', 'list'), { stdout: /Comrades/ })
    matches(t, await bob('send', '--group', 'Enemies', 'x'), {
      exitCode: 2,
      stderr: /No group 'Enemies'/,
    })
    matches(t, await carol('group', 'leave', 'Comrades'), { exitCode: 0, stdout: /you left/ })
    matches(t, await carol('send', '--group', 'Comrades', 'x'), {
      exitCode: 1,
      stderr: /You are not in this group/,
    })
  })
})
