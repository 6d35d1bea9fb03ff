/**
 * Tests that messages, commits and Welcomes fit their envelopes, and that the messaging code does not depend on
 * Node.js.
 */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import t from 'tap'
import { createHpkeOpener } from '../../client/core/hpke.js'
import {
  type Content,
  decodeContent,
  encodeContent,
} from '../../client/messaging/content/content.js'
import { decodeInner, encodeInner } from '../../client/messaging/content/inner-message.js'
import {
  innerBytesMax,
  openEnvelope,
  sealEnvelope,
} from '../../client/messaging/envelope/envelope.js'
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { describeGroup, encodeGroup } from '../../client/messaging/mls/group.js'
import { joinGroup } from '../../client/messaging/mls/joining.js'
import { encryptApplicationMessage } from '../../client/messaging/mls/messages.js'
import { devicesMax, groupDevicesMax, textLengthMax } from '../../proto/limits.js'
import { nowMs, receiveExpecting, World } from './world.js'

t.test(
  'a message survives a round trip through content, MLS, inner message and envelope',
  async (t) => {
    const world = new World(80)
    const [ada, bob] = [await world.device('ada'), await world.device('bob')]
    const [adas, bobs] = await world.groupOf([ada, bob])
    if (!adas || !bobs) throw new Error('no group')
    const recipient = { federationId: world.random.bytes(32), name: 'bob' }
    const content: Content = {
      kind: 'text',
      id: world.random.bytes(16),
      text: 'x'.repeat(100),
      sentAtMs: nowMs,
    }
    const { message } = await encryptApplicationMessage(ada.engine, adas, encodeContent(content))
    const envelope = await sealEnvelope({
      ...recipient,
      deviceKeys: [bob.signer.publicKey],
      inner: encodeInner(message),
      random: (length) => world.random.bytes(length),
    })
    t.equal(envelope.length, 1_400)
    const inner = await openEnvelope(envelope, recipient, [createHpkeOpener(bob.privateKey)])
    const opened = inner && decodeInner(inner)
    if (opened?.kind !== 'mls') throw new Error('not what was sealed')
    const heard = await receiveExpecting(bob, bobs, opened.message, 'application')
    t.strictSame(decodeContent(heard.content), content)
  },
)

t.test('the longest text fits an envelope for the maximum number of devices', async (t) => {
  const world = new World(81)
  const ada = await world.device('ada')
  const text = '語'.repeat(textLengthMax)
  const id = world.random.bytes(16)
  const content = encodeContent({
    kind: 'text',
    id,
    text,
    sentAtMs: 1_800_000_000_000,
    replyTo: id,
  })
  const { message } = await encryptApplicationMessage(
    ada.engine,
    await world.newGroup(ada),
    content,
  )
  t.ok(encodeInner(message).length <= innerBytesMax(devicesMax))
})

t.test('the sizes of Welcomes and commits stay within bounds as a group grows', async (t) => {
  const world = new World(82)
  const ada = await world.device('ada')
  let group = await world.newGroup(ada)
  const sizes: Record<string, number> = {}
  for (let members = 2; members <= 10; members++) {
    const device = await world.device(`member-${members}`)
    const own = await world.keyPackage(device)
    const adding = await createPendingMlsCommit(ada.engine, group, { add: [own.package] })
    sizes[`welcome to ${members}`] = adding.welcome?.length ?? 0
    sizes[`add to ${members}`] = adding.commit.length
    const renewal = await createPendingMlsCommit(ada.engine, adding.next, {})
    sizes[`renewal in ${members}`] = renewal.commit.length
    group = renewal.next
    sizes[`state with ${members}`] = encodeGroup(group).length
  }
  const bounds = { 'welcome to 2': 1_300, 'welcome to 10': 4_600, 'add to 10': 800 }
  const more = { 'renewal in 2': 700, 'renewal in 10': 2_300, 'state with 10': 40_000 }
  for (const [what, limit] of Object.entries({ ...bounds, ...more })) {
    const size = sizes[what] ?? 0
    t.ok(size > 0 && size <= limit, `${what}: ${size} bytes, at most ${limit}`)
  }
})

t.test('the largest group can still be joined, and cannot grow further', async (t) => {
  const world = new World(83)
  const ada = await world.device('ada')
  let group = await world.newGroup(ada)
  const batch = 33
  for (let members = 1; members < groupDevicesMax; members += batch) {
    const devices = await Promise.all(
      Array.from({ length: batch }, (_, i) => world.device(`member-${members + i}`)),
    )
    const owns = await Promise.all(devices.map((device) => world.keyPackage(device)))
    const adding = await createPendingMlsCommit(ada.engine, group, {
      add: owns.map((own) => own.package),
    })
    group = adding.next
    const welcome = adding.welcome ?? new Uint8Array()
    t.ok(welcome.length < innerBytesMax(devicesMax), `${members + batch}: ${welcome.length} bytes`)
    const [device, own] = [devices.at(-1), owns.at(-1)]
    if (!device || !own) throw new Error('nobody')
    const joined = await joinGroup(device.engine, welcome, own)
    t.equal(describeGroup(joined.group).members.length, members + batch)
  }
  const own = await world.keyPackage(await world.device('one-more'))
  await t.rejects(createPendingMlsCommit(ada.engine, group, { add: [own.package] }), {
    code: 'oversized',
  })
})

t.test('bundles for a browser without Node.js modules', async (t) => {
  const messaging = new URL('../../client/messaging/', import.meta.url)
  const files = ['mls/joining', 'mls/messages', 'mls/committing', '../core/hpke']
  const entryPoints = [...files, 'content/content', 'content/safety-number'].map((file) =>
    fileURLToPath(new URL(`${file}.js`, messaging)),
  )
  const { outputFiles, errors } = await build({
    entryPoints,
    // ts-mls loads these packages only for other cipher suites, on demand.
    external: [
      '@hpke/chacha20poly1305',
      '@hpke/hybridkem-x-wing',
      '@hpke/dhkem-x448',
      '@hpke/ml-kem',
    ],
    bundle: true,
    platform: 'browser',
    format: 'esm',
    write: false,
    logLevel: 'silent',
    outdir: 'unused',
  })
  t.strictSame(errors, [])
  for (const { text } of outputFiles) t.notMatch(text, /["']node:/)
})
