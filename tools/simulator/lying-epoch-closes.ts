/** The ways in which a liar falsifies its own CLOSE. See docs/protocol/epochs.md, "Epoch close". */
import { sha256 } from '@noble/hashes/sha2.js'
import type { PeerMessage } from '../../cluster/messages.js'
import { compareBytes, uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import {
  type CloseContent,
  type EpochClose,
  signEpochClose,
  summariseCloseContent,
} from '../../proto/decisions/epoch-close.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { LiarContext } from './liar-context.js'
import type { RandomStream } from './random-streams.js'

type ClosingMessage = PeerMessage & { kind: 'closing' }

/** Returns the versions of the liar's CLOSE to send, each with its audience. */
export function falsifyEpochClose(
  { chance, self, lies, lied }: LiarContext,
  message: ClosingMessage,
): readonly (readonly [ClosingMessage, 'all' | 'half'])[] {
  const signer = self?.keys.signer(message.closing.epoch)
  if (signer === undefined) return [[message, 'all']]
  const { closing } = message
  // An honest member serves the content on request. The liar's version includes it in the message.
  const cover =
    message.cover ??
    self?.disk.epochCloses(closing.epoch).find((one) => one.closing.member === closing.member)
      ?.cover
  if (cover === undefined) return [[message, 'all']]
  const withoutLocks = { certified: chance.happens(0.5) ? [] : cover.certified, locks: [] }
  if (lies.includes('unfetchable-closings') && chance.happens(0.8)) {
    lied('unfetchable-closings')
    return [[signWithContent(closing, withNonexistentCertificate(cover, chance), signer), 'all']]
  }
  if (lies.includes('two-faced-closings') && chance.happens(0.8)) {
    lied('two-faced-closings')
    return [
      [message, 'half'],
      [signWithContent(closing, withoutLocks, signer), 'half'],
    ]
  }
  if (lies.includes('bare-closings')) {
    lied('bare-closings')
    return [[signWithContent(closing, withoutLocks, signer), 'all']]
  }
  return [[message, 'all']]
}

function signWithContent(closing: EpochClose, cover: CloseContent, signer: Signer): ClosingMessage {
  const { federationId, epoch, member } = closing
  const content = { federationId, epoch, member, ...summariseCloseContent(cover) }
  return { kind: 'closing', closing: signEpochClose(content, signer), cover }
}

/** Adds a certified slot that does not exist to the content of a CLOSE. */
function withNonexistentCertificate(
  { certified, locks }: CloseContent,
  chance: RandomStream,
): CloseContent {
  const slot = sha256(uint32BigEndianBytes(chance.below(1_000_000)))
  const phantom = { slot, id: sha256(slot) }
  const all = [...certified, phantom].sort((a, b) => compareBytes(a.slot, b.slot))
  return { certified: all, locks }
}
