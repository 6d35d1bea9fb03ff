/** Opens transports on a local mixnet, for tests of how they handle network faults. */
import type { Test } from 'tap'
import {
  type NymWasmTransportOptions,
  openNymWasmTransport,
} from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport } from '../../client/mixnet/transport.js'
import type { LocalnetOptions } from '../../tools/localnet/index.js'
import { Inbox, sameBytes, utf8 } from './inbox.js'
import { startTestNetwork } from './test-network.js'

export interface OpenedTransport {
  readonly carrier: ServerTransport
  readonly inbox: Inbox
  /** Sends a message from the transport to itself, and resolves when it arrives. */
  hears(text: string): Promise<void>
}

/** Starts a local mixnet that closes with the test, and returns it with a function that opens transports on it. */
export async function startNetwork(t: Test, options: LocalnetOptions = {}) {
  const network = await startTestNetwork({ gateways: 1, ...options })
  t.teardown(() => network.close())
  const open = async (
    more: Partial<NymWasmTransportOptions> = {},
    inbox = new Inbox(),
  ): Promise<OpenedTransport> => {
    const options = { apiUrl: network.apiUrl, coverTraffic: false, averageHopDelayMs: 0, ...more }
    const carrier = await openNymWasmTransport(options, inbox)
    t.teardown(() => carrier.close())
    return {
      carrier,
      inbox,
      hears: (text) => sendUntilReceived(carrier, carrier.address, inbox, text),
    }
  }
  return { network, open }
}

/** Resends a message until it arrives, because a connection that drops loses the data written to it. */
export async function sendUntilReceived(
  from: ServerTransport,
  address: string,
  inbox: Inbox,
  text: string,
): Promise<void> {
  let isHere = false
  const coming = inbox
    .frame(({ bytes }) => sameBytes(bytes, utf8(text)), text)
    .finally(() => {
      isHere = true
    })
  while (!isHere) {
    await from.send(address, utf8(text), 0)
    await Promise.race([coming, new Promise((resolve) => setTimeout(resolve, 3_000))])
  }
  await coming
}
