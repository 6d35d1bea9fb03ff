/**
 * Two members of 0.3.0 (cc07c4f) and two current ones change the epoch, so every quorum needs both versions. Clients of
 * both versions stay online, or join afterwards.
 */

import { join } from 'node:path'
import t from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { decodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { formatInvitationCode } from '../../proto/invites/invitation-code.js'
import { formatInvite, parseInvite, withInvitationCode } from '../../proto/invites/invite.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import { fetchNodeStatus } from '../../tools/cluster/node-status.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { currentVersion, earlierVersion, importFrom } from './earlier-version.js'
import { startFederation } from './mixed-federation.js'
import { runNodeCommand } from './node-command.js'
import { untilReceived } from './texts.js'

const earlier = await earlierVersion('cc07c4f')
const versionOf = (node: number) => (node < 2 ? currentVersion : earlier)

t.test('a federation with members and clients of cc07c4f changes its epoch', async (t) => {
  const federation = await startFederation(t, earlier)
  const { nodes } = federation
  const run = async (node: number, ...args: string[]) => {
    const data = ['--json', '--data', nodes[node]?.directory ?? '']
    const { exitCode, stdout, stderr } = await runNodeCommand(versionOf(node), [...args, ...data])
    if (exitCode !== 0) throw new Error(`${args[0]} failed at node ${node}: ${stderr}`)
    return JSON.parse(stdout)
  }
  const untilAll = (holds: (status: Awaited<ReturnType<typeof fetchNodeStatus>>) => unknown) =>
    until(
      async () =>
        (await Promise.all(nodes.map((one) => fetchNodeStatus(one.directory)))).every(holds),
      String(holds),
    )

  for (const node of nodes.slice(0, 2)) {
    await node.stop()
    await node.start(currentVersion)
  }
  await federation.untilSynchronised()
  const [ann, ben] = await Promise.all([federation.open(earlier), federation.open(currentVersion)])
  await Promise.all([ann.register('ann'), ben.register('ben')])
  await ann.client.register('rotated')
  await ann.client.rotate('rotated')
  await ben.client.register('retired')
  await ben.client.retire('retired')

  await untilAll((status) => status?.peers?.filter((peer) => peer.announcesKey).length === 3)
  const file = join(t.testdir(), 'proposal.json')
  const { id } = await run(0, 'propose', 'policy', '--quarantine-days', '7', '--out', file)
  for (const node of [2, 3]) {
    await until(async () => (await run(node, 'proposals')).proposals.length > 0)
    await run(node, 'approve', id)
  }
  await untilAll((status) => status?.epoch === 1 && status.voting)

  await t.test('owners change names of the closed epoch, and write to each other', async (t) => {
    for (const [name, owner] of Object.entries({ ann, ben })) {
      const { certificate } = await owner.client.rotate(name)
      t.equal(certificate.epoch, 1, `${name} has a new key`)
    }
    await ann.send('ben', 'Hello Ben.')
    await t.resolves(untilReceived(ben, '@ann', 'Hello Ben.'))
    await ben.send('ann', 'Hello Ann.')
    await t.resolves(untilReceived(ann, '@ben', 'Hello Ann.'))
  })

  await t.test('all clients confirm names of both epochs', async (t) => {
    await untilAll((status) => status?.checkpoint?.state === 'fresh')
    const enter = async (node: number, version: typeof earlier) =>
      federation.open(version, { memory: true, invite: (await run(node, 'invite')).invite })
    const clients: Record<string, Rookery> = {
      'the older client': ann,
      'the current client': ben,
      'an older newcomer with a current invite': await enter(0, earlier),
      'a current newcomer with an older invite': await enter(3, currentVersion),
    }
    const freshness = { state: 'confirmed' }
    const expected = {
      rotated: { status: 'held', certificate: { epoch: 0 }, holder: { sequence: 1 }, freshness },
      retired: { status: 'retired', freshness },
      ann: { status: 'held', certificate: { epoch: 1 }, freshness },
      nobody: { status: 'absent', freshness },
    }
    for (const [who, client] of Object.entries(clients)) {
      for (const [name, result] of Object.entries(expected)) {
        matches(t, await client.lookup(name), result, `${who} looks up ${name}`)
      }
      const { proof } = await client.lookup('nobody')
      t.equal(proof && decodeCheckpoint(proof.checkpoint).epoch, 1, `${who} gets a proof`)
    }
    await Promise.all(Object.values(clients).map((client) => client.close()))
  })

  await t.test(
    'the older version reads both forms of an invite with a manifest and a code',
    async (t) => {
      const older = await importFrom(earlier, 'proto/invites/invite.js')
      const { manifest, ...plain } = parseInvite((await run(0, 'invite')).invite)
      const code = formatInvitationCode(new Uint8Array(16), plain.federationId)
      t.equal(manifest?.epoch, 1)
      for (const format of [formatInvite, formatShortInvite])
        t.strictSame(older.parseInvite(withInvitationCode(format({ ...plain, manifest }), code)), {
          ...plain,
          code,
        })
    },
  )

  await t.test('every member has the same valid names', async (t) => {
    await federation.untilSynchronised()
    await Promise.all(nodes.map((node) => node.stop()))
    for (const node of nodes.keys()) t.equal((await run(node, 'verify')).faultsCount, 0)
  })
})
