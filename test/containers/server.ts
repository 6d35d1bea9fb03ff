/**
 * Tests tools/docker/server as an operator runs it: from a settings file to a chat page on https, and back from a
 * backup. It uses Caddy's internal CA and a local mixnet.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { IncomingHttpHeaders } from 'node:http'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import type { Test } from 'tap'
import { sdkWorkerDefault } from '../../client/mixnet/browser-messages.js'
import { commonHeaders, contentSecurityPoliciesFor } from '../../client/web/policies.js'
import { inviteFilePath } from '../../proto/invites/invite.js'
import { containing, matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { findCaddyImage } from './caddy-image.js'
import { run, runOrThrow, until } from './commands.js'

const domain = 'chat.test'
const passphrase = 'a test passphrase 5f0c29d7'
const mixnet = { kind: 'local', apiUrl: ['http://mixnet:8900/api'] } as const
const rootCertificate = '/certificates/caddy/pki/authorities/local/root.crt'
const services = ['node', 'jobs', 'web', 'caddy']
// A loopback address of its own, so that the ports collide with nothing else on this machine.
const address = `127.${1 + (process.pid % 250)}.${1 + (Math.floor(process.pid / 250) % 250)}.2`

interface Answer {
  readonly status: number | undefined
  readonly headers: IncomingHttpHeaders
  readonly body: Buffer
}

type Server = ReturnType<typeof serverIn>

/**
 * Runs the checks, and removes the containers and volumes afterwards.
 * @param image An image of Rookery that the engine already has.
 */
export async function checkServer(t: Test, image: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'rookery-server-'))
  const server = serverIn(folder, image)
  try {
    await assertStaysLocal(server)
    const startedMs = performance.now()
    await server.up()
    const invite = await untilInviteServed(server)
    t.comment(`took: ${((performance.now() - startedMs) / 1_000).toFixed(1)} s  up, to the page`)
    await checkSite(t, server, invite)
    await checkConfinement(t, server)
    await server.client('owner', 'init', domain)
    const registered = await server.client('owner', 'register', 'alice')
    matches(t, registered, { ok: true, verified: true })
    await checkSecondUp(t, server)
    await checkLogs(t, server)
    await checkRestore(t, server, invite)
    await server.client('visitor', 'init', domain)
    matches(t, await server.client('visitor', 'lookup', 'alice'), {
      verified: true,
      ownerKey: registered.ownerKey,
    })
  } catch (error) {
    t.comment((await server.tryCompose('logs', '--no-color', '--tail', '30')).said)
    throw error
  } finally {
    // The backups belong to the containers' user, so the user who runs the test may be unable to delete them.
    await server.tryCompose('exec', '-T', 'jobs', 'find', '/backups', '-type', 'f', '-delete')
    await server.tryCompose('down', '--volumes', '--timeout', '1')
    rmSync(folder, { recursive: true, force: true })
  }
}

function serverIn(folder: string, image: string) {
  const project = `rookery-server-test-${process.pid}`
  const settingsFile = join(folder, '.env')
  const settings = {
    ROOKERY_DOMAIN: domain,
    ROOKERY_PASSPHRASE: passphrase,
    ROOKERY_CERTIFICATE: 'internal',
    ROOKERY_NODE_MIXNET: mixnet.kind,
    ROOKERY_NODE_MIXNET_API: mixnet.apiUrl[0],
    ROOKERY_BACKUP_FOLDER: join(folder, 'backups'),
    ROOKERY_SERVER_ADDRESS: address,
    ROOKERY_DASHBOARD_PORT: '0',
    ROOKERY_IMAGE: image,
  }
  const writeSettings = (more: Readonly<Record<string, string>> = {}) => {
    const lines = Object.entries({ ...settings, ...more }).map(
      ([key, value]) => `${key}='${value}'\n`,
    )
    writeFileSync(settingsFile, lines.join(''))
  }
  writeSettings()
  const withProject = [
    ...['compose', '--ansi', 'never', '-p', project, '--env-file', settingsFile],
    ...['-f', fileURLToPath(repositoryFile('tools/docker/server/compose.yml'))],
    ...['-f', fileURLToPath(repositoryFile('test/containers/server-mixnet.yml'))],
  ]
  const compose = async (...args: string[]) =>
    (await runOrThrow('docker', [...withProject, ...args])).stdout.trim()
  const exec = (...args: string[]) => compose('exec', '-T', ...args)
  let root: string | undefined
  return {
    project,
    writeSettings,
    compose,
    exec,
    tryCompose: (...args: string[]) => run('docker', [...withProject, ...args]),
    up: () => compose('up', '--detach', '--no-build'),

    /** Runs `rookery` with one of several homes, and returns its JSON result. */
    client: async (home: string, ...args: string[]) => {
      const trust = ['--env', `NODE_EXTRA_CA_CERTS=${rootCertificate}`]
      const rookery = ['rookery', '--home', `/tmp/${home}`, '--json']
      return JSON.parse(await exec(...trust, 'client', ...rookery, ...args))
    },

    /** Fetches a path over https, and trusts only the root of Caddy's internal CA. */
    fetch: async (path: string, headers: Record<string, string> = {}): Promise<Answer> => {
      root ??= await exec('caddy', 'cat', rootCertificate)
      const options = { host: address, servername: domain, path, ca: root, agent: false }
      return new Promise((resolve, reject) => {
        get({ ...options, headers: { host: domain, ...headers } }, (response) => {
          const { statusCode: status, headers } = response
          buffer(response).then((body) => resolve({ status, headers, body }), reject)
        }).on('error', reject)
      })
    },
  }
}

/**
 * Throws unless the configuration, which the shell's variables could override, uses neither the public mixnet nor ACME.
 * It also selects the image of Caddy.
 */
async function assertStaysLocal(server: Server): Promise<void> {
  const { node, caddy } = JSON.parse(await server.compose('config', '--format', 'json')).services
  const isLocal =
    node.environment.ROOKERY_NODE_MIXNET === 'local' &&
    node.environment.ROOKERY_NODE_MIXNET_API === mixnet.apiUrl[0] &&
    caddy.environment.ROOKERY_CERTIFICATE === 'internal'
  if (!isLocal) throw new Error('The server would use the public mixnet or a public CA.')
  server.writeSettings({ CADDY_IMAGE: await findCaddyImage(caddy.image) })
}

async function untilInviteServed(server: Server): Promise<string> {
  const ask = () =>
    server.fetch(inviteFilePath).then(({ status, body }) => `${status} ${body}`, String)
  return (await until('the invite', ask, (text) => text.startsWith('200 '))).slice(4).trim()
}

async function checkSite(t: Test, server: Server, invite: string): Promise<void> {
  t.equal(invite, await server.exec('node', 'rookery-node', 'invite'), "the node's own invite")
  matches(t, JSON.parse(await server.exec('node', 'rookery-node', 'status', '--json')), {
    multiaddrs: [containing(`/dns4/${domain}/tcp/7470/p2p/`)],
  })
  const policies = contentSecurityPoliciesFor(mixnet)
  const page = await server.fetch('/')
  matches(t, page, {
    status: 200,
    headers: { ...commonHeaders, 'content-security-policy': policies.pageHeader },
  })
  t.match(String(page.body), /<title>Rookery/)
  const configuration = await server.fetch('/configuration.json')
  t.strictSame(JSON.parse(String(configuration.body)), { invite, mixnet })
  matches(t, (await server.fetch('/service-worker.js')).headers, {
    'content-type': 'text/javascript; charset=utf-8',
    'content-security-policy': policies.serviceWorker,
  })

  // This script contains the Nym client's WebAssembly, and is by far the largest file.
  const gzip = { 'accept-encoding': 'gzip' }
  const worker = await server.fetch(`/${sdkWorkerDefault}`, gzip)
  matches(t, worker.headers, {
    'content-encoding': 'gzip',
    'content-security-policy': containing("'wasm-unsafe-eval'"),
  })
  t.ok(gunzipSync(worker.body).length > 1.5 * worker.body.length, 'it is compressed')
  const cached = { ...gzip, 'if-none-match': String(worker.headers.etag) }
  t.equal((await server.fetch(`/${sdkWorkerDefault}`, cached)).status, 304, 'it is fetched once')
}

async function checkConfinement(t: Test, server: Server): Promise<void> {
  const ids = (await server.compose('ps', '--quiet', ...services)).split('\n')
  const containers = JSON.parse((await runOrThrow('docker', ['inspect', ...ids])).stdout)
  t.equal(containers.length, services.length)
  for (const { Name, Config, HostConfig, Mounts, NetworkSettings } of containers) {
    matches(t, HostConfig, {
      ReadonlyRootfs: true,
      CapDrop: ['ALL'],
      SecurityOpt: ['no-new-privileges:true'],
    })
    t.match(Config.User, /^(node|1000:1000)$/, `${Name} is not root`)
    t.notOk(String(Config.Env).includes(passphrase), `${Name} has no passphrase in its environment`)
    if (/-(web|caddy)-1$/.test(Name)) {
      const volumes = Mounts.map((mount: { Name?: string }) => `${mount.Name} `).join('')
      t.notMatch(volumes, /_(data|secrets|tmp) /, `${Name} cannot read the node's files`)
    }
    if (Name.endsWith('-node-1')) {
      const [{ HostIp, HostPort }, ...others] = NetworkSettings.Ports['7481/tcp']
      t.strictSame([HostIp, others], ['127.0.0.1', []], 'the dashboard is local')
      matches(t, await fetch(`http://127.0.0.1:${HostPort}/api/presence`), { status: 401 })
    }
  }
}

async function checkSecondUp(t: Test, server: Server): Promise<void> {
  const files = 'sha256sum /var/lib/rookery/*.key /var/lib/rookery-secrets/* /invites/*'
  const snapshot = async () => {
    const ids = (await server.compose('ps', '--quiet', ...services)).split('\n').sort()
    const starts = await runOrThrow('docker', ['inspect', '-f', '{{.State.StartedAt}}', ...ids])
    return [ids, starts.stdout, await server.exec('jobs', 'sh', '-c', files)]
  }
  const before = await snapshot()
  await server.up()
  t.strictSame(await snapshot(), before, 'a second `up` changes nothing')
}

/** Lets a request fail, and looks for visitors' addresses and secrets in all logs. */
async function checkLogs(t: Test, server: Server): Promise<void> {
  const token = await server.exec('node', 'cat', '/var/lib/rookery-secrets/dashboard-token')
  await server.compose('stop', 'web')
  t.equal((await server.fetch('/')).status, 503)
  const logs = await server.compose('logs', '--no-color')
  t.match(logs, /Created a node of federation/)
  t.notOk(logs.includes(passphrase) || logs.includes(token), 'no secret is logged')
  const ofCaddy = await server.compose('logs', '--no-log-prefix', 'caddy')
  t.match(ofCaddy, /serving initial configuration/)
  t.notMatch(ofCaddy, /\d+\.\d+\.\d+\.\d+/, 'Caddy logs no address')
}

/** Waits for a backup that has the registered name, loses the node's volumes, and follows the manual to restore it. */
async function checkRestore(t: Test, server: Server, invite: string): Promise<void> {
  const untilBackup = () =>
    until(
      'a backup',
      () => server.exec('jobs', 'ls', '/backups'),
      (names) => names !== '',
    )
  // Without the backup of the first start, the next one is due at once.
  await untilBackup()
  await server.exec('jobs', 'find', '/backups', '-type', 'f', '-delete')
  const [backup] = (await untilBackup()).split('\n')
  t.match(await server.exec('jobs', 'rookery-server', 'check-backups'), /are current/)

  await server.compose('rm', '--stop', '--force', 'setup', 'node', 'jobs', 'web')
  const lost = ['data', 'secrets', 'invite'].map((name) => `${server.project}_${name}`)
  await runOrThrow('docker', ['volume', 'rm', ...lost])
  await server.compose(
    'run',
    '--rm',
    '-T',
    'setup',
    'restore',
    `/backups/${backup}`,
    '--only-member',
  )
  await server.up()
  t.equal(await untilInviteServed(server), invite, 'the restored node has the same invite')
}
