/** Tests users of a federation that real nodes recover with the real procedure, in this process. */
import t, { type Test } from 'tap'
import { fingerprintOf } from '../../client/core/fingerprint.js'
import { createRecoveryPhrase } from '../../client/library/helpers.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { type RunningNode, startNode } from '../../node/start-node.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import { commandsOf } from '../client/commands-in-process.js'
import { fastRetransmission } from '../client/rig.js'
import type { CleanUp } from '../node/support/directory.js'
import { memoryIdentity, nodeOptions } from '../node/support/node.js'
import { foundTestNodeCluster, inProcessTimings } from '../node/support/nodes-in-process.js'
import { keyOf, restoreElsewhere } from '../node/support/operators.js'
import { recoverDirectories } from '../node/support/recovery.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { untilAcquainted } from './changing-federation.js'
import { nextMessage } from './next-message.js'

type FourNodes = [RunningNode, RunningNode, RunningNode, RunningNode]

/** Founds four members. Each keeps its mixnet address when it is started again, also from a backup. */
function fourOperators(t: CleanUp) {
  const { directories, network, wire } = foundTestNodeCluster(t, 4)
  const identities = directories.map(memoryIdentity)
  const opened: Rookery[] = []
  const started: RunningNode[] = []
  t.teardown(async () => {
    await Promise.all(opened.map((one) => one.close()))
    await Promise.all(started.map((one) => one.close()))
  })
  return {
    directories,
    network,
    async start(from: readonly string[]): Promise<FourNodes> {
      const overlay = { open: wire.open, listen: ['/ip4/127.0.0.1/tcp/1'] }
      const common = { network, settings: inProcessTimings, clock: Date.now }
      const nodes = await Promise.all(
        from.map((directory, i) =>
          startNode({ ...nodeOptions(directory, { ...common, identity: identities[i] }), overlay }),
        ),
      )
      started.push(...nodes)
      await until(() => nodes.every((node) => node.status().membersVoting === nodes.length))
      await untilAcquainted(nodes)
      return nodes as FourNodes
    },
    async open(invite: string, place = createInMemoryStorage()) {
      const events: RookeryEvent[] = []
      const rookery = await openInPlace({
        place: { ...place, close: () => {} },
        invite: parseInvite(invite),
        ways: {
          openCarrier: (carrierEvents: TransportEvents) => network.open(carrierEvents),
          patience: { ...fastRetransmission, doubtMsMin: 1_000 },
        },
        settings: { invite },
        signatures: nodeSignatures,
        reopensSoon: true,
        options: { receiptDelayMs: 60_000, onEvent: (event) => events.push(event) },
      })
      opened.push(rookery)
      return { rookery, place, kinds: () => events.map(({ kind }) => kind) }
    },
  }
}

async function expectDelivery(t: Test, from: Rookery, to: Rookery, text: string, group?: string) {
  await to.fetch()
  await (group ? from.groups.send(group, text) : from.send(to.name ?? '', text))
  t.equal((await nextMessage(to)).text, text)
}

t.test(
  'two of four members lose their disks, and users chat before, during and after',
  async (t) => {
    const operators = fourOperators(t)
    const nodes = await operators.start(operators.directories)
    const [a, b, c, d] = nodes
    const { invite } = a
    const ann = await operators.open(invite)
    let bob = await operators.open(invite)
    await ann.rookery.register('ann')
    await bob.rookery.register('bob')
    await expectDelivery(t, ann.rookery, bob.rookery, 'before')
    await expectDelivery(t, bob.rookery, ann.rookery, 'hello')
    const { key: group } = await ann.rookery.groups.create('Tea', ['bob'])
    await expectDelivery(t, ann.rookery, bob.rookery, 'tea before', group)
    await until(() => nodes.every((node) => node.status().names === 2))
    const restored = [await restoreElsewhere(c), await restoreElsewhere(d)]
    await bob.rookery.close()
    await Promise.all(nodes.map((node) => node.close()))

    const directories = [a.paths.directory, b.paths.directory, ...restored]
    const { fingerprint } = await recoverDirectories(directories)
    await operators.start(directories)
    bob = await operators.open(invite, bob.place)
    await expectDelivery(t, ann.rookery, bob.rookery, 'while both are undecided')
    await t.rejects(ann.rookery.lookup('cyd'), { code: 'federation-recovery' })
    const { pending } = await ann.rookery.federationRecovery.status()
    matches(t, pending, [{ kind: 'continuation', fingerprint }])
    t.strictSame(
      pending[0]?.formerMembers
        .filter((one) => one.signed === 'voting-key')
        .map((one) => one.nodeKey),
      [a, b].map(keyOf),
    )
    t.equal(parseInvite(await ann.rookery.invite()).recoveryId, undefined)

    const accepted = { pending: [], accepted: { fingerprint }, conflicts: [] }
    matches(t, await ann.rookery.federationRecovery.accept(fingerprint), accepted)
    await expectDelivery(t, bob.rookery, ann.rookery, 'while bob is undecided')
    matches(t, await bob.rookery.federationRecovery.accept(fingerprint), accepted)
    const passedOn = await ann.rookery.invite()
    t.equal(
      recoveryFingerprintOf(parseInvite(passedOn).recoveryId ?? new Uint8Array()),
      fingerprint,
    )
    const cyd = await operators.open(passedOn)
    await cyd.rookery.register('cyd')
    await expectDelivery(t, ann.rookery, bob.rookery, 'after')
    await ann.rookery.groups.invite(group, ['cyd'])
    await expectDelivery(t, ann.rookery, bob.rookery, 'tea after', group)
    t.equal((await nextMessage(cyd.rookery)).text, 'tea after')
    t.equal((await bob.rookery.history('@ann')).at(0)?.text, 'before')
    const alarms = ['misbehaviour', 'name-conflict', 'key-changed', 'federation-recovery']
    t.strictSame(
      [ann, bob, cyd].map(({ kinds }) => kinds().filter((kind) => alarms.includes(kind))),
      [['federation-recovery'], ['federation-recovery'], []],
    )
  },
)

t.test('a successor has lost a revocation, which its owner repeats', async (t) => {
  const operators = fourOperators(t)
  const nodes = await operators.start(operators.directories)
  const { invite } = nodes[0]
  const ann = commandsOf(t, { network: operators.network, at: () => nodes[0] }, 'ann')
  const json = async (...words: string[]) => {
    const { exitCode, stdout } = await ann.run(...words, '--json')
    return { exitCode, ...JSON.parse(stdout) }
  }
  await ann.run('register', 'ann')
  const phone = await operators.open(invite)
  const code = await phone.rookery.devices.request('ann')
  await ann.run('devices', 'add', code)
  const phoneKey = (await phone.place.keys.list())[0]?.publicKey ?? new Uint8Array()
  let bob = await operators.open(invite)
  await bob.rookery.register('bob')
  await until(() => nodes.every((node) => node.status().certificates === 3))
  const backups = await Promise.all(nodes.map(restoreElsewhere))
  matches(t, await json('devices', 'remove', code), { exitCode: 0, sequence: 2 })
  await until(() => nodes.every((node) => node.status().certificates === 4))
  await bob.rookery.send('ann', 'before')
  await Promise.all([bob.rookery, phone.rookery, ...nodes].map((one) => one.close()))
  const { fingerprint } = await recoverDirectories(backups)
  const [{ invite: newInvite }] = await operators.start(backups)

  const needsInvite = await ann.run('lookup', 'cyd')
  matches(t, needsInvite, { exitCode: 8, stderr: /rookery federation show --invite INVITE/ })
  matches(t, await json('federation'), { exitCode: 0, pending: [] })
  const { exitCode, stdout } = await ann.run('federation', 'show', '--invite', newInvite)
  t.equal(exitCode, 8)
  for (const part of [
    fingerprint,
    keyOf(nodes[3]).slice(0, 16),
    'choose to trust',
    'may be lost',
  ]) {
    t.ok(stdout.includes(part), part)
  }
  matches(t, await json('init', newInvite), { exitCode: 8, epoch: 0 })
  matches(t, await json('register', 'ada'), { exitCode: 8, error: { recovery: 'offered' } })
  matches(t, await json('federation', 'accept'), { exitCode: 8 }, 'it cannot ask here')
  const conflict = { name: 'ann', kind: 'older', extraDevices: [fingerprintOf(phoneKey)] }
  matches(t, await json('federation', 'accept', fingerprint), {
    exitCode: 0,
    accepted: { kind: 'successor' },
    conflicts: [{ ...conflict, canRepeat: true }],
  })
  matches(t, await ann.run('rotate', 'ann'), { exitCode: 8, stderr: /federation repeat ann/ })
  matches(t, await json('lookup', 'ann'), { exitCode: 8, pinned: 'conflict', sequence: 2 })

  bob = await operators.open(newInvite, bob.place)
  await bob.rookery.start()
  const devicesKnownToBob = async () => {
    await bob.rookery.contacts.check('ann')
    const [{ publicKey }] = (await bob.place.keys.list()).filter((one) => one.purpose === 'device')
    const contacts = await (await bob.place.messages('bob', publicKey)).all('contacts')
    return contacts.find(({ key }) => key === 'ann')?.devices.length
  }
  matches(t, await bob.rookery.federationRecovery.accept(fingerprint), {
    conflicts: [{ ...conflict, canRepeat: false }],
  })
  t.equal(await devicesKnownToBob(), 1, 'the revoked phone stays out')
  await bob.rookery.federationRecovery.acceptName('ann')
  t.equal(await devicesKnownToBob(), 2, 'the messenger follows a lower sequence number')

  matches(t, await json('federation', 'repeat', 'ann'), { exitCode: 0, conflicts: [] })
  matches(t, await json('federation'), { exitCode: 0, conflicts: [] })
  await bob.rookery.lookup('ann', { assurance: 'quorum' })
  t.equal(await devicesKnownToBob(), 1)
  t.equal(bob.kinds().includes('misbehaviour'), false)

  const cyd = commandsOf(t, { network: operators.network, at: () => nodes[0] }, 'cyd')
  const joined = await cyd.run('init', newInvite)
  matches(t, joined, { exitCode: 8, stdout: /verified +not yet[\s\S]+choose to trust/ })
  t.equal((await cyd.run('register', 'cyd')).exitCode, 8, 'a newcomer is asked too')
  t.equal((await cyd.run('federation', 'accept', fingerprint)).exitCode, 0)
  t.equal((await cyd.run('register', 'cyd')).exitCode, 0)
  matches(t, await cyd.run('init', newInvite), {
    exitCode: 0,
    stdout: /verified +up to a recovery/,
  })
  const { rookery: dan } = await operators.open(newInvite)
  await t.rejects(dan.register('dan'), { code: 'federation-recovery' })
  await dan.federationRecovery.accept(fingerprint)
  matches(t, await dan.register('dan'), { changed: true })
})

t.test(
  'a recovery that has lost a paper key ends its protection, until the words repeat it',
  async (t) => {
    const operators = fourOperators(t)
    const nodes = await operators.start(operators.directories)
    const users = [await operators.open(nodes[0].invite), await operators.open(nodes[0].invite)]
    for (const [i, { rookery }] of users.entries()) await rookery.client?.register(`ann${i}`)
    await until(() => nodes.every((node) => node.status().certificates === 2))
    const backups = await Promise.all(nodes.map(restoreElsewhere))
    const words = await createRecoveryPhrase()
    for (const [i, { rookery }] of users.entries())
      await rookery.rotate(`ann${i}`, { newWords: words })
    await Promise.all([...users.map(({ rookery }) => rookery), ...nodes].map((one) => one.close()))
    const { fingerprint } = await recoverDirectories(backups)
    const [{ invite }] = await operators.start(backups)
    for (const [i, { place }] of users.entries()) {
      const { federationRecovery, ownerKeyLocation } = (await operators.open(invite, place)).rookery
      await federationRecovery.accept(fingerprint)
      t.equal(await ownerKeyLocation(), 'pending')
      await t.rejects(federationRecovery.repeatChanges(`ann${i}`), { details: { isOnPaper: true } })
      await (i === 0
        ? federationRecovery.repeatChanges('ann0', { words })
        : federationRecovery.acceptName('ann1'))
      t.equal(await ownerKeyLocation(), i === 0 ? 'paper' : 'device')
    }
  },
)
