/**
 * Builds the image as a release does, and creates a node with it. compose.slow.test.ts runs later, and finds the layers
 * in the engine's cache.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { buildDockerImageFile, dockerEngineArchitecture } from '../../tools/release/image.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { runOrThrow } from './commands.js'
import { findEngine, nodeImage } from './engine.js'

const version = `0.0.0-test.${process.pid}`
const image = `rookery:${version}`
const engine = await findEngine()
const skip = engine.present ? false : engine.reason

const pathOf = (file: string) => fileURLToPath(repositoryFile(file))

async function mebibytesOf(name: string): Promise<number> {
  const { stdout } = await runOrThrow('docker', ['image', 'inspect', '-f', '{{.Size}}', name])
  return Number(stdout) / 1_024 / 1_024
}

t.test('the image of a release loads, and creates a node with its secrets', { skip }, async (t) => {
  if (!engine.present) return
  const folder = mkdtempSync(join(tmpdir(), 'rookery-image-'))
  const secret = pathOf('tools/docker/passphrase.example')
  const project = ['-p', `rookery-test-${process.pid}`, '-f', pathOf('docker-compose.node.yml')]
  const compose = (...args: string[]) =>
    runOrThrow('docker', ['compose', ...project, ...args], {
      secondsMax: 600,
      environment: {
        ROOKERY_IMAGE: image,
        ROOKERY_PASSPHRASE_FILE: secret,
        ROOKERY_DASHBOARD_TOKEN_FILE: secret,
      },
    })
  t.teardown(async () => {
    rmSync(folder, { recursive: true, force: true })
    await compose('down', '--volumes')
    await runOrThrow('docker', ['image', 'rm', '--force', image])
    await engine.stop()
  })

  const source = pathOf('.')
  const architecture = (await dockerEngineArchitecture(source)) === 'arm64' ? 'arm64' : 'amd64'
  const file = join(folder, 'image.tar.gz')
  process.env.NODE_IMAGE = nodeImage
  // The files of the base image are older than this timestamp, so the engine recognises its layers and need not unpack
  // them.
  const seconds = Math.floor(Date.now() / 1_000)
  await buildDockerImageFile({ source, version, seconds, architecture, file })
  await runOrThrow('docker', ['load', '--input', file], { secondsMax: 600 })

  const mebibytes = (await mebibytesOf(image)) - (await mebibytesOf(nodeImage))
  t.comment(`image: ${mebibytes.toFixed(0)} MiB above ${nodeImage}`)
  t.ok(mebibytes < 120, 'the image carries no compiler')

  const init = ['rookery-node', 'init', '--json']
  const { stdout } = await compose('run', '--rm', '-T', '--no-deps', 'node', ...init)
  matches(t, JSON.parse(stdout), { federationId: /^[0-9a-f]{64}$/ })
})
