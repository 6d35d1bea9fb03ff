/**
 * Builds reproducible container images: Docker builds them, and their timestamps are then clamped to the commit's time.
 */
import { createHash } from 'node:crypto'
import { createReadStream, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import zlib from 'node:zlib'
import tar from 'tar-stream'
import { compress } from './archive.js'
import { runInFolderForStdout } from './commands.js'
import { ReleaseError } from './release-error.js'

export const architectures = ['amd64', 'arm64'] as const
export type Architecture = (typeof architectures)[number]

export interface ImageOptions {
  /** The folder with the Dockerfile. */
  readonly source: string
  readonly version: string
  /** The commit's time, in seconds since 1970. All later timestamps are set to it. */
  readonly seconds: number
  readonly architecture: Architecture
  /** The output file, for `docker load`. */
  readonly file: string
}

/** Returns the architecture of the Docker engine, or undefined if no engine answers. */
export async function dockerEngineArchitecture(folder: string): Promise<string | undefined> {
  const args = ['version', '--format', '{{.Server.Arch}}']
  return runInFolderForStdout(folder, 'docker', args).then(
    (output) => output.trim(),
    () => undefined,
  )
}

/**
 * Builds one image and writes it to `file`.
 * @throws ReleaseError with Docker's error output
 */
export async function buildDockerImageFile(options: ImageOptions): Promise<void> {
  const { source, version, seconds, architecture, file } = options
  // A unique temporary tag, because the user may already have an image of this version.
  const built = `rookery-release:${version}-${architecture}-${process.pid}`
  const environment = { ROOKERY_IMAGE: built, DOCKER_DEFAULT_PLATFORM: `linux/${architecture}` }
  const docker = (...args: string[]) => runInFolderForStdout(source, 'docker', args, environment)
  const saved = `${file}.saved`
  try {
    // Builds with Compose, as users do, which also works where Docker lacks a builder plugin. It reads NODE_IMAGE and
    // NPM_REGISTRY.
    await docker('compose', '--file', 'docker-compose.node.yml', 'build')
    await docker('save', '--output', saved, built)
    writeFileSync(file, compress(await clampImageTimes(saved, `rookery:${version}`, seconds)))
  } finally {
    rmSync(saved, { force: true })
    await docker('image', 'rm', '--force', built).catch(() => undefined)
  }
}

interface DockerImageConfig {
  readonly created?: string
  readonly history?: readonly { readonly created?: string }[]
  readonly rootfs: { readonly diff_ids: readonly string[] }
}

/**
 * Rewrites a saved image so that no timestamp is later than `seconds`.
 * @param saved the file that `docker save` has written
 * @returns an archive for `docker load`, in the format that every engine reads
 */
export async function clampImageTimes(
  saved: string,
  name: string,
  seconds: number,
): Promise<Buffer> {
  const files = await readTarFilesByName(createReadStream(saved))
  const read = (path: string): Buffer => {
    const found = files.get(path)
    if (found === undefined) throw new ReleaseError(`docker save left out ${path}.`)
    return found
  }
  const [image] = JSON.parse(read('manifest.json').toString()) as [
    { readonly Config: string; readonly Layers: readonly string[] },
  ]
  const layers = await Promise.all(
    image.Layers.map((path) => clampLayerTimes(decompressLayer(read(path)), seconds)),
  )
  const limit = new Date(seconds * 1_000).toISOString()
  const atMost = (created: string | undefined) =>
    created !== undefined && new Date(created).getTime() > seconds * 1_000 ? limit : created
  const { config, architecture, os, variant, ...given } = JSON.parse(
    read(image.Config).toString(),
  ) as DockerImageConfig & Readonly<Record<string, unknown>>
  // Only these fields are kept, because builders also record the machine and container in which they ran.
  const configuration = JSON.stringify({
    architecture,
    ...(variant !== undefined && { variant }),
    os,
    config,
    created: atMost(given.created ?? limit),
    history: given.history?.map((one) => ({ ...one, created: atMost(one.created) })),
    rootfs: { type: 'layers', diff_ids: layers.map((layer) => `sha256:${sha256Hex(layer)}`) },
  })
  const paths = layers.map((layer) => `${sha256Hex(layer)}.tar`)
  const configurationPath = `${sha256Hex(configuration)}.json`
  const manifest = [{ Config: configurationPath, RepoTags: [name], Layers: paths }]
  const contents = new Map<string, Buffer | string>([
    ...layers.map((layer, i) => [paths[i] ?? '', layer] as const),
    [configurationPath, configuration],
    ['manifest.json', JSON.stringify(manifest)],
  ])
  const pack = tar.pack()
  const packed = buffer(pack)
  const mtime = new Date(seconds * 1_000)
  for (const [path, content] of contents) pack.entry({ name: path, mtime }, content)
  pack.finalize()
  return packed
}

async function readTarFilesByName(from: Readable): Promise<ReadonlyMap<string, Buffer>> {
  const found = new Map<string, Buffer>()
  const links = new Map<string, string>()
  for await (const entry of from.pipe(tar.extract())) {
    const { name, type, linkname } = entry.header
    // Some engines save a repeated layer as a symbolic link.
    if (type === 'symlink' && linkname) links.set(name, join(name, '..', linkname))
    else found.set(name, await buffer(entry))
    entry.resume()
  }
  for (const [name, to] of links) {
    const content = found.get(to)
    if (content !== undefined) found.set(name, content)
  }
  return found
}

/** Returns a layer as plain tar. Engines with the containerd image store save layers compressed with gzip or zstd. */
function decompressLayer(layer: Buffer): Buffer {
  const magic = layer.toString('hex', 0, 4)
  if (magic.startsWith('1f8b08')) return zlib.gunzipSync(layer)
  return magic === '28b52ffd' ? zlib.zstdDecompressSync(layer) : layer
}

/**
 * Clamps the timestamps in a layer. A layer with no newer file is left unchanged, because users may have it already.
 */
async function clampLayerTimes(layer: Buffer, seconds: number): Promise<Buffer> {
  const latest = new Date(seconds * 1_000)
  if (!(await hasEntryNewerThan(layer, latest))) return layer
  const pack = tar.pack()
  const packed = buffer(pack)
  for await (const entry of Readable.from([layer]).pipe(tar.extract())) {
    const { header } = entry
    const isNew = header.mtime !== undefined && header.mtime > latest
    // PAX headers repeat the timestamps with fractions of a second, so those entries are removed.
    const pax = Object.entries(header.pax ?? {}).filter(([key]) => !/^[acm]time$/.test(key))
    const mtime = isNew ? latest : header.mtime
    const timed = { ...header, ...(mtime && { mtime }), pax: Object.fromEntries(pax) }
    pack.entry(timed, await buffer(entry))
  }
  pack.finalize()
  return packed
}

async function hasEntryNewerThan(layer: Buffer, latest: Date): Promise<boolean> {
  for await (const entry of Readable.from([layer]).pipe(tar.extract())) {
    if (entry.header.mtime !== undefined && entry.header.mtime > latest) return true
    entry.resume()
  }
  return false
}

function sha256Hex(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex')
}
