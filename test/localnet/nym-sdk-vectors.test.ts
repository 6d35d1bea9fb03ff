import { base58 } from '@scure/base'
import t from 'tap'
import { decodeMixPacket } from '../../client/mixnet/wire/mix-packet.js'
import {
  parseAndDecryptFrame,
  SealError,
  sealFrame,
} from '../../client/mixnet/wire/sealed-frame.js'
import {
  deriveSecretsAndVerifyMac,
  removeEncryptionLayer,
  removePayloadPadding,
} from '../../client/mixnet/wire/sphinx/hop.js'
import { encryptionKeyPair } from '../../client/mixnet/wire/sphinx/keys.js'
import { type ListedNode, nymApiDocuments } from '../../proto/nym-api/documents.js'
import {
  hasValidSignature,
  isSealedWith,
} from '../../tools/localnet/protocol/authentication-request.js'
import {
  answerHandshake,
  verifyFinalHandshakeMessage,
} from '../../tools/localnet/protocol/handshake.js'
import { parseClientRequest } from '../../tools/localnet/protocol/requests.js'
import * as responses from '../../tools/localnet/protocol/responses.js'
import { signingKeyPair } from '../../tools/localnet/protocol/signing-keys.js'
import { loadVectors } from '../support/vectors.js'

/** The test vectors, all of which were recorded from the real SDK. */
interface Vectors {
  readonly network: {
    readonly mixes: readonly {
      readonly layer: number
      readonly address: string
      readonly x25519_private: string
      readonly x25519_public: string
    }[]
    readonly gateway: {
      readonly address: string
      readonly x25519_private: string
      readonly ed25519_identity_public: string
      readonly ed25519_pkcs8: string
    }
  }
  readonly hops: readonly {
    readonly at: string
    readonly packet_in: string
    readonly kind: 'forward' | 'final'
    readonly version: number
    readonly replay_tag: string
    readonly next_address?: string
    readonly delay_ns?: string
    readonly packet_out?: string
    readonly destination?: string
    readonly identifier?: string
    readonly plaintext?: string
  }[]
  readonly wsIn: readonly { readonly shared_key: string; readonly frame: string }[]
  readonly handshake: {
    readonly gateway_ephemeral_private: string
    readonly derived_key: string
  }
  readonly transcript: readonly {
    readonly dir: 'C->G' | 'G->C'
    readonly msg: { readonly type: string; readonly data?: number[] }
  }[]
  readonly httpSamples: Record<string, Record<string, unknown>>
}

const vectors = loadVectors('nym-sdk') as Vectors
const bytes = (hex: string) => Buffer.from(hex, 'hex')
const { gateway, mixes } = vectors.network
const identity = signingKeyPair(bytes(gateway.ed25519_pkcs8).subarray(16))
const sphinxKeys = new Map(
  [...mixes, gateway].map(({ address, x25519_private }) => [
    address,
    encryptionKeyPair(bytes(x25519_private)),
  ]),
)

t.test('the hops of a message and its ack match the recording', async (t) => {
  for (const expected of vectors.hops) {
    const key = sphinxKeys.get(expected.at)
    if (key === undefined) throw new Error(`no key for ${expected.at}`)
    const opened = deriveSecretsAndVerifyMac(key.privateKey, bytes(expected.packet_in))
    t.equal(opened.secrets.replayTag.toString('hex'), expected.replay_tag)
    const hop = removeEncryptionLayer(opened)
    t.equal(hop.kind, expected.kind)
    t.equal(hop.version, expected.version)
    if (hop.kind === 'forward') {
      t.equal(hop.nextAddress.toString('hex'), expected.next_address)
      t.equal(String(hop.delayNs), expected.delay_ns)
      t.equal(hop.packet.toString('hex'), expected.packet_out)
    } else {
      t.equal(hop.destination.toString('hex'), expected.destination)
      t.equal(hop.identifier.toString('hex'), expected.identifier)
      t.equal(removePayloadPadding(hop.payload).toString('hex'), expected.plaintext)
    }
  }
})

t.test('binary frames match the recording', async (t) => {
  for (const { shared_key, frame } of vectors.wsIn) {
    const key = bytes(shared_key)
    const { kind, plaintext } = parseAndDecryptFrame(key, bytes(frame))
    t.equal(kind, 2)
    const { packet, firstHop, keyRotation } = decodeMixPacket(2, plaintext)
    t.equal(packet.toString('hex'), vectors.hops[0]?.packet_in)
    t.equal(`${firstHop.ip.join('.')}:${firstHop.port}`, vectors.hops[0]?.at)
    t.equal(keyRotation, 1)
    const opened = parseAndDecryptFrame(key, sealFrame(key, 1, Buffer.from('pushed')))
    t.strictSame(opened, { kind: 1, plaintext: Buffer.from('pushed') })
    for (const at of [1, 5, 14, 200, frame.length / 2 - 1]) {
      const changed = bytes(frame)
      changed[at] = (changed[at] ?? 0) ^ 4
      t.throws(() => parseAndDecryptFrame(key, changed), SealError)
    }
    t.throws(() => parseAndDecryptFrame(key, bytes(frame).subarray(0, 20)), SealError)
  }
})

const [payload1, payload2, payload3, payload4] = vectors.transcript
  .filter(({ msg }) => msg.type === 'handshakePayload')
  .map(({ msg }) => Buffer.from(msg.data ?? []))

t.test('the handshake gives the recorded response from the same randomness', async (t) => {
  const init = payload1 as Buffer
  const answered = payload2 as Buffer
  const finalization = payload3 as Buffer
  const ephemeral = encryptionKeyPair(bytes(vectors.handshake.gateway_ephemeral_private))
  const { pending, answer } = answerHandshake(init, identity, ephemeral, answered.subarray(112))
  t.equal(answer.toString('hex'), answered.toString('hex'))
  t.equal(pending.sharedKey.toString('hex'), vectors.handshake.derived_key)
  t.equal(identity.rawPublicKey.toString('hex'), gateway.ed25519_identity_public)
  verifyFinalHandshakeMessage(pending, finalization)

  const flip = (at: number) => {
    const changed = Buffer.from(finalization)
    changed[at] = (changed[at] ?? 0) ^ 1
    return changed
  }
  for (const at of [0, 70, 85]) {
    t.throws(
      () => verifyFinalHandshakeMessage(pending, flip(at)),
      /failed to either encrypt or decrypt/,
    )
  }
  t.throws(
    () => verifyFinalHandshakeMessage(pending, finalization.subarray(1)),
    /response was malformed/,
  )
  const impostor = { ...pending, clientIdentity: identity.rawPublicKey }
  t.throws(() => verifyFinalHandshakeMessage(impostor, finalization), /invalid signature/)
  t.throws(
    () => answerHandshake(init.subarray(0, 64), identity, ephemeral),
    /request was malformed/,
  )
  const lowOrder = Buffer.concat([init.subarray(0, 32), Buffer.alloc(32), init.subarray(64)])
  t.throws(() => answerHandshake(lowOrder, identity, ephemeral), /request was malformed/)
})

t.test("the gateway's text frames match the recording", async (t) => {
  const handshake = vectors.transcript
    .filter(({ dir, msg }) => dir === 'G->C' && msg.type === 'handshakePayload')
    .map(({ msg }) => msg)
  const ours = [payload2, payload4].map((payload) =>
    JSON.parse(responses.handshakePayload(3, payload as Buffer)),
  )
  t.strictSame(ours, handshake)
  // These are the exact responses that were recorded from gateways of protocol 6.
  t.equal(responses.supportedProtocol(), '{"type":"supportedProtocol","version":6}')
  t.equal(
    responses.bandwidth(68719476736),
    '{"type":"bandwidth","available_total":68719476736,"upgrade_mode":false}',
  )
  t.equal(responses.sent(5), '{"type":"send","remaining_bandwidth":5,"upgrade_mode":false}')
  t.equal(
    responses.outOfBandwidth(2413, 0),
    '{"type":"typedError","error":{"out_of_bandwidth":{"required":2413,"available":0}}}',
  )
})

t.test("the client's recorded text frames are parsed", async (t) => {
  const parsed = vectors.transcript
    .filter(({ dir }) => dir === 'C->G')
    .map(({ msg }) => parseClientRequest(JSON.stringify(msg)))
  t.strictSame(
    parsed.map(({ type }) => type),
    ['supportedProtocol', 'registration', 'registration', 'supportedProtocol', 'authentication'],
  )
  const last = parsed.at(-1)
  if (last?.type !== 'authentication') throw new Error('the transcript ends with one')
  const { request } = last
  const key = bytes(vectors.handshake.derived_key)
  t.ok(hasValidSignature(request))
  t.ok(isSealedWith(key, request))

  const flipped = (field: Buffer) => {
    const changed = Buffer.from(field)
    changed[3] = (changed[3] ?? 0) ^ 8
    return changed
  }
  const { identity: client, addressCiphertext, nonce, signature, timestampSeconds } = request
  for (const changed of [
    { identity: flipped(client) },
    { addressCiphertext: flipped(addressCiphertext) },
    { nonce: flipped(nonce) },
    { signature: flipped(signature) },
    { timestampSeconds: timestampSeconds + 1 },
    { protocol: 5 },
    { identity: client.subarray(1) },
    { signature: signature.subarray(1) },
  ]) {
    t.notOk(hasValidSignature({ ...request, ...changed }))
  }
  t.notOk(isSealedWith(flipped(key), request))
})

t.test('the nym-api documents match the recording', async (t) => {
  const samples = vectors.httpSamples
  const listed: ListedNode[] = [
    ...mixes.map((mix, i) => ({
      id: i + 1,
      role: { mixLayer: mix.layer },
      identity: identityOf(samples, i),
      sphinxKey: bytes(mix.x25519_public),
      ipAddresses: ['127.0.0.1'],
      mixPort: Number(mix.address.split(':')[1]),
      performance: 1,
    })),
    {
      id: 4,
      role: 'gateway',
      entry: { hostname: null, port: 38877, tlsPort: null },
      ipAddresses: ['127.0.0.1'],
      identity: identity.rawPublicKey,
      sphinxKey: encryptionKeyPair(bytes(gateway.x25519_private)).rawPublicKey,
      mixPort: 20005,
      performance: 1,
    },
  ]
  const startMs = Date.parse('2026-11-21T02:39:18.255Z')
  const firstEpochId = 1000
  const epoch = { id: 1000, startMs, rotationId: 1, firstEpochId, isFirst: true, isLast: false }
  const lengths = { epochMs: 3_600_000, rotationEpochs: 1000 }
  const origin = { rotationId: 1, epochId: 1000, startMs, ...lengths }
  const compared = nymApiDocuments.flatMap(({ path, answer }) => {
    const sample = samples[`/api/${path}`] as
      | { readonly metadata?: { readonly refreshed_at: string } }
      | undefined
    if (sample === undefined) return []
    const nowMs = Date.parse(sample.metadata?.refreshed_at ?? '')
    t.strictSame(answer({ nodes: listed, epoch, origin, nowMs }, { page: 0 }), sample, path)
    return path
  })
  t.equal(compared.length, 4)
})

function identityOf(samples: Vectors['httpSamples'], index: number): Uint8Array {
  const list = samples['/api/v2/unstable/nym-nodes/skimmed/mixnodes/active']?.nodes as {
    data: { ed25519_identity_pubkey: string }[]
  }
  return base58.decode(list.data[index]?.ed25519_identity_pubkey ?? '')
}
