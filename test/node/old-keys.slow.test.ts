/** Attacks a federation that has grown from one member to four with the founder's first backup. */
import { randomBytes } from 'node:crypto'
import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import { needsFreshnessNotice } from '../../client/library/freshness-notice.js'
import { noWrites } from '../../node/damage/old-store.js'
import { openKeyFile } from '../../node/keys/key-file.js'
import { nodeP256Signer } from '../../node/keys/signatures.js'
import { openNameStore } from '../../node/store/store.js'
import { signBatch } from '../../proto/decisions/votes.js'
import {
  type Certificate,
  encodeCertificate,
  precommitVoteOf,
} from '../../proto/names/certificate.js'
import { signRegistration } from '../../proto/names/registration.js'
import type { Device } from '../../tools/year/device.js'
import { matches } from '../support/matches.js'
import { signOrderWithKeys } from '../support/orders.js'
import { recoverDirectories } from './support/recovery.js'
import {
  createSimulatedFederation,
  type SimulatedNode,
  time,
} from './support/simulated-federation.js'

const thief = nodeP256Signer(new Uint8Array(32).fill(7))
const byCheckpoint = { state: 'confirmed', by: 'checkpoint' }

const lookUp = (device: Device, name: string, assurance: 'one' | 'quorum' = 'one') =>
  device.runInSimulatedTime((rookery) => rookery.lookup(name, { assurance }))
const certificateAt = async (node: SimulatedNode, name: string): Promise<Certificate | undefined> =>
  (await node.ask({ kind: 'lookup', name })).certificate
const warningsOf = ({ running }: SimulatedNode) => running.status().warnings.join('\n')

/** Alice registers and rotates her key in epoch 0. The mirror `late` is created then, but does not start. */
async function growFederation(t: Test) {
  const place = createSimulatedFederation(t)
  const { command, pathOf, start, prepare, client } = place
  await command('n1', 'init', '--admission-bits', '0')
  const nodes = [await start('n1')]
  await command('n1', 'backup', pathOf('first.backup'))
  const alice = await client('alice', nodes[0])
  await alice.runInSimulatedTime((rookery) => rookery.register('alice'))
  await alice.runInSimulatedTime((rookery) => rookery.client.rotate('alice'))
  await alice.close()
  await prepare('late', '--mirror')
  for (const name of ['n2', 'n3', 'n4']) nodes.push(await start(await prepare(name, '--member')))
  await time.pass(10_000)
  const cards = nodes.slice(1).map(({ name }) => pathOf(`${name}.json`))
  await command('n1', 'propose', 'add', ...cards, '--out', pathOf('next.json'))
  await time.pass(30_000)
  await command('copy', 'restore', pathOf('first.backup'), '--only-member')
  const oldKey = openKeyFile(pathOf('copy', 'voting-0.key'), 'voting key')
  const genuine = await certificateAt(nodes[1], 'alice')
  const forge = (changes: object): Certificate => {
    const content = { ...genuine.registration, ownerKey: thief.publicKey, devices: [], ...changes }
    const registration = signRegistration(
      content,
      thief,
      0,
      content.action === 'rotate' ? thief : undefined,
    )
    const unsigned = { registration, epoch: 0, round: 0, precommits: [] }
    return { ...unsigned, precommits: signBatch([precommitVoteOf(unsigned)], 0, 1, oldKey).proofs }
  }
  const claimOf = (name: string) =>
    forge({ name, sequence: 0, action: 'claim', previous: undefined })
  const takeover = forge({ sequence: 2, previous: genuine.registration.id })
  const header = { federationId: nodes[0].running.federationId, epoch: 0, issuedAtMs: Date.now() }
  const order = signOrderWithKeys(
    header,
    [{ kind: 'suspend', name: 'alice', reason: 'spam' }],
    [oldKey],
  )
  /** Stores certificates in a stopped node without any check, as versions before 0.4.0 did. */
  const storeAt = (name: string, ...some: Certificate[]) => {
    const store = openNameStore(pathOf(name, 'names.sqlite'))
    store.commit(
      {
        ...noWrites,
        certificates: some.map((certificate) => ({ certificate, storedAtMs: Date.now() })),
      },
      () => {},
    )
    store.close()
  }
  return { ...place, nodes, alice, genuine, forge, claimOf, takeover, order, storeAt }
}

await t.test('the keys of a closed epoch change nothing', async (t) => {
  const place = await growFederation(t)
  const { nodes, genuine, takeover, forge, claimOf, order, start, client, command } = place
  const { ownerKey } = genuine.registration
  const mirror = await start(await place.prepare('mirror', '--mirror'))
  await time.pass(20_000)
  matches(t, mirror.running.status(), { settled: true, synced: true, certificates: 2 })

  await t.test(
    'members refuse forgeries from a mirror and from the founder, and warn',
    async (t) => {
      const forgeries = [
        takeover,
        forge({ sequence: 2, previous: randomBytes(32) }),
        forge({ sequence: 9 }),
        claimOf('alice'),
        claimOf('free'),
      ]
      t.equal(warningsOf(nodes[1]), '')
      for (const sender of [mirror, nodes[0]]) {
        for (const certificate of forgeries) sender.broadcast({ kind: 'certificate', certificate })
        sender.broadcast({ kind: 'order', order })
      }
      await time.pass(120_000)
      for (const node of nodes) {
        matches(t, node.running.status(), {
          certificates: 2,
          contradicted: 0,
          exposed: [],
          synced: true,
        })
        t.match(warningsOf(node), /a certificate for 'free' of the closed epoch 0/)
        t.match(warningsOf(node), /an order for 'alice' of the closed epoch 0/)
      }
      const found = await lookUp(await client('bob', nodes[1]), 'alice')
      matches(t, found, { holder: { ownerKey }, freshness: byCheckpoint })
      t.equal(found.suspension, undefined)
    },
  )

  await t.test(
    'a node that was misled before it learned of the change discards the forgeries',
    async (t) => {
      place.storeAt('late', claimOf('alice'), claimOf('free'))
      let late = await start('late')
      await time.pass(30_000)
      t.match(warningsOf(late), /discarded a certificate/)
      await late.stop()
      late = await start('late')
      const { namesRoot } = nodes[0].running.status()
      matches(t, late.running.status(), { settled: true, names: 1, certificates: 2, namesRoot })
    },
  )

  await t.test("a corrupt copy of a rotation is found, and replaced by a member's", async (t) => {
    await nodes[3].stop()
    const registration = { ...genuine.registration, previousSignature: new Uint8Array(64).fill(1) }
    const database = new Database(place.pathOf('n4', 'names.sqlite'))
    database
      .prepare('UPDATE certificates SET bytes = ? WHERE sequence = 1')
      .run(encodeCertificate({ ...genuine, registration }))
    database.close()
    matches(t, await command('n4', 'verify'), {
      code: 1,
      stdout: /old owner key. It is registration 1 of alice/,
    })
    nodes[3] = await start('n4')
    await time.pass(30_000)
    t.strictSame(await certificateAt(nodes[3], 'alice'), genuine)
    t.equal(nodes[3].running.status().forgeries.brokenNames, 0)
    matches(t, await command('n4', 'verify'), { code: 0 })
  })

  await t.test(
    'a client that first asks just after a change of epoch expects checkpoints',
    async (t) => {
      for (const node of nodes)
        node.toPeer = (one) => (one.kind.startsWith('checkpoint') ? undefined : one)
      await command('n2', 'propose', 'renew', '--out', place.pathOf('renew.json'))
      for (const name of ['n3', 'n4']) await command(name, 'approve', place.pathOf('renew.json'))
      await time.pass(5_000)
      const early = await client('early', nodes[0])
      matches(t, await lookUp(early, 'alice'), {
        holder: { ownerKey },
        freshness: { by: 'quorum' },
      })
      for (const node of nodes.slice(1)) node.toClient = () => undefined
      t.ok(needsFreshnessNotice((await lookUp(early, 'alice')).freshness))
    },
  )

  await t.test('the restored backup cannot keep a newcomer in epoch 0', async (t) => {
    const others = createSimulatedFederation(t)
    await others.command('copy', 'restore', place.pathOf('first.backup'), '--only-member')
    const copy = await others.start('copy')
    await t.rejects(others.client('newcomer', copy, nodes[1]), {
      code: 'outdated',
      message: /members of epoch 2 that the invite names/,
    })
  })
})

await t.test(
  'a recovery removes a forgery that older versions have stored at all members',
  async (t) => {
    const { nodes, takeover, genuine, storeAt, start, command, client, pathOf } =
      await growFederation(t)
    for (const node of nodes) {
      await node.stop()
      storeAt(node.name, takeover)
    }
    const startAll = async () => {
      for (const [i, { name }] of nodes.entries()) nodes[i] = await start(name)
      await time.pass(30_000)
    }
    await startAll()
    t.match(warningsOf(nodes[1]), /1 stored name has a registration that does not follow .*: alice/)
    matches(t, await nodes[1].ask({ kind: 'lookup', name: 'alice' }), {
      kind: 'refusal',
      code: 'not-ready',
    })
    matches(t, await command('n2', 'verify'), { code: 1, stdout: /registration 2 of alice/ })
    for (const node of nodes) await node.stop()
    await recoverDirectories(nodes.map(({ name }) => pathOf(name)))
    await startAll()
    t.equal(warningsOf(nodes[1]), '')
    const { ownerKey } = genuine.registration
    matches(t, await lookUp(await client('bob', nodes[1]), 'alice', 'quorum'), {
      holder: { ownerKey, sequence: 1 },
    })
  },
)
