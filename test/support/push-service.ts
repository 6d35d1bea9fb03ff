/**
 * A local imitation of a browser's push service. It records each push request with its signer, and responds with the
 * status that the test sets.
 */
import { createPublicKey, verify } from 'node:crypto'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface Push {
  /** The path of the request, without the origin. */
  readonly path: string
  readonly headers: IncomingMessage['headers']
  readonly bodyBytes: number
  /** The public key that signed the VAPID token: P-256, SEC1 uncompressed, in base64url. */
  readonly signer: string
  /** The signed claims of the VAPID token. */
  readonly claims: { readonly aud: string; readonly sub: string; readonly exp: number }
}

export interface FakePushService {
  readonly origin: string
  readonly pushes: readonly Push[]
  /** The HTTP status of all further responses. It is 201 at first. */
  status: number
}

interface Test {
  teardown(run: () => unknown): void
}

export async function startFakePushService(t: Test): Promise<FakePushService> {
  const pushes: Push[] = []
  const service = { origin: '', pushes, status: 201 }
  const server = createServer(async (request, response) => {
    let bodyBytes = 0
    for await (const part of request) bodyBytes += part.length
    const { url: path = '', headers } = request
    pushes.push({ path, headers, bodyBytes, ...signed(headers.authorization ?? '') })
    // The response names a redirect target, which a push relay must never follow.
    response
      .writeHead(service.status, { location: `${service.origin}/elsewhere` })
      .end('x'.repeat(99))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  service.origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return service
}

/**
 * Verifies a VAPID header (RFC 8292), whose token must be signed by the key beside it.
 * @throws Error If the header is invalid.
 */
function signed(authorization: string): Pick<Push, 'signer' | 'claims'> {
  const [, header = '', claims = '', signature = '', signer = ''] =
    /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), ?k=([\w-]+)$/.exec(authorization) ?? []
  const point = Buffer.from(signer, 'base64url')
  const coordinate = (from: number) => point.subarray(from, from + 32).toString('base64url')
  const jwk = { kty: 'EC', crv: 'P-256', x: coordinate(1), y: coordinate(33) }
  const key = createPublicKey({ key: jwk, format: 'jwk' })
  const options = { key, dsaEncoding: 'ieee-p1363' } as const
  const isRight = verify(
    'sha256',
    Buffer.from(`${header}.${claims}`),
    options,
    Buffer.from(signature, 'base64url'),
  )
  if (!isRight) throw new Error('The token is not signed by its key.')
  return { signer, claims: JSON.parse(Buffer.from(claims, 'base64url').toString()) }
}
