/** Forges key packages that carry another member's encryption key, which every member can read in the ratchet tree. */
import { encodeMlsMessage } from 'ts-mls'
import { signKeyPackage } from 'ts-mls/keyPackage.js'
import { signLeafNodeKeyPackage } from 'ts-mls/leafNode.js'
import type { DeviceMlsEngine } from '../../client/messaging/mls/engine.js'
import type { MlsGroupHandle } from '../../client/messaging/mls/group.js'
import { decodeKeyPackage } from '../../client/messaging/mls/key-packages.js'

export function encryptionKeyOf({ mls }: MlsGroupHandle, leafIndex: number): Uint8Array {
  const node = mls.ratchetTree[leafIndex * 2]
  if (node?.nodeType !== 'leaf') throw new Error('no member')
  return node.leaf.hpkePublicKey
}

/**
 * Returns the key package with its encryption key replaced, signed again. The engine must be the one that created the
 * package.
 */
export async function withCopiedKey(
  { suite: { signature } }: DeviceMlsEngine,
  bytes: Uint8Array,
  hpkePublicKey: Uint8Array,
): Promise<Uint8Array> {
  const { leafNode, ...others } = decodeKeyPackage(bytes)
  const key = new Uint8Array()
  const leaf = await signLeafNodeKeyPackage({ ...leafNode, hpkePublicKey }, key, signature)
  const keyPackage = await signKeyPackage({ ...others, leafNode: leaf }, key, signature)
  return encodeMlsMessage({ version: 'mls10', wireformat: 'mls_key_package', keyPackage })
}
