/** Tests polls in a federation: members that leave during a poll, and members that must not take part. */
import { join } from 'node:path'
import t from 'tap'
import { createBackupFile } from '../../node/backup/make-backup.js'
import { restoreBackup } from '../../node/backup/restore-backup.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { isValidBallot } from '../../proto/polls/poll-checks.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { testBallot, testPoll } from '../support/polls.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, refusal, startTestNode, testClock } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { keysOfNode, openPoll, signedHead, Voter } from './support/polls.js'

t.test(
  'a member that leaves during a poll issues tickets and accepts ballots until its end',
  async (t) => {
    const several = foundTestNodeCluster(t, 4)
    const started = await Promise.all(several.directories.map((one) => several.start(one)))
    const { members, quorum } = several.founded.genesis.manifest
    const nodes = members.map(({ nodeKey }) => {
      const node = started.find((one) => equalBytes(one.nodeKey, nodeKey))
      if (node === undefined) throw new Error('each member runs')
      return node
    })
    const [first, second, third, fourth] = nodes
    if (!first || !second || !third || !fourth) throw new RangeError('four nodes')
    await until(() => nodes.every((node) => node.status().voting === true), 'all vote')
    const callers = nodes.map((node) => new Caller(node, Date.now))
    const [caller, , , gone] = callers
    if (!caller || !gone) throw new RangeError('four callers')
    const people = new Map(['olga', 'ann'].map((name) => [name, { name, device: newOwner() }]))
    for (const { name, device } of people.values()) {
      matches(t, await caller.claim(name, device), { outcome: 'certified' })
    }
    await until(() => nodes.every((node) => node.status().names === 2), 'all know the names')
    const [olga, ann] = [people.get('olga'), people.get('ann')]
    if (!olga || !ann) throw new RangeError('two people')
    const signed = signedHead(first, olga, Date.now())
    const file = await openPoll(callers, signed)

    const heard = () => first.status().peers.every(({ state }) => state !== null)
    await until(heard, 'all are heard')
    const nodeKeys = [bytesToHex(fourth.nodeKey)]
    let proposed = await askOperatorJson(first.paths.operatorSocket, 'propose', {
      change: 'remove',
      nodeKeys,
    })
    for (const { paths } of [second, third]) {
      const { proposal } = proposed ?? {}
      proposed = await askOperatorJson(paths.operatorSocket, 'approve', { proposal })
    }
    const isNext = () => nodes.every(({ status }) => status().epoch === 1 && status().settled)
    await until(isNext, 'epoch 1')
    t.equal(fourth.status().role, 'mirror')

    const voter = new Voter(file, ann)
    const signers = new Map([1, 2, 3].map((i) => [i, callers[i] ?? gone]))
    const ballot = voter.vote(await voter.ticket(signers), 1)
    t.ok(isValidBallot(file, ballot, quorum, portableSignatures), 'three of the four have signed')
    for (const one of callers) {
      expectKind(await one.ask({ kind: 'cast-ballot', fileHash: file.hash, ballot }), 'cast-ballot')
    }
    t.strictSame(await keysOfNode(gone, signed), file.members[3]?.keys)
    const next = { kind: 'open-poll', ...signedHead(first, olga, Date.now()), day: 0 } as const
    matches(t, refusal(await gone.ask(next)), { code: 'no-ballot', sentence: /not a member/ })
    expectKind(await caller.ask(next), 'open-poll')
  },
)

t.test(
  'a restored node keeps its polls, and joins no other poll that may already have begun',
  async (t) => {
    const node = await startTestNode(t, { clock: Date.now })
    const caller = new Caller(node, Date.now)
    const olga = { name: 'olga', device: newOwner() }
    matches(t, await caller.claim(olga.name, olga.device), { outcome: 'certified' })
    const signed = signedHead(node, olga, Date.now())
    const { hash: fileHash } = await openPoll([caller], signed)

    const folder = temporaryDirectory(t)
    const [file, directory] = [join(folder, 'backup'), join(folder, 'restored')]
    const quiet = { onProgress: () => undefined, signal: new AbortController().signal }
    const plain = { file, passphrase: undefined, ...quiet }
    const { paths } = node
    await createBackupFile({ ...plain, paths, replace: false, nowMs: Date.now(), costLog2: 4 })
    await node.close()
    await restoreBackup({ ...plain, directory, onlyMember: true })

    const restored = await startTestNode(t, { clock: Date.now, dataDirectory: directory })
    const there = new Caller(restored, Date.now)
    expectKind(await there.ask({ kind: 'read-poll', fileHash }), 'read-poll')
    const next = { kind: 'open-poll', ...signedHead(restored, olga, Date.now()), day: 0 } as const
    matches(t, refusal(await there.ask(next)), {
      code: 'no-ballot',
      sentence: /restored from a backup/,
    })
  },
)

t.test('expensive poll requests count as many requests against the rate limit', async (t) => {
  const settings = { requestsPerMinute: 60, requestBurst: 30 }
  const clock = testClock()
  const node = await startTestNode(t, { clock, settings })
  const caller = new Caller(node, clock)
  const ballot = testBallot(testPoll(testFederation(1)), 'ann', 0)
  const body = { kind: 'cast-ballot', fileHash: new Uint8Array(32), ballot } as const
  matches(t, refusal(await caller.ask(body)), { code: 'no-ballot' })
  matches(t, refusal(await caller.ask(body)), { code: 'no-ballot' })
  matches(t, refusal(await caller.ask(body)), { code: 'rate-limited' })
  clock.advance(60_000)
  matches(t, refusal(await caller.ask(body)), { code: 'no-ballot' })
})
