/** Tests what `docker compose up` does before the node starts: it checks the settings, and creates the node once. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { withReadOnlyStore } from '../../node/cli/node-directory.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { isKeyFileUnencrypted } from '../../node/keys/key-file.js'
import { writeGenesisFile } from '../../node/membership/genesis-file.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import { readBackupsKept, readServerSettings } from '../../tools/server/settings.js'
import { type CleanUp, temporaryDirectory } from '../node/support/directory.js'
import { testFederation } from '../support/federation.js'
import { containing, matches } from '../support/matches.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { repositoryFile } from '../support/vectors.js'
import { emptyServer, passphrase } from './support.js'

const read = (path: string) => readFileSync(repositoryFile(path), 'utf8')
const joining = { ROOKERY_GENESIS_FILE: './genesis.json' }

/** Founds a federation without a passphrase, and returns its id. */
function found(dataDirectory: string): string {
  const policy = { admissionBits: 0, quarantineMs: 0 }
  return bytesToHex(foundSingleMemberFederation({ dataDirectory, ...policy }))
}

/** Writes the genesis file of a new federation, and returns its id. */
function writeNewGenesis(t: CleanUp, file: string): string {
  const directory = temporaryDirectory(t)
  const id = found(directory)
  const manifests = withReadOnlyStore(dataPaths(directory), (store) => store.manifests())
  writeGenesisFile(file, manifests, { replace: true })
  return id
}

t.test('the first start creates a node, and later starts change nothing', async (t) => {
  const server = emptyServer(t)
  const first = await server.run(['setup'])
  matches(t, first, {
    code: 0,
    lines: [/^Created a node of federation [\da-f]{64}/, containing('https://chat.community.org/')],
  })
  t.equal(isKeyFileUnencrypted(dataPaths(server.folders.data).nodeKey, 'node key'), false)
  const created = server.files()
  matches(t, created, { passphrase: `${passphrase}\n`, 'dashboard-token': /^[\da-f]{48}\n$/ })

  const second = await server.run(['setup'])
  t.strictSame(second, {
    code: 0,
    lines: first.lines.map((line) => line.replace('Created a', 'Found the')),
  })
  const other = { ROOKERY_PASSPHRASE: 'another passphrase 91b3e6' }
  matches(t, await server.run(['setup'], other), { code: 2, lines: [/does not open the node's/] })
  matches(t, await server.run(['restore', 'file'], other), {
    code: 2,
    lines: [/already has a node/],
  })
  t.strictSame(server.files(), created)
})

t.test('a wrong setting gives one message, and creates nothing', async (t) => {
  const server = emptyServer(t)
  const wrong: readonly (readonly [variable: string, value: string, message: RegExp])[] = [
    ['ROOKERY_DOMAIN', '', /must be a host name/],
    ['ROOKERY_DOMAIN', 'https://chat.community.org', /must be a host name/],
    ['ROOKERY_DOMAIN', 'chat.community.org:8443', /must be a host name/],
    ['ROOKERY_DOMAIN', 'a.org b.org', /must be a host name/],
    ['ROOKERY_DOMAIN', 'chat.community.org.', /must be a host name/],
    ['ROOKERY_DOMAIN', `${'a'.repeat(64)}.org`, /must be a host name/],
    ['ROOKERY_DOMAIN', '192.0.2.1', /must be a host name/],
    ['ROOKERY_DOMAIN', 'chat.example.org', /cannot get a public certificate/],
    ['ROOKERY_DOMAIN', 'localhost', /cannot get a public certificate/],
    ['ROOKERY_CERTIFICATE', 'Internal', /must be public or internal/],
    ['ROOKERY_PASSPHRASE', '', /at least 20 characters/],
    ['ROOKERY_PASSPHRASE', passphrase.slice(0, 19), /at least 20 characters/],
    ['ROOKERY_PASSPHRASE', 'abc'.repeat(10), /too easy to guess/],
    ['ROOKERY_PASSPHRASE', `${passphrase}\nmore`, /must be one line/],
    ['ROOKERY_PASSPHRASE', read('tools/docker/passphrase.example').trim(), /is an example/],
    ['ROOKERY_PASSPHRASE', read('tools/docker/dashboard-token.example').trim(), /is an example/],
    ['ROOKERY_PASSPHRASE', '$(openssl rand -hex 24)', /is an example/],
    ['ROOKERY_BACKUPS_KEPT', '0', /from 1 to 1000/],
    ['ROOKERY_BACKUPS_KEPT', '1001', /from 1 to 1000/],
    ['ROOKERY_JOIN_AS', 'guest', /must be member or mirror/],
    ['ROOKERY_JOIN_AS', 'mirror', /needs ROOKERY_GENESIS_FILE/],
    ['ROOKERY_GENESIS_FILE', './missing.json', /must be the path of a file/],
    ['ROOKERY_NODE_MIXNET', 'nym-client', /must be nym or local/],
    ['ROOKERY_NODE_MIXNET', 'local', /needs the nym-api.*ROOKERY_NODE_MIXNET_API/],
    ['ROOKERY_NODE_ANNOUNCE', 'node.org', /not a multiaddr/],
    ['ROOKERY_NODE_PEER', 'node.org', /not a multiaddr/],
    ['ROOKERY_NODE_GATEWAY', 'worst', /key of a gateway/],
    ['ROOKERY_NODE_PUSH', 'me', /e-mail address/],
    ['ROOKERY_NODE_REPORTS_TO', '?', /must be a name/],
    ['ROOKERY_NODE_SHELF_MEGABYTES', 'many', /must be a whole number/],
  ]
  for (const [variable, value, message] of wrong) {
    const outcome = await server.run(['setup'], { [variable]: value })
    matches(t, outcome, { code: 2, lines: [containing(`rookery-server: ${variable}`)] })
    matches(t, outcome.lines, [message])
    t.notMatch(outcome.lines[0], /test passphrase|everybody.can/, 'no passphrase is shown')
  }
  rmSync(server.folders.backups, { recursive: true })
  matches(t, await server.run(['setup']), { code: 2, lines: [/FOLDER must be writable/] })
  t.strictSame(server.files(), {})
})

t.test('settings at their limits are accepted', async (t) => {
  const settings = {
    ROOKERY_DOMAIN: 'Chat.Test',
    ROOKERY_CERTIFICATE: 'internal',
    ROOKERY_PASSPHRASE: passphrase.slice(0, 20),
  }
  t.strictSame(readServerSettings(settings), {
    domain: 'chat.test',
    passphrase: settings.ROOKERY_PASSPHRASE,
    joinAs: undefined,
  })
  const kept = ['', '1', '1000'].map((text) => readBackupsKept({ ROOKERY_BACKUPS_KEPT: text }))
  t.strictSame(kept, [14, 1, 1_000])
})

t.test('the example file and the Compose file have the same settings', async (t) => {
  const namesIn = (path: string, pattern: RegExp) =>
    [...new Set([...read(path).matchAll(pattern)].map(([, name]) => name))].sort()
  t.strictSame(
    namesIn('tools/docker/server/.env.example', /^#?([A-Z_]+)=/gm),
    namesIn('tools/docker/server/compose.yml', /\$\{([A-Z_]+)/g),
  )
})

for (const role of ['member', 'mirror']) {
  t.test(`a server joins an existing federation as a ${role}`, async (t) => {
    const server = emptyServer(t)
    const { data, genesis } = server.folders
    const settings = { ...joining, ROOKERY_JOIN_AS: role === 'member' ? '' : role }
    writeFileSync(genesis, '{}')
    matches(t, await server.run(['setup'], settings), { code: 2, lines: [/not a genesis file/] })
    const id = writeNewGenesis(t, genesis)
    matches(t, await server.run(['setup'], settings), { code: 0, lines: [containing(id), /https/] })
    t.equal(existsSync(dataPaths(data).mirror), role === 'mirror')
    t.equal(isKeyFileUnencrypted(dataPaths(data).nodeKey, 'node key'), false)
    const created = server.files()
    matches(t, await server.run(['setup'], settings), { code: 0 })

    const otherRole = { ...joining, ROOKERY_JOIN_AS: role === 'member' ? 'mirror' : 'member' }
    matches(t, await server.run(['setup'], otherRole), {
      code: 2,
      lines: [containing(`must be ${role}`)],
    })
    writeNewGenesis(t, genesis)
    matches(t, await server.run(['setup'], settings), { code: 2, lines: [/another federation/] })
    t.strictSame(server.files(), created)
  })
}

t.test('a server joins a recovered federation only with its fingerprint', async (t) => {
  const server = emptyServer(t)
  const before = testFederation(4)
  const { chain, entry } = recoverFederation(before, { nodeKeys: [] })
  const fingerprint = recoveryFingerprintOf(entry.recovery.id)
  const setUp = (given: string) =>
    server.run(['setup'], { ...joining, ROOKERY_JOIN_AS: 'mirror', ROOKERY_NODE_RECOVERY: given })
  writeGenesisFile(server.folders.genesis, before.chain, { replace: true })
  matches(t, await setUp(fingerprint), { code: 2, lines: [/from after the recovery/] })
  writeGenesisFile(server.folders.genesis, chain, { replace: true })
  matches(t, await setUp(''), { code: 2, lines: [/set ROOKERY_NODE_RECOVERY.*Member /s] })
  matches(t, await setUp('0000'), { code: 2, lines: [/another fingerprint/] })
  t.strictSame(server.files(), {})
  matches(t, await setUp(fingerprint), { code: 0, lines: [/^Created/, /https/] })
})

t.test(
  "the manual's recovery runs in a service that has the keys, and keeps its files",
  async (t) => {
    const alias = /alias offline='docker compose run --rm --no-deps -T --workdir (\S+) (\w+)'/
    const [, folder, service] = alias.exec(read('docs/public-network.md')) ?? []
    const services = read('tools/docker/server/compose.yml').split('\n\n')
    const settings = services.find((one) => one.startsWith(`  ${service}:`)) ?? ''
    for (const needed of [`"tmp:${folder}"`, '"data:/var/lib/rookery"', 'NODE_PASSPHRASE_FILE']) {
      t.ok(settings.includes(needed), needed)
    }
  },
)

t.test('a server that lost its data does not found a new federation', async (t) => {
  const server = emptyServer(t)
  const names = ['26', '27'].map((day) => `rookery-0123abcd-2026-12-${day}T030000Z.backup`)
  for (const name of names) writeFileSync(join(server.folders.backups, name), '')
  matches(t, await server.run(['setup']), {
    code: 2,
    lines: [containing(`restore /backups/${names[1]}`)],
  })
  t.strictSame(server.files(), {})
})

t.test('an existing node without a passphrase starts with a warning', async (t) => {
  const server = emptyServer(t)
  found(server.folders.data)
  matches(t, await server.run(['setup']), { code: 0, lines: [/^Found/, /https/, /not encrypted/] })
})
