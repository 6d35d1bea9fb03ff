/**
 * Installs OpenSSL's SHA-256 for all hashing in this process. It is two to four times as fast as the portable one. The
 * digest is requested as a binary string, which takes half as long as a Buffer, whose memory is outside the heap.
 */
import { hash } from 'node:crypto'
import { hashBytes } from '../../proto/limits.js'
import { installSha256Implementation } from '../../proto/signatures/sha256.js'

installSha256Implementation((bytes) => {
  const text = hash('sha256', bytes, 'binary')
  const digest = new Uint8Array(hashBytes)
  for (let i = 0; i < hashBytes; i++) digest[i] = text.charCodeAt(i)
  return digest
})
