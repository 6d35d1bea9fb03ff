/** Bundles are distributed with the licenses of the packages in them. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { repositoryFile } from '../support/vectors.js'

/** Returns the title of each entry, and whether the entry contains the grant of a license. */
function entriesOf(text: string): Map<string, boolean> {
  const grant =
    /Permission is hereby granted|Grant of Copyright License|Each Contributor hereby grants|GNU GENERAL PUBLIC LICENSE/
  const entries = text.split('\n----\n\n')
  return new Map(entries.map((entry) => [entry.split(' ')[0] ?? '', grant.test(entry)]))
}

t.test('every entry of LICENSES.txt has the text of its license', async (t) => {
  const entries = entriesOf(readFileSync(repositoryFile('dist/LICENSES.txt'), 'utf8'))
  t.ok(entries.has('swagger-ui-dist'))
  t.notOk(entries.has('libp2p'), 'dependencies come with their own')
  t.strictSame(
    [...entries].filter(([, hasText]) => !hasText),
    [],
  )
})

t.test('the chat site has the licenses of its own code and of its packages', async (t) => {
  const file = loadSiteFiles({ mixnet: { kind: 'nym' } }).get('LICENSES.txt')
  t.equal(file?.type, 'text/plain; charset=utf-8')
  const entries = entriesOf(Buffer.from(file?.content ?? []).toString())
  for (const name of [
    'Rookery',
    'preact',
    'ts-mls',
    'libheif-js',
    'mediabunny',
    '@nymproject/sdk',
    '@zxcvbn-ts/language-common',
  ]) {
    t.equal(entries.get(name), true, name)
  }
})

t.test('the build fails for a bundled package without a license file', async (t) => {
  const { licensesOf } = await import(repositoryFile('tools/bundled-licenses.mjs').href)
  const place = t.testdir({ NOTICE: 'A notice is no license.' })
  const root = fileURLToPath(repositoryFile('.'))
  t.throws(() => licensesOf(root, [{ name: 'bare', place }]), /bare has no license file/)
})
