/** Damages, empties and removes every file of a home, and follows the remedy in the message. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { readAndDeleteInviterName } from '../../client/cli/inviter.js'
import { streamEncryptedBackup } from '../../client/library/homes/backup.js'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import { openHome } from '../../client/store/home.js'
import { temporaryDirectory } from '../node/support/directory.js'
import { createCheapHome } from '../support/cheap-home.js'
import { garbleColumn, mishaps, zeroPage } from '../support/damage.js'
import { containing, matches } from '../support/matches.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const place = await fourMembers(t)
const { run, stay } = commandsOf(t, place, 'ann')
const root = temporaryDirectory(t)
const [original, backup] = [join(root, 'original'), join(root, 'backup')]
const passphrase = async () => 'ann'
await createCheapHome(original, 'ann', { invite: place.at(0).invite })
await run('--home', original, 'register', 'ann')
await run('--home', original, 'export', backup)
await fileIdentityStore(join(original, 'mixnet-identity')).save(Uint8Array.of(1))

let copies = 0
function copyWith(file: string, harm: (path: string) => void) {
  const home = join(root, `copy${copies++}`)
  const path = join(home, file)
  mkdirSync(home, { mode: 0o700 })
  cpSync(original, home, { recursive: true })
  harm(path)
  return { home, path }
}

t.test('a closed home has no other files', async (t) => {
  t.strictSame(readdirSync(original), ['mixnet-identity', 'rookery.db'])
})

for (const [state, harm] of Object.entries(mishaps)) {
  t.test(`rookery.db is not replaced without notice: ${state}`, async (t) => {
    const { home: folder, path } = copyWith('rookery.db', harm)
    for (const create of [false, true])
      t.throws(() => openHome({ folder, create, passphrase }), {
        message: containing(`${path} is ${state}`),
      })
  })

  t.test(`mixnet-identity: ${state}`, async (t) => {
    const { path } = copyWith('mixnet-identity', harm)
    if (state !== 'missing') {
      await t.rejects(fileIdentityStore(path).load(), { message: /mixnet-identity: .* remove it/ })
      rmSync(path)
    }
    t.equal(await fileIdentityStore(path).load(), undefined, 'the transport creates a new one')
  })

  t.test(`rookery.db-journal and inviter need no remedy: ${state}`, async (t) => {
    const { home } = copyWith('rookery.db-journal', harm)
    harm(join(home, 'inviter'))
    matches(t, await run('--home', home, 'whoami'), { exitCode: 0, stdout: /ann/ })
    t.equal(readAndDeleteInviterName(home), undefined)
  })

  t.test(`socket: ${state}`, async (t) => {
    const { home, path } = copyWith('socket', harm)
    const output = () =>
      stay('--home', home, 'login', '--stay').then(async (stop) => (await stop()).stderr, String)
    if (state !== 'missing') {
      matches(t, await output(), containing(`${path} exists, but is not a socket. Remove it`))
      rmSync(path)
    }
    t.notMatch(await output(), /socket|did not stay/)
  })
}

t.test('a backup that a restore would refuse is not made', async (t) => {
  const home = openHome({
    folder: copyWith('rookery.db', () => {}).home,
    create: false,
    passphrase,
  })
  t.teardown(() => home.close())
  const keys = { ...home.keys, privateKey: async () => 'no bytes' as never }
  await t.rejects(Array.fromAsync(streamEncryptedBackup({ ...home, keys }, 'x')), {
    code: 'backup',
    message: /The new backup/,
  })
})

t.test('a damaged rookery.db leaves the last backup alone, which restores the name', async (t) => {
  const good = readFileSync(backup)
  const harms = [
    ...Object.values(mishaps),
    zeroPage,
    (path: string) => garbleColumn(path, 'keys', 'sealed'),
  ]
  for (const harm of harms) {
    const { home, path } = copyWith('rookery.db', harm)
    const { exitCode, stderr } = await run('--home', home, 'export', backup, '--force')
    t.not(exitCode, 0)
    matches(t, stderr, containing(path))
    t.match(stderr, /rookery --home NEW import FILE/)
    t.ok(readFileSync(backup).equals(good))
  }
  const garbled = copyWith('rookery.db', (path) => garbleColumn(path, 'manifests', 'content'))
  matches(t, await run('--home', garbled.home, 'export', backup, '--force'), {
    exitCode: 1,
    stderr: /from a backup.*rookery\.db/,
  })
  const home = join(root, 'new')
  matches(t, await run('--home', home, 'import', backup, '--replace-device'), { exitCode: 0 })
  matches(t, await run('--home', home, 'login'), { exitCode: 0 })
})
