import { transportClosedError } from './checks.js'
import { earlyBytesMax, earlyFramesMax } from './settings.js'
import type { Frame, TransportEvents, TransportState } from './transport.js'

/**
 * Buffers incoming frames until the caller has received the transport. A gateway delivers queued messages as soon as we
 * connect, before the caller could reply to them. If the buffer is full, the newest frames are dropped.
 */
export function bufferEarlyFrames(events: TransportEvents) {
  let buffered: Frame[] | undefined = []
  let bufferedBytes = 0
  return {
    events: {
      onFrame(frame: Frame): void {
        if (buffered === undefined) {
          events.onFrame(frame)
          return
        }
        if (buffered.length >= earlyFramesMax || bufferedBytes + frame.bytes.length > earlyBytesMax)
          return
        bufferedBytes += frame.bytes.length
        buffered.push(frame)
      },
      onState: (state: TransportState, reason?: string) => events.onState?.(state, reason),
      onListing: (isListed: boolean) => events.onListing?.(isListed),
    },
    /** Delivers the buffered frames in a later turn of the event loop. Call it right before the opening resolves. */
    releaseTo(transport: { readonly state: TransportState }): void {
      setTimeout(() => {
        const frames = buffered ?? []
        buffered = undefined
        for (const frame of frames) {
          if (transport.state !== 'closed') events.onFrame(frame)
        }
      }, 0)
    },
  }
}

interface Connectable {
  readonly state: TransportState
  connect(): Promise<void>
  close(): Promise<void>
}

/**
 * Creates and connects a transport, and buffers its early frames meanwhile. Closes the transport if it cannot connect.
 * @throws The errors of the transport's `connect`, and CarrierError `closed` if the signal fires.
 */
export async function connectBufferingEarlyFrames<Carrier extends Connectable>(
  events: TransportEvents,
  create: (events: TransportEvents) => Carrier,
): Promise<Carrier> {
  const early = bufferEarlyFrames(events)
  const transport = create(early.events)
  const { signal } = events
  let end = () => {}
  const ended = new Promise<never>((_resolve, reject) => {
    end = () => reject(transportClosedError())
  })
  signal?.addEventListener('abort', end)
  try {
    if (signal?.aborted) end()
    await Promise.race([ended, transport.connect()])
  } catch (error) {
    await transport.close()
    throw error
  } finally {
    signal?.removeEventListener('abort', end)
  }
  early.releaseTo(transport)
  return transport
}
