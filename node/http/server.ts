/**
 * The HTTP server for the node's operator. It serves the dashboard, the API with its OpenAPI document, metrics, and
 * health checks.
 */
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import files from '@fastify/static'
import swagger from '@fastify/swagger'
import websocket from '@fastify/websocket'
import fastify, { type FastifyInstance } from 'fastify'
import { localServerUrl } from '../../client/platform/files/listen-address.js'
import { RefusedError } from '../../proto/errors.js'
import type { Logger } from '../loggers.js'
import { programVersion } from '../version.js'
import { createAccessGuard } from './access-guard.js'
import { withCoarseStats } from './coarse-stats.js'
import type { HttpConfig } from './config.js'
import { startSamplingFigures } from './figures.js'
import { toHttpPortError } from './port-error.js'
import type { HttpDataSource } from './responses.js'
import { addRoutes } from './routes.js'
import { sharedSchemas } from './schemas.js'

export interface HttpServer {
  /** The URL of the dashboard. */
  readonly url: string
  close(): Promise<void>
}

export interface HttpServerDeps {
  readonly choice: HttpConfig
  readonly facts: HttpDataSource
  readonly clock: () => number
  readonly log: Logger
}

const securityHeaders = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'cache-control': 'no-cache',
}

/**
 * Starts the HTTP server.
 * @throws HttpPortError
 */
export async function serveHttp(deps: HttpServerDeps): Promise<HttpServer> {
  const { choice, clock, log } = deps
  const facts = withCoarseStats(deps.facts)
  const { host, port, tls } = choice
  const app = fastify({
    // Requests are not logged: who asks for what is private.
    logger: false,
    bodyLimit: 1_024,
    requestTimeout: 30_000,
    forceCloseConnections: true,
    ajv: { customOptions: { removeAdditional: false, coerceTypes: false } },
    ...(tls && { https: httpsServerOptionsOf(tls) }),
  }) as FastifyInstance
  // Register this plugin first, so that it also closes websocket connections that the access guard rejects.
  await app.register(websocket, { options: { maxPayload: 1_024 } })
  addAccessGuard(app, choice)
  addErrorHandlers(app, log)
  await app.register(swagger, swaggerOptions)
  for (const schema of sharedSchemas) app.addSchema(schema)
  await app.register(files, {
    root: fileURLToPath(new URL('site/', import.meta.url)),
    cacheControl: false,
  })
  const figures = startSamplingFigures(facts, clock)
  await app.register(async (inner) => addRoutes(inner, { facts, choice, figures }))
  try {
    await app.listen({ host, port })
  } catch (cause) {
    figures.stop()
    throw toHttpPortError(cause, '--http', choice)
  }
  const { port: boundPort } = app.server.address() as AddressInfo
  const url = localServerUrl({ host, port: boundPort }, tls ? 'https' : 'http')
  log.info({ url }, 'the dashboard')
  return {
    url,
    async close() {
      figures.stop()
      // Terminate rather than close: a sleeping computer would never answer the close frame, and the node could not
      // stop.
      for (const watcher of app.websocketServer.clients) watcher.terminate()
      await app.close()
    },
  }
}

const swaggerOptions = {
  openapi: {
    openapi: '3.1.0',
    info: {
      title: 'A Rookery node',
      version: programVersion,
      description: 'Status of this node and of the others that it knows. Read-only.',
    },
  },
  refResolver: {
    buildLocalReference: (
      schema: { readonly $id?: unknown },
      _: unknown,
      __: unknown,
      i: number,
    ) => (typeof schema.$id === 'string' ? schema.$id : `schema-${i}`),
  },
}

function httpsServerOptionsOf({ cert, key, clientCa }: NonNullable<HttpConfig['tls']>) {
  const clients = { ca: clientCa, requestCert: true, rejectUnauthorized: true }
  return { cert, key, ...(clientCa !== undefined && clients) }
}

function addAccessGuard(app: FastifyInstance, choice: HttpConfig): void {
  const guard = createAccessGuard(choice)
  app.addHook('onRequest', async (request, reply) => {
    reply.headers(securityHeaders)
    const rejection = guard(request)
    if (rejection === undefined) return
    const { status, sentence } = rejection
    return reply
      .code(status)
      .headers(rejection.headers ?? {})
      .send({ error: sentence })
  })
}

function addErrorHandlers(app: FastifyInstance, log: Logger): void {
  app.setNotFoundHandler((_, reply) => {
    reply.code(404).send({ error: 'Not found. See /api/ for all paths.' })
  })
  app.setErrorHandler((error, _, reply) => {
    const { message, ...more } = error as Error & { readonly statusCode?: number }
    const statusCode = error instanceof RefusedError ? 400 : (more.statusCode ?? 500)
    if (statusCode < 500) {
      reply.code(statusCode).send({ error: message })
      return
    }
    // The message goes only to the log, because it may quote data that did not fit the response schema.
    log.error({ reason: message }, 'an answer over HTTP failed')
    reply.code(500).send({ error: 'Internal error. See the log of the node.' })
  })
}
