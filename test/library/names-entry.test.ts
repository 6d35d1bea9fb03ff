/** Tests that `rookery/names` stays light, in Node.js and in browsers. */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import t from 'tap'
import { openNames } from '../../client/library/names.js'
import { repositoryFile } from '../support/vectors.js'

/** Returns the files and packages that are reachable from `rookery/names`. */
async function reachableFiles(platform: 'node' | 'browser', follows: (file, kind) => boolean) {
  const root = fileURLToPath(repositoryFile('.'))
  const { metafile } = await build({
    stdin: { contents: "export * from 'rookery/names'", resolveDir: root },
    absWorkingDir: root,
    platform,
    bundle: true,
    format: 'esm',
    write: false,
    metafile: true,
  })
  const files = new Set(['<stdin>'])
  for (const file of files)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (follows(file, kind)) files.add(path)
  return [...files].join('\n')
}

for (const platform of ['node', 'browser'] as const) {
  t.test(`no MLS, SQLite, libp2p or sharp is reachable: ${platform}`, async (t) => {
    const files = await reachableFiles(platform, () => true)
    t.match(files, /sdk-transport/)
    t.notMatch(files, /ts-mls|sqlite|libp2p|sharp/)
  })

  t.test(`without openNames, no Nym client is reachable: ${platform}`, async (t) => {
    const files = await reachableFiles(
      platform,
      (file, kind) => kind !== 'dynamic-import' || !/library\/names(-browser)?\.js/.test(file),
    )
    t.match(files, /checkpoints\/proof-file/)
    t.notMatch(files, /client\/mixnet|nymproject/)
  })
}

t.test('wrong options are refused before any connection', async (t) => {
  const mixnet = { kind: 'local', apiUrl: 'http://127.0.0.1:9/api' }
  for (const options of [{}, { invite: 'rookery:00' }, { home: 'a' }])
    await t.rejects(openNames({ mixnet, ...options }), { code: 'invalid-input' })
})
