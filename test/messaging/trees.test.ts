/**
 * Tests validating the ratchet tree that an inviter presents: valid trees, including ones with unmerged leaves, and
 * each kind of invalid tree.
 */
import t from 'tap'
import { createCommit, decodeGroupState, encodeMlsMessage, type GroupContext } from 'ts-mls'
import { encodeGroupState } from 'ts-mls/clientState.js'
import type { RatchetTree } from 'ts-mls/ratchetTree.js'
import { treeHashRoot } from 'ts-mls/treeHash.js'
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { encodeGroup, type MlsGroupHandle } from '../../client/messaging/mls/group.js'
import { decodeState } from '../../client/messaging/mls/group-decoding.js'
import { joinGroup } from '../../client/messaging/mls/joining.js'
import { decodeKeyPackage } from '../../client/messaging/mls/key-packages.js'
import { decryptAndVerifyMessage } from '../../client/messaging/mls/messages.js'
import { expectValidTree } from '../../client/messaging/mls/tree-checks.js'
import { matches } from '../support/matches.js'
import { encryptionKeyOf, withCopiedKey } from './copied-key.js'
import { type Device, receiveExpecting, World } from './world.js'

/**
 * Builds a group of eight leaves. Leaf 3 is removed and filled again, and then leaf 4 updates its keys. As a result,
 * leaf 3 is unmerged at the parent of leaves 0 to 3, and merged at the root.
 */
async function grownGroup(world: World) {
  const devices: Device[] = []
  for (let i = 0; i < 8; i++) devices.push(await world.device(`member-${i}`))
  const [first, ...others] = devices
  if (first === undefined) throw new Error('nobody')
  /** The members whose group state is kept up to date. The others exist only in the tree. */
  const acting = [0, 1, 4, 5]
  const groups: (MlsGroupHandle | undefined)[] = await world.groupOf([first, ...others])
  const change = async (by: number, make: Parameters<typeof createPendingMlsCommit>[2]) => {
    const [device, group] = [devices[by], groups[by]]
    if (device === undefined || group === undefined) throw new Error('no member')
    const made = await createPendingMlsCommit(device.engine, group, make)
    for (const [i, other] of groups.entries()) {
      const receiver = devices[i]
      if (i === by || !acting.includes(i)) continue
      if (other === undefined || receiver === undefined) throw new Error('no member')
      groups[i] = (await receiveExpecting(receiver, other, made.commit, 'commit')).group
    }
    groups[by] = made.next
    return made
  }
  await change(0, { remove: [3] })
  const filler = await world.device('filler')
  await change(1, { add: [(await world.keyPackage(filler)).package] })
  await change(4, {})
  const { ratchetTree, groupContext } = (groups[0] as MlsGroupHandle).mls
  return { first, ratchetTree, groupContext, change }
}

const world = new World(90)
const grown = await grownGroup(world)

type Leaf = Extract<NonNullable<RatchetTree[number]>, { nodeType: 'leaf' }>
type Parent = Extract<NonNullable<RatchetTree[number]>, { nodeType: 'parent' }>

t.test(
  'a tree whose parents list different unmerged leaves is valid and can be joined',
  async (t) => {
    const world = new World(90)
    const { ratchetTree, change } = await grownGroup(world)
    const unmerged = [3, 7].map((i) => (ratchetTree[i] as Parent).parent.unmergedLeaves)
    t.strictSame(unmerged, [[3], []])
    const joiner = await world.device('joiner')
    const own = await world.keyPackage(joiner)
    const { welcome } = await change(5, { add: [own.package] })
    t.equal(
      (await joinGroup(joiner.engine, welcome ?? new Uint8Array(), own)).inviter.name,
      'member-5',
    )
  },
)

t.test('rejects invalid trees, each with its reason', async (t) => {
  const { first, ratchetTree, groupContext } = grown
  const { engine } = first
  const leafAt = (i: number) => ratchetTree[i] as Leaf
  const parentAt = (i: number) => ratchetTree[i] as Parent
  const leaf = (i: number, more: Partial<Leaf['leaf']>): RatchetTree =>
    ratchetTree.with(i, { ...leafAt(i), leaf: { ...leafAt(i).leaf, ...more } as Leaf['leaf'] })
  const parent = (i: number, more: Partial<Parent['parent']>): RatchetTree =>
    ratchetTree.with(i, { ...parentAt(i), parent: { ...parentAt(i).parent, ...more } })
  const key = (i: number) => leafAt(i).leaf.hpkePublicKey
  await expectValidTree(engine, ratchetTree, groupContext)
  const wide = ratchetTree.concat(Array.from({ length: 512 - 15 - 1 }, () => undefined))
  const cases: readonly [RatchetTree, RegExp][] = [
    [wide, /too large/],
    [ratchetTree.with(1, leafAt(0)), /out of its place/],
    [ratchetTree.with(0, parentAt(3)), /out of its place/],
    [parent(3, { unmergedLeaves: [3, 2] }), /out of order/],
    [parent(3, { unmergedLeaves: [3, 3] }), /out of order/],
    [parent(3, { unmergedLeaves: [5] }), /no leaf/],
    [parent(3, { unmergedLeaves: [99] }), /no leaf/],
    [parent(7, { unmergedLeaves: [1] }), /merged further down/],
    [leaf(0, { hpkePublicKey: key(4) }), /there twice/],
    [parent(3, { hpkePublicKey: key(4) }), /there twice/],
    [leaf(0, { signaturePublicKey: leafAt(4).leaf.signaturePublicKey }), /there twice/],
    [parent(7, { parentHash: Uint8Array.of(1) }), /parent hash/],
    [parent(3, { parentHash: new Uint8Array(32) }), /parent hash/],
    // The last committer's leaf is covered by no parent hash, so only the signature check can catch these changes.
    [leaf(8, { signature: new Uint8Array(70) }), /not signed/],
    [
      leaf(8, { credential: { credentialType: 'basic', identity: Uint8Array.of(0x61) } }),
      /not signed/,
    ],
  ]
  for (const [tree, reason] of cases) {
    const context: GroupContext = {
      ...groupContext,
      treeHash: await treeHashRoot(tree, engine.suite.hash).catch(() => groupContext.treeHash),
    }
    await t.rejects(expectValidTree(engine, tree, context), { message: reason }, String(reason))
  }
  const elsewhere = { ...groupContext, treeHash: new Uint8Array(32) }
  await t.rejects(expectValidTree(engine, ratchetTree, elsewhere), /not the one of the group/)
  const otherGroup = { ...groupContext, groupId: new Uint8Array(32) }
  await t.rejects(expectValidTree(engine, ratchetTree, otherGroup), /not signed/)
})

t.test("a device that has copied a member's key cannot be added to a group", async (t) => {
  const world = new World(91)
  const names = ['ada', 'bob', 'carl', 'mallory', 'dora'] as const
  const [ada, bob, carl, mallory, dora] = await Promise.all(names.map((name) => world.device(name)))
  if (!ada || !bob || !carl || !mallory || !dora) throw new Error('nobody')
  const [adas, bobs, carls] = await world.groupOf([ada, bob, carl])
  if (!adas || !bobs || !carls) throw new Error('no group')
  const own = await world.keyPackage(mallory)
  const copied = await withCopiedKey(mallory.engine, own.package, encryptionKeyOf(adas, 1))
  const fault = /'mallory' has the encryption key of 'bob'/
  await t.rejects(createPendingMlsCommit(ada.engine, adas, { add: [copied] }), { message: fault })

  // A member with an older client, which lacks this check, adds mallory.
  const proposal = { proposalType: 'add', add: { keyPackage: decodeKeyPackage(copied) } } as const
  const context = { state: adas.mls, cipherSuite: ada.engine.suite }
  const earlier = await createCommit(context, { extraProposals: [proposal] })
  const refused = await decryptAndVerifyMessage(bob.engine, bobs, encodeMlsMessage(earlier.commit))
  matches(t, refused, { kind: 'undecryptable', reason: fault })

  const broken: MlsGroupHandle = { mls: earlier.newState }
  await t.rejects(
    createPendingMlsCommit(ada.engine, broken, { add: [(await world.keyPackage(dora)).package] }),
    { message: fault },
    'whose fault it is is said to whoever was in such a group before',
  )
  const mended = await createPendingMlsCommit(ada.engine, broken, { remove: [3] })
  const doras = await world.keyPackage(dora)
  const added = await createPendingMlsCommit(ada.engine, mended.next, { add: [doras.package] })
  t.equal(
    (await joinGroup(dora.engine, added.welcome ?? new Uint8Array(), doras)).inviter.name,
    'ada',
  )
})

t.test('after each change, a group serialises to the same bytes as with ts-mls', async (t) => {
  const world = new World(91)
  const { change } = await grownGroup(world)
  const newcomer = await world.device('newcomer')
  const packages = [(await world.keyPackage(newcomer)).package]
  for (const make of [{ add: packages }, {}, { remove: [1] }]) {
    const { next } = await change(0, make)
    t.strictSame(encodeGroup(next).subarray(1), encodeGroupState(next.mls))
    const bytes = encodeGroupState(next.mls)
    t.strictSame(decodeState(bytes, 0), decodeGroupState(bytes, 0))
    // A cached node must not depend on the bytes from which it was decoded.
    bytes.fill(0)
    t.equal(next.mls.historicalReceiverData.size > 0, true)
  }
})
