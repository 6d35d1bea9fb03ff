/**
 * Proof of work for registrations: SHA-256(domain, federation id, name, sequence, owner key, nonce, counter) must have
 * enough leading zero bits. See docs/protocol/names.md, "Proof of work".
 *
 * The sequence is hashed so that every registration of a name needs its own work, whatever its nonce. The epoch is not
 * hashed, so a registration that is signed again for a new epoch keeps its work.
 */
import { asciiBytes, uint32BigEndianBytes, uint64BigEndianBytes } from '../basics/bytes.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { sha256 } from '../signatures/sha256.js'
import type { RegistrationContent } from './registration.js'

/** The fields of a registration that its proof of work covers. */
export type ProofOfWorkInput = Pick<
  RegistrationContent,
  'federationId' | 'name' | 'sequence' | 'ownerKey' | 'nonce'
>

function proofOfWorkPreimage(input: ProofOfWorkInput, counter: number): Uint8Array {
  const { federationId, name, sequence, ownerKey, nonce } = input
  const nameBytes = asciiBytes(name)
  return domainSeparatedBytes(
    'admission',
    federationId,
    uint32BigEndianBytes(nameBytes.length),
    nameBytes,
    uint32BigEndianBytes(sequence),
    ownerKey,
    nonce,
    uint64BigEndianBytes(counter),
  )
}

/** Returns the number of leading zero bits that this counter achieves. */
export function leadingZeroBitsOfWork(input: ProofOfWorkInput, counter: number): number {
  return leadingZeroBits(sha256(proofOfWorkPreimage(input, counter)))
}

/**
 * Searches for a counter that achieves `bits` leading zero bits, and returns it. It yields after each unsuccessful
 * slice, so that the caller stays responsive.
 * @param first The first counter to try, so that several workers can share the search.
 */
export function* searchProofOfWorkCounter(
  input: ProofOfWorkInput,
  bits: number,
  sliceLength = 4096,
  first = 0,
): Generator<undefined, number, void> {
  const bytes = proofOfWorkPreimage(input, 0)
  const counterView = new DataView(bytes.buffer, bytes.byteOffset + bytes.length - 8, 8)
  for (let counter = first; ; counter++) {
    counterView.setUint32(0, Math.floor(counter / 2 ** 32))
    counterView.setUint32(4, counter >>> 0)
    if (leadingZeroBits(sha256(bytes)) >= bits) return counter
    if (counter % sliceLength === sliceLength - 1) yield undefined
  }
}

function leadingZeroBits(hash: Uint8Array): number {
  const first = hash.findIndex((byte) => byte !== 0)
  if (first === -1) return hash.length * 8
  return first * 8 + Math.clz32(hash[first] ?? 0) - 24
}
