/**
 * Patches that reduce libp2p's overhead per message, because members send only a few hundred bytes at a time.
 *
 * Unpatched, noise writes the length of each message to the socket separately from the message, and throws an error
 * with a stack trace whenever it has read all available bytes. Yamux answers every data frame with a window update.
 * Together that makes four packets instead of one, and costs about a tenth of a member's processor time.
 */
import type { ConnectionEncrypter, MessageStream, SecuredConnection } from '@libp2p/interface'
import { StreamState, YamuxStream } from '@libp2p/yamux/stream'

/** Wraps noise so that it sends each message as one packet, and creates no error when it runs out of input. */
export function withNoisePatches<Components>(
  create: (components: Components) => ConnectionEncrypter,
): (components: Components) => ConnectionEncrypter {
  return (components) => {
    const encrypter = create(components)
    return {
      protocol: encrypter.protocol,
      secureInbound: async (stream, options) =>
        patchLengthDecoder(await encrypter.secureInbound(coalesceWrites(stream), options)),
      secureOutbound: async (stream, options) =>
        patchLengthDecoder(await encrypter.secureOutbound(coalesceWrites(stream), options)),
    }
  }
}

/** Makes the stream send each list of buffers in one write: `subarray` of such a list copies them into one buffer. */
function coalesceWrites(stream: MessageStream): MessageStream {
  const send = stream.send.bind(stream)
  stream.send = (data) => send(data.subarray())
  return stream
}

/** The internals of noise's connection that are patched. They are not in its public interface. */
interface NoiseInternals {
  readonly decoder?: { lengthDecoder?: (bytes: ByteList) => number }
}

interface ByteList {
  readonly length: number
  getUint16(at: number): number
}

/**
 * The error that tells the decoder that the next length has not arrived. It is created once, because each new error
 * captures a stack trace.
 */
const lengthMissingError = new RangeError('The next length has not come')

function patchLengthDecoder(secured: SecuredConnection): SecuredConnection {
  const { decoder } = secured.connection as unknown as NoiseInternals
  if (decoder?.lengthDecoder === undefined) return secured
  decoder.lengthDecoder = (bytes) => {
    if (bytes.length < lengthBytes) throw lengthMissingError
    return bytes.getUint16(0)
  }
  return secured
}

/** The size of the length prefix of a noise message: two bytes, big-endian. */
const lengthBytes = 2

/** The internals of a yamux stream that the patch reads. They are not in its public interface. */
interface YamuxInternals {
  readonly state: StreamState
  readonly recvWindow: number
  readonly recvWindowCapacity: number
}

/**
 * Patches yamux to send a window update only when half of the window is used, as go-yamux does. Frames that open,
 * accept or end a stream are not affected.
 */
export function patchYamuxWindowUpdates(): void {
  const { prototype } = YamuxStream
  const { sendWindowUpdate } = prototype
  prototype.sendWindowUpdate = function sendSparingly(this: YamuxStream): void {
    const { state, recvWindow, recvWindowCapacity } = this as unknown as YamuxInternals
    if (state === StreamState.Established && 2 * recvWindowCapacity > recvWindow) return
    sendWindowUpdate.call(this)
  }
}
