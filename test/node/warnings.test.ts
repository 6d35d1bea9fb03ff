/** Tests the warnings that a node shows its operator, and when it counts as healthy. */
import t from 'tap'
import type { FormerAddressStatus } from '../../node/addresses/former-address-status.js'
import { assessHealth, type HealthInput } from '../../node/status/health.js'
import type { PeerStatus } from '../../node/status/peer-status.js'
import { buildWarnings, type WarningInput } from '../../node/status/warnings.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { decodeManifest, encodeManifest, type Manifest } from '../../proto/members/manifest.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'

const four = testFederation(4)
const [{ manifest }] = four.chain

function peer(member: number | null, changes: Partial<PeerStatus> = {}): PeerStatus {
  return {
    nodeKey: `${member}`,
    member,
    connected: true,
    voting: 'yes',
    role: 'member',
    state: 'serving',
    version: '0',
    epoch: 0,
    namesRoot: null,
    names: 0,
    certificates: 0,
    multiaddrs: [],
    mixnetAddress: null,
    announcesKey: true,
    lagMs: 0,
    agrees: null,
    ...changes,
  }
}

const good: WarningInput = {
  manifest,
  driver: { voting: true, exposed: [], contradicted: 0, settled: true },
  role: 'member',
  nodeKey: bytesToHex(four.members[0]?.node.publicKey ?? new Uint8Array()),
  keyFault: undefined,
  peers: [1, 2, 3].map((i) => peer(i)),
  quorum: { canVote: 'yes', voters: 4, cause: undefined, reason: undefined },
  hasOverlay: true,
  faultInjection: false,
  mailboxesPercentFull: 69,
  outboxPercentFull: 69,
  shelfPercentFull: 69,
  clockDoubt: undefined,
  outOfReach: undefined,
  droppingMs: 59_000,
  formerAddresses: [],
  ownMixnet: { nodes: 8, failing: 0, missing: undefined },
}

const left: FormerAddressStatus = {
  mixnetAddress: 'one.two@three',
  gateway: 'three',
  mixnet: 'reconnecting',
  mixnetReason: undefined,
  leftAt: '2026-12-18',
  servedUntil: '2027-01-17',
  lostBecause: undefined,
}

const outOfReach = {
  seconds: 90,
  reason: 'no route to host',
  isGatewayConnected: false,
  isGatewayListed: true,
  isServedElsewhere: false,
}

const noQuorum = (cause: 'lost' | 'unreachable') =>
  ({ canVote: 'no', voters: 2, cause, reason: 'No quorum.' }) as const

const withoutKey = (index: number): Manifest =>
  decodeManifest(
    encodeManifest({
      ...manifest,
      members: manifest.members.map((one, i) =>
        i === index ? { ...one, votingKey: undefined } : one,
      ),
    }),
  )

t.test("warns about each condition that needs the operator's attention", async (t) => {
  t.strictSame(buildWarnings(good), [])
  const [{ manifest: two }] = testFederation(2).chain
  const [{ manifest: one }] = testFederation(1).chain
  const table: readonly [Partial<WarningInput>, RegExp][] = [
    [{ mailboxesPercentFull: 70 }, /mailboxes are 70 % full: above 75 %.*--mailboxes-megabytes/],
    [{ mailboxesPercentFull: 100 }, /mailboxes are 100 % full: nothing more can be stored/],
    [
      { ownMixnet: { nodes: 8, failing: 2, missing: undefined } },
      /^2 of 8 nodes of the federation's own mixnet do not answer\. For details: rookery-node mixnet list/,
    ],
    [
      { ownMixnet: { nodes: 4, failing: 0, missing: 'It needs a gateway.' } },
      /^It needs a gateway/,
    ],
    [{ outboxPercentFull: 70 }, /outbox .* is 70 % full: above 75 %.*peers/],
    [{ shelfPercentFull: 70 }, /file storage is 70 % full: above 75 %.*--shelf-megabytes/],
    [{ outboxPercentFull: 100 }, /outbox .* is 100 % full: nothing more can be stored/],
    [
      { clockDoubt: { aheadMs: 3.25 * 86_400_000, believedInMs: 7_200_000 } },
      /clock of this machine is 3.3 days ahead of the time .* or in 2 hours/,
    ],
    [
      { clockDoubt: { aheadMs: -36 * 3_600_000, believedInMs: 1 } },
      /is 1.5 days behind the time .* or in 1 hour/,
    ],
    [
      { outOfReach },
      /^Clients have not reached this node for 90 s: no route to host\. The node keeps trying.*firewall/,
    ],
    [
      { outOfReach: { ...outOfReach, isServedElsewhere: true } },
      /^Clients have not reached this node at its new address for 90 s/,
    ],
    [
      { outOfReach: { ...outOfReach, reason: undefined, isGatewayConnected: true } },
      /^Clients have not reached this node for 90 s\. .*restarts its mixnet client.*rookery-node move --gateway best/,
    ],
    [
      { outOfReach: { ...outOfReach, isGatewayConnected: true, isGatewayListed: false } },
      /^New clients have not found this node for 90 s.*another gateway by itself/,
    ],
    [
      { formerAddresses: [left, { ...left, lostBecause: 'it takes paid credentials only' }] },
      /^This node has had a new .* since 2026-12-18, because gateway three .*: it takes paid .* rookery-node invite\./,
    ],
    [{ droppingMs: 180_000 }, /dropped requests for 3 min.*run another node or a mirror/],
    [{ driver: { ...good.driver, contradicted: 2 } }, /dishonest.*2 slots have two certificates/],
    [
      { driver: { ...good.driver, exposed: [1] } },
      /proof that 1 of at most 1 tolerated members broke the rules: .*propose remove/,
    ],
    [
      { driver: { ...good.driver, exposed: [1, 2] } },
      /proof that 2 members broke the rules.*4 members tolerate 1/,
    ],
    [{ manifest: two, peers: [peer(1)] }, /With two members, registrations stop/],
    [
      { manifest: withoutKey(2) },
      /Member 2 has no voting key in epoch 0: only 3 of 4 members can vote, and 3 are needed/,
    ],
    [{ keyFault: 'It is gone.' }, /cannot vote: It is gone. It has a new key.*propose renew/],
    [
      { driver: { ...good.driver, voting: { code: 'restored', reason: 'It is an old copy.' } } },
      /It is an old copy. Stop this node, and rejoin with a new key.*propose replace/,
    ],
    [{ hasOverlay: false, peers: [] }, /not connected to other nodes\. Restart it with --listen/],
    [{ quorum: noQuorum('unreachable') }, /^No quorum\.$/],
    [
      {
        quorum: noQuorum('lost'),
        keyFault: 'It is gone.',
        manifest: withoutKey(2),
        peers: [peer(1, { voting: 'no-key' })],
      },
      /^No quorum\.$/,
    ],
    [{ peers: [peer(1, { voting: 'no-key' })] }, /1 is online but has lost its .*propose renew/],
    [{ peers: [peer(1, { voting: 'old-copy' })] }, /1 runs from an old copy.*propose replace 1 /],
    [
      { manifest: withoutKey(2), peers: [peer(2, { voting: 'no-key' })] },
      /Member 2 has no voting key in epoch 0/,
    ],
    [{ peers: [peer(1, { epoch: 3 }), peer(2), peer(3)] }, /1 member is in a later epoch than 0/],
    [{ faultInjection: true }, /Fault injection is on/],
  ]
  for (const [changes, sentence] of table) {
    const warnings = buildWarnings({ ...good, ...changes })
    t.equal(warnings.length, 1, `one warning: ${warnings.join(' / ')}`)
    matches(t, warnings[0], sentence)
  }
  t.strictSame(buildWarnings({ ...good, manifest: one, peers: [], hasOverlay: false }), [], 'alone')
})

t.test('reports whether the node is healthy, and if not, why', async (t) => {
  const well: HealthInput = {
    nowMs: 1_000_000,
    state: 'serving',
    mixnet: 'connected',
    mixnetSinceMs: 0,
    mixnetReason: undefined,
    hasOthers: true,
    memberHeardAtMs: 995_000,
  }
  t.strictSame(assessHealth(well), { healthy: true, reasons: [] })
  const fine: readonly Partial<HealthInput>[] = [
    { state: 'synchronising' },
    { mixnet: 'reconnecting', mixnetSinceMs: 990_000 },
    { hasOthers: false, memberHeardAtMs: undefined },
  ]
  for (const changes of fine)
    t.ok(assessHealth({ ...well, ...changes }).healthy, JSON.stringify(changes))
  const table: readonly [Partial<HealthInput>, RegExp][] = [
    [{ state: 'starting' }, /The node is starting/],
    [{ state: 'stopping' }, /The node is stopping/],
    [
      { mixnet: 'connecting', mixnetSinceMs: 999_000 },
      /Clients have not reached this node for 1 s/,
    ],
    [
      { mixnet: 'reconnecting', mixnetSinceMs: 960_000 },
      /Clients have not reached this node for 40 s/,
    ],
    [
      { mixnet: 'reconnecting', mixnetSinceMs: 960_000, mixnetReason: 'no route to host' },
      /^Clients have not reached this node for 40 s: no route to host\.$/,
    ],
    [{ mixnet: 'failed' }, /Clients have not reached this node/],
    [{ memberHeardAtMs: undefined }, /No other member has answered since the start/],
    [{ memberHeardAtMs: 970_000 }, /No other member has answered for 30 s/],
  ]
  for (const [changes, sentence] of table) {
    const { healthy, reasons } = assessHealth({ ...well, ...changes })
    t.notOk(healthy)
    matches(t, reasons, [sentence])
  }
})
