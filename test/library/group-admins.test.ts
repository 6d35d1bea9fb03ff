/** The library's calls for groups with admins. test/messaging/conversations tests how members enforce roles. */
import t from 'tap'
import { isAllowedTo, needsSuccessorAdminOnLeave } from '../../client/library/chats/roles.js'
import type { Rookery } from '../../client/library/rookery.js'
import { startNodeForUsers } from '../client/two-people.js'
import { until } from '../support/until.js'

const allRights = ['invite', 'rename', 'timer']

async function groupOf(user: Rookery, key: string) {
  return (await user.groups.list()).find((group) => group.key === key)
}

t.test('manages group roles through the library', async (t) => {
  const { open } = await startNodeForUsers(t)
  const [ann, ben] = [await open('ann'), await open('ben')]
  const join = async (key: string) => {
    await until(async () => (await groupOf(ben, key)) !== undefined)
    await ben.groups.accept(key)
  }

  await t.test('a group has no admins until its creator turns them on', async (t) => {
    const { key, roles } = await ann.groups.create('Plain', ['ben'])
    t.equal(roles, undefined)
    await join(key)
    await t.rejects(ben.groups.changeRoles(key), { code: 'refused', message: /Only 'ann'/ })
    const changed = await ann.groups.changeRoles(key)
    t.strictSame(changed.roles, { admins: ['ann'], rights: allRights, olderClients: [] })
  })

  await t.test('each role change resolves when the group has accepted it', async (t) => {
    const { key, roles } = await ann.groups.create('Ruled', ['ben'], { hasAdmins: true })
    t.strictSame(roles, { admins: ['ann'], rights: allRights, olderClients: [] })
    await join(key)
    await t.rejects(ben.groups.remove(key, 'ann'), { code: 'refused' })
    await t.rejects(ann.groups.changeRoles(key, { demote: ['ann'] }), { code: 'refused' })
    await t.rejects(ann.groups.changeRoles(key, { promote: ['eve'] }), { code: 'unknown-name' })
    for (const [change, admins, rights] of [
      [{ restrict: ['invite', 'timer'] }, ['ann'], ['rename']],
      [{ allow: ['timer'] }, ['ann'], ['rename', 'timer']],
      [{ promote: ['@Ben'] }, ['ann', 'ben'], ['rename', 'timer']],
      [{ demote: ['Ann'] }, ['ben'], ['rename', 'timer']],
    ] as const) {
      const changed = await ann.groups.changeRoles(key, change)
      t.strictSame(changed.roles, { admins, rights, olderClients: [] })
    }
  })

  await t.test('rejects malformed arguments without changing the group', async (t) => {
    const { key } = await ann.groups.create('Typos', ['ben'])
    const invalid = { code: 'invalid-input' }
    for (const change of [{ promote: 'ben' }, { allow: ['remove'] }, { admins: ['ben'] }, 'ben']) {
      await t.rejects(ann.groups.changeRoles(key, change as never), invalid)
    }
    t.equal((await groupOf(ann, key))?.changesWaiting, 0)
    await t.rejects(ann.groups.create('No', ['ben'], { hasAdmins: 'yes' } as never), invalid)
    await t.rejects(ann.groups.create('No', ['ben'], { admins: true } as never), invalid)
  })
})

t.test('the helpers for user interfaces report which actions a role allows', async (t) => {
  const roles = { admins: ['ann'], rights: ['rename'], olderClients: [] } as const
  const actions = ['invite', 'rename', 'timer', 'manage'] as const
  const allowed = (group: Parameters<typeof isAllowedTo>[0], name: string) =>
    actions.filter((action) => isAllowedTo(group, name, action))
  t.strictSame(allowed({ roles }, 'ann'), actions)
  t.strictSame(allowed({ roles }, 'ben'), ['rename'])
  t.strictSame(allowed({}, 'ben'), actions)

  t.equal(needsSuccessorAdminOnLeave({ roles, members: ['ben'] }, 'ann'), true)
  t.equal(needsSuccessorAdminOnLeave({ roles, members: ['ann'] }, 'ben'), false)
  t.equal(
    needsSuccessorAdminOnLeave({ roles, members: [] }, 'ann'),
    false,
    'nobody is left to take over',
  )
  const two = { ...roles, admins: ['ann', 'ben'] }
  t.equal(needsSuccessorAdminOnLeave({ roles: two, members: ['ben'] }, 'ann'), false)
})
