/** Tests MLS groups: creating, joining, changing, concurrent commits and serialisation. */
import t from 'tap'
import { encodeMlsMessage, generateKeyPackageWithKey } from 'ts-mls'
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { credentialFromName, suiteName } from '../../client/messaging/mls/engine.js'
import {
  createGroup,
  decodeGroup,
  describeGroup,
  encodeGroup,
  type MlsGroupHandle,
  wipeGroupSecrets,
} from '../../client/messaging/mls/group.js'
import { groupMetadataType } from '../../client/messaging/mls/group-metadata.js'
import { joinGroup } from '../../client/messaging/mls/joining.js'
import {
  lifetimeRoundedToDays,
  type OwnKeyPackage,
} from '../../client/messaging/mls/key-packages.js'
import {
  isEarlyClient,
  packagesAcceptFullText,
  supportsMessageStates,
} from '../../client/messaging/mls/leaf-capabilities.js'
import {
  decryptAndVerifyMessage,
  encryptApplicationMessage,
  readMessageHeader,
} from '../../client/messaging/mls/messages.js'
import { nextCommitOrder } from '../../client/messaging/mls/order.js'
import { asciiBytes, bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { matches } from '../support/matches.js'
import {
  type Device,
  dayMs,
  encryptText,
  nowMs,
  receiveExpecting,
  restarted,
  textOf,
  World,
} from './world.js'

t.test('three devices agree on the members and metadata of a group', async (t) => {
  const world = new World(1)
  const ada = await world.device('ada')
  const bob = await world.device('bob')
  const bobsPhone = await world.device('bob')
  const facts = world.facts({ title: 'Größe \u200d👍', creatorName: 'ada' })
  const groupId = world.random.bytes(32)
  const made = await createGroup(ada.engine, { groupId, ...facts }, nowMs)
  const packages = [await world.keyPackage(bob), await world.keyPackage(bobsPhone)] as const
  const change = { add: packages.map((one) => one.package) }
  const { commit: bytes, welcome, next } = await createPendingMlsCommit(ada.engine, made, change)
  if (welcome === undefined) throw new Error('nobody is welcome')
  const refs = readMessageHeader(welcome)
  matches(t, refs, { kind: 'welcome', keyPackageRefs: packages.map(({ ref }) => ref) })
  matches(t, readMessageHeader(bytes), {
    kind: 'private',
    groupId,
    epoch: 0,
    contentType: 'commit',
  })
  const bobs = await joinGroup(bob.engine, welcome, packages[0])
  const phones = await joinGroup(bobsPhone.engine, welcome, packages[1])
  t.strictSame(bobs.inviter, { leafIndex: 0, name: 'ada', deviceKey: ada.signer.publicKey })
  const members = [ada, bob, bobsPhone].map(({ name, signer }, leafIndex) => ({
    leafIndex,
    name,
    deviceKey: signer.publicKey,
  }))
  for (const [ownLeaf, group] of [next, bobs.group, phones.group].entries()) {
    const told = describeGroup(group)
    t.strictSame(told, {
      ...facts,
      groupId,
      epoch: 1,
      members,
      ownLeaf,
      isActive: true,
      roles: undefined,
      olderDevices: [],
      devicesWithoutUpkeep: [],
      upkeep: { neverUpdated: members.map(({ deviceKey }) => deviceKey) },
    })
  }
  const [, hello] = await encryptText(bobsPhone, phones.group, 'hello')
  const heard = await receiveExpecting(ada, next, hello, 'application')
  t.equal(textOf(heard.content), 'hello')
  t.strictSame(heard.sender, members[2])
  t.equal(heard.epoch, 1)
})

t.test(
  'a removed member learns of it and can no longer write, and a new one reads no old messages',
  async (t) => {
    const world = new World(2)
    const [ada, bob, eve] = [
      await world.device('ada'),
      await world.device('bob'),
      await world.device('eve'),
    ]
    let [adas, bobs, eves] = await world.groupOf([ada, bob, eve])
    if (!adas || !bobs || !eves) throw new Error('no group')
    const [eves2, late] = await encryptText(eve, eves, 'sent before')
    const removal = await createPendingMlsCommit(ada.engine, adas, { remove: [2] })
    wipeGroupSecrets(removal.current)
    adas = removal.next
    const told = await receiveExpecting(bob, bobs, removal.commit, 'commit')
    bobs = told.group
    t.equal(told.committer.name, 'ada')
    t.strictSame(
      told.removed.map(({ name, leafIndex }) => [name, leafIndex]),
      [['eve', 2]],
    )
    t.strictSame([told.added, told.isSelfRemoved], [[], false])
    const gone = await receiveExpecting(eve, eves2, removal.commit, 'commit')
    t.ok(gone.isSelfRemoved)
    t.notOk(describeGroup(restarted(eve, gone.group)).isActive)
    await t.rejects(encryptApplicationMessage(eve.engine, gone.group, asciiBytes('still here')), {
      code: 'not-owner',
    })
    const [adas2, secret] = await encryptText(ada, adas, 'without eve')
    matches(t, await decryptAndVerifyMessage(eve.engine, gone.group, secret), {
      kind: 'undecryptable',
    })
    const before = await receiveExpecting(bob, bobs, late, 'application')
    t.strictSame([textOf(before.content), before.sender.name], ['sent before', 'eve'])
    t.strictSame(
      before.audience.map(({ name }) => name),
      ['ada', 'bob', 'eve'],
    )

    const carl = await world.device('carl')
    const carls = await world.keyPackage(carl)
    const adding = await createPendingMlsCommit(bob.engine, before.group, { add: [carls.package] })
    const added = await receiveExpecting(ada, adas2, adding.commit, 'commit')
    t.strictSame(
      added.added.map(({ name, leafIndex }) => [name, leafIndex]),
      [['carl', 2]],
    )
    const joined = await joinGroup(carl.engine, adding.welcome ?? new Uint8Array(), carls)
    t.equal(joined.inviter.name, 'bob')
    matches(t, await decryptAndVerifyMessage(carl.engine, joined.group, secret), {
      kind: 'old-epoch',
    })
    await receiveExpecting(bob, adding.next, secret, 'application')
  },
)

t.test(
  'the loser of two concurrent commits discards its own, applies the winner and retries',
  async (t) => {
    const world = new World(3)
    const [ada, bob, carl] = [
      await world.device('ada'),
      await world.device('bob'),
      await world.device('carl'),
    ]
    const [adas, bobs, carls] = await world.groupOf([ada, bob, carl])
    if (!adas || !bobs || !carls) throw new Error('no group')
    const dora = await world.device('dora')
    const emil = await world.device('emil')
    const doras = await world.keyPackage(dora)
    const emils = await world.keyPackage(emil)
    const won = await createPendingMlsCommit(ada.engine, adas, { add: [doras.package] })
    const lost = await createPendingMlsCommit(bob.engine, bobs, {
      add: [emils.package],
      remove: [2],
    })
    wipeGroupSecrets(lost.next)
    const [current, meanwhile] = await encryptText(bob, lost.current, 'while it was open')
    const rebased = await receiveExpecting(bob, restarted(bob, current), won.commit, 'commit')
    const again = await createPendingMlsCommit(bob.engine, rebased.group, {
      add: [emils.package],
      remove: [2],
    })
    wipeGroupSecrets(won.current)
    const heard = await receiveExpecting(ada, won.next, meanwhile, 'application')
    const seen = await receiveExpecting(ada, heard.group, again.commit, 'commit')
    t.strictSame(
      seen.added.map(({ name }) => name),
      ['emil'],
    )
    t.strictSame(
      seen.removed.map(({ name }) => name),
      ['carl'],
    )
    const joined = await joinGroup(dora.engine, won.welcome ?? new Uint8Array(), doras)
    const dorasNext = await receiveExpecting(dora, joined.group, again.commit, 'commit')
    const last = await joinGroup(emil.engine, again.welcome ?? new Uint8Array(), emils)
    const [, greeting] = await encryptText(emil, last.group, 'here')
    for (const [device, group] of [
      [ada, seen.group],
      [bob, again.next],
      [dora, dorasNext.group],
    ] as const) {
      t.equal(
        textOf((await receiveExpecting(device, group, greeting, 'application')).content),
        'here',
      )
    }
    const stale = await receiveExpecting(carl, carls, won.commit, 'commit')
    t.ok((await receiveExpecting(carl, stale.group, again.commit, 'commit')).isSelfRemoved)
  },
)

t.test('the key of a commit is used only once, even if the commit is discarded', async (t) => {
  const world = new World(4)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('no group')
  const first = await createPendingMlsCommit(ada.engine, adas, {})
  const second = await createPendingMlsCommit(ada.engine, restarted(ada, first.current), {})
  const heard = await receiveExpecting(bob, bobs, second.commit, 'commit')
  t.equal(describeGroup(heard.group).epoch, 2)
  matches(t, await decryptAndVerifyMessage(bob.engine, heard.group, first.commit), {
    kind: 'old-epoch',
  })
  const [, message] = await encryptText(bob, heard.group, 'ok')
  t.equal(textOf((await receiveExpecting(ada, second.next, message, 'application')).content), 'ok')
})

t.test('refuses to reuse a spent group state', async (t) => {
  const world = new World(5)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('no group')
  const saved = encodeGroup(bobs)
  const [, message] = await encryptText(ada, adas, 'once')
  await t.rejects(encryptText(ada, adas, 'twice'), /used already/)
  const [alone] = await world.groupOf([ada])
  if (!alone) throw new Error('no group')
  const both = await Promise.allSettled([
    encryptText(ada, alone, 'this'),
    encryptText(ada, alone, 'and that'),
  ])
  t.strictSame(
    both.map(({ status }) => status),
    ['fulfilled', 'rejected'],
    'nor by two at once',
  )
  await t.rejects(createPendingMlsCommit(ada.engine, adas, {}), /used already/)
  await receiveExpecting(bob, bobs, message, 'application')
  await t.rejects(decryptAndVerifyMessage(bob.engine, bobs, message), /used already/)
  t.throws(() => encodeGroup(bobs), /used already/)
  const again = await receiveExpecting(bob, decodeGroup(bob.engine, saved), message, 'application')
  t.equal(textOf(again.content), 'once', 'what was saved can still read')
})

t.test('a saved group holds no private device key, and damaged bytes are rejected', async (t) => {
  const world = new World(6)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas] = await world.groupOf([ada, bob])
  if (!adas) throw new Error('no group')
  const bytes = encodeGroup(adas)
  t.notMatch(bytesToHex(bytes), bytesToHex(ada.privateKey))
  t.strictSame(encodeGroup(decodeGroup(ada.engine, bytes)), bytes)
  const before = bytesToHex(bytes)
  await encryptText(ada, decodeGroup(ada.engine, bytes), 'this overwrites a key')
  t.equal(bytesToHex(bytes), before, 'but not in the bytes that are the caller’s')
  t.throws(() => decodeGroup(ada.engine, bytes.subarray(1)), { code: 'unsupported-version' })
  t.throws(() => decodeGroup(ada.engine, bytes.subarray(0, -1)), { code: 'malformed' })
  t.throws(() => decodeGroup(ada.engine, new Uint8Array(0)), { code: 'unsupported-version' })
})

t.test('applies a late commit even if it adds a device that is no longer listed', async (t) => {
  const world = new World(17)
  const [ada, bob, eve, dan] = [
    await world.device('ada'),
    await world.device('bob'),
    await world.device('eve'),
    await world.device('dan'),
  ]
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('no group')
  const add = [(await world.keyPackage(eve)).package, (await world.keyPackage(dan)).package]
  const adding = await createPendingMlsCommit(ada.engine, adas, { add })
  const renewal = await createPendingMlsCommit(ada.engine, adding.next, {})
  for (const each of [ada, eve]) world.revoke(each)
  const added = await receiveExpecting(bob, bobs, adding.commit, 'commit')
  t.strictSame(
    added.added.map(({ name }) => name),
    ['eve', 'dan'],
  )
  const renewed = await receiveExpecting(bob, added.group, renewal.commit, 'commit')
  const [, message] = await encryptText(ada, renewal.next, 'still here')
  await receiveExpecting(bob, renewed.group, message, 'application')
})

t.test(
  'adds only certified devices, and changes nothing if certification cannot be checked',
  async (t) => {
    const world = new World(7)
    const [ada, bob, eve] = [
      await world.device('ada'),
      await world.device('bob'),
      await world.device('eve'),
    ]
    const [adas, bobs] = await world.groupOf([ada, bob])
    if (!adas || !bobs) throw new Error('no group')
    const eves = await world.keyPackage(eve)
    const dans = await world.keyPackage(await world.device('dan'))
    const add = [eves.package]
    world.certificationFault = new Error('no way to a node')
    // Add two devices whose checks both fail. An unhandled second rejection would end the process.
    const both = { add: [eves.package, dans.package] }
    await t.rejects(createPendingMlsCommit(ada.engine, adas, both), world.certificationFault)
    world.certificationFault = undefined
    const adding = await createPendingMlsCommit(ada.engine, adas, { add })
    world.certificationFault = new Error('no way to a node')
    const welcome = adding.welcome ?? new Uint8Array()
    await t.rejects(joinGroup(eve.engine, welcome, eves), world.certificationFault)
    world.certificationFault = undefined
    world.revoke(eve)
    await t.rejects(joinGroup(eve.engine, welcome, eves), { code: 'malformed' })
    await t.rejects(createPendingMlsCommit(bob.engine, bobs, { add }), { code: 'malformed' })
    const [, message] = await encryptText(bob, bobs, 'nothing happened')
    await receiveExpecting(ada, adding.current, message, 'application')
  },
)

t.test('rejects invalid changes and leaves the state unchanged', async (t) => {
  const world = new World(8)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas] = await world.groupOf([ada, bob])
  if (!adas) throw new Error('no group')
  const again = (await world.keyPackage(bob)).package
  for (const change of [
    { remove: [0] },
    { remove: [5] },
    { remove: [1, 1] },
    { add: [again] },
    { add: [new Uint8Array(5)] },
  ]) {
    await t.rejects(createPendingMlsCommit(ada.engine, adas, change), { code: 'malformed' })
  }
  const replaced = await createPendingMlsCommit(ada.engine, adas, { remove: [1], add: [again] })
  t.equal(describeGroup(replaced.next).members.length, 2, 'a device that lost its state comes back')
})

t.test('creates no group with metadata that members would reject', async (t) => {
  const world = new World(9)
  const ada = await world.device('ada')
  for (const [more, code] of [
    [{ kind: 'pair' as const }, 'malformed'],
    [{ title: 'a\nb' }, 'malformed'],
    [{ title: 'x'.repeat(65) }, 'oversized'],
    [{ title: '\u202eevil' }, 'malformed'],
    [{ creatorName: 'Ada' }, 'invalid-name'],
    [{ sequencerNodeKey: new Uint8Array(31) }, 'malformed'],
  ] as const) {
    await t.rejects(world.newGroup(ada, more), { code })
  }
  await t.rejects(
    createGroup(ada.engine, { groupId: new Uint8Array(16), ...world.facts() }, nowMs),
    { code: 'malformed' },
  )
  const longest = { title: '語'.repeat(64), creatorName: 'x'.repeat(64) }
  t.strictSame(describeGroup(await world.newGroup(ada, longest)).title, longest.title)
  t.equal(describeGroup(await world.newGroup(ada, { kind: 'pair', title: '' })).kind, 'pair')
})

t.test('works with the portable signatures that browsers use', async (t) => {
  const world = new World(10)
  const ada = await world.device('ada', portableSignatures)
  const bob = await world.device('bob')
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('no group')
  const [adas2, question] = await encryptText(ada, adas, 'there?')
  const heard = await receiveExpecting(bob, bobs, question, 'application')
  const [, answer] = await encryptText(bob, heard.group, 'here')
  t.equal(textOf((await receiveExpecting(ada, adas2, answer, 'application')).content), 'here')
})

t.test('only members can derive the ids of commit slots', async (t) => {
  const world = new World(11)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const groups = await world.groupOf([ada, bob])
  const placesOf = async ([adas, bobs]: readonly MlsGroupHandle[]) => {
    if (adas === undefined || bobs === undefined) throw new Error('two are in it')
    return [
      await nextCommitOrder(ada.engine, adas),
      await nextCommitOrder(bob.engine, bobs),
    ] as const
  }
  const [first, ofBob] = await placesOf(groups)
  t.strictSame(ofBob, first, 'both ask for the same place')

  const next = async ([adas, bobs]: readonly MlsGroupHandle[], add: readonly Uint8Array[] = []) => {
    if (adas === undefined || bobs === undefined) throw new Error('two are in it')
    const made = await createPendingMlsCommit(ada.engine, adas, { add })
    const { group } = await receiveExpecting(bob, bobs, made.commit, 'commit')
    return [made.next, group] as const
  }
  const second = await next(groups)
  const [place, again] = await placesOf(second)
  t.strictSame(again, place)
  t.notSame(place, first, 'another one after each change')
  const { groupId } = describeGroup(second[0])
  t.notSame(place.group, groupId)

  const { package: old } = await earlierPackage(await world.device('old'))
  t.notOk(packagesAcceptFullText([old]), 'nor titles')
  const withOld = await next(second, [old])
  t.strictSame(
    [0, 1, 2, 3].map((leaf) => isEarlyClient(withOld[0], leaf)),
    [false, false, true, false],
  )
  const places = await placesOf(withOld)
  const known = { group: groupId, epoch: 3 }
  t.strictSame(places, [known, known], 'with a device of an earlier version all ask as it does')
})

t.test("a leaf update announces the client's current capabilities", async (t) => {
  const world = new World(12)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const own = await earlierPackage(bob)
  const made = await createPendingMlsCommit(ada.engine, await world.newGroup(ada), {
    add: [own.package],
  })
  const { group: bobs } = await joinGroup(bob.engine, made.welcome ?? new Uint8Array(), own)
  t.strictSame([isEarlyClient(made.next, 1), supportsMessageStates(made.next, 1)], [true, false])
  const carol = await world.keyPackage(await world.device('carol'))
  const adding = await createPendingMlsCommit(bob.engine, bobs, { add: [carol.package] })
  const { group: after } = await receiveExpecting(ada, made.next, adding.commit, 'commit')
  t.ok(isEarlyClient(after, 1), 'who only adds has no new leaf')
  const renewal = await createPendingMlsCommit(bob.engine, adding.next, {})
  const { group: adas } = await receiveExpecting(ada, after, renewal.commit, 'commit')
  t.strictSame([isEarlyClient(adas, 1), supportsMessageStates(adas, 1)], [false, true])
  const [, answer] = await encryptText(bob, renewal.next, 'here')
  t.equal(textOf((await receiveExpecting(ada, adas, answer, 'application')).content), 'here')
})

t.test('one commit re-adds two devices that missed changes', async (t) => {
  const world = new World(13)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [phone, tablet] = [await world.device('carol'), await world.device('carol')]
  const [adas, bobs, phones] = await world.groupOf([ada, bob, phone, tablet])
  if (!adas || !bobs || !phones) throw new Error('no group')
  const packages = [await world.keyPackage(phone), await world.keyPackage(tablet)] as const
  const add = packages.map((one) => one.package)
  const renewal = await createPendingMlsCommit(ada.engine, adas, { add, remove: [2, 3] })
  const heard = await receiveExpecting(bob, bobs, renewal.commit, 'commit')
  t.strictSame(
    heard.added.map(({ leafIndex }) => leafIndex),
    [2, 3],
  )
  t.ok((await receiveExpecting(phone, phones, renewal.commit, 'commit')).isSelfRenewed)
  const back = await joinGroup(phone.engine, renewal.welcome ?? new Uint8Array(), packages[0])
  const [, hello] = await encryptText(phone, back.group, 'I am back')
  t.equal(
    textOf((await receiveExpecting(bob, heard.group, hello, 'application')).content),
    'I am back',
  )
})

/** Creates a key package as version `cc96a1a` does. */
async function earlierPackage({ engine }: Device): Promise<Omit<OwnKeyPackage, 'ref'>> {
  const { publicPackage, privatePackage } = await generateKeyPackageWithKey(
    credentialFromName(engine.name),
    {
      versions: ['mls10'],
      ciphersuites: [suiteName],
      extensions: [groupMetadataType, 10],
      proposals: [],
      credentials: ['basic'],
    },
    lifetimeRoundedToDays(nowMs, dayMs),
    [],
    { signKey: new Uint8Array(), publicKey: engine.mlsKey },
    engine.suite,
  )
  const { initPrivateKey, hpkePrivateKey } = privatePackage
  const secrets = concatBytes(Uint8Array.of(1), initPrivateKey, hpkePrivateKey)
  const wireformat = 'mls_key_package'
  const bytes = encodeMlsMessage({ version: 'mls10', wireformat, keyPackage: publicPackage })
  return { package: bytes, secrets }
}
