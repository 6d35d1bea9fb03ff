/** While one process keeps a data directory open, every other command runs through that process. */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { openHome } from '../../client/store/home.js'
import { matches } from '../support/matches.js'
import { homesOnNetwork, keepOnline, registered, textsOf } from './homes-on-network.js'
import { inTerminal, noTerminal } from './in-terminal.js'
import { brokenOutputs, runWithBrokenOutput, start } from './rookery.js'

/** A name so long that the socket cannot be reached by the full path of the data directory. */
const longName = `alice-${'x'.repeat(100)}`

t.test('commands use a data directory that another process has open', async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const alice = await homes.join(longName)
  t.equal((await alice('register', 'alice')).exitCode, 0)
  const bob = await registered(t, homes, 'bob')
  const stopBob = await keepOnline(t, homes, 'bob')
  const home = join(folder, longName)
  const socket = join(home, 'socket')
  const stay = async (...words: string[]) => {
    const staying = start([...words, '--home', home], env)
    await staying.says('Online.')
    return staying
  }

  await t.test('commands behave as if they had opened the data directory themselves', async (t) => {
    const { exitCode, stdout, stderr } = await alice('whoami', '--json')
    const staying = await stay('login', '--stay')
    t.equal(statSync(socket).mode & 0o777, 0o600)
    matches(t, await alice('whoami', '--json'), { exitCode, stdout, stderr })
    const typed = ['tea', '-', 'or', '--json', '--', 'it', 'is', 'late']
    matches(t, await alice('send', '@Bob', '--json', ...typed), { exitCode: 0, stdout: /"stored"/ })
    const piped = start(['send', 'bob', '-', '--home', home], env, 'from a pipe\n')
    matches(t, await piped.ended, { exitCode: 0, stdout: 'stored\n' })
    matches(t, await alice('lookup', 'nobody', '--json'), { exitCode: 3, stdout: /"absent"/ })
    matches(t, await alice('send', 'nobody', 'x', '--json'), {
      exitCode: 3,
      stdout: /^{"ok":false,"error":{"code":"unknown-name"/,
      stderr: /'nobody' is not registered\.\n$/,
    })
    t.strictSame(textsOf(await bob('inbox', '--json')), [typed.join(' '), 'from a pipe'])
    const delivered = alice('send', 'bob', 'read?', '--wait', 'delivered')
    while (!textsOf(await bob('inbox', '--json')).includes('read?')) {
      // The message has not arrived yet.
    }
    matches(t, await delivered, { exitCode: 0, stdout: /^(fetched|delivered)\n$/ })

    matches(t, await alice('export', join(folder, 'backup'), '--json'), { exitCode: 0 })
    const copy = homes.of('copy')
    matches(t, await copy('import', join(folder, 'backup'), '--json'), { exitCode: 0 })
    const wrong = start(['export', join(folder, 'other'), '--home', home], {
      ...env,
      ROOKERY_PASSPHRASE_FILE: join(folder, 'backup'),
    })
    matches(t, await wrong.ended, { exitCode: 2, stderr: /Wrong passphrase/ })

    const invite = await alice('init', '--invite', homes.invite, '--json')
    matches(t, invite, {
      exitCode: 1,
      stderr: /rookery init needs the home to itself, and rookery login/,
    })
    matches(t, invite.json(), { error: { code: 'locked' } })
    staying.process.kill('SIGINT')
    matches(t, await staying.ended, { exitCode: 0 })
    t.notOk(existsSync(socket))
  })

  await t.test('messages that could not be printed stay unread', async (t) => {
    const serving = start(['serve', '--home', home], env)
    await serving.prints('Ready.')
    matches(t, await bob('send', 'alice', 'unread'), { exitCode: 0 })
    for (const place of brokenOutputs) {
      const isQuiet = place === 'a closed pipe'
      const stderr = isQuiet ? /^(?![\s\S]*(written|Stopped))/ : /could not be written/
      const words = ['inbox', ...(isQuiet ? ['--watch'] : []), '--home', home]
      matches(t, await runWithBrokenOutput(place, words, env), { exitCode: 1, stderr }, place)
    }
    t.ok(textsOf(await alice('inbox', '--json')).includes('unread'))
    t.strictSame(textsOf(await alice('inbox', '--json')), [])
    matches(t, await bob('send', 'alice', 'unread, too'), { exitCode: 0 })
    serving.process.kill('SIGINT')
    matches(t, await serving.ended, { exitCode: 0 })
    const staying = ['login', '--stay', '--home', home]
    matches(t, await runWithBrokenOutput('a closed pipe', staying, env), { exitCode: 1 })
    t.ok(textsOf(await alice('inbox', '--json')).includes('unread, too'))
  })

  // The next three tests share this process, and the last of them stops it.
  const holder = await stay('login', '--stay', '--json')

  await t.test('group commands work', async (t) => {
    const walks = { ok: true, name: 'alice', title: 'Walks', members: ['bob'], standing: 'open' }
    matches(t, (await alice('group', 'create', 'Walks', '@Bob', '--json')).json(), walks)
    matches(t, await alice('group', 'rename', 'walks', 'Tea'), { exitCode: 0, stdout: /Tea/ })
    matches(t, await alice('group', 'rename', 'Walks', 'x', '--json'), {
      exitCode: 2,
      stdout: /"code":"usage"/,
      stderr: /No group 'Walks'/,
    })
    matches(t, await alice('group', 'invite', 'Tea', 'nobody', '--json'), {
      exitCode: 1,
      stdout: /"code":"refused"/,
    })
    matches(t, await alice('group', 'list', '--as', 'carol'), {
      exitCode: 2,
      stderr: /do not have the name/,
    })
    matches(t, await alice('group', 'leave', 'Tea'), { exitCode: 0, stdout: /you left/ })
  })

  await t.test(
    'the chat and the passphrase prompt work at a terminal',
    { skip: noTerminal },
    async (t) => {
      const chat = await inTerminal(['chat', 'bob', '--home', home], env, [
        { when: 'Write here', type: 'typed here\r' },
        { when: 'typed here  stored', type: '/quit\r' },
      ])
      matches(t, chat, { exitCode: 0, shown: /\?1049h[\s\S]*\?1049l/ })
      t.ok(textsOf(await bob('inbox', '--json')).includes('typed here'))

      const words = ['export', join(folder, 'by-hand'), '--home', home]
      const type = 'correct horse battery staple\r'
      const exported = await inTerminal(words, {}, [{ when: 'Passphrase: ', type }])
      matches(t, exported, { exitCode: 0, shown: /owner keys +1/ })
      t.notMatch(exported.shown, /staple/)

      const interrupted = await inTerminal(['chat', 'bob', '--home', home], env, [
        { when: 'Write here', type: '\u0003' },
      ])
      matches(t, interrupted, { exitCode: 0 })
    },
  )

  await t.test(
    'commands run concurrently, and Ctrl-C ends only the one that receives it',
    async (t) => {
      const watching = await stay('inbox', '--watch', '--json')
      const [sent, looked] = await Promise.all([
        alice('send', 'bob', 'one'),
        alice('lookup', 'bob'),
      ])
      matches(t, [sent, looked], [{ exitCode: 0 }, { exitCode: 0 }])
      matches(t, await bob('send', 'alice', 'two', '--wait', 'delivered'), { exitCode: 0 })
      watching.process.kill('SIGINT')
      const message = /"event":"message".*"text":"two"/
      matches(t, await watching.ended, { exitCode: 0, stdout: message })
      matches(t, await alice('whoami'), { exitCode: 0 })
      holder.process.kill('SIGINT')
      matches(t, await holder.ended, { exitCode: 0, stdout: message })
      matches(t, await alice('group', 'list'), { exitCode: 0, stdout: /you left/ }, 'it was saved')
    },
  )

  await t.test('commands work with a nymCHAT server', async (t) => {
    // Registering at a nymCHAT server needs exclusive access to the data directory.
    matches(t, await stopBob(), { exitCode: 0 })
    const server = homes.invite.slice(homes.invite.indexOf('@') + 1)
    const there = ['--nymchat', server]
    matches(t, await alice(...there, 'register', 'alice_there'), { exitCode: 0 })
    matches(t, await bob(...there, 'register', 'bob_there'), { exitCode: 0 })
    const staying = await stay(...there, 'login', '--stay')
    matches(t, await alice(...there, 'send', 'bob_there', 'hello'), { exitCode: 0 })
    matches(t, await alice('whoami'), { exitCode: 0, stdout: /alice/ })
    const needed = /needs the home to itself, and rookery --nymchat login --stay/
    matches(t, await alice('lookup', 'bob'), { exitCode: 1, stderr: needed })
    staying.process.kill('SIGINT')
    matches(t, await staying.ended, { exitCode: 0 })
    matches(t, await bob(...there, 'inbox'), { exitCode: 0, stdout: 'alice_there: hello\n' })
  })

  await t.test(
    'a command fails if the process that has the data directory open ends meanwhile',
    async (t) => {
      const ended = { exitCode: 1, stderr: /process that ran this command has ended/ }
      const stopped = await stay('login', '--stay')
      const first = await stay('inbox', '--watch', '--json')
      stopped.process.kill('SIGTERM')
      matches(t, await stopped.ended, { exitCode: 0 })
      matches(t, await first.ended, ended)
      matches(t, (await first.ended).json(), { ok: false, error: { code: 'ended' } })

      const killed = await stay('login', '--stay')
      const second = await stay('inbox', '--watch')
      killed.process.kill('SIGKILL')
      matches(t, await second.ended, ended)
      t.ok(existsSync(socket), 'it has left its socket')
      matches(t, await alice('whoami'), { exitCode: 0, stderr: '' })
      const next = await stay('login', '--stay')
      matches(t, await alice('whoami'), { exitCode: 0 })
      next.process.kill('SIGINT')
      matches(t, await next.ended, { exitCode: 0 })
    },
  )

  await t.test('a command waits for another short command to finish', async (t) => {
    const opened = openHome({ folder: home, create: false, passphrase: async () => '' })
    const waiting = start(['whoami', '--home', home], env)
    await waiting.says('Another command uses this home. Waiting for it to finish.')
    opened.close()
    matches(t, await waiting.ended, { exitCode: 0, stdout: /alice/ })
  })
})
