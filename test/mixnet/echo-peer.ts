import type { Frame, ServerTransport } from '../../client/mixnet/transport.js'

/** The largest message that is echoed in full. For a larger one, only the beginning is echoed. */
const echoBytesMax = 64 * 1024
export const beginningBytes = 32

/**
 * Creates the frame handler of the peer for the client cases of the conformance suite, which lets those cases run in a
 * page too. The peer replies by reply block with the fingerprint of the sender tag, followed by the bytes it received.
 * For a message without a sender tag, it sends a notice to the address that the message contains.
 */
export function answerEchoes(peer: () => ServerTransport): (frame: Frame) => void {
  const tags: string[] = []
  return ({ bytes, senderTag }) => {
    if (senderTag === undefined) {
      const address = new TextDecoder().decode(bytes)
      void peer().send(address, new TextEncoder().encode('came without a tag'), 0)
      return
    }
    if (!tags.includes(senderTag)) tags.push(senderTag)
    const back = bytes.subarray(0, bytes.length > echoBytesMax ? beginningBytes : bytes.length)
    const echo = Uint8Array.of(tags.indexOf(senderTag), ...back)
    void peer().reply(senderTag, echo)
  }
}
