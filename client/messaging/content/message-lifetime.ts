/**
 * The setting for disappearing messages: how long the messages of a conversation are kept. Any member can change it,
 * unless admins restrict that.
 */
import { expectTimestampMs } from '../../../proto/codec.js'
import type * as wire from '../../../proto/wire.js'
import { expectMessageId, malformedError } from './read-fields.js'

export interface MessageLifetime {
  /** The lifetime in seconds, or 0 if messages never disappear. */
  readonly seconds: number
  /**
   * When the lifetime was set, in ms since 1970 by the clock of the member who set it. The later of two settings wins.
   */
  readonly setAtMs: number
  /** True if the device that states it has it only from its inviter. It travels as an extension of the content. */
  readonly isUnverified?: true
}

/** Announces a conversation's lifetime setting. It must be sent only to clients that support it. */
export interface LifetimeContent {
  readonly kind: 'lifetime'
  /** The id of this content, by which a receipt confirms it: 16 random bytes. */
  readonly id: Uint8Array
  readonly lifetime: MessageLifetime
  /** True if this is no change, but repeats the existing setting for a member who has just joined. */
  readonly isKnown: boolean
}

export const lifetimeSecondsMin = 60
export const lifetimeSecondsMax = 4 * 7 * 86_400

/**
 * Whether a lifetime setting supersedes the previous one. The later one wins, then the shorter one, so all members
 * reach the same setting in any order of arrival.
 */
export function isLaterLifetime(
  lifetime: MessageLifetime,
  before: MessageLifetime | undefined,
): boolean {
  if (before === undefined || lifetime.setAtMs !== before.setAtMs) {
    return lifetime.setAtMs > (before?.setAtMs ?? -1)
  }
  return (
    (lifetime.seconds || Number.POSITIVE_INFINITY) < (before.seconds || Number.POSITIVE_INFINITY)
  )
}

export function isSameLifetime(
  lifetime: MessageLifetime,
  other: MessageLifetime | undefined,
): boolean {
  return lifetime.setAtMs === other?.setAtMs && lifetime.seconds === other.seconds
}

export function lifetimeToWire({
  seconds,
  setAtMs,
}: MessageLifetime): wire.TextLifetime.$Properties {
  return { ...(seconds > 0 && { seconds }), setAtMs }
}

export function lifetimeFromWire(message: wire.TextLifetime.$Properties): MessageLifetime {
  const seconds = message.seconds ?? 0
  const isInRange = seconds >= lifetimeSecondsMin && seconds <= lifetimeSecondsMax
  if (seconds !== 0 && !isInRange) throw malformedError(`Lifetime: of ${seconds} seconds.`)
  return { seconds, setAtMs: expectTimestampMs(message.setAtMs, 'Lifetime set at') }
}

export function writeLifetimeContent(content: LifetimeContent): wire.LifetimeContent.$Properties {
  const { id, lifetime, isKnown } = content
  return { id, lifetime: lifetimeToWire(lifetime), ...(isKnown && { isKnown }) }
}

export function readLifetimeContent(message: wire.LifetimeContent.$Properties): LifetimeContent {
  return {
    kind: 'lifetime',
    id: expectMessageId(message.id, 'Lifetime'),
    lifetime: lifetimeFromWire(message.lifetime ?? {}),
    isKnown: message.isKnown ?? false,
  }
}
