/**
 * Tests components of the nymCHAT server: its reply key, the proof of work for registrations, and the per-sender
 * queues.
 */
import { randomBytes } from 'node:crypto'
import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { p256 } from '@noble/curves/nist.js'
import t from 'tap'
import type { SenderTag } from '../../client/mixnet/transport.js'
import {
  createKeyFile,
  KeyFileError,
  openKeyFile,
  readPublicKey,
} from '../../node/keys/key-file.js'
import { cacheP256Point, nodeSignatures } from '../../node/keys/signatures.js'
import { nodeWorkBitsMax } from '../../node/nymchat/limits.js'
import { createProofOfWorkSolver } from '../../node/nymchat/proof-of-work.js'
import { openReplyKey } from '../../node/nymchat/reply-key.js'
import { NymchatRoutes } from '../../node/nymchat/routes.js'
import { createSenderQueues } from '../../node/nymchat/sender-queues.js'
import { withVerificationCache } from '../../node/nymchat/verification-cache.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { leadingZeroBitsOfWork, type ProofOfWorkInput } from '../../proto/names/proof-of-work.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { newNymchatSigner } from '../../tools/fuzz/nymchat-client.js'
import { temporaryDirectory } from '../node/support/directory.js'
import { matches } from '../support/matches.js'
import { hasMode, systemHas } from '../support/systems.js'

t.test(
  'the reply key is created once, is private, and cannot be loaded as another kind of key',
  async (t) => {
    const directory = temporaryDirectory(t)
    const paths = { nymchatKey: join(directory, 'nymchat.key') }
    const made = openReplyKey(paths)
    t.equal(made.publicKey.length, 33)
    hasMode(t, paths.nymchatKey, 0o600)
    const again = openReplyKey(paths)
    t.strictSame(again.publicKey, made.publicKey)
    t.strictSame(readPublicKey(paths.nymchatKey, 'nymchat key'), made.publicKey)
    const message = Uint8Array.of(1, 2, 3)
    t.ok(nodeSignatures.verifyP256(made.publicKey, message, again.sign(message)))
    t.throws(() => openKeyFile(paths.nymchatKey, 'node key'), KeyFileError)
    const nodeKey = join(directory, 'node.key')
    createKeyFile(nodeKey, 'node key')
    t.throws(() => openReplyKey({ nymchatKey: nodeKey }), KeyFileError)
    if (systemHas(t, 'modes')) {
      chmodSync(paths.nymchatKey, 0o644)
      t.throws(() => openReplyKey(paths), /Other users can read/)
    }
    const passphrase = Uint8Array.of(1)
    const sealed = { nymchatKey: join(directory, 'sealed.key') }
    const secret = openReplyKey(sealed, passphrase)
    t.strictSame(openReplyKey(sealed, passphrase).publicKey, secret.publicKey)
    t.throws(() => openReplyKey(sealed), /passphrase/)
  },
)

t.test('reports a key file as damaged if its seed is not a valid P-256 key', async (t) => {
  const path = join(temporaryDirectory(t), 'nymchat.key')
  const seed = Buffer.alloc(32).toString('base64')
  const file = { rookery: 'nymchat key', version: 1, publicKey: '02'.repeat(33), seed }
  writeFileSync(path, JSON.stringify(file), { mode: 0o600 })
  t.throws(() => openReplyKey({ nymchatKey: path }), /its seed is not a valid key/)
  writeFileSync(path, JSON.stringify({ ...file, publicKey: '02' }), { mode: 0o600 })
  t.throws(() => readPublicKey(path, 'nymchat key'), /is not 33 bytes/)
})

/**
 * Returns a proof-of-work input that counter 0 does not solve at any difficulty, so that the worker thread has to
 * search.
 */
function worked(): ProofOfWorkInput {
  const one = {
    federationId: new Uint8Array(32),
    name: 'ada',
    sequence: 0,
    ownerKey: new Uint8Array(33),
    nonce: new Uint8Array(randomBytes(16)),
  }
  return leadingZeroBitsOfWork(one, 0) === 0 ? one : worked()
}

let tags = 0

function newTag(): SenderTag {
  tags += 1
  return `tag-${tags}` as SenderTag
}

t.test(
  'finds proofs of work on a worker thread, in order, and refuses more than it can handle',
  async (t) => {
    const work = createProofOfWorkSolver()
    t.teardown(() => work.close())
    const several = [worked(), worked(), worked()]
    const counters = await Promise.all(several.map((one) => work.find(one, 10, newTag())))
    for (const [i, one] of several.entries())
      t.ok(leadingZeroBitsOfWork(one, counters[i] ?? 0) >= 10)
    await t.rejects(work.find(worked(), nodeWorkBitsMax + 1, newTag()), { code: 'busy' })
    // The first search takes minutes, so the others stay queued.
    const waiting = Array.from({ length: 64 }, () => work.find(worked(), nodeWorkBitsMax, newTag()))
    const outcomes = Promise.allSettled(waiting)
    await t.rejects(work.find(worked(), nodeWorkBitsMax, newTag()), { code: 'busy' })
    t.equal(await work.find(worked(), 0, newTag()), 0, 'no work needs no thread')
    await work.close()
    for (const outcome of await outcomes) matches(t, outcome, { status: 'rejected' })
    await t.rejects(work.find(worked(), 20, newTag()), { code: 'busy' })
  },
)

t.test(
  'a sender has at most one search queued, so that others wait for only one of its searches',
  async (t) => {
    const work = createProofOfWorkSolver()
    t.teardown(() => work.close())
    const [flooder, other] = [newTag(), newTag()]
    const first = work.find(worked(), 10, flooder)
    // Submit all in the same turn, before the thread can answer the first.
    const more = Array.from({ length: 100 }, () => work.find(worked(), 10, flooder))
    for (const outcome of await Promise.allSettled(more))
      matches(t, outcome, { status: 'rejected', reason: { code: 'busy' } })
    t.ok((await work.find(worked(), 10, other)) >= 0)
    await first
    t.ok((await work.find(worked(), 10, flooder)) >= 0, 'the next once it is done')
  },
)

t.test('a failed thread rejects its queued searches, and a new thread is started', async (t) => {
  const warnings: string[] = []
  const program = new URL('data:text/javascript,throw new Error("broken")')
  const work = createProofOfWorkSolver({
    program,
    log: { warn: (_fields, text) => warnings.push(text) },
  })
  t.teardown(() => work.close())
  await t.rejects(work.find(worked(), 20, newTag()), { code: 'busy' })
  await t.rejects(work.find(worked(), 20, newTag()), { code: 'busy' })
  t.strictSame(warnings, ['the working thread failed', 'the working thread failed'])
})

t.test('caches a valid signature, and does not mistake other inputs for it', (t) => {
  let count = 0
  const verifyP256: SignatureVerifier['verifyP256'] = (...checked) => {
    count += 1
    return nodeSignatures.verifyP256(...checked)
  }
  const once = withVerificationCache({ ...nodeSignatures, verifyP256 })
  const [signer, other] = [newNymchatSigner(), newNymchatSigner()]
  const message = Uint8Array.of(1, 2, 3)
  const signature = signer.sign(message)
  for (let i = 0; i < 3; i++) t.ok(once.verifyP256(signer.publicKey, message, signature))
  t.equal(count, 1)
  t.notOk(once.verifyP256(other.publicKey, message, signature), 'another key')
  t.notOk(once.verifyP256(signer.publicKey, Uint8Array.of(1, 2), signature), 'another message')
  t.notOk(once.verifyP256(signer.publicKey, message, other.sign(message)), 'another signature')
  t.equal(count, 4)
  // The same bytes, split differently between signature and message.
  const moved = Uint8Array.of(...signature, ...message)
  t.notOk(once.verifyP256(signer.publicKey, moved.subarray(65), moved.subarray(0, 65)))
  t.notOk(once.verifyP256(other.publicKey, message, signature), 'a bad one is asked about again')
  t.equal(count, 5)
  t.end()
})

t.test('accepts a key only as a canonical point on the curve', (t) => {
  const signer = newNymchatSigner()
  const point = p256.Point.fromBytes(signer.publicKey).toBytes(false)
  t.strictSame(cacheP256Point(point), signer.publicKey)
  const message = Uint8Array.of(1)
  t.ok(nodeSignatures.verifyP256(signer.publicKey, message, signer.sign(message)))
  const changed = (at: number, to: number) => Uint8Array.from(point).fill(to, at, at + 1)
  t.equal(cacheP256Point(changed(64, (point[64] ?? 0) ^ 1)), undefined, 'off the curve')
  t.equal(cacheP256Point(changed(0, 6)), undefined, 'another form')
  t.equal(cacheP256Point(point.subarray(0, 64)), undefined, 'too short')
  t.equal(cacheP256Point(new Uint8Array(65).fill(4, 0, 1)), undefined, 'zeros')
  // x = 5 is on the curve, and x + p still fits 32 bytes.
  const small = p256.Point.fromBytes(Uint8Array.of(2, ...new Uint8Array(31), 5)).toBytes(false)
  t.ok(cacheP256Point(small))
  const prime = p256.Point.Fp.ORDER
  const unreduced = hexToBytes((prime + 5n).toString(16))
  t.equal(cacheP256Point(Uint8Array.of(4, ...unreduced, ...small.subarray(33))), undefined)
  t.end()
})

t.test('sender queues are ordered, independent and bounded', async (t) => {
  const lanes = createSenderQueues({ queueFramesMax: 2, queueBytesMax: 10, queuesBytesMax: 15 })
  const [a, b, c] = ['a', 'b', 'c'] as SenderTag[]
  if (a === undefined || b === undefined || c === undefined) throw new Error('missing')
  const done: string[] = []
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  const first = lanes.enter(a, 4, () => held.then(() => void done.push('a1')))
  const second = lanes.enter(a, 4, async () => void done.push('a2'))
  t.equal(
    lanes.enter(a, 1, async () => undefined),
    undefined,
    'two frames',
  )
  t.equal(
    lanes.enter(b, 11, async () => undefined),
    undefined,
    'bytes of one',
  )
  await lanes.enter(b, 7, async () => void done.push('b1'))
  t.strictSame(done, ['b1'])
  t.equal(
    lanes.enter(c, 8, async () => undefined),
    undefined,
    'bytes of all',
  )
  release()
  await lanes.settled()
  await Promise.all([first, second])
  t.strictSame(done, ['b1', 'a1', 'a2'])
  t.equal(lanes.size, 0)
  await lanes.enter(a, 10, async () => void done.push('a3'))
  t.equal(done.at(-1), 'a3')
})

t.test("a tag that switches between many names does not evict another tag's route", (t) => {
  const routes = new NymchatRoutes(100)
  const ownerKey = new Uint8Array(33)
  const [first, second] = ['first' as SenderTag, 'second' as SenderTag]
  routes.set('ada', ownerKey, first, 0)
  routes.set('ada', ownerKey, second, 0)
  for (let i = 0; i < 9; i++) routes.set(`name-${i}`, ownerKey, first, 0)
  t.equal(routes.routeTo('ada')?.senderTag, second)
  t.equal(routes.routeTo('name-0'), undefined, 'the first of nine')
  t.equal(routes.routeTo('name-8')?.senderTag, first)
  t.end()
})
