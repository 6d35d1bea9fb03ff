/** Tests what `npm run release` rejects, and what it takes from the changelog. */
import { createHash } from 'node:crypto'
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import zlib from 'node:zlib'
import t from 'tap'
import tar from 'tar-stream'
import { packFolderAsTarGz } from '../../tools/release/archive.js'
import { billOfMaterials } from '../../tools/release/bill-of-materials.js'
import { changelogSectionOf } from '../../tools/release/changelog.js'
import { clampImageTimes } from '../../tools/release/image.js'
import { toPublishedManifest } from '../../tools/release/publishable.js'
import { ReleaseError } from '../../tools/release/release-error.js'
import { assertSourcesMatchRelease, copyUnignoredFiles } from '../../tools/release/sources.js'
import { temporaryDirectory } from '../node/support/directory.js'
import { matches } from '../support/matches.js'
import { root, run } from './install.js'

const version = '1.2.3'

t.test(
  'sources with another version or uncommitted changes are rejected with a reason',
  async (t) => {
    const root = temporaryDirectory(t)
    const git = (...args: string[]) =>
      run('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], { cwd: root })
    const folder = join(root, 'release', version)
    const check = (changed = {}) =>
      assertSourcesMatchRelease({ root, version, folder, isDraft: false, ...changed })
    const refuses = (reason: RegExp, changed = {}) =>
      t.rejects(check(changed), { constructor: ReleaseError, message: reason })

    writeFileSync(join(root, 'package.json'), JSON.stringify({ version }))
    writeFileSync(join(root, '.gitignore'), 'release\n')
    await git('init', '--quiet')
    await refuses(/Commit these changes first, or undo them: \.gitignore, package\.json$/)
    await t.resolves(check({ isDraft: true }))
    await git('add', '--all')
    await git('commit', '--quiet', '--message', 'one')
    await t.resolves(check())
    await refuses(/'next' is no version/, { version: 'next' })
    await refuses(/package\.json has version 1\.2\.3\. For 2\.0\.0 run: npm version/, {
      version: '2.0.0',
    })

    await git('tag', `v${version}`)
    await t.resolves(check())
    await git('commit', '--quiet', '--allow-empty', '--message', 'two')
    await refuses(/v1\.2\.3 is already another commit/)

    mkdirSync(folder, { recursive: true })
    await t.resolves(check({ isDraft: true }))
    writeFileSync(join(folder, 'notes'), '')
    await refuses(/is not empty/, { isDraft: true })
  },
)

t.test('a release is built from the files that git does not ignore', async (t) => {
  const root = temporaryDirectory(t)
  for (const name of ['kept', 'left', '.gitignore']) writeFileSync(join(root, name), 'left\n')
  await run('git', ['init', '--quiet'], { cwd: root })
  const copy = temporaryDirectory(t)
  await copyUnignoredFiles(root, copy)
  t.strictSame((await run('ls', ['-A', copy])).stdout, '.gitignore\nkept\n')
})

t.test('archives and bills of materials are reproducible', async (t) => {
  const folder = temporaryDirectory(t)
  const file = join(folder, 'page')
  const made = []
  for (const day of [10, 11]) {
    writeFileSync(file, 'the same')
    utimesSync(file, new Date(), new Date(Date.UTC(2026, 10, day)))
    const archive = await packFolderAsTarGz(folder, 'site', 1_700_000_000)
    made.push({ archive, bill: await billOfMaterials(root, 1_700_000_000) })
  }
  const [one, other] = made
  t.ok(one?.archive.equals(other?.archive ?? Buffer.alloc(0)))
  t.equal(one?.bill, other?.bill)
  const { components } = JSON.parse(one?.bill ?? '') as { components: { name: string }[] }
  const names = components.map(({ name }) => name)
  t.ok(names.includes('ws') && names.includes('preact'), 'fetched, and bundled')
  t.notOk(names.includes('typescript'))
})

t.test('the release notes are the changelog section of the version', async (t) => {
  const changelog =
    '# Changelog\n\n## 1.2.3\n\nNew.\n\n### Fixed\n\n- a\n\n## 1.2.2\n\n## 1.2\n\nold\n'
  t.equal(changelogSectionOf(changelog, '1.2.3'), 'New.\n\n### Fixed\n\n- a\n')
  t.equal(changelogSectionOf(changelog, '1.2.2'), undefined, 'nothing in it')
  t.equal(changelogSectionOf(changelog, '1'), undefined)
})

t.test('the published package.json can be renamed, and has no development fields', async (t) => {
  const sources = { name: 'rookery', private: true, scripts: {}, devDependencies: {}, bin: {} }
  const publishConfig = { access: 'public' }
  t.strictSame(toPublishedManifest(sources, '@a/b'), { name: '@a/b', bin: {}, publishConfig })
})

/** Writes the output of `docker save` for an image with one layer, built at the given time. */
async function savedImage(
  file: string,
  builtAt: Date,
  compress = (layer: Buffer) => layer,
): Promise<void> {
  const layer = tar.pack()
  const packed = buffer(layer)
  layer.entry({ name: 'etc/old', mtime: new Date(1_000_000) }, 'of the base image')
  layer.entry({ name: 'opt/new', mtime: builtAt, mode: 0o600, uid: 1_000 }, 'ours')
  layer.finalize()
  const content = await packed
  const configuration = {
    architecture: 'amd64',
    os: 'linux',
    config: { User: 'node' },
    container: `drawn at ${builtAt}`,
    created: builtAt,
    history: [{ created: new Date(1_000_000) }, { created: builtAt }],
    rootfs: { type: 'layers', diff_ids: ['sha256:of before'] },
  }
  const manifest = [{ Config: 'a.json', RepoTags: ['built:1'], Layers: ['a/layer.tar'] }]
  const saved = tar.pack()
  const written = buffer(saved)
  saved.entry({ name: 'a/layer.tar' }, compress(content))
  saved.entry({ name: 'a.json' }, JSON.stringify(configuration))
  saved.entry({ name: 'manifest.json' }, JSON.stringify(manifest))
  saved.finalize()
  writeFileSync(file, await written)
}

for (const [format, compress] of Object.entries({
  gzip: zlib.gzipSync,
  zstd: zlib.zstdCompressSync,
})) {
  const skip = compress === undefined && `this Node.js has no ${format}`
  t.test(`layers in ${format} give the same image as plain ones`, { skip }, async (t) => {
    const file = join(temporaryDirectory(t), 'saved.tar')
    // A layer from before the commit is kept, and a later one is rewritten.
    for (const builtAt of [new Date('2020-01-01'), new Date('2026-01-01')]) {
      await savedImage(file, builtAt)
      const plain = await clampImageTimes(file, 'rookery', 1_700_000_000)
      await savedImage(file, builtAt, compress)
      t.ok(plain.equals(await clampImageTimes(file, 'rookery', 1_700_000_000)))
    }
  })
}

t.test('an image is identical whenever it was built', async (t) => {
  const file = join(temporaryDirectory(t), 'saved.tar')
  const images = []
  for (const day of [10, 11]) {
    await savedImage(file, new Date(Date.UTC(2026, 10, day, 1, 2, 3, 4)))
    images.push(await clampImageTimes(file, `rookery:${version}`, 1_700_000_000))
  }
  const [one, other] = images
  t.ok(one?.equals(other ?? Buffer.alloc(0)))
  const found = new Map<string, Buffer>()
  for await (const entry of Readable.from([one]).pipe(tar.extract())) {
    found.set(entry.header.name, await buffer(entry))
  }
  const read = (name: string) => JSON.parse(found.get(name)?.toString() ?? '')
  const [{ Config, RepoTags, Layers }] = read('manifest.json')
  t.strictSame(RepoTags, [`rookery:${version}`])
  const layer = found.get(Layers[0])
  const hash = createHash('sha256')
    .update(layer ?? '')
    .digest('hex')
  matches(t, read(Config), {
    config: { User: 'node' },
    created: '2023-11-14T22:13:20.000Z',
    rootfs: { diff_ids: [`sha256:${hash}`] },
  })
  const headers = []
  for await (const entry of Readable.from([layer]).pipe(tar.extract())) {
    headers.push(entry.header)
    entry.resume()
  }
  matches(t, headers, [
    { name: 'etc/old', mtime: new Date(1_000_000) },
    { name: 'opt/new', mtime: new Date(1_700_000_000_000), mode: 0o600, uid: 1_000 },
  ])
})
