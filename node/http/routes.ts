/** The routes of the HTTP API. */
import type { FastifyInstance, FastifyReply } from 'fastify'
import type { Static, TSchema } from 'typebox'
import { parseTypedName } from '../../proto/names/names.js'
import { memoiseWithTtl } from './cached-for.js'
import type { HttpConfig } from './config.js'
import type { FiguresRecorder } from './figures.js'
import { listedContestsMax, routeCacheMs, watcherBufferedBytesMax, watchersMax } from './limits.js'
import { createPrometheusExporter } from './metrics.js'
import { createMixNodesHandler } from './mix-nodes.js'
import * as answers from './responses.js'
import type { NamedSchema, ResponseOf } from './schemas.js'
import * as schemas from './schemas.js'

export interface RoutesDeps {
  readonly facts: answers.HttpDataSource
  readonly figures: FiguresRecorder
  readonly choice: Pick<HttpConfig, 'lookups' | 'countersUrl'>
}

export function addRoutes(app: FastifyInstance, { facts, figures, choice }: RoutesDeps): void {
  const cachedSnapshot = memoiseWithTtl(routeCacheMs, () => {
    return { status: facts.status(), health: facts.health(), manifest: facts.manifest() }
  })

  /**
   * Adds a GET route with its response schema.
   * @param answer Returns the body. It receives the reply so that it can set the status code.
   */
  function addGetRoute<Schema extends TSchema & NamedSchema>(
    path: string,
    schema: Schema,
    answer: (reply: FastifyReply) => ResponseOf<Schema> | Promise<ResponseOf<Schema>>,
    codes: readonly number[] = [200],
  ): void {
    const { $id, description } = schema
    const response = Object.fromEntries(codes.map((code) => [code, reference(schema)]))
    const routeSchema = {
      summary: description,
      operationId: $id,
      response: { ...response, ...errorResponses },
    }
    app.get(path, { schema: routeSchema }, async (_, reply) => answer(reply))
  }

  addGetRoute(
    '/health',
    schemas.Health,
    (reply) => {
      const health = facts.health()
      reply.code(health.healthy ? 200 : 503)
      return health
    },
    [200, 503],
  )
  addGetRoute(
    '/ready',
    schemas.Readiness,
    (reply) => {
      const { state } = cachedSnapshot().status
      reply.code(state === 'serving' ? 200 : 503)
      return { ready: state === 'serving', state }
    },
    [200, 503],
  )
  addGetRoute('/api/status', schemas.Status, () => answers.statusResponse(cachedSnapshot()))
  addGetRoute('/api/mixnet', schemas.MixnetWay, () =>
    answers.mixnetConnectionResponse(cachedSnapshot()),
  )
  addGetRoute('/api/presence', schemas.Presence, () => answers.presenceResponse(cachedSnapshot()))
  addGetRoute('/api/keys', schemas.Keys, () => answers.publicKeysResponse(cachedSnapshot()))
  addGetRoute('/api/counts', schemas.Counts, () => answers.countsResponse(cachedSnapshot()))
  addGetRoute('/api/sync', schemas.Sync, () => answers.syncResponse(cachedSnapshot()))
  addGetRoute('/api/evidence', schemas.EvidenceReport, () =>
    answers.evidenceResponse(cachedSnapshot()),
  )
  addGetRoute('/api/mailboxes', schemas.Mailboxes, () =>
    answers.mailboxesResponse(cachedSnapshot()),
  )
  addGetRoute('/api/outbox', schemas.Outbox, () => answers.outboxResponse(cachedSnapshot()))
  addGetRoute('/api/quality', schemas.Quality, () => answers.pathQualityResponse(facts.ways()))
  addGetRoute(
    '/api/mix-nodes',
    schemas.MixNodes,
    createMixNodesHandler(facts.ownMixnet, choice.countersUrl),
  )
  addGetRoute('/api/contests', schemas.Contests, () => ({
    contests: facts.contests(listedContestsMax),
  }))
  addGetRoute('/api/proposals', schemas.Proposals, () => ({ proposals: facts.proposals() }))
  addGetRoute('/api/suspensions', schemas.Suspensions, () => ({ suspensions: facts.suspensions() }))
  addGetRoute('/api/history', schemas.History, figures.history)
  addMetricsRoute(app, facts)
  addLiveFigures(app, figures)
  if (choice.lookups) addNameLookupRoute(app, facts)
  const schema = { hide: true }
  app.get('/api/openapi.json', { schema }, async () => app.swagger())
  app.get('/api/', { schema }, (_, reply) => reply.sendFile('api.html'))
  app.get('/api', { schema }, (_, reply) => reply.redirect('/api/'))
}

const reference = ({ $id }: NamedSchema) => ({ $ref: `${$id}#` })
const errorResponses = { '4xx': reference(schemas.Refusal) }

function addNameLookupRoute(app: FastifyInstance, facts: answers.HttpDataSource): void {
  const { $id, description } = schemas.Name
  const response = { 200: reference(schemas.Name), ...errorResponses }
  const schema = { summary: description, operationId: $id, params: schemas.NameParams, response }
  app.get<{ Params: Static<typeof schemas.NameParams> }>(
    '/api/names/:name',
    // Ignore the schema's validation error, because parsing the name below gives a better message.
    { schema, attachValidation: true },
    async (request) => {
      const name = parseTypedName(request.params.name)
      return answers.nameLookupResponse(name, facts.look(name))
    },
  )
}

function addMetricsRoute(app: FastifyInstance, facts: answers.HttpDataSource): void {
  const metrics = createPrometheusExporter(facts)
  const response = {
    200: { description: 'Metrics', content: { 'text/plain': { schema: { type: 'string' } } } },
    ...errorResponses,
  }
  const schema = { summary: 'Metrics for Prometheus', operationId: 'Metrics', response }
  app.get('/metrics', { schema }, async (_, reply) => {
    reply.type(metrics.contentType)
    return metrics.text()
  })
}

function addLiveFigures(app: FastifyInstance, figures: FiguresRecorder): void {
  let watchers = 0
  app.get('/api/live', { websocket: true, schema: { hide: true } }, (socket) => {
    if (watchers === watchersMax) {
      socket.close(1013, 'Too many requests.')
      return
    }
    watchers += 1
    const unsubscribe = figures.watch((now) => {
      if (socket.bufferedAmount < watcherBufferedBytesMax) socket.send(JSON.stringify(now))
    })
    socket.once('close', () => {
      watchers -= 1
      unsubscribe()
    })
  })
}
