/** Encrypts data that a web client stores outside its home, with the cipher that homes use. */
import { systemRandom } from '../../core/ports.js'
import { type ScryptCost, saltBytes, scryptCostDefault } from '../../store/cipher.js'
import { portableCipher } from '../../store/portable-sealing.js'

/** Content that is encrypted under a passphrase, with the parameters that derive its key. */
export interface PassphraseSealed {
  readonly sealed: Uint8Array
  readonly salt: Uint8Array
  readonly cost: ScryptCost
}

/** Encrypts content with AES-256-GCM under a key of 32 bytes. The label is authenticated, and is needed to decrypt. */
export function sealWithKey(key: Uint8Array, content: Uint8Array, label: string): Uint8Array {
  return portableCipher.seal(key, content, label)
}

/** Decrypts the result of `sealWithKey`. @returns undefined if the key or the label is wrong, or the content has been changed */
export function unsealWithKey(
  key: Uint8Array,
  sealed: Uint8Array,
  label: string,
): Uint8Array | undefined {
  return portableCipher.unseal(key, sealed, label)
}

/** Encrypts content as `sealWithKey` does, under a key that scrypt derives. The default cost takes some seconds in a browser. */
export async function sealWithPassphrase(
  passphrase: string,
  content: Uint8Array,
  label: string,
  cost: ScryptCost = scryptCostDefault,
): Promise<PassphraseSealed> {
  const salt = systemRandom(saltBytes)
  const key = await portableCipher.deriveKey(passphrase, salt, cost)
  return { sealed: sealWithKey(key, content, label), salt, cost }
}

/** Decrypts the result of `sealWithPassphrase`. @returns undefined if the passphrase or the label is wrong, or the content has been changed */
export async function unsealWithPassphrase(
  passphrase: string,
  { sealed, salt, cost }: PassphraseSealed,
  label: string,
): Promise<Uint8Array | undefined> {
  return unsealWithKey(await portableCipher.deriveKey(passphrase, salt, cost), sealed, label)
}
