/**
 * Tests files between a client and the blob store of a node: which nodes have one, and uploading and downloading
 * chunks.
 */
import { randomBytes } from 'node:crypto'
import t from 'tap'
import { connect, contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { createRecoveryState } from '../../client/core/federation-recovery/state.js'
import { KnownNodes } from '../../client/core/nodes/known-nodes.js'
import { NodeClocks } from '../../client/core/nodes/node-clocks.js'
import {
  VerifiedAnswers,
  type VerifiedAnswersDeps,
} from '../../client/core/nodes/verified-answers.js'
import { SharedWork } from '../../client/core/requests/shared-work.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { RequestBody, ResponseBody } from '../../proto/requests/requests.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { startTestNode } from '../node/support/node.js'
import { matches } from '../support/matches.js'
import { fastRetransmission } from './rig.js'
import { filled, smallFederation } from './small-federation.js'

const federation = smallFederation()
const clock = {
  nowMs: () => 1_800_000_000_000,
  elapsedMs: () => 0,
  startTimer: () => () => undefined,
}
const deadline = deadlineIn(clock, 1_000)

/** Simulates nodes that answer a Hello with the newest version that they both know and are offered. */
async function answersOf(versions: Readonly<Record<string, number>>) {
  const asked: RequestBody[] = []
  const memory = createInMemoryStore()
  const ask = async (address: string, request: RequestBody) => {
    asked.push(request)
    const offered = request.kind === 'hello' ? request.versions : []
    const known = versions[address] ?? 1
    const body: ResponseBody = {
      kind: 'hello',
      version: offered.findLast((one) => one <= known) ?? 0,
      manifests: [federation.genesis],
      more: false,
      limits: { requestBytesMax: 1, requestsPerMinute: 1, sessionSeconds: 1 },
      timeMs: clock.nowMs(),
      self: federation.presence(0, address, { issuedAtMs: clock.nowMs() }),
    }
    return { requestId: filled(1, 16), body }
  }
  const deps: VerifiedAnswersDeps = {
    federationId: federation.id,
    invite: { federationId: federation.id, addresses: [] },
    memory,
    signatures: portableSignatures,
    clock,
    tell: () => undefined,
    ask: ask as VerifiedAnswersDeps['ask'],
    onNews: () => undefined,
    onLeft: async () => undefined,
  }
  const nodes = await KnownNodes.load(memory, [], { clock, random: (length) => filled(2, length) })
  const clocks = new NodeClocks(clock)
  const learned = {
    nodes,
    introduced: new Map(),
    greetings: new SharedWork(),
    clocks,
    chain: undefined,
    recovery: createRecoveryState(),
  }
  return { asked, answers: new VerifiedAnswers(deps, learned) }
}

t.test('an older node has no blob store, and old and new nodes each need one Hello', async (t) => {
  const { asked, answers } = await answersOf({ earlier: 1, present: 2 })
  for (let i = 0; i < 2; i++) {
    t.equal((await answers.cachedOrFreshIntroduction('earlier', deadline)).hasBlobStore, false)
    t.equal((await answers.cachedOrFreshIntroduction('present', deadline)).hasBlobStore, true)
  }
  const versions = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]
  matches(t, asked, [{ versions }, { versions }])
  t.equal(asked.length, 2, 'no Hello more than before')
})

t.test('a file is uploaded to a real node and downloaded again, despite lost frames', async (t) => {
  const network = createMemoryNetwork({ loss: 0.1, duplication: 0.1, seed: 3 })
  const node = await startTestNode(t, { network, clock: Date.now })
  const open = async () => {
    const client = await connect({
      invite: node.invite,
      openCarrier: (events) => network.open(events),
      patience: fastRetransmission,
    })
    t.teardown(() => client.close())
    return client
  }
  const [sender, reader] = [await open(), await open()]
  await sender.register('ada')
  const fileId = new Uint8Array(randomBytes(32))
  const pieces = [65_000, 65_000, 7].map((length) => new Uint8Array(randomBytes(length)))

  const { federation: shelved, clock: time } = contextOf(sender)
  await shelved.withNodeFailover(
    deadlineIn(time, 60_000),
    async ({ address, hasBlobStore }, share) => {
      t.ok(hasBlobStore)
      for (const [number, piece] of pieces.entries()) {
        const body = { name: 'ada', fileId, number, pieces: pieces.length, piece }
        await shelved.ask(address, { kind: 'shelve', ...body }, share)
      }
    },
  )
  const { federation } = contextOf(reader)
  await federation.withNodeFailover(deadlineIn(time, 60_000), async ({ address }, share) => {
    const state = await federation.ask(address, { kind: 'shelf-state', fileId }, share)
    t.strictSame(state.body.file?.isThere, [true, true, true])
    for (const [number, piece] of pieces.entries()) {
      const body = { fileId, number, bytesMax: piece.length }
      const taken = await federation.ask(address, { kind: 'take-piece', ...body }, share)
      t.ok(Buffer.from(taken.body.piece ?? []).equals(piece), `piece ${number}`)
    }
  })
})
