import type { IncomingMessage, ServerResponse } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  crossOriginHeaders,
  type NetworkView,
  nymApiDocuments,
  parsePageNumber,
} from '../../../proto/nym-api/documents.js'
import type { GuardLimits } from '../network/connection-guard.js'
import { type AdvertisedAddress, resolveAdvertisedAddress } from './advertised-address.js'
import {
  createDocumentServer,
  type DocumentServer,
  readJsonBody,
  sendJson,
} from './document-server.js'
import { fetchFromNymApi } from './fetch-nym-api.js'

export interface ApiDeps {
  view(reached: AdvertisedAddress): NetworkView
  /**
   * Base URLs of this network's nym-api, if another program provides it. Requests for its documents are then proxied
   * there.
   */
  readonly elsewhere: readonly string[] | undefined
  /**
   * The IP address that the nodes announce to that external nym-api, if they listen on all interfaces. In proxied
   * responses it is replaced by the address at which the caller reached this server.
   */
  readonly announced: string | undefined
  /** The simulated latency of each request for a nym-api document. */
  readonly delayMs: number
  /** Returns the document that is served at /counters. */
  counters(): unknown
  /**
   * Whether nym-api is simulated as down, in which case requests for it have their connection closed. The port stays
   * open, so that the request to restart nym-api can arrive and it comes back at the same port.
   */
  isAway(): boolean
  /** Whether requests for nym-api stay open without a response. */
  isSilent(): boolean
  /** Handles a request to /faults: injects the fault and sends the response. */
  handleFaultRequest(request: IncomingMessage, response: ServerResponse): void
  readonly limits: GuardLimits
}

/**
 * Creates the HTTP server that serves the nym-api documents under /api, the nodes' counters at /counters, and fault
 * injection at /faults.
 */
export function createNymApiServer(deps: ApiDeps): DocumentServer {
  return createDocumentServer({
    limits: deps.limits,
    isAway: (path) => deps.isAway() && path.startsWith('/api'),
    answer(request, response, path) {
      if (path === '/faults') deps.handleFaultRequest(request, response)
      else if (deps.isSilent() && path.startsWith('/api')) request.resume()
      else
        answerDocumentRequest(request, response, path, deps).catch(() => request.socket.destroy())
    },
  })
}

const documents = new Map(nymApiDocuments.map((one) => [`/api/${one.path}`, one]))

async function answerDocumentRequest(
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
  { view, elsewhere, announced, delayMs, counters }: ApiDeps,
): Promise<void> {
  const document = documents.get(path)
  const isPost = request.method === 'POST' && document?.method === 'POST'
  // No other request takes a body. If one is sent anyway, it is discarded, within the request's time limit.
  if (!isPost) request.resume()
  if (request.method === 'OPTIONS') {
    response.writeHead(204, crossOriginHeaders).end()
    return
  }
  const reached = resolveAdvertisedAddress(request.headers.host, request.socket.localAddress)
  const [, query = ''] = (request.url ?? '').split('?', 2)
  if (request.method !== (document?.method ?? 'GET')) {
    const message = `Only ${document?.method ?? 'GET'} is answered here.`
    sendJson(response, 405, { message }, crossOriginHeaders)
  } else if (reached === undefined) {
    sendJson(response, 400, { message: 'The Host header is not a host.' }, crossOriginHeaders)
  } else if (path === '/counters') {
    sendJson(response, 200, counters(), crossOriginHeaders)
  } else if (document === undefined) {
    sendJson(response, 404, { message: 'There is no such document.' }, crossOriginHeaders)
  } else {
    const body = isPost ? await readJsonBody(request).catch(() => undefined) : undefined
    if (delayMs > 0) await sleep(delayMs)
    if (elsewhere !== undefined) {
      const upstreamRequest = { path: `${document.path}?${query}`, method: document.method, body }
      const { status, answer } =
        (await fetchFromNymApi(elsewhere, upstreamRequest, readUpstreamResponse)) ??
        badGatewayResponse
      sendJson(
        response,
        status,
        rewriteNodeAddresses(reached, announced, answer),
        crossOriginHeaders,
      )
      return
    }
    const documentRequest = { page: parsePageNumber(new URLSearchParams(query).get('page')), body }
    sendJson(response, 200, document.answer(view(reached), documentRequest), crossOriginHeaders)
  }
}

/**
 * Rewrites a proxied response so that nodes appear at the address by which the caller reached this server. The address
 * that a container announces may be unreachable from outside it. Nodes are identified by port, so any address works.
 */
function rewriteNodeAddresses(
  { ip, hostname }: AdvertisedAddress,
  announced: string | undefined,
  answer: unknown,
): unknown {
  if (announced === undefined) return answer
  return JSON.parse(JSON.stringify(answer), (key, value: unknown) => {
    if (key === 'hostname') return value ?? hostname
    return value === announced ? ip : value
  })
}

/** Reads the upstream response for proxying. Error responses are passed on too. */
const readUpstreamResponse = async (response: Response) => ({
  status: response.status,
  answer: (await response.json()) as unknown,
})
const badGatewayResponse = {
  status: 502,
  answer: { message: 'The nym-api of this mixnet does not answer.' },
}
