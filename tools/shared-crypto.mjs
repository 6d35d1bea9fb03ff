// Bundles the cryptography of the chat page and its mixnet worker into one script, so that a browser downloads it once.
// The worker has to be a classic script, because it loads the Nym SDK with `importScripts`, so it cannot share the
// page's chunks. This script is valid both as a classic script and as a module, and passes its exports in a global.
import { basename } from 'node:path'
import { build } from 'esbuild'

const globalName = 'rookeryCrypto'
const namespace = 'shared crypto'
const hasOwnCopy = /[/\\](@(noble|scure)[/\\]|record-values\.js$)/

/** The exports of the script. The build fails if the page or the worker imports another name from these modules. */
const exportsByModule = {
  '@noble/ciphers/aes.js': ['ctr', 'gcm', 'gcmsiv'],
  '@noble/curves/ed25519.js': ['ed25519', 'x25519'],
  '@noble/curves/nist.js': ['p256'],
  '@noble/hashes/blake3.js': ['blake3'],
  '@noble/hashes/hkdf.js': ['hkdf'],
  '@noble/hashes/hmac.js': ['hmac'],
  '@noble/hashes/scrypt.js': ['scryptAsync'],
  '@noble/hashes/sha2.js': ['sha256', 'sha512'],
  '@noble/hashes/utils.js': ['bytesToHex', 'concatBytes', 'hexToBytes', 'utf8ToBytes'],
  '@scure/base': ['base32', 'base32nopad', 'base58', 'base64', 'base64url', 'base64urlnopad'],
}

/**
 * Writes the shared script.
 * @param root the repository's root
 * @param options the esbuild options that all scripts of the page have in common
 * @returns esbuild's metafile, and the plugins with which the page and the worker use the script
 */
export async function buildSharedCrypto(root, options) {
  const imports = Object.entries(exportsByModule).map(
    ([module, names]) => `import { ${names} } from '${module}'`,
  )
  const assignment = `globalThis.${globalName} = { ${Object.values(exportsByModule).flat()} }`
  const { metafile } = await build({
    ...options,
    stdin: { contents: [...imports, assignment].join('\n'), resolveDir: root },
    entryNames: 'crypto-[hash]',
    format: 'iife',
  })
  const file = basename(Object.keys(metafile.outputs)[0])
  return {
    metafile,
    pagePlugin: pluginLoadingWith(`import './${file}'`),
    workerPlugin: pluginLoadingWith(`importScripts('${file}')`),
  }
}

/** Returns an esbuild plugin that replaces the shared modules with `loadStatement` and reads of the global. */
function pluginLoadingWith(loadStatement) {
  const names = Object.values(exportsByModule).flat()
  const contents = `${loadStatement}\nexport const { ${names} } = ${globalName}`
  return {
    name: namespace,
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /./, namespace }, ({ path }) => ({ path, external: true }))
      // Modules that load on demand, such as the curve of secret polls and the check of records, keep their own copies. The functions that they
      // alone need would otherwise be part of the first load.
      onResolve({ filter: /^@(noble|scure)\// }, ({ path, importer }) => {
        const isShared = path in exportsByModule && !hasOwnCopy.test(importer)
        return isShared ? { path: 'tools/shared-crypto.mjs', namespace } : undefined
      })
      onLoad({ filter: /./, namespace }, () => ({ contents }))
    },
  }
}
