/** Tests that the cache skips verification for signatures that were verified or created locally, and for no others. */
import t from 'tap'
import { withSignatureCache } from '../../cluster/signature-cache.js'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { ed25519Signer, portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'

const signer = ed25519Signer(new Uint8Array(32).fill(1))
const other = ed25519Signer(new Uint8Array(32).fill(2))
const message = asciiBytes('message')

function counting() {
  const counts = { ed25519: 0, p256: 0 }
  const signatures: SignatureVerifier = {
    verifyEd25519(...checked) {
      counts.ed25519 += 1
      return portableSignatures.verifyEd25519(...checked)
    },
    verifyP256(...checked) {
      counts.p256 += 1
      return portableSignatures.verifyP256(...checked)
    },
  }
  return { counts, remembering: withSignatureCache(signatures) }
}

function changed(bytes: Uint8Array, at: number): Uint8Array {
  const copy = bytes.slice()
  copy[at] = (copy[at] ?? 0) ^ 1
  return copy
}

/** Checks that changing the key, the message or the signature misses the cache and fails verification. */
function refusesOthers(t: Tap, signatures: SignatureVerifier, signature: Uint8Array): void {
  t.notOk(signatures.verifyEd25519(other.publicKey, message, signature), 'another key')
  t.notOk(signatures.verifyEd25519(signer.publicKey, changed(message, 0), signature), 'a message')
  for (const at of [0, 31, 32, 63]) {
    t.notOk(
      signatures.verifyEd25519(signer.publicKey, message, changed(signature, at)),
      `R, s ${at}`,
    )
  }
}

type Tap = { notOk(value: unknown, text: string): unknown }

t.test('verifies a valid signature only once', async (t) => {
  const { counts, remembering } = counting()
  const signature = signer.sign(message)
  for (let i = 0; i < 3; i++) {
    t.ok(remembering.verifyEd25519(signer.publicKey, message, signature))
  }
  t.equal(counts.ed25519, 1)
  refusesOthers(t, remembering, signature)
  t.equal(counts.ed25519, 7)
  t.ok(remembering.verifyEd25519(signer.publicKey, message, signature))
  t.equal(counts.ed25519, 7)
})

t.test('verifies an invalid signature every time', async (t) => {
  const { counts, remembering } = counting()
  const bad = changed(signer.sign(message), 40)
  t.notOk(remembering.verifyEd25519(signer.publicKey, message, bad))
  t.notOk(remembering.verifyEd25519(signer.publicKey, message, bad))
  t.equal(counts.ed25519, 2)
})

t.test('does not verify a signature that it created itself', async (t) => {
  const { counts, remembering } = counting()
  const own = remembering.wrapSigner(signer)
  t.strictSame(own.publicKey, signer.publicKey)
  const signature = own.sign(message)
  t.strictSame(signature, signer.sign(message))
  t.ok(remembering.verifyEd25519(signer.publicKey, message, signature))
  t.equal(counts.ed25519, 0)
  refusesOthers(t, remembering, signature)
})

t.test('is not fooled when the buffer of a message is reused', async (t) => {
  const { remembering } = counting()
  const received = message.slice()
  const signature = signer.sign(message)
  t.ok(remembering.verifyEd25519(signer.publicKey, received, signature))
  received.set(asciiBytes('another'))
  t.notOk(remembering.verifyEd25519(signer.publicKey, received, signature))
  t.ok(remembering.verifyEd25519(signer.publicKey, message, signature))
})
