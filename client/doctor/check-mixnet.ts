/** Starts a temporary Nym client, and sends a packet through the mixnet to its own address. */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { OpenCarrier } from '../core/ports.js'
import { gatewayKeyOf } from '../mixnet/address.js'
import { CarrierError, type ClientTransport, type Frame } from '../mixnet/transport.js'
import { type OnFinding, redact, startTimer } from './findings.js'

export interface MixnetCheckOptions {
  readonly openTransport: OpenCarrier
  /** The key of the gateway that is being checked. It is undefined for a nym-client. */
  readonly gateway: string | undefined
  readonly answerTimeoutMs: number
  readonly signal: AbortSignal
}

/** If the packet returns, `next` runs on the same transport before it is closed. */
export async function checkMixnet(
  { openTransport, gateway, answerTimeoutMs, signal }: MixnetCheckOptions,
  onFinding: OnFinding,
  next: (reuseTransport: OpenCarrier) => Promise<void>,
): Promise<void> {
  const step = 'loop'
  let onFrame: (frame: Frame) => void = () => {}
  let transport: ClientTransport
  try {
    transport = await openTransport({ onFrame: (frame) => onFrame(frame), signal })
  } catch (error) {
    if (!(error instanceof CarrierError)) throw error
    if (gateway === undefined) onFinding({ step, status: 'failed', code: 'nym-client-unreachable' })
    else onFinding({ step, status: 'failed', code: 'client-failed', detail: redact(error.message) })
    return
  }
  let timer: ReturnType<typeof setTimeout> | undefined
  try {
    const { address } = transport
    const payload = crypto.getRandomValues(new Uint8Array(32))
    const elapsedMs = startTimer()
    const hasReturned = await new Promise<boolean>((resolve) => {
      const giveUp = (): void => resolve(false)
      timer = setTimeout(giveUp, answerTimeoutMs)
      signal.addEventListener('abort', giveUp)
      onFrame = ({ bytes }) => equalBytes(bytes, payload) && resolve(true)
      transport.send(address, payload, 0).catch(giveUp)
    })
    const ms = elapsedMs()
    if (!hasReturned) {
      const code = gateway === undefined ? 'nym-client-lost' : 'packet-lost'
      return onFinding({ step, status: 'failed', code, detail: `waited ${ms} ms` })
    }
    // A browser's transport avoids gateways at which the page has just failed.
    const hasMoved = gateway !== undefined && gatewayKeyOf(address) !== gateway
    onFinding(
      hasMoved
        ? { step, status: 'warning', code: 'other-gateway', ms }
        : { step, status: 'ok', ms },
    )
    await next(async (events) => {
      onFrame = (frame) => events.onFrame(frame)
      return transport
    })
  } finally {
    clearTimeout(timer)
    await transport.close()
  }
}
