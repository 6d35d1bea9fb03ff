/** Runs the connection check against each fault of the local mixnet. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import t, { type Test } from 'tap'
import { diagnoseInNode } from '../../client/doctor/in-node.js'
import type { Diagnosis } from '../../client/doctor/report.js'
import type { CarrierConfiguration } from '../../client/mixnet/open-carrier.js'
import { type Localnet, startLocalnet } from '../../tools/localnet/index.js'
import { startNymClientWebsocket } from '../../tools/nym-client/nym-client-websocket.js'
import { muteGateway } from '../mixnet/mute-gateway.js'

// Most cases only wait for a timeout, each on its own network.
t.jobs = 4

async function startNetwork(t: Test): Promise<Localnet> {
  const network = await startLocalnet({ gateways: 2, mixesPerLayer: 1 })
  t.teardown(() => network.close())
  return network
}

function diagnose(mixnet: CarrierConfiguration, gateway?: string): Promise<Diagnosis> {
  return diagnoseInNode({ program: 'command', mixnet, identity: { gateway } }, {})
}

function codesWith(wanted: string, { checks }: Diagnosis): string[] {
  return checks
    .filter(({ status }) => status === wanted)
    .map(({ step, code }) => `${step}: ${code}`)
}

const failures: readonly (readonly [
  fault: string,
  inject: (network: Localnet) => unknown,
  expected: string,
])[] = [
  [
    'a gateway that forwards nothing',
    ({ faults }) => faults.isolateGateway(0, true),
    'loop: packet-lost',
  ],
  ['a dead layer of mixes', ({ faults }) => faults.powerMix(0, false), 'loop: packet-lost'],
  ['a silent nym-api', ({ faults }) => faults.silenceApi(true), 'nym-api: api-silent'],
  ['a stopped nym-api', ({ faults }) => faults.stopApi(), 'nym-api: api-unreachable'],
  ['a stopped gateway', (network) => network.stopGateway(0), 'gateway: gateway-unreachable'],
  ['an unlisted gateway', ({ faults }) => faults.hideGateway(0, true), 'gateway: gateway-unlisted'],
  [
    'a wrong clock at the gateway',
    ({ faults }) => faults.setClock(0, 600),
    'gateway: gateway-clock',
  ],
  ['a gateway that charges', ({ faults }) => faults.charge(0, true), 'bandwidth: payment-required'],
]

for (const [fault, inject, expected] of failures) {
  t.test(`finds ${fault}`, async (t) => {
    const network = await startNetwork(t)
    await inject(network)
    const diagnosis = await diagnose(
      { kind: 'local', apiUrl: network.apiUrl },
      network.gateways[0]?.identity,
    )
    t.strictSame(codesWith('failed', diagnosis), [expected])
    t.equal(diagnosis.ok, false)
    t.equal(diagnosis.checks.at(-1)?.code, 'earlier-failure')
    t.notMatch(diagnosis.text, /127\.0\.0\.1|\w{20}/, 'the report has no address or key')
  })
}

t.test('finds a gateway that accepts connections and never answers', async (t) => {
  const network = await startNetwork(t)
  const mute = await muteGateway(network, 0)
  const diagnosis = await diagnose(
    { kind: 'local', apiUrl: network.apiUrl },
    network.gateways[0]?.identity,
  ).finally(mute.end)
  t.strictSame(codesWith('failed', diagnosis), ['gateway: gateway-silent'])
})

t.test('finds a network without wss', async (t) => {
  const { apiUrl, gateways } = await startNetwork(t)
  for (const gateway of [undefined, gateways[0]?.identity]) {
    t.strictSame(
      codesWith('failed', await diagnose({ kind: 'local', apiUrl, forceTls: true }, gateway)),
      ['gateway: no-wss'],
    )
  }
})

t.test(
  'checks a chosen gateway, and only warns about faults that leave the mixnet usable',
  async (t) => {
    const { apiUrl, gateways, faults } = await startNetwork(t)
    faults.charge(0, true)
    faults.ratePerformance(1, 0.2)
    faults.limitUplink(1, 128)
    const urls = [
      apiUrl.replace('//', '//ann:hunter2@'),
      apiUrl.replace('/api', '/private'),
      apiUrl,
    ]
    const diagnosis = await diagnose(
      { kind: 'local', apiUrl: urls, preferredGateway: gateways[1]?.identity ?? '' },
      gateways[0]?.identity,
    )
    t.equal(diagnosis.ok, true)
    t.strictSame(codesWith('warning', diagnosis), [
      'nym-api: api-invalid',
      'nym-api: api-invalid',
      'gateway: gateway-unreliable',
      'bandwidth: slow-upload',
    ])
    t.strictSame(codesWith('skipped', diagnosis), ['node: no-invite', 'lookup: no-invite'])
    t.notMatch(JSON.stringify(diagnosis), /ann:|hunter2|private/)
  },
)

t.test('finds a wrong clock, and does not mistake a cached response for one', async (t) => {
  const { apiUrl } = await startNetwork(t)
  let age = '0'
  const proxy = createServer(async ({ url = '' }, response) => {
    const body = await (await fetch(new URL(url, apiUrl))).text()
    response.writeHead(200, { date: new Date(Date.now() - 3_600_000).toUTCString(), age }).end(body)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => proxy.close())
  const { port } = proxy.address() as AddressInfo
  const mixnet = { kind: 'local', apiUrl: `http://127.0.0.1:${port}/api`, forceTls: true } as const
  t.match(
    (await diagnose(mixnet)).text,
    /^FAILED +clock .* ahead of nym-api\n.*\n +Turn on automatic date/,
  )
  age = '3600'
  t.match((await diagnose(mixnet)).text, /^ok +clock/)
})

t.test('checks a native nym-client', async (t) => {
  const { apiUrl } = await startNetwork(t)
  const nymClient = await startNymClientWebsocket({ apiUrl, port: 0 })
  const mixnet = { kind: 'nym-client', url: nymClient.url } as const
  t.match((await diagnose(mixnet).finally(() => nymClient.close())).text, /^ok +packet to self/m)
  const stopped = await diagnoseInNode(
    { program: 'node', mixnet, identity: {} },
    { timeoutMs: 500 },
  )
  t.strictSame(codesWith('failed', stopped), ['loop: nym-client-unreachable'])
})
