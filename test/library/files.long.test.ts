/** Tests sending pictures and files through a real node with a blob store, over an in-memory network. */
import { randomBytes } from 'node:crypto'
import { createReadStream, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import t, { type Test } from 'tap'
import { newMessageId } from '../../client/library/chats/message-id.js'
import { saveFile } from '../../client/library/chats/save-file.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import type { CommonOptions, Rookery, RookeryEvent } from '../../client/library/rookery.js'
import type { AttachedFile } from '../../client/messaging/content/attached-file.js'
import { openPollText } from '../../client/messaging/conversations/open-poll.js'
import { fileSizeMax } from '../../client/messaging/files/encrypted-chunks.js'
import { NothingSavedError } from '../../client/messaging/store/message-store.js'
import {
  createMemoryNetwork,
  type MemoryNetwork,
  type MemoryPace,
} from '../../client/mixnet/memory-carrier.js'
import { openHome } from '../../client/store/home.js'
import { defaultSettings } from '../../node/settings.js'
import type { RunningNode } from '../../node/start-node.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startTestNode } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { repositoryFile } from '../support/vectors.js'

const cheap = { costLog2: 4, blockSize: 8, parallelism: 1 }

interface Person {
  readonly rookery: Rookery
  readonly events: RookeryEvent[]
}

/**
 * Opens a user and registers `name`. As in a real program, the user has one main transport, and separate ones that
 * cannot be linked to it.
 */
async function enter(
  { network, node }: { readonly network: MemoryNetwork; readonly node: RunningNode },
  name: string,
  place: HomeStorage = createInMemoryStorage(),
  options: CommonOptions = {},
  pace?: MemoryPace,
): Promise<Person> {
  const events: RookeryEvent[] = []
  const rookery = await openInPlace({
    place: { ...place, close: () => {} },
    invite: parseInvite(node.invite),
    ways: {
      openCarrier: (carrier) => network.open(carrier),
      openSeparateCarrier: (carrier) => network.open(carrier, undefined, pace),
    },
    settings: {},
    options: { onEvent: (event) => events.push(event), ...options },
  })
  t.teardown(() => rookery.close())
  await rookery.register(name)
  return { rookery, events }
}

/** Starts a node, and registers alice, bob and carol there. */
async function threePeople(t: Test): Promise<[Person, Person, Person]> {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now })
  return [
    await enter({ network, node }, 'alice'),
    await enter({ network, node }, 'bob'),
    await enter({ network, node }, 'carol'),
  ]
}

async function contentOf(rookery: Rookery, key: string): Promise<Buffer> {
  const parts: Uint8Array[] = []
  for await (const part of rookery.fileOf(key, { timeoutMs: 20_000 })) parts.push(part)
  return Buffer.concat(parts)
}

async function nextOf({ rookery }: Person) {
  for await (const message of rookery.messages()) {
    await message.done()
    return message
  }
  throw new Error('It was closed.')
}

const progressOf = ({ events }: Person) => events.filter((event) => event.kind === 'file-progress')

/** Returns the number of bytes transferred according to the latest progress event. */
const lastBytes = (person: Person) => progressOf(person).at(-1)?.doneBytes ?? 0

const picture = (length: number) =>
  Buffer.concat([Buffer.from('\xff\xd8\xff', 'latin1'), randomBytes(length - 3)])

t.test('transfers a picture, which both sides can then read offline', async (t) => {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now })
  const [alice, bob] = [
    await enter({ network, node }, 'alice'),
    await enter({ network, node }, 'bob'),
  ]
  const content = picture(300_000)
  const preview = new Uint8Array(randomBytes(500))
  const file = new File([content], '../tea.html', { type: 'text/html' })
  const options = { text: 'Our tea', preview, width: 40, height: 30 }
  const sent = await alice.rookery.sendFile('Bob', file, options)
  matches(t, sent, { text: 'Our tea', state: /stored|delivered/ })
  t.equal(sent.upload, undefined, 'all of it is at the node')
  const heard = await nextOf(bob)
  matches(t, heard, {
    text: 'Our tea',
    file: { type: 'image/jpeg', name: 'tea.html', size: 300_000, width: 40, height: 30 },
  })
  t.ok(content.equals(await contentOf(bob.rookery, heard.key)))
  matches(t, progressOf(bob).at(-1), {
    state: 'done',
    direction: 'down',
    doneBytes: 300_000,
    bytes: 300_000,
  })
  t.strictSame(await bob.rookery.filesUnderWay(), [])
  network.interrupt()
  t.ok(content.equals(await contentOf(bob.rookery, heard.key)), 'it is here now')
  t.ok(content.equals(await contentOf(alice.rookery, sent.key)), 'and where it came from')
  network.restore()
})

t.test('strips location metadata from photos sent to contacts and groups', async (t) => {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now })
  const { rookery } = await enter({ network, node }, 'alice')
  await enter({ network, node }, 'bob')
  const photo = readFileSync(repositoryFile('test/fixtures/photos/lake.heic'))
  const { key: group } = await rookery.groups.create('Walks', ['bob'])
  const written = { wait: 'written' } as const
  const isTelling = async ({ key }: { readonly key: string }) =>
    (await contentOf(rookery, key)).includes('GPSLatitude')
  const options = {
    ...written,
    preview: readFileSync(repositoryFile('test/fixtures/photos/lake.webp')),
  }
  const sent = await rookery.sendFile('bob', new Blob([photo]), options)
  t.notOk(await isTelling(sent))
  t.notOk(Buffer.from(sent.file?.preview ?? []).includes('GPSLatitude'), 'also the small one')
  t.notOk(await isTelling(await rookery.groups.sendFile(group, photo, written)))
  const whole = { ...written, keepDetails: true }
  t.ok(await isTelling(await rookery.groups.sendFile(group, photo, whole)))
  await t.rejects(rookery.sendFile('bob', photo.subarray(0, 700)), { code: 'invalid-input' })
})

t.test('forwards texts and files as new messages, and says what cannot be forwarded', async (t) => {
  const [alice, bob, carol] = await threePeople(t)
  const question = await alice.rookery.send('bob', 'Tea?')
  await nextOf(bob)
  await alice.rookery.send('bob', 'At five', { replyTo: question.id })
  const text = await nextOf(bob)
  await bob.rookery.acceptRequest('@alice')
  await bob.rookery.react(text.key, '👍')
  await bob.rookery.forward(text.key, '@Carol')
  const copy = await nextOf(carol)
  matches(t, copy, { sender: 'bob', text: 'At five', isForwarded: true })
  t.strictSame([copy.replyTo, copy.reactions], [undefined, undefined])

  const content = picture(100_000)
  const album = { id: newMessageId(), index: 0, count: 2 }
  const described = { name: 'tea.jpg', preview: new Uint8Array(9).fill(1), width: 40, height: 30 }
  await alice.rookery.sendFile('bob', content, { ...described, text: 'Our tea', album })
  const original = await nextOf(bob)
  t.strictSame([original.album, original.isForwarded], [album, undefined])
  await bob.rookery.forward(original.key, '@carol')
  const forwarded = await nextOf(carol)
  matches(t, forwarded, { text: 'Our tea', isForwarded: true, file: described })
  t.equal(forwarded.album, undefined)
  t.notSame(forwarded.file?.id, original.file?.id)
  t.notSame(forwarded.file?.key, original.file?.key)
  await bob.rookery.deleteForMe([original.key])
  matches(
    t,
    bob.events.findLast(({ kind }) => kind === 'message-removed'),
    { key: original.key },
  )
  t.ok(content.equals(await contentOf(carol.rookery, forwarded.key)))

  const written = { wait: 'written' } as const
  const { key: group } = await bob.rookery.groups.create('Tea', ['carol'])
  const photo = readFileSync(repositoryFile('test/fixtures/photos/lake.heic'))
  const own = await bob.rookery.sendFile('alice', photo, { ...written, keepDetails: true })
  const inGroup = await bob.rookery.forward(own.key, group, { ...written, album })
  matches(t, inGroup, { conversation: group, isForwarded: true, album })
  t.notOk((await contentOf(bob.rookery, inGroup.key)).includes('GPSLatitude'))

  const poll = await bob.rookery.send('carol', openPollText('Tea?', ['Yes', 'No']), written)
  const [note] = await bob.rookery.history(group)
  await bob.rookery.deleteForAll(own.key)
  for (const [key, message] of [
    [poll.key, /^A poll cannot/],
    [note?.key ?? '', /^A system message cannot/],
    [own.key, /^This message was deleted/],
    [original.key, /^Message not found/],
  ] as const) {
    await t.rejects(bob.rookery.forward(key, '@carol'), { message })
  }
  await t.rejects(bob.rookery.forward(text.key, 'carol'), { message: /write '@name'/ })
  for (const wrong of [{ index: 2 }, { count: 11 }, { id: 'tea' }, { id: 'ab' }]) {
    const options = { album: { ...album, ...wrong } }
    await t.rejects(bob.rookery.sendFile('carol', content, options), { code: 'invalid-input' })
  }

  // No node has a file with this id, as after its expiry.
  const file = { ...(original.file as AttachedFile), id: new Uint8Array(randomBytes(32)) }
  const expired = await (await alice.rookery.messenger()).send('bob', '', { file })
  await t.rejects(alice.rookery.forward(expired.key, '@carol', { timeoutMs: 500 }), {
    code: 'timeout',
    message: /it has expired/,
  })
  t.strictSame(await alice.rookery.history('@carol'), [])
})

t.test('an upload resumes after a restart, and the file can be read meanwhile', async (t) => {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now })
  const slow = { messagesPerSecond: 30 }
  const folder = join(t.testdir(), 'alice')
  const home = () =>
    openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost: cheap })
  const first = home()
  const alice = await enter({ network, node }, 'alice', first, {}, slow)
  const bob = await enter({ network, node }, 'bob')
  const content = picture(2_000_000)
  const sent = await alice.rookery.sendFile('bob', content, { wait: 'written', name: 'tea.jpg' })
  matches(t, sent, { upload: { state: 'waiting' }, file: { name: 'tea.jpg' } })
  const heard = await nextOf(bob)
  const read = contentOf(bob.rookery, heard.key)
  while (lastBytes(alice) === 0) await pause(20)
  await alice.rookery.close()
  const before = lastBytes(alice)
  t.ok(before > 0 && before < content.length, 'in the middle')
  first.close()
  const again = home()
  t.teardown(() => again.close())
  const later = await enter({ network, node }, 'alice', again)
  matches(t, await later.rookery.history('@bob'), [{ upload: { state: 'waiting' } }])
  t.ok(content.equals(await read))
  while ((await later.rookery.history('@bob'))[0]?.upload !== undefined) await pause(20)
  const [begun] = progressOf(later).filter(({ state }) => state === 'going')
  t.ok((begun?.doneBytes ?? 0) >= before, 'what was there is not sent again')
  await later.rookery.close()
})

t.test('a failed upload reports its reason and can be retried', async (t) => {
  const network = createMemoryNetwork()
  const shelf = { ...defaultSettings.shelf, bytesPerName: 60_000 }
  const node = await startTestNode(t, { network, clock: Date.now, settings: { shelf } })
  const alice = await enter({ network, node }, 'alice')
  const bob = await enter({ network, node }, 'bob')
  const failed = { upload: { state: 'failed', reason: /./ } }
  const sent = await alice.rookery.sendFile('bob', picture(100_000), { text: 'Look' })
  matches(t, sent, failed)
  matches(t, await alice.rookery.history('@bob'), [failed])
  matches(t, await nextOf(bob), { text: 'Look' }, 'the message is there')
  await alice.rookery.retryFile(sent.key)
  matches(t, await alice.rookery.history('@bob'), [{ upload: {} }])
  while (progressOf(alice).filter(({ state }) => state === 'failed').length < 2) await pause(20)
  matches(t, await alice.rookery.history('@bob'), [failed])
  t.equal((await alice.rookery.sendFile('bob', picture(20_000))).upload, undefined)
  await t.rejects(alice.rookery.retryFile('@bob/alice/00'), { code: 'unknown-name' })
})

t.test('a blocked stranger cannot use up the quota for the files of contacts', async (t) => {
  const network = createMemoryNetwork()
  const shelf = { ...defaultSettings.shelf, bytesPerName: 110_000 }
  const node = await startTestNode(t, { network, clock: Date.now, settings: { shelf } })
  const alice = await enter({ network, node }, 'alice')
  const bob = await enter({ network, node }, 'bob')
  const mallory = await enter({ network, node }, 'mallory')
  await alice.rookery.send('bob', 'Send me the photo')
  await nextOf(bob)
  const { key } = await alice.rookery.groups.create('Walks', ['bob'])
  await alice.rookery.groups.send(key, 'Welcome')
  await until(async () => (await bob.rookery.groups.list()).length === 1, 'the invitation')
  await bob.rookery.groups.accept(key)
  await mallory.rookery.send('alice', 'Hi')
  await nextOf(alice)
  await alice.rookery.contacts.block('mallory')

  const states: (string | undefined)[] = []
  for (let i = 0; i < 3; i++) {
    states.push((await mallory.rookery.sendFile('alice', picture(20_000))).upload?.state)
  }
  t.strictSame(states, [undefined, undefined, 'failed'])
  t.equal((await bob.rookery.sendFile('alice', picture(20_000))).upload, undefined)
  t.equal((await bob.rookery.groups.sendFile(key, picture(20_000))).upload, undefined)
})

t.test('sends no message if the file is too large or the local disk is full', async (t) => {
  const network = createMemoryNetwork()
  const node = await startTestNode(t, { network, clock: Date.now })
  const place = createInMemoryStorage()
  let piecesLeft = 2
  const full: HomeStorage = {
    ...place,
    async messages(...account) {
      const memory = await place.messages(...account)
      return {
        ...memory,
        async commit(changes) {
          const isPiece = changes.some((change) => change.table === 'pieces' && 'put' in change)
          if (isPiece && piecesLeft-- === 0) throw new NothingSavedError('the disk is full')
          await memory.commit(changes)
        },
      }
    },
  }
  const alice = await enter({ network, node }, 'alice', full)
  await enter({ network, node }, 'bob')
  const { rookery } = alice
  await t.rejects(rookery.sendFile('bob', picture(1_500_000)), { code: 'memory', message: /full/ })
  const large = new Blob([new Uint8Array(fileSizeMax + 1)])
  await t.rejects(rookery.sendFile('bob', large), { code: 'invalid-input', message: /10 MB/ })
  await t.rejects(rookery.sendFile('nobody', picture(10)), { code: 'unknown-name' })
  await t.rejects(rookery.sendFile('bob', 'tea.jpg' as never), { code: 'invalid-input' })
  t.strictSame(await rookery.history('@bob'), [])
  const messages = await place.messages(
    'alice',
    (await place.keys.list())[0]?.publicKey ?? picture(9),
  )
  t.strictSame([await messages.all('files'), await messages.all('pieces')], [[], []])
})

t.test(
  'uploads a file once for a whole group, and recipients save it to the chosen folder',
  async (t) => {
    const [alice, bob, carol] = await threePeople(t)
    const group = await alice.rookery.groups.create('Walks', ['bob', 'carol'])
    const folder = t.testdir({ here: {}, 'map.txt': 'The way to the lake' })
    const map = createReadStream(join(folder, 'map.txt'))
    await alice.rookery.groups.sendFile(group.key, map)
    for (const person of [bob, carol]) {
      const heard = await nextOf(person)
      matches(t, heard, { text: '', file: { type: 'text/plain', name: 'map.txt' } })
      const named = {
        ...heard,
        ...(heard.file && { file: { ...heard.file, name: '../../map.txt' } }),
      }
      await saveFile(person.rookery, named, join(folder, 'here'))
      const taken = join(folder, 'map.txt')
      await t.rejects(saveFile(person.rookery, heard, taken), { code: 'invalid-input' })
    }
    t.strictSame(readdirSync(folder).sort(), ['here', 'map.txt'])
    const saved = readdirSync(join(folder, 'here')).sort()
    t.strictSame(saved, ['map (2).txt', 'map.txt'])
    for (const one of saved) {
      t.equal(readFileSync(join(folder, 'here', one), 'utf8'), 'The way to the lake')
    }
  },
)

t.test('files can still be sent to a group after its creator has retired her name', async (t) => {
  const [alice, bob, carol] = await threePeople(t)
  const { key } = await alice.rookery.groups.create('Walks', ['bob', 'carol'])
  for (const { rookery } of [bob, carol]) {
    await until(async () => (await rookery.groups.list()).length === 1, 'the invitation')
    await rookery.groups.accept(key)
  }
  await alice.rookery.client.retire('alice')
  await t.rejects(bob.rookery.contacts.check('alice'), { code: 'unknown-name' })
  const content = randomBytes(1_000)
  await bob.rookery.groups.sendFile(key, new File([content], 'map.bin'), { wait: 'written' })
  t.ok(content.equals(await contentOf(carol.rookery, (await nextOf(carol)).key)))
})

t.test('a missing file of a retired sender is reported as unavailable', async (t) => {
  const network = createMemoryNetwork()
  const shelf = { ...defaultSettings.shelf, bytesPerName: 60_000 }
  const node = await startTestNode(t, { network, clock: Date.now, settings: { shelf } })
  const alice = await enter({ network, node }, 'alice')
  const bob = await enter({ network, node }, 'bob')
  const { key } = await alice.rookery.groups.create('Walks', ['bob'])
  await alice.rookery.groups.sendFile(key, new File([randomBytes(100_000)], 'map.bin'))
  const heard = await nextOf(bob)
  await alice.rookery.client.retire('alice')
  await t.rejects(bob.rookery.contacts.check('alice'), { code: 'unknown-name' })
  // The second search for the file looks up the sender's other home nodes.
  await t.rejects(Array.fromAsync(bob.rookery.fileOf(heard.key, { timeoutMs: 1_000 })), {
    code: 'timeout',
    message: /^The file is not available/,
  })
})
