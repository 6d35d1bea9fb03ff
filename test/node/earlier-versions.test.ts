/**
 * Tests that the data directories of older versions can be read, verified and served. test/fixtures/make-member.ts
 * creates them.
 */
import { chmodSync, cpSync, createReadStream, existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { verifyStoredChain } from '../../node/membership/federation.js'
import { readGenesisFile } from '../../node/membership/genesis-file.js'
import { verifySnapshot } from '../../node/names/snapshot.js'
import { verifyStore } from '../../node/names/verify-store.js'
import { startNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, nodeOptions } from './support/node.js'

interface Expected {
  readonly federationId: string
  readonly epoch: number
  readonly names: number
  readonly certificates: number
  readonly namesRoot: string
  readonly owners: Readonly<Record<string, string>>
}

const fixtures = fileURLToPath(repositoryFile('test/fixtures'))
const versions = readdirSync(fixtures, { withFileTypes: true }).filter((one) =>
  existsSync(join(fixtures, one.name, 'expected.json')),
)
t.ok(versions.length > 0, 'there are fixtures')

for (const { name: version } of versions) {
  t.test(`the data directory of a member of version ${version}`, async (t) => {
    const directory = join(temporaryDirectory(t), 'member')
    cpSync(join(fixtures, version), directory, { recursive: true })
    for (const file of readdirSync(directory)) chmodSync(join(directory, file), 0o600)
    const expected: Expected = JSON.parse(readFileSync(join(directory, 'expected.json'), 'utf8'))

    t.test('has a valid genesis file and snapshot', async (t) => {
      const chain = readGenesisFile(join(directory, 'genesis.json'), nodeSignatures)
      t.equal(bytesToHex(chain[0].manifest.federationId), expected.federationId)
      t.equal(chain.length, expected.epoch + 1)
      const snapshot = createReadStream(join(directory, 'names.snapshot'))
      const { certificates, epoch } = await verifySnapshot(snapshot, nodeSignatures)
      t.strictSame({ certificates, epoch }, pick(expected, 'certificates', 'epoch'))
    })

    t.test('has a store that verifies and is migrated', async (t) => {
      const store = openNameStore(join(directory, 'names.sqlite'))
      t.teardown(() => store.close())
      t.equal(verifyStoredChain(store.manifests(), nodeSignatures).length, expected.epoch + 1)
      const { faults, gaps } = verifyStore(store, nodeSignatures)
      t.strictSame({ faults, gaps }, { faults: [], gaps: 0 })
      t.strictSame(store.counts(), pick(expected, 'names', 'certificates'))
      store.advanceNamesRoot(Number.POSITIVE_INFINITY)
      t.equal(bytesToHex(store.namesRoot()), expected.namesRoot)
    })

    t.test('starts a node that serves its names', async (t) => {
      const node = await startNode(nodeOptions(directory))
      t.teardown(() => node.close())
      matches(t, node.status(), { role: 'member', ...pick(expected, 'epoch', 'federationId') })
      for (const [name, owner] of Object.entries(expected.owners)) {
        const asked = await new Caller(node, Date.now).ask({ kind: 'lookup', name })
        const answer = expectKind(asked, 'lookup')
        if (answer.outcome !== 'found') throw new Error(`${name}: ${answer.outcome}`)
        t.equal(bytesToHex(answer.certificate.registration.ownerKey), owner, name)
      }
    })
  })
}

function pick<Field extends keyof Expected>(expected: Expected, ...fields: Field[]) {
  return Object.fromEntries(fields.map((field) => [field, expected[field]]))
}
