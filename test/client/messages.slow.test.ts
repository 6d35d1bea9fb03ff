/**
 * Tests the commands for messages and groups, with the in-memory mixnet, a real node and a data directory for each
 * name.
 */
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesInMemory } from './homes-in-memory.js'
import { registered, textsOf } from './homes-on-network.js'

t.test('messages and groups', async (t) => {
  const homes = await homesInMemory(t)
  const alice = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  const carol = await registered(t, homes, 'carol')

  await t.test('a message is shown once, and its sender gets a receipt', async (t) => {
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
    matches(t, await alice('inbox', 'bob', '--all'), {
      stdout: /hello there 42 {2}\((fetched|delivered)\)/,
    })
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

  await t.test('a message written offline waits, and the next command sends it', async (t) => {
    const offline = homes.offline('bob')
    const waiting = await offline('send', 'alice', 'later', '--timeout', '1', '--json')
    matches(t, waiting, { exitCode: 7, stderr: /will be sent later/ })
    matches(t, waiting.json(), { ok: false, state: 'waiting', text: 'later' })
    matches(t, await offline('inbox', '--timeout', '1'), { exitCode: 5 })
    matches(t, await bob('login'), { exitCode: 0 })
    t.strictSame(textsOf(await alice('inbox', '--json')), ['later'])
  })

  await t.test('creates a group, writes in it and leaves it', async (t) => {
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
