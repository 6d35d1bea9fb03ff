// Lists the packages that the web pages bundle, and collects their licenses, which must be distributed with the bundles.
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'

/**
 * Finds the packages that bundled files belong to.
 * @param inputs the files that were bundled, relative to the repository
 * @returns the packages, sorted and without duplicates
 */
export function bundledPackages(root, inputs) {
  // esbuild also lists the files that a package leaves out of browser builds.
  const folders = inputs
    .filter((file) => !file.startsWith('(disabled):'))
    .map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll(sep, '/'))?.[0])
  const found = new Map()
  for (const folder of new Set(folders)) {
    if (folder === undefined) continue
    const place = join(root, folder)
    const { name, version, license } = JSON.parse(readFileSync(join(place, 'package.json'), 'utf8'))
    found.set(`${name}@${version}`, { name, version, license, place })
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one)
}

/** Files that a redistribution has to include: licenses, and notices about included works. */
const legalFile = /licen[cs]e|^notice/i
const licenseFile = /^licen[cs]e/i

/** Packages that are published without their license's text, with a file in the repository that has the same text. */
const missingLicenses = {
  '@nymproject/sdk': 'LICENSE',
  '@zxcvbn-ts/core': 'tools/zxcvbn-ts-license.txt',
  '@zxcvbn-ts/language-common': 'tools/zxcvbn-ts-license.txt',
}

/** The LGPL and the MPL require saying where the source is. The LGPL also requires the text of the GPL. */
const copyleftPackages = {
  'libheif-js': {
    notice: [
      'The files libheif.js and libheif.wasm are unmodified copies from this package. They contain libheif and libde265,',
      'copyright Dirk Farin and struktur AG, which are covered by the GNU LGPL 3. Rookery loads them at run time to decode',
      'HEIC pictures. You may replace them with your own build. Source and build scripts:',
      'https://github.com/strukturag/libheif',
      'https://github.com/strukturag/libde265',
      'https://github.com/catdad-experiments/libheif-js',
    ],
    license: 'libheif-wasm/LICENSE',
  },
  mediabunny: {
    notice: [
      'The file video-worker.js contains this package, unmodified. Its source is in the folder src of the npm package,',
      'and at https://github.com/Vanilagy/mediabunny',
    ],
    license: 'LICENSE',
  },
}

/**
 * Returns the text of LICENSES.txt: Rookery's license, then the licenses and notices of the packages.
 * @throws Error if the license text of a package is unknown
 */
export function licensesOf(root, packages) {
  const entry = (title, files) =>
    `${title}\n\n${files.map((file) => readFileSync(file, 'utf8').trim()).join('\n\n')}\n`
  const entries = packages.map(({ name, version, license, place }) => {
    const title = `${name} ${version} (${license})`
    const copyleft = copyleftPackages[name]
    if (copyleft)
      return entry([title, '', ...copyleft.notice].join('\n'), [join(place, copyleft.license)])
    const names = readdirSync(place)
      .filter((one) => legalFile.test(one))
      .sort()
    const files = names.map((one) => join(place, one))
    if (!names.some((one) => licenseFile.test(one))) {
      if (!(name in missingLicenses)) {
        throw new Error(`${name} has no license file. Add it to tools/bundled-licenses.mjs.`)
      }
      files.unshift(join(root, missingLicenses[name]))
    }
    return entry(title, files)
  })
  return [entry('Rookery (Apache-2.0)', [join(root, 'LICENSE')]), ...entries].join('\n----\n\n')
}
