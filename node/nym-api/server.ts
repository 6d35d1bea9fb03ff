/**
 * Serves nym-api over HTTP. It is open to everyone and to any origin, because all clients of a mixnet need the same
 * data.
 */
import type { AddressInfo } from 'node:net'
import fastify from 'fastify'
import { type ListenAddress, localServerUrl } from '../../client/platform/files/listen-address.js'
import {
  crossOriginHeaders,
  type NetworkView,
  type NymApiDocument,
  nymApiDocuments,
  parsePageNumber,
} from '../../proto/nym-api/documents.js'
import { memoiseWithTtl } from '../http/cached-for.js'
import { toHttpPortError } from '../http/port-error.js'

export interface NymApiServer {
  /** The base URL to give to clients. */
  readonly url: string
  close(): Promise<void>
}

/** How long a topology is cached, so that many simultaneous requests cause no more work than one. */
const cacheMs = 500

/**
 * Starts the nym-api server.
 * @param address The host and port to listen on. Port 0 picks a free port.
 * @throws HttpPortError
 */
export async function serveNymApi(
  address: ListenAddress,
  getTopology: () => NetworkView,
): Promise<NymApiServer> {
  const app = fastify({
    logger: false,
    bodyLimit: 65_536,
    requestTimeout: 30_000,
    forceCloseConnections: true,
    // Nym's programs send a double slash if the base URL ends with a slash.
    routerOptions: { ignoreDuplicateSlashes: true },
  })
  const view = memoiseWithTtl(cacheMs, getTopology)
  /** Caches the serialised documents of each topology, since most clients ask for the same ones. */
  const texts = new WeakMap<NetworkView, Map<string, string>>()
  function cachedDocumentJson({ path, answer }: NymApiDocument, page: number): string {
    const now = view()
    const known = texts.get(now) ?? new Map<string, string>()
    texts.set(now, known)
    const text = page === 0 ? known.get(path) : undefined
    const answered = text ?? JSON.stringify(answer(now, { page }))
    // Cache only the first page. Later pages are empty.
    if (page === 0) known.set(path, answered)
    return answered
  }
  app.addHook('onRequest', async (_, reply) => {
    reply.headers({ ...crossOriginHeaders, 'cache-control': 'no-store' })
  })
  // Nym's programs declare a JSON body even when they send none.
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'string' }, (_, body, done) =>
    done(null, tryParseJson(`${body}`)),
  )
  for (const document of nymApiDocuments) {
    const { method, path, answer } = document
    app.route<{ Querystring: { readonly page?: string } }>({
      method,
      url: `/api/${path}`,
      handler: async ({ query, body }, reply) => {
        const page = parsePageNumber(query.page)
        // Serialise here, because Fastify would not send a `null` body.
        const text =
          method === 'GET'
            ? cachedDocumentJson(document, page)
            : JSON.stringify(answer(view(), { page, body }))
        return reply.type('application/json').send(text)
      },
    })
  }
  app.options('/*', (_, reply) => reply.code(204).send())
  app.setNotFoundHandler((_, reply) => {
    const message = 'This is the nym-api of a mixnet, and has no such document.'
    reply.code(404).send({ message })
  })
  try {
    await app.listen({ host: address.host, port: address.port })
  } catch (cause) {
    throw toHttpPortError(cause, '--serve-nym-api', address)
  }
  const { port } = app.server.address() as AddressInfo
  return { url: `${localServerUrl({ host: address.host, port })}api`, close: () => app.close() }
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
