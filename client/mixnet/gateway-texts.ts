/** The texts of a gateway, as far as they decide what the Nym client may hear. */

export type GatewayText = Readonly<Record<string, unknown>>

export function parseGatewayText(text: string): GatewayText | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as GatewayText) : undefined
  } catch {
    return undefined
  }
}

/** The gateway drops packets until the client claims bandwidth again. */
function isOutOfBandwidth(text: GatewayText | undefined): boolean {
  const error = text?.type === 'typedError' ? (text.error as GatewayText | undefined) : undefined
  const bandwidth = error?.out_of_bandwidth as GatewayText | undefined
  return isInteger(bandwidth?.required) && isInteger(bandwidth?.available)
}

/** The bandwidth that SDK clients are told, so that they never claim more. The connection does that for all of them. */
export const unlimitedBandwidth = 1e15

/** Returns the bytes that the gateway will still forward, if the text says so. */
export function bandwidthLeft(text: GatewayText | undefined): number | undefined {
  if (isOutOfBandwidth(text)) return 0
  return text?.type === 'send' && isInteger(text.remaining_bandwidth)
    ? Number(text.remaining_bandwidth)
    : undefined
}

function isInteger(value: unknown): boolean {
  return Number.isSafeInteger(value)
}
