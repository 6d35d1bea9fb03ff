/** Tests backups: what is restored, what is not, and how a modified backup is rejected. */
import { chmodSync, createReadStream } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { findDeviceKey } from '../../client/library/messenger/own-names.js'
import { streamBackupPartsOf } from '../../client/store/backup.js'
import { type BackupPart, decodeBackup, encodeBackup } from '../../client/store/backup-content.js'
import { encryptBackupStream, readSealedBackupHeader } from '../../client/store/backup-file.js'
import { type Home, openHome } from '../../client/store/home.js'
import { restoreHomeFromBackup } from '../../client/store/restore.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { populateHome, text } from './populated-home.js'
import { claim } from './rig.js'
import { filled, smallFederation } from './small-federation.js'

const federation = smallFederation()

function home(t: { teardown(run: () => void): void }, folder: string): Home {
  const opened = openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost })
  t.teardown(() => opened.close())
  return opened
}

async function* each<Value>(values: Iterable<Value>): AsyncGenerator<Value, void, undefined> {
  yield* values
}

async function all<Value>(values: AsyncIterable<Value>): Promise<Value[]> {
  const found: Value[] = []
  for await (const one of values) found.push(one)
  return found
}

/** Returns the encrypted backup as it is written to disk. */
async function fileOf(parts: AsyncIterable<BackupPart>): Promise<Buffer> {
  return Buffer.concat(await all(encryptBackupStream(encodeBackup(parts), 'battery', scryptCost)))
}

async function partsOf(
  file: Uint8Array | AsyncIterable<Uint8Array>,
  passphrase = 'battery',
): Promise<AsyncIterable<BackupPart>> {
  const backup = await readSealedBackupHeader(
    file instanceof Uint8Array ? each([file]) : file,
    'it',
  )
  return decodeBackup(backup.format, await backup.open(passphrase), 'it')
}

/** Returns the content of a backup of this data directory, as lines of JSON. */
async function linesOf(home: Home): Promise<string[]> {
  const bytes = Buffer.concat(await all(encodeBackup(streamBackupPartsOf(home, 1))))
  return bytes.toString().trimEnd().split('\n')
}

async function livedIn(t: { teardown(run: () => void): void }, folder: string) {
  const lived = home(t, folder)
  return { lived, ...(await populateHome(lived)) }
}

t.test('restores keys, pins and history on a new device, but no group secrets', async (t) => {
  const folder = t.testdir({ a: {}, b: {} })
  for (const one of ['a', 'b']) chmodSync(join(folder, one), 0o700)
  const { lived, owner, device, history, pin, pair, group, registration } = await livedIn(
    t,
    join(folder, 'a'),
  )
  const content = (await linesOf(lived)).join()
  t.notOk(content.includes(Buffer.from(filled(77, 30)).toString('base64url')), 'no state')
  const devicePrivate = (await lived.keys.privateKey(device.publicKey)) ?? new Uint8Array()
  t.notOk(content.includes(Buffer.from(devicePrivate).toString('base64url')), 'no device key')
  const file = await fileOf(streamBackupPartsOf(lived, 1_795_228_759_123))
  t.notOk(file.includes('alice'), 'encrypted')
  t.equal(file.subarray(0, 17).toString(), 'rookery backup 2\n')

  t.strictSame(
    await all(await partsOf(file)),
    await all(streamBackupPartsOf(lived, 1_795_228_759_123)),
  )
  const restored = home(t, join(folder, 'b'))
  const {
    devices,
    facts,
    messages: count,
  } = await restoreHomeFromBackup(restored, await partsOf(file))
  const [made, ...others] = devices
  t.strictSame([others, facts.madeAtMs, count], [[], 1_795_228_759_123, 3])
  matches(t, made, { name: 'alice', isOwned: true })
  t.strictSame(made?.former, [device.publicKey])
  t.notSame(made?.publicKey, device.publicKey)
  t.strictSame((await restored.keys.signer(owner.publicKey))?.publicKey, owner.publicKey)
  t.equal(await restored.keys.signer(device.publicKey), undefined)
  t.equal(restored.setting('invite'), 'rookery:x')
  t.equal(restored.setting('shown abc'), undefined)
  t.equal((await restored.memory.loadManifests()).length, 1)
  t.equal((await restored.memory.loadNodes()).length, 1)
  t.strictSame((await restored.memory.loadCertificate('bob'))?.registration.name, 'bob')
  t.strictSame((await restored.memory.loadDraft('alice'))?.id, registration.id)

  const messages = await restored.messages('alice', made?.publicKey ?? new Uint8Array())
  const rows = await messages.page('history', '@bob', 100, 100)
  const lost = { state: 'failed', reason: /device .* lost/ } as const
  t.strictSame(
    rows.map(({ key }) => key),
    history.map(({ key }) => key).reverse(),
  )
  t.strictSame(rows[2], history[0])
  matches(t, rows[1]?.deliveries, { bob: lost })
  t.strictSame(rows[0], history[2])
  const news = await messages.page('news', '@bob', Number.MAX_SAFE_INTEGER, 10)
  t.strictSame(
    news.map(({ key }) => key),
    [history[2]?.key],
    'what was not shown there is new here',
  )
  t.strictSame(await messages.all('contacts'), [{ ...pin, addresses: {}, toldUntilMs: 0 }])
  const conversations = await messages.all('conversations')
  const without = { groups: [], requestTexts: 0 }
  t.strictSame(
    conversations.find(({ key }) => key === '@bob'),
    { ...pair, ...without, nextEndMs: 0 },
  )
  t.strictSame(
    conversations.find(({ kind }) => kind === 'group'),
    {
      ...group,
      standing: 'removed',
      isAwaited: true,
      successor: 'ef',
      ...without,
    },
  )
  t.strictSame(await messages.all('states'), [])
})

t.test('restores the records of deleted messages, and no other record', async (t) => {
  const folder = t.testdir({ a: {}, b: {} })
  for (const one of ['a', 'b']) chmodSync(join(folder, one), 0o700)
  const { lived, device } = await livedIn(t, join(folder, 'a'))
  const keyOf = (digit: string) => `amended @bob/bob/${digit.repeat(32)}`
  const deletions = [
    { key: keyOf('1'), isDeleted: true, shelf: 'deleted @bob', place: 7 },
    { key: `${keyOf('2')} 498674`, isDeleted: true },
    { key: keyOf('3'), isDeleted: true, shelf: 'seen', place: 8 },
  ]
  const others = [
    { key: keyOf('4'), reactions: {}, shelf: 'seen', place: 9 },
    { key: 'ab'.repeat(32), shelf: 'seen', place: 10 },
  ]
  const source = await lived.messages('alice', device.publicKey)
  await source.commit([...deletions, ...others].map((put) => ({ table: 'seen', put })))
  const restored = home(t, join(folder, 'b'))
  const file = await fileOf(streamBackupPartsOf(lived, 1))
  const { devices } = await restoreHomeFromBackup(restored, await partsOf(file))
  const rows = await (await restored.messages('alice', devices[0].publicKey)).all('seen')
  t.strictSame(
    rows.filter(({ key }) => key.startsWith('amended ')).sort((a, b) => (a.key < b.key ? -1 : 1)),
    deletions.map((row) => ({ ...row, ...(row.shelf && { place: 0 }) })),
  )
  t.notOk(rows.some(({ key }) => key === others[1].key))
})

t.test('restores nymCHAT accounts with their keys, contacts and messages', async (t) => {
  const folder = t.testdir({ a: {}, b: {} })
  for (const one of ['a', 'b']) chmodSync(join(folder, one), 0o700)
  const { lived } = await livedIn(t, join(folder, 'a'))
  const accounts = await lived.nymchat('server@gateway')
  const account = accounts.create('ada')
  const known = { ...account, isRegistered: true, serverKeys: [filled(9, 33)] }
  accounts.save(known)
  const memory = accounts.memory('ada')
  await memory.contacts.pin('bob', filled(2, 33))
  await memory.contacts.noteAddress('bob', 'bob@gateway')
  await memory.contacts.noteHistory('carol')
  const said = Array.from({ length: 450 }, (_, i) => ({
    ...({ peer: 'carol', direction: 'out', text: `hello ${i}`, atMs: 1, isDirect: false } as const),
    ...({ isVerified: true, isShown: true, outcome: 'accepted' } as const),
  }))
  memory.addAll(said)
  t.strictSame(
    (await lived.keys.list()).map(({ name }) => name),
    ['alice', 'alice'],
    'a name there is none of the home',
  )

  const restored = home(t, join(folder, 'b'))
  const { devices } = await restoreHomeFromBackup(
    restored,
    await partsOf(await fileOf(streamBackupPartsOf(lived, 1))),
  )
  t.equal(devices.length, 1, 'no device for it')
  t.strictSame(await restored.nymchatServers(), ['server@gateway'])
  const there = await restored.nymchat('server@gateway')
  t.strictSame(there.list(), [known])
  const remembered = there.memory('ada')
  t.strictSame(
    remembered.texts(),
    said.map((text, i) => ({ ...text, place: i + 1 })),
  )
  t.strictSame(remembered.contactList(), [
    { name: 'bob', key: filled(2, 33), hasHistory: false },
    { name: 'carol', key: undefined, hasHistory: true },
  ])
})

t.test('a long history is streamed when it is written and read', async (t) => {
  const folder = t.testdir({ a: {}, b: {} })
  for (const one of ['a', 'b']) chmodSync(join(folder, one), 0o700)
  const { lived, device } = await livedIn(t, join(folder, 'a'))
  const messages = await lived.messages('alice', device.publicKey)
  const long = Array.from({ length: 1_000 }, (_, i) => text(i + 4, { text: 'é'.repeat(4_000) }))
  await messages.commit(long.map((put) => ({ table: 'history', put })))

  let read = 0
  async function* counted() {
    for await (const part of streamBackupPartsOf(lived, 1)) {
      read += 1
      yield part
    }
  }
  const readBefore: number[] = []
  const pieces: Uint8Array[] = []
  for await (const piece of encryptBackupStream(encodeBackup(counted()), 'battery', scryptCost)) {
    readBefore.push(read)
    pieces.push(piece)
  }
  t.ok(pieces.length > 5, `${pieces.length} pieces`)
  const steps = readBefore.slice(1).map((count, i) => count - (readBefore[i] ?? 0))
  t.ok(Math.max(...steps) < 300, 'no piece waits for more than its own part of the history')

  let given = 0
  async function* pieceByPiece() {
    for (const piece of pieces) {
      given += 1
      yield piece
    }
  }
  const restored = home(t, join(folder, 'b'))
  const givenBefore: number[] = []
  async function* watched() {
    for await (const part of await partsOf(pieceByPiece())) {
      givenBefore.push(given)
      yield part
    }
  }
  t.equal((await restoreHomeFromBackup(restored, watched())).messages, 1_003)
  t.ok((givenBefore[300] ?? 0) < pieces.length - 2, 'the first are here before the last are read')
})

t.test('any modification is rejected with a reason', async (t) => {
  const pieceBytes = 1_048_576 + 28
  const content = filled(5, 2 * 1_048_576 + 10)
  const file = Buffer.concat(await all(encryptBackupStream(each([content]), 'battery', scryptCost)))
  t.equal(file.length, 96 + content.length + 3 * 28)
  const open = async (bytes: Uint8Array, passphrase = 'battery') => {
    const backup = await readSealedBackupHeader(each([bytes]), 'it')
    return Buffer.concat(await all(await backup.open(passphrase)))
  }
  const changed = (at: number, to?: number) => {
    const copy = Uint8Array.from(file)
    copy[at] = to ?? (copy[at] ?? 0) ^ 1
    return open(copy)
  }
  t.ok((await open(file)).equals(content))
  await t.rejects(open(file, 'wrong'), { code: 'passphrase', message: /wrong passphrase/ })
  await t.rejects(changed(0), { code: 'backup', message: 'it is not a Rookery backup.' })
  await t.rejects(changed(15, 0x33), {
    code: 'backup',
    message: /made with a newer version of Rookery/,
  })
  await t.rejects(changed(17, 31), { code: 'backup', message: /header is not valid/ })
  // A scrypt cost of 256 MiB is twice the default and is allowed. Half a GiB is too much.
  await t.rejects(changed(17, 19), { code: 'backup', message: /header is not valid/ })
  await t.rejects(changed(19, 255), { code: 'passphrase' })
  await t.rejects(changed(18, 0), { code: 'backup', message: /header is not valid/ })
  await t.rejects(changed(20), { code: 'passphrase', message: /or the file is damaged/ })
  for (let at = 36; at < 140; at++) {
    await t.rejects(changed(at), { code: at < 96 ? 'passphrase' : 'backup' }, `byte ${at}`)
  }
  await t.rejects(open(file.subarray(0, 60)), { message: /is incomplete/ })
  await t.rejects(open(new Uint8Array()), { message: /not a Rookery backup/ })

  const head = file.subarray(0, 96)
  const [first, second, third] = [0, 1, 2].map((i) => {
    return file.subarray(96 + i * pieceBytes, 96 + (i + 1) * pieceBytes)
  })
  if (!first || !second || !third) throw new Error('no pieces')
  const other = Buffer.concat(
    await all(encryptBackupStream(each([content]), 'battery', scryptCost)),
  )
  const cases: [what: string, pieces: Uint8Array[]][] = [
    ['cut off within a piece', [first, second, third.subarray(0, -1)]],
    ['cut off between pieces', [first, second]],
    ['cut off before the first', []],
    ['one is left out', [first, third]],
    ['two change places', [second, first, third]],
    ['one is there twice', [first, first, second, third]],
    ['something is added', [first, second, third, Uint8Array.of(1)]],
    [
      'one is of another backup',
      [first, other.subarray(96 + pieceBytes, 96 + 2 * pieceBytes), third],
    ],
  ]
  const damaged = { code: 'backup', message: /damaged or incomplete/ }
  for (const [what, pieces] of cases) {
    await t.rejects(open(Buffer.concat([head, ...pieces])), damaged, what)
  }
})

t.test('invalid content is rejected, and the error names the invalid part', async (t) => {
  const folder = t.testdir()
  chmodSync(folder, 0o700)
  const lines = await linesOf((await livedIn(t, folder)).lived)
  const decoded = (text: string) => all(decodeBackup('2', each([Buffer.from(text)]), 'it'))
  const refused = (line: number, change: (content: ReturnType<typeof JSON.parse>) => void) => {
    const content = JSON.parse(lines[line] ?? '')
    change(content)
    return decoded(`${lines.with(line, JSON.stringify(content)).join('\n')}\n`)
  }
  t.equal((await decoded(`${lines.join('\n')}\n`)).length, 4)
  const cases: [Promise<unknown>, RegExp][] = [
    [refused(0, (one) => delete one.facts.nodes), /line 1\.facts\.nodes is no list of bytes/],
    [refused(0, (one) => (one.facts.madeAtMs = '1')), /facts\.madeAtMs is no whole number/],
    [
      refused(0, (one) => (one.facts.ownerKeys[0].privateKey = 'x')),
      /facts\.ownerKeys\[0\]\.privateKey is no bytes/,
    ],
    [
      refused(0, (one) => (one.facts.accounts[0].conversations[0] = null)),
      /conversations\[0\] is no object/,
    ],
    [
      refused(0, (one) => one.facts.accounts[0].deletions.forMe.push('@bob/bob/xyz')),
      /the key of a deleted message is malformed/,
    ],
    [refused(1, (one) => (one.said.row.note = 'x')), /line 2\.said\.row\.note is no known word/],
    [refused(3, (one) => (one.said.row.deliveries.bob = 1)), /deliveries\.bob is no object/],
    [refused(2, (one) => delete one.said), /line 3\.nymchatSaid is no object/],
    [decoded(`${lines.toReversed().join('\n')}\n`), /line 1 is misplaced/],
    [decoded(`${lines[0]}\n${lines[0]}\n`), /line 2 is misplaced/],
    [decoded(lines.join('\n')), /its last line has no end/],
    [decoded(''), /it is empty/],
    [decoded('[\n'), /no readable content/],
    [decoded('\xff\n'), /no readable content/],
  ]
  for (const [outcome, message] of cases) await t.rejects(outcome, { code: 'backup', message })
})

t.test('a backup from an older version is still readable', async (t) => {
  const folder = t.testdir()
  chmodSync(folder, 0o700)
  const restored = home(t, folder)
  const file = createReadStream(repositoryFile('test/fixtures/backup-cc96a1a.rookery'))
  const parts = await partsOf(file, 'correct horse battery')
  const { devices, messages, facts } = await restoreHomeFromBackup(restored, parts)
  matches(t, devices, [{ name: 'alice', isOwned: true }])
  const [device] = devices
  const rows = await restored.messages('alice', device?.publicKey ?? new Uint8Array())
  t.strictSame([messages, facts.nymchat.length], [(await rows.all('history')).length, 0])
  t.ok(messages > 0)
})

t.test('invalid keys and certificates are rejected before they are used', async (t) => {
  const folder = t.testdir({ a: {}, b: {}, c: {} })
  for (const one of ['a', 'b', 'c']) chmodSync(join(folder, one), 0o700)
  const { lived } = await livedIn(t, join(folder, 'a'))
  const [first] = await all(streamBackupPartsOf(lived, 1))
  const facts = first !== undefined && 'facts' in first ? first.facts : undefined
  const [ownerKey] = facts?.ownerKeys ?? []
  if (facts === undefined || ownerKey === undefined) throw new Error('no key')
  const ownerKeys = [{ ...ownerKey, privateKey: filled(9) }]
  const wrongKey = each([{ facts: { ...facts, ownerKeys } }])
  await t.rejects(restoreHomeFromBackup(home(t, join(folder, 'b')), wrongKey), {
    code: 'backup',
    message: /owner key of 'alice' in the backup is damaged/,
  })
  const wrongCertificate = each([{ facts: { ...facts, certificates: [filled(1, 10)] } }])
  await t.rejects(restoreHomeFromBackup(home(t, join(folder, 'c')), wrongCertificate), {
    code: 'backup',
    message: /A certificate in the backup is damaged/,
  })
})

t.test(
  'a data directory that used the owner key as its device key is restored as a new device',
  async (t) => {
    const folder = t.testdir({ a: {}, b: {} })
    for (const one of ['a', 'b']) chmodSync(join(folder, one), 0o700)
    const lived = home(t, join(folder, 'a'))
    const owner = await lived.keys.create({ name: 'alice', purpose: 'owner' })
    const first = claim(federation, 'alice', { ownerKey: owner.publicKey }, owner)
    await lived.memory.saveCertificate(federation.certify(first))
    t.strictSame(await findDeviceKey(lived, 'alice', undefined, {}), owner.publicKey)

    const restored = home(t, join(folder, 'b'))
    const [made] = (await restoreHomeFromBackup(restored, streamBackupPartsOf(lived, 1))).devices
    t.strictSame(made?.former, [owner.publicKey])
    const device = made?.publicKey ?? new Uint8Array()
    // Otherwise both would fetch from one mailbox, and each would miss the envelopes that the other had fetched.
    t.equal(await findDeviceKey(restored, 'alice', undefined, {}), undefined)
    const devices = [owner.publicKey, device]
    const update = { action: 'update', sequence: 1, previous: first.id, devices } as const
    const second = claim(federation, 'alice', { ...update, ownerKey: owner.publicKey }, owner)
    await restored.memory.saveCertificate(federation.certify(second))
    t.strictSame(await findDeviceKey(restored, 'alice', undefined, {}), device)
  },
)
