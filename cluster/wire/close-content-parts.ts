/**
 * Splits the content of an epoch close into messages, and reassembles it. With many names, the content does not fit one
 * message. The parts are sent one after another, so that no huge frame delays votes.
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { CloseContent, CloseContentPart, SlotLock } from '../../proto/decisions/epoch-close.js'
import { closeContentPartsMax, partCertifiedMax, partLocksMax } from '../../proto/limits.js'
import type { MessageOf } from '../messages.js'
import { PackedPairs } from './packed-pairs.js'
import type { CloseContentPartMessage } from './peer-message.js'

/**
 * Splits the content of an epoch close into messages. The data of each part is read lazily, when its `content` is
 * accessed.
 * @throws RangeError if that needs more than `closeContentPartsMax` parts.
 */
export function splitCloseContent(
  closing: MessageOf<'closing'>['closing'],
  cover: CloseContent,
): readonly (CloseContentPartMessage | MessageOf<'closing'>)[] {
  const { certified, locks } = cover
  const share = certified.length / partCertifiedMax + locks.length / partLocksMax
  if (share <= 1) return [{ kind: 'closing', closing, cover }]
  const contents = [
    ...splitIntoLazyParts(certified.length, partCertifiedMax, (from, to): CloseContentPart => {
      return { certified: certified.slice(from, to), locks: [] }
    }),
    ...splitIntoLazyParts(locks.length, partLocksMax, (from, to): CloseContentPart => {
      return { certified: [], locks: locks.slice(from, to) }
    }),
  ]
  const parts = contents.length
  if (parts > closeContentPartsMax) throw new RangeError(`A cover of ${parts} parts`)
  return contents.map((read, part) => ({
    kind: 'cover-part',
    closing,
    part,
    parts,
    get content() {
      return read()
    },
  }))
}

function splitIntoLazyParts(
  length: number,
  size: number,
  read: (from: number, to: number) => CloseContentPart,
): (() => CloseContentPart)[] {
  return Array.from({ length: Math.ceil(length / size) }, (_, i) => () => {
    return read(i * size, (i + 1) * size)
  })
}

/** Reassembles the content of an epoch close from the parts that one peer sends. */
export interface CloseContentJoiner {
  /**
   * Notes that this node has requested the content of a member's epoch close. Parts that were not requested are
   * dropped.
   */
  ask(epoch: number, member: number): void
  /**
   * Adds a part.
   * @returns The complete message after the last part. Undefined before that, and for a part that was not requested or
   *   is out of order.
   */
  take(part: CloseContentPartMessage): MessageOf<'closing'> | undefined
}

export function createCloseContentJoiner(): CloseContentJoiner {
  const asked = new Set<string>()
  let open: { readonly first: CloseContentPartMessage; next: number } | undefined
  let certified = new PackedPairs()
  let locks: SlotLock[] = []

  function resetReassembly(first: CloseContentPartMessage | undefined): void {
    open = first && { first, next: 0 }
    certified = new PackedPairs()
    locks = []
  }

  return {
    ask(epoch, member) {
      asked.add(`${epoch}/${member}`)
    },
    take(message) {
      const { closing, part, parts, content } = message
      const requestKey = `${closing.epoch}/${closing.member}`
      if (!asked.has(requestKey)) return undefined
      if (part === 0) resetReassembly(message)
      const isNext =
        open !== undefined &&
        part === open.next &&
        parts === open.first.parts &&
        equalBytes(closing.bytes, open.first.closing.bytes)
      if (!isNext || open === undefined) {
        resetReassembly(undefined)
        return undefined
      }
      if (certified.length + content.certified.length > closing.certifiedCount) {
        resetReassembly(undefined)
        return undefined
      }
      open.next += 1
      certified.add(content.certified)
      locks.push(...content.locks)
      if (part + 1 < parts) return undefined
      const cover = { certified, locks }
      asked.delete(requestKey)
      resetReassembly(undefined)
      return { kind: 'closing', closing, cover }
    },
  }
}
