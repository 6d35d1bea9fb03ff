/** Tests envelopes, which only the devices of the recipient can open and which have one of six sizes. */
import * as fc from 'fast-check'
import t from 'tap'
import { createHpkeOpener } from '../../client/core/hpke.js'
import {
  innerBytesMax,
  openEnvelope,
  type SealOptions,
  sealEnvelope,
} from '../../client/messaging/envelope/envelope.js'
import { createSeededRandom } from '../../client/mixnet/seeded-random.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { devicesMax, envelopeBuckets, envelopeBytesMax } from '../../proto/limits.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'

const random = createSeededRandom(60)
const federationId = random.bytes(32)

function device() {
  const privateKey = p256PrivateKey(random.bytes(48))
  return { deviceKey: p256Signer(privateKey).publicKey, opener: createHpkeOpener(privateKey) }
}

const devices = Array.from({ length: devicesMax }, device)
const stranger = device()
const recipient = { federationId, name: 'bob' }

function sealing(count: number, inner: Uint8Array): SealOptions {
  const deviceKeys = devices.slice(0, count).map(({ deviceKey }) => deviceKey)
  return { ...recipient, deviceKeys, inner, random: (length) => random.bytes(length) }
}

t.test('each device of the name can open an envelope, and a stranger cannot', async (t) => {
  for (const count of [1, 2, devicesMax]) {
    const inner = random.bytes(333)
    const envelope = await sealEnvelope(sealing(count, inner))
    for (const { opener } of devices.slice(0, count)) {
      t.strictSame(await openEnvelope(envelope, recipient, [opener]), inner)
    }
    t.equal(await openEnvelope(envelope, recipient, [stranger.opener]), undefined)
    t.equal(await openEnvelope(envelope, recipient, []), undefined)
    const some = [stranger.opener, devices[count - 1]?.opener ?? stranger.opener]
    t.strictSame(await openEnvelope(envelope, recipient, some), inner)
  }
  const envelope = await sealEnvelope(sealing(1, random.bytes(10)))
  const outsider = devices[7]?.opener ?? stranger.opener
  t.equal(
    await openEnvelope(envelope, recipient, [outsider]),
    undefined,
    'a device that is not listed',
  )
})

t.test('pads to the smallest size that fits', async (t) => {
  t.ok(Math.max(...envelopeBuckets) <= envelopeBytesMax)
  const opener = devices[0]?.opener ?? stranger.opener
  for (const count of [1, devicesMax]) {
    const overhead = (envelopeBuckets.at(-1) ?? 0) - innerBytesMax(count)
    t.equal(overhead, 22 + count * 97)
    for (const [i, bucket] of envelopeBuckets.entries()) {
      const largest = random.bytes(bucket - overhead)
      const envelope = await sealEnvelope(sealing(count, largest))
      t.equal(envelope.length, bucket)
      t.strictSame(await openEnvelope(envelope, recipient, [opener]), largest)
      if (i === 0) continue
      const smallest = random.bytes((envelopeBuckets[i - 1] ?? 0) - overhead + 1)
      t.equal((await sealEnvelope(sealing(count, smallest))).length, bucket)
    }
  }
  t.equal((await sealEnvelope(sealing(1, Uint8Array.of(1)))).length, envelopeBuckets[0])
})

t.test('rejects an oversized message and names the limit', async (t) => {
  const inner = Uint8Array.of(1)
  for (const count of [1, devicesMax]) {
    const limit = innerBytesMax(count)
    const tooLong = sealing(count, new Uint8Array(limit + 1))
    await t.rejects(sealEnvelope(tooLong), {
      name: 'RangeError',
      message: new RegExp(String(limit)),
    })
  }
  await t.rejects(sealEnvelope(sealing(1, new Uint8Array())), RangeError)
  await t.rejects(sealEnvelope(sealing(0, inner)), RangeError)
  const nine = [...sealing(8, inner).deviceKeys, stranger.deviceKey]
  await t.rejects(sealEnvelope({ ...sealing(8, inner), deviceKeys: nine }), RangeError)
  const noPoint = { ...sealing(1, inner), deviceKeys: [new Uint8Array(33).fill(2, 0, 1)] }
  for (const odd of [
    { ...sealing(1, inner), name: 'Bob' },
    { ...sealing(1, inner), federationId: new Uint8Array(31) },
    { ...sealing(1, inner), deviceKeys: [new Uint8Array(32)] },
    { ...noPoint, deviceKeys: [new Uint8Array(33).fill(0xff).fill(2, 0, 1)] },
  ]) {
    await t.rejects(sealEnvelope(odd), { name: 'RefusedError' })
  }
})

t.test('an envelope opens only for its name and federation', async (t) => {
  const envelope = await sealEnvelope(sealing(2, random.bytes(50)))
  const openers = devices.map(({ opener }) => opener)
  t.equal(await openEnvelope(envelope, { federationId, name: 'bobby' }, openers), undefined)
  const elsewhere = { federationId: random.bytes(32), name: 'bob' }
  t.equal(await openEnvelope(envelope, elsewhere, openers), undefined)
})

t.test('an envelope with any byte changed does not open', async (t) => {
  const envelope = await sealEnvelope(sealing(3, random.bytes(700)))
  const opener = devices[1]?.opener ?? stranger.opener
  const place = fc.oneof(fc.nat(2 + 3 * 97 + 4), fc.nat(envelope.length - 1))
  await fc.assert(
    fc.property(place, fc.integer({ min: 1, max: 255 }), async (at, flip) => {
      const changed = Uint8Array.from(envelope)
      changed[at] = (changed[at] ?? 0) ^ flip
      return (await openEnvelope(changed, recipient, [opener])) === undefined
    }),
    { seed: 61, numRuns: 300 },
  )
  for (const bytes of [
    envelope.subarray(0, -1),
    envelope.subarray(0, 1_400 - 1),
    new Uint8Array(),
    new Uint8Array(1_400),
    new Uint8Array(1_400).fill(1),
  ]) {
    t.equal(await openEnvelope(bytes, recipient, [opener]), undefined)
  }
  t.equal(equalBytes(envelope, await sealEnvelope(sealing(3, random.bytes(700)))), false)
})

t.test('an opener with an invalid private key throws when it is used', async (t) => {
  const envelope = await sealEnvelope(sealing(1, random.bytes(5)))
  for (const scalar of [new Uint8Array(32), new Uint8Array(32).fill(0xff), new Uint8Array(5)]) {
    await t.rejects(openEnvelope(envelope, recipient, [createHpkeOpener(scalar)]))
  }
})
