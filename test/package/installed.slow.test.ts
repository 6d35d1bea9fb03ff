/** The installed package is complete: its programs run, it can be imported, and its types work. */
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { get, type IncomingMessage } from 'node:http'
import { basename, join } from 'node:path'
import process from 'node:process'
import { setTimeout } from 'node:timers/promises'
import t, { type Test } from 'tap'
import { containing, matches } from '../support/matches.js'
import {
  emptyFolder,
  expectedChatOutput,
  gitAddress,
  install,
  npm,
  release,
  root,
  run,
  sumsOf,
  version,
  writeChatProgram,
} from './install.js'
import { canFetchNode, envOf, fetchNode, oldestNode, skip } from './other-nodes.js'

const folder = emptyFolder(t)
const app = join(folder, 'app')
const released = join(folder, 'release')
const fromGit = join(folder, 'from-git')
// This takes longest, so it runs beside the other tests. The test that awaits it reports a failure.
const installingFromGit = canFetchNode
  ? fetchNode('24.18.1').then((node) => install(gitAddress, fromGit, node))
  : undefined
installingFromGit?.catch(() => undefined)
const file = await release(released)

/** Matches the programs and libraries that only tests, benchmarks or builds use. */
const needless =
  /^(test|dist\/test|dist\/client\/web\/page|dist\/node\/http\/page|dist\/tools\/(bench|simulator|soak|fuzz|demo|release|test-runner))\/|\.map$/

const nginx = '/usr/sbin/nginx'

t.test('a release is complete, and matches its checksums', async (t) => {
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
  t.strictSame(JSON.parse(read('configuration.json')), { mixnet: { kind: 'nym' } })
  t.match(read('LICENSES.txt'), /^preact [\d.]+ \(MIT\)$/m)
  if (!existsSync(nginx)) return void t.test('served by nginx', { skip: `no ${nginx}` }, () => {})
  const ask = await serveByNginx(t, site)
  const policies = [...read('_headers').matchAll(/^\/(\S*)\n {2}content-security-policy: (.+)$/gm)]
  t.ok(policies.length > 10)
  for (const [, path = '', policy] of policies) {
    const { statusCode, headers } = await ask(`/${path}`)
    matches(t, { statusCode, headers }, { statusCode: 200 }, path)
    t.equal(headers['content-security-policy'], policy, path)
    t.equal(headers['x-content-type-options'], 'nosniff', path)
  }
})

/** Serves the site with nginx, configured as in docs/host-the-page.md. */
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

t.test(
  'it installs into an empty folder, with the tested versions of the crypto libraries',
  async (t) => {
    await install(file, app, canFetchNode ? await fetchNode(oldestNode) : undefined)
    const { stdout } = await npm(['ls', '--json', '@noble/curves', '@noble/ciphers'], app)
    const versions = [...stdout.matchAll(/"@noble\/(\w+)": \{\s*"version": "([\d.]+)"/g)]
    const found = [...new Set(versions.map(([, name, version]) => `${name} ${version}`))].sort()
    const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
    const wanted = ['ciphers', 'curves'].map((name) => `${name} ${dependencies[`@noble/${name}`]}`)
    t.strictSame(found, wanted)
  },
)

t.test(
  'production libraries are installed as packages, and development tools are not',
  async (t) => {
    const isInstalled = (name: string) => existsSync(join(app, 'node_modules', name))
    for (const name of ['libp2p', '@chainsafe/libp2p-gossipsub', 'fastify', 'pino']) {
      t.ok(isInstalled(name), name)
    }
    for (const name of ['tap', 'typescript', 'esbuild', 'pnpm']) t.notOk(isInstalled(name), name)
  },
)

t.test('it has the systemd and Grafana files that its manual names', async (t) => {
  const grafana = ['prometheus.yml', 'alerts.yml', 'dashboard.json'].map((one) => `grafana/${one}`)
  for (const path of ['systemd/rookery-node.service', ...grafana]) {
    t.ok(existsSync(join(app, 'node_modules/rookery/tools', path)), path)
  }
})

t.test('it contains the runtime files, and no development files or source maps', async (t) => {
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

t.test('its programs run, and print their version', async (t) => {
  for (const program of ['rookery', 'rookery-node', 'rookery-cluster']) {
    const { stdout } = await run(join(app, 'node_modules/.bin', program), ['--version'], {
      cwd: app,
    })
    matches(t, stdout, containing(version), program)
  }
})

t.test('it includes the chat page', async (t) => {
  const rookery = join(app, 'node_modules/.bin/rookery')
  const env = { ...process.env, ROOKERY_HOME: join(folder, 'home') }
  await run(rookery, ['web', '--export', 'site'], { cwd: app, env })
  for (const file of ['index.html', 'service-worker.js', 'configuration.json', 'LICENSES.txt']) {
    t.ok(existsSync(join(app, 'site', file)), file)
  }
})

t.test(
  'a program that imports it starts a cluster, and its users exchange a message',
  async (t) => {
    // pnpm lets a package resolve only the dependencies that it declares.
    const strict = join(folder, 'strict')
    mkdirSync(strict)
    writeFileSync(join(strict, 'package.json'), '{ "private": true, "type": "module" }')
    const pnpm = join(root, 'node_modules/pnpm/bin/pnpm.mjs')
    const options = ['--store-dir', join(folder, 'store')]
    await run(process.execPath, [pnpm, 'add', file, ...options], { cwd: strict })
    writeChatProgram(strict)
    t.equal((await run(process.execPath, ['talk.js'], { cwd: strict })).stdout, expectedChatOutput)
  },
)

t.test('every import path that a released manual names still works', async (t) => {
  const documented = {
    'core/connect': 'connect',
    'core/errors': 'ClientError',
    'messaging/mail/create-mail': 'createMail',
    'messaging/mail/mailbox': 'openMailbox',
    'messaging/talk/messenger': 'openMessenger',
    'mixnet/browser-carrier': 'openBrowserCarrier',
    'mixnet/memory-carrier': 'createMemoryNetwork',
    'mixnet/open-carrier': 'openCarrier',
    'mixnet/separate-browser-carrier': 'openSeparateBrowserCarrier',
    'mixnet/file-identity-store': 'fileIdentityStore',
    'store/errors': 'HomeError',
    'store/home': 'openHome, makeHomeWhole, expectNoHome',
  }
  const lines = Object.entries(documented).map(
    ([path, name]) => `import { ${name} } from 'rookery/dist/client/${path}.js'`,
  )
  // These have only types, or run only in a worker.
  for (const path of ['core/events', 'core/ports', 'mixnet/browser-worker']) {
    lines.push(`statSync(new URL(import.meta.resolve('rookery/dist/client/${path}.js')))`)
  }
  const internal =
    "import('rookery/dist/node/start-node.js').catch(({ code }) => console.log(code))"
  writeFileSync(
    join(app, 'paths.js'),
    ["import { statSync } from 'node:fs'", ...lines, internal].join('\n'),
  )
  const { stdout } = await run(process.execPath, ['paths.js'], { cwd: app })
  t.equal(stdout, 'ERR_PACKAGE_PATH_NOT_EXPORTED\n', 'other files are not exported')
})

t.test('its types compile in strict programs', async (t) => {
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
  // A program for Node.js would have these type packages.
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

t.test('Node.js 24 installs the same files from git', { skip }, async (t) => {
  await installingFromGit
  writeChatProgram(fromGit)
  t.equal((await run(process.execPath, ['talk.js'], { cwd: fromGit })).stdout, expectedChatOutput)
  const { stdout } = await run('git', ['status', '--porcelain'], { cwd: root })
  t.test(
    'the files are identical byte for byte',
    { skip: stdout !== '' && 'there are uncommitted changes' },
    async (t) => {
      t.ok(sumsOf(app).length > 1_000)
      t.strictSame(sumsOf(fromGit), sumsOf(app))
    },
  )
})

for (const version of [oldestNode, '24.18.1'])
  t.test(`on Node.js ${version} the programs run on a newer version`, { skip }, async (t) => {
    const node = await fetchNode(version)
    const rookery = join(app, 'node_modules/.bin/rookery')
    const options = { cwd: app, env: envOf(node) }
    const { stdout, stderr } = await run(
      rookery,
      ['whoami', '--home', join(folder, 'nobody'), '--json'],
      options,
    ).catch((error: { stdout: string; stderr: string }) => error)
    matches(t, JSON.parse(stdout), { ok: false, error: { code: 'missing' } }, stderr)
    const args = ['tools/run.mjs', 'start', '--once', '--json', '--mean-delay-ms', '0']
    const started = await run(node, args, { ...options, cwd: root })
    const result = JSON.parse(started.stdout.trimEnd().split('\n').at(-1) ?? '')
    matches(t, result, { ok: true, caughtUp: true })
    writeChatProgram(app)
    const refusal = new RegExp(`need Node\\.js 26 or newer; this is ${version}`)
    await t.rejects(run(node, ['talk.js'], options), refusal)
  })
