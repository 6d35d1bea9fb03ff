/** Runs the checks that need no Nym client, and selects the gateway for them. */
import { bestGateway, pickReliableGateway } from '../mixnet/gateway-choice.js'
import type { PlainSocket } from '../mixnet/gateway-websocket.js'
import type { ListedGateway } from '../mixnet/network-directory.js'
import { gatewayResponseTimeoutMs } from '../mixnet/settings.js'
import type { CheckCode } from './advice.js'
import { checkClockAndDirectory, type DirectoryCheckOptions } from './check-directory.js'
import { checkGateway } from './check-gateway.js'
import type { OnFinding } from './findings.js'
import { GatewayDialogue } from './gateway-dialogue.js'

export interface StoredIdentity {
  /** The key of the gateway at which the user's or node's identity is registered. */
  readonly gateway?: string | undefined
  readonly isDamaged?: boolean
}

export interface AccessOptions extends DirectoryCheckOptions {
  readonly identity: StoredIdentity
  /** A key takes precedence over the identity's gateway, and `best` does not. */
  readonly preferredGateway: string | undefined
  readonly forceTls: boolean
}

/** The nym-api URL and the gateway that have passed the checks. */
export interface Access {
  readonly apiUrl: string
  readonly preferredGateway: string
}

/** Returns undefined if the mixnet cannot be entered. */
export async function checkAccess(
  options: AccessOptions,
  openSocket: (url: string) => PlainSocket,
  onFinding: OnFinding,
  signal: AbortSignal,
): Promise<Access | undefined> {
  const api = await checkClockAndDirectory(options, onFinding, signal)
  if (api === undefined) return undefined
  const gateway = selectGateway(api.gateways, options)
  if (typeof gateway === 'string') {
    onFinding({ step: 'gateway', status: 'failed', code: gateway })
    return undefined
  }
  const plainUrls = options.forceTls ? [] : [gateway.url, gateway.addressUrl]
  const urls = [...new Set([gateway.tlsUrl, ...plainUrls])].flatMap((url) => url ?? [])
  const open = (url: string): GatewayDialogue => {
    signal.throwIfAborted()
    return new GatewayDialogue(
      openSocket(url),
      Math.min(options.timeoutMs, gatewayResponseTimeoutMs),
      signal,
    )
  }
  const isUsable = await checkGateway(
    { gateway, role: roleOf(gateway, options), urls, open },
    onFinding,
  )
  return isUsable ? { apiUrl: api.apiUrl, preferredGateway: gateway.identity } : undefined
}

function selectGateway(
  gateways: readonly ListedGateway[],
  { identity, preferredGateway = bestGateway, forceTls }: AccessOptions,
): ListedGateway | CheckCode {
  if (identity.isDamaged) return 'identity-damaged'
  if (gateways.length === 0) return 'no-gateway'
  const key = preferredGateway === bestGateway ? identity.gateway : preferredGateway
  if (key !== undefined) return gateways.find((one) => one.identity === key) ?? 'gateway-unlisted'
  return (
    pickReliableGateway(gateways, { tls: forceTls, registered: undefined, tried: [] }) ?? 'no-wss'
  )
}

function roleOf({ identity: key }: ListedGateway, options: AccessOptions): string {
  if (key === options.identity.gateway) return 'your gateway'
  return key === options.preferredGateway ? 'the chosen gateway' : 'a random gateway'
}
