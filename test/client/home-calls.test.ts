/** Commands ask their home as programs do: in their own process, or through the one that has it open. */
import t from 'tap'
import { inviterIn } from '../../client/cli/inviter.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { commandsOf, type Done } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

// Silence has to be waited for.
t.setTimeout(300_000)

const isLogin = ({ kind }: { readonly kind: string }) => kind === 'login'
const isLookup = ({ kind }: { readonly kind: string }) => kind === 'lookup'

t.test('a newcomer hears once who sent her link', async (t) => {
  const place = await fourMembers(t)
  const [ann, eve] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'eve')]
  t.notMatch((await ann.run('register', 'ann.b')).stderr, /Say hello/)
  const link = (await ann.run('invite', '--friend')).stdout.trim()
  t.match(await eve.run('init', link), { exitCode: 0 })
  t.match(await eve.run('register', 'eve'), { stderr: /Say hello: rookery send ann\.b Hello/ })
  t.notMatch((await eve.run('register', 'eve')).stderr, /Say hello/)
  t.equal(inviterIn('Come! https://chat.example/#/ann?rookery:00@x'), 'ann')
  t.equal(inviterIn('Ask me about rookery:00@x'), undefined)
})

t.test('groups and contacts', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  for (const one of [ann, ben]) t.match(await one.run('login'), { exitCode: 2 })
  t.match(await ann.run('register', 'ann'), { exitCode: 0 })
  t.match(await ben.run('register', 'ben'), { exitCode: 0 })

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('login', '--stay')
    await t.test(how, async (t) => {
      const { run } = ann
      const [title, tea] = [`Walks ${how}`, `Tea ${how}`]
      const made = await run('group', 'create', title, '@Ben', '--json')
      const group = { ok: true, name: 'ann', title, members: ['ben'], standing: 'open' }
      t.match(JSON.parse(made.stdout), group)
      t.match(await run('group', 'show', title.toUpperCase()), { exitCode: 0, stdout: /you, ben/ })
      t.match(await run('group', 'rename', title, tea), { exitCode: 0 })
      t.match(await run('group', 'show', title), { exitCode: 2, stderr: /No group 'Walks/ })
      t.match(await run('group', 'invite', tea, 'nobody', '--json'), {
        exitCode: 1,
        stdout: /"code":"refused".*'nobody' is not registered/,
      })
      t.match(await run('group', 'list', '--as', 'carol'), {
        exitCode: 2,
        stderr: /do not have the name/,
      })

      t.match(await run('invite', '--friend'), { exitCode: 0, stdout: /^\w+@rookery:\S+\n$/ })
      t.match(await run('invite', '--friend', '--page', 'https://chat.example/#/'), {
        exitCode: 0,
        stdout: /^https:\/\/chat\.example\/#\/\w+\?rookery:\S+\n$/,
      })
      t.match(await run('invite', '--friend', '--page', 'chat'), {
        exitCode: 2,
        stderr: /--page must be/,
      })

      t.match(await run('send', 'ben', 'hello'), { exitCode: 0, stdout: 'stored\n' })
      t.match(await run('contacts', '--json'), {
        exitCode: 0,
        stdout: /"name":"ben","state":"known"/,
      })
      t.match(await run('contacts', 'show', 'ben'), { exitCode: 0, stdout: /safety number/ })
      t.match(await run('contacts', 'block', 'ben'), { stdout: "'ben' is blocked.\n" })
      t.match(await run('contacts', 'block', 'ben'), { stdout: "'ben' was blocked already.\n" })
      t.match(await run('contacts', 'unblock', 'ben', '--json'), { stdout: /"changed":true/ })
      t.match(await run('contacts', 'show', 'carol'), { exitCode: 3 })

      // Somebody who has been removed is done when he leaves.
      t.match(await ben.run('inbox'), { exitCode: 0 })
      t.match(await run('group', 'remove', tea, 'ben'), { exitCode: 0 })
      t.match(await ben.run('inbox'), { exitCode: 0 })
      t.match(await ben.run('group', 'leave', tea), {
        exitCode: 0,
        stdout: /you were removed/,
      })
      t.match(await run('group', 'leave', tea), { exitCode: 0, stdout: /you left/ })
      t.match(await run('group', 'rename', tea, title), { exitCode: 1 })
    })
    if (stop !== undefined) t.match(await stop(), { exitCode: 0 })
  }
})

t.test('devices', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  t.match(await ann.run('register', 'ann'), { exitCode: 0 })

  for (const how of ['alone', 'through another process'] as const) {
    const stop = how === 'alone' ? undefined : await ann.stay('login', '--stay')
    await t.test(how, async (t) => {
      const { run } = ann
      const phone = commandsOf(t, place, 'phone')
      const requested = await phone.run('devices', 'request', '@Ann', '--json')
      t.match(requested, { exitCode: 0, asked: { length: 0 } })
      const { code, key } = JSON.parse(requested.stdout)
      t.match(await phone.run('devices', 'request', 'ann'), { stdout: new RegExp(code) })

      const slip = code.replace(/.$/, code.endsWith('0') ? '1' : '0')
      t.match(await run('devices', 'add', slip, '--json'), {
        exitCode: 2,
        stdout: /"code":"usage"/,
        stderr: /has a typo/,
      })
      const elsewhere = { exitCode: 4, stderr: /does not have the owner key of 'ann'/ }
      t.match(await phone.run('devices', 'add', code), elsewhere)
      t.match(await phone.run('devices', 'remove', code), elsewhere)
      const added = await run('devices', 'add', code, '--json')
      t.match(JSON.parse(added.stdout), { name: 'ann', changed: true, devices: { 1: key } })
      t.match(await run('devices', 'add', code), {
        exitCode: 0,
        stdout: /already added/,
      })

      const listed = await phone.run('devices', 'list', 'ann', '--json')
      t.match(JSON.parse(listed.stdout).devices, [{ isHere: false }, { key, isHere: true }])
      // On a busy machine a second node is asked as well.
      const asked = new Set(listed.asked.map(({ kind }) => kind))
      t.same([...asked], ['hello', 'lookup'], 'it only looks the name up')
      t.match(await run('devices', 'list', 'nobody'), { exitCode: 3 })

      t.match(await run('devices', 'remove', '1234'), { exitCode: 2, stderr: /at least 8 digits/ })
      t.match(await run('devices', 'remove', '1'), { exitCode: 2, stderr: /that you are using/ })
      t.match(await run('devices', 'remove', '2'), { exitCode: 0, stdout: /Device removed/ })
      t.match(await run('devices', 'remove', code), { exitCode: 2, stderr: /no such device/ })
      t.match(await phone.run('devices', 'lost'), { exitCode: 4, stderr: /backup/ })
      const lost = await run('devices', 'lost', '--json')
      t.match(JSON.parse(lost.stdout), { name: 'ann', changed: true, devices: { length: 1 } })
      t.match(lost.stderr, /'ann' can receive messages now/)
    })
    if (stop !== undefined) t.match(await stop(), { exitCode: 0 })
  }
})

t.test('home nodes, and words for paper', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const { run } = ann
  t.match(await run('register', 'ann'), { exitCode: 0 })
  const nodesIn = ({ stdout }: Done): string[] =>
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
      t.match(await run('home', 'add'), { exitCode: 2, stderr: /at most 3.*home move NODE/ })
      t.match(await run('home', 'move', first, second), { exitCode: 2, stderr: /already/ })
      t.match(await run('home', 'remove', 'abc'), { exitCode: 2, stderr: /To see yours/ })
      t.match(await run('home', 'remove', `${first.slice(0, 16)}…`), {
        exitCode: 0,
        stdout: /Changed\./,
        stderr: /'ann' can receive messages now/,
      })
      const same = await run('home', 'add', third)
      t.match(same, { exitCode: 0, stdout: /Nothing to change/ })
      t.notOk(same.asked.some(isLogin), 'nobody learns that this device is online')
      t.same(nodesIn(await run('home', 'add', first, '--json')), [second, third, first])
      await printWords()
    })
    if (how !== 'alone') {
      // New homes know the first one only.
      const first = bytesToHex(place.at(0).nodeKey)
      const dead = nodesIn(await run('home', '--json')).find((node) => node !== first) ?? ''
      await [0, 1, 2, 3]
        .map(place.at)
        .find(({ nodeKey }) => bytesToHex(nodeKey) === dead)
        ?.close()
      const kept = { exitCode: 5, stderr: /would be lost\. Try again later, or .*--yes/ }
      t.match(await run('home', 'remove', dead, '--timeout', '10'), kept)
      t.match(await run('home', 'remove', dead, '--yes', '--timeout', '10'), { exitCode: 0 })
    }
    if (stop !== undefined) t.match(await stop(), { exitCode: 0 })
  }

  const words = await printWords()
  const phone = commandsOf(t, place, 'phone')
  t.match(await phone.pipe(words, 'recover'), {
    exitCode: 2,
    stderr: /Missing name\. Use: rookery recover/,
  })
  t.match(await phone.pipe(words.slice(1), 'recover', 'ann', '--json'), {
    exitCode: 2,
    stdout: /"code":"usage"/,
  })
  t.match(await phone.pipe(`name: ann\n${words}`, 'recover'), {
    exitCode: 0,
    stdout: /Recovered 'ann'/,
    stderr: /'ann' can receive messages now/,
  })
  t.match(await run('words', '--print'), { exitCode: 0 }, 'it has not heard of the new key')
  t.match(await run('devices', 'lost'), { exitCode: 4, stderr: /took over the name/ })
})

t.test('names and nodes', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const { run } = ann
  t.match(await run('register', 'ann'), { exitCode: 0, stdout: /Registered\./ })

  for (const [i, how] of ['alone', 'through another process'].entries()) {
    const stop = i === 0 ? undefined : await ann.stay('login', 'ann', '--stay')
    await t.test(how, async (t) => {
      const other = `other-${i}`
      const registered = await run('register', other, '--json')
      t.match(JSON.parse(registered.stdout), { ok: true, name: other, changed: true, ms: Number })
      t.match(registered.stderr, new RegExp(`'${other}' can receive messages now`))
      t.match(await run('register', 'ann'), { exitCode: 0, stdout: /already have this name/ })
      t.match(await run('rotate', other), { exitCode: 0, stdout: /owner key was replaced/ })
      t.match(await run('retire', other), { exitCode: 0, stdout: /is retired/ })
      t.match(await run('lookup', other), { exitCode: 3, stdout: /is retired\. Nobody has it now/ })
      t.match(await run('lookup', 'ann', '--assurance', 'quorum'), {
        exitCode: 0,
        stdout: /certified by +\d of 4 members[\s\S]*newest +\d of 4 members agree/,
      })
      t.match(await run('lookup', 'no--name'), { exitCode: 2 })
      t.match(await run('nodes', '--ask', '--json'), { exitCode: 0, stdout: /"answers":true/ })
      t.match(await run('invite'), { exitCode: 0, stdout: /^rookery:/ })
      t.match(await run('whoami'), { exitCode: 0, stdout: new RegExp(`${other}: retired`) })
    })
    if (stop !== undefined) t.match(await stop(), { exitCode: 0 })
  }
})

t.test('what is new, and what was said', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  t.match(await ann.run('register', 'ann'), { exitCode: 0 })
  t.match(await ben.run('register', 'ben'), { exitCode: 0 })
  const textsIn = ({ stdout }: Done): string[] => {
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
        t.match(await ben.run('send', 'ann', text), { exitCode: 0 })
      }
      const online = JSON.parse((await run('login', '--json')).stdout)
      t.match(online, { ok: true, name: 'ann', homes: { length: 3 }, newMessages: { ben: 3 } })
      const first = await run('inbox', 'ben', '--limit', '1', '--json')
      t.match(JSON.parse(first.stdout).conversations, [{ key: '@ben', left: 2 }])
      t.same(textsIn(first), ['one'])
      t.match(await run('inbox'), { exitCode: 0, stdout: /ben: two\n.*ben: three\n$/ })
      t.match(await run('inbox'), { exitCode: 0, stdout: /No new messages/ })
      t.match(await run('login'), { exitCode: 0, stdout: /new +nothing/ })
      const all = await run('inbox', '--all', '--limit', '2', '--json')
      t.same(textsIn(all), ['two', 'three'])
      t.match(await run('inbox', 'carol'), { exitCode: 3, stderr: /no conversation with 'carol'/ })
      t.match(await run('inbox', '--group', 'Tea'), { exitCode: 2, stderr: /No group 'Tea'/ })
    })
    if (stop !== undefined) t.match(await stop(), { exitCode: 0 })
  }
})

t.test('a text is kept when nobody says in time who holds the name', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  for (const [one, name] of [
    [ann, 'ann'],
    [ben, 'ben'],
  ] as const) {
    t.match(await one.run('register', name), { exitCode: 0 })
  }
  ann.losing(isLookup)
  t.match(await ann.run('send', 'ben', 'hello', '--timeout', '3'), {
    exitCode: 7,
    stdout: /waiting/,
  })
  ann.losing(() => false)
  t.match(await ann.run('login'), { exitCode: 0 })
  t.match(await ben.run('inbox'), { exitCode: 0, stdout: /ann: hello/ })
})
