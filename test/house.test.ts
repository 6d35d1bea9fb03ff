/** Checks the repository's conventions: the allowed imports between folders, and a tidy file tree. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import ts from 'typescript-5'
import { matches } from './support/matches.js'
import { listSourceFiles } from './support/source-files.js'
import { repositoryFile } from './support/vectors.js'

const root = fileURLToPath(repositoryFile('.'))

interface Layer {
  /** The folder. Longer paths are listed first, because a file belongs to the first folder that contains it. */
  readonly folder: string
  /** The other folders that this folder may import. */
  readonly mayImport: readonly string[]
  /** The prefixes of the packages and Node.js modules that it may import. Undefined if all are allowed. */
  readonly packages?: readonly string[]
}

const portable = ['@noble/', '@scure/base', 'protobufjs/minimal.js']

/** The differences between operating systems. Each folder that runs only in Node.js may import them. */
const system = 'client/platform/system/'

/** Nym's packet formats, which nodes and the local mixnet share. */
const nymWire = 'client/mixnet/wire/'

/** The folders that cli, tui and rpc all import. A test below narrows them down to the library's entry points. */
const belowCommands = ['proto/', 'client/library/', 'client/platform/files/', system]

const layers: readonly Layer[] = [
  { folder: system, mayImport: [], packages: ['node:'] },
  { folder: 'client/platform/sqlite/', mayImport: [], packages: ['node:fs', 'better-sqlite3'] },
  {
    folder: 'client/platform/native/',
    mayImport: ['proto/'],
    packages: ['node:crypto', 'node:module', '@chainsafe/blst'],
  },
  {
    folder: 'client/platform/files/',
    mayImport: [system],
    packages: ['node:', 'jsonc-parser', 'qr', 'sharp'],
  },
  {
    folder: 'client/platform/command-line/',
    mayImport: [system],
    packages: ['yargs', 'fastest-levenshtein'],
  },
  { folder: 'cluster/rules/', mayImport: ['proto/'], packages: [] },
  { folder: nymWire, mayImport: [], packages: ['node:', '@noble/', 'hash-wasm'] },
  { folder: 'client/mixnet/', mayImport: ['proto/', nymWire, system] },
  {
    folder: 'client/core/',
    mayImport: ['proto/', 'client/mixnet/'],
    packages: ['@noble/', '@hpke/core'],
  },
  {
    folder: 'client/messaging/',
    mayImport: ['proto/', 'client/mixnet/', 'client/core/'],
    packages: ['@noble/', 'ts-mls', '@hpke/core'],
  },
  {
    folder: 'client/doctor/',
    mayImport: ['proto/', 'client/mixnet/', 'client/core/'],
    packages: [],
  },
  { folder: 'client/nymchat/', mayImport: ['proto/', 'client/mixnet/', 'client/core/'] },
  {
    folder: 'client/store/',
    mayImport: [
      ...['proto/', 'client/mixnet/', 'client/core/', 'client/messaging/'],
      ...['client/platform/sqlite/', 'client/nymchat/', 'client/platform/files/', system],
    ],
  },
  {
    folder: 'client/library/',
    mayImport: [
      ...['proto/', 'client/mixnet/', 'client/core/', 'client/messaging/', 'client/store/'],
      ...['client/platform/files/', 'client/platform/native/', 'client/nymchat/', system],
      'client/doctor/',
    ],
  },
  {
    folder: 'client/rpc/',
    mayImport: belowCommands,
    packages: ['node:', '@scure/base', 'json-rpc-2.0', 'typebox'],
  },
  {
    folder: 'client/tui/',
    mayImport: [...belowCommands, 'client/rpc/'],
    packages: ['node:', '@scure/base', 'get-east-asian-width'],
  },
  {
    folder: 'client/cli/',
    mayImport: [
      ...belowCommands,
      'client/rpc/',
      'client/tui/',
      'client/platform/command-line/',
      'client/',
    ],
  },
  {
    folder: 'client/',
    mayImport: [
      ...['proto/', 'client/mixnet/', 'client/core/', 'client/messaging/', 'client/store/'],
      ...[
        'client/nymchat/',
        'client/library/',
        'client/platform/files/',
        'client/platform/command-line/',
      ],
      ...['client/platform/native/', system],
    ],
  },
  {
    folder: 'tools/localnet/',
    mayImport: ['proto/nym-api/', nymWire, system, 'client/platform/sqlite/'],
    packages: ['node:', '@noble/', '@scure/base', 'ws', 'hash-wasm'],
  },
  { folder: 'proto/nym-api/', mayImport: [], packages: ['@scure/base'] },
  { folder: 'proto/', mayImport: ['proto/nym-api/'], packages: portable },
  { folder: 'cluster/', mayImport: ['proto/', 'cluster/rules/'] },
  {
    folder: 'node/',
    mayImport: [
      ...['proto/', 'proto/nym-api/', 'cluster/', 'cluster/rules/'],
      ...['client/mixnet/', nymWire, 'client/doctor/', 'client/platform/sqlite/', system],
      ...['client/platform/files/', 'client/platform/native/', 'client/platform/command-line/'],
    ],
  },
  {
    folder: 'tools/',
    mayImport: [
      ...['proto/', 'cluster/', 'cluster/rules/', 'client/', 'client/mixnet/', 'client/core/'],
      ...['client/messaging/', 'client/store/', 'client/nymchat/', 'client/library/', 'node/'],
      ...['client/platform/sqlite/', 'client/platform/files/', 'client/platform/command-line/'],
      ...['client/platform/native/', 'tools/localnet/', 'client/cli/', 'client/rpc/', system],
      nymWire,
    ],
  },
]

const tracked = listSourceFiles(root)

function layerOf(file: string): Layer | undefined {
  return layers.find((layer) => file.startsWith(layer.folder))
}

/** Returns the imports of a source file. Relative paths become repository paths, and package names are unchanged. */
function importsOf(file: string): string[] {
  const { importedFiles } = ts.preProcessFile(readFileSync(join(root, file), 'utf8'), true, true)
  return importedFiles.map(({ fileName }) =>
    fileName.startsWith('.') ? posix.join(posix.dirname(file), fileName) : fileName,
  )
}

/** Returns why a folder must not import `target`, or undefined if it may. */
function importFault(layer: Layer, target: string, isFile: boolean): string | undefined {
  if (!isFile) {
    const allowed = layer.packages?.some((prefix) => target.startsWith(prefix)) ?? true
    return allowed ? undefined : `${layer.folder} must not use the package ${target}`
  }
  const other = layerOf(target)
  if (other === undefined) return `${layer.folder} must not import ${target}`
  if (other === layer || layer.mayImport.includes(other.folder)) return undefined
  return `${layer.folder} must not import ${other.folder}`
}

t.test('each folder imports only the folders and packages that it may', async (t) => {
  const sources = tracked.filter((file) => /\.tsx?$/.test(file) && !/^test\//.test(file))
  t.ok(sources.length > 20, 'the sources are found')
  for (const file of sources) {
    const layer = layerOf(file)
    if (layer === undefined) {
      t.fail(`${file} belongs to no layer`)
      continue
    }
    for (const target of importsOf(file)) {
      const isFile =
        ['.ts', '.tsx'].some((end) => existsSync(join(root, target.replace(/\.js$/, end)))) ||
        target.includes('/generated/')
      const fault = importFault(layer, target, isFile)
      t.equal(fault, undefined, `${file} -> ${target}`)
    }
  }
})

t.test('a forbidden import is found', async (t) => {
  const rules = layers.find(({ folder }) => folder === 'cluster/rules/')
  const localnet = layers.find(({ folder }) => folder === 'tools/localnet/')
  if (rules === undefined || localnet === undefined) throw new Error('A layer is missing.')
  t.match(importFault(rules, 'node:crypto', false), /must not use/)
  t.match(importFault(rules, 'node/main.ts', true), /must not import/)
  t.match(importFault(localnet, 'proto/basics/bytes.ts', true), /must not import/)
  t.equal(importFault(localnet, 'ws', false), undefined)
  t.equal(importFault(rules, 'proto/decisions/quorum.ts', true), undefined)
})

/** Returns the source files that a file imports, including those of `import()` and those that provide only types. */
function needsOf(file: string): string[] {
  return importsOf(file).map((target) => {
    const view = target.replace(/\.js$/, '.tsx')
    return existsSync(join(root, view)) ? view : target.replace(/\.js$/, '.ts')
  })
}

/** Returns an import cycle that leads from a file back to itself, or undefined if there is none. */
function cycleOf(
  file: string,
  imports: ReadonlyMap<string, readonly string[]>,
): string[] | undefined {
  const cameFrom = new Map<string, string>()
  const waiting = [file]
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    for (const target of imports.get(at) ?? []) {
      if (cameFrom.has(target)) continue
      cameFrom.set(target, at)
      waiting.push(target)
    }
  }
  if (!cameFrom.has(file)) return undefined
  const way = [file]
  for (let at = cameFrom.get(file); at !== undefined && at !== file; at = cameFrom.get(at))
    way.unshift(at)
  return [file, ...way]
}

t.test('no file imports itself through others', async (t) => {
  const sources = tracked.filter((file) => /^(?!test\/).*(?<!\.d)\.tsx?$/.test(file))
  const imports = new Map(sources.map((file) => [file, needsOf(file)]))
  for (const file of sources) t.equal(cycleOf(file, imports)?.join(' -> '), undefined, file)
  t.ok(
    imports.get('client/cli/home-calls.ts')?.includes('client/cli/share-home.ts'),
    'import() counts',
  )
  const cycle = new Map([
    ['a', ['b']],
    ['b', ['d', 'c']],
    ['c', ['a']],
  ])
  t.strictSame(cycleOf('a', cycle), ['a', 'b', 'c', 'a'])
  t.equal(cycleOf('d', cycle), undefined)
})

/** Returns the lines with `...{ a, b }` inside an object, where the compiler does not look for misspelt properties. */
function spreadLiterals(source: string, fileName = 'a.ts'): number[] {
  const file = ts.createSourceFile(fileName, source, ts.ScriptTarget.Latest)
  const lines: number[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isSpreadAssignment(node) && ts.isObjectLiteralExpression(node.expression)) {
      lines.push(file.getLineAndCharacterOfPosition(node.getStart(file)).line + 1)
    }
    ts.forEachChild(node, visit)
  }
  visit(file)
  return lines
}

t.test('objects have their properties written out', async (t) => {
  t.strictSame(spreadLiterals('f({\n  ...{ a, b },\n  ...(c && { c }),\n  ...d,\n})'), [2])
  for (const file of tracked.filter((one) => /\.tsx?$/.test(one))) {
    t.strictSame(spreadLiterals(readFileSync(join(root, file), 'utf8'), file), [], file)
  }
})

/** The entry points of package.json that a web client can import, as paths in the repository. */
const browserEntries = Object.entries<{ default: string }>(
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).exports,
)
  .filter(([entry]) => /^\.\/browser(\/|$)/.test(entry))
  .map(([, { default: file }]) => file.replace('./dist/', ''))

/**
 * Returns how a file of the chat page reaches around the library's public interface. Static, dynamic and type imports all count.
 * The page may import its own files, packages, and the generic helpers in proto/basics, which know nothing of Rookery.
 */
function privateUsesByPage(file: string, source: string): string[] {
  const isAllowed = (target: string) =>
    /^(client\/web\/page|proto\/basics)\//.test(target) || browserEntries.includes(target)
  const imports = ts
    .preProcessFile(source, true, true)
    .importedFiles.filter(({ fileName }) => fileName.startsWith('.'))
    .map(({ fileName }) => posix.join(posix.dirname(file), fileName))
  return [...imports.filter((one) => !isAllowed(one)), ...(source.match(/\bmessenger\(/g) ?? [])]
}

t.test('the chat page uses only the public interface of the library', async (t) => {
  const sample = `
    import { openBrowserHome } from '../../library/browser.js'
    import type { Message } from '../../messaging/events.js'
    export { dayMs } from '../../../proto/basics/days.js'
    export { textLengthMax } from '../../../proto/limits.js'
    await import('../../library/browser-storage.js')
    await import('../../library/devices/recovery-phrase.js')
    await rookery.messenger()`
  t.strictSame(privateUsesByPage('client/web/page/sample.ts', sample), [
    'client/messaging/events.js',
    'proto/limits.js',
    'client/library/devices/recovery-phrase.js',
    'messenger(',
  ])
  const files = tracked.filter((file) => /^client\/web\/page\/.*\.tsx?$/.test(file))
  t.ok(files.includes('client/web/page/service-worker.ts'))
  for (const file of files) {
    t.strictSame(privateUsesByPage(file, readFileSync(join(root, file), 'utf8')), [], file)
  }
})

/** Matches the calls that open a store, a connection or a messenger. */
const openers =
  /\b(openHome|openSqlite|createTransportFactories|openCarrier|openMessenger|openMailbox|createNymchatClient|openNym\w+Transport)\(|\bconnect\(\{/

t.test('commands leave it to the library to open stores, connections and messengers', async (t) => {
  matches(t, 'const home = openHome({ folder })', openers)
  for (const file of tracked.filter((one) => /^client\/(cli|rpc|tui)\/.*\.ts$/.test(one))) {
    t.notMatch(readFileSync(join(root, file), 'utf8'), openers, file)
  }
})

const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

/**
 * Whether cli, tui or rpc may import a file. Besides each other and the entry points of the package, they may use generic code
 * that knows nothing of the protocol (client/platform, proto/basics). `rookery web` also uses the web server in client/web.
 */
function isOpenToCommands(target: string): boolean {
  const entryPoints = Object.values<string | { default: string }>(manifest.exports).flatMap(
    (entry) => (typeof entry === 'string' ? [] : [entry.default.replace('./dist/', '')]),
  )
  const others = /^(client\/(cli|rpc|tui|platform)\/|proto\/basics\/|client\/web\/[^/]+$)/
  return entryPoints.includes(target) || others.test(target)
}

t.test('the commands use the library only through its entry points', async (t) => {
  t.ok(isOpenToCommands('client/library/home.js'))
  for (const inner of ['client/library/rookery.js', 'client/core/errors.js', 'proto/limits.js']) {
    t.notOk(isOpenToCommands(inner), inner)
  }
  for (const file of tracked.filter((one) => /^client\/(cli|rpc|tui)\/.*\.ts$/.test(one))) {
    const files = importsOf(file).filter((target) => layerOf(target) !== undefined)
    t.strictSame(
      files.filter((target) => !isOpenToCommands(target)),
      [],
      file,
    )
  }
})

t.test('the lock file names no registry, and versions are exact', async (t) => {
  t.notMatch(readFileSync(join(root, 'package-lock.json'), 'utf8'), /"resolved"/)
  const versions = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies })
  for (const [name, version] of versions) {
    t.match(version, /^(npm:.+@)?\d+\.\d+\.\d+$/, `${name} is pinned`)
  }
})

t.test('every package that installed code imports is a dependency', async (t) => {
  const installed =
    /^(proto|cluster|client|node|tools\/(cluster|localnet|nym-client|start|testing))\/.*\.ts$/
  const bundled = /^(client\/web|node\/http)\/page\//
  const imported = tracked
    .filter((file) => installed.test(file) && !bundled.test(file))
    .flatMap(importsOf)
    .filter((target) => !/^(node:|(proto|cluster|client|node|tools)\/)/.test(target))
    .map((target) => /^(@[^/]+\/)?[^/]+/.exec(target)?.[0] ?? target)
  t.ok(imported.includes('libp2p'))
  t.strictSame(
    [...new Set(imported)].filter((name) => !(name in manifest.dependencies)),
    [],
  )
})

t.test('the top level holds only what it should', async (t) => {
  const allowed = [
    ...[
      'package.json',
      'package-lock.json',
      'README.md',
      'CHANGELOG.md',
      'CONTRIBUTING.md',
      'SECURITY.md',
      'LICENSE',
    ],
    ...['tsconfig.json', 'biome.json', '.npmrc', '.gitignore', '.gitattributes', '.ci', '.github'],
    ...['Dockerfile', '.dockerignore', '.env.example'],
    ...['node', 'client', 'proto', 'cluster', 'test', 'tools', 'docker-compose.cluster.yml'],
    ...['docker-compose.node.yml', 'docs'],
  ]
  for (const entry of new Set(tracked.map((file) => file.split('/')[0] ?? ''))) {
    t.ok(allowed.includes(entry), `${entry} belongs at the top level`)
  }
})
