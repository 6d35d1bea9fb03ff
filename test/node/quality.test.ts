/** Tests how members measure the quality of the mixnet, and how much a lying member can distort the result. */
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { createMixnetProbes } from '../../node/quality/mixnet-probes.js'
import { QualityTable, qualityOfNodes } from '../../node/quality/quality-table.js'
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import {
  decodeQualityReport,
  encodeQualityReport,
  type MeasuredNode,
  signQualityReport,
} from '../../proto/members/quality-report.js'
import { decodeRequest, encodeResponse } from '../../proto/requests/requests.js'
import { testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { testClock } from './support/node.js'

const four = testFederation(4)
const [{ manifest }] = four.chain
const { federationId } = manifest
const signers = four.members.map(({ node }) => node)
const keys = signers.map(({ publicKey }) => publicKey)

function reportOf(member: number, issuedAtMs: number, roundTripMs: number, answered = 10) {
  const nodes: MeasuredNode[] = keys
    .map((nodeKey) => ({ nodeKey, asked: 10, answered, roundTripMs: answered && roundTripMs }))
    .sort((a, b) => compareBytes(a.nodeKey, b.nodeKey))
  const [signer] = signers.slice(member)
  if (signer === undefined) throw new RangeError(`No member ${member}`)
  const content = { federationId, nodeKey: signer.publicKey, issuedAtMs, nodes, nymNodes: [] }
  return signQualityReport(content, signer)
}

function tableFor(clock: () => number) {
  return new QualityTable({
    federationId,
    manifest: () => manifest,
    signatures: nodeSignatures,
    clock,
  })
}

t.test('a signed quality report survives a round trip, and an invalid one is refused', (t) => {
  const report = reportOf(0, 1_000, 50)
  t.strictSame(decodeQualityReport(encodeQualityReport(report)), report)
  const [node] = report.nodes
  if (node === undefined) throw new RangeError('It has nodes')
  const odd = [[{ ...node, answered: 11 }], [node, node]]
  for (const nodes of odd) {
    const one = signQualityReport({ ...report, nodes }, signers[0] ?? raise())
    t.throws(() => decodeQualityReport(encodeQualityReport(one)), { code: 'malformed' })
  }
  t.end()
})

function raise(): never {
  throw new RangeError('There are members')
}

t.test("a liar's report barely affects the figures of others, and never its own", (t) => {
  const clock = testClock()
  const table = tableFor(clock)
  for (const member of [0, 1, 2]) t.equal(table.take(reportOf(member, clock(), 50)), 'accept')
  t.equal(table.take(reportOf(3, clock(), 9_999, 0)), 'accept')
  t.equal(table.ways.length, 16)
  for (const { lost, roundTripMs, reports } of qualityOfNodes(table.ways)) {
    matches(t, { lost, roundTripMs, reports }, { lost: 0, roundTripMs: 50, reports: 3 })
  }
  t.end()
})

t.test('accepts only valid reports from members, and lets them expire', (t) => {
  const clock = testClock()
  const table = tableFor(clock)
  const report = reportOf(0, clock(), 50)
  t.equal(table.take({ ...report, signature: reportOf(1, clock(), 50).signature }), 'reject')
  t.equal(table.take({ ...report, federationId: new Uint8Array(32) }), 'reject')
  const stranger = testFederation(5).members[4]?.node ?? raise()
  const strange = signQualityReport({ ...report, nodeKey: stranger.publicKey }, stranger)
  t.equal(table.take(strange), 'ignore')
  t.equal(table.take(reportOf(0, clock() - 11 * 60_000, 50)), 'ignore', 'too old')
  t.equal(table.take(report), 'accept')
  t.equal(table.take(report), 'ignore', 'again')
  clock.advance(60_000)
  t.equal(table.take(reportOf(0, clock(), 70)), 'accept')
  matches(t, table.ways, Array(4).fill({ from: bytesToHex(report.nodeKey), roundTripMs: 70 }))
  clock.advance(11 * 60_000)
  t.strictSame(table.ways, [], 'whoever is silent says nothing about now')
  t.end()
})

t.test('probes every member once a minute, and counts a probe once it is answered or lost', (t) => {
  let nowMs = 0
  const timers: { atMs: number; run: (() => void) | undefined }[] = []
  const after = (ms: number, run: () => void) => {
    const timer = { atMs: nowMs + ms, run: run as (() => void) | undefined }
    timers.push(timer)
    return () => {
      timer.run = undefined
    }
  }
  const advance = (ms: number) => {
    const untilMs = nowMs + ms
    for (;;) {
      timers.sort((a, b) => a.atMs - b.atMs)
      const [next] = timers
      if (next === undefined || next.atMs > untilMs) break
      timers.shift()
      nowMs = next.atMs
      next.run?.()
    }
    nowMs = untilMs
  }
  const asked: string[] = []
  const probes = createMixnetProbes({
    timers: { after },
    elapsedMs: () => nowMs,
    members: () => keys.map((nodeKey, i) => ({ nodeKey, mixnetAddress: `member-${i}` })),
    carrier: () => ({
      async send(address, bytes, replySurbs) {
        asked.push(address)
        t.equal(replySurbs, asked.length <= 4 ? 2 : 1)
        const { id: requestId } = decodeRequest(bytes)
        const body = { kind: 'challenge', challenge: new Uint8Array(32) } as const
        const answer = encodeResponse({
          requestId,
          body: { ...body, validMs: 1, admissionBits: 0 },
        })
        // The last member never answers.
        if (address !== 'member-3') after(100, () => t.ok(probes.take(answer)))
      },
    }),
  })
  advance(19_000)
  t.strictSame(asked, [], 'a node that has just started is left alone')
  advance(130_000)
  t.equal(asked.length, 12, 'three rounds')
  advance(30_000)
  const measured = new Map(probes.measured().map((one) => [bytesToHex(one.nodeKey), one]))
  t.equal(measured.size, 4)
  for (const [i, key] of keys.entries()) {
    const wanted = i === 3 ? { answered: 0, roundTripMs: 0 } : { answered: 3, roundTripMs: 100 }
    matches(t, measured.get(bytesToHex(key)), { asked: 3, ...wanted })
  }
  t.notOk(probes.take(new Uint8Array(40)), 'nothing else is taken for an answer')
  probes.stop()
  t.end()
})
