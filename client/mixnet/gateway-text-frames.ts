/** A JSON text frame from a gateway. We parse these frames only to decide which of them the Nym client may see. */

export type GatewayText = Readonly<Record<string, unknown>>

export function parseGatewayText(text: string): GatewayText | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as GatewayText) : undefined
  } catch {
    return undefined
  }
}

/** Whether a frame can be the gateway's answer to a packet, which it has either forwarded or refused. */
export function isAnswerToPacket(text: GatewayText | undefined): boolean {
  return text?.type === 'send' || text?.type === 'typedError' || text?.type === 'error'
}

/** Whether the gateway reports that the bandwidth is used up. It then drops packets until the client claims more. */
function isOutOfBandwidth(text: GatewayText | undefined): boolean {
  const error = text?.type === 'typedError' ? (text.error as GatewayText | undefined) : undefined
  const bandwidth = error?.out_of_bandwidth as GatewayText | undefined
  return isSafeInteger(bandwidth?.required) && isSafeInteger(bandwidth?.available)
}

/**
 * The bandwidth that we report to SDK clients, so that they never claim more. The shared connection claims it for all
 * of them.
 */
export const unlimitedBandwidth = 1e15

/** Returns the number of bytes that the gateway will still forward, if the frame states it. */
export function bandwidthBytesLeft(text: GatewayText | undefined): number | undefined {
  if (isOutOfBandwidth(text)) return 0
  return text?.type === 'send' && isSafeInteger(text.remaining_bandwidth)
    ? Number(text.remaining_bandwidth)
    : undefined
}

function isSafeInteger(value: unknown): boolean {
  return Number.isSafeInteger(value)
}
