import type { CarrierEvents, CarrierState, Frame } from './carrier.js'
import { closedError } from './checks.js'
import { earlyBytesMax, earlyFramesMax } from './settings.js'

/**
 * Buffers incoming frames until the caller has received the transport. A gateway delivers queued messages as soon as we
 * connect, before the caller could reply to them. If the buffer is full, the newest frames are dropped.
 */
export function holdEarlyFrames(events: CarrierEvents) {
  let held: Frame[] | undefined = []
  let heldBytes = 0
  return {
    events: {
      onFrame(frame: Frame): void {
        if (held === undefined) {
          events.onFrame(frame)
          return
        }
        if (held.length >= earlyFramesMax || heldBytes + frame.bytes.length > earlyBytesMax) return
        heldBytes += frame.bytes.length
        held.push(frame)
      },
      onState: (state: CarrierState, reason?: string) => events.onState?.(state, reason),
      onListing: (isListed: boolean) => events.onListing?.(isListed),
    },
    /** Delivers the buffered frames in a later turn of the event loop. Call it right before the opening resolves. */
    releaseTo(carrier: { readonly state: CarrierState }): void {
      setTimeout(() => {
        const frames = held ?? []
        held = undefined
        for (const frame of frames) {
          if (carrier.state !== 'closed') events.onFrame(frame)
        }
      }, 0)
    },
  }
}

interface Opening {
  readonly state: CarrierState
  connect(): Promise<void>
  close(): Promise<void>
}

/**
 * Creates and connects a transport, and buffers its early frames meanwhile. Closes the transport if it cannot connect.
 * @throws The errors of the transport's `connect`, and CarrierError `closed` if the signal fires.
 */
export async function openConnected<Carrier extends Opening>(
  events: CarrierEvents,
  create: (events: CarrierEvents) => Carrier,
): Promise<Carrier> {
  const early = holdEarlyFrames(events)
  const carrier = create(early.events)
  const { signal } = events
  let end = () => {}
  const ended = new Promise<never>((_resolve, reject) => {
    end = () => reject(closedError())
  })
  signal?.addEventListener('abort', end)
  try {
    if (signal?.aborted) end()
    await Promise.race([ended, carrier.connect()])
  } catch (error) {
    await carrier.close()
    throw error
  } finally {
    signal?.removeEventListener('abort', end)
  }
  early.releaseTo(carrier)
  return carrier
}
