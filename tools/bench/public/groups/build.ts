/** Loads the parts of one build that the model runs. Import this only after the simulated clock is installed. */
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { speedUpClientCrypto } from '../../../year/fast-crypto.js'

export type Build = typeof import('../../../../client/core/hpke-suite.js') &
  typeof import('../../../../client/library/homes/open-in-place.js') &
  typeof import('../../../../client/library/homes/storage-location.js') &
  typeof import('../../../../client/mixnet/stream/pacer.js') &
  typeof import('../../../../client/mixnet/traffic-modes.js') &
  typeof import('../../../../client/mixnet/transport.js') &
  typeof import('../../../../client/store/portable-sealing.js') &
  typeof import('../../../year/known-signatures.js') &
  typeof import('../../../year/town.js')

const modules = [
  'client/core/hpke-suite.js',
  'client/library/homes/open-in-place.js',
  'client/library/homes/storage-location.js',
  'client/mixnet/stream/pacer.js',
  'client/mixnet/traffic-modes.js',
  'client/mixnet/transport.js',
  'client/store/portable-sealing.js',
  'tools/year/known-signatures.js',
  'tools/year/town.js',
]

/** @param folder A built clone. An installed package is not enough, because it lacks `tools/year`. */
export async function loadBuild(folder: string): Promise<Build> {
  const build = {} as Build
  for (const path of modules)
    Object.assign(build, await import(pathToFileURL(resolve(folder, 'dist', path)).href))
  const { p256 } = createRequire(resolve(folder, 'package.json'))('@noble/curves/nist.js')
  speedUpClientCrypto({ ...build, p256 })
  build.cacheSignatureChecks()
  return build
}
