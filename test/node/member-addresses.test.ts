/** Tests that the invite of a node lists other members too, and follows their changes. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { connect } from '../../client/core/connect.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import { qrCodeLines, qrCodeSvg } from '../../client/platform/files/qr-code.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { MemberAddresses } from '../../node/peers/member-addresses.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { formatInvite, parseInvite, withInvitationCode } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import type { NodeState } from '../../proto/members/presence.js'
import { fastRetransmission } from '../client/rig.js'
import { labelBytes, testFederation } from '../support/federation.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { runAt, startFourMembers } from './support/operators.js'

const address = (label: string | number) =>
  formatMixnetAddress([labelBytes(`${label}`), labelBytes('encryption'), labelBytes('gateway')])

t.test(
  'lists serving members first, and neither invalid addresses nor former members',
  async (t) => {
    const path = join(temporaryDirectory(t), 'addresses.json')
    const [{ manifest }] = testFederation(7).chain
    let { members } = manifest
    const serving = (mixnetAddress: string, state: NodeState = 'serving') => ({
      state,
      mixnetAddress,
    })
    let presences = [undefined, ...[1, 2, 3, 4].map((i) => serving(address(i)))]
    const open = () =>
      new MemberAddresses({
        path,
        manifest: () => ({ ...manifest, members }),
        presenceOf: (key) =>
          presences[manifest.members.findIndex(({ nodeKey }) => equalBytes(nodeKey, key))],
      })
    const expectListed = (addresses: MemberAddresses, labels: readonly (string | number)[]) =>
      t.strictSame(parseInvite(addresses.invite(address(0))).addresses, labels.map(address))

    const running = open()
    expectListed(running, [0, 1, 2, 3])
    running.save()
    presences = [
      undefined,
      undefined,
      serving(address(2), 'stopping'),
      serving(''),
      serving(address('moved')),
    ]
    expectListed(running, [0, 'moved', 1, 2])
    running.save()

    presences = []
    members = manifest.members.filter((_, i) => i !== 1)
    expectListed(open(), [0, 2, 3, 'moved'])

    writeFileSync(path, '{"cut off')
    members = manifest.members
    const hostile = [`${address(1)},${address(2)}`, 'a b', address(0), address(4)]
    presences = [undefined, ...hostile.map((one) => serving(one))]
    expectListed(open(), [0, 4])
  },
)

t.test('the invite of a member still works after that member is gone', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t, { sweepMs: 50 })
  const addresses = [a, b, c, d].map((node) => node.address)
  const { federationId, paths } = a
  const invite = formatInvite({ federationId, addresses })
  await until(() => a.invite === invite)
  const printed = JSON.parse((await runAt(a, 'invite', '--json')).stdout)
  t.equal(printed.invite, invite)
  t.strictSame(parseInvite(printed.short).addresses, [a.address, b.address])
  t.equal(qrCodeLines(printed.short).length, 31)

  const sheet = join(cluster.root, 'sheet.html')
  const made = await runAt(a, 'invitations', '1', '--json', '--out', sheet)
  const [{ code, link }] = JSON.parse(made.stdout).invitations
  t.equal(link, withInvitationCode(invite, code))
  t.ok(readFileSync(sheet, 'utf8').includes(qrCodeSvg(withInvitationCode(printed.short, code))))

  const saved = () =>
    existsSync(paths.memberAddresses) ? readFileSync(paths.memberAddresses, 'utf8') : ''
  await until(() => addresses.slice(1).every((one) => saved().includes(one)))
  await a.close()
  t.equal((await runAt(a, 'invite')).stdout, `${invite}\n`, 'a stopped node prints the same')

  // The first node's share of the time outlasts the test, so the client must ask the second without waiting for it.
  const client = await connect({
    invite,
    inviteOrder: 'given',
    openCarrier: (events) => cluster.network.open(events),
    keys: createInMemoryKeys(),
    memory: createInMemoryStore(),
    signatures: nodeSignatures,
    patience: { ...fastRetransmission, doubtMsMin: 100 },
    nodeShareMs: 3_600_000,
    timeoutMs: 3_600_000,
  })
  t.teardown(() => client.close())
  t.strictSame(client.federationId, federationId)
})
