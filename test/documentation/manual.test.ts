/** Checks the manual's links, the files that it names, and the commands that it shows. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { listSourceFiles } from '../support/source-files.js'
import { repositoryFile } from '../support/vectors.js'
import { faultsOf, type Repository } from './check-page.js'

const root = fileURLToPath(repositoryFile('.'))
const read = (path: string) => readFileSync(repositoryFile(path), 'utf8')
const files = new Set(listSourceFiles(root))
const sources = [...files].filter((file) => /^(proto|client|node)\/.*\.ts$/.test(file))
const { scripts }: { scripts: object } = JSON.parse(read('package.json'))
const repository: Repository = {
  files,
  scripts: new Set(Object.keys(scripts)),
  labels: new Set(sources.flatMap((file) => labelsIn(read(file)))),
  read,
}

function labelsIn(source: string): string[] {
  return [...source.matchAll(/['`](rookery [a-z0-9 ]*[a-z0-9])/g)].map(([, label = '']) => label)
}

const pages = [...files].filter((file) =>
  /^(README|CONTRIBUTING)\.md$|^docs\/.*\.md$|\/README\.md$/.test(file),
)

t.test('every link, file name and command in the manual is valid', async (t) => {
  t.ok(pages.length > 20, 'there is something to read')
  for (const page of pages) t.strictSame(await faultsOf(page, repository), [], page)
})

/** Checks an invented page against the real files of the repository. */
async function faultsIn(...lines: readonly string[]): Promise<readonly string[]> {
  const text = lines.join('\n')
  const path = 'docs/made-up.md'
  const faults = await faultsOf(path, {
    ...repository,
    files: new Set([...files, path]),
    read: (asked) => (asked === path ? text : read(asked)),
  })
  return faults.map((fault) => fault.replace(`${path}:`, ''))
}

t.test('broken links are detected', async (t) => {
  const faults = await faultsIn(
    '# Many Names, one `page`',
    '[here](#many-names-one-page), [there](library.md#a-node-in-a-program), [code](../node/main.ts),',
    '[a folder](../client/core/), [the web](https://nymtech.net/no-such-page), `[no](link)`',
    '[a](lost.md) and [b](library.md#lost)',
    '[c](#lost) and [d](../../beside.md)',
  )
  t.strictSame(faults, [
    '4: the link lost.md leads to no file',
    '4: the link library.md#lost leads to no heading',
    '5: the link #lost leads to no heading',
    '5: the link ../../beside.md leads to no file',
  ])
})

t.test('missing files are detected', async (t) => {
  const faults = await faultsIn(
    'See `proto/limits.ts`, `limits.ts`, `client/core`, `test/cluster/rules-*.test.ts`, `genesis.json` and `DIR/log`.',
    'Import `./dist/client/core/connect.js`; run `node dist/test/proto/make-vectors.js`.',
    'See `proto/bounds.ts`, `no-such-file.ts` and `client/no-such-folder/`.',
    'Import `dist/client/core/lost.js`; run `node dist/test/lost.js`.',
  )
  t.strictSame(faults, [
    '3: there is no file proto/bounds.ts',
    '3: there is no file no-such-file.ts',
    '3: there is no file client/no-such-folder/',
    '4: there is no file dist/client/core/lost.js',
    '4: there is no file dist/test/lost.js',
  ])
})

t.test('valid commands and placeholders are accepted', async (t) => {
  const faults = await faultsIn(
    '`rookery`, `rookery lookup`, `rookery COMMAND`, `rookery group create <title> <names..>`, `rookery …`,',
    '`rookery --nymchat ADDRESS register|login|lookup NAME`, `rookery-cluster kill|start NODE`, `npm run demo`,',
    '`rookery-node manifest [--out FILE]`, `rookery:c8779fcf…`, `rookery-node start --tls`, `npm run NAME`,',
    '`rookery --passphrase-file <(pass show rookery) inbox`; `rookery safety number 1\\n` is hashed first',
    '```console',
    '$ npx rookery --home .rookery/home init --mixnet local --mixnet-api http://127.0.0.1:1/api \\',
    "    --invite 'rookery:c8779fcf…'",
    'rookery prints what you may read here',
    "$ ROOKERY_HOME=here rookery send bob 'Hello, --you' --wait=delivered 2>&1 | head -1 > out",
    '$ rookery send bob -- --anything is text',
    '$ rookery-cluster partition 1,2 3,4 --data fed     # Two halves, --neither decides',
    '$ rookery-cluster genesis --member one.json two.json --out genesis.json',
    '$ npm test -- proto && rookery-node backup - --data one > backup',
    '```',
    '```',
    'rookery-node init   --mirror --data DIR --genesis FILE',
    'rookery-node verify       checks every certificate',
    '```',
  )
  t.strictSame(faults, [])
  t.strictSame(await faultsIn('`--rm` is of `docker run --rm IMAGE`'), [])
})

t.test('unknown commands, options and scripts are detected', async (t) => {
  const faults = await faultsIn(
    '`rookery look-up alice`, `rookery group make` and `rookery lookup --assurances quorum`',
    '```console',
    '$ npx rookery --home here lookup alice bob',
    '$ rookery register',
    "$ echo secret | rookery-node start --passphrase-fil - --data 'my node'",
    '$ npx rookery-cluster up --members 4 && npx rookery-cluster halt',
    '$ rookery --nymchat ADDRESS rotate alice',
    '$ npm run simulation',
    '```',
    '',
    '    rookery-node health --verbose',
    '',
    'The options `--gateway KEY`, `--no-json` and `--gate-way KEY`',
    '`rookery pass wifi.json` and `rookery pass wifi.json forum.json`',
  )
  t.strictSame(faults, [
    "1: 'rookery' has no command 'look-up'",
    "1: 'rookery group' has no command 'make'",
    "1: 'rookery lookup' has no option --assurances",
    "3: 'rookery lookup' does not take 'bob'",
    "4: 'rookery register' needs more words",
    "5: 'rookery-node start' has no option --passphrase-fil",
    "6: 'rookery-cluster up' has no option --members",
    "6: 'rookery-cluster' has no command 'halt'",
    "7: 'rookery --nymchat' has no command 'rotate'",
    "8: package.json has no script 'simulation'",
    "11: 'rookery-node health' has no option --verbose",
    '13: no program has the option --gate-way',
    "14: 'rookery pass' does not take 'forum.json'",
  ])
})
