import { createHash } from 'node:crypto'
import t, { type Test } from 'tap'
import {
  buildPacket,
  type HeaderInputs,
  padAndEncryptPayload,
} from '../../client/mixnet/wire/sphinx/build.js'
import { SphinxError, type SphinxErrorKind } from '../../client/mixnet/wire/sphinx/errors.js'
import {
  deriveSecretsAndVerifyMac,
  type FinalHop,
  type Hop,
  processHop,
  removeEncryptionLayer,
  removePayloadPadding,
} from '../../client/mixnet/wire/sphinx/hop.js'
import {
  agreesWithPortable,
  keyedHash,
  portableKeyedHash,
} from '../../client/mixnet/wire/sphinx/keyed-hash.js'
import {
  importPrivateKey,
  multiplyBasePoint,
  sharedSecret,
} from '../../client/mixnet/wire/sphinx/keys.js'
import { lionessDecrypt, lionessEncrypt } from '../../client/mixnet/wire/sphinx/lioness.js'
import { payloadKey, payloadKeyForm } from '../../client/mixnet/wire/sphinx/secrets.js'
import {
  buildPacketFromSurb,
  buildSurb,
  encodeSurb,
  parseSurb,
} from '../../client/mixnet/wire/sphinx/surb.js'
import { loadVectors } from '../support/vectors.js'

interface HopVector {
  readonly dh: string
  readonly stream_key: string
  readonly mac_key: string
  readonly payload_key_seed: string
  readonly payload_key: string
  readonly blinding_factor: string
  readonly replay_tag: string
  readonly version: number
  readonly kind: 'forward' | 'final'
  readonly next_address?: string
  readonly delay_ns?: string
  readonly packet_out?: string
  readonly destination?: string
  readonly identifier?: string
  readonly payload_raw_sha256?: string
  readonly plaintext?: string
}

interface PlanVector {
  readonly name: string
  readonly version: number
  readonly initial_secret: string
  readonly route: readonly { address: string; private: string; public: string }[]
  readonly delays_ns: readonly string[]
  readonly destination: string
  readonly identifier: string
  readonly message: string
  readonly final_routing_padding: string
  readonly payload_size: number
  readonly packet: string
  readonly hops: readonly HopVector[]
}

interface SurbVector extends PlanVector {
  readonly surb: string
  readonly key_material_count: number
  readonly uses_key_seeds: boolean
  readonly first_hop_address: string
}

interface Expectation {
  readonly stage: 'parse' | 'process' | 'recover_plaintext' | 'ok'
  readonly error: { readonly kind: SphinxErrorKind } | null
  readonly kind?: 'forward' | 'final'
  readonly version?: number
  readonly next_address?: string
  readonly delay_ns?: string
  readonly packet_out?: string
  readonly destination?: string
  readonly identifier?: string
  readonly payload_raw?: string
}

interface Vectors {
  readonly packets: readonly PlanVector[]
  readonly surbs: readonly SurbVector[]
  readonly negative_packets: readonly {
    readonly name: string
    readonly private: string
    readonly packet: string
    readonly expect: Expectation
  }[]
  readonly negative_surbs: readonly {
    readonly name: string
    readonly surb: string
    readonly message?: string
    readonly payload_size?: number
    readonly expect: { readonly ok: boolean; readonly error: { readonly kind: string } | null }
  }[]
  readonly negative_build: readonly {
    readonly name: string
    readonly message_len: number
    readonly payload_size: number
    readonly expect: { readonly ok: boolean; readonly error: { readonly kind: string } | null }
  }[]
  readonly payload_wrap: readonly Record<string, unknown>[]
  readonly payload_recover: readonly Record<string, unknown>[]
  readonly informational_unknown_versions: readonly PlanVector[]
}

const vectors = loadVectors('sphinx') as Vectors
const isSupported = ({ version }: PlanVector) => version !== 1 && version !== 257
const skipped = [...vectors.packets, ...vectors.surbs].filter((vector) => !isSupported(vector))
t.comment(`${skipped.length} packets and SURBs of versions 1 and 257 are not supported`)

const bytes = (hex: string) => Buffer.from(hex, 'hex')

function planOf(vector: PlanVector): HeaderInputs {
  return {
    version: vector.version,
    route: vector.route.map((node) => ({
      address: bytes(node.address),
      publicKey: bytes(node.public),
    })),
    delaysNs: vector.delays_ns.map(BigInt),
    destination: bytes(vector.destination),
    identifier: bytes(vector.identifier),
    initialSecret: bytes(vector.initial_secret),
    finalPadding: bytes(vector.final_routing_padding),
  }
}

function checkFinal(t: Test, hop: FinalHop, expected: HopVector): void {
  t.equal(hop.destination.toString('hex'), expected.destination)
  t.equal(hop.identifier.toString('hex'), expected.identifier)
  const digest = createHash('sha256').update(hop.payload).digest('hex')
  t.equal(digest, expected.payload_raw_sha256)
  t.equal(removePayloadPadding(hop.payload).toString('hex'), expected.plaintext)
}

/** Walks a packet along its route and compares every secret and every byte. */
function checkRoute(t: Test, vector: PlanVector): void {
  let packet: Buffer = bytes(vector.packet)
  for (const [index, expected] of vector.hops.entries()) {
    const privateKey = importPrivateKey(bytes(vector.route[index]?.private ?? ''))
    t.equal(sharedSecret(privateKey, packet.subarray(0, 32)).toString('hex'), expected.dh)
    const opened = deriveSecretsAndVerifyMac(privateKey, packet)
    const { secrets } = opened
    t.equal(secrets.streamKey.toString('hex'), expected.stream_key)
    t.equal(secrets.macKey.toString('hex'), expected.mac_key)
    t.equal(secrets.blindingFactor.toString('hex'), expected.blinding_factor)
    t.equal(secrets.replayTag.toString('hex'), expected.replay_tag)
    const key = payloadKey(payloadKeyForm(expected.version), secrets.payloadKeyMaterial)
    t.equal(key.toString('hex'), expected.payload_key)
    const hop = removeEncryptionLayer(opened)
    t.equal(hop.kind, expected.kind)
    t.equal(hop.version, expected.version)
    if (hop.kind === 'final') {
      checkFinal(t, hop, expected)
      return
    }
    t.equal(hop.nextAddress.toString('hex'), expected.next_address)
    t.equal(String(hop.delayNs), expected.delay_ns)
    t.equal(hop.packet.toString('hex'), expected.packet_out)
    packet = hop.packet
  }
}

function kindOf(action: () => unknown): string | undefined {
  try {
    action()
    return undefined
  } catch (error) {
    if (error instanceof SphinxError) return error.kind
    throw error
  }
}

t.test('packets are built and processed byte for byte as in the vectors', async (t) => {
  for (const vector of vectors.packets.filter(isSupported)) {
    t.test(vector.name, async (t) => {
      const packet = buildPacket(planOf(vector), bytes(vector.message), vector.payload_size)
      t.equal(packet.toString('hex'), vector.packet)
      checkRoute(t, vector)
    })
  }
})

t.test('versions that the crate does not know are processed like 259', async (t) => {
  for (const vector of vectors.informational_unknown_versions) {
    t.test(vector.name, async (t) => {
      checkRoute(t, vector)
    })
  }
})

t.test('versions 1 and 257 are rejected as unsupported', async (t) => {
  const key = (vector: PlanVector) => importPrivateKey(bytes(vector.route[0]?.private ?? ''))
  for (const vector of skipped) {
    t.equal(
      kindOf(() => processHop(key(vector), bytes(vector.packet))),
      'UnsupportedVersion',
      vector.name,
    )
    t.equal(
      kindOf(() => buildPacket(planOf(vector), bytes(vector.message), vector.payload_size)),
      'UnsupportedVersion',
    )
  }
})

t.test('SURBs are built, parsed and used byte for byte as in the vectors', async (t) => {
  for (const vector of vectors.surbs.filter(isSupported)) {
    t.test(vector.name, async (t) => {
      const built = buildSurb(planOf(vector))
      t.equal(encodeSurb(built).toString('hex'), vector.surb)
      const parsed = parseSurb(bytes(vector.surb))
      t.equal(encodeSurb(parsed).toString('hex'), vector.surb)
      t.equal(parsed.firstHop.toString('hex'), vector.first_hop_address)
      t.equal(parsed.keyMaterial.length, vector.key_material_count)
      t.equal(parsed.keyMaterial[0]?.length, vector.uses_key_seeds ? 16 : 192)
      const packet = buildPacketFromSurb(parsed, bytes(vector.message), vector.payload_size)
      t.equal(packet.toString('hex'), vector.packet)
      checkRoute(t, vector)
    })
  }
})

t.test('invalid packets are rejected with the same error kind as in the crate', async (t) => {
  for (const { name, private: key, packet, expect } of vectors.negative_packets) {
    t.test(name, async (t) => {
      const privateKey = importPrivateKey(bytes(key))
      if (name.includes('alpha-zero')) {
        // This is stricter than the crate, because OpenSSL rejects low-order points.
        t.equal(
          kindOf(() => processHop(privateKey, bytes(packet))),
          'InvalidHeader',
        )
        return
      }
      if (expect.stage === 'parse' || expect.stage === 'process') {
        t.equal(
          kindOf(() => processHop(privateKey, bytes(packet))),
          expect.error?.kind,
        )
        return
      }
      checkOutcome(t, processHop(privateKey, bytes(packet)), expect)
    })
  }
})

function checkOutcome(t: Test, hop: Hop, expect: Expectation): void {
  t.equal(hop.kind, expect.kind)
  t.equal(hop.version, expect.version)
  if (hop.kind === 'forward') {
    t.equal(hop.nextAddress.toString('hex'), expect.next_address)
    t.equal(String(hop.delayNs), expect.delay_ns)
    t.equal(hop.packet.toString('hex'), expect.packet_out)
    return
  }
  t.equal(hop.destination.toString('hex'), expect.destination)
  t.equal(hop.identifier.toString('hex'), expect.identifier)
  t.equal(hop.payload.toString('hex'), expect.payload_raw)
  t.equal(
    kindOf(() => removePayloadPadding(hop.payload)),
    expect.error?.kind,
  )
}

t.test('invalid SURBs are rejected', async (t) => {
  for (const { name, surb, message, payload_size, expect } of vectors.negative_surbs) {
    const kind = kindOf(() => {
      const parsed = parseSurb(bytes(surb))
      if (message !== undefined) buildPacketFromSurb(parsed, bytes(message), payload_size ?? 0)
    })
    t.equal(kind, expect.ok ? undefined : expect.error?.kind, name)
  }
})

t.test('impossible packets cannot be built', async (t) => {
  const model = vectors.packets.find((vector) => vector.name.startsWith('v259')) as PlanVector
  for (const vector of vectors.negative_build) {
    const message = Buffer.alloc(vector.message_len, 7)
    const kind = kindOf(() => buildPacket(planOf(model), message, vector.payload_size))
    t.equal(kind, vector.expect.ok ? undefined : vector.expect.error?.kind, vector.name)
  }
  const plan = planOf(model)
  t.equal(
    kindOf(() => buildSurb({ ...plan, route: [] })),
    'InvalidSURB',
  )
  t.equal(
    kindOf(() => buildSurb({ ...plan, delaysNs: [] })),
    'InvalidSURB',
  )
  t.throws(() => buildSurb({ ...plan, destination: Buffer.alloc(31) }), RangeError)
})

t.test('payloads are wrapped and recovered as in the vectors', async (t) => {
  for (const vector of vectors.payload_wrap as readonly {
    readonly name: string
    readonly keys: readonly string[]
    readonly message: string
    readonly payload_size: number
    readonly wrapped: string
  }[]) {
    const keys = vector.keys.map(bytes)
    const wrapped = padAndEncryptPayload(bytes(vector.message), keys, vector.payload_size)
    t.equal(wrapped.toString('hex'), vector.wrapped, vector.name)
    const unwrapped = keys.reduce<Buffer>((payload, key) => lionessDecrypt(key, payload), wrapped)
    t.equal(removePayloadPadding(unwrapped).toString('hex'), vector.message)
  }
  for (const vector of vectors.payload_recover as readonly {
    readonly name: string
    readonly payload: string
    readonly expect: {
      readonly stage: string
      readonly plaintext?: string
      readonly error?: { readonly kind: string }
    }
  }[]) {
    const recover = () => removePayloadPadding(bytes(vector.payload))
    if (vector.expect.stage === 'ok')
      t.equal(recover().toString('hex'), vector.expect.plaintext, vector.name)
    else t.equal(kindOf(recover), vector.expect.error?.kind, vector.name)
  }
})

t.test('the fast keyed hash agrees with noble', async (t) => {
  t.not(keyedHash, portableKeyedHash, 'hash-wasm is in use')
  t.ok(agreesWithPortable(keyedHash))
  t.ok(agreesWithPortable(portableKeyedHash))
  t.notOk(agreesWithPortable((key, data) => portableKeyedHash(key, data.subarray(1))))
  const key = Buffer.alloc(192, 5)
  const block = Buffer.alloc(100, 6)
  t.strictSame(lionessDecrypt(key, lionessEncrypt(key, block)), block)
})

t.test('public keys are derived from the private keys as in the vectors', async (t) => {
  for (const { route } of vectors.packets) {
    for (const node of route) {
      const key = multiplyBasePoint(importPrivateKey(bytes(node.private)))
      t.equal(key.toString('hex'), node.public)
    }
  }
})
