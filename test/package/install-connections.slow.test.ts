/** Installing the program contacts only the registry that npm is configured with. */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import t from 'tap'
import { temporaryDirectory } from '../node/support/directory.js'
import { repositoryFile } from '../support/vectors.js'
import { hostOf, openRegistryProxy } from './registry-only.js'

interface Locked {
  readonly hasInstallScript?: boolean
  readonly optional?: boolean
  readonly version: string
  readonly dependencies?: Readonly<Record<string, string>>
  readonly optionalDependencies?: Readonly<Record<string, string>>
}
type Packages = Readonly<Record<string, Locked>>

const read = (file: string) => JSON.parse(readFileSync(repositoryFile(file), 'utf8'))
const run = promisify(execFile)
const ownEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/proxy|^npm_/i.test(name)),
)
const env = { ...ownEnv, PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}` }

/**
 * A host that does not exist. The request for it reaches only the proxy, which shows that the proxy sees what install
 * scripts request.
 */
const elsewhere = 'elsewhere.test:80'
const asksElsewhere = `
const http = require('node:http')
const { hostname, port } = new URL(process.env.HTTP_PROXY)
const agent = new http.Agent()
http.get({ hostname, port, agent, path: 'http://elsewhere.test/' }, ({ statusCode }) => {
  process.exit(statusCode === 403 ? 0 : 1)
})`

/** Returns the packages that have install scripts, and their dependencies. */
function withScripts(packages: Packages, allowed: readonly string[]): Packages {
  const chosen = new Map<string, Locked>()
  const add = (place: string) => {
    const one = packages[place]
    if (one === undefined || chosen.has(place)) return
    chosen.set(place, one)
    const needs = { ...one.dependencies, ...one.optionalDependencies }
    for (const name of Object.keys(needs)) {
      const own = `${place}/node_modules/${name}`
      add(own in packages ? own : `node_modules/${name}`)
    }
  }
  for (const [place, one] of Object.entries(packages)) {
    const isTop = place.lastIndexOf('node_modules/') === 0
    const isAllowed = allowed.includes(place.slice('node_modules/'.length))
    if (isTop && (one.hasInstallScript || isAllowed)) add(place)
  }
  return Object.fromEntries(chosen)
}

t.test('npm ci contacts only the registry, and install scripts contact no host', async (t) => {
  const skip = (reason: string): void => void t.test('not tested', { skip: reason }, () => {})
  const root = fileURLToPath(repositoryFile('.'))
  const configured = async (name: string) =>
    (await run('npm', ['config', 'get', name], { cwd: root, env: process.env })).stdout.trim()
  const isThere = await configured('registry').catch(() => undefined)
  if (isThere === undefined) return skip('there is no npm')
  const ways = [await configured('proxy'), await configured('https-proxy')]
  if (ways.some((way) => way !== 'null')) return skip('npm reaches its registry by a proxy')
  const registry = new URL(isThere)

  const folder = temporaryDirectory(t)
  const manifest = read('package.json')
  const { version } = manifest
  // Older versions of npm run every script, including the one that we deny.
  const allowScripts = { ...manifest.allowScripts, pnpm: true }
  const lock = read('package-lock.json')
  const chosen = withScripts(lock.packages, Object.keys(allowScripts))
  const dependencies = Object.fromEntries(
    Object.entries(chosen).flatMap(([place, one]) =>
      one.optional ? [] : [[place.slice('node_modules/'.length), one.version]],
    ),
  )
  const project = { name: 'rookery', version, dependencies }
  const scripts = { postinstall: 'node asks.cjs' }
  const write = (file: string, value: unknown) =>
    writeFileSync(join(folder, file), typeof value === 'string' ? value : JSON.stringify(value))
  write('package.json', { ...project, allowScripts, scripts })
  write('package-lock.json', { ...lock, packages: { '': project, ...chosen } })
  write('asks.cjs', asksElsewhere)

  const proxy = await openRegistryProxy(registry)
  t.teardown(() => proxy.close())
  const ended = await run('npm', ['ci', '--registry', registry.href, '--no-fund'], {
    cwd: folder,
    env: {
      ...env,
      HTTP_PROXY: proxy.url,
      HTTPS_PROXY: proxy.url,
      http_proxy: proxy.url,
      https_proxy: proxy.url,
      // This makes scripts use the proxy too, whichever HTTP client they use.
      NODE_USE_ENV_PROXY: '1',
      npm_config_noproxy: '',
      npm_config_cache: join(folder, 'cache'),
    },
  }).catch((error: Error) => error)
  if (ended instanceof Error && proxy.faults.length > 0) {
    return skip(`the registry cannot be reached: ${proxy.faults[0]}`)
  }
  t.notOk(ended instanceof Error, String(ended))
  for (const name of Object.keys(allowScripts)) {
    t.ok(existsSync(join(folder, 'node_modules', name)), `${name} is installed`)
  }
  t.strictSame(
    [...proxy.asked].sort(),
    [hostOf(registry), elsewhere].sort(),
    'the last one is our own',
  )
})
