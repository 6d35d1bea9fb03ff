/** The status of a former mixnet address, which the node has left but still serves. */
import type { TransportState } from '../../client/mixnet/transport.js'
import type { MixnetAddress } from './mixnet-address.js'

export interface FormerAddressStatus {
  readonly mixnetAddress: string
  readonly gateway: string
  /** The connection state: `connected` while clients can reach the node at this address. */
  readonly mixnet: TransportState
  /** The reason why clients cannot reach the node at this address, if known. Undefined while they can. */
  readonly mixnetReason: string | undefined
  /** The time when the node left this address. This and `servedUntil` are in ISO 8601. */
  readonly leftAt: string
  readonly servedUntil: string
  /** The gateway failure that made the node move automatically. Undefined if the operator requested the move. */
  readonly lostBecause: string | undefined
}

/** Returns the status of each former address. */
export function formerAddressStatuses(former: readonly MixnetAddress[]): FormerAddressStatus[] {
  return former.flatMap(({ address, gateway, requestLoop: side, leaving }) => {
    if (address === undefined || gateway === undefined || leaving === undefined) return []
    const { state, reason } = side.reachability
    return {
      mixnetAddress: address,
      gateway,
      mixnet: state,
      mixnetReason: reason,
      leftAt: new Date(leaving.leftAtMs).toISOString(),
      servedUntil: new Date(leaving.servedUntilMs).toISOString(),
      lostBecause: leaving.lostBecause,
    }
  })
}
