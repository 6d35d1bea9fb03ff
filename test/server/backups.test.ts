/** Tests a server's nightly backups: when they are made, which are kept, how a failure shows, and that they restore. */
import { copyFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { readBackupRecord } from '../../node/damage/records.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import {
  createNightlyBackup,
  describeBackupProblem,
  listBackups,
} from '../../tools/server/backups.js'
import type { CleanUp } from '../node/support/directory.js'
import { zeroPage } from '../support/damage.js'
import { matches } from '../support/matches.js'
import { emptyServer } from './support.js'

const march = (time: string) => Date.parse(`2027-03-${time}Z`)

async function serverWithBackups(t: CleanUp, kept: number) {
  const server = emptyServer(t)
  await server.run(['setup'])
  const { folders } = server
  const logged: string[] = []
  let nowMs = 0
  const backUpIfDue = createNightlyBackup({
    folders,
    kept,
    clock: () => nowMs,
    log: (line) => logged.push(line),
    signal: new AbortController().signal,
    costLog2: 4,
  })
  return {
    ...server,
    logged,
    /** Lets the job run at a time in March. */
    async runAt(time: string) {
      nowMs = march(time)
      await backUpIfDue()
    },
    times: () => listBackups(folders.backups).map(({ madeAtMs }) => madeAtMs),
    problemAt: (time: string) => describeBackupProblem(folders, march(time)),
  }
}

t.test('a backup is made at the first start and then at 03:00 UTC', async (t) => {
  const server = await serverWithBackups(t, 2)
  const foreign = ['notes.txt', 'rookery-00000000-2020-01-01T030000Z.backup']
  for (const name of foreign) writeFileSync(join(server.folders.backups, name), '')
  const ofOtherNode = Date.parse('2020-01-01T03:00:00Z')
  t.match(server.problemAt('01T12:00:00'), /no backup of this node/)
  matches(t, await server.run(['check-backups']), { code: 1, lines: [/no backup/] })

  for (const time of ['01T12:00:00', '01T23:00:00', '02T02:59:59']) await server.runAt(time)
  t.strictSame(server.times(), [march('01T12:00:00'), ofOtherNode])
  for (const time of ['02T03:00:00', '02T03:00:02']) await server.runAt(time)
  t.strictSame(server.times(), [march('02T03:00:00'), march('01T12:00:00'), ofOtherNode])
  t.equal(server.problemAt('03T05:00:00'), undefined)
  t.match(server.problemAt('03T05:00:01'), /newest backup is from 2027-03-02T03:00/)

  await server.runAt('05T10:00:00')
  t.strictSame(server.times(), [march('05T10:00:00'), march('02T03:00:00'), ofOtherNode])
  t.equal(readdirSync(server.folders.backups).length, 2 + foreign.length, 'other files stay')
  t.strictSame(readdirSync(server.folders.scratch), [], 'no unencrypted copy stays')
})

t.test('a backup from a wrong clock neither stops nor displaces new ones', async (t) => {
  const server = await serverWithBackups(t, 1)
  await server.runAt('30T12:00:00')
  await server.runAt('01T12:00:00')
  t.strictSame(server.times(), [march('01T12:00:00')])
})

t.test('a failure deletes nothing, and shows until a later attempt succeeds', async (t) => {
  const server = await serverWithBackups(t, 1)
  await server.runAt('01T03:00:00')
  const store = join(server.folders.data, 'names.sqlite')
  copyFileSync(store, `${store}.away`)
  zeroPage(store, 'certificates')
  await server.runAt('02T03:00:00')
  t.match(server.problemAt('02T03:00:01'), /backup of 2027-03-02T03:00:00.000Z failed.*names/)
  matches(t, server.logged, [/^Wrote/, /failed, and is retried hourly/])
  t.match(readBackupRecord(dataPaths(server.folders.data))?.failure, /names\.sqlite is damaged/)

  renameSync(`${store}.away`, store)
  await server.runAt('02T03:59:59')
  t.strictSame(server.times(), [march('01T03:00:00')])
  await server.runAt('02T04:00:00')
  t.strictSame(server.times(), [march('02T04:00:00')])
  t.equal(server.problemAt('02T04:00:01'), undefined)
})

t.test('a backup restores on an empty server, and only with the passphrase', async (t) => {
  const old = await serverWithBackups(t, 1)
  await old.runAt('01T03:00:00')
  const [name = ''] = readdirSync(old.folders.backups)
  const restore = ['restore', join(old.folders.backups, name), '--only-member']
  const server = emptyServer(t)
  const wrong = { ROOKERY_PASSPHRASE: 'another passphrase 91b3e6' }
  matches(t, await server.run(restore, wrong), { code: 1, lines: [/wrong passphrase/] })
  const restored = await server.run(restore)
  t.equal(restored.code, 0)
  t.match(restored.lines.at(-1), /Start it: docker compose up -d$/)
  t.strictSame(await server.run(['setup']), await old.run(['setup']))
  t.equal(server.files()['node.key'], old.files()['node.key'])
})
