/** Tests on a simulated clock when and from where the directory is downloaded, and what a client concludes from it. */
import t, { type Test } from 'tap'
import { pollForSuitableGateway } from '../../client/mixnet/gateway-choice.js'
import { createGatewayUrlResolver } from '../../client/mixnet/gateway-url.js'
import { NetworkDirectory } from '../../client/mixnet/network-directory.js'
import { mockAsyncTime } from './mock-time.js'
import { documentAt } from './nym-api.js'

const minuteMs = 60_000

/** Creates a fake nym-api. A host named `silent…` never responds, and `slow` takes 10 s for a body. */
function startApi(t: Test, stepMs: number, hosts = ['good']) {
  const pass = mockAsyncTime(t, stepMs)
  const api = { asked: [] as string[], edit: (text: string) => text, headers: {}, expiries: 0 }
  const fetch = async (url: string, { signal }: RequestInit) => {
    const { host } = new URL(url)
    if (url.endsWith('entry-gateways')) api.asked.push(host)
    if (host.startsWith('silent'))
      await new Promise((_, reject) =>
        signal.addEventListener('abort', () => reject(signal.reason)),
      )
    const text = async () => {
      if (host === 'slow') await new Promise((resolve) => setTimeout(resolve, 10_000))
      return api.edit(
        JSON.stringify(documentAt(url, { gateways: ['one', 'two'], withTls: ['one'] })),
      )
    }
    return { ok: true, headers: new Headers(api.headers), text }
  }
  const apiUrls = hosts.map((host) => `http://${host}/api`)
  const open = (history = {}) =>
    new NetworkDirectory({ apiUrls, fetch, history, onKeysExpired: () => api.expiries++ })
  return { pass, api, open, directory: open() }
}

const choose = (directory: NetworkDirectory, wish = {}) =>
  pollForSuitableGateway(directory, { tls: false, ...wish }, 0, () => {})

t.test('two silent addresses cost 4 s, once', async (t) => {
  const { pass, api, open, directory } = startApi(t, 500, ['silent1', 'silent2', 'good', 'spare'])
  void directory.refresh()
  await pass(20_000)
  t.equal(directory.latest?.atMs, 4_000)
  await directory.refresh()
  await open({ latest: directory.latest }).refresh()
  t.strictSame(api.asked, ['silent1', 'silent2', 'good', 'good', 'good'])
})

t.test('a slow download is not started a second time', async (t) => {
  const { pass, api, directory } = startApi(t, 500, ['slow', 'good'])
  await Promise.all([directory.refresh(), pass(10_000)])
  t.strictSame(api.asked, ['slow'])
})

t.test('the error names each silent address', async (t) => {
  const { pass, directory } = startApi(t, 500, ['silent1', 'silent2'])
  const failure = directory.refresh().catch(({ message }) => message)
  await pass(17_000)
  t.match(await failure, /silent1.api: no answer in time; .*silent2.api: no answer in time/)
})

t.test('an hour of failed reconnections costs few downloads', async (t) => {
  const { pass, api, directory } = startApi(t, 10_000)
  const urlAfter = createGatewayUrlResolver(directory, await choose(directory), {
    wish: { tls: false },
    attempt: 0,
  })
  for (let failures = 0; failures < 360; failures++) {
    urlAfter(failures)
    await pass(10_000)
  }
  t.equal(api.asked.length, 8)
})

t.test('an hour of failed starts costs few downloads', async (t) => {
  const { pass, api, open } = startApi(t, 15_000)
  const history = { failingSinceMs: Date.now(), latest: undefined }
  for (let attempt = 0; attempt < 240; attempt++) {
    const directory = open(history)
    await choose(directory)
    history.latest = directory.latest
    await pass(15_000)
  }
  t.equal(api.asked.length, 8)
})

t.test('downloads that fail back off, until the network is back', async (t) => {
  const { pass, api, directory } = startApi(t, 30_000)
  await directory.refresh()
  directory.startPeriodicRefresh({ isUser: true })
  api.edit = () => '<html>'
  await pass(50 * minuteMs)
  t.equal(api.asked.splice(0).length, 8)
  directory.refreshIfOutdated()
  await pass(0)
  t.equal(api.asked.length, 1)
})

t.test('when all gateways have failed, they are tried in turn', async (t) => {
  const { directory } = startApi(t, 500)
  const tried = ['one', 'two']
  for (let i = 0; i < 10; i++) tried.push((await choose(directory, { tried })).identity)
  t.equal(tried.join(''), 'onetwo'.repeat(6))
})

t.test('clients are replaced only if they may have missed a key rotation', async (t) => {
  const { pass, api, directory } = startApi(t, 5 * minuteMs)
  await directory.refresh()
  const steps = [
    [480, 1, 0, 'a sleep without a rotation'],
    [15, 2, 0, 'a rotation while awake'],
    [480, 2, 1, 'a sleep just after that download'],
    [480, 2, 0, 'another sleep'],
    [480, 3, 1, 'a sleep through a rotation'],
    [5, 5, 1, 'two rotations'],
  ] as const
  for (const [minutes, rotation, expiries, what] of steps) {
    await pass(minutes * minuteMs)
    api.expiries = 0
    api.edit = (text) => text.replace('"rotation_id":1', `"rotation_id":${rotation}`)
    await directory.refresh()
    t.equal(api.expiries, expiries, what)
  }
})

t.test(
  'a compressed download without a stated length counts with its compressed size',
  async (t) => {
    const { api, open } = startApi(t, 500)
    api.edit = (text) => text.padEnd(50_000)
    const [plain, compressed] = [open(), open()]
    await plain.refresh()
    api.headers = { 'content-encoding': 'gzip' }
    await compressed.refresh()
    t.equal(plain.receivedBytes, 200_000)
    t.ok(compressed.receivedBytes > 400 && compressed.receivedBytes < 2_000)
  },
)

t.test('a gateway is also tried at its IP address, which may be one of IPv6', async (t) => {
  const { api, directory } = startApi(t, 500)
  api.edit = (text) => text.replaceAll('127.0.0.1', '::1')
  const gateway = await choose(directory, { preferred: 'one' })
  const urlAfter = createGatewayUrlResolver(directory, gateway, {
    wish: { tls: false },
    attempt: 0,
  })
  t.strictSame([0, 1, 2, 3].map(urlAfter), [
    'wss://one:443/',
    'ws://one:9/',
    'ws://[::1]:9/',
    'wss://one:443/',
  ])
  t.equal(directory.lastListingOfGateway('two')?.url, 'ws://[::1]:9/')
})

t.test(
  'a client starts at the gateway of its choice, and otherwise leaves a badly rated one',
  async (t) => {
    const { api, directory } = startApi(t, 500)
    const choice = async (wish = {}) =>
      (await choose(directory, { registered: 'one', mayMove: true, ...wish })).identity
    t.equal(await choice(), 'one')
    t.equal(await choice({ preferred: 'best' }), 'one')
    t.equal(await choice({ preferred: 'two' }), 'two')
    t.equal(await choice({ preferred: 'two', tried: ['two'] }), 'one', 'unless it has just failed')
    t.equal(await choice({ preferred: 'two', mayMove: false }), 'one', 'a node keeps its address')
    api.edit = (text) => text.replace('"performance":"1"', '"performance":"0.4"')
    t.equal(await choice(), 'two')
    t.equal(await choice({ preferred: 'one' }), 'one', 'the choice outweighs the rating')
    api.edit = (text) => text.replaceAll('"performance":"1"', '"performance":"0"')
    t.equal(await choice(), 'one', 'no gateway is better')
  },
)
