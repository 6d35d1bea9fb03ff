/**
 * Tests data directories on volumes, behind links, on full disks and in other users' folders. Each error names the
 * location.
 */
import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { describeFetchError } from '../../client/mixnet/fetch-errors.js'
import { describeDiskError, withDiskErrors } from '../../client/platform/files/disk-errors.js'
import {
  isServiceDiscoveryVariable,
  readPrefixedVariables,
} from '../../client/platform/files/environment.js'
import { FileError } from '../../client/platform/files/errors.js'
import { expandTilde, osHomeDirectory } from '../../client/platform/files/folders.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { createHomeAtomically, hasHome, openHome } from '../../client/store/home.js'
import { scryptCost } from '../support/cheap-home.js'
import { containing, matches } from '../support/matches.js'
import { homeVariables, lacks, systemHas } from '../support/systems.js'
import { program, rookery } from './rookery.js'

function make(folder: string) {
  return createHomeAtomically(folder, async (inside) => {
    const home = openHome({ folder: inside, create: true, passphrase: async () => 'x', scryptCost })
    home.saveSettings({ mixnet: '{}' })
    home.close()
  })
}

t.test(
  'a data directory is created atomically in a new folder, an empty one or behind a link',
  async (t) => {
    const folder = t.testdir({ empty: {}, disk: {}, volume: { 'lost+found': {} } })
    symlinkSync(join(folder, 'disk'), join(folder, 'link'), 'junction')
    for (const name of ['new', 'empty', 'link', 'volume']) {
      const place = join(folder, name)
      await make(place)
      t.ok(hasHome(place), name)
      t.strictSame(readdirSync(place).sort(), [
        ...(name === 'volume' ? ['lost+found'] : []),
        'rookery.db',
      ])
    }
    for (const place of [join(folder, 'never'), join(folder, 'link')]) {
      const before = hasHome(place) && readFileSync(join(place, 'rookery.db'))
      const failing = createHomeAtomically(place, async (inside) => {
        mkdirSync(inside)
        writeFileSync(join(inside, 'rookery.db'), 'half')
        throw new Error('interrupted')
      })
      await t.rejects(failing, { message: 'interrupted' })
      t.strictSame(hasHome(place) && readFileSync(join(place, 'rookery.db')), before)
    }
    t.notOk(readdirSync(folder).includes('never'))
  },
)

t.test('a data directory that another process creates meanwhile is not replaced', async (t) => {
  const folder = join(t.testdir(), 'home')
  const slow = createHomeAtomically(folder, async (inside) => {
    mkdirSync(inside)
    writeFileSync(join(inside, 'rookery.db'), 'later')
    await make(folder)
  })
  await t.rejects(slow, { name: 'HomeError', code: 'exists', message: folder })
  const home = openHome({ folder, create: false, passphrase: async () => 'x' })
  t.equal(home.setting('mixnet'), '{}')
  home.close()
  t.strictSame(readdirSync(folder), ['rookery.db'])
})

const mounts = spawnSync('unshare', ['-m', 'mount', '-t', 'tmpfs', 'none', '/mnt']).status === 0

/** A script that runs in its own mount namespace, so its mount is invisible to other processes and ends with it. */
const onVolume = (place: string) => `
  const { execFileSync } = await import('node:child_process')
  const { writeFileSync } = await import('node:fs')
  const { createHomeAtomically, openHome } = await import('${new URL('../../client/store/home.js', import.meta.url)}')
  const { withDiskErrors } = await import('${new URL('../../client/platform/files/disk-errors.js', import.meta.url)}')
  const place = ${JSON.stringify(place)}
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=2m', 'none', place])
  const passphrase = async () => 'x'
  await createHomeAtomically(place, async (folder) => openHome({ folder, create: true, passphrase }).close())
  const home = openHome({ folder: place, create: false, passphrase })
  const tell = ({ code, message }) => console.log(code, message)
  await withDiskErrors(place, async () => {
    for (let i = 0; ; i++) writeFileSync(place + '/' + i, new Uint8Array(65_536))
  }).catch(tell)
  await withDiskErrors(place, async () => home.saveSettings({ much: 'x'.repeat(200_000) })).catch(tell)
  home.close()`

t.test(
  'works on a mounted volume, and reports when it is full',
  { skip: !mounts && 'no mounts here' },
  async (t) => {
    const place = join(realpathSync(t.testdir({ volume: {} })), 'volume')
    const node = [process.execPath, '--input-type=module', '-e', onVolume(place)]
    const { stdout, stderr } = spawnSync('unshare', ['-m', ...node], { encoding: 'utf8' })
    t.equal(stderr, '')
    matches(
      t,
      stdout,
      containing(`ENOSPC The disk that ${place} is on is full. Make room there, and try again.\n`),
    )
    matches(t, stdout, containing(`SQLITE_FULL The disk that ${place} is on is full.`))
  },
)

t.test('an export that runs out of disk space fails', { skip: lacks.shell }, async (t) => {
  const folder = t.testdir({ passphrase: 'x', out: 'y'.repeat(1_048_576 - 100) })
  const home = openHome({
    folder: join(folder, 'home'),
    create: true,
    passphrase: async () => 'x',
    scryptCost,
  })
  await home.keys.unlock()
  home.close()
  // Leave space for only 100 more bytes, so that the system reports a short write. NODE_OPTIONS is unset because the
  // code that the test runner loads through it would end the program at that limit.
  const command = 'unset NODE_OPTIONS; ulimit -f 1024; exec "$0" "$@" >> "$OUT"'
  const words = ['export', '-', '--home', join(folder, 'home')]
  const secret = ['--passphrase-file', join(folder, 'passphrase')]
  const ended = spawnSync('bash', ['-c', command, process.execPath, program, ...words, ...secret], {
    encoding: 'utf8',
    env: { ...process.env, OUT: join(folder, 'out') },
  })
  matches(t, ended, { status: 1, stderr: /The output could not be written: EFBIG/ })
})

t.test('explains a full disk, and a data directory that belongs to another user', async (t) => {
  const folder = t.testdir()
  const database = openSqlite(join(folder, 'x.db'))
  database.exec('CREATE TABLE x (y)')
  database.pragma('max_page_count = 3')
  const write = async () => database.prepare('INSERT INTO x VALUES (?)').run('y'.repeat(50_000))
  await t.rejects(withDiskErrors(folder, write), {
    code: 'SQLITE_FULL',
    message: `${folder} is on is full`,
  })
  // Nested calls, as in `export` with a data directory open: the error names the disk of the backup.
  await t.rejects(
    withDiskErrors('/home', () => withDiskErrors(folder, write)),
    { message: `${folder} is on is full` },
  )
  database.close()
  const nested = new Error('Names cannot be stored', {
    cause: Object.assign(new Error('disk I/O error'), { code: 'SQLITE_IOERR_WRITE' }),
  })
  t.match(describeDiskError(nested, folder), /fails\. Copy what you need/)
  t.equal(
    describeDiskError(Object.assign(new Error(), { code: 'EACCES', syscall: 'connect' }), ''),
    undefined,
  )
  const closed = Object.assign(new Error(), { code: 'EACCES', path: '/passphrase' })
  t.match(describeDiskError(closed, folder), /You may not write to \/passphrase/)
  const unreadable = new FileError('unreadable', 'You may not read it.', { cause: closed })
  t.equal(describeDiskError(new Error('No passphrase', { cause: unreadable }), folder), undefined)

  if (!systemHas(t, 'modes')) return
  const home = join(folder, 'home')
  await make(home)
  const other = asSomebodyElse(home)
  try {
    t.throws(() => hasHome(home), { code: 'permissions', message: /You may not use \/.*--home/ })
  } finally {
    other.end()
  }
  t.ok(hasHome(home))
})

/**
 * Makes the data directory inaccessible. Root can read everything, so it switches to another user for a moment. Other
 * users remove the folder's permissions.
 */
function asSomebodyElse(home: string): { end(): void } {
  const nobody = 65_534
  if (process.getuid?.() === 0 && process.seteuid !== undefined) {
    process.seteuid(nobody)
    return { end: () => process.seteuid?.(0) }
  }
  chmodSync(home, 0)
  return { end: () => chmodSync(home, 0o700) }
}

t.test(
  'a TLS certificate that is not valid at this time suggests checking the clock',
  async (t) => {
    const cause = Object.assign(new Error('certificate is not yet valid'), {
      code: 'CERT_NOT_YET_VALID',
    })
    t.match(
      describeFetchError(new TypeError('fetch failed', { cause })),
      /clock of this computer: it says 20/,
    )
    t.equal(
      describeFetchError(new TypeError('fetch failed', { cause: new Error('refused') })),
      'refused',
    )
  },
)

t.test(
  'handles environment variables that are empty, written on Windows, or set by other software',
  async (t) => {
    const given = {
      R_A: '',
      R_B: ' \r',
      R_C: 'x\r',
      R_D: '"/a b"',
      R_E: "'",
      OTHER: 'x',
      R_F: undefined,
    }
    t.strictSame(readPrefixedVariables(given, 'R_'), { R_C: 'x', R_D: '/a b', R_E: "'" })
    // Kubernetes sets these for services named `rookery-node` and `rookery-node-1`.
    const ofServices = [
      ...['SERVICE_HOST', 'SERVICE_PORT', 'SERVICE_PORT_PEERS', 'PORT', 'PORT_7470_TCP'],
      ...['PORT_7470_TCP_PROTO', 'PORT_7470_TCP_PORT', 'PORT_7470_TCP_ADDR', '1_SERVICE_HOST'],
    ]
    for (const name of ofServices) t.ok(isServiceDiscoveryVariable(`ROOKERY_NODE_${name}`), name)
    for (const name of ['DATTA', 'LISTENS', 'MIXNET_APIS', 'PORTS'])
      t.notOk(isServiceDiscoveryVariable(name), name)
    t.equal(expandTilde('~/x'), join(osHomeDirectory(), 'x'))
    t.equal(expandTilde('~'), osHomeDirectory())
    for (const path of ['~x/y', './~', '/~/x', '']) t.equal(expandTilde(path), path)
  },
)

t.test('keys are never stored in the current folder by mistake', async (t) => {
  const folder = t.testdir()
  const inHome = { ...homeVariables(folder), ROOKERY_HOME: '' }
  matches(t, await rookery(['whoami'], inHome), {
    exitCode: 2,
    stderr: containing(join(folder, '.rookery')),
  })
  const tilde = await rookery(['whoami', '--home=~/elsewhere'], homeVariables(folder))
  matches(t, tilde, { exitCode: 2, stderr: containing(join(folder, 'elsewhere')) })
  matches(t, await rookery(['whoami', '--home='], homeVariables(folder)), {
    exitCode: 2,
    stderr: /--home is empty/,
  })
  matches(t, await rookery(['whoami'], { ROOKERY_TLS: 'maybe' }), {
    exitCode: 2,
    stderr: /ROOKERY_TLS must be true or false, not maybe/,
  })
  matches(t, await rookery(['whoami'], { ROOKERY_TLS: '' }), {
    exitCode: 2,
    stderr: /There is no home/,
  })
})
