/** The package as others install it is whole: for its programs, for programs that import it, and for their types. */
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { get, type IncomingMessage } from 'node:http'
import { basename, join } from 'node:path'
import process from 'node:process'
import { setTimeout } from 'node:timers/promises'
import t, { type Test } from 'tap'
import {
  emptyFolder,
  install,
  npm,
  release,
  root,
  run,
  sumsOf,
  talked,
  version,
  writeTalk,
} from './install.js'

t.setTimeout(900_000)

const folder = emptyFolder(t)
const app = join(folder, 'app')
const released = join(folder, 'release')
const file = await release(released)

/** Programs and libraries that only tests, measurements or builds use. */
const needless =
  /^(test|dist\/test|dist\/client\/web\/page|dist\/node\/http\/page|dist\/tools\/(bench|simulator|soak|fuzz|demo|release))\/|\.map$/

const nginx = '/usr/sbin/nginx'

const packagesMax = 45
const megabytesMax = 90

t.test('a release is whole', async (t) => {
  const sums = readFileSync(join(released, 'SHA256SUMS'), 'utf8')
  const lines = sums.trimEnd().split('\n')
  t.ok(lines.length >= 5, sums)
  for (const line of lines) {
    const [hash, name = ''] = line.split('  ')
    const content = readFileSync(join(released, name))
    t.equal(createHash('sha256').update(content).digest('hex'), hash, name)
  }
})

t.test('its chat page is ready for a web host', async (t) => {
  const name = basename(file).replace('rookery-', 'rookery-web-').replace('.tgz', '')
  await run('tar', ['-xzf', join(released, `${name}.tar.gz`), '-C', folder])
  const site = join(folder, name)
  const read = (path: string) => readFileSync(join(site, path), 'utf8')
  t.same(JSON.parse(read('configuration.json')), { mixnet: { kind: 'nym' } })
  if (!existsSync(nginx)) return void t.pass('served', { skip: `no ${nginx}` })
  const ask = await serveByNginx(t, site)
  const policies = [...read('_headers').matchAll(/^\/(\S*)\n {2}content-security-policy: (.+)$/gm)]
  t.ok(policies.length > 10)
  for (const [, path = '', policy] of policies) {
    const { statusCode, headers } = await ask(`/${path}`)
    t.match({ statusCode, headers }, { statusCode: 200 }, path)
    t.equal(headers['content-security-policy'], policy, path)
    t.equal(headers['x-content-type-options'], 'nosniff', path)
  }
})

/** A server of one's own, as docs/web-chat.md sets it up. */
async function serveByNginx(t: Test, site: string) {
  const socketPath = join(folder, 'nginx.sock')
  const configuration = join(folder, 'nginx.conf')
  const user = process.getuid?.() === 0 ? 'user root;' : ''
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((one) => `${one}_temp_path ${folder}/${one};`)
    .join(' ')
  writeFileSync(
    configuration,
    `${user} pid ${folder}/nginx.pid; events {}
    http {
      access_log off; ${paths}
      server { listen unix:${socketPath}; root ${site}; include ${site}/nginx.conf; }
    }`,
  )
  const server = spawn(nginx, ['-e', 'stderr', '-c', configuration, '-g', 'daemon off;'], {
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  t.teardown(() => server.kill())
  while (!existsSync(socketPath) && server.exitCode === null) await setTimeout(20)
  return async (path: string): Promise<IncomingMessage> => {
    const [answer] = await once(get({ socketPath, path }), 'response')
    return answer.resume()
  }
}

t.test('an empty folder takes it, with the crypto that is tested here', async (t) => {
  await install(file, app)
  const { stdout } = await npm(['ls', '--json', '@noble/curves', '@noble/ciphers'], app)
  const versions = [...stdout.matchAll(/"@noble\/(\w+)": \{\s*"version": "([\d.]+)"/g)]
  const found = [...new Set(versions.map(([, name, version]) => `${name} ${version}`))].sort()
  const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const wanted = ['ciphers', 'curves'].map((name) => `${name} ${dependencies[`@noble/${name}`]}`)
  t.strictSame(found, wanted)
})

t.test('its git tag installs the same files, and npm has nothing to build', async (t) => {
  const host = join(folder, 'host.git')
  const tag = `built-${version}`
  // Once this version is published, the repository has a tag of that name.
  await run('git', ['clone', '--quiet', '--bare', '--no-tags', root, host])
  const bundle = join(released, `rookery-${version}-built.bundle`)
  await run('git', ['fetch', '--quiet', bundle, 'tag', tag], { cwd: host })
  const fromGit = join(folder, 'from-git')
  await install(`git+file://${host}#${tag}`, fromGit)
  t.strictSame(sumsOf(fromGit), sumsOf(app))
  const manifest = readFileSync(join(fromGit, 'node_modules/rookery/package.json'), 'utf8')
  t.equal(JSON.parse(manifest).scripts, undefined)
  const { stdout } = await run(join(fromGit, 'node_modules/.bin/rookery'), ['--version'])
  t.match(stdout, version)
})

t.test('little is installed', async (t) => {
  const lock = JSON.parse(readFileSync(join(app, 'node_modules/.package-lock.json'), 'utf8'))
  const packages = Object.keys(lock.packages)
  t.ok(packages.length <= packagesMax, `${packages.length} packages: ${packages}`)
  const files = readdirSync(join(app, 'node_modules'), { recursive: true, withFileTypes: true })
  const bytes = files
    .filter((one) => one.isFile())
    .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0)
  t.ok(bytes / 1_000_000 <= megabytesMax, `${bytes} bytes`)
})

t.test('it holds what runs', async (t) => {
  const place = join(app, 'node_modules/rookery')
  const paths = readdirSync(place, { recursive: true }).map(String)
  t.strictSame(
    paths.filter((path) => needless.test(path)),
    [],
  )
  const scripts = paths.filter((path) => /^dist\/.*\.js$/.test(path))
  t.ok(scripts.length > 500)
  for (const path of scripts) {
    const end = readFileSync(join(place, path), 'utf8').slice(-200)
    if (end.includes('//# sourceMappingURL')) t.fail(`${path} names a map that is not there`)
  }
})

t.test('its programs run there, and say which version they are', async (t) => {
  for (const program of ['rookery', 'rookery-node', 'rookery-cluster']) {
    const { stdout } = await run(join(app, 'node_modules/.bin', program), ['--version'], {
      cwd: app,
    })
    t.match(stdout, version, program)
  }
})

t.test('the chat page comes with it', async (t) => {
  const rookery = join(app, 'node_modules/.bin/rookery')
  const env = { ...process.env, ROOKERY_HOME: join(folder, 'home') }
  await run(rookery, ['web', '--export', 'site'], { cwd: app, env })
  for (const file of ['index.html', 'service-worker.js', 'configuration.json']) {
    t.ok(existsSync(join(app, 'site', file)), file)
  }
})

t.test('a program there starts a cluster, and its users talk', async (t) => {
  // pnpm lets packages find only what they ask for.
  const strict = join(folder, 'strict')
  mkdirSync(strict)
  writeFileSync(join(strict, 'package.json'), '{ "private": true, "type": "module" }')
  const pnpm = join(root, 'node_modules/pnpm/bin/pnpm.cjs')
  const options = ['--store-dir', join(folder, 'store')]
  await run(process.execPath, [pnpm, 'add', file, ...options], { cwd: strict })
  writeTalk(strict)
  t.equal((await run(process.execPath, ['talk.js'], { cwd: strict })).stdout, talked)
})

t.test('paths that were documented before there were entries still lead to the same', async (t) => {
  const modules = ['core/connect', 'mixnet/open-carrier', 'messaging/talk/messenger']
  const imports = modules.map((path) => `import('rookery/dist/client/${path}.js')`)
  const text = `const all = await Promise.all([${imports}])
    console.log(all.map((one) => Object.keys(one)).flat().join(' '))`
  writeFileSync(join(app, 'paths.js'), text)
  const { stdout } = await run(process.execPath, ['paths.js'], { cwd: app })
  for (const name of ['connect', 'openCarrier', 'openMessenger']) t.match(stdout, name)
})

t.test('its types hold in strict programs', async (t) => {
  writeFileSync(
    join(app, 'program.ts'),
    `import { type Rookery, openRookery } from 'rookery'
    import { openRookery as openInPage } from 'rookery/browser'
    import { openNode } from 'rookery/node'
    import { startCluster } from 'rookery/testing'
    export const opened: Promise<Rookery> = openRookery({ memory: true, invite: 'rookery:' })
    // @ts-expect-error a text has a recipient
    export const sent = opened.then((rookery) => rookery.send('hello'))
    export const all = [openInPage, openNode, startCluster]`,
  )
  // A program for Node.js has these.
  for (const types of ['@types/node', 'undici-types']) {
    const path = join('node_modules', types)
    cpSync(join(root, path), join(app, path), { recursive: true })
  }
  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  const libraries = 'es2023,dom,dom.iterable,esnext.disposable'
  const strict = ['--strict', '--noEmit', '--target', 'es2023', '--lib', libraries]
  for (const [module, resolution] of [
    ['nodenext', 'nodenext'],
    ['esnext', 'bundler'],
  ] as const) {
    const how = ['--module', module, '--moduleResolution', resolution, '--types', 'node']
    const args = [tsc, ...strict, ...how, 'program.ts']
    const { stdout } = await run(process.execPath, args, { cwd: app }).catch(
      (error: { stdout: string }) => error,
    )
    t.equal(stdout, '', resolution)
  }
})
