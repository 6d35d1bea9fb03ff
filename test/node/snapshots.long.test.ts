/** Tests verifying a store and importing a snapshot. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { initialiseFollower } from '../../node/membership/new-data-directory.js'
import { importSnapshot } from '../../node/names/import-snapshot.js'
import { encodeSnapshotWithHash } from '../../node/names/snapshot.js'
import { verifyStore } from '../../node/names/verify-store.js'
import { askOperatorJson, requestOverOperatorSocket } from '../../node/operator/client.js'
import { type NameStore, openNameStore } from '../../node/store/store.js'
import { verifyGenesisAndStartChain } from '../../proto/members/manifest.js'
import { signRegistration } from '../../proto/names/registration.js'
import { matches } from '../support/matches.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, startTestNode } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { runProgram } from './support/program.js'

async function* pieces(bytes: Uint8Array) {
  for (let at = 0; at < bytes.length; at += 1_000) yield bytes.subarray(at, at + 1_000)
}

/** Starts a node with certified names, one of which has been updated. */
async function nodeWithNames(t: CleanUp, names: number) {
  const node = await startTestNode(t, { clock: Date.now })
  const caller = new Caller(node, Date.now)
  for (let i = 0; i < names; i++) await caller.claim(`name${i}`, newOwner())
  const owner = newOwner()
  const claimed = expectKind(await caller.claim('ada', owner), 'register')
  if (claimed.outcome !== 'certified') throw new Error(claimed.outcome)
  const { id: previous } = claimed.certificate.registration
  const content = caller.content('ada', owner, { sequence: 1, action: 'update', previous })
  await caller.register(signRegistration(content, owner, 0), owner)
  const chunks = await requestOverOperatorSocket(node.paths.operatorSocket, 'export')
  if (chunks === undefined) throw new Error('the node runs')
  const parts: Uint8Array[] = []
  for await (const chunk of chunks) parts.push(chunk)
  return { node, snapshot: new Uint8Array(Buffer.concat(parts)) }
}

function looking<Result>(path: string, look: (store: NameStore) => Result): Result {
  const store = openNameStore(path, { readonly: true })
  try {
    return look(store)
  } finally {
    store.close()
  }
}

t.test('verifies a store while its node runs, and detects corruption', async (t) => {
  const { node } = await nodeWithNames(t, 5)
  const { directory, store: path } = node.paths
  const told: unknown[] = []
  const well = looking(path, (store) => verifyStore(store, nodeSignatures, (n) => told.push(n)))
  matches(t, well, { certificates: 7, gaps: 0, faultsCount: 0, faults: [], epoch: 0 })
  const shown = await runProgram(['verify', '--data', directory])
  matches(t, shown, { code: 0, stdout: /^7 certificates up to epoch 0, all valid\n/ })

  await node.close()
  const database = new Database(path)
  const row = database
    .prepare<[], { bytes: Buffer }>("SELECT bytes FROM certificates WHERE name = 'name3'")
    .get()
  if (row === undefined) throw new Error('a certificate')
  row.bytes.writeUInt8(row.bytes.readUInt8(row.bytes.length - 1) ^ 1, row.bytes.length - 1)
  database.prepare("UPDATE certificates SET bytes = ? WHERE name = 'name3'").run(row.bytes)
  database.prepare("DELETE FROM certificates WHERE name = 'ada' AND sequence = 0").run()
  database.prepare("UPDATE certificates SET slot = zeroblob(32) WHERE name = 'name4'").run()
  database.close()
  const broken = looking(path, (store) => verifyStore(store, nodeSignatures))
  matches(t, broken, { certificates: 6, gaps: 1, faultsCount: 3 })
  matches(t, broken.faults, [
    /^Certificate 1: .*not known here. It is registration 1 of ada/,
    /^Certificate 5: .*vote of member 0 is not valid/,
    /^Certificate 6: .*index/,
  ])
  const told2 = await runProgram(['verify', '--data', directory, '--json'])
  t.equal(told2.code, 1)
  matches(t, JSON.parse(told2.stdout), { faultsCount: 3, gaps: 1 })
})

t.test('a mirror starts from a snapshot', async (t) => {
  const { node, snapshot } = await nodeWithNames(t, 20)
  const directory = temporaryDirectory(t)
  const file = join(directory, 'names')
  const genesis = join(directory, 'genesis.json')
  writeFileSync(file, snapshot)
  const made = await runProgram(['manifest', '--out', genesis, '--data', node.paths.directory])
  t.equal(made.code, 0)
  t.strictSame(
    JSON.parse(readFileSync(genesis, 'utf8')),
    await askOperatorJson(node.paths.operatorSocket, 'manifest'),
  )
  const mirror = join(directory, 'mirror')
  t.equal((await runProgram(['init', '--mirror', '--data', mirror, '--genesis', genesis])).code, 0)
  const busy = await runProgram(['import', file, '--data', node.paths.directory])
  matches(t, busy, { code: 1, stderr: /another process uses this data directory/ })

  const imported = await runProgram(['import', file, '--data', mirror, '--json'])
  matches(t, JSON.parse(imported.stdout), {
    manifestsAdded: 0,
    certificatesAdded: 22,
    certificates: 22,
  })
  const again = await runProgram(['import', file, '--data', mirror])
  matches(t, again, { code: 0, stderr: /22 certificates, all verified\. Imported 0 of them/ })
  matches(t, await runProgram(['verify', '--data', mirror]), { code: 0 })
  const taken = looking(join(mirror, 'names.sqlite'), (store) =>
    Buffer.concat([...encodeSnapshotWithHash(store)]),
  )
  t.strictSame(new Uint8Array(taken), snapshot, 'the same names to the byte')
})

t.test('importing an invalid snapshot changes nothing', async (t) => {
  const { node, snapshot } = await nodeWithNames(t, 3)
  const [genesis] = looking(node.paths.store, (store) => store.manifests())
  if (genesis === undefined) throw new Error('a genesis')
  const chain = verifyGenesisAndStartChain(genesis, node.federationId, nodeSignatures)
  const directory = temporaryDirectory(t)
  const mirror = join(directory, 'mirror')
  initialiseFollower({ dataDirectory: mirror, chain, role: 'mirror' })
  const store = openNameStore(join(mirror, 'names.sqlite'))
  t.teardown(() => store.close())
  const take = (bytes: Uint8Array, isMember = false) =>
    importSnapshot({
      store,
      isMember,
      signatures: nodeSignatures,
      nowMs: Date.now(),
      open: () => pieces(bytes),
    })
  const damaged = Uint8Array.from(snapshot)
  damaged[damaged.length - 60] = (damaged[damaged.length - 60] ?? 0) ^ 1
  const other = foundTestNodeCluster(t, 1)
  const foreign = looking(join(other.directories[0] ?? '', 'names.sqlite'), (one) =>
    Buffer.concat([...encodeSnapshotWithHash(one)]),
  )
  const table: readonly [Uint8Array, RegExp][] = [
    [damaged, /damaged|is not valid/],
    [snapshot.subarray(0, snapshot.length - 5), /is incomplete/],
    [Buffer.concat([snapshot, Buffer.from('x')]), /extra data/],
    [new Uint8Array(foreign), /from another federation/],
    [Buffer.from('hello, this is no snapshot'), /not an export of names/],
  ]
  for (const [bytes, message] of table) {
    await t.rejects(take(bytes), { name: 'SnapshotError', message })
    t.strictSame(store.counts(), { names: 0, certificates: 0 })
  }
  matches(t, await take(snapshot, true), { certificatesAdded: 5 })
})

t.test('a member cannot skip closing an epoch by importing a snapshot', async (t) => {
  const several = foundTestNodeCluster(t, 1)
  const [directory = ''] = several.directories
  const chain = verifyGenesisAndStartChain(
    several.founded.genesis,
    several.founded.genesis.manifest.federationId,
    nodeSignatures,
  )
  const behind = join(several.root, 'behind')
  initialiseFollower({ dataDirectory: behind, chain, role: 'member' })
  const node = await several.start(directory)
  const { operatorSocket } = node.paths
  matches(t, await askOperatorJson(operatorSocket, 'propose', { change: 'renew' }), { epoch: 1 })
  const snapshot = looking(node.paths.store, (one) =>
    Buffer.concat([...encodeSnapshotWithHash(one)]),
  )
  const store = openNameStore(join(behind, 'names.sqlite'))
  t.teardown(() => store.close())
  const parts = { store, signatures: nodeSignatures, open: () => pieces(snapshot), nowMs: 1 }
  await t.rejects(importSnapshot({ ...parts, isMember: true }), {
    message: /goes up to epoch 1, but this member is in epoch 0\. Start the node/,
  })
  t.equal(store.manifests().length, 1)
  matches(t, await importSnapshot({ ...parts, isMember: false }), { manifestsAdded: 1 })
  t.equal(store.manifests().length, 2)
})
