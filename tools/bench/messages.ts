/**
 * Benchmarks the mailboxes of an in-process node: accepting, delivering and fetching messages, and the memory of an
 * idle user.
 */
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { ReplyRoutes } from '../../node/mixnet/reply-routes.js'
import { createUsedChallenges } from '../../node/requests/used-challenges.js'
import { defaultSettings } from '../../node/settings.js'
import {
  decodeResponse,
  encodeRequest,
  type RequestBody,
  type ResponseBody,
  registerSigningBytes,
  sessionSigningBytes,
} from '../../proto/requests/requests.js'
import { makeSignedNameClaims, type RegistrationWithOwner } from './claims.js'
import { type InProcessNode, nextRequestId, startInProcessNode } from './in-process-node.js'
import { createResultRow, quantile, type Row, runAndTimeConcurrentJobs, timed } from './measure.js'
import { benchReplyBlocks } from './reply-blocks.js'

const users = 64
const messagesPerUser = 250
/** An envelope of the smallest padded size, which holds a message of a few lines. */
const envelope = randomBytes(1_400)
const tagOf = (user: number) => `user-${user}` as SenderTag

export async function benchMessages(): Promise<Row[]> {
  const bench = await startInProcessNode()
  try {
    const claims = makeSignedNameClaims(users, 'user', bench.node)
    await registerAll(bench, claims)
    const accepted = await acceptedPerSecond(bench, users * messagesPerUser)
    await logInAll(bench, claims)
    const delivered = await deliveredPerSecond(bench)
    const [few, many] = await timeFetchesByMailboxSize(bench, [10, 100_000])
    return [
      createResultRow(
        'Messages accepted by a node in process, 256 in flight',
        accepted.perSecond,
        'per s',
        {
          target: { of: 'value', atLeast: 2_000 },
        },
      ),
      createResultRow('  the same, until stored, p50', quantile(accepted.latenciesMs, 0.5), 'ms'),
      createResultRow('Messages delivered: fetched and acknowledged', delivered, 'per s', {
        target: { of: 'value', atLeast: 2_000 },
      }),
      createResultRow('Fetch of ten, while 100,000 wait, p50', many ?? Number.NaN, 'ms', {
        beside: { what: 'ms while ten wait', value: few ?? Number.NaN },
        target: { of: 'ratio', atMost: 2 },
      }),
      createResultRow('Memory of an idle user who is logged in', bytesPerUser(100_000), 'bytes', {
        target: { of: 'value', atMost: 1_024 },
      }),
      ...(await benchReplyBlocks()),
    ]
  } finally {
    await bench.close()
  }
}

function buildSendRequestBody(recipient: string): RequestBody {
  const [messageId, receiptHash] = [randomBytes(16), randomBytes(32)]
  return { kind: 'send', recipient, messageId, envelope, receiptHash }
}

/**
 * Measures how fast the node stores messages. Requests are encoded before the timing starts, because that is the
 * senders' work.
 */
async function acceptedPerSecond({ node }: InProcessNode, count: number) {
  const frames = Array.from({ length: count }, (_, i) =>
    encodeRequest({ id: nextRequestId(), body: buildSendRequestBody(`user${i % users}`) }),
  )
  const answers: Uint8Array[] = []
  const figures = await runAndTimeConcurrentJobs(count, 256, async (i) => {
    const answer = await node.handle(frames[i] ?? new Uint8Array(), tagOf(i % 500))
    answers.push(answer ?? new Uint8Array())
  })
  for (const answer of answers) {
    const { body } = decodeResponse(answer)
    if (body.kind !== 'send' || body.outcome !== 'stored') throw new Error('not stored')
  }
  return figures
}

/** Measures how fast messages are delivered when every user fetches page after page and acknowledges each. */
async function deliveredPerSecond(bench: InProcessNode): Promise<number> {
  const started = performance.now()
  const delivered = await Promise.all(
    Array.from({ length: users }, async (_, user) => {
      let count = 0
      for (let after = 0, more = true; more;) {
        const page = await fetchMailboxPage(bench, tagOf(user), { after, bytesMax: 64 * 1_400 })
        const messageIds = page.messages.map(({ messageId }) => messageId)
        await bench.ask({ kind: 'acknowledge', messageIds }, tagOf(user))
        count += messageIds.length
        after = page.messages.at(-1)?.place ?? after
        more = page.more
      }
      return count
    }),
  )
  const count = delivered.reduce((all, one) => all + one)
  if (count !== users * messagesPerUser) throw new Error(`${count} messages were delivered`)
  return count / ((performance.now() - started) / 1_000)
}

/**
 * Times one user's fetch of ten messages, at each of the given mailbox sizes.
 * @returns the median for each size, in ms
 */
async function timeFetchesByMailboxSize(
  bench: InProcessNode,
  sizes: readonly number[],
): Promise<number[]> {
  const figures: number[] = []
  let waiting = 0
  for (const size of sizes) {
    await runAndTimeConcurrentJobs(size - waiting, 256, async (i) => {
      await bench.ask(buildSendRequestBody('user0'), tagOf(1_000 + (i % 500)))
    })
    waiting = size
    const latenciesMs: number[] = []
    for (let i = 0; i < 300; i++) {
      const bytesMax = 10 * 1_400
      const { ms, value } = await timed(fetchMailboxPage(bench, tagOf(0), { after: 0, bytesMax }))
      if (value.messages.length !== 10 || value.waiting !== size) throw new Error('a wrong page')
      latenciesMs.push(ms)
    }
    figures.push(quantile(latenciesMs, 0.5))
  }
  return figures
}

async function fetchMailboxPage(
  { ask }: InProcessNode,
  tag: SenderTag,
  from: { readonly after: number; readonly bytesMax: number },
) {
  const answer: ResponseBody = await ask({ kind: 'fetch', ...from }, tag)
  if (answer.kind !== 'fetch') throw new Error('no page')
  return answer
}

async function registerAll(
  { node, ask }: InProcessNode,
  claims: readonly RegistrationWithOwner[],
): Promise<void> {
  const { federationId, nodeKey } = node
  await runAndTimeConcurrentJobs(claims.length, 32, async (user) => {
    const { owner, registration } = claims[user] as RegistrationWithOwner
    const asked = await ask({ kind: 'challenge', purpose: 'register' }, tagOf(user))
    if (asked.kind !== 'challenge') throw new Error('no challenge')
    const { challenge } = asked
    const message = registerSigningBytes(federationId, nodeKey, challenge, registration.id)
    await ask(
      { kind: 'register', registration, challenge, signature: owner.sign(message) },
      tagOf(user),
    )
  })
}

async function logInAll(
  { node, ask }: InProcessNode,
  claims: readonly RegistrationWithOwner[],
): Promise<void> {
  const { federationId, nodeKey } = node
  for (const [user, { owner }] of claims.entries()) {
    const asked = await ask({ kind: 'challenge', purpose: 'login' }, tagOf(user))
    if (asked.kind !== 'challenge') throw new Error('no challenge')
    const { challenge } = asked
    const proof = { name: `user${user}`, device: owner.publicKey, challenge }
    const signature = owner.sign(sessionSigningBytes('login', federationId, nodeKey, proof))
    const answer = await ask({ kind: 'login', ...proof, signature }, tagOf(user))
    if (answer.kind !== 'login' || answer.waiting !== messagesPerUser)
      throw new Error('not logged in')
  }
}

/** Returns the memory that a login leaves behind: the reply route, and the record of the used challenge. */
function bytesPerUser(count: number): number {
  const collect = globalThis.gc
  if (collect === undefined) throw new Error('Run node with --expose-gc')
  collect()
  const before = process.memoryUsage().heapUsed
  const nowMs = Date.now()
  const routes = new ReplyRoutes({ ...defaultSettings, noticeSeconds: 600 }, nowMs)
  const challenges = createUsedChallenges(defaultSettings.challengeMs)
  for (let i = 0; i < count; i++) {
    const device = Buffer.alloc(33)
    device.writeUInt32BE(i, 29)
    const senderTag = `tag-${i.toString().padStart(18, '0')}` as SenderTag
    routes.login(senderTag, `name-${i}`, device, 10, nowMs)
    challenges.take(`name-${i}`, device, nowMs * 1_000 + i, nowMs)
  }
  collect()
  const used = process.memoryUsage().heapUsed - before
  if (routes.size !== count || challenges.size !== count) throw new Error(`${routes.size} routes`)
  return used / count
}
