/**
 * Reads the files of the chat page, each with its media type, policy and hash. `tools/build-web.mjs` builds most of
 * them.
 */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { sdkWorkerDefault } from '../mixnet/browser-messages.js'
import {
  type ContentSecurityPolicies,
  commonHeaders,
  contentSecurityPoliciesFor,
  type SiteMixnet,
} from './policies.js'

/** The content of `configuration.json`, which the page fetches from its server. */
export interface SiteConfiguration {
  /** The invite of the federation that the page serves. Without one, the page asks the user. */
  readonly invite?: string
  readonly mixnet: SiteMixnet
}

export interface SiteFile {
  readonly content: Uint8Array
  readonly type: string
  /** The content security policy to send with the file. */
  readonly policy: string
  /** The SHA-256 hash of the content, in hexadecimal. */
  readonly sha256: string
}

/** The files of the site, by path relative to the page. */
export type SiteFiles = ReadonlyMap<string, SiteFile>

export const pageFile = 'index.html'
export const configurationFile = 'configuration.json'
const serviceWorkerFile = 'service-worker.js'

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
}

export function loadSiteFiles(configuration: SiteConfiguration): SiteFiles {
  const policies = contentSecurityPoliciesFor(configuration.mixnet)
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
      const content = embedPoliciesInFile(path, found, policies)
      const type = types[extname(path)] ?? 'application/octet-stream'
      return [
        path,
        { content, type, policy: cspForPath(path, policies), sha256: sha256Hex(content) },
      ]
    }),
  )
}

function cspForPath(path: string, policies: ContentSecurityPolicies): string {
  if (path === 'worker.js' || path === sdkWorkerDefault) return policies.mixnetWorker
  if (path === 'heic-worker.js') return policies.heicWorker
  return path === serviceWorkerFile ? policies.serviceWorker : policies.pageHeader
}

function embedPoliciesInFile(
  path: string,
  content: Buffer,
  policies: ContentSecurityPolicies,
): Buffer {
  if (path === pageFile) return Buffer.from(withPolicyMetaTag(content.toString(), policies.page))
  if (path !== serviceWorkerFile) return content
  // The service worker caches files with their headers. Prepending a hash of the headers makes browsers fetch
  // everything again when they change.
  const headers = sha256Hex(JSON.stringify([commonHeaders, policies])).slice(0, 16)
  return Buffer.concat([Buffer.from(`self.siteHeaders = '${headers}'\n`), content])
}

/** Inserts the content security policy into the page as a meta tag, because some hosts cannot send headers. */
function withPolicyMetaTag(page: string, policy: string): string {
  const [charset] = /<meta charset="utf-8"[^>]*>/i.exec(page) ?? []
  if (charset === undefined) throw new Error(`${pageFile} begins without its charset`)
  const meta = `<meta http-equiv="content-security-policy" content="${policy}">`
  return page.replace(charset, `${charset}\n    ${meta}`)
}

function sha256Hex(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex')
}
