import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { loadVectors } from '../support/vectors.js'
import { codecs } from './samples.js'
import { makeVectors } from './vectors.js'

interface Vectors {
  readonly statements: Record<string, unknown>
  readonly messages: Record<string, Record<string, string>>
  readonly refused: { kind: string; why: string; bytes: string; code: string }[]
  readonly ed25519: OddSignature[]
  readonly p256: OddSignature[]
}
interface OddSignature {
  readonly name: string
  readonly publicKey: string
  readonly message: string
  readonly signature: string
  readonly valid: boolean
}
const vectors = loadVectors('proto') as Vectors

t.test('the current output matches the test vectors byte for byte', async (t) => {
  const made = JSON.parse(JSON.stringify(makeVectors())) as Vectors
  t.strictSame(made.statements, vectors.statements)
  t.strictSame(made.messages, vectors.messages)
  t.strictSame(made.refused, vectors.refused)
  t.strictSame(made, vectors)
})

t.test('the messages in the test vectors decode and re-encode unchanged', async (t) => {
  for (const [kind, messages] of Object.entries(vectors.messages)) {
    for (const [which, bytes] of Object.entries(messages)) {
      const codec = codecs[kind]
      t.equal(
        codec && bytesToHex(codec.encode(codec.decode(hexToBytes(bytes)))),
        bytes,
        `${kind}: ${which}`,
      )
    }
  }
})

t.test('the invalid messages in the test vectors are refused with the recorded code', async (t) => {
  for (const { kind, why, bytes, code } of vectors.refused) {
    t.throws(
      () => codecs[kind]?.decode(hexToBytes(bytes)),
      { name: 'RefusedError', code },
      `${kind}: ${why}`,
    )
  }
})

t.test('edge-case signatures get the verdicts in the test vectors', async (t) => {
  for (const signatures of [portableSignatures, nodeSignatures]) {
    for (const [verify, cases] of [
      ['verifyEd25519', vectors.ed25519],
      ['verifyP256', vectors.p256],
    ] as const) {
      for (const { name, publicKey, message, signature, valid } of cases) {
        const args = [publicKey, message, signature].map(hexToBytes) as [B, B, B]
        t.equal(signatures[verify](...args), valid, name)
      }
    }
  }
})
type B = Uint8Array
