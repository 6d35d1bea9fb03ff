// The Nym SDK's worker script wraps one client in one WASM instance. The packet stream (client/mixnet/stream) needs
// many instances, each with its own globals. This module copies the script's JavaScript bindings into a
// function, which is declared in client/mixnet/stream/sdk-bindings.d.ts.
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

const globals = [
  'console',
  'fetch',
  'WebSocket',
  'setTimeout',
  'clearTimeout',
  'setInterval',
  'clearInterval',
]

/** Matches the name of a function that the WASM code imports, and captures the first four digits of its hash. */
const hashedName = /^__wbg_\w+_([0-9a-f]{4})[0-9a-f]{12}$/

/** Replaces those names with the captured digits. Hashes do not compress, so this makes the page's worker much smaller. */
function shortenImportNames(bindings) {
  const taken = new Set()
  return bindings.replace(/imports\.wbg\.(\w+) =/g, (_, name) => {
    const short = name.replace(hashedName, '$1')
    if (taken.has(short)) throw new Error(`The short name of ${name} is taken. Keep more digits.`)
    taken.add(short)
    return `imports.wbg['${short}'] =`
  })
}

/**
 * Writes the bindings to dist/.
 * @param root the repository's root, whose dist/ the compiler has already filled
 */
export function writeNymBindings(root) {
  const sdk = dirname(createRequire(import.meta.url).resolve('@nymproject/sdk/package.json'))
  const script = readFileSync(join(sdk, 'web-worker-0.js'), 'utf8')
  const from = script.indexOf('\n  let wasm;\n')
  const to = script.indexOf('\n  async function __wbg_init(')
  if (from < 0 || to < from)
    throw new Error('The worker of @nymproject/sdk has changed. Adapt tools/nym-bindings.mjs.')
  // The SDK's package for Node.js has the same WASM code, but uses another name for its imports, so both names are
  // provided.
  const code = `// Generated from @nymproject/sdk (Apache-2.0) by tools/nym-bindings.mjs.
export async function instantiate(compiled, scope) {
  const { ${globals.join(', ')} } = scope
  const global = scope, globalThis = scope, self = scope, window = undefined, module = undefined
${shortenImportNames(script.slice(from, to))}
  const provided = __wbg_get_imports().wbg
  const wbg = new Proxy({}, { get: (_, name) => provided[name.replace(${hashedName}, '$1')] })
  wasm = (await WebAssembly.instantiate(compiled, { wbg, __wbindgen_placeholder__: wbg })).exports
  wasm.__wbindgen_start()
  return { memory: wasm.memory, start: (onMessage, options) => new NymClient(onMessage, options) }
}
`
  const path = 'client/mixnet/stream/sdk-bindings'
  writeFileSync(join(root, 'dist', `${path}.js`), code)
  copyFileSync(join(root, `${path}.d.ts`), join(root, 'dist', `${path}.d.ts`))
}
