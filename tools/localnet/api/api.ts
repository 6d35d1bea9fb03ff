import type { IncomingMessage, ServerResponse } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  crossOriginHeaders,
  type NetworkView,
  nymApiDocuments,
  pageNumber,
} from '../../../proto/nym-api/documents.js'
import type { GuardLimits } from '../network/connection-guard.js'
import { askNymApi } from './ask-nym-api.js'
import {
  createDocumentServer,
  type DocumentServer,
  readFields,
  sendJson,
} from './document-server.js'
import { type ReachedBy, reachedBy } from './reached-by.js'

export interface ApiParts {
  view(reached: ReachedBy): NetworkView
  /** Base URLs of the nym-api of this network, where it is elsewhere: whoever asks here gets its answer. */
  readonly elsewhere: readonly string[] | undefined
  /** The address that nodes tell that nym-api, if they listen on all. Whoever asks here gets the one that he asked at. */
  readonly announced: string | undefined
  /** How long a document of nym-api takes. */
  readonly delayMs: number
  /** The document behind /counters. */
  counters(): unknown
  /**
   * While nym-api is away, whoever asks for it is cut off. The port stays open, so that it can come back there and
   * be told to.
   */
  isAway(): boolean
  /** Does what was posted to /faults, and answers. */
  provoke(request: IncomingMessage, response: ServerResponse): void
  readonly limits: GuardLimits
}

/** The documents of nym-api below /api, the counters of the nodes at /counters, and the way to provoke faults. */
export function createApi(parts: ApiParts): DocumentServer {
  return createDocumentServer({
    limits: parts.limits,
    isAway: (path) => parts.isAway() && path.startsWith('/api'),
    answer(request, response, path) {
      if (path === '/faults') parts.provoke(request, response)
      else serve(request, response, path, parts).catch(() => request.socket.destroy())
    },
  })
}

const documents = new Map(nymApiDocuments.map((one) => [`/api/${one.path}`, one]))

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  path: string,
  { view, elsewhere, announced, delayMs, counters }: ApiParts,
): Promise<void> {
  const document = documents.get(path)
  const isPost = request.method === 'POST' && document?.method === 'POST'
  // Nothing else takes a body; one that comes anyway is thrown away, within the request's time limit.
  if (!isPost) request.resume()
  if (request.method === 'OPTIONS') {
    response.writeHead(204, crossOriginHeaders).end()
    return
  }
  const reached = reachedBy(request.headers.host, request.socket.localAddress)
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
    const body = isPost ? await readFields(request).catch(() => undefined) : undefined
    if (delayMs > 0) await sleep(delayMs)
    if (elsewhere !== undefined) {
      const question = { path: `${document.path}?${query}`, method: document.method, body }
      const { status, answer } = (await askNymApi(elsewhere, question, relayed)) ?? noAnswer
      sendJson(response, status, movedTo(reached, announced, answer), crossOriginHeaders)
      return
    }
    const asked = { page: pageNumber(new URLSearchParams(query).get('page')), body }
    sendJson(response, 200, document.answer(view(reached), asked), crossOriginHeaders)
  }
}

/** Outside of a container, its own address may lead nowhere. Nodes are found by their ports. */
function movedTo(
  { ip, hostname }: ReachedBy,
  announced: string | undefined,
  answer: unknown,
): unknown {
  if (announced === undefined) return answer
  return JSON.parse(JSON.stringify(answer), (key, value: unknown) => {
    if (key === 'hostname') return value ?? hostname
    return value === announced ? ip : value
  })
}

/** Refusals too are the answer. */
const relayed = async (response: Response) => ({
  status: response.status,
  answer: (await response.json()) as unknown,
})
const noAnswer = {
  status: 502,
  answer: { message: 'The nym-api of this mixnet does not answer.' },
}
