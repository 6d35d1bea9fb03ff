/**
 * Commands call their data directory as other programs do: in their own process, or through the process that has it
 * open.
 */
import t from 'tap'
import { parseInviterNameFromLink } from '../../client/cli/inviter.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { matches } from '../support/matches.js'
import { type CommandResult, commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const isLogin = ({ kind }: { readonly kind: string }) => kind === 'login'
const isLookup = ({ kind }: { readonly kind: string }) => kind === 'lookup'

t.test('a new user is told once who sent the invite link', async (t) => {
  const place = await fourMembers(t)
  const [ann, eve] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'eve')]
  t.notMatch((await ann.run('register', 'ann.b')).stderr, /Say hello/)
  const link = (await ann.run('invite', '--friend')).stdout.trim()
  const notice = /^A registered name stays public for good/m
  matches(t, await eve.run('init', link), { exitCode: 0, stderr: notice })
  const registered = await eve.run('register', 'eve')
  t.match(registered.stderr, /Say hello: rookery send ann\.b Hello/)
  matches(t, registered.stderr, notice)
  t.notMatch(registered.stdout, notice)
  t.notMatch((await eve.run('register', 'eve', '--json')).stderr, notice)
  t.notMatch((await eve.run('register', 'eve')).stderr, /Say hello/)
  t.equal(parseInviterNameFromLink('Come! https://chat.example/#/ann?rookery:00@x'), 'ann')
  t.equal(parseInviterNameFromLink('Ask me about rookery:00@x'), undefined)
})

t.test('group and contact commands work locally and through another process', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  for (const one of [ann, ben]) matches(t, await one.run('login'), { exitCode: 2 })
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('login', '--stay')
    await t.test(how, async (t) => {
      const { run } = ann
      const [title, tea] = [`Walks ${how}`, `Tea ${how}`]
      const made = await run('group', 'create', title, '@Ben', '--json')
      const group = { ok: true, name: 'ann', title, members: ['ben'], standing: 'open' }
      matches(t, JSON.parse(made.stdout), group)
      matches(t, await run('group', 'show', title.toUpperCase()), {
        exitCode: 0,
        stdout: /you, ben/,
      })
      matches(t, await run('group', 'rename', title, tea), { exitCode: 0 })
      matches(t, await run('group', 'show', title), { exitCode: 2, stderr: /No group 'Walks/ })
      matches(t, await run('group', 'invite', tea, 'nobody', '--json'), {
        exitCode: 1,
        stdout: /"code":"refused".*'nobody' is not registered/,
      })
      matches(t, await run('group', 'list', '--as', 'carol'), {
        exitCode: 2,
        stderr: /do not have the name/,
      })

      matches(t, await run('invite', '--friend'), { exitCode: 0, stdout: /^\w+@rookery:\S+\n$/ })
      matches(t, await run('invite', '--friend', '--page', 'https://chat.example/#/'), {
        exitCode: 0,
        stdout: /^https:\/\/chat\.example\/#\/\w+\?rookery:\S+\n$/,
      })
      matches(t, await run('invite', '--friend', '--page', 'chat'), {
        exitCode: 2,
        stderr: /--page must be/,
      })

      matches(t, await run('send', 'ben', 'hello'), { exitCode: 0, stdout: 'stored\n' })
      matches(t, await run('contacts', '--json'), {
        exitCode: 0,
        stdout: /"name":"ben","state":"known"/,
      })
      matches(t, await run('contacts', 'show', 'ben'), { exitCode: 0, stdout: /safety number/ })
      matches(t, await run('contacts', 'block', 'ben'), { stdout: "'ben' is blocked.\n" })
      matches(t, await run('contacts', 'block', 'ben'), { stdout: "'ben' was blocked already.\n" })
      matches(t, await run('contacts', 'unblock', 'ben', '--json'), { stdout: /"changed":true/ })
      matches(t, await run('contacts', 'show', 'carol'), { exitCode: 3 })

      // `group leave` succeeds for a member who has already been removed.
      matches(t, await ben.run('inbox'), { exitCode: 0 })
      matches(t, await run('group', 'remove', tea, 'ben'), { exitCode: 0 })
      matches(t, await ben.run('inbox'), { exitCode: 0 })
      matches(t, await ben.run('group', 'leave', tea), {
        exitCode: 0,
        stdout: /you were removed/,
      })
      matches(t, await run('group', 'leave', tea), { exitCode: 0, stdout: /you left/ })
      matches(t, await run('group', 'rename', tea, title), { exitCode: 1 })
    })
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }
})

t.test('device commands work locally and through another process', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('login', '--stay')
    await t.test(how, async (t) => {
      const { run } = ann
      const phone = commandsOf(t, place, 'phone')
      const requested = await phone.run('devices', 'request', '@Ann', '--json')
      matches(t, requested, { exitCode: 0, asked: { length: 0 } })
      const { code, key } = JSON.parse(requested.stdout)
      matches(t, await phone.run('devices', 'request', 'ann'), { stdout: new RegExp(code) })

      const slip = code.replace(/.$/, code.endsWith('0') ? '1' : '0')
      matches(t, await run('devices', 'add', slip, '--json'), {
        exitCode: 2,
        stdout: /"code":"usage"/,
        stderr: /has a typo/,
      })
      const elsewhere = { exitCode: 4, stderr: /does not have the owner key of 'ann'/ }
      matches(t, await phone.run('devices', 'add', code), elsewhere)
      matches(t, await phone.run('devices', 'remove', code), elsewhere)
      const added = await run('devices', 'add', code, '--json')
      matches(t, JSON.parse(added.stdout), { name: 'ann', changed: true, devices: { 1: key } })
      matches(t, await run('devices', 'add', code), {
        exitCode: 0,
        stdout: /already added/,
      })

      const listed = await phone.run('devices', 'list', 'ann', '--json')
      matches(t, JSON.parse(listed.stdout).devices, [{ isHere: false }, { key, isHere: true }])
      matches(t, await phone.run('whoami'), { stdout: /ann: held/ })
      // On a busy machine a second node is asked as well.
      const asked = new Set(listed.asked.map(({ kind }) => kind))
      t.strictSame([...asked], ['hello', 'lookup'], 'it only looks the name up')
      matches(t, await run('devices', 'list', 'nobody'), { exitCode: 3 })

      matches(t, await run('devices', 'remove', '1234'), {
        exitCode: 2,
        stderr: /at least 8 digits/,
      })
      matches(t, await run('devices', 'remove', '1'), { exitCode: 2, stderr: /that you are using/ })
      matches(t, await run('devices', 'remove', '2'), { exitCode: 0, stdout: /Device removed/ })
      matches(t, await run('devices', 'remove', code), { exitCode: 2, stderr: /no such device/ })
      matches(t, await phone.run('devices', 'lost'), { exitCode: 4, stderr: /backup/ })
      matches(t, await phone.run('whoami'), { stdout: /ann: lost/ })
      const lost = await run('devices', 'lost', '--json')
      matches(t, JSON.parse(lost.stdout), { name: 'ann', changed: true, devices: { length: 1 } })
      t.match(lost.stderr, /'ann' can receive messages now/)
    })
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }
})

t.test('manages home nodes and the recovery phrase', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const { run } = ann
  matches(t, await run('register', 'ann'), { exitCode: 0 })
  const nodesIn = ({ stdout }: CommandResult): string[] =>
    JSON.parse(stdout).homes.map(({ node }: { readonly node: string }) => node)
  const printWords = async () => {
    const { words } = JSON.parse((await run('words', '--print', '--json')).stdout)
    t.equal(words.split(' ').length, 24)
    return words
  }

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('login', '--stay')
    await t.test(how, async (t) => {
      const shown = await run('home', '--json')
      const [first = '', second = '', third = ''] = nodesIn(shown)
      t.notOk(shown.asked.some(isLogin))
      matches(t, await run('home', 'add'), { exitCode: 2, stderr: /at most 3.*home move NODE/ })
      matches(t, await run('home', 'move', first, second), { exitCode: 2, stderr: /already/ })
      matches(t, await run('home', 'remove', 'abc'), { exitCode: 2, stderr: /To see yours/ })
      matches(t, await run('home', 'remove', `${first.slice(0, 16)}…`), {
        exitCode: 0,
        stdout: /Changed\./,
        stderr: /'ann' can receive messages now/,
      })
      const same = await run('home', 'add', third)
      matches(t, same, { exitCode: 0, stdout: /Nothing to change/ })
      t.notOk(same.asked.some(isLogin), 'nobody learns that this device is online')
      t.strictSame(nodesIn(await run('home', 'add', first, '--json')), [second, third, first])
      await printWords()
    })
    if (how !== 'alone') {
      // New data directories know only the first node.
      const first = bytesToHex(place.at(0).nodeKey)
      const dead = nodesIn(await run('home', '--json')).find((node) => node !== first) ?? ''
      await [0, 1, 2, 3]
        .map(place.at)
        .find(({ nodeKey }) => bytesToHex(nodeKey) === dead)
        ?.close()
      const kept = { exitCode: 5, stderr: /would be lost\. Try again later, or .*--yes/ }
      matches(t, await run('home', 'remove', dead, '--timeout', '10'), kept)
      matches(t, await run('home', 'remove', dead, '--yes', '--timeout', '10'), { exitCode: 0 })
    }
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }

  const words = await printWords()
  const phone = commandsOf(t, place, 'phone')
  matches(t, await phone.pipe(words, 'recover'), {
    exitCode: 2,
    stderr: /Missing name\. Use: rookery recover/,
  })
  matches(t, await phone.pipe(words.slice(1), 'recover', 'ann', '--json'), {
    exitCode: 2,
    stdout: /"code":"usage"/,
  })
  matches(t, await phone.pipe(`name: ann\n${words}`, 'recover'), {
    exitCode: 0,
    stdout: /Recovered 'ann'/,
    stderr: /'ann' can receive messages now/,
  })
  matches(t, await run('words', '--print'), { exitCode: 0 }, 'it has not heard of the new key')
  matches(t, await run('devices', 'lost'), { exitCode: 4, stderr: /took over the name/ })
})

t.test('name and node commands work locally and through another process', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const { run } = ann
  matches(t, await run('register', 'ann'), { exitCode: 0, stdout: /Registered\./ })

  for (const [i, how] of ['alone', 'through another process'].entries()) {
    const stop = i === 0 ? undefined : await ann.stay('login', 'ann', '--stay')
    await t.test(how, async (t) => {
      const other = `other-${i}`
      const registered = await run('register', other, '--json')
      matches(t, JSON.parse(registered.stdout), {
        ok: true,
        name: other,
        changed: true,
        ms: Number,
      })
      t.match(registered.stderr, new RegExp(`'${other}' can receive messages now`))
      matches(t, await run('register', 'ann'), { exitCode: 0, stdout: /already have this name/ })
      matches(t, await run('rotate', other), { exitCode: 0, stdout: /owner key was replaced/ })
      matches(t, await run('retire', other), { exitCode: 0, stdout: /is retired/ })
      matches(t, await run('lookup', other), {
        exitCode: 3,
        stdout: /is retired\. Nobody has it now/,
      })
      matches(t, await run('lookup', 'ann', '--assurance', 'quorum'), {
        exitCode: 0,
        stdout: /certified by +\d of 4 members[\s\S]*newest +\d of 4 members agree/,
      })
      matches(t, await run('lookup', 'no--name'), { exitCode: 2 })
      matches(t, await run('nodes', '--ask', '--json'), { exitCode: 0, stdout: /"answers":true/ })
      matches(t, await run('invite'), { exitCode: 0, stdout: /^rookery:/ })
      matches(t, await run('whoami'), { exitCode: 0, stdout: new RegExp(`${other}: retired`) })
    })
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }
})

t.test('shows unread messages and the history', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })
  const textsIn = ({ stdout }: CommandResult): string[] => {
    const { conversations } = JSON.parse(stdout)
    return conversations.flatMap(({ messages }: { readonly messages: { text: string }[] }) =>
      messages.map(({ text }) => text),
    )
  }

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('serve')
    await t.test(how, async (t) => {
      const { run } = ann
      for (const text of ['one', 'two', 'three']) {
        matches(t, await ben.run('send', 'ann', text), { exitCode: 0 })
      }
      const online = JSON.parse((await run('login', '--json')).stdout)
      matches(t, online, { ok: true, name: 'ann', homes: { length: 3 }, newMessages: { ben: 3 } })
      const first = await run('inbox', 'ben', '--limit', '1', '--json')
      matches(t, JSON.parse(first.stdout).conversations, [{ key: '@ben', left: 2 }])
      t.strictSame(textsIn(first), ['one'])
      matches(t, await run('inbox'), { exitCode: 0, stdout: /ben: two\n.*ben: three\n$/ })
      matches(t, await run('inbox'), { exitCode: 0, stdout: /No new messages/ })
      matches(t, await run('login'), { exitCode: 0, stdout: /new +nothing/ })
      const all = await run('inbox', '--all', '--limit', '2', '--json')
      t.strictSame(textsIn(all), ['two', 'three'])
      matches(t, await run('inbox', 'carol'), {
        exitCode: 3,
        stderr: /no conversation with 'carol'/,
      })
      matches(t, await run('inbox', '--group', 'Tea'), { exitCode: 2, stderr: /No group 'Tea'/ })
    })
    if (stop !== undefined) matches(t, await stop(), { exitCode: 0 })
  }
})

t.test('a message is kept if the lookup of its recipient times out', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  for (const [one, name] of [
    [ann, 'ann'],
    [ben, 'ben'],
  ] as const) {
    matches(t, await one.run('register', name), { exitCode: 0 })
  }
  ann.losing(isLookup)
  matches(t, await ann.run('send', 'ben', 'hello', '--timeout', '3'), {
    exitCode: 7,
    stdout: /waiting/,
  })
  ann.losing(() => false)
  matches(t, await ann.run('login'), { exitCode: 0 })
  matches(t, await ben.run('inbox'), { exitCode: 0, stdout: /ann: hello/ })
})
