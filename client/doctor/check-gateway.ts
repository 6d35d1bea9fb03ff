/** Registers a temporary identity at a gateway, logs in with it, and claims free bandwidth. See docs/protocol/nym.md. */

import { buildAuthenticationFrame } from '../mixnet/gateway-authentication.js'
import { usablePerformance } from '../mixnet/gateway-choice.js'
import { createGatewayHandshake } from '../mixnet/gateway-registration.js'
import type { ListedGateway } from '../mixnet/network-directory.js'
import { type Finding, type OnFinding, startTimer } from './findings.js'
import { type GatewayDialogue, GatewayFault } from './gateway-dialogue.js'
import { uploadBytes, uploadMsMax } from './limits.js'

export interface GatewayCheckOptions {
  readonly gateway: ListedGateway
  /** Says why this gateway is checked. The report never identifies it, because it is a part of the user's address. */
  readonly role: string
  /** The gateway's URLs, which are tried in this order. */
  readonly urls: readonly string[]
  readonly open: (url: string) => GatewayDialogue
}

const loginProtocolVersion = 4
const claimFrame = JSON.stringify({ type: 'claimFreeTestnetBandwidth' })

/** Returns whether packets can be sent to the gateway. */
export async function checkGateway(
  { gateway, role, urls, open }: GatewayCheckOptions,
  onFinding: OnFinding,
): Promise<boolean> {
  const describe = (tried: readonly string[]): string =>
    [
      role,
      `rated ${Math.round(gateway.performance * 100)} %`,
      ...new Set(tried.map(describePort)),
    ].join(', ')
  const faults: GatewayFault[] = []
  for (const url of urls) {
    const elapsedMs = startTimer()
    const dialogue = await registerAndLogIn(gateway.identity, () => open(url)).catch(asGatewayFault)
    if (dialogue instanceof GatewayFault) {
      faults.push(dialogue)
      continue
    }
    try {
      const login: Finding = {
        step: 'gateway',
        status: 'ok',
        ms: elapsedMs(),
        detail: describe([url]),
      }
      onFinding(
        gateway.performance < usablePerformance
          ? { ...login, status: 'warning', code: 'gateway-unreliable' }
          : login,
      )
      const bandwidth = await checkBandwidth(dialogue)
      onFinding(bandwidth)
      return bandwidth.status !== 'failed'
    } finally {
      dialogue.close()
    }
  }
  // A refusal at one URL says more than a blocked port at another.
  const refusal = faults.find(
    ({ code }) => code !== 'gateway-unreachable' && code !== 'gateway-silent',
  )
  const { code, message } = refusal ?? faults[0] ?? new GatewayFault('no-wss')
  onFinding({
    step: 'gateway',
    status: 'failed',
    code,
    detail: describe(urls) + (message && `: ${message}`),
  })
  return false
}

function describePort(url: string): string {
  return `${url.startsWith('wss:') ? 'wss' : 'ws'} port ${/:(\d+)\/$/.exec(url)?.[1]}`
}

/** Uses two connections, as Nym's client does. Only the login on the second one makes the gateway compare clocks. */
async function registerAndLogIn(
  gateway: string,
  open: () => GatewayDialogue,
): Promise<GatewayDialogue> {
  const keys = { gateway, identitySeed: crypto.getRandomValues(new Uint8Array(32)) }
  const handshake = createGatewayHandshake({ ...keys, gatewayKey: new Uint8Array() })
  let dialogue = open()
  try {
    const { text, gatewayKey } = handshake.follow(
      await dialogue.ask(handshake.greeting, 'handshakePayload'),
    )
    await dialogue.ask(text, 'register')
    dialogue.close()
    dialogue = open()
    const nonce = crypto.getRandomValues(new Uint8Array(12))
    const seconds = Math.floor(Date.now() / 1_000)
    await dialogue.ask(
      buildAuthenticationFrame({ ...keys, gatewayKey }, loginProtocolVersion, seconds, nonce),
      'authenticate',
    )
    return dialogue
  } catch (error) {
    dialogue.close()
    throw error
  }
}

async function checkBandwidth(dialogue: GatewayDialogue): Promise<Finding> {
  const step = 'bandwidth'
  const elapsedMs = startTimer()
  const granted = await dialogue.ask(claimFrame, 'bandwidth').catch(asGatewayFault)
  if (granted instanceof GatewayFault)
    return { step, status: 'failed', code: granted.code, detail: granted.message || undefined }
  if (!(Number(granted.available_total) > 0))
    return { step, status: 'failed', code: 'payment-required' }
  const ms = elapsedMs()
  // The same claim with trailing spaces measures the line without the delays and losses of the mixes.
  const padded = await dialogue
    .ask(claimFrame.padEnd(uploadBytes), 'bandwidth')
    .catch(asGatewayFault)
  const uploadMs = elapsedMs() - ms
  const hasFailed = padded instanceof GatewayFault
  // Clients never send such a frame, so a gateway may refuse it.
  if (hasFailed && padded.code !== 'gateway-silent')
    return { step, status: 'ok', ms, detail: 'free' }
  const detail = `free, ${uploadBytes / 1_000} KB ${hasFailed ? 'not ' : ''}uploaded in ${uploadMs} ms`
  return uploadMs > uploadMsMax
    ? { step, status: 'warning', code: 'slow-upload', ms, detail }
    : { step, status: 'ok', ms, detail }
}

function asGatewayFault(error: unknown): GatewayFault {
  if (error instanceof GatewayFault) return error
  return new GatewayFault('gateway-refused', error instanceof Error ? error.message : '')
}
