/** The commands of messages end to end: a local mixnet, a real node, a home for each name. */
import { join } from 'node:path'
import t from 'tap'
import { homesOnNetwork, registered, textsOf } from './homes-on-network.js'
import { rookery, start } from './rookery.js'

// Some thirty processes, each of which connects anew.
t.setTimeout(900_000)

/** A nym-api that nobody answers at. */
const nowhere = ['--mixnet', 'local', '--mixnet-api', 'http://127.0.0.1:9/api']

t.test('texts and groups', { timeout: 900_000 }, async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const alice = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  const carol = await registered(t, homes, 'carol')

  await t.test('a text, read once, and its receipt', async (t) => {
    t.match(await alice('send', 'nobody', 'hello'), {
      exitCode: 3,
      stderr: /'nobody' is not registered/,
    })
    const sent = await alice('send', 'bob', 'hello', 'there', '42', '--json')
    t.match(sent, { exitCode: 0 })
    t.match(sent.json(), {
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
    t.match(await bob('inbox', '--json'), { exitCode: 0, stdout: /"conversations":\[\]/ })
    t.same(textsOf(await bob('inbox', 'alice', '--all', '--json')), ['hello there 42'])
    t.match(await alice('inbox', 'bob', '--all'), { stdout: /hello there 42 {2}\(delivered\)/ })
    t.match(await bob('contacts'), { exitCode: 0, stdout: /alice +message request/ })
    t.match(await bob('contacts', 'accept', 'alice', '--json'), { exitCode: 0 })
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
    t.match(waiting, { exitCode: 7, stderr: /will be sent later/ })
    t.match(waiting.json(), { ok: false, state: 'waiting', text: 'later' })
    t.match(await bob('inbox', ...nowhere, '--timeout', '5'), { exitCode: 5 })
    t.match(await bob('login'), { exitCode: 0 })
    t.same(textsOf(await alice('inbox', '--json')), ['later'])
  })

  await t.test('an answer by a clock that is behind stands below the question', async (t) => {
    const minutesBehind = 'data:text/javascript,Date.now=(now=>()=>now()-3e5)(Date.now)'
    const late = { ...env, NODE_OPTIONS: `--import=${minutesBehind}` }
    const answering = (...words: string[]) =>
      rookery([...words, '--home', join(folder, 'bob')], late)
    t.match(await alice('send', 'bob', 'a question'), { exitCode: 0 })
    t.match(await answering('inbox'), {
      stdout: /a question/,
      stderr: /minutes behind the node's, so the node's time is used/,
    })
    t.match(await answering('send', 'alice', 'an answer'), { exitCode: 0 })
    const both = ['a question', 'an answer']
    t.same(textsOf(await alice('inbox', 'bob', '--all', '--json')).slice(-2), both)
    t.same(textsOf(await bob('inbox', 'alice', '--all', '--json')).slice(-2), both)
  })

  await t.test('online: messages are printed as they come, until Ctrl-C', async (t) => {
    const staying = start(['login', '--stay', '--json', '--home', join(folder, 'bob')], env)
    await staying.says('Online. Press Ctrl-C to stop.')
    t.match(await alice('send', 'bob', '--wait', 'delivered', 'now'), {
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
    t.match(lines.at(-1), { event: 'message', text: 'now', sender: 'alice' })
    t.same(textsOf(await bob('inbox', '--json')), [], 'it was shown')
  })

  await t.test('a group: made, written in, left', async (t) => {
    t.match(await carol('login'), { exitCode: 0 })
    t.match(await alice('group', 'create', 'Friends', 'b0b'), {
      exitCode: 3,
      stderr: /'b0b' looks like your contact 'bob'/,
    })
    t.match(await alice('group', 'create', 'Friends', 'bob', '--json'), { exitCode: 0 })
    t.match(await alice('group', 'invite', 'Friends', 'carol'), {
      exitCode: 0,
      stdout: /you, bob, carol/,
    })
    t.match(await alice('send', '--group', 'Friends', 'all of you'), {
      exitCode: 0,
      stdout: /bob: stored\n {2}carol: stored/,
    })
    t.ok(textsOf(await bob('inbox', '--group', 'Friends', '--json')).includes('all of you'))
    t.ok(textsOf(await carol('inbox', '--json')).includes('all of you'))
    t.match(await carol('group', 'accept', 'Friends'), { exitCode: 0 })
    t.match(await carol('group', 'rename', 'Friends', 'Comrades'), { exitCode: 0 })
    t.match(await carol('group', 'list'), { stdout: /Comrades/ })
    t.match(await bob('send', '--group', 'Enemies', 'x'), {
      exitCode: 2,
      stderr: /No group 'Enemies'/,
    })
    t.match(await carol('group', 'leave', 'Comrades'), { exitCode: 0, stdout: /you left/ })
    t.match(await carol('send', '--group', 'Comrades', 'x'), {
      exitCode: 1,
      stderr: /You are not in this group/,
    })
  })
})
