import { decodeNodeAddress, type NodeAddress } from './node-address.js'
import { packetBytes } from './sphinx/constants.js'

/** The payload that a gateway finds at a packet's final hop. See docs/protocol/nym.md, "What a data packet carries". */
export interface FinalMessage {
  /** The message for the client. */
  readonly message: Buffer
  /** The ready-made ack packet for the sender. Absent if the packet is itself an ack. */
  readonly ack?: { readonly firstHop: NodeAddress; readonly packet: Buffer }
}

export const ackAddressBytes = 19

/**
 * Splits a final payload into the message and its ack.
 * @param plaintext The payload without Sphinx padding.
 * @param packetLength The length of the packet that carried it, which is the only way to recognize an ack.
 * @throws NodeAddressError, RangeError
 */
export function splitFinalMessage(plaintext: Buffer, packetLength: number): FinalMessage {
  if (packetLength === packetBytes.ack) return { message: plaintext }
  const messageStart = ackAddressBytes + packetBytes.ack
  if (plaintext.length < messageStart) {
    throw new RangeError(`${plaintext.length} bytes cannot hold an ack`)
  }
  const firstHop = decodeNodeAddress(plaintext.subarray(0, ackAddressBytes))
  const packet = plaintext.subarray(ackAddressBytes, messageStart)
  return { message: plaintext.subarray(messageStart), ack: { firstHop, packet } }
}
