/**
 * Tests clients and nodes of 2cf1d87, the oldest version that the current build still works with, and the fallbacks for
 * features that it lacks. both-versions.ts has the full scenario, with later releases.
 */
import { join } from 'node:path'
import t from 'tap'
import * as pageHome from '../../client/library/page/home.js'
import { secretScryptCost } from '../../client/web/page/account/home-secret.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { readDecidedRegistrations } from '../../tools/chaos/decided.js'
import { readDatabases } from '../support/page-storage.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { until } from '../support/until.js'
import { sendFromHome } from './downgrade.js'
import { currentVersion, earlierVersion, importFrom } from './earlier-version.js'
import { useFakeBrowser } from './fake-browser.js'
import { requireInvitations } from './invitation-only.js'
import { startFederation } from './mixed-federation.js'
import { shareHomes } from './shared-home.js'
import { textsIn, untilReceived } from './texts.js'

const oldest = await earlierVersion('2cf1d87')

t.test('a federation with three nodes of 2cf1d87 and a current one', async (t) => {
  const home = { home: join(t.testdir(), 'home'), name: 'ann', passphrase: 'correct horse' }
  const federation = await startFederation(t, oldest)
  const ann = await federation.open(oldest, home)
  await ann.register('ann')
  // Home nodes are chosen at random, and ann can receive a file only if one of hers is current.
  const [homeNode] = await ann.homeNodes.list()
  const node = await federation.nodeWithKey(homeNode.node)
  await node.stop()
  await node.start(currentVersion)
  await federation.untilSynchronised()
  const cleo = await federation.open(currentVersion, { memory: true, receiptDelayMs: 1 })
  await cleo.register('cleo')

  await t.test(
    'the old client gets fallback messages for a picture and an edit, but no reaction',
    async (t) => {
      await ann.send('cleo', 'hello cleo')
      await untilReceived(cleo, '@ann', 'hello cleo')
      const [question] = await cleo.history('@ann')
      const answer = await cleo.send('ann', 'hello ann')
      await cleo.sendFile('ann', smallJpeg(), { name: 'sea.jpg' })
      await cleo.react(question?.key ?? '', '👍')
      await until(async () => (await cleo.unsent()) === 0)
      await cleo.edit(answer.key, 'hello ann!')
      await untilReceived(ann, '@cleo', 'Edited: hello ann!')
      t.strictSame(await textsIn(ann, '@cleo'), [
        'hello cleo',
        'hello ann',
        'Photo: update to see it',
        'Edited: hello ann!',
      ])
    },
  )

  await t.test('each version creates a group with the other', async (t) => {
    for (const [creator, member] of [
      [ann, cleo],
      [cleo, ann],
    ] as const) {
      const { key } = await creator.groups.create('Both', [member.name ?? ''])
      await creator.groups.send(key, 'question')
      await untilReceived(member, key, 'question')
      await member.groups.send(key, 'answer')
      await untilReceived(creator, key, 'answer')
      t.strictSame(await textsIn(creator, key), ['question', 'answer'])
    }
  })

  // Members that do not know vouchers would never finish deciding a registration that has one.
  await t.test('invitations cannot be required while old members remain', async (t) => {
    const proposal = { change: 'policy', policy: { names: 'invited' } }
    await t.rejects(
      askOperatorJson(dataPaths(node.directory).operatorSocket, 'propose', proposal),
      {
        message: /does not support invitations|version is not known/,
      },
    )
  })

  await t.test(
    'the old client refuses an upgraded data directory and leaves it intact',
    async (t) => {
      const before = await textsIn(ann, '@cleo')
      await ann.close()
      const send = (text: string) =>
        sendFromHome(t, () => federation.open(currentVersion, home), 'cleo', text)
      t.strictSame(await send('upgraded'), [...before, 'upgraded'])
      await t.rejects(federation.open(oldest, home), {
        name: 'HomeError',
        message: /(later|newer) version/,
      })
      t.strictSame(await send('again'), [...before, 'upgraded', 'again'])
    },
  )

  await t.test(
    'the old node refuses an upgraded data directory and leaves it intact',
    async (t) => {
      await federation.untilSynchronised()
      await node.stop()
      await t.rejects(node.start(oldest), { message: /newer version/ })
      const names = readDecidedRegistrations(node.directory).map(({ name }) => name)
      t.strictSame(names.sort(), ['ann', 'cleo'])
      await node.start(currentVersion)
      await federation.untilSynchronised()
    },
  )
})

t.test('2cf1d87 refuses upgraded browser storage and leaves it intact', async (t) => {
  useFakeBrowser(t)
  const old = await importFrom<typeof pageHome>(oldest, 'client/library/page/home.js')
  const options = { name: 'chat', passphrase: 'correct horse', scryptCost: secretScryptCost }
  const created = await old.openPageHome(options)
  await created.saveSettings({ invite: 'saved by 2cf1d87' })
  await created.close()
  await (await pageHome.openPageHome(options)).close()
  const upgraded = await readDatabases()

  await t.rejects(old.openPageHome(options), { message: /version/ })
  t.strictSame(await readDatabases(), upgraded)
  const reopened = await pageHome.openPageHome(options)
  t.equal(reopened.setting('invite'), 'saved by 2cf1d87')
  await reopened.close()
})

t.test('a client of 2cf1d87 is told that invitations need an update', async (t) => {
  const { invited } = await requireInvitations(t, oldest)
  await t.rejects(invited.register('eve'), {
    code: 'refused',
    message: /You need an invitation .* use Rookery 0\.2 or later/,
  })
})

// Unlike later versions, 2cf1d87 sends each whole command to the process that has the data directory open, and lets
// that process use its terminal.
t.test('2cf1d87 and the current build share a data directory', (t) => shareHomes(t, oldest))
