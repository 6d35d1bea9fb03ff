/**
 * Tests which mixnet a command uses, depending on its options and on the configuration stored in its data directory.
 */
import t from 'tap'
import { mergeMixnetConfiguration } from '../../client/cli/mixnet.js'
import type { MixnetOptions } from '../../client/cli/mixnet-options.js'
import type { CarrierConfiguration } from '../../client/mixnet/open-carrier.js'

const api = 'http://127.0.0.1:1/api'
const otherApi = 'http://127.0.0.1:2/api'
const url = 'ws://127.0.0.1:1977'
const local = { kind: 'local', apiUrl: api } as const
const beside = { kind: 'nym-client', url } as const

type Stored = CarrierConfiguration | undefined

const cases: [told: MixnetOptions, stored: Stored, used: CarrierConfiguration][] = [
  [{}, undefined, { kind: 'nym' }],
  [{}, local, local],
  [{ mixnetApi: otherApi }, undefined, { kind: 'nym', apiUrl: otherApi }],
  [{ mixnetApi: [api, otherApi] }, undefined, { kind: 'nym', apiUrl: [api, otherApi] }],
  [{ gateway: 'best', tls: true }, local, { ...local, preferredGateway: 'best', forceTls: true }],
  [{ mixnetApi: otherApi }, local, { kind: 'local', apiUrl: otherApi }],
  [
    { mixnetApi: otherApi },
    { ...local, coverTraffic: true },
    { ...local, apiUrl: otherApi, coverTraffic: true },
  ],
  [{ traffic: 'maximum' }, undefined, { kind: 'nym', trafficMode: 'maximum' }],
  [{}, { ...local, trafficMode: 'balanced' }, { ...local, trafficMode: 'balanced' }],
  [
    { traffic: 'save-data' },
    { ...local, trafficMode: 'balanced' },
    { ...local, trafficMode: 'save-data' },
  ],
  [{ nymClient: url }, { ...local, trafficMode: 'balanced' }, beside],
  [{ mixnet: 'local' }, local, local],
  [{ mixnet: 'nym' }, local, { kind: 'nym' }],
  [{ mixnet: 'nym-client' }, local, { kind: 'nym-client' }],
  [{ nymClient: url }, local, beside],
  [{ mixnet: 'nym-client' }, beside, beside],
]

for (const [told, stored, used] of cases) {
  t.strictSame(mergeMixnetConfiguration(told, stored), used, JSON.stringify({ told, stored }))
}

const wrong: [told: MixnetOptions, stored: Stored, message: RegExp][] = [
  [{ mixnet: 'local' }, undefined, /needs --mixnet-api/],
  [{ mixnet: 'local' }, { kind: 'nym', apiUrl: api }, /needs --mixnet-api/],
  [{ mixnetApi: api }, beside, /a nym-client has its own/],
  [{ mixnet: 'nym', nymClient: url }, undefined, /only works with --mixnet nym-client/],
  [{ gateway: 'best' }, beside, /a nym-client has its own/],
  [{ tls: false }, beside, /a nym-client has its own/],
  [{ traffic: 'balanced' }, beside, /a nym-client has no traffic modes/],
  [{ gateway: 'nonsense' }, local, /preferredGateway must be/],
  [{ mixnetApi: 'nonsense' }, local, /apiUrl must be/],
]

for (const [told, stored, message] of wrong) {
  t.throws(
    () => mergeMixnetConfiguration(told, stored),
    { message },
    JSON.stringify({ told, stored }),
  )
}
