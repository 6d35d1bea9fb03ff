import { createHash } from 'node:crypto'
import t from 'tap'
import { bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { faultsTolerated, quorumSizeOf } from '../../proto/decisions/quorum.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { RefusedError, refusalCodeFromWire, refusalKinds } from '../../proto/errors.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { leadingZeroBitsOfWork, searchProofOfWorkCounter } from '../../proto/names/proof-of-work.js'
import { toSendableRefusal } from '../../proto/requests/requests.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../../proto/signatures/domains.js'
import * as wire from '../../proto/wire.js'
import { labelBytes, testOwner } from '../support/federation.js'

t.test('computes the tolerated faults and the quorum for each federation size', async (t) => {
  const table: [number, number, number][] = [
    ...([
      [1, 0, 1],
      [2, 0, 2],
      [3, 0, 2],
      [4, 1, 3],
      [5, 1, 4],
    ] as [number, number, number][]),
    ...([
      [6, 1, 4],
      [7, 2, 5],
      [8, 2, 6],
      [9, 2, 6],
      [10, 3, 7],
    ] as [number, number, number][]),
  ]
  for (const [members, faults, quorum] of table) {
    t.equal(faultsTolerated(members), faults, `f of ${members}`)
    t.equal(quorumSizeOf(members), quorum, `q of ${members}`)
  }
  for (let n = 1; n <= 200; n++) {
    const [q, f] = [quorumSizeOf(n), faultsTolerated(n)]
    if (2 * q - n <= f) t.fail(`two quorums of ${n} share only ${2 * q - n} members, ${f} may lie`)
    if (n !== 2 && q > n - f) t.fail(`${n} members cannot decide without their ${f} liars`)
  }
})

t.test('rounds are ordered by epoch, then round', async (t) => {
  t.ok(compareRounds({ epoch: 0, round: 9 }, { epoch: 1, round: 0 }) < 0)
  t.ok(compareRounds({ epoch: 1, round: 2 }, { epoch: 1, round: 1 }) > 0)
  t.equal(compareRounds({ epoch: 1, round: 2 }, { epoch: 1, round: 2 }), 0)
})

t.test('retry delays double up to a maximum', async (t) => {
  const table: [doublings: number, firstMs: number, longestMs: number, delayMs: number][] = [
    [0, 200, 30_000, 200],
    [1, 200, 30_000, 400],
    [7, 200, 30_000, 25_600],
    [8, 200, 30_000, 30_000],
    [1_000_000, 200, 30_000, 30_000],
    [0, 200, 100, 100],
    [1_000_000, 0, 30_000, 0],
  ]
  for (const [doublings, firstMs, longestMs, delayMs] of table) {
    const what = `${doublings} times from ${firstMs} to ${longestMs}`
    t.equal(retryDelayMs(doublings, { firstMs, longestMs }), delayMs, what)
  }
})

t.test('refusal codes match the protobuf schema', async (t) => {
  const names = Object.entries(wire.RefusalCode as unknown as Record<string, number | string>)
    .filter((entry): entry is [string, number] => typeof entry[1] === 'number' && entry[1] > 0)
    .map(([name, number]): [string, number] => [name.toLowerCase().replaceAll('_', '-'), number])
  const kinds = Object.entries(refusalKinds).map(([code, { wire: number }]) => [code, number])
  t.strictSame(kinds, names)
  for (const [code, number] of names) t.equal(refusalCodeFromWire(number), code)
  t.equal(refusalCodeFromWire(0), undefined)
  t.equal(refusalCodeFromWire(names.length + 1), undefined)
})

t.test(
  'a refusal carries its code, and truncating its message never splits a character',
  async (t) => {
    const refused = new RefusedError('quarantined', 'Later.', 5_000)
    t.strictSame(toSendableRefusal(refused), {
      code: 'quarantined',
      sentence: 'Later.',
      retry: true,
      retryAfterMs: 5_000,
    })
    t.equal(refused.gossip, 'ignore')
    t.equal(new RefusedError('malformed', '').gossip, 'reject')
    const long = toSendableRefusal(new RefusedError('malformed', `${'x'.repeat(499)}\u{1f600}`))
    t.equal(long.sentence, 'x'.repeat(499))
    const odd = toSendableRefusal(new RefusedError('malformed', 'a\u001b[1mb\nc\u202ed\u{1f600}é'))
    t.equal(odd.sentence, 'a?[1mb?c?d\u{1f600}é', 'what a terminal would obey is replaced')
  },
)

const id = labelBytes('federation')
const hex = bytesToHex(id)
t.test('invites survive a round trip, and malformed ones are refused', async (t) => {
  const address = 'DguTj1r8.9f2K@Gateway1'
  for (const addresses of [
    [address],
    [address, 'other'],
    Array.from({ length: 16 }, (_, i) => `a${i}`),
  ]) {
    t.strictSame(parseInvite(formatInvite({ federationId: id, addresses })), {
      federationId: id,
      addresses,
    })
  }
  t.strictSame(
    parseInvite(`  rookery:${hex}@x\n`).addresses,
    ['x'],
    'space round it is not part of it',
  )
  const wrong: [string, RegExp][] = [
    ['', /begins with 'rookery:'/],
    [`https://x/${hex}@x`, /begins with/],
    [`rookery:${hex}`, /1 to 16 addresses/],
    [`rookery:${hex}@`, /Not a mixnet address: ""/],
    [`rookery:${hex}@x,`, /Not a mixnet address/],
    [`rookery:${hex}@,x`, /Not a mixnet address/],
    [`rookery:${hex}@x y`, /Not a mixnet address/],
    [`rookery:${hex}@\u00e4`, /Not a mixnet address/],
    [`rookery:${hex}@${'x'.repeat(257)}`, /Not a mixnet address/],
    [`rookery:${hex}@${Array.from({ length: 17 }, () => 'x').join(',')}`, /1 to 16/],
    [`rookery:${hex.slice(1)}@x`, /64 hex digits/],
    [`rookery:${hex.slice(1)}g@x`, /64 hex digits/],
    ['rookery:@x', /64 hex digits/],
  ]
  for (const [text, message] of wrong) {
    t.throws(() => parseInvite(text), { code: 'malformed', message }, text)
  }
})

const worked = {
  federationId: id,
  name: 'alice',
  sequence: 7,
  ownerKey: testOwner('alice').publicKey,
  nonce: labelBytes('nonce', 16),
}
function workHash(counter: bigint): string {
  const number = Buffer.alloc(8)
  number.writeBigUInt64BE(counter)
  const text = Buffer.from('\xffrookery/1/admission\0', 'latin1')
  const name = [Buffer.from([0, 0, 0, 5]), Buffer.from('alice')]
  const parts = [text, id, ...name, Buffer.from([0, 0, 0, 7]), worked.ownerKey]
  return createHash('sha256')
    .update(concatBytes(...parts, worked.nonce, number))
    .digest('hex')
}
function zeroBits(hash: string): number {
  const bits = [...hash].map((digit) => Number.parseInt(digit, 16).toString(2).padStart(4, '0'))
  return bits.join('').indexOf('1')
}

t.test('proof of work follows the specification, also for counters above 2^32', async (t) => {
  for (const counter of [
    0,
    1,
    255,
    256,
    2 ** 32 - 1,
    2 ** 32,
    2 ** 32 + 1,
    2 ** 40 + 7,
    2 ** 53 - 1,
  ]) {
    t.equal(
      leadingZeroBitsOfWork(worked, counter),
      zeroBits(workHash(BigInt(counter))),
      `${counter}`,
    )
  }
})

t.test('proof of work is searched in slices, from any starting counter', async (t) => {
  for (const first of [0, 2 ** 32 - 100, 2 ** 32 + 5]) {
    const search = searchProofOfWorkCounter(worked, 9, 16, first)
    let slices = 0
    let step = search.next()
    for (; !step.done; step = search.next()) slices++
    const counter = step.value
    t.ok(leadingZeroBitsOfWork(worked, counter) >= 9)
    t.equal(slices, Math.floor(counter / 16) - Math.floor(first / 16))
    for (let i = first; i < counter; i++) {
      if (leadingZeroBitsOfWork(worked, i) >= 9) t.fail(`${i} was passed over`)
    }
  }
  t.strictSame(searchProofOfWorkCounter(worked, 0).next(), { done: true, value: 0 })
})

t.test('signature domains separate different kinds of statement', async (t) => {
  t.strictSame(
    domainSeparatedBytes('vote-batch', Uint8Array.of(7)).slice(0, 11),
    Uint8Array.from([0xff, ...Buffer.from('rookery/1/')]),
  )
  t.equal(domainSeparatedBytes('vote-batch').at(-1), 0)
  t.notSame(domainSeparatedHash('login'), domainSeparatedHash('logout'))
  t.throws(() => domainSeparatedBytes('unknown' as never), RangeError)
})
