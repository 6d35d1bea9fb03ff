/** Builds all files of a release. Nothing is published. */
import { createHash } from 'node:crypto'
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { packFolderAsTarGz } from './archive.js'
import { billOfMaterials } from './bill-of-materials.js'
import { changelogSectionOf } from './changelog.js'
import { runInFolderForStdout, runNpmIn } from './commands.js'
import {
  type Architecture,
  architectures,
  buildDockerImageFile,
  dockerEngineArchitecture,
} from './image.js'
import { toPublishedManifest } from './publishable.js'
import { ReleaseError } from './release-error.js'
import {
  assertSourcesMatchRelease,
  commitTimestampSeconds,
  copyUnignoredFiles,
  type ReleaseTarget,
} from './sources.js'

export interface ReleaseOptions extends ReleaseTarget {
  /** The package's name on npm. */
  readonly name: string
  readonly images: readonly Architecture[]
  /** Reports the current step in a few words. */
  tell(text: string): void
}

/**
 * Builds the release into its folder.
 * @returns the items that were left out, each with the reason
 * @throws ReleaseError if the release cannot be built. Nothing is left in its folder then.
 */
export async function makeRelease(options: ReleaseOptions): Promise<ReadonlyMap<string, string>> {
  const { root, version, folder, isDraft, tell } = options
  await assertSourcesMatchRelease(options)
  const changes = changelogSectionOf(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'), version)
  if (changes === undefined && !isDraft) {
    const where = `CHANGELOG.md has nothing under '## ${version}'`
    throw new ReleaseError(`${where}. Add what is new.`)
  }
  mkdirSync(join(root, '.rookery'), { recursive: true })
  const source = mkdtempSync(join(root, '.rookery/release-'))
  const outputFolder = join(source, 'made')
  const tidy = () => rmSync(source, { recursive: true, force: true })
  process.once('exit', tidy)
  try {
    tell('copies the sources')
    const seconds = await commitTimestampSeconds(root)
    await copyUnignoredFiles(root, source)
    // The names of bundle files depend on the paths of their inputs, so node_modules must be at the same path as in a
    // clone.
    symlinkSync(join(root, 'node_modules'), join(source, 'node_modules'), 'junction')
    mkdirSync(outputFolder)
    writeFileSync(join(outputFolder, 'CHANGES.txt'), changes ?? 'A draft.\n')
    const omitted = await buildImagesAndListOmitted(options, source, outputFolder, seconds)
    tell('builds the package')
    const epoch = { SOURCE_DATE_EPOCH: String(seconds) }
    await runInFolderForStdout(source, process.execPath, ['tools/build.mjs', '--package'], epoch)
    tell('lists what is in it')
    const bill = await billOfMaterials(source, seconds)
    writeFileSync(join(outputFolder, `rookery-${version}.cdx.json`), bill)
    copyFileSync(join(source, 'dist/LICENSES.txt'), join(outputFolder, 'LICENSES.txt'))
    copyFileSync(
      join(source, 'docker-compose.node.yml'),
      join(outputFolder, 'docker-compose.node.yml'),
    )
    tell('packs the chat page')
    const page = `rookery-web-${version}`
    writeFileSync(
      join(outputFolder, `${page}.tar.gz`),
      await packFolderAsTarGz(await exportChatPage(source), page, seconds),
    )
    tell('packs the package')
    await packNpmTarballInto(outputFolder, source, options.name)
    writeFileSync(join(outputFolder, 'SHA256SUMS'), sha256SumsFileOf(outputFolder))
    mkdirSync(folder, { recursive: true })
    for (const file of readdirSync(outputFolder))
      copyFileSync(join(outputFolder, file), join(folder, file))
    return omitted
  } finally {
    process.off('exit', tidy)
    tidy()
  }
}

async function buildImagesAndListOmitted(
  { images, version, tell }: ReleaseOptions,
  source: string,
  outputFolder: string,
  seconds: number,
): Promise<ReadonlyMap<string, string>> {
  const own = images.length > 0 ? await dockerEngineArchitecture(source) : undefined
  const omitted = new Map<string, string>()
  for (const architecture of architectures) {
    const image = `the image for ${architecture}`
    const isWanted = images.includes(architecture)
    if (own === undefined || !isWanted) {
      omitted.set(image, isWanted ? 'no Docker engine answers' : 'not requested')
      continue
    }
    tell(`builds ${image}`)
    const file = join(outputFolder, `rookery-${version}-image-${architecture}.tar.gz`)
    await buildDockerImageFile({ source, version, seconds, architecture, file }).catch(
      (error: Error) => {
        if (architecture === own || !(error instanceof ReleaseError)) throw error
        // This is not fatal, because the base image for another architecture may be unavailable.
        omitted.set(image, error.message.split('\n').at(-1) ?? '')
      },
    )
  }
  return omitted
}

/**
 * Exports a chat page that works for any federation, because it asks for an invite.
 * @returns the page's folder
 */
async function exportChatPage(source: string): Promise<string> {
  const importBuilt = (file: string) => import(pathToFileURL(join(source, 'dist', file)).href)
  const { loadSiteFiles }: typeof import('../../client/web/site-files.js') = await importBuilt(
    'client/web/site-files.js',
  )
  const { exportSite }: typeof import('../../client/web/export-site.js') = await importBuilt(
    'client/web/export-site.js',
  )
  const folder = join(source, 'site')
  exportSite(loadSiteFiles({ mixnet: { kind: 'nym' } }), folder)
  return folder
}

async function packNpmTarballInto(
  outputFolder: string,
  source: string,
  name: string,
): Promise<void> {
  const file = join(source, 'package.json')
  const manifest = toPublishedManifest(JSON.parse(readFileSync(file, 'utf8')), name)
  writeFileSync(file, `${JSON.stringify(manifest, undefined, 2)}\n`)
  await runNpmIn(source, ['pack', '--ignore-scripts', '--pack-destination', outputFolder])
}

/** Returns the SHA-256 sums of a folder's files, in the format of `sha256sum --check`. */
function sha256SumsFileOf(folder: string): string {
  const sums = readdirSync(folder)
    .sort()
    .map((name) => {
      const hash = createHash('sha256')
        .update(readFileSync(join(folder, name)))
        .digest('hex')
      return `${hash}  ${name}\n`
    })
  return sums.join('')
}
