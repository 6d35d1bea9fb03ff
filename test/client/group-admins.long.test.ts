/** Tests `rookery group admins`, and the other commands in a group with admins. */
import t from 'tap'
import { matches } from '../support/matches.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

t.test('commands show and change roles', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  const ben = commandsOf(t, place, 'ben')
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })
  const admins = (...argv: string[]) => ann.run('group', 'admins', ...argv)

  await t.test('the creator turns admins on', async (t) => {
    const created = await ann.run('group', 'create', 'Plain', 'ben', '--json')
    matches(t, JSON.parse(created.stdout), { ok: true, roles: undefined })
    matches(t, await admins('Plain'), { exitCode: 0, stdout: /has no admins.* --enable/ })
    matches(t, await admins('Plain', '--enable'), {
      exitCode: 0,
      stdout: /admins +you\nmember rights +invite, rename, timer\n.*Admins are turned on\./s,
    })
  })

  await t.test('an admin changes roles through another process', async (t) => {
    const stop = await ann.stay('login', '--stay')
    const created = await ann.run('group', 'create', '--admins', 'Ruled', 'ben', '--json')
    matches(t, JSON.parse(created.stdout), { roles: { admins: ['ann'] } })
    const changed = await admins('--restrict', 'rename', '--restrict', 'timer', 'Ruled', '--json')
    const roles = { admins: ['ann'], rights: ['invite'], olderClients: [] }
    t.strictSame(JSON.parse(changed.stdout).roles, roles)
    matches(t, await admins('Ruled', '--allow', 'remove'), { exitCode: 2 })
    matches(t, await admins('Ruled', '--add'), { exitCode: 2 })
    matches(t, await admins('Ruled', '--add', ''), { exitCode: 2 })
    matches(t, await admins('Ruled', '--remove', 'ann'), { exitCode: 1, stderr: /at least one/ })
    matches(t, await stop(), { exitCode: 0 })
  })

  await t.test('a member who is not an admin is refused', async (t) => {
    matches(t, await ben.run('inbox'), { exitCode: 0 })
    matches(t, await ben.run('group', 'accept', 'Ruled'), { exitCode: 0 })
    matches(t, await ben.run('group', 'show', 'Ruled'), { stdout: /admins +ann\n/ })
    const refused = { exitCode: 1, stderr: /Only admins of this group can/ }
    matches(t, await ben.run('group', 'remove', 'Ruled', 'ann'), refused)
    matches(t, await ben.run('group', 'admins', 'Ruled', '--add', 'ben'), refused)
  })

  await t.test('only the last admin is told who takes over', async (t) => {
    matches(t, await admins('Ruled', '--add', '@Ben', '--allow', 'timer'), {
      exitCode: 0,
      stdout: /admins +you, ben\nmember rights +invite, timer\n.*Roles saved\./s,
    })
    const succession = /longest-standing member will take over/
    const left = await ann.run('group', 'leave', 'Ruled')
    t.equal(left.exitCode, 0)
    t.notMatch(left.stderr, succession)
    matches(t, await ann.run('group', 'leave', 'Plain'), { exitCode: 0, stderr: succession })
  })

  await t.test('a change that is not confirmed is not reported as done', async (t) => {
    matches(t, await ann.run('group', 'create', 'Slow', 'ben', '--admins'), { exitCode: 0 })
    ann.losing(({ kind }) => kind === 'send')
    const waiting = await admins('Slow', '--add', 'ben', '--timeout', '3')
    matches(t, waiting, { exitCode: 5, stderr: /not confirmed yet/, stdout: /admins +you\n/ })
    t.notMatch(waiting.stdout, /Roles saved/)
  })
})
