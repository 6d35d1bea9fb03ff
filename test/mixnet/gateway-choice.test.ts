/** Tests which gateway a client chooses, depending on the gateways that nym-api lists. */
import { mock } from 'node:test'
import t from 'tap'
import { type GatewayCriteria, pollForSuitableGateway } from '../../client/mixnet/gateway-choice.js'
import { createOutageWatcher } from '../../client/mixnet/gateway-outage.js'
import { createGatewayUrlResolver } from '../../client/mixnet/gateway-url.js'
import { NetworkDirectory } from '../../client/mixnet/network-directory.js'
import { isMissingWssReason } from '../../client/web/page/account/connection-status.js'
import { matches } from '../support/matches.js'
import { mockAsyncTime } from './mock-time.js'
import { type NymApi, startNymApi } from './nym-api.js'

const nobody = () => {}

function directoryOf({ apiUrl }: NymApi): NetworkDirectory {
  return new NetworkDirectory({ apiUrls: [apiUrl], fetch })
}

/** Returns the gateway that a newly started client chooses. */
async function choice(api: NymApi, wish: Partial<GatewayCriteria>, attempt = 0): Promise<string> {
  const wished = { tls: false, ...wish }
  return (await pollForSuitableGateway(directoryOf(api), wished, attempt, nobody)).identity
}

/** Returns the reason that a client reports while it waits for a gateway. */
async function waitsFor(api: NymApi, wish: GatewayCriteria): Promise<string> {
  const ending = new AbortController()
  const reason = await new Promise<string>((resolve) => {
    pollForSuitableGateway(directoryOf(api), wish, 0, resolve, ending.signal).catch(nobody)
  })
  ending.abort()
  return reason
}

t.test('an additional client chooses another gateway when the suggested one fails', async (t) => {
  const api = await startNymApi(t, ['near', 'far'])
  t.equal(await choice(api, { suggested: 'near' }), 'near')
  t.equal(await choice(api, { suggested: 'near', tried: ['near'] }, 1), 'far', 'it refused')
  api.gateways = ['far']
  t.equal(await choice(api, { suggested: 'near' }), 'far', 'it is not in the list')
})

/** Waits for the gateway `own` while nym-api gives these answers in turn, and records the pauses between them. */
async function pollThrough(lists: (string[] | Error)[]) {
  let gateways: { identity: string }[] = []
  const directory = {
    async refresh() {
      const list = lists.shift() ?? []
      if (list instanceof Error) throw list
      gateways = list.map((identity) => ({ identity }))
    },
    gateways: () => gateways,
    lastListingOfGateway: (key: string) => gateways.find(({ identity }) => identity === key),
  } as unknown as NetworkDirectory
  const pausesMs: number[] = []
  const timer = mock.method(globalThis, 'setTimeout', (run: () => void, ms: number) => {
    pausesMs.push(ms)
    queueMicrotask(run)
  })
  const found = await pollForSuitableGateway(
    directory,
    { registered: 'own', tls: false },
    0,
    nobody,
  ).finally(() => timer.mock.restore())
  return { found, pausesMs }
}

t.test('the quick polls of a starting network do not lengthen the pauses after them', async (t) => {
  const lists = [...Array<string[]>(20).fill([]), ['other'], ['other'], ['other', 'own']]
  const { found, pausesMs } = await pollThrough(lists)
  t.equal(found.identity, 'own')
  t.strictSame(pausesMs, [...Array<number>(21).fill(250), 500])
})

t.test(
  'a starting network is polled quickly although nym-api was unreachable before',
  async (t) => {
    const down = new Error('unreachable')
    const { pausesMs } = await pollThrough([down, down, down, [], [], ['own']])
    t.strictSame(pausesMs, [250, 500, 1_000, 250, 250])
  },
)

t.test('a client that needs wss leaves a gateway that no longer offers it', async (t) => {
  const api = await startNymApi(t, ['old', 'new', 'plain'])
  api.withTls = ['old', 'new']
  const wish = { registered: 'old', mayMove: true, tls: true }
  t.equal(await choice(api, wish), 'old')
  api.withTls = ['new']
  t.equal(await choice(api, wish), 'new')
  t.equal(await choice(api, { suggested: 'old', tls: true }), 'new')
  t.equal(await choice(api, { ...wish, tls: false }), 'old', 'others stay')
  t.match(await waitsFor(api, { registered: 'old', tls: true }), /does not offer wss at the moment/)
  api.withTls = []
  t.match(await waitsFor(api, wish), /does not offer wss at the moment/)
})

t.test('the page recognises the reasons that mean that wss is missing', async (t) => {
  const api = await startNymApi(t, ['plain'])
  const wish = { mayMove: true, tls: true }
  t.ok(isMissingWssReason(await choice(api, wish).catch((error: Error) => error.message)))
  t.ok(isMissingWssReason(await waitsFor(api, { ...wish, registered: 'plain' })))
  t.notOk(isMissingWssReason(await waitsFor(api, { registered: 'gone', tls: true })))
})

t.test('an explicitly preferred gateway is used, or else the choice fails', async (t) => {
  const api = await startNymApi(t, ['one', 'two'])
  t.equal(await choice(api, { preferred: 'two', mayMove: true }), 'two')
  await t.rejects(choice(api, { preferred: 'three', mayMove: true }), /no gateway three in this/)
  await t.rejects(choice(api, { preferred: 'two', tls: true }), /two does not offer wss/)
  api.gateways = ['one']
  const registered = { registered: 'two', preferred: 'two', mayMove: true }
  t.equal(await choice(api, registered), 'one', 'one that failed later is left')
  t.equal(await choice(api, { ...registered, preferred: 'three' }), 'one')
  api.gateways = []
  t.match(await waitsFor(api, { preferred: 'two', tls: false }), /lists no gateway/)
})

t.test('a page served over https never connects without wss', async (t) => {
  const api = await startNymApi(t, ['one'])
  api.withTls = ['one']
  const directory = directoryOf(api)
  const gateway = await pollForSuitableGateway(directory, { tls: true }, 0, nobody)
  api.withTls = []
  await directory.refresh()
  const urls = (tls: boolean) => {
    const url = createGatewayUrlResolver(directory, gateway, { wish: { tls }, attempt: 0 })
    return [0, 1, 2].map(url)
  }
  t.strictSame(urls(true), Array(3).fill('wss://one:443/'))
  t.strictSame(urls(false), Array(3).fill('ws://127.0.0.1:9/'))
})

t.test('a refresh gets the current list from nym-api, bypassing caches', async (t) => {
  const api = await startNymApi(t, ['one', 'two'])
  const directory = directoryOf(api)
  await directory.refresh()
  matches(t, api.asked, { 'cache-control': 'no-cache' }, 'no cache on the way answers')
  api.gateways = ['two']
  await directory.refresh()
  t.equal(directory.lastListingOfGateway('one')?.identity, 'one', 'whoever knows it still finds it')
  t.notOk(directory.isGatewayListedNow('one'), 'and nobody else does')
  t.ok(directory.isGatewayListedNow('two'))
  api.gateways = []
  await directory.refresh()
  t.ok(directory.isGatewayListedNow('one'), 'an empty list says nothing')
})

t.test('a gateway is abandoned only while the rest of the network is reachable', async (t) => {
  let isNetworkThere = false
  let looks = 0
  let overs = 0
  let onLook = nobody
  const directory = {
    async refresh() {
      looks += 1
      onLook()
      if (!isNetworkThere) throw new Error('nobody answers')
    },
  }
  const noteLink = createOutageWatcher({
    directory,
    msMax: 1,
    mayLeave: () => true,
    onOver: () => overs++,
  })
  const nextLook = () =>
    new Promise<void>((resolve) => {
      onLook = resolve
    })
  noteLink(false)
  await nextLook()
  await nextLook()
  t.equal(overs, 0, 'our own connection is gone')
  isNetworkThere = true
  await nextLook()
  await new Promise((resolve) => setImmediate(resolve))
  t.equal(overs, 1)
  noteLink(true)
  noteLink(false)
  onLook = () => noteLink(true)
  const before = looks
  while (looks === before) await new Promise((resolve) => setTimeout(resolve, 1))
  await new Promise((resolve) => setImmediate(resolve))
  t.equal(overs, 1, 'it came back while we looked')
})

t.test('nym-api is asked less and less often while it and the gateway are down', async (t) => {
  const pass = mockAsyncTime(t, 10_000)
  const seconds: number[] = []
  const refresh = async () => {
    seconds.push(Date.now() / 1_000)
    throw new Error('no answer')
  }
  createOutageWatcher({
    directory: { refresh },
    mayLeave: () => true,
    onOver: () => t.fail('moved'),
  })(false)
  await pass(1_100_000)
  t.strictSame(seconds, [30, 60, 120, 240, 480, 780, 1_080])
})
