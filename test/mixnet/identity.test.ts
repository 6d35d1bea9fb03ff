import { chmod, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t from 'tap'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import {
  type DatabaseContent,
  decodeIdentity,
  encodeIdentity,
} from '../../client/mixnet/identity-content.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { containing, matches } from '../support/matches.js'
import { hasMode } from '../support/systems.js'
import { expectTransportError } from './conformance.js'
import { Inbox, utf8 } from './inbox.js'
import { startTestNetwork } from './test-network.js'

const gateway = '4sBbL1ngf1vtNqykydQKTFh26sQCw888GpUqvPvyNB4f'
const content: DatabaseContent = {
  name: 'wasm-client-storage-rookery',
  version: 2,
  stores: [
    {
      name: 'keys',
      rows: [
        [
          'ed25519_identity_keypair',
          { private_key: Array(32).fill(7), public_key: new Uint8Array(32).fill(8), index: 1 },
        ],
      ],
    },
    { name: 'active_gateway', rows: [['active_gateway', { active_gateway_id_bs58: gateway }]] },
    {
      name: 'gateway_registrations',
      rows: [[gateway, { derived_aes256_gcm_siv_key: Array(32).fill(9) }]],
    },
  ],
}

t.test('an identity survives encoding and decoding, and invalid data is rejected', async (t) => {
  const identity = encodeIdentity(content)
  t.strictSame(decodeIdentity(identity), content)
  for (const length of [0, 1, 50, identity.length - 1]) {
    t.throws(() => decodeIdentity(identity.subarray(0, length)), { code: 'identity' })
  }
  for (const text of ['null', '[]', '{}', '{"name":"x","version":2,"stores":[{}]}', 'an address']) {
    t.throws(() => decodeIdentity(utf8(text)), { code: 'identity' })
  }
  t.throws(() => decodeIdentity(encodeIdentity({ ...content, stores: [] })), {
    message: /active_gateway\/active_gateway is missing|keys\/.* is missing/,
  })
})

t.test('the identity file is private, replaced atomically, and rejected if corrupt', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'identity-'))
  const path = join(folder, 'node', 'identity')
  const store = fileIdentityStore(path)
  t.equal(await store.load(), undefined)
  const identity = encodeIdentity(content)
  await store.save(identity)
  t.strictSame(await store.load(), identity)
  hasMode(t, path, 0o600)
  hasMode(t, join(folder, 'node'), 0o700)
  const other = encodeIdentity({ ...content, version: 3 })
  await store.save(other)
  t.strictSame(await store.load(), other)
  t.strictSame(await readdir(join(folder, 'node')), ['identity'], 'no temporary file stays')
  await chmod(path, 0o644)
  await store.load()
  hasMode(t, path, 0o600, 'what was open to all is closed')

  await t.rejects(store.save(new Uint8Array(64 * 1024)), { code: 'identity' })
  t.strictSame(await store.load(), other, 'what is too large replaced nothing')
  const whole = await readFile(path)
  for (let index = 0; index < whole.length; index += 7) {
    const damaged = Uint8Array.from(whole)
    damaged[index] = (damaged[index] ?? 0) ^ 0x20
    await writeFile(path, damaged)
    await t.rejects(store.load(), { code: 'identity' })
  }
  for (const length of [0, 1, 50, whole.length - 1]) {
    await writeFile(path, whole.subarray(0, length))
    await t.rejects(store.load(), { code: 'identity', message: new RegExp(path) })
  }
  await t.rejects(fileIdentityStore(folder).load(), { code: 'EISDIR' })
  await rm(folder, { recursive: true })
})

t.test('the file store also keeps the identity of the in-memory transport', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'identity-'))
  const store = fileIdentityStore(join(folder, 'identity'))
  const network = createMemoryNetwork()
  const before = await network.open(new Inbox(), store)
  await before.close()
  const after = await network.open(new Inbox(), store)
  t.equal(after.address, before.address)
  await after.close()
  await rm(folder, { recursive: true })
})

t.test('a corrupt identity stops the transport, and its file is left unchanged', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'identity-'))
  const path = join(folder, 'identity')
  await writeFile(path, 'rookery mixnet identity 1\nbut not really\n')
  const opening = openNymWasmTransport(
    { apiUrl: 'http://127.0.0.1:9/api', identityStore: fileIdentityStore(path) },
    new Inbox(),
  )
  const error = await expectTransportError(opening, 'identity')
  t.match(error.message, /corrupt: its checksum is wrong; remove it/)
  t.match(await readFile(path, 'utf8'), /but not really/)
  await rm(folder, { recursive: true })
})

t.test('an identity waits for its gateway, and is kept if the gateway never appears', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'identity-'))
  const identityStore = fileIdentityStore(join(folder, 'identity'))
  const connectTimeoutMs = 3_600_000
  const open = (apiUrl: string, inbox = new Inbox()) =>
    openNymWasmTransport(
      { apiUrl, identityStore, connectTimeoutMs, coverTraffic: false, averageHopDelayMs: 0 },
      inbox,
    )
  const network = await startTestNetwork({ gateways: 1 })
  const before = await open(network.apiUrl)
  const { address } = before
  await before.close()
  const saved = await identityStore.load()
  const stranger = await startTestNetwork({ gateways: 1 })
  // The deadline passes only after the client has read the list of gateways, however long that takes.
  const timers = t.capture(globalThis, 'setTimeout', setTimeout)
  const inbox = new Inbox()
  const refused = expectTransportError(open(stranger.apiUrl, inbox), 'disconnected')
  await inbox.reason(/not in the network's list/)
  timers.restore()
  const deadline = timers.calls.findLast(({ args }) => Number(args[1]) > connectTimeoutMs / 2)
  const laterMs = performance.now() + connectTimeoutMs
  performance.now = () => laterMs
  deadline?.args[0]()
  const error = await refused.finally(() => Reflect.deleteProperty(performance, 'now'))
  const gateway = address.replace(/.*@/, '')
  matches(
    t,
    error.message,
    containing(`the gateway ${gateway} is not in the network's list at the moment`),
  )
  t.notMatch(error.message, /remove|delete/, 'others may have this address')
  t.strictSame(await identityStore.load(), saved, 'nothing was overwritten')
  const after = await open(network.apiUrl)
  t.equal(after.address, address, 'with the right network it works again')
  await after.close()
  await Promise.all([network.close(), stranger.close()])
  await rm(folder, { recursive: true })
})

t.test('an identity that cannot be saved stops the transport', async (t) => {
  const network = await startTestNetwork({ gateways: 1 })
  const inbox = new Inbox()
  const full = {
    load: async () => undefined,
    save: async () => {
      throw new Error('the disk is full')
    },
  }
  const options = { apiUrl: network.apiUrl, coverTraffic: false, averageHopDelayMs: 0 }
  await t.rejects(openNymWasmTransport({ ...options, identityStore: full }, inbox), {
    message: 'the disk is full',
  })
  t.strictSame(inbox.states, ['closed'])
  await network.close()
})
