import type { KeyObject } from 'node:crypto'
import { decodeNodeAddress } from '../../../client/mixnet/wire/node-address.js'
import { SphinxError } from '../../../client/mixnet/wire/sphinx/errors.js'
import {
  deriveSecretsAndVerifyMac,
  type FinalHop,
  type Hop,
  type OpenedPacket,
  removeEncryptionLayer,
} from '../../../client/mixnet/wire/sphinx/hop.js'
import type { NodeCounters } from './counters.js'
import { createReplayFilter } from './replay-filter.js'
import type { PacketInTransit, PacketReceiver, Router } from './router.js'

export interface NodeDeps {
  /** Returns the private keys to try on a packet whose frame names this rotation. */
  openers(keyRotation: number): readonly KeyObject[]
  readonly counters: NodeCounters
  readonly router: Router
  /** Whether the node is running. A stopped node drops all packets, like a machine that is down. */
  isRunning(): boolean
  /** Handles a packet's final hop. Only gateways have this, since mixes have no clients. */
  readonly deliver?: (final: FinalHop, transit: PacketInTransit) => void
}

/**
 * Creates the packet handler of a mix or gateway. It decrypts each packet, drops replays, and forwards or delivers the
 * rest. Each drop is counted by reason, and affects only the packet's sender.
 */
export function createMixNode(deps: NodeDeps): PacketReceiver {
  const { counters, router, deliver } = deps
  const seenBefore = createReplayFilter()

  const processPacket = (transit: PacketInTransit): Hop | undefined => {
    try {
      const opened = openWithAny(deps.openers(transit.keyRotation), transit.packet)
      if (opened === undefined) {
        counters.dropped('expired-key')
        return undefined
      }
      if (seenBefore(opened.secrets.replayTag)) {
        counters.dropped('replayed')
        return undefined
      }
      return removeEncryptionLayer(opened)
    } catch (error) {
      if (!(error instanceof SphinxError)) throw error
      counters.dropped(error.kind)
      return undefined
    }
  }

  return {
    counters,
    arrive(transit) {
      if (!deps.isRunning()) {
        counters.dropped('node-stopped')
        return
      }
      counters.received()
      const hop = processPacket(transit)
      if (hop === undefined) return
      if (hop.kind === 'final') {
        if (deliver === undefined) counters.dropped('final-at-mix')
        else deliver(hop, transit)
        return
      }
      const port = tryDecodeNextHopPort(hop.nextAddress)
      if (port === undefined) {
        counters.dropped('unknown-next-hop')
        return
      }
      const onward = { ...transit, packet: hop.packet }
      router.forward(counters, port, onward, hop.delayNs)
    },
  }
}

/**
 * Tries each key on the packet.
 * @returns undefined if there are no keys
 * @throws SphinxError if no key fits
 */
function openWithAny(keys: readonly KeyObject[], packet: Buffer): OpenedPacket | undefined {
  const [first, ...others] = keys
  if (first === undefined) return undefined
  try {
    return deriveSecretsAndVerifyMac(first, packet)
  } catch (error) {
    if (!(error instanceof SphinxError) || others.length === 0) throw error
    return openWithAny(others, packet)
  }
}

function tryDecodeNextHopPort(address: Buffer): number | undefined {
  try {
    return decodeNodeAddress(address).port
  } catch {
    return undefined
  }
}
