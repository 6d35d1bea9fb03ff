/** The chat page as data: its files, each with what a server has to say of it. `tools/build-web.mjs` makes most of them. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { sdkWorkerDefault } from '../mixnet/browser-messages.js'
import { commonHeaders, type Policies, policiesFor, type SiteMixnet } from './policies.js'

/** What the page asks its server for, as `configuration.json`. */
export interface SiteConfiguration {
  /** Of the federation that the page is for; without one it asks its user. */
  readonly invite?: string
  readonly mixnet: SiteMixnet
}

export interface SiteFile {
  readonly content: Uint8Array
  readonly type: string
  /** Its content security policy. */
  readonly policy: string
  /** Hexadecimal. */
  readonly sha256: string
}

/** By their paths, relative to the page. */
export type SiteFiles = ReadonlyMap<string, SiteFile>

export const pageFile = 'index.html'
export const configurationFile = 'configuration.json'
const serviceWorkerFile = 'service-worker.js'

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
}

export function readSite(configuration: SiteConfiguration): SiteFiles {
  const policies = policiesFor(configuration.mixnet)
  const folder = fileURLToPath(new URL('site/', import.meta.url))
  const sdk = dirname(createRequire(import.meta.url).resolve('@nymproject/sdk/package.json'))
  const built = readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))] as const)
  const contents: readonly (readonly [string, Buffer])[] = [
    ...built,
    [sdkWorkerDefault, readFileSync(join(sdk, 'web-worker-0.js'))],
    [configurationFile, Buffer.from(`${JSON.stringify(configuration)}\n`)],
  ]
  return new Map(
    contents.map(([path, found]) => {
      const content = withPolicies(path, found, policies)
      const type = types[extname(path)] ?? 'application/octet-stream'
      return [path, { content, type, policy: policyOf(path, policies), sha256: sha256(content) }]
    }),
  )
}

function policyOf(path: string, policies: Policies): string {
  if (path === 'worker.js' || path === sdkWorkerDefault) return policies.mixnetWorker
  return path === serviceWorkerFile ? policies.serviceWorker : policies.pageHeader
}

function withPolicies(path: string, content: Buffer, policies: Policies): Buffer {
  if (path === pageFile) return Buffer.from(withPolicy(content.toString(), policies.page))
  if (path !== serviceWorkerFile) return content
  // What a browser keeps of the page has its headers, too: with other ones it has to be fetched again.
  const headers = sha256(JSON.stringify([commonHeaders, policies])).slice(0, 16)
  return Buffer.concat([Buffer.from(`self.siteHeaders = '${headers}'\n`), content])
}

/** Some hosts send no headers. */
function withPolicy(page: string, policy: string): string {
  const [charset] = /<meta charset="utf-8"[^>]*>/i.exec(page) ?? []
  if (charset === undefined) throw new Error(`${pageFile} begins without its charset`)
  const meta = `<meta http-equiv="content-security-policy" content="${policy}">`
  return page.replace(charset, `${charset}\n    ${meta}`)
}

function sha256(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex')
}
