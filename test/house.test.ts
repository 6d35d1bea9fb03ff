/** Checks the repository's conventions: the allowed imports between folders, and a tidy file tree. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import ts from 'typescript-5'
import { matches } from './support/matches.js'
import { repositoryFile } from './support/vectors.js'

const root = fileURLToPath(repositoryFile('.'))

interface Room {
  /** The folder. Longer paths are listed first, because a file belongs to the first folder that contains it. */
  readonly folder: string
  /** The other folders that this folder may import. */
  readonly rooms: readonly string[]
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

const house: readonly Room[] = [
  { folder: system, rooms: [], packages: ['node:'] },
  { folder: 'client/platform/sqlite/', rooms: [], packages: ['node:fs', 'better-sqlite3'] },
  {
    folder: 'client/platform/native/',
    rooms: ['proto/'],
    packages: ['node:module', '@chainsafe/blst'],
  },
  {
    folder: 'client/platform/files/',
    rooms: [system],
    packages: ['node:', 'jsonc-parser', 'qr', 'sharp'],
  },
  {
    folder: 'client/platform/command-line/',
    rooms: [system],
    packages: ['yargs', 'fastest-levenshtein'],
  },
  { folder: 'cluster/rules/', rooms: ['proto/'], packages: [] },
  { folder: nymWire, rooms: [], packages: ['node:', '@noble/', 'hash-wasm'] },
  { folder: 'client/mixnet/', rooms: ['proto/', nymWire, system] },
  {
    folder: 'client/core/',
    rooms: ['proto/', 'client/mixnet/'],
    packages: ['@noble/', '@hpke/core'],
  },
  {
    folder: 'client/messaging/',
    rooms: ['proto/', 'client/mixnet/', 'client/core/'],
    packages: ['@noble/', 'ts-mls', '@hpke/core'],
  },
  { folder: 'client/doctor/', rooms: ['proto/', 'client/mixnet/', 'client/core/'], packages: [] },
  { folder: 'client/nymchat/', rooms: ['proto/', 'client/mixnet/', 'client/core/'] },
  {
    folder: 'client/store/',
    rooms: [
      ...['proto/', 'client/mixnet/', 'client/core/', 'client/messaging/'],
      ...['client/platform/sqlite/', 'client/nymchat/', 'client/platform/files/', system],
    ],
  },
  {
    folder: 'client/library/',
    rooms: [
      ...['proto/', 'client/mixnet/', 'client/core/', 'client/messaging/', 'client/store/'],
      ...['client/platform/files/', 'client/platform/native/', 'client/nymchat/', system],
      'client/doctor/',
    ],
  },
  {
    folder: 'client/rpc/',
    rooms: belowCommands,
    packages: ['node:', '@scure/base', 'json-rpc-2.0', 'typebox'],
  },
  {
    folder: 'client/tui/',
    rooms: [...belowCommands, 'client/rpc/'],
    packages: ['node:', '@scure/base', 'get-east-asian-width'],
  },
  {
    folder: 'client/cli/',
    rooms: [
      ...belowCommands,
      'client/rpc/',
      'client/tui/',
      'client/platform/command-line/',
      'client/',
    ],
  },
  {
    folder: 'client/',
    rooms: [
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
    rooms: ['proto/nym-api/', nymWire, system, 'client/platform/sqlite/'],
    packages: ['node:', '@noble/', '@scure/base', 'ws', 'hash-wasm'],
  },
  { folder: 'proto/nym-api/', rooms: [], packages: ['@scure/base'] },
  { folder: 'proto/', rooms: ['proto/nym-api/'], packages: portable },
  { folder: 'cluster/', rooms: ['proto/', 'cluster/rules/'] },
  {
    folder: 'node/',
    rooms: [
      ...['proto/', 'proto/nym-api/', 'cluster/', 'cluster/rules/'],
      ...['client/mixnet/', nymWire, 'client/doctor/', 'client/platform/sqlite/', system],
      ...['client/platform/files/', 'client/platform/native/', 'client/platform/command-line/'],
    ],
  },
  {
    folder: 'tools/',
    rooms: [
      ...['proto/', 'cluster/', 'cluster/rules/', 'client/', 'client/mixnet/', 'client/core/'],
      ...['client/messaging/', 'client/store/', 'client/nymchat/', 'client/library/', 'node/'],
      ...['client/platform/sqlite/', 'client/platform/files/', 'client/platform/command-line/'],
      ...['client/platform/native/', 'tools/localnet/', 'client/cli/', 'client/rpc/', system],
      nymWire,
    ],
  },
]

const tracked = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(join(root, file)))

function roomOf(file: string): Room | undefined {
  return house.find((room) => file.startsWith(room.folder))
}

/** Returns the imports of a source file. Relative paths become repository paths, and package names are unchanged. */
function importsOf(file: string): string[] {
  const { importedFiles } = ts.preProcessFile(readFileSync(join(root, file), 'utf8'), true, true)
  return importedFiles.map(({ fileName }) =>
    fileName.startsWith('.') ? posix.join(posix.dirname(file), fileName) : fileName,
  )
}

/** Returns why a folder must not import `target`, or undefined if it may. */
function arrowFault(room: Room, target: string, isFile: boolean): string | undefined {
  if (!isFile) {
    const allowed = room.packages?.some((prefix) => target.startsWith(prefix)) ?? true
    return allowed ? undefined : `${room.folder} must not use the package ${target}`
  }
  const other = roomOf(target)
  if (other === undefined) return `${room.folder} must not import ${target}`
  if (other === room || room.rooms.includes(other.folder)) return undefined
  return `${room.folder} must not import ${other.folder}`
}

t.test('every import arrow is one that the house allows', async (t) => {
  const sources = tracked.filter((file) => /\.tsx?$/.test(file) && !/^test\//.test(file))
  t.ok(sources.length > 20, 'there is something to walk')
  for (const file of sources) {
    const room = roomOf(file)
    if (room === undefined) {
      t.fail(`${file} lies in no room`)
      continue
    }
    for (const target of importsOf(file)) {
      const isFile =
        ['.ts', '.tsx'].some((end) => existsSync(join(root, target.replace(/\.js$/, end)))) ||
        target.includes('/generated/')
      const fault = arrowFault(room, target, isFile)
      t.equal(fault, undefined, `${file} -> ${target}`)
    }
  }
})

t.test('a forbidden arrow is found', async (t) => {
  const rules = house.find(({ folder }) => folder === 'cluster/rules/')
  const localnet = house.find(({ folder }) => folder === 'tools/localnet/')
  if (rules === undefined || localnet === undefined) throw new Error('rooms missing')
  t.match(arrowFault(rules, 'node:crypto', false), /must not use/)
  t.match(arrowFault(rules, 'node/main.ts', true), /must not import/)
  t.match(arrowFault(localnet, 'proto/basics/bytes.ts', true), /must not import/)
  t.equal(arrowFault(localnet, 'ws', false), undefined)
  t.equal(arrowFault(rules, 'proto/decisions/quorum.ts', true), undefined)
})

/** Returns the source files that a file imports, including those of `import()` and those that provide only types. */
function needsOf(file: string): string[] {
  return importsOf(file).map((target) => {
    const view = target.replace(/\.js$/, '.tsx')
    return existsSync(join(root, view)) ? view : target.replace(/\.js$/, '.ts')
  })
}

/** Returns an import cycle that leads from a file back to itself, or undefined if there is none. */
function circleOf(
  file: string,
  arrows: ReadonlyMap<string, readonly string[]>,
): string[] | undefined {
  const cameFrom = new Map<string, string>()
  const waiting = [file]
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    for (const target of arrows.get(at) ?? []) {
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
  const arrows = new Map(sources.map((file) => [file, needsOf(file)]))
  for (const file of sources) t.equal(circleOf(file, arrows)?.join(' -> '), undefined, file)
  t.ok(
    arrows.get('client/cli/home-calls.ts')?.includes('client/cli/share-home.ts'),
    'import() counts',
  )
  const circle = new Map([
    ['a', ['b']],
    ['b', ['d', 'c']],
    ['c', ['a']],
  ])
  t.strictSame(circleOf('a', circle), ['a', 'b', 'c', 'a'])
  t.equal(circleOf('d', circle), undefined)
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
    const files = importsOf(file).filter((target) => roomOf(target) !== undefined)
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
