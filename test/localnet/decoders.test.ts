import * as fc from 'fast-check'
import t from 'tap'
import { splitFinalMessage } from '../../client/mixnet/wire/final-message.js'
import { decodeMixPacket, MixPacketError } from '../../client/mixnet/wire/mix-packet.js'
import { decodeNodeAddress, NodeAddressError } from '../../client/mixnet/wire/node-address.js'
import { parseAndDecryptFrame, SealError } from '../../client/mixnet/wire/sealed-frame.js'
import { SphinxError } from '../../client/mixnet/wire/sphinx/errors.js'
import { processHop, removePayloadPadding } from '../../client/mixnet/wire/sphinx/hop.js'
import {
  generateEncryptionKeyPair,
  importPrivateKey,
} from '../../client/mixnet/wire/sphinx/keys.js'
import { parseSurb } from '../../client/mixnet/wire/sphinx/surb.js'
import { resolveAdvertisedAddress } from '../../tools/localnet/api/advertised-address.js'
import { createCounters } from '../../tools/localnet/network/counters.js'
import { createMixNode } from '../../tools/localnet/network/mix-node.js'
import { Router } from '../../tools/localnet/network/router.js'
import { seededRandom } from '../../tools/localnet/network/seeded-random.js'
import { defaultLimits } from '../../tools/localnet/options.js'
import { RequestError } from '../../tools/localnet/protocol/request-fields.js'
import {
  parseClientRequest,
  parseHandshakeMessage,
} from '../../tools/localnet/protocol/requests.js'
import { verifyBytes } from '../../tools/localnet/protocol/signing-keys.js'
import { decodeState } from '../../tools/localnet/store/network-state.js'
import { loadVectors } from '../support/vectors.js'

const { privateKey } = generateEncryptionKeyPair()
const key = Buffer.alloc(32, 3)

/**
 * Whether the action returns or throws one of its own errors. A decoder must do so for any input, because any other
 * exception would end the process.
 */
function throwsOnly(action: () => unknown, ...own: (new (...args: never[]) => Error)[]): boolean {
  try {
    action()
    return true
  } catch (error) {
    return own.some((kind) => error instanceof kind)
  }
}

const anyBytes = (maxLength: number) =>
  fc.uint8Array({ minLength: 0, maxLength }).map((bytes) => Buffer.from(bytes))

t.test('binary decoders throw only their own errors on random input', async (t) => {
  const decoders: Record<string, (bytes: Buffer) => boolean> = {
    processHop: (bytes) => throwsOnly(() => processHop(privateKey, bytes), SphinxError),
    recoverPlaintext: (bytes) => throwsOnly(() => removePayloadPadding(bytes), SphinxError),
    parseSurb: (bytes) => throwsOnly(() => parseSurb(bytes), SphinxError),
    decodeNodeAddress: (bytes) => throwsOnly(() => decodeNodeAddress(bytes), NodeAddressError),
    mixPacket1: (bytes) => throwsOnly(() => decodeMixPacket(1, bytes), MixPacketError),
    mixPacket2: (bytes) => throwsOnly(() => decodeMixPacket(2, bytes), MixPacketError),
    openFrame: (bytes) => throwsOnly(() => parseAndDecryptFrame(key, bytes), SealError),
    finalMessage: (bytes) =>
      throwsOnly(() => splitFinalMessage(bytes, 2413), RangeError, NodeAddressError),
    text: (bytes) => throwsOnly(() => parseClientRequest(bytes.toString()), RequestError),
    handshake: (bytes) => throwsOnly(() => parseHandshakeMessage(bytes.toString())),
    signature: (bytes) => !verifyBytes(bytes.subarray(0, 32), bytes, bytes.subarray(0, 64)),
  }
  for (const [name, holds] of Object.entries(decoders)) {
    await t.resolves(fc.assert(fc.property(anyBytes(3000), holds), { seed: 7, numRuns: 300 }), name)
  }
})

t.test('a stored network with a wrong value is refused with the name of the field', async (t) => {
  const hex = key.toString('hex')
  const node = {
    id: 1,
    kind: 'mix',
    layer: 1,
    mixPort: 1,
    gatewayPort: 0,
    gatewayTlsPort: 0,
    signingKey: hex,
    encryptionKey: hex,
  }
  const epochs = { rotationId: 1, epochId: 0, startMs: 0, epochMs: 1, rotationEpochs: 1 }
  const top = { format: 1, apiPort: 0, nodes: [node] }
  const decode = (change: object) => decodeState(JSON.stringify({ ...top, epochs, ...change }))
  t.equal(decode({}).nodes.length, 1)
  t.throws(() => decodeState('{"format":'), SyntaxError)
  const parts: [valid: object, decodeWith: (part: object) => unknown][] = [
    [top, decode],
    [node, (part) => decode({ nodes: [part] })],
    [epochs, (part) => decode({ epochs: part })],
  ]
  for (const [valid, decodeWith] of parts) {
    for (const field of Object.keys(valid)) {
      for (const wrong of [null, true, -1, 1.5, 2 ** 53, '1', {}]) {
        t.throws(
          () => decodeWith({ ...valid, [field]: wrong }),
          { message: new RegExp(`^${field} `) },
          `${field}: ${wrong}`,
        )
      }
    }
  }
})

t.test('the request parser copes with fields of any type', async (t) => {
  const types = [
    ...['handshakePayload', 'authenticateV2', 'encryptedRequest', 'supportedProtocol'],
    ...['ecashCredential', 'upgradeModeJWT', 'claimFreeTestnetBandwidth', 'handshakeError'],
  ]
  const request = fc.record(
    {
      type: fc.constantFrom(...types),
      protocol_version: fc.jsonValue(),
      data: fc.oneof(fc.jsonValue(), fc.array(fc.integer())),
      protocolVersion: fc.oneof(fc.jsonValue(), fc.nat(255)),
      clientIdentity: fc.oneof(fc.jsonValue(), fc.string(), fc.array(fc.nat(255))),
      addressCiphertext: fc.oneof(fc.jsonValue(), fc.base64String()),
      nonce: fc.oneof(fc.jsonValue(), fc.base64String()),
      requestUnixTimestamp: fc.oneof(fc.jsonValue(), fc.nat(), fc.double()),
      requestSignature: fc.oneof(fc.jsonValue(), fc.array(fc.nat(255))),
      ciphertext: fc.jsonValue(),
    },
    { requiredKeys: ['type'] },
  )
  await fc.assert(
    fc.property(request, (fields) =>
      throwsOnly(() => parseClientRequest(JSON.stringify(fields)), RequestError),
    ),
    { seed: 7, numRuns: 2000 },
  )
  await t.resolves(
    fc.assert(
      fc.property(request, (fields) =>
        throwsOnly(() => parseHandshakeMessage(JSON.stringify(fields))),
      ),
      { seed: 7, numRuns: 2000 },
    ),
    'what cannot be read is refused',
  )
})

t.test('any Host header gives a safe address or none', async (t) => {
  const host = fc.oneof(fc.string(), fc.webAuthority(), fc.ipV6(), fc.ipV4(), fc.domain())
  await t.resolves(
    fc.assert(
      fc.property(host, (value) => {
        const reached = resolveAdvertisedAddress(value, '127.0.0.1')
        return reached === undefined || /^[a-z0-9_.:[\]-]+$/.test(reached.hostname ?? reached.ip)
      }),
      { seed: 7, numRuns: 2000 },
    ),
    'only names and addresses come back',
  )
})

t.test('a node counts packets with unsupported Sphinx versions', async (t) => {
  const { packets } = loadVectors('sphinx') as {
    packets: { version: number; packet: string; route: { private: string }[] }[]
  }
  const legacy = packets.filter(({ version }) => version === 1 || version === 257)
  const limits = defaultLimits
  const router = new Router({ random: seededRandom('1'), loss: 0, meanDelayMs: 0, limits })
  for (const { packet, route } of legacy) {
    const counters = createCounters(() => 0)
    const opener = importPrivateKey(Buffer.from(route[0]?.private ?? '', 'hex'))
    const node = createMixNode({
      openers: () => [opener],
      counters,
      router,
      isRunning: () => true,
    })
    node.arrive({ packet: Buffer.from(packet, 'hex'), keyRotation: 0 })
    t.strictSame(counters.snapshot().dropped, { UnsupportedVersion: 1 })
  }
  router.close()
})
