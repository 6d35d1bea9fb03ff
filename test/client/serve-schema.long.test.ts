/**
 * Tests that the output of `rookery serve --schema` matches the parameters that are accepted and the results that are
 * returned.
 */
import { readFileSync } from 'node:fs'
import * as openRpc from '@open-rpc/meta-schema'
import * as fc from 'fast-check'
import t from 'tap'
import Schema from 'typebox/schema'
import { nymchatRequests } from '../../client/rpc/nymchat/requests.js'
import { requests } from '../../client/rpc/server/methods.js'
import type { ParameterType } from '../../client/rpc/server/parameters.js'
import { buildOpenRpcDocument } from '../../client/rpc/server/schema.js'
import { makeAnswerSchemas, schemasFile } from '../support/answer-schemas.js'
import { rookeryInProcess } from './rookery-in-process.js'
import { expectAnswer } from './serve-schema.js'

t.test('the schema is an OpenRPC document with all methods', async (t) => {
  const shown = (await rookeryInProcess(['serve', '--schema', '--json'], {})).json()
  t.strictSame(shown, JSON.parse(JSON.stringify(buildOpenRpcDocument())))
  // The package's types omit this export.
  const { openrpcDocument } = openRpc as unknown as { openrpcDocument: { definitions: object } }
  // The definition of a JSON Schema is a separate document on the web, so it is replaced with a stub.
  const definitions = { ...openrpcDocument.definitions, JSONSchema: { type: 'object' } }
  t.strictSame(Schema.Compile({ ...openrpcDocument, definitions }).Errors(shown), [true, []])
  const names = buildOpenRpcDocument().methods.map(({ name }) => name)
  for (const name of Object.keys({ ...requests, ...nymchatRequests })) t.ok(names.includes(name))
  t.equal(new Set(names).size, names.length)
  for (const { name, result } of buildOpenRpcDocument().methods)
    t.not(result.schema, undefined, name)
})

t.test('the result schemas match the result types', async (t) => {
  const advice = 'run: node dist/test/support/make-answer-schemas.js'
  t.equal(readFileSync(schemasFile, 'utf8'), makeAnswerSchemas(), advice)
})

t.test('exactly the parameters that the schema allows are accepted', async (t) => {
  const kinds = new Map<string, ParameterType<unknown>>()
  for (const request of Object.values(requests)) {
    for (const kind of Object.values<ParameterType<unknown>>(request.kinds))
      kinds.set(kind.what, kind)
  }
  t.ok(kinds.size > 10, `${kinds.size} kinds`)
  const near = ['', 'QQ==', 'QUI=', 'QUJD', 'QR==', 'one', 'quorum', 'stored', '2027-01-31']
  const value = fc.oneof(
    fc.constantFrom<unknown>(...near, '2027-02-30', 0, 1, 1.5, -1, 200, 201, 2 ** 53, true, null),
    fc.jsonValue(),
    fc.array(fc.oneof(fc.string(), fc.integer())),
    fc.integer(),
  )
  for (const [what, { schema, take }] of kinds) {
    const check = Schema.Compile(schema)
    const isSame = (one: unknown) => (take(one) !== undefined) === check.Check(one)
    await fc.assert(fc.property(value, isSame), { seed: 1, numRuns: 500 })
    t.ok(true, what)
  }
})

t.test('a result that violates its schema is detected', async (t) => {
  expectAnswer('unsent', { unsent: 3, later: 'versions may add fields' })
  t.throws(() => expectAnswer('unsent', { unsent: '3' }), /The answer of unsent does not fit/)
  t.throws(() => expectAnswer('homeNodes.add', { name: 'alice' }), /homeNodes/)
})
