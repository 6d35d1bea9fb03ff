/** Tests epoch changes at a sole member: closing, erasing keys and settling. See docs/protocol/epochs.md. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { createDriver } from '../../cluster/driver.js'
import type { ClaimOutcome } from '../../cluster/ports.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { createKeyFile, openKeyFile } from '../../node/keys/key-file.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { openVotingKeyFiles } from '../../node/keys/voting-keys.js'
import {
  federationFromVerifiedManifests,
  verifyStoredChain,
} from '../../node/membership/federation.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { encodeSnapshotWithHash, verifySnapshot } from '../../node/names/snapshot.js'
import { DeferredOverlay } from '../../node/peers/peering.js'
import { defaultSettings } from '../../node/settings.js'
import { startNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { realTimers } from '../../node/timers.js'
import {
  decodeManifest,
  encodeManifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { openCertificate } from '../../proto/names/certificate.js'
import { verifyClaimSignatures } from '../../proto/names/claim.js'
import { createCertificateFactory } from '../../tools/bench/names.js'
import { syntheticName } from '../../tools/bench/synthetic-names.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, nodeOptions, testClock } from './support/node.js'

/** Starts a driver directly on a data directory. No node may be running there. */
function drive(t: CleanUp, directory: string) {
  const paths = dataPaths(directory)
  const nodeKey = openKeyFile(paths.nodeKey, 'node key')
  const store = openNameStore(paths.store, { nodeKey: nodeKey.publicKey })
  t.teardown(() => store.close())
  const federation = federationFromVerifiedManifests(store.manifests(), nodeKey, nodeSignatures)
  const driver = createDriver({
    store,
    overlay: new DeferredOverlay(),
    signatures: nodeSignatures,
    timers: realTimers(Date.now),
    keys: openVotingKeyFiles(paths),
    nodeKey: nodeKey.publicKey,
    settings: defaultSettings.deciding,
    isApprovedByOperator: () => true,
    onFault: (fault) => t.teardown(() => Promise.reject(fault)),
  })
  return {
    paths,
    store,
    federation,
    driver,
    async close() {
      await new Promise<void>((idle) => driver.close(idle))
      store.close()
    },
  }
}

/** Decides the next manifest, which lists the same member under a new voting key. */
async function decideNextEpoch(t: CleanUp, directory: string): Promise<ClaimOutcome> {
  const { paths, federation, driver, close } = drive(t, directory)
  const votingKey = existsSync(paths.votingKey(1))
    ? openKeyFile(paths.votingKey(1), 'voting key')
    : createKeyFile(paths.votingKey(1), 'voting key')
  const { current, id: federationId, nodeKey } = federation
  const bytes = encodeManifest({
    federationId,
    epoch: 1,
    previous: current.id,
    policy: current.policy,
    members: [{ nodeKey: nodeKey.publicKey, votingKey: votingKey.publicKey, multiaddrs: [] }],
  })
  const approvals = [signManifestApproval(federationId, bytes, 0, nodeKey)]
  const manifest = decodeManifest(bytes)
  const claim = verifyClaimSignatures(
    { kind: 'manifest', manifest, approvals },
    federation.chain,
    nodeSignatures,
  )
  const answer = await new Promise<ClaimOutcome>((resolve) => driver.submit(claim, resolve))
  await close()
  return answer
}

t.test('erases the voting key of a closed epoch, and continues in the next', async (t) => {
  const dataDirectory = join(temporaryDirectory(t), 'data')
  const clock = testClock()
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const options = nodeOptions(dataDirectory, { clock })
  const paths = dataPaths(dataDirectory)
  const firstKey = readFileSync(paths.votingKey(0))

  const first = await startNode(options)
  await new Caller(first, clock).claim('ada', newOwner())
  await first.close()
  t.ok(existsSync(paths.votingKey(0)))

  matches(t, await decideNextEpoch(t, dataDirectory), { outcome: 'decided', won: true })
  t.notOk(existsSync(paths.votingKey(0)), 'erased as soon as the CLOSE was durable')

  // Simulates a crash between writing the CLOSE and erasing the key.
  writeFileSync(paths.votingKey(0), firstKey, { mode: 0o600 })
  const second = await startNode(options)
  t.teardown(() => second.close())
  t.notOk(existsSync(paths.votingKey(0)), 'and erased at the next start')
  matches(t, second.status(), { epoch: 1, settled: true, voting: true, undecided: 0, exposed: [] })

  const caller = new Caller(second, clock)
  const hello = expectKind(await caller.ask({ kind: 'hello', versions: [1] }), 'hello')
  t.equal(hello.manifests.length, 2)
  matches(t, hello.self, { epoch: 1, state: 'serving' })
  const look = openNameStore(paths.store, { readonly: true })
  t.teardown(() => look.close())
  const chain = verifyStoredChain(look.manifests(), nodeSignatures)
  for (const epoch of [0, 1]) {
    const claimed = await caller.claim(`name${epoch}`, newOwner(), { epoch })
    const registered = expectKind(claimed, 'register')
    if (registered.outcome !== 'certified') throw new Error(registered.outcome)
    t.equal(registered.certificate.epoch, 1)
    openCertificate(registered.certificate, chain, nodeSignatures)
  }
  const found = expectKind(await caller.ask({ kind: 'lookup', name: 'ada' }), 'lookup')
  if (found.outcome !== 'found') throw new Error(found.outcome)
  t.equal(found.certificate.epoch, 0)
  openCertificate(found.certificate, chain, nodeSignatures)
})

t.test('a stop interrupts a long epoch change, and the next start resumes it', async (t) => {
  const count = 20_000
  const dataDirectory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const { store, federation, close } = drive(t, dataDirectory)
  const make = createCertificateFactory(federation.id, federation.nodeKey.publicKey)
  const certificates = Array.from({ length: count }, (_, i) => make(syntheticName(i)))
  const nothing = { batchNumbers: [], slots: [], dropped: [], manifests: [], closings: [] }
  store.commit({ ...nothing, evidence: [], certificates }, () => undefined)
  await close()

  matches(t, await decideNextEpoch(t, dataDirectory), { outcome: 'decided', won: true })
  const paths = dataPaths(dataDirectory)
  t.ok(existsSync(paths.votingKey(0)), 'it has stopped before its CLOSE was whole')

  const clock = testClock()
  const node = await startNode(nodeOptions(dataDirectory, { clock }))
  t.teardown(() => node.close())
  const caller = new Caller(node, clock)
  const found = expectKind(await caller.ask({ kind: 'lookup', name: syntheticName(7) }), 'lookup')
  t.equal(found.outcome, 'found')
  await until(() => node.status().voting === true, 'the new epoch')
  matches(t, node.status(), { settled: true, epochChange: undefined, epoch: 1 })
  t.notOk(existsSync(paths.votingKey(0)))
  expectKind(await caller.claim('ada', newOwner(), { epoch: 1 }), 'register')
  const look = openNameStore(paths.store, { readonly: true })
  t.teardown(() => look.close())
  const [closing] = look.epochCloses(0)
  t.equal(closing?.cover.certified.length, count)
  t.equal([...(closing?.cover.certified ?? [])].length, count)
})

t.test('a node without the voting key of its epoch does not start', async (t) => {
  const dataDirectory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  openVotingKeyFiles(dataPaths(dataDirectory)).erase(0)
  await t.rejects(startNode(nodeOptions(dataDirectory)), {
    name: 'FederationError',
    message: /voting key of epoch 0 is not in this directory/,
  })
})

t.test('exports contain no private key', async (t) => {
  const dataDirectory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  await decideNextEpoch(t, dataDirectory)
  const paths = dataPaths(dataDirectory)
  const store = openNameStore(paths.store, { readonly: true })
  t.teardown(() => store.close())
  const snapshot = Buffer.concat([...encodeSnapshotWithHash(store)])
  const database = readFileSync(paths.store)
  for (const path of [paths.nodeKey, paths.votingKey(1)]) {
    const seed = Buffer.from(JSON.parse(readFileSync(path, 'utf8')).seed, 'base64')
    t.equal(seed.length, 32)
    t.notOk(snapshot.includes(seed))
    t.notOk(database.includes(seed))
  }
  const facts = await verifySnapshot(
    (async function* () {
      yield snapshot
    })(),
    nodeSignatures,
  )
  t.equal(facts.epoch, 1)
})
