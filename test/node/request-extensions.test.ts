/** Tests the extension list of requests and responses, and the reasons of refusals. */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { encode } from '../../proto/codec.js'
import { addVersionByte } from '../../proto/requests/framing.js'
import { decodeResponse } from '../../proto/requests/requests.js'
import * as wire from '../../proto/wire.js'
import { startHomeNodeOfAda } from './support/ada.js'
import { Caller, expectKind, refusal } from './support/node.js'

t.test('a node sends extensions only to a client that knows them', async (t) => {
  const { node } = await startHomeNodeOfAda(t)
  const caller = new Caller(node, Date.now)
  const typesFor = async (version: number) =>
    expectKind(await caller.ask({ kind: 'hello', versions: [version] }), 'hello').extensionTypes
  t.strictSame([await typesFor(12), await typesFor(13)], [undefined, [1, 3, 5, 8]])
  const refusedWith = async (...types: number[]) => {
    const readCommit = { recipient: 'nobody', order: { group: randomBytes(32) } }
    const request = { id: randomBytes(16), readCommit, extensions: types.map((type) => ({ type })) }
    const answer = await node.handle(addVersionByte(encode(wire.Request, request)), caller.tag)
    const { code, reason } = refusal(decodeResponse(answer ?? new Uint8Array()).body)
    return reason ?? code
  }
  t.equal(await refusedWith(), 'unknown-name')
  t.equal(await refusedWith(99), 'unknown-name')
  t.strictSame(await refusedWith(1, 99), { code: 'name-not-registered', name: 'nobody' })
  t.equal(await refusedWith(1, 2), 'malformed')
  t.equal(await refusedWith(3, 1), 'malformed')
})

t.test('a client ignores an unknown reason, and refuses a malformed one', async (t) => {
  const decoded = (code: string, ...parameters: string[]) => {
    const extensions = [{ type: 1, value: encode(wire.RefusalReason, { code, parameters }) }]
    const bytes = encode(wire.Response, { refusal: { code: 1, sentence: 'No.' }, extensions })
    return refusal(decodeResponse(addVersionByte(bytes)).body).reason
  }
  t.strictSame(decoded('too-many-devices', '8', 'ada'), {
    code: 'too-many-devices',
    limit: '8',
    name: 'ada',
  })
  for (const code of ['of-a-later-version', 'constructor']) t.equal(decoded(code, 'x'), undefined)
  t.throws(() => decoded('name-not-registered'), { code: 'malformed' })
  t.throws(() => decoded('name-not-registered', '\u001b[2J'), { code: 'malformed' })
})
