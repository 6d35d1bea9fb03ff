import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { compareBytes } from '../../proto/basics/bytes.js'
import {
  type CloseContentPart,
  decodeCloseContentPart,
  decodeEpochClose,
  encodeCloseContentPart,
  encodeEpochClose,
  type SlotLock,
  signEpochClose,
  summariseCloseContent,
  verifyCloseContent,
  verifyEpochClose,
  verifyLock,
} from '../../proto/decisions/epoch-close.js'
import type { Phase } from '../../proto/decisions/votes.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  claimName,
  extendFederation,
  labelBytes,
  type TestMember,
  testFederation,
  testProofs,
} from '../support/federation.js'

const four = testFederation(4, undefined, 'four')
const names = Array.from({ length: 6 }, (_, i) => claimName(four, `name-${i}`)).sort((a, b) =>
  compareBytes(a.slot, b.slot),
)

function lockOn(registration: Registration, round: number, epoch = 0): SlotLock {
  const { federationId, slot, id } = registration
  const vote = { federationId, epoch, slot, round, phase: 'prevote' as Phase, value: id }
  return { registration, epoch, round, prevotes: testProofs(vote, four.members, [1, 2, 3]) }
}

const certified = names.slice(0, 3).map(({ slot, id }) => ({ slot, id }))
const locks = names.slice(3).map((one, i) => lockOn(one, i))
const cover: CloseContentPart = { certified, locks }
const content = { federationId: four.federationId, epoch: 0, member: 1 }
const signer = (four.members[1] as TestMember).voting(0)
const closing = signEpochClose({ ...content, ...summariseCloseContent(cover) }, signer)

t.test('a CLOSE and its content survive a round trip and verify', async (t) => {
  const again = decodeEpochClose(encodeEpochClose(closing))
  t.strictSame(again, closing)
  const part = decodeCloseContentPart(encodeCloseContentPart(cover))
  t.strictSame(part, cover)
  const known = verifyEpochClose(again, four.chain, nodeSignatures)
  t.strictSame(verifyCloseContent(known, part, four.chain, nodeSignatures), cover)
  const parts = [
    ...certified.map((one) => ({ certified: [one], locks: [] })),
    { certified: [], locks },
  ]
  const gathered = parts.map((one) => decodeCloseContentPart(encodeCloseContentPart(one)))
  const whole = {
    certified: gathered.flatMap((one) => one.certified),
    locks: gathered.flatMap((one) => one.locks),
  }
  t.ok(verifyCloseContent(known, whole, four.chain, nodeSignatures))
})

t.test('a CLOSE must be signed by its member with the voting key of its epoch', async (t) => {
  const summary = summariseCloseContent(cover)
  const node = (four.members[1] as TestMember).node
  const later = (four.members[1] as TestMember).voting(1)
  for (const wrong of [node, later, (four.members[2] as TestMember).voting(0)]) {
    const forged = signEpochClose({ ...content, ...summary }, wrong)
    t.throws(() => verifyEpochClose(forged, four.chain, nodeSignatures), { code: 'bad-signature' })
  }
  const away = signEpochClose({ ...content, ...summary, federationId: labelBytes('x') }, signer)
  t.throws(() => verifyEpochClose(away, four.chain, nodeSignatures), { code: 'wrong-federation' })
  const nobody = signEpochClose({ ...content, ...summary, member: 4 }, signer)
  t.throws(() => verifyEpochClose(nobody, four.chain, nodeSignatures), { code: 'bad-signature' })
  const future = signEpochClose({ ...content, ...summary, epoch: 1 }, signer)
  t.throws(() => verifyEpochClose(future, four.chain, nodeSignatures), { code: 'unknown-epoch' })
})

t.test('refuses CLOSE content that is invalid or does not match the signed roots', async (t) => {
  const known = verifyEpochClose(closing, four.chain, nodeSignatures)
  const [first, ...rest] = locks as [SlotLock, ...SlotLock[]]
  const others: [string, CloseContentPart][] = [
    ['a lock less', { certified, locks: rest }],
    ['a certified slot less', { certified: certified.slice(1), locks }],
    ['turned round', { certified: [...certified].reverse(), locks }],
    ['another round', { certified, locks: [{ ...first, round: 9 }, ...rest] }],
    ['nothing', { certified: [], locks: [] }],
  ]
  for (const [what, other] of others) {
    t.throws(
      () => verifyCloseContent(known, other, four.chain, nodeSignatures),
      { code: 'malformed', message: /not what it covers/ },
      what,
    )
  }
  const unsound: [string, CloseContentPart, string][] = [
    [
      'a lock without its quorum',
      { certified, locks: [{ ...first, prevotes: first.prevotes.slice(1) }] },
      'bad-signature',
    ],
    [
      'a lock proved by another round',
      { certified, locks: [{ ...first, round: 7 }] },
      'bad-signature',
    ],
    ['a lock of a later epoch', { certified, locks: [{ ...first, epoch: 1 }] }, 'malformed'],
    [
      'a certified slot locked',
      { certified: [{ slot: first.registration.slot, id: first.registration.id }], locks: [first] },
      'malformed',
    ],
  ]
  for (const [what, other, code] of unsound) {
    const made = signEpochClose({ ...content, ...summariseCloseContent(other) }, signer)
    const verifiedOne = verifyEpochClose(made, four.chain, nodeSignatures)
    t.throws(
      () => verifyCloseContent(verifiedOne, other, four.chain, nodeSignatures),
      { code },
      what,
    )
  }
  t.throws(
    () => summariseCloseContent({ certified: [...certified].reverse(), locks: [] }),
    RangeError,
  )
  t.throws(
    () =>
      summariseCloseContent({
        certified: [certified[0] as never, certified[0] as never],
        locks: [],
      }),
    RangeError,
  )
})

t.test('an empty CLOSE is valid', async (t) => {
  const nothing = { certified: [], locks: [] }
  const made = signEpochClose({ ...content, ...summariseCloseContent(nothing) }, signer)
  const known = verifyEpochClose(
    decodeEpochClose(encodeEpochClose(made)),
    four.chain,
    nodeSignatures,
  )
  t.ok(verifyCloseContent(known, nothing, four.chain, nodeSignatures))
})

t.test('a lock adopted from an earlier epoch verifies against that epoch', async (t) => {
  const later = extendFederation(four)
  const [old] = locks as [SlotLock]
  t.ok(verifyLock(old, later.chain, nodeSignatures))
  const fresh = claimName(later, 'fresh')
  t.throws(() => verifyLock(lockOn(fresh, 0), later.chain, nodeSignatures), { code: 'malformed' })
  t.ok(verifyLock(lockOn(fresh, 0, 1), later.chain, nodeSignatures))
})
