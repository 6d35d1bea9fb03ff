/** Tests backups of running nodes, and restoring from them. */
import { spawn, spawnSync } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import { createBackupFile, type MakeBackupOptions } from '../../node/backup/make-backup.js'
import { type RestoreOptions, restoreBackup } from '../../node/backup/restore-backup.js'
import { type DataPaths, dataPaths } from '../../node/keys/data-directory.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { RunningNode } from '../../node/start-node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { repositoryFile } from '../support/vectors.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, startTestNode, testClock } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { runInProcess } from './support/program.js'

const back = (paths: DataPaths, file: string, more: Partial<MakeBackupOptions> = {}) =>
  createBackupFile({
    paths,
    file,
    passphrase: undefined,
    replace: false,
    nowMs: 1_795_228_800_000,
    onProgress: () => undefined,
    signal: new AbortController().signal,
    costLog2: 4,
    ...more,
  })

const restore = (file: string, directory: string, more: Partial<RestoreOptions> = {}) =>
  restoreBackup({
    file,
    directory,
    passphrase: undefined,
    onlyMember: false,
    onProgress: () => undefined,
    signal: new AbortController().signal,
    ...more,
  })

async function claim(node: RunningNode, name: string): Promise<void> {
  const claimed = await new Caller(node, Date.now).claim(name, newOwner(), {
    epoch: node.status().epoch,
  })
  const { outcome } = expectKind(claimed, 'register')
  if (outcome !== 'certified') throw new Error(`${name} is ${outcome}`)
}

t.test(
  'a member restored from a live backup catches up, and votes only under a new key',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const nodes = await Promise.all(several.directories.map((one) => several.start(one)))
    await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
    const [first, second, third, fourth] = nodes
    if (!first || !second || !third || !fourth) throw new RangeError('four nodes')
    const { paths } = first
    const file = join(several.root, 'first.backup')
    let isMade = false
    const making = back(paths, file).finally(() => {
      isMade = true
    })
    let claimed = 0
    while (!isMade || claimed < 20) {
      await claim(first, `during-${claimed}`)
      claimed += 1
    }
    const made = await making
    matches(t, made, { epoch: 0, isOnlyMember: false })
    t.notOk(made.files.some(({ name }) => name.startsWith('voting-')))
    t.equal(statSync(file).mode & 0o777, 0o600)
    await claim(first, 'after')
    await first.close()
    rmSync(paths.directory, { recursive: true })

    matches(t, await restore(file, paths.directory), { names: made.names, nodeKey: made.nodeKey })
    const restored = await several.start(paths.directory)
    await until(() => restored.status().names === claimed + 1, 'it has what it missed')
    t.match(restored.status().voting, /voting key of epoch 0 is missing/)
    matches(t, restored.status().warnings, [/cannot vote: .* rookery-node propose renew/])
    await claim(restored, 'others-decide')

    const announced = () =>
      second.status().peers.every((peer) => peer.member === null || peer.announcesKey)
    await until(announced, 'its next voting key is known')
    const proposed = await askOperatorJson(second.paths.operatorSocket, 'propose', {
      change: 'renew',
    })
    const approving = await askOperatorJson(third.paths.operatorSocket, 'approve', {
      proposal: proposed?.proposal,
    })
    await askOperatorJson(fourth.paths.operatorSocket, 'approve', { proposal: approving?.proposal })
    await until(() => restored.status().epoch === 1, 'it is in the next epoch')
    await until(() => restored.status().voting === true, 'and votes')
    await claim(restored, 'together')
    for (const node of [restored, second, third, fourth]) {
      matches(t, node.status(), { exposed: [], contradicted: 0 }, 'nobody has contradicted anybody')
    }
  },
)

t.test(
  'a restored sole member resumes with its names, messages and addresses if the operator confirms',
  async (t) => {
    const directory = temporaryDirectory(t)
    const clock = testClock()
    const node = await startTestNode(t, { clock })
    const { paths } = node
    const [owner, device] = [newOwner(), newOwner()]
    const caller = new Caller(node, clock)
    await caller.claim('ada', owner, { devices: [device.publicKey] })
    const onPhone = new Caller(node, clock)
    await onPhone.session('login', 'ada', device)
    const packages = [1, 2].map((one) => new Uint8Array(20).fill(one))
    const lastResort = new Uint8Array(20).fill(9)
    await onPhone.ask({
      kind: 'publish-key-packages',
      packages,
      lastResort,
      lifetimeSeconds: 86_400,
      replace: false,
    })
    const messageId = new Uint8Array(randomBytes(16))
    const envelope = new Uint8Array(randomBytes(1_400))
    const receiptHash = new Uint8Array(createHash('sha256').update('receipt').digest())
    await caller.ask({ kind: 'send', recipient: 'ada', messageId, envelope, receiptHash })
    const identity = Uint8Array.of(1, 2, 3)
    await fileIdentityStore(join(paths.directory, 'mixnet-identity')).save(identity)

    const file = join(directory, 'alone.backup')
    matches(t, await back(paths, file), { isOnlyMember: true, names: 1 })
    const place = join(directory, 'new')
    await t.rejects(restore(file, place), {
      message: /only member of its federation .* names could get two owners.* --only-member/,
    })
    t.notOk(existsSync(place))
    await node.close()
    await restore(file, place, { onlyMember: true })
    t.strictSame(await fileIdentityStore(join(place, 'mixnet-identity')).load(), identity)
    t.equal(readFileSync(join(place, 'mixnet-address'), 'utf8').trim(), node.address)
    for (const name of readdirSync(place)) t.equal(statSync(join(place, name)).mode & 0o77, 0, name)
    t.ok(
      existsSync(join(place, 'invitations.sqlite')),
      'it says which numbers are not good any more',
    )

    const again = await startTestNode(t, { clock, dataDirectory: place })
    t.strictSame([again.nodeKey, again.federationId], [node.nodeKey, node.federationId])
    const later = new Caller(again, clock)
    await later.session('login', 'ada', device)
    const fetched = await later.ask({ kind: 'fetch', after: 0, bytesMax: 1_000_000 })
    matches(t, fetched, { messages: [{ messageId, envelope }] })
    const taken = await new Caller(again, clock).ask({ kind: 'take-key-package', name: 'ada' })
    const given = { package: lastResort, isLastResort: true }
    matches(t, taken, { packages: [given] }, 'none that may have been given out since')
    matches(t, await new Caller(again, clock).claim('bob', newOwner()), { outcome: 'certified' })
  },
)

t.test('refuses an invalid backup or a wrong passphrase without changing anything', async (t) => {
  const directory = temporaryDirectory(t)
  const passphrase = Buffer.from('correct')
  const data = join(directory, 'data')
  foundSingleMemberFederation({
    dataDirectory: data,
    admissionBits: 0,
    quarantineMs: 0,
    passphrase,
  })
  const paths = dataPaths(data)
  const file = join(directory, 'good')
  await t.rejects(back(paths, file), { message: /is encrypted\. Give its passphrase/ })
  await t.rejects(back(paths, file, { passphrase: Buffer.from('wrong') }), {
    message: /wrong passphrase/,
  })
  await back(paths, file, { passphrase })
  await t.rejects(back(paths, file, { passphrase }), { message: /already exists.*--force/ })
  await t.rejects(back(paths, directory, { passphrase, replace: true }), {
    message: /is not a regular file/,
  })
  await t.rejects(back(paths, join(directory, 'none', 'x'), { passphrase }), {
    message: /cannot be written: ENOENT.*Nothing was changed/,
  })
  await back(paths, file, { passphrase, replace: true })

  const good = readFileSync(file)
  const changed = (at: number) => {
    const bytes = Buffer.from(good)
    bytes[at] = (bytes[at] ?? 0) ^ 1
    return bytes
  }
  const table: readonly [string, Buffer, RegExp, Partial<RestoreOptions>?][] = [
    ['no passphrase', good, /is encrypted\. Give its passphrase/, { passphrase: undefined }],
    ['a wrong one', good, /wrong passphrase/, { passphrase: Buffer.from('wrong') }],
    ['nothing', Buffer.alloc(0), /is not a backup of a node/],
    ['another file', Buffer.from('PK'.repeat(100)), /is not a backup of a node/],
    [
      'a later format',
      Buffer.from('rookery node backup 2\n…'),
      /made with a newer version of Rookery/,
    ],
    ['cut off in its head', good.subarray(0, 30), /incomplete|wrong passphrase/],
    ['cut off', good.subarray(0, good.length - 1), /damaged or incomplete/],
    ['without its last piece', good.subarray(0, 59), /incomplete|wrong passphrase|damaged/],
    ['a changed salt', changed(30), /wrong passphrase, or the file is damaged/],
    ['a changed end', changed(good.length - 1), /damaged or incomplete/],
    ['more behind it', Buffer.concat([good, good]), /damaged or incomplete/],
  ]
  const place = join(directory, 'new')
  const bad = join(directory, 'bad')
  for (const [what, bytes, message, more] of table) {
    writeFileSync(bad, bytes)
    const restoring = restore(bad, place, { passphrase, onlyMember: true, ...more })
    await t.rejects(restoring, { message }, what)
    t.notOk(existsSync(place), what)
  }
  await t.rejects(restore(join(directory, 'none'), place), { message: /cannot be read: ENOENT/ })
  await t.rejects(restore(file, data, { passphrase, onlyMember: true }), {
    message: /already a node in .*\. Nothing was changed/,
  })
  mkdirSync(place)
  truncateSync(file, good.length - 1)
  await t.rejects(restore(file, place, { passphrase, onlyMember: true }))
  t.strictSame(readdirSync(place), [], 'a folder that was there is as empty as before')
  t.strictSame(
    readdirSync(directory).sort(),
    ['bad', 'data', 'good', 'new'],
    'nothing is left over',
  )
})

t.test('backs up and restores from the command line, and handles a full disk', async (t) => {
  const directory = temporaryDirectory(t)
  const [data, other, file, passphrase] = ['data', 'other', 'file', 'passphrase'].map((name) =>
    join(directory, name),
  ) as [string, string, string, string]
  writeFileSync(passphrase, 'correct\n')
  const secret = ['--passphrase-file', passphrase]
  const runs = (...args: string[]) => runInProcess([...args, ...secret])
  matches(t, await runs('init', '--data', data), { code: 0 })

  const program = fileURLToPath(repositoryFile('dist/node/main.js'))
  const command = ['backup', file, '--data', data, ...secret]
  const full = spawn('bash', [
    '-c',
    'ulimit -f 64; exec "$0" "$@"',
    process.execPath,
    program,
    ...command,
  ])
  let told = ''
  full.stderr.on('data', (chunk: Buffer) => {
    told += chunk
  })
  t.strictSame(await once(full, 'close'), [1, null])
  t.match(told, /^rookery-node: .*file cannot be written: .* Nothing was changed\.\n$/)
  t.strictSame(readdirSync(directory).sort(), ['data', 'passphrase'])

  const made = await runInProcess([...command, '--json'])
  matches(t, JSON.parse(made.stdout), {
    file,
    names: 0,
    isUnderPassphrase: true,
    isOnlyMember: true,
  })
  matches(t, await runInProcess(command), { code: 2, stderr: /already exists.*--force/ })
  matches(t, await runs('backup', file, '--data', data, '--force'), {
    code: 0,
    stderr: /in .*file\n$/,
  })
  matches(t, await runs('restore', file, '--data', other), { code: 1, stderr: /--only-member/ })
  const restored = await runs('restore', file, '--data', other, '--only-member')
  matches(t, restored, {
    code: 0,
    stdout: '',
    stderr: /^0 names up to epoch 0, as of .*Never run it at the same time/,
  })
  matches(t, await runInProcess(['status', '--data', other]), { code: 3, stdout: /running: false/ })

  const run = `'${process.execPath}' '${program}'`
  const piped = join(directory, 'piped')
  const pipe =
    `${run} backup - --data '${data}' --passphrase-file '${passphrase}' | ` +
    `${run} restore - --data '${piped}' --passphrase-file '${passphrase}' --only-member`
  matches(t, spawnSync('sh', ['-c', pipe], { cwd: directory, encoding: 'utf8' }), {
    status: 0,
    stdout: '',
    stderr: /mailboxes and keys, in stdout\n[\s\S]*0 names up to epoch 0, as of /,
  })
  t.notOk(existsSync(join(directory, '-')), 'there is no file of this name')
  matches(t, await runInProcess(['verify', '--data', piped]), { code: 0 })
})

t.test('works with a passphrase file that an older version decoded differently', async (t) => {
  const directory = temporaryDirectory(t)
  const contents = ['\ufeffhorse\r\n', Buffer.from('schl\u00fcssel\n', 'latin1')]
  for (const [i, content] of contents.entries()) {
    const [data, other, file, secret] = ['data', 'other', 'file', 'secret'].map((name) =>
      join(directory, `${name}-${i}`),
    ) as [string, string, string, string]
    writeFileSync(secret, content)
    const [line = ''] = readFileSync(secret, 'utf8').split(/\r?\n/)
    const passphrase = Buffer.from(line)
    foundSingleMemberFederation({
      dataDirectory: data,
      admissionBits: 0,
      quarantineMs: 0,
      passphrase,
    })
    const runs = (...args: string[]) => runInProcess([...args, '--passphrase-file', secret])
    matches(t, await runs('backup', file, '--data', data), { code: 0 })
    matches(t, await runs('restore', file, '--data', other, '--only-member'), { code: 0 })
  }
})
