/** Tests the page on a network that accepts requests and answers them late or never. */

import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import t, { type Test } from 'tap'
import {
  ConnectionMonitor,
  type ConnectionStatus,
} from '../../client/web/page/account/connection-status.js'
import { fetchOrCached, fetchWithTimeout } from '../../client/web/page/fetch-with-timeout.js'
import { mockAsyncTime } from '../mixnet/mock-time.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'

/** Starts a server that leaves all requests open until the test answers them. */
async function silentServer(t: Test) {
  const waiting: ServerResponse[] = []
  const server = createServer((_, response) => waiting.push(response))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  const { port } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}/configuration.json`, waiting }
}

t.test('a cached page opens without its server', async (t) => {
  const { url, waiting } = await silentServer(t)
  let kept: Response | undefined = new Response('kept')
  let onPut = () => {}
  const isPut = new Promise<void>((resolve) => {
    onPut = resolve
  })
  const cache = {
    match: async () => kept?.clone(),
    async put(_: unknown, response: Response) {
      kept = response
      onPut()
    },
  }
  const answer = await fetchOrCached(new Request(url), cache, 3_600_000)
  t.equal(await answer.text(), 'kept', 'without waiting for ever')
  waiting[0]?.end('new')
  await isPut
  t.equal(await kept.text(), 'new', 'for the next visit')
  kept = undefined
  await t.rejects(fetchOrCached(new Request(url), cache, 20), { name: 'TimeoutError' })
})

t.test('a cached page opens while a proxy answers for its stopped server', async (t) => {
  const { url, waiting } = await silentServer(t)
  const cache = { match: async () => new Response('kept'), put: async () => {} }
  const answer = fetchOrCached(new Request(url), cache, 3_600_000)
  await until(() => waiting.length > 0)
  waiting[0]?.writeHead(503).end('not ready')
  t.equal(await (await answer).text(), 'kept')
})

t.test('only the start of a response has a timeout', async (t) => {
  const { url: silent } = await silentServer(t)
  await t.rejects(fetchWithTimeout(silent, 20), {
    name: 'TimeoutError',
    message: /does not answer/,
  })
  const fetches = t.capture(globalThis, 'fetch', async () => new Response(new ReadableStream()))
  await fetchWithTimeout(silent, 20)
  // Timers of one length fire in the order of their creation.
  await new Promise((resolve) => setTimeout(resolve, 20))
  t.equal(fetches()[0]?.args[1]?.signal?.aborted, false, 'the body may arrive after the timeout')
})

t.test('reports being online when nodes answer', async (t) => {
  let isDeviceOffline = false
  let pinged = () => {}
  const watch = new ConnectionMonitor({
    isDeviceOffline: () => isDeviceOffline,
    ping: () =>
      new Promise<void>((resolve) => {
        pinged = resolve
      }),
  })
  const is = (reach: ConnectionStatus, when: string) => matches(t, watch.reach.value, reach, when)
  watch.recordAttemptStarted()
  watch.handleTransportState('connected', undefined)
  is({ state: 'connecting' }, 'a gateway is not enough')
  watch.recordConnectionFailed('No node answers.')
  is(
    { state: 'offline', reason: 'No node answers.', isPausing: true },
    'nobody answered, and one can have it try at once',
  )
  watch.recordAttemptStarted()
  watch.recordConnectionOpened()
  is({ state: 'online' }, 'a node has answered')
  watch.handleHomeStates([{ state: 'connecting', reason: undefined }])
  is({ state: 'connecting' }, 'the home nodes have not yet')
  const [live, silent] = [
    { state: 'live', reason: undefined },
    { state: 'unreachable', reason: 'It does not answer.' },
  ] as const
  watch.handleHomeStates([silent, live])
  is({ state: 'online' }, 'one home node is enough')
  watch.handleHomeStates([silent, silent])
  is({ state: 'offline', reason: 'It does not answer.' }, 'none is left')
  watch.handleHomeStates([live])
  watch.handleTransportState('reconnecting', 'the gateway cannot be reached')
  is({ state: 'offline', reason: 'the gateway cannot be reached' }, 'the gateway is gone')
  t.notOk(watch.reach.value.isPausing, 'it tries already')
  watch.handleTransportState('connected', undefined)
  is({ state: 'online' }, 'it is back')

  isDeviceOffline = true
  void watch.handleNetworkChange()
  is({ state: 'offline' }, 'in a tunnel')
  isDeviceOffline = false
  const heeded = watch.handleNetworkChange()
  is({ state: 'connecting' }, 'what was connected may be dead')
  pinged()
  await heeded
  is({ state: 'online' }, 'a node answers again')
  watch.close()
})

t.test('the pings after a change of network back off until there is news', async (t) => {
  const pass = mockAsyncTime(t, 5_000)
  let pings = 0
  const ping = () => Promise.reject(new Error(`Ping ${++pings} has no answer.`))
  const watch = new ConnectionMonitor({ isDeviceOffline: () => false, ping })
  watch.recordConnectionOpened()
  void watch.handleNetworkChange()
  await pass(600_000)
  t.equal(pings, 9)
  watch.handleTransportState('connected', undefined)
  t.strictSame([pings, watch.reach.value.state], [10, 'connecting'])
  watch.handleHomeStates([{ state: 'live' }])
  t.equal(watch.reach.value.state, 'online')
  watch.close()
})
