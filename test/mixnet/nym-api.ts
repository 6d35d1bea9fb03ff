/** A fake nym-api whose list of gateways a test can change. Nothing listens at the addresses that it lists. */
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Test } from 'tap'

export interface NymApi {
  readonly apiUrl: string
  /** The identity keys of the listed gateways. Those that are also in `withTls` offer wss. */
  gateways: readonly string[]
  withTls: readonly string[]
  /** Whether the server accepts requests without ever responding. */
  isSilent: boolean
  /** The headers of the last request. */
  asked: IncomingHttpHeaders
}

export async function startNymApi(t: Test, gateways: readonly string[]): Promise<NymApi> {
  const server = createServer((request, response) => {
    api.asked = request.headers
    if (api.isSilent) return
    response.setHeader('content-type', 'application/json')
    response.end(JSON.stringify(documentAt(request.url ?? '', api)))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  const { port } = server.address() as AddressInfo
  const apiUrl = `http://127.0.0.1:${port}/api`
  const api: NymApi = { apiUrl, gateways, withTls: [], isSilent: false, asked: {} }
  return api
}

export function documentAt(url: string, { gateways, withTls }: NymApi): unknown {
  if (url.endsWith('rewarded-set')) return { epoch_id: 1 }
  if (url.endsWith('key-rotation-info')) {
    return {
      key_rotation_state: { validity_epochs: 24, initial_epoch_id: 0 },
      current_absolute_epoch_id: 1,
      current_epoch_start: new Date().toISOString(),
      epoch_duration: { secs: 3_600, nanos: 0 },
    }
  }
  const nodes = url.endsWith('entry-gateways') ? gateways : []
  const data = nodes.map((key) => {
    const hasTls = withTls.includes(key)
    return {
      node_id: Number.parseInt(key, 36),
      ed25519_identity_pubkey: key,
      ip_addresses: ['127.0.0.1'],
      entry: { hostname: hasTls ? key : null, ws_port: 9, wss_port: hasTls ? 443 : null },
      performance: '1',
    }
  })
  const pagination = { total: data.length, page: 0, size: data.length }
  return { metadata: { absolute_epoch_id: 1, rotation_id: 1 }, nodes: { pagination, data } }
}
