/** Tests how `rookery web` serves and exports the chat page. */
import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingHttpHeaders, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import t, { type Test } from 'tap'
import { createCommandContext } from '../../client/cli/command-context.js'
import { serveHomeToOtherProcesses } from '../../client/cli/share-home.js'
import { openHome } from '../../client/store/home.js'
import type { PageConfiguration } from '../../client/web/page/configuration.js'
import { serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles, type SiteConfiguration } from '../../client/web/site-files.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { start } from '../client/rookery.js'
import { matches } from '../support/matches.js'
import { silentTerminal } from '../support/silent-terminal.js'
import { begin, run } from './command.js'

const apiUrl = 'http://127.0.0.1:8900/api'
const local = { kind: 'local', apiUrl } as const
const filled = (byte: number) => new Uint8Array(32).fill(byte)
const inviteOf = (federation: number) => {
  const addresses = [1, 2].map((node) => formatMixnetAddress([filled(node), filled(3), filled(4)]))
  return formatInvite({ federationId: filled(federation), addresses })
}
const invite = inviteOf(7)

const sha256 = (content: Uint8Array | string) => createHash('sha256').update(content).digest('hex')

interface Asked {
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
}

interface Answer {
  readonly status: number | undefined
  readonly headers: IncomingHttpHeaders
  readonly body: string
  readonly bytes: Uint8Array
}

/** Makes a request with `node:http`, because `fetch` does not allow setting the Host header. */
function ask(url: string, { method = 'GET', headers = {} }: Asked = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method, headers, agent: false }, async (response) => {
      const { statusCode: status, headers } = response
      const bytes = await buffer(response)
      resolve({ status, headers, bytes, body: bytes.toString() })
    })
    asked.on('error', reject).end()
  })
}

async function served(t: Test, configuration: SiteConfiguration, port = 0): Promise<string> {
  const server = await serveSite(loadSiteFiles(configuration), { port })
  t.teardown(() => server.close())
  return server.url
}

t.test('serves every file completely, with its content type and security policy', async (t) => {
  const configuration = { invite, mixnet: local }
  const url = await served(t, configuration)
  const page = await ask(url)
  matches(t, page, { status: 200, body: /<script type="module" src="app.js">/ })
  matches(t, page.headers, {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy':
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; media-src blob:; " +
      "manifest-src 'self'; worker-src 'self'; connect-src 'self'; base-uri 'none'; " +
      "form-action 'none'; frame-ancestors 'none'",
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
    'permissions-policy': /^camera=\(self\), microphone=\(self\), .*geolocation=\(\)/,
    'cache-control': 'no-cache',
  })
  for (const worker of ['worker.js', 'nym-sdk-worker.js']) {
    const { headers } = await ask(`${url}${worker}`)
    matches(t, headers, {
      'content-type': 'text/javascript; charset=utf-8',
      'content-security-policy':
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self' https: wss: ws: http: http://127.0.0.1:8900",
    })
  }
  const told: PageConfiguration = JSON.parse((await ask(`${url}configuration.json`)).body)
  t.strictSame(told, configuration)
  for (const [path, file] of loadSiteFiles(configuration)) {
    const { status, headers, bytes } = await ask(url + path)
    matches(
      t,
      { status, headers },
      { status: 200, headers: { 'content-type': /^\w+\/[\w+]+/ } },
      path,
    )
    t.equal(sha256(bytes), file.sha256, path)
  }
})

t.test(
  'on the public network, the worker may use http only for the nym-api that it was given',
  async (t) => {
    const policyOf = (mixnet) => loadSiteFiles({ mixnet }).get('worker.js')?.policy
    t.match(policyOf({ kind: 'nym' }), /connect-src 'self' https: wss: ws:( https:\/\/\S+)+$/)
    const apiUrl = 'http://127.0.0.1:8900/api'
    t.match(
      policyOf({ kind: 'nym', apiUrl }),
      /connect-src 'self' https: wss: ws: http:\/\/127\.0\.0\.1:8900$/,
    )
  },
)

t.test('answers 304 for a cached file, unless its headers have changed', async (t) => {
  const url = `${await served(t, { mixnet: local })}worker.js`
  const { etag = '' } = (await ask(url)).headers
  const again = await ask(url, { headers: { 'if-none-match': `"other", W/${etag}` } })
  matches(t, again, { status: 304, body: '' })
  const elsewhere = await served(t, { mixnet: { kind: 'nym' } })
  matches(t, await ask(`${elsewhere}worker.js`, { headers: { 'if-none-match': etag } }), {
    status: 200,
  })
})

t.test("answers only requests for this machine's host names, and only for files", async (t) => {
  const url = await served(t, { invite, mixnet: local })
  const { port } = new URL(url)
  for (const host of ['localhost', `LOCALHOST:${port}`, `127.0.0.1:${port}`, `[::1]:${port}`]) {
    matches(t, await ask(url, { headers: { host } }), { status: 200 }, host)
  }
  const strangers = ['rebound.example', `rebound.example:${port}`, '127.0.0.1.example', '10.0.0.1']
  for (const host of strangers) {
    const { status, body } = await ask(`${url}configuration.json`, { headers: { host } })
    t.equal(status, 421, host)
    t.notMatch(body, 'rookery:')
  }
  matches(t, await ask(url, { method: 'HEAD' }), { status: 200, body: '' })
  matches(t, await ask(url, { method: 'POST' }), { status: 405, headers: { allow: 'GET, HEAD' } })
  for (const path of [
    'missing.js',
    '../site-files.js',
    '%2e%2e/site-files.js',
    'page/main.js',
    '/',
  ]) {
    matches(t, await ask(url + path), { status: 404 }, path)
  }
})

/** Creates and opens a data directory with the federation's settings. */
function homeIn(folder: string) {
  const passphrase = async () => 'unused'
  const home = openHome({ folder: join(folder, 'home'), create: true, passphrase })
  home.saveSettings({ invite, mixnet: JSON.stringify({ ...local, preferredGateway: 'best' }) })
  return home
}

/** Runs `rookery web`, and returns the configuration that it serves to the page. */
async function told(words: readonly string[], variables?: Record<string, string>) {
  const serving = begin(['web', '--json', '--port', '0', ...words], variables)
  await Promise.race([serving.printed, serving.ended])
  const { event, url } = JSON.parse(serving.said.stdout)
  const { body } = await ask(`${url}configuration.json`)
  serving.stop()
  const exitCode = await serving.ended
  await t.rejects(ask(url), { code: 'ECONNREFUSED' })
  return { event, exitCode, stderr: serving.said.stderr, configuration: JSON.parse(body) }
}

t.test(
  'the command takes invite and mixnet from the data directory, even while that is open',
  async (t) => {
    const folder = t.testdir()
    const home = homeIn(folder)
    const words = ['--home', join(folder, 'home')]
    const wanted = { event: 'ready', exitCode: 0, configuration: { invite, mixnet: local } }
    const options = { json: false, verbose: false, timeoutMs: 1_000 }
    const { signal } = new AbortController()
    const running = createCommandContext(options, {
      signal,
      terminal: silentTerminal,
      version: 'another',
    })
    const activeName = () => Promise.reject(new Error('Nobody speaks here'))
    const opened = { home, client: undefined, connectMs: 0, activeName, close: async () => {} }
    const shared = await serveHomeToOtherProcesses(running, { opened, holder: 'rookery serve' })
    matches(t, await told(words), { ...wanted, stderr: '' }, 'by the process that has it open')
    await shared.close()
    home.close()
    matches(t, await told(words), { ...wanted, stderr: '' })

    const other = inviteOf(8)
    const asked = await told([...words, '--invite', `"${other}".`, '--mixnet', 'nym'])
    t.strictSame(asked.configuration, { invite: other, mixnet: { kind: 'nym' } })
    const nowhere = await told([], { ROOKERY_MIXNET: 'nym-client' })
    t.strictSame(nowhere.configuration, { mixnet: { kind: 'nym' } })
    t.match(nowhere.stderr, /cannot use your nym-client/)
  },
)

t.test('reports a port in use, and other usage errors', async (t) => {
  const other = createServer()
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve))
  t.teardown(() => other.close())
  const { port } = other.address() as AddressInfo
  const taken = await run(['web', '--port', String(port), '--json'])
  matches(t, taken, {
    exitCode: 1,
    stderr: new RegExp(`^Port ${port} is taken by another program`),
  })
  matches(t, JSON.parse(taken.stdout), { ok: false, error: { code: 'EADDRINUSE' } })
  const mistakes: readonly (readonly [words: string[], reason: RegExp])[] = [
    [['--port', 'x'], /--port must be a whole number/],
    [['--invite', 'rookery:12'], /invite/],
    [['--home', join(t.testdir(), 'missing')], /There is no home in/],
    [['--mixnet', 'local'], /needs --mixnet-api/],
  ]
  for (const [words, reason] of mistakes) {
    matches(t, await run(['web', ...words]), { exitCode: 2, stdout: '', stderr: reason })
  }
})

t.test(
  '--open passes the address to the browser',
  { skip: process.platform !== 'linux' },
  async (t) => {
    const folder = t.testdir({ 'xdg-open': `#!/bin/sh\necho "$1" > "$0.asked"\n` })
    chmodSync(join(folder, 'xdg-open'), 0o755)
    const env = { HOME: folder, PATH: `${folder}:${process.env.PATH}` }
    const serving = start(['web', '--port', '0', '--open'], env)
    const [url = ''] = /http:\S+/.exec(await serving.prints('Open ')) ?? []
    let asked = ''
    while (!asked.endsWith('\n')) {
      if (serving.process.exitCode !== null) throw new Error('It ended before')
      await new Promise((resolve) => setTimeout(resolve, 20))
      if (readdirSync(folder).includes('xdg-open.asked')) {
        asked = readFileSync(join(folder, 'xdg-open.asked'), 'utf8')
      }
    }
    t.equal(asked, `${url}\n`)
    serving.process.kill('SIGTERM')
    matches(t, await serving.ended, { exitCode: 0, stderr: '' })
  },
)

t.test('--export writes what would be served, with headers and hashes', async (t) => {
  const folder = t.testdir()
  const site = join(folder, 'new', 'site')
  const words = ['web', '--export', site, '--invite', invite, '--mixnet', 'nym']
  matches(t, await run(words), { exitCode: 0, stdout: /Next: / })
  const files = loadSiteFiles({ invite, mixnet: { kind: 'nym' } })
  const forHosts = ['SHA256SUMS', '_headers', 'nginx.conf']
  t.strictSame(readdirSync(site).sort(), [...files.keys(), ...forHosts].sort())
  const hashes = readFileSync(join(site, 'SHA256SUMS'), 'utf8').trimEnd().split('\n')
  t.equal(hashes.length, files.size)
  for (const line of hashes) {
    const [hash, path = ''] = line.split('  ')
    t.equal(sha256(readFileSync(join(site, path))), hash, path)
    t.equal(files.get(path)?.sha256, hash, path)
  }
  const page = readFileSync(join(site, 'index.html'), 'utf8')
  const [, policy = ''] = /http-equiv="content-security-policy" content="([^"]+)"/.exec(page) ?? []
  t.equal(`${policy}; frame-ancestors 'none'`, files.get('index.html')?.policy)
  const headers = readFileSync(join(site, '_headers'), 'utf8')
  for (const [path, file] of [...files, ['', files.get('index.html')] as const]) {
    t.ok(headers.includes(`\n/${path}\n  content-security-policy: ${file?.policy}\n`), path)
  }

  writeFileSync(join(site, 'app.js'), 'an earlier version')
  const again = await run([...words, '--json'])
  matches(t, JSON.parse(again.stdout), {
    ok: true,
    folder: site,
    files: { 'app.js': files.get('app.js')?.sha256 },
  })
  t.equal(sha256(readFileSync(join(site, 'app.js'))), files.get('app.js')?.sha256)
})

t.test('--export does not overwrite files that it did not create', async (t) => {
  const folder = t.testdir({
    site: { 'index.html': 'mine' },
    sums: { SHA256SUMS: 'ab  release.tgz' },
  })
  mkdirSync(join(folder, 'grown'))
  const exported = (name: string) =>
    run(['web', '--export', join(folder, name), '--invite', invite, '--mixnet', 'nym'])
  matches(t, await exported('grown'), { exitCode: 0 })
  const current = readdirSync(join(folder, 'grown'))
  writeFileSync(join(folder, 'grown', 'chunk-OLD.js'), '')
  writeFileSync(join(folder, 'grown', 'SHA256SUMS'), `${'0'.repeat(64)}  chunk-OLD.js\n`, {
    flag: 'a',
  })
  matches(
    t,
    await exported('grown'),
    { exitCode: 0 },
    'the export of an earlier version is replaced',
  )
  t.strictSame(readdirSync(join(folder, 'grown')), current)
  writeFileSync(join(folder, 'grown', 'notes.txt'), 'mine')
  for (const [name, stranger] of [
    ['site', 'index.html'],
    ['sums', 'SHA256SUMS'],
    ['grown', 'notes.txt'],
  ] as const) {
    const before = readdirSync(join(folder, name))
    const stderr = new RegExp(`holds something else: ${stranger}`)
    matches(t, await exported(name), { exitCode: 2, stdout: '', stderr }, name)
    t.strictSame(readdirSync(join(folder, name)), before)
  }
})
