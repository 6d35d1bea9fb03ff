/** Counts the requests that registering a name takes, since each costs a round trip through the mixnet. */
import t from 'tap'
import { decodeRequest, encodeRequest, type Request } from '../../proto/requests/requests.js'
import { startMemoryFederation } from '../support/memory-federation.js'

/** Registers a name, and returns the kinds of its requests. `encode` may alter each request on its way. */
async function requestsToRegister(
  test: { teardown(run: () => unknown): void },
  encode: (request: Request) => Uint8Array = encodeRequest,
) {
  const federation = await startMemoryFederation(test)
  const { openCarrier } = federation.ways
  const kinds: string[] = []
  Object.assign(federation.ways, {
    async openCarrier(...options: Parameters<typeof openCarrier>) {
      const transport = await openCarrier(...options)
      const send = transport.send.bind(transport)
      transport.send = (address, bytes, ...rest) => {
        const request = decodeRequest(bytes)
        kinds.push(request.body.kind)
        return send(address, encode(request), ...rest)
      }
      return transport
    },
  })
  await federation.register('ann')
  return kinds
}

t.test('registering asks for no challenge, and sends contact tokens with the login', async (t) => {
  t.strictSame(await requestsToRegister(t), [
    'hello',
    'lookup',
    'register',
    'login',
    'publish-key-packages',
  ])
})

t.test('a node of version 6 gets separate requests for both', async (t) => {
  const kinds = await requestsToRegister(t, ({ id, body }) => {
    if (body.kind === 'login') t.equal(body.contactTokens, undefined)
    return encodeRequest({ id, body: body.kind === 'hello' ? { ...body, versions: [6] } : body })
  })
  t.strictSame(kinds.slice(2), [
    'challenge',
    'register',
    'challenge',
    'login',
    'publish-key-packages',
    'contact-words',
  ])
})

t.test('the login is repeated without tokens if the node no longer knows the field', async (t) => {
  const unknownField = [0xf8, 0x7f, 1]
  const kinds = await requestsToRegister(t, (request) => {
    const hasTokens = request.body.kind === 'login' && request.body.contactTokens !== undefined
    return Uint8Array.of(...encodeRequest(request), ...(hasTokens ? unknownField : []))
  })
  t.strictSame(kinds.slice(3), [
    'login',
    // The unknown field could be the extension list, so the request is first repeated without that.
    'login',
    'challenge',
    'login',
    'publish-key-packages',
    'contact-words',
  ])
})

t.test('the first login is repeated while the home node does not know the new name', async (t) => {
  let refusals = 2
  const kinds = await requestsToRegister(t, ({ id, body }) => {
    const isRefused = body.kind === 'login' && refusals-- > 0
    return encodeRequest({ id, body: isRefused ? { ...body, name: 'unknown' } : body })
  })
  t.strictSame(kinds.filter((kind) => kind !== 'challenge').slice(3), [
    'login',
    'login',
    'login',
    'publish-key-packages',
  ])
})
