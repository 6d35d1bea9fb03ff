/** The routes of the HTTP API. */
import type { FastifyInstance, FastifyReply } from 'fastify'
import type { Static, TSchema } from 'typebox'
import { typedName } from '../../proto/names/names.js'
import * as answers from './answers.js'
import type { HttpChoice } from './choice.js'
import type { FiguresRecorder } from './figures.js'
import { createMetrics } from './metrics.js'
import { createMixNodes } from './mix-nodes.js'
import { remembered } from './remembered.js'
import type { Answer, Named } from './schemas.js'
import * as schemas from './schemas.js'

export interface RoutesParts {
  readonly facts: answers.HttpFacts
  readonly figures: FiguresRecorder
  readonly choice: Pick<HttpChoice, 'lookups' | 'countersUrl'>
}

/** How long the node's status is cached, so that many viewers cause no more work than one. */
const freshMs = 1_000
/** The send buffer limit of a live websocket. A viewer that reads too slowly misses samples. */
const bufferedBytesMax = 65_536
const watchersMax = 64
const contestsMax = 50

export function addRoutes(app: FastifyInstance, { facts, figures, choice }: RoutesParts): void {
  const look = remembered(freshMs, () => {
    return { status: facts.status(), health: facts.health(), manifest: facts.manifest() }
  })

  /**
   * Adds a GET route with its response schema.
   * @param answer Returns the body. It receives the reply so that it can set the status code.
   */
  function get<Schema extends TSchema & Named>(
    path: string,
    schema: Schema,
    answer: (reply: FastifyReply) => Answer<Schema> | Promise<Answer<Schema>>,
    codes: readonly number[] = [200],
  ): void {
    const { $id, description } = schema
    const response = Object.fromEntries(codes.map((code) => [code, reference(schema)]))
    const told = { summary: description, operationId: $id, response: { ...response, ...refused } }
    app.get(path, { schema: told }, async (_, reply) => answer(reply))
  }

  get(
    '/health',
    schemas.Health,
    (reply) => {
      const health = facts.health()
      reply.code(health.healthy ? 200 : 503)
      return health
    },
    [200, 503],
  )
  get(
    '/ready',
    schemas.Readiness,
    (reply) => {
      const { state } = look().status
      reply.code(state === 'serving' ? 200 : 503)
      return { ready: state === 'serving', state }
    },
    [200, 503],
  )
  get('/api/status', schemas.Status, () => answers.statusAnswer(look()))
  get('/api/mixnet', schemas.MixnetWay, () => answers.mixnetAnswer(look()))
  get('/api/presence', schemas.Presence, () => answers.presenceAnswer(look()))
  get('/api/keys', schemas.Keys, () => answers.keysAnswer(look()))
  get('/api/counts', schemas.Counts, () => answers.countsAnswer(look()))
  get('/api/sync', schemas.Sync, () => answers.syncAnswer(look()))
  get('/api/evidence', schemas.EvidenceReport, () => answers.evidenceAnswer(look()))
  get('/api/mailboxes', schemas.Mailboxes, () => answers.mailboxesAnswer(look()))
  get('/api/outbox', schemas.Outbox, () => answers.outboxAnswer(look()))
  get('/api/quality', schemas.Quality, () => answers.qualityAnswer(facts.ways()))
  get('/api/mix-nodes', schemas.MixNodes, createMixNodes(facts.ownMixnet, choice.countersUrl))
  get('/api/contests', schemas.Contests, () => ({ contests: facts.contests(contestsMax) }))
  get('/api/history', schemas.History, figures.history)
  addMetrics(app, facts)
  addLive(app, figures)
  if (choice.lookups) addLookup(app, facts)
  const schema = { hide: true }
  app.get('/api/openapi.json', { schema }, async () => app.swagger())
  app.get('/api/', { schema }, (_, reply) => reply.sendFile('api.html'))
  app.get('/api', { schema }, (_, reply) => reply.redirect('/api/'))
}

const reference = ({ $id }: Named) => ({ $ref: `${$id}#` })
const refused = { '4xx': reference(schemas.Refusal) }

function addLookup(app: FastifyInstance, facts: answers.HttpFacts): void {
  const { $id, description } = schemas.Name
  const response = { 200: reference(schemas.Name), ...refused }
  const schema = { summary: description, operationId: $id, params: schemas.NameAsked, response }
  app.get<{ Params: Static<typeof schemas.NameAsked> }>(
    '/api/names/:name',
    // Ignore the schema's validation error, because parsing the name below gives a better message.
    { schema, attachValidation: true },
    async (request) => {
      const name = typedName(request.params.name)
      return answers.nameAnswer(name, facts.look(name))
    },
  )
}

function addMetrics(app: FastifyInstance, facts: answers.HttpFacts): void {
  const metrics = createMetrics(facts)
  const response = {
    200: { description: 'Metrics', content: { 'text/plain': { schema: { type: 'string' } } } },
    ...refused,
  }
  const schema = { summary: 'Metrics for Prometheus', operationId: 'Metrics', response }
  app.get('/metrics', { schema }, async (_, reply) => {
    reply.type(metrics.contentType)
    return metrics.text()
  })
}

function addLive(app: FastifyInstance, figures: FiguresRecorder): void {
  let watchers = 0
  app.get('/api/live', { websocket: true, schema: { hide: true } }, (socket) => {
    if (watchers === watchersMax) {
      socket.close(1013, 'Too many requests.')
      return
    }
    watchers += 1
    const leave = figures.watch((now) => {
      if (socket.bufferedAmount < bufferedBytesMax) socket.send(JSON.stringify(now))
    })
    socket.once('close', () => {
      watchers -= 1
      leave()
    })
  })
}
