/** Tests founding and starting several members in one process, and deciding names together. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import t from 'tap'
import { openOverlay } from '../../cluster/overlay/open-overlay.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { readGenesisFile, writeGenesisFile } from '../../node/membership/genesis-file.js'
import {
  foundSingleMemberFederation,
  initialiseFollower,
} from '../../node/membership/new-data-directory.js'
import { startNode } from '../../node/start-node.js'
import { verifyGenesisAndStartChain } from '../../proto/members/manifest.js'
import { openCertificate } from '../../proto/names/certificate.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, nodeOptions, refusal } from './support/node.js'
import { foundTestNodeCluster, freePolicy } from './support/nodes-in-process.js'

t.test('founding a federation again reuses the existing genesis', async (t) => {
  const root = temporaryDirectory(t)
  const directories = [0, 1, 2, 3].map((i) => join(root, `n${i}`))
  const addresses = directories.map((_, i) => [`/ip4/127.0.0.1/tcp/${7_000 + i}`])
  const options = { directories, addresses, policy: freePolicy }
  const { made, genesis } = foundFederationIfMissing(options)
  t.ok(made)
  const { manifest } = genesis
  verifyGenesisAndStartChain(genesis, manifest.federationId, nodeSignatures)
  matches(t, manifest, { epoch: 0, quorum: 3 })
  t.strictSame(
    manifest.members.map(({ multiaddrs }) => multiaddrs),
    addresses,
  )
  const keys = directories.map((one) => readFileSync(dataPaths(one).nodeKey, 'utf8'))
  const again = foundFederationIfMissing(options)
  t.notOk(again.made, 'there already')
  t.strictSame(again.genesis.manifest.id, manifest.id)
  t.strictSame(
    directories.map((one) => readFileSync(dataPaths(one).nodeKey, 'utf8')),
    keys,
  )
  t.throws(() => foundFederationIfMissing({ ...options, directories: directories.slice(0, 2) }), {
    message: /With two members, registrations stop/,
  })
  t.throws(
    () => foundFederationIfMissing({ ...options, directories: [...directories].reverse() }),
    {
      message: /does not list .*n3 as member 0\. Nothing was changed/,
    },
  )
  const lonely = join(root, 'lonely')
  foundSingleMemberFederation({ dataDirectory: lonely, admissionBits: 0, quarantineMs: 0 })
  t.throws(
    () =>
      foundFederationIfMissing({ ...options, directories: [...directories.slice(0, 3), lonely] }),
    {
      message: /a different federation/,
    },
  )
})

t.test('a genesis file survives a round trip, and an invalid one is refused', async (t) => {
  const { founded, root } = foundTestNodeCluster(t, 3)
  const path = join(root, 'genesis.json')
  writeGenesisFile(path, [founded.genesis])
  const [genesis] = readGenesisFile(path, nodeSignatures)
  t.strictSame(genesis.manifest.id, founded.genesis.manifest.id)
  t.throws(() => writeGenesisFile(path, [founded.genesis]), { code: 'EEXIST' })
  const good = JSON.parse(readFileSync(path, 'utf8'))
  const table: readonly [object | string, RegExp][] = [
    ['{', /is not JSON: line 1 ends before/],
    ['[]', /not a JSON object/],
    [{ ...good, rookery: 'card' }, /not a genesis file of this version/],
    [{ ...good, manifests: [] }, /has no genesis/],
    [{ ...good, manifests: ['AAAA'] }, /manifest 0 cannot be read/],
    [{ ...good, federationId: '00' }, /genesis belongs to another federation/],
    [{ ...good, manifests: [...good.manifests, ...good.manifests] }, /is not valid/],
  ]
  for (const [content, message] of table) {
    writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content))
    t.throws(() => readGenesisFile(path, nodeSignatures), { name: 'GenesisFileError', message })
  }
})

t.test('four members certify a name, and a mirror has it too', async (t) => {
  const several = foundTestNodeCluster(t, 4)
  const nodes = await Promise.all(several.directories.map((one) => several.start(one)))
  await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
  const [first, ...others] = nodes
  if (first === undefined) throw new RangeError('four nodes')
  const owner = newOwner()
  const claimed = await new Caller(first, Date.now).claim('ada', owner)
  const registered = expectKind(claimed, 'register')
  if (registered.outcome !== 'certified') throw new Error(registered.outcome)
  const chain = verifyGenesisAndStartChain(
    several.founded.genesis,
    first.federationId,
    nodeSignatures,
  )
  openCertificate(registered.certificate, chain, nodeSignatures)
  t.equal(registered.certificate.precommits.length, 3)
  for (const node of others) {
    await until(() => node.status().names === 1, 'the name is everywhere')
    const answer = await new Caller(node, Date.now).ask({ kind: 'lookup', name: 'ada' })
    const found = expectKind(answer, 'lookup')
    if (found.outcome !== 'found') throw new Error(found.outcome)
    t.strictSame(found.certificate.registration.ownerKey, owner.publicKey)
  }

  const directory = join(several.root, 'mirror')
  initialiseFollower({ dataDirectory: directory, chain, role: 'mirror' })
  const mirror = await several.start(directory)
  await until(() => mirror.status().names === 1, 'the mirror follows')
  matches(t, mirror.status(), { voting: 'This node is a mirror.', settled: true })
  const caller = new Caller(mirror, Date.now)
  matches(t, await caller.ask({ kind: 'lookup', name: 'ada' }), { outcome: 'found', epoch: 0 })
  matches(t, refusal(await caller.ask({ kind: 'lookup', name: 'nobody' })), {
    code: 'unknown-name',
    retry: false,
    sentence: /a mirror .* Only members can confirm/,
  })
})

t.test('advertises a node to clients only once it is reachable', async (t) => {
  const several = foundTestNodeCluster(t, 3)
  const [first, second] = several.directories
  if (first === undefined || second === undefined) throw new RangeError('three members')
  const told = await several.start(first)
  let open: () => void = () => undefined
  const opening = new Promise<void>((resolve) => {
    open = resolve
  })
  const starting = several.start(second, { until: opening })
  await until(() => told.status().peers[0]?.state === 'starting', 'it says that it starts')
  const nodes = async () => {
    const answer = await new Caller(told, Date.now).ask({ kind: 'presence', after: undefined })
    return expectKind(answer, 'presence').nodes.length
  }
  t.equal(await nodes(), 1, 'itself only')
  open()
  await starting
  await until(() => told.status().peers[0]?.state === 'serving', 'it serves')
  t.equal(await nodes(), 2)
})

t.test(
  'a member that has lost its voting key serves, and reports why it does not vote',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const [first, ...others] = several.directories
    if (first === undefined) throw new RangeError('four nodes')
    const paths = dataPaths(first)
    const other = dataPaths(join(several.root, 'other'))
    foundSingleMemberFederation({
      dataDirectory: other.directory,
      admissionBits: 0,
      quarantineMs: 0,
    })
    writeFileSync(paths.votingKey(0), readFileSync(other.votingKey(0)))
    const silent = await several.start(first)
    const nodes = await Promise.all(others.map((one) => several.start(one)))
    t.match(silent.status().voting, /voting key/)
    await until(() => nodes.every((node) => node.status().voting === true), 'the others vote')
    const claimed = await new Caller(silent, Date.now).claim('ada', newOwner())
    matches(t, expectKind(claimed, 'register'), { outcome: 'certified' })
    writeFileSync(paths.votingKey(0), '{}', { mode: 0o600 })
    await silent.close()
    await t.rejects(several.start(first), { name: 'KeyFileError' })
  },
)

t.test('reports a listen address that is in use with a one-line error', async (t) => {
  const other = createServer().listen(0, '127.0.0.1')
  t.teardown(() => other.close())
  await once(other, 'listening')
  const { port } = other.address() as AddressInfo
  const dataDirectory = temporaryDirectory(t)
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const listen = [`/ip4/127.0.0.1/tcp/${port}`]
  const overlay = { open: openOverlay, listen }
  await t.rejects(startNode({ ...nodeOptions(dataDirectory), overlay }), {
    name: 'ListenError',
    message: `Cannot listen on ${listen[0]}: address already in use 127.0.0.1:${port}. Choose another address with --listen.`,
  })
})
