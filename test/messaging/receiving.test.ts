/** Tests receiving MLS messages that are late, duplicated, missing, forged or corrupted. */
import * as fc from 'fast-check'
import t from 'tap'
import {
  type ClientState,
  createCommit,
  createProposal,
  encodeMlsMessage,
  type PrivateMessage,
  type Proposal,
} from 'ts-mls'
import { protectApplicationData } from 'ts-mls/messageProtection.js'
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { keyRetentionLimitsFor } from '../../client/messaging/mls/engine.js'
import { encodeGroup, type MlsGroupHandle } from '../../client/messaging/mls/group.js'
import { groupMetadataType } from '../../client/messaging/mls/group-metadata.js'
import { decodeKeyPackage } from '../../client/messaging/mls/key-packages.js'
import { decryptAndVerifyMessage, readMessageHeader } from '../../client/messaging/mls/messages.js'
import { messagesPerLeafKeyMax } from '../../client/messaging/runtime/limits.js'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { matches } from '../support/matches.js'
import { type Device, encryptText, receiveExpecting, restarted, textOf, World } from './world.js'

async function pair(seed: number) {
  const world = new World(seed)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('no group')
  return { world, ada, bob, adas, bobs }
}

function encoded(privateMessage: PrivateMessage): Uint8Array {
  return encodeMlsMessage({ version: 'mls10', wireformat: 'mls_private_message', privateMessage })
}

t.test('within an epoch, messages decrypt in any order, with gaps, and only once', async (t) => {
  const { world, ada, bob, adas, bobs } = await pair(20)
  const messages: Uint8Array[] = []
  let [sender, receiver]: [MlsGroupHandle, MlsGroupHandle] = [adas, bobs]
  const count = 130
  for (let i = 0; i < count; i++) {
    const [next, message] = await encryptText(ada, sender, `number ${i}`)
    sender = next
    messages.push(message)
  }
  const last = messages.length - 1
  const order = [last, ...world.random.shuffled(messages.map((_, i) => i).slice(0, last))]
  for (const i of order) {
    const message = messages[i] as Uint8Array
    const heard = await receiveExpecting(bob, restarted(bob, receiver), message, 'application')
    t.equal(textOf(heard.content), `number ${i}`)
    receiver = heard.group
    t.equal((await decryptAndVerifyMessage(bob.engine, receiver, message)).kind, 'replayed')
  }
})

t.test(
  'keeps the key of a skipped message for a full epoch of messages, then discards it',
  async (t) => {
    const { ada, bob, adas, bobs } = await pair(21)
    const { retainKeysForGenerations: kept, maximumForwardRatchetSteps: steps } =
      keyRetentionLimitsFor(2)
    t.ok(kept > messagesPerLeafKeyMax, 'a device renews its keys before')
    let sender: MlsGroupHandle = adas
    const messages: Uint8Array[] = []
    const last = kept + 4
    for (let i = 0; i <= last; i++) {
      const [next, message] = await encryptText(ada, sender, `number ${i}`)
      sender = next
      messages.push(message)
    }
    let receiver = bobs
    for (const i of [messagesPerLeafKeyMax, 0, steps, last, 2]) {
      const heard = await receiveExpecting(bob, receiver, messages[i] as Uint8Array, 'application')
      t.equal(textOf(heard.content), `number ${i}`)
      receiver = restarted(bob, heard.group)
    }
    t.equal(
      (await decryptAndVerifyMessage(bob.engine, receiver, messages[1] as Uint8Array)).kind,
      'replayed',
    )
  },
)

t.test('decrypts messages of the last five epochs, but not older ones', async (t) => {
  const { ada, bob, adas, bobs } = await pair(22)
  let [sender, receiver]: [MlsGroupHandle, MlsGroupHandle] = [adas, bobs]
  const messages: Uint8Array[] = []
  const { retainKeysForEpochs: kept } = keyRetentionLimitsFor(2)
  const epochs = kept + 2
  for (let i = 0; i < epochs; i++) {
    const [said, message] = await encryptText(ada, sender, `epoch ${i}`)
    messages.push(message)
    const renewal = await createPendingMlsCommit(ada.engine, said, {})
    sender = renewal.next
    receiver = (await receiveExpecting(bob, receiver, renewal.commit, 'commit')).group
  }
  for (const [i, message] of messages.entries()) {
    const received = await decryptAndVerifyMessage(bob.engine, receiver, message)
    if (i < epochs - kept) {
      t.equal(received.kind, 'old-epoch', `epoch ${i}`)
    } else if (received.kind === 'application') {
      t.equal(textOf(received.content), `epoch ${i}`)
      receiver = restarted(bob, received.group)
      t.equal((await decryptAndVerifyMessage(bob.engine, receiver, message)).kind, 'replayed')
    } else t.fail(`epoch ${i}: ${received.kind}`)
  }
})

t.test(
  'reports a message that precedes its commit as early, and recognises its own echo',
  async (t) => {
    const { ada, bob, adas, bobs } = await pair(23)
    const renewal = await createPendingMlsCommit(ada.engine, adas, {})
    const [next, early] = await encryptText(ada, renewal.next, 'early')
    t.strictSame(await decryptAndVerifyMessage(bob.engine, bobs, early), {
      kind: 'future-epoch',
      epoch: 2,
    })
    const renewed = await receiveExpecting(bob, bobs, renewal.commit, 'commit')
    t.equal(
      textOf((await receiveExpecting(bob, renewed.group, early, 'application')).content),
      'early',
    )
    t.strictSame(await decryptAndVerifyMessage(ada.engine, next, early), { kind: 'own' })
    t.strictSame(await decryptAndVerifyMessage(ada.engine, renewal.current, renewal.commit), {
      kind: 'own',
    })
  },
)

t.test(
  'a member cannot impersonate another, even with that member’s encryption keys',
  async (t) => {
    const world = new World(24)
    const [ada, bob, eve] = [
      await world.device('ada'),
      await world.device('bob'),
      await world.device('eve'),
    ]
    const [adas, bobs, eves] = await world.groupOf([ada, bob, eve])
    if (!adas || !bobs || !eves) throw new Error('no group')
    const forged = await forge(eve, eves, 0, 'I am ada')
    t.strictSame(await decryptAndVerifyMessage(bob.engine, bobs, forged), {
      kind: 'undecryptable',
      reason: 'Signature invalid',
    })
    const mirrored = await forge(eve, eves, 1, 'I am you')
    t.strictSame(await decryptAndVerifyMessage(bob.engine, bobs, mirrored), { kind: 'own' })
    const nobody = await forge(eve, eves, 3, 'I am nobody')
    t.equal((await decryptAndVerifyMessage(bob.engine, bobs, nobody)).kind, 'undecryptable')
    const [, message] = await encryptText(ada, adas, 'I am')
    const heard = await receiveExpecting(bob, bobs, message, 'application')
    t.equal(heard.sender.name, 'ada', 'her key was not used up by the forgery')
  },
)

/**
 * Returns a message that eve's device signs, but that claims to come from `leaf` and is encrypted with that leaf's
 * keys.
 */
async function forge(
  { engine }: Device,
  { mls }: MlsGroupHandle,
  leaf: number,
  text: string,
): Promise<Uint8Array> {
  const { privateMessage } = await protectApplicationData(
    mls.signaturePrivateKey,
    mls.keySchedule.senderDataSecret,
    asciiBytes(text),
    new Uint8Array(),
    mls.groupContext,
    mls.secretTree,
    leaf,
    engine.config.paddingConfig,
    engine.suite,
  )
  return encoded(privateMessage)
}

t.test('all members reject commits that change more than members and keys', async (t) => {
  const { world, ada, bob, adas, bobs } = await pair(25)
  const facts = adas.mls.groupContext.extensions[0]?.extensionData as Uint8Array
  const grown = [
    { extensionType: groupMetadataType, extensionData: facts },
    { extensionType: 0xf001, extensionData: new Uint8Array() },
  ]
  const proposals: readonly Proposal[] = [
    { proposalType: 'group_context_extensions', groupContextExtensions: { extensions: [] } },
    { proposalType: 'group_context_extensions', groupContextExtensions: { extensions: grown } },
    {
      proposalType: 'reinit',
      reinit: {
        groupId: world.random.bytes(32),
        version: 'mls10',
        cipherSuite: ada.engine.suite.name,
        extensions: [],
      },
    },
    { proposalType: 0xf100, proposalData: new Uint8Array(3) } as Proposal,
  ]
  for (const proposal of proposals) {
    const made = await createCommit(
      { state: restarted(ada, adas).mls, cipherSuite: ada.engine.suite },
      { extraProposals: [proposal] },
    )
    const received = await decryptAndVerifyMessage(bob.engine, bobs, encodeMlsMessage(made.commit))
    t.equal(received.kind, 'undecryptable', JSON.stringify(proposal.proposalType))
  }
  const alone = await createProposal(
    restarted(ada, adas).mls,
    false,
    { proposalType: 'remove', remove: { removed: 1 } },
    ada.engine.suite,
  )
  t.equal(
    (await decryptAndVerifyMessage(bob.engine, bobs, encodeMlsMessage(alone.message))).kind,
    'undecryptable',
  )
  const [, message] = await encryptText(ada, adas, 'all is well')
  await receiveExpecting(bob, bobs, message, 'application')
})

t.test("a commit cannot change its sender's identity, even to a certified one", async (t) => {
  const { world, ada, bob, adas, bobs } = await pair(26)
  const other = await world.device('ada')
  // The leaf in the update path is copied from the tree, so the attacker changes it in its own copy of the tree.
  const state = restarted(ada, adas).mls
  const leaf = state.ratchetTree[0]
  if (leaf?.nodeType !== 'leaf') throw new Error('no leaf')
  const lying: ClientState = {
    ...state,
    ratchetTree: state.ratchetTree.with(0, {
      ...leaf,
      leaf: { ...leaf.leaf, signaturePublicKey: other.engine.mlsKey },
    }),
  }
  // The new device signs leaves (label "LeafNodeTBS"), and the old one signs everything else.
  const { signature } = ada.engine.suite
  const suite = {
    ...ada.engine.suite,
    signature: {
      ...signature,
      sign: (key: Uint8Array, message: Uint8Array) => {
        const isLeaf = Buffer.from(message).includes('LeafNodeTBS')
        return (isLeaf ? other : ada).engine.suite.signature.sign(key, message)
      },
    },
  }
  const made = await createCommit({ state: lying, cipherSuite: suite })
  const received = await decryptAndVerifyMessage(bob.engine, bobs, encodeMlsMessage(made.commit))
  t.strictSame(received, { kind: 'undecryptable', reason: 'It changes who its maker is.' })
})

t.test('a commit that adds two invalid key packages does not crash the process', async (t) => {
  const { world, ada, bob, adas, bobs } = await pair(28)
  const { signature } = ada.engine.suite
  // The sender of the commit accepts any signature.
  const suite = { ...ada.engine.suite, signature: { ...signature, verify: async () => true } }
  const lifetime = { notBefore: 0n, notAfter: (1n << 64n) - 1n }
  const extraProposals: Proposal[] = []
  for (const name of ['carol', 'dave']) {
    const own = await world.keyPackage(await world.device(name))
    const keyPackage = decodeKeyPackage(own.package)
    const leafNode = { ...keyPackage.leafNode, lifetime }
    extraProposals.push({
      proposalType: 'add',
      add: { keyPackage: { ...keyPackage, leafNode } },
    })
  }
  const state = restarted(ada, adas).mls
  const made = await createCommit({ state, cipherSuite: suite }, { extraProposals })
  const received = await decryptAndVerifyMessage(bob.engine, bobs, encodeMlsMessage(made.commit))
  t.strictSame(received, { kind: 'undecryptable', reason: 'Could not verify leaf node signature' })
})

t.test('corrupted bytes change no state and throw no error', async (t) => {
  const { ada, bob, adas, bobs } = await pair(27)
  const [said, message] = await encryptText(ada, adas, 'whole')
  const renewal = await createPendingMlsCommit(ada.engine, said, {})
  const saved = encodeGroup(bobs)
  const mutation = fc.record({
    frame: fc.constantFrom(message, renewal.commit),
    at: fc.nat(),
    flip: fc.integer({ min: 1, max: 255 }),
    cut: fc.option(fc.nat(), { nil: undefined }),
    more: fc.uint8Array({ maxLength: 3 }),
  })
  await fc.assert(
    fc.property(mutation, async ({ frame, at, flip, cut, more }) => {
      const bytes = Uint8Array.from([...frame, ...more])
      const place = at % frame.length
      bytes[place] = (bytes[place] ?? 0) ^ flip
      const end = cut === undefined ? bytes.length : cut % bytes.length
      const received = await decryptAndVerifyMessage(bob.engine, bobs, bytes.subarray(0, end))
      if (received.kind === 'application' || received.kind === 'commit') throw new Error('taken')
    }),
    { seed: 27, numRuns: 400 },
  )
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), async (bytes) => {
      readMessageHeader(bytes)
      return (await decryptAndVerifyMessage(bob.engine, bobs, bytes)).kind === 'undecryptable'
    }),
    { seed: 28, numRuns: 200 },
  )
  t.strictSame(encodeGroup(bobs), saved)
  const heard = await receiveExpecting(bob, bobs, message, 'application')
  t.strictSame((await receiveExpecting(bob, heard.group, renewal.commit, 'commit')).added, [])
})

t.test('does not decrypt a message of another group', async (t) => {
  const { world, ada, bob, adas, bobs } = await pair(29)
  const [others] = await world.groupOf([ada, bob])
  if (!others) throw new Error('no group')
  const [, message] = await encryptText(ada, others, 'elsewhere')
  matches(t, await decryptAndVerifyMessage(bob.engine, bobs, message), {
    kind: 'undecryptable',
    reason: /another/,
  })
  t.ok(adas)
})
