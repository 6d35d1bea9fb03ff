/** The checks of the sources must find the same files in a source archive as in a clone. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import { listSourceFiles } from '../support/source-files.js'
import { repositoryFile } from '../support/vectors.js'

t.test('without git, the rules of .gitignore decide which files are sources', async (t) => {
  const root = t.testdir({
    '.gitignore': readFileSync(repositoryFile('.gitignore')),
    '.env': '',
    '.env.example': '',
    'packed.tgz': '',
    node_modules: { 'a.js': '' },
    release: { 'notes.txt': '' },
    test: { fixtures: { 'old.tgz': '' }, dist: { 'a.js': '' } },
    tools: { release: { 'a b.ts': '' }, docker: { server: { Caddyfile: '', data: { a: '' } } } },
  })
  t.strictSame(listSourceFiles(root).sort(), [
    '.env.example',
    '.gitignore',
    'test/fixtures/old.tgz',
    'tools/docker/server/Caddyfile',
    'tools/release/a b.ts',
  ])
})
