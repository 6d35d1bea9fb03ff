/**
 * Exports the chat page for a static web host: its files, their hashes, and its HTTP headers in the formats that hosts
 * read.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sdkWorkerDefault } from '../mixnet/browser-messages.js'
import { HomeError } from '../store/errors.js'
import { commonHeaders } from './policies.js'
import { pageFile, type SiteFiles } from './site-files.js'

const hashesFile = 'SHA256SUMS'

/**
 * Writes the site into `folder`, which must be new, empty, or hold an earlier export.
 * @throws HomeError `exists` if the folder contains other files.
 */
export function exportSite(files: SiteFiles, folder: string): void {
  const written = new Map<string, Uint8Array | string>([
    // The hash file is written first, because a later export recognises the folder by it, even after an interrupted
    // export.
    [hashesFile, formatSha256sumList(files)],
    ['_headers', formatHeadersFile(files)],
    ['nginx.conf', formatNginxConfig(files)],
    ...[...files].map(([path, { content }]) => [path, content] as const),
  ])
  mkdirSync(folder, { recursive: true })
  for (const name of findObsoleteFiles(folder, written)) rmSync(join(folder, name))
  for (const [path, content] of written) writeFileSync(join(folder, path), content)
}

/**
 * Returns the files of an earlier export that this version no longer has.
 * @throws HomeError `exists` if the folder contains a file of neither version
 */
function findObsoleteFiles(folder: string, files: ReadonlyMap<string, unknown>): string[] {
  const entries = readdirSync(folder)
  const path = join(folder, hashesFile)
  const hashes = existsSync(path) ? readFileSync(path, 'utf8') : ''
  const isSite = hashes.includes(sdkWorkerDefault)
  const isOurs = (name: string): boolean => files.has(name) || hashes.includes(`  ${name}\n`)
  const foreignFile = entries.find((name) => !isSite || !isOurs(name))
  if (foreignFile === undefined) return entries.filter((name) => !files.has(name))
  const errorMessage = `${folder} holds something else: ${foreignFile}. Name a new or an empty folder.`
  throw new HomeError('exists', errorMessage)
}

/** Returns the hashes of the files in the format of `sha256sum --check`. */
function formatSha256sumList(files: SiteFiles): string {
  return [...files]
    .map(([path, { sha256 }]) => `${sha256}  ${path}\n`)
    .sort((a, b) => (a.slice(64) < b.slice(64) ? -1 : 1))
    .join('')
}

/**
 * Returns the `_headers` file for Netlify and Cloudflare Pages. These hosts concatenate the values of a header from all
 * matching rules, so each file's content security policy gets its own rule.
 */
function formatHeadersFile(files: SiteFiles): string {
  const common = Object.entries(commonHeaders).map(([name, value]) => `  ${name}: ${value}`)
  const policies = [...files].flatMap(([path, { policy }]) => {
    const rules = path === pageFile ? ['/', `/${path}`] : [`/${path}`]
    return rules.flatMap((rule) => [rule, `  content-security-policy: ${policy}`])
  })
  return ['/*', ...common, ...policies, ''].join('\n')
}

function formatNginxConfig(files: SiteFiles): string {
  const pagePolicy = files.get(pageFile)?.policy ?? "default-src 'none'"
  const locations = [...files].map(([path, { policy, type }]) => {
    const lines = [
      // In nginx, a location that sets any header inherits none, so all of them are repeated.
      ...(policy === pagePolicy ? [] : nginxAddHeaderLines(policy)),
      ...['types { }', `default_type "${type}";`, 'gzip on;', 'gzip_types *;'],
    ]
    return `location = /${path} {\n${lines.map((line) => `  ${line}\n`).join('')}}`
  })
  return [
    '# For nginx, inside of the server { … } whose root is this folder: include /srv/chat/nginx.conf;',
    ...nginxAddHeaderLines(pagePolicy),
    ...locations,
    '',
  ].join('\n')
}

function nginxAddHeaderLines(policy: string): string[] {
  const headers = { ...commonHeaders, 'content-security-policy': policy }
  return Object.entries(headers).map(([name, value]) => `add_header ${name} "${value}" always;`)
}
