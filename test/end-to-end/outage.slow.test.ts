/**
 * Every request is answered when a gateway of the local mixnet is down for three seconds, with real clients and a real
 * node.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import { connect } from '../../client/core/connect.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { createLoggers } from '../../node/loggers.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { openResponder } from '../../node/responder/open-responder.js'
import { defaultSettings } from '../../node/settings.js'
import { startNode } from '../../node/start-node.js'
import { startLocalnet } from '../../tools/localnet/index.js'

t.test('requests are answered although the node’s gateway stops for three seconds', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'rookery-outage-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const mixnet = await startLocalnet({ meanDelayMs: 0 })
  t.teardown(() => mixnet.close())
  const [nodeGateway, clientGateway] = mixnet.gateways
  if (nodeGateway === undefined || clientGateway === undefined) throw new Error('two gateways')
  const local = { apiUrl: mixnet.apiUrl, coverTraffic: false, averageHopDelayMs: 0 }

  foundSingleMemberFederation({ dataDirectory: folder, admissionBits: 4, quarantineMs: 0 })
  const node = await startNode({
    dataDirectory: folder,
    settings: defaultSettings,
    loggers: createLoggers('silent', process.stderr),
    clock: Date.now,
    openCarrier: (events, identityStore) =>
      openResponder({ ...local, identityStore, preferredGateway: nodeGateway.identity }, events),
  })
  t.teardown(() => node.close())
  const client = await connect({
    invite: node.invite,
    openCarrier: (events) =>
      openNymWasmTransport({ ...local, preferredGateway: clientGateway.identity }, events),
  })
  t.teardown(() => client.close())
  t.not(node.address.split('@')[1], client.address.split('@')[1], 'two gateways carry this')

  await client.register('alice')
  const answers: Promise<string>[] = []
  const ask = (): void => {
    answers.push(client.lookup('alice', { timeoutMs: 120_000 }).then(({ status }) => status))
  }
  for (let i = 0; i < 5; i++) ask()
  await mixnet.stopGateway(0)
  for (let i = 0; i < 15; i++) {
    ask()
    await pause(200)
  }
  await mixnet.startGateway(0)
  for (let i = 0; i < 5; i++) ask()
  const statuses = await Promise.all(answers)
  t.equal(statuses.length, 25)
  t.ok(
    statuses.every((status) => status === 'held'),
    'no question was lost',
  )
})
