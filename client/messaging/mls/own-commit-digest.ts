/** Verifies commits that this device has signed, also after their encryption keys have been used up. */

import { encodeFramedContent } from 'ts-mls/framedContent.js'
import { unprotectPrivateMessage } from 'ts-mls/messageProtection.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { DeviceMlsEngine } from './engine.js'
import { type MlsGroupHandle, requireUnspentState } from './group.js'
import { decodeMessage } from './messages.js'

/** A position of this device's handshake ratchet. It decrypts only the device's own commits of one epoch. */
export interface CommitRatchet {
  readonly generation: number
  readonly secret: Uint8Array
}

/** Returns a copy of the ratchet that encrypts this device's next commit. */
export function commitRatchetOf(group: MlsGroupHandle): CommitRatchet {
  const { secretTree, privatePath } = requireUnspentState(group)
  const ratchet = secretTree[2 * privatePath.leafIndex]?.handshake
  if (ratchet === undefined) throw new Error('The group has no keys for this device.')
  return { generation: ratchet.generation, secret: Uint8Array.from(ratchet.secret) }
}

/**
 * Returns the digest of a commit that this device has signed for the group's epoch, or undefined for any other bytes.
 * The digest covers the signed content, because any member can encrypt that content again. The group is unchanged.
 */
export async function digestOfOwnCommit(
  { suite }: DeviceMlsEngine,
  group: MlsGroupHandle,
  bytes: Uint8Array,
  ratchet: CommitRatchet,
): Promise<Uint8Array | undefined> {
  const state = requireUnspentState(group)
  const { leafIndex } = state.privatePath
  const handshake = { ...ratchet, unusedGenerations: {} }
  const message = decodeMessage(bytes)
  if (message?.wireformat !== 'mls_private_message') return undefined
  try {
    const { content: signed } = await unprotectPrivateMessage(
      state.keySchedule.senderDataSecret,
      message.privateMessage,
      state.secretTree.map((node, at) => (at === 2 * leafIndex ? { ...node, handshake } : node)),
      state.ratchetTree,
      state.groupContext,
      state.clientConfig.keyRetentionConfig,
      suite,
    )
    const { contentType, epoch, sender } = signed.content
    const isOwn = sender.senderType === 'member' && sender.leafIndex === leafIndex
    return isOwn && contentType === 'commit' && epoch === state.groupContext.epoch
      ? sha256(encodeFramedContent(signed.content))
      : undefined
  } catch {
    // The message is damaged, or its key or signature is wrong.
    return undefined
  }
}
