/** Tests a whole node that changes between the SDK and the responder. */
import { join } from 'node:path'
import t from 'tap'
import { connect } from '../../client/core/connect.js'
import { openCarrier } from '../../client/mixnet/open-carrier.js'
import { createMixnetAccess } from '../../node/cli/mixnet-options.js'
import { mixnetConnectionResponse } from '../../node/http/responses.js'
import { openNode } from '../../node/library.js'
import { mixnetSilentMsMax } from '../../node/mixnet/limits.js'
import { startNode } from '../../node/start-node.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { silentLoggers, unthrottledSettings } from './support/node.js'

t.test(
  'a node keeps its address on the responder, and when lost probes bring the SDK back',
  async (t) => {
    const network = await startLocalnet({ gateways: 1, meanDelayMs: 0 })
    t.teardown(() => network.close())
    const mixnet = { kind: 'local', apiUrl: network.apiUrl } as const
    const data = join(temporaryDirectory(t), 'data')
    const register = async (invite: string, name: string): Promise<void> => {
      const client = await connect({ invite, openCarrier: (events) => openCarrier(mixnet, events) })
      await client.register(name).finally(() => client.close())
    }
    const first = await openNode({ data, mixnet, transport: 'sdk', founding: { admissionBits: 0 } })
    const { address, invite } = first
    t.equal(first.status().responder, undefined)
    await first.close()

    const covered = await openNode({ data, mixnet: { ...mixnet, trafficMode: 'balanced' } })
    t.equal(covered.status().responder, undefined, 'cover traffic needs the SDK')
    await covered.close()

    const second = await openNode({ data, mixnet })
    t.teardown(() => second.close())
    await register(invite, 'alice')
    t.ok(second.status().responder?.replyBlocks?.used)
    t.ok(
      mixnetConnectionResponse({ status: second.status() }).replyBlocks?.used,
      'the dashboard gets the totals',
    )
    await second.close()

    network.faults.isolateGateway(0, true)
    let aheadMs = 0
    const node = await startNode({
      dataDirectory: data,
      loggers: silentLoggers,
      clock: Date.now,
      elapsedMs: () => performance.now() + aheadMs,
      settings: { ...unthrottledSettings, loopProbeMs: 500, loopProbePatienceMs: 500 },
      ...createMixnetAccess(mixnet, 'responder'),
    })
    t.teardown(() => node.close())
    await until(() => node.status().reachability.probesLost > 0)
    aheadMs = mixnetSilentMsMax
    await until(() => node.status().responder?.fallbackReason !== undefined)
    network.faults.isolateGateway(0, false)
    await register(invite, 'bobby')
    t.equal(node.address, address)
    t.match(node.status().warnings.join(), /SDK has replaced the responder, because its probes/)
  },
)
