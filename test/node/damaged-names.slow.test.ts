/** Tests that damage is noticed, stays out of backups, and never makes a node give a name away twice. */
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import t from 'tap'
import { encryptBackup } from '../../node/backup/backup-file.js'
import { encodeBackupMetadata } from '../../node/backup/content.js'
import { assertReadsBack } from '../../node/backup/make-backup.js'
import { tryReadChain } from '../../node/damage/old-store.js'
import type { DataPaths } from '../../node/keys/data-directory.js'
import { joinAsFounder } from '../../node/membership/found-from-cards.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import type { RunningNode } from '../../node/start-node.js'
import { garbleColumn, mishaps, runSql, zeroPage } from '../support/damage.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { backUp, prepareSoleMember, runIn } from './support/damaged-node.js'
import { freePolicy } from './support/nodes-in-process.js'
import { changeMembers, register, startFourMembers } from './support/operators.js'
import { recoverDirectories } from './support/recovery.js'

const { original, backup, start, copy, newPaths } = await prepareSoleMember(t)
const garbleCertificate = ({ store }: DataPaths) =>
  garbleColumn(store, 'certificates', 'bytes', `name = 'name3'`)
const repairNames = (paths: DataPaths, ...args: string[]) =>
  runIn(paths, 'repair', 'names.sqlite', '--backup', backup, ...args)

async function whileRunning<Result>(
  paths: DataPaths,
  use: (node: RunningNode) => Result | Promise<Result>,
): Promise<Result> {
  const node = await start(paths, { settings: { pendingMs: 200, stopMs: 50 } })
  try {
    return await use(node)
  } finally {
    await node.close()
  }
}

const statusOf = (paths: DataPaths) => whileRunning(paths, (node) => node.status())

/** Registers a name that the backup lacks. */
async function registerLate(paths: DataPaths): Promise<string> {
  const node = await start(paths)
  return register(node, 'late').finally(() => node.close())
}

async function givesLateAway(paths: DataPaths): Promise<boolean> {
  return whileRunning(
    paths,
    async (node) =>
      (await register(node, 'late').catch(String)) === 'certified' || node.status().voting === true,
  )
}

t.test('a backup of damaged files never replaces a good one', async (t) => {
  const good = readFileSync(backup)
  const cases: readonly (readonly [RegExp, (paths: DataPaths) => void])[] = [
    [/names\.sqlite is damaged/, ({ store }) => zeroPage(store, 'certificates', 1)],
    [/names\.sqlite is damaged/, garbleCertificate],
    [
      /names\.sqlite is damaged/,
      ({ store }) => runSql(store, `UPDATE certificates SET name = 'x' WHERE name = 'name3'`),
    ],
    [/messages\.sqlite is damaged/, ({ mailboxes }) => zeroPage(mailboxes)],
    [/messages\.sqlite is missing/, ({ mailboxes }) => rmSync(mailboxes)],
    [/voting-0\.key is empty/, (paths) => writeFileSync(paths.votingKey(0), '')],
    [
      /mixnet-identity is damaged/,
      ({ directory }) => writeFileSync(join(directory, 'mixnet-identity'), 'x'),
    ],
  ]
  for (const [stderr, harm] of cases) {
    const paths = copy()
    harm(paths)
    matches(t, await runIn(paths, 'backup', backup, '--force'), { code: 1, stderr })
    t.ok(readFileSync(backup).equals(good))
  }
  const file = `${backup}.cut`
  writeFileSync(file, good.subarray(0, -1))
  await t.rejects(
    assertReadsBack(file, { file, passphrase: undefined, signal: new AbortController().signal }),
    { message: /damaged or incomplete/ },
  )
})

t.test(
  'a restore refuses the damaged backup of an earlier version, or saves the rest',
  async (t) => {
    const paths = copy()
    const file = `${paths.directory}.backup`
    const metadata = await backUp(paths, file)
    zeroPage(paths.mailboxes)
    zeroPage(paths.store, 'certificates_by_slot')
    const content = metadata.files.map(({ name }) => readFileSync(join(paths.directory, name)))
    await writeFile(
      file,
      encryptBackup(Readable.from([encodeBackupMetadata(metadata), ...content]), undefined, 4),
    )
    const to = newPaths()
    for (const flags of [['--without-vote'], ['--only-member', '--skip-damaged']]) {
      matches(t, await runIn(to, 'restore', file, ...flags), {
        code: 1,
        stderr: /names\.sqlite is damaged in the backup/,
      })
      t.notOk(existsSync(to.directory))
    }
    matches(t, await runIn(paths, 'repair', 'messages.sqlite', '--backup', file), {
      code: 1,
      stderr: /in the backup too/,
    })
    matches(t, await runIn(to, 'restore', file, '--skip-damaged', '--without-vote'), {
      code: 0,
      stderr: /repair names\.sqlite --without-vote/,
    })
    matches(t, await runIn(to, 'repair', 'names.sqlite', '--without-vote'), { code: 0 })
    matches(t, await statusOf(to), { names: 20, files: { damaged: [] } })
  },
)

t.test('a running node finds damage, shows it, and stops voting until the repair', async (t) => {
  const paths = copy()
  const node = await start(paths, {
    settings: { fileCheckMs: 50 },
    http: { host: '127.0.0.1', port: 0, lookups: false },
  })
  const get = async (path: string) => (await fetch(`${node.http}${path}`)).text()
  await until(() => node.status().files.checkedAt !== null)
  await runIn(paths, 'backup', join(paths.directory, 'no-folder', 'backup'))
  matches(t, await runIn(paths, 'health'), { code: 0, stderr: /warning: The backup of .* failed/ })
  garbleCertificate(paths)
  await until(() => node.status().files.damaged.length > 0)
  t.match(node.status().voting, /does not vote while names\.sqlite is damaged/)
  matches(t, await runIn(paths, 'health'), { code: 1, stdout: /names\.sqlite is damaged/ })
  t.match(await get('api/status'), /rookery-node repair names\.sqlite.*The backup of .* failed/)
  t.match(await get('metrics'), /^rookery_files_damaged 1$.*^rookery_backup_failed 1$/ms)
  matches(t, await repairNames(paths), { code: 1, stderr: /locked/ })
  await node.close()
  t.notOk(await givesLateAway(paths), 'a restart does not forget the damage')
  matches(t, await runIn(paths, 'verify'), { code: 1, stderr: /rookery-node repair names\.sqlite/ })
  matches(t, await repairNames(paths), { code: 0 })
  await backUp(paths, `${paths.directory}.backup`)
  matches(t, await statusOf(paths), { warnings: [], voting: true, backup: { failure: null } })
})

t.test('a request that meets damage stops the node with the file and its remedy', async (t) => {
  const paths = copy()
  zeroPage(paths.store, 'certificates', 0)
  const node = await start(paths)
  await register(node, 'name0').catch(String)
  t.match(String(await node.faulted), /names\.sqlite is damaged.*rookery-node repair/)
  await node.close()
})

t.test('a repair joins the backup and the newer names, also in a later epoch', async (t) => {
  const paths = copy()
  const node = await start(paths)
  await changeMembers([node], { change: 'renew' }, [node])
  await node.close()
  await registerLate(paths)
  const rolledBack = copy(paths)
  zeroPage(paths.store, 'certificates', 0)
  matches(t, await repairNames(paths), { code: 0, stderr: /keeps its vote/ })
  matches(t, await statusOf(paths), { names: 21, epoch: 1, voting: true })
  t.equal(await registerLate(paths), 'taken')

  copyFileSync(original.store, rolledBack.store)
  matches(t, await runIn(rolledBack, 'repair', 'voting-0.key', '--backup', backup), {
    code: 1,
    stderr: /not the key of the current epoch/,
  })
})

const losses: Readonly<Record<string, (path: string) => void>> = {
  ...mishaps,
  'without its last page': (path) => zeroPage(path, 'certificates'),
  'an older copy': (path) => copyFileSync(original.store, path),
}
for (const [state, harm] of Object.entries(losses)) {
  t.test(`no remedy gives a lost name away if the database is ${state}`, async (t) => {
    const paths = copy()
    await registerLate(paths)
    harm(paths.store)
    t.not(await givesLateAway(paths).catch(String), true)
    matches(t, await repairNames(paths), {
      code: 1,
      stderr: /1 registration is neither.*--without-vote/,
    })
    matches(t, await repairNames(paths, '--without-vote'), { code: 0 })
    matches(t, await runIn(paths, 'repair', 'voting-0.key', '--backup', backup), {
      code: 1,
      stderr: /given up its vote/,
    })
    t.notOk(await givesLateAway(paths))
  })
}

t.test('the only member notices that a crash has cost it the log', async (t) => {
  const node = await start(copy())
  await register(node, 'late')
  const crashed = copy(node.paths)
  await node.close()
  matches(t, await statusOf(copy(crashed)), { names: 21, voting: true })
  for (const harm of Object.values(mishaps)) {
    const paths = copy(crashed)
    harm(`${paths.store}-wal`)
    t.match((await statusOf(paths)).warnings[0], /names\.sqlite-wal was lost.*rookery-node repair/)
    t.notOk(await givesLateAway(paths))
  }
})

t.test('no command creates a new database beside used keys', async (t) => {
  const paths = copy()
  const [genesis] = tryReadChain(paths.store) ?? []
  rmSync(paths.store)
  const message = /names\.sqlite is missing/
  t.throws(() => genesis && joinAsFounder(paths.directory, genesis), { message })
  t.throws(
    () =>
      foundFederationIfMissing({
        directories: [paths.directory],
        addresses: [[]],
        policy: freePolicy,
      }),
    { message },
  )
  for (const args of [['init'], ['status'], ['restore', backup, '--only-member']])
    matches(t, await runIn(paths, ...args), { stderr: message })
  t.notOk(existsSync(paths.store))
})

t.test('a member restored without its vote gets it back by a recovery only', async (t) => {
  const paths = newPaths()
  matches(t, await runIn(paths, 'restore', backup, '--without-vote'), {
    code: 0,
    stderr: /rookery-node recover/,
  })
  t.notOk(await givesLateAway(paths))
  const [again, file] = [newPaths(), `${paths.directory}.backup`]
  await backUp(paths, file)
  await runIn(again, 'restore', file, '--only-member')
  t.notOk(await givesLateAway(again))
  await recoverDirectories([paths.directory])
  matches(t, await statusOf(paths), { names: 20, voting: true, warnings: [] })
})

t.test('the only member recovers from a damaged voting key without a backup', async (t) => {
  const paths = copy()
  writeFileSync(paths.votingKey(0), 'x')
  matches(t, await runIn(paths, 'repair', 'voting-0.key'), {
    code: 0,
    stderr: /rookery-node recover/,
  })
  await recoverDirectories([paths.directory])
  matches(t, await statusOf(paths), { names: 20, voting: true, warnings: [] })
})

t.test('a damaged encrypted key is told from a wrong passphrase', async (t) => {
  const paths = newPaths()
  const [file, secret] = [`${paths.directory}.backup`, `${paths.directory}.secret`]
  const passphrase = Buffer.from('horse')
  writeFileSync(secret, passphrase, { mode: 0o600 })
  foundSingleMemberFederation({
    dataDirectory: paths.directory,
    admissionBits: 0,
    quarantineMs: 0,
    passphrase,
  })
  await backUp(paths, file, passphrase)
  await t.rejects(backUp(paths, file, Buffer.from('wrong')), { message: /wrong passphrase/ })
  const intact = readFileSync(paths.nodeKey, 'utf8')
  writeFileSync(paths.nodeKey, intact.replace('"sealed": "', '"sealed": "AAAA'))
  await t.rejects(backUp(paths, file, passphrase), { message: /repair node\.key/ })
  matches(t, await runIn(paths, 'repair', 'node.key', '--backup', backup), {
    code: 1,
    stderr: /another node/,
  })
  await runIn(paths, 'repair', 'node.key', '--backup', file, '--passphrase-file', secret)
  t.equal(readFileSync(paths.nodeKey, 'utf8'), intact)
})

t.test('a member among several is sent to its peers', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const { paths } = d
  await register(d, 'ada')
  await d.close()
  writeFileSync(paths.votingKey(0), 'x')
  await t.rejects(cluster.start(paths.directory), {
    message: /repair voting-0\.key.*propose renew/,
  })
  matches(t, await runIn(paths, 'repair', 'voting-0.key'), { code: 0 })
  matches(t, await runIn(paths, 'repair', 'names.sqlite'), {
    code: 1,
    stderr: /rookery-node refill/,
  })
  const genesis = join(cluster.root, 'genesis.json')
  await runIn(a.paths, 'manifest', '--out', genesis)
  for (const harm of [
    (path: string) => zeroPage(path, 'certificates'),
    ...Object.values(mishaps),
  ]) {
    harm(paths.store)
    t.match((await runIn(paths, 'verify')).stderr, /names\.sqlite is .*rookery-node refill/)
    matches(t, await runIn(paths, 'refill', '--genesis', genesis), { code: 0 })
  }
  const node = await cluster.start(paths.directory)
  await changeMembers([a, b, c], { change: 'renew' }, [a, b, c, node])
  t.equal(await register(node, 'ada'), 'taken')
})
