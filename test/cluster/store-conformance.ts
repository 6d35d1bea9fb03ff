/** The conformance suite that every implementation of `MemberStore` must pass. */
import type { Test } from 'tap'
import type {
  CloseWithContent,
  MemberStore,
  StoredCertificate,
  TurnWrites,
} from '../../cluster/ports.js'
import { emptySummary, rangeSetOf } from '../../cluster/rules/range-set.js'
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import type {
  CertifiedList,
  CertifiedSlot,
  CloseContentPart,
} from '../../proto/decisions/epoch-close.js'
import { signEpochClose, summariseCloseContent } from '../../proto/decisions/epoch-close.js'
import { partCertifiedMax } from '../../proto/limits.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import { signVoucher } from '../../proto/members/voucher.js'
import { type Certificate, encodeCertificate } from '../../proto/names/certificate.js'
import { signRegistration } from '../../proto/names/registration.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { voucher } from '../proto/samples.js'
import { certify, claimContent, claimName, testOwner } from '../support/federation.js'
import {
  federation,
  lockOf,
  manifestSlotSample,
  next,
  ownNodeKey,
  persistedPartOf,
  proofOfTwoVotes,
  provenBatch,
  richSlot,
  slotOf,
} from './store-samples.js'

export interface OpenedStore {
  readonly store: MemberStore
  /** Simulates a process restart. Only durable writes survive. */
  reopen(): MemberStore
  close(): void
  /** Makes committed writes durable, for stores that do so asynchronously. */
  readonly flush?: () => void
}

/**
 * Opens a new store.
 * @param nodeKey The 32-byte node key that identifies this member's own votes in the slots.
 */
export type OpenStore = (nodeKey: Uint8Array) => OpenedStore

export const noWrites: TurnWrites = {
  batchNumbers: [],
  slots: [],
  dropped: [],
  certificates: [],
  manifests: [],
  closings: [],
  evidence: [],
}

const genesis = federation.chain[0]
const stored = (certificate: Certificate, storedAtMs = 1_000): StoredCertificate => ({
  certificate,
  storedAtMs,
})
const certificateFor = (name: string) => certify(federation, claimName(federation, name))

function coveredClosing(member: number, cover: CloseContentPart): CloseWithContent {
  const signer = federation.members[member]?.voting(0)
  if (signer === undefined) throw new RangeError(`No member ${member}`)
  const { federationId } = federation
  const content = { federationId, epoch: 0, member, ...summariseCloseContent(cover) }
  return { closing: markAsVerified(signEpochClose(content, signer)), cover: markAsVerified(cover) }
}

export function storeConformance(t: Test, name: string, open: OpenStore): void {
  /** Opens a store that holds the genesis, and returns helpers that write to it. */
  function begin(t: Test) {
    const opened = open(ownNodeKey)
    t.teardown(() => opened.close())
    let durable = 0
    let { store } = opened
    const commit = (writes: Partial<TurnWrites>) => {
      store.commit({ ...noWrites, ...writes }, () => {
        durable += 1
      })
      opened.flush?.()
    }
    const reopen = () => {
      store = opened.reopen()
      return store
    }
    commit({ manifests: [genesis] })
    return {
      commit,
      get store() {
        return store
      },
      get durable() {
        return durable
      },
      reopen,
      /** Yields the current store, and then the store after a restart. */
      *lives() {
        yield store
        yield reopen()
      },
    }
  }

  t.test(`${name}: a new store contains only its genesis`, async (t) => {
    const { store } = begin(t)
    t.strictSame(store.manifests(), [genesis])
    t.strictSame(store.undecidedSlots(), [])
    t.strictSame(store.certifiedAfter(undefined, 10), [])
    t.strictSame(store.epochCloses(0), [])
    t.equal(store.settledEpoch(), 0)
    t.equal(store.batchNumber(0, 0), undefined)
    t.equal(store.newest('ada'), undefined)
    t.strictSame(store.evidence(), [])
    t.equal(store.certificateAt('ada', 0), undefined)
    t.equal(store.certificateOf(richSlot.slot), undefined)
  })

  t.test(
    `${name}: undecided slots are restored with this member's own votes and without timers`,
    async (t) => {
      const one = begin(t)
      const bare = slotOf(claimName(federation, 'bare').slot)
      one.commit({ slots: [richSlot, bare, manifestSlotSample] })
      t.strictSame(keysOf(one.store), [richSlot.key, bare.key, manifestSlotSample.key].sort())
      const again = [...one.reopen().undecidedSlots()].sort((a, b) => compareBytes(a.slot, b.slot))
      const expected = [richSlot, bare, manifestSlotSample].map(persistedPartOf)
      t.strictSame(
        again,
        expected.sort((a, b) => compareBytes(a.slot, b.slot)),
      )
      for (const slot of again)
        t.strictSame([...slot.claims.keys()], keysOfClaims(expected, slot.key))
    },
  )

  t.test(
    `${name}: writing a slot replaces its stored state, and dropping it removes all of it`,
    async (t) => {
      const one = begin(t)
      one.commit({ slots: [richSlot] })
      const later = { ...slotOf(richSlot.slot), round: 4, claims: richSlot.claims }
      one.commit({ slots: [later] })
      t.strictSame(one.store.undecidedSlots(), [later])
      t.strictSame(one.reopen().undecidedSlots(), [later])
      one.commit({ slots: [manifestSlotSample], dropped: [richSlot.key] })
      t.strictSame(keysOf(one.store), [manifestSlotSample.key])
      t.strictSame(keysOf(one.reopen()), [manifestSlotSample.key])
    },
  )

  t.test(`${name}: certificates are found by name and by slot`, async (t) => {
    const one = begin(t)
    const claim = claimName(federation, 'ada')
    const update = { sequence: 1, previous: claim.id, action: 'update' } as const
    const ada = [
      certify(federation, claim),
      certify(federation, claimName(federation, 'ada', update)),
    ]
    const [first, second] = ada.map((certificate, i) => stored(certificate, 1_000 + i))
    if (first === undefined || second === undefined) throw new Error('two certificates')
    // Fetched certificates may arrive before those that they supersede.
    one.commit({ certificates: [second] })
    one.commit({ certificates: [first, stored(certificateFor('bob'))] })
    for (const store of one.lives()) {
      t.strictSame(store.certificateAt('ada', 0), first)
      t.strictSame(store.certificateAt('ada', 1), second)
      t.equal(store.certificateAt('ada', 2), undefined)
      t.equal(store.certificateAt('ad', 0), undefined)
      t.strictSame(store.newest('ada'), second)
      t.equal(store.newest('ad'), undefined)
      t.strictSame(store.certificateOf(second.certificate.registration.slot), second)
      t.equal(store.certificateOf(richSlot.slot), undefined)
    }
  })

  t.test(
    `${name}: a non-durable write is readable at once, and becomes durable with the next commit`,
    async (t) => {
      const one = begin(t)
      const before = one.durable
      const lossy = stored(certificateFor('ada'))
      one.commit({ certificates: [lossy], mayBeLost: true })
      t.strictSame(one.store.newest('ada'), lossy)
      t.equal(one.durable, before + 1)
      one.commit({ slots: [richSlot] })
      for (const store of one.lives()) {
        t.strictSame(store.newest('ada'), lossy)
        t.strictSame(store.undecidedSlots().length, 1)
      }
    },
  )

  t.test(`${name}: certified slots are listed in ascending order`, async (t) => {
    const one = begin(t)
    const certificates = ['ada', 'bob', 'cleo', 'dan', 'eve'].map(certificateFor)
    for (const certificate of certificates) one.commit({ certificates: [stored(certificate)] })
    const expected = certificates
      .map(({ registration: { slot, id } }) => ({ slot, id }))
      .sort((a, b) => compareBytes(a.slot, b.slot))
    for (const store of one.lives()) {
      t.strictSame(store.certifiedAfter(undefined, 10), expected)
      t.strictSame(store.certifiedAfter(undefined, 2), expected.slice(0, 2))
      t.strictSame(store.certifiedAfter(expected[1]?.slot, 2), expected.slice(2, 4))
      t.strictSame(store.certifiedAfter(expected[4]?.slot, 2), [])
      for (const { slot, id } of expected) t.strictSame(store.certifiedIdOfSlot(slot), id)
      t.equal(store.certifiedIdOfSlot(richSlot.slot), undefined)
    }
  })

  t.test(
    `${name}: the range set reflects certified slots immediately and after a restart`,
    async (t) => {
      const one = begin(t)
      const set = one.store.rangeSet()
      t.strictSame(set.summary(''), emptySummary)
      const certificates = Array.from({ length: 40 }, (_, i) => certificateFor(`name${i}`))
      const expected = rangeSetOf(certificates.map(({ registration }) => registration))
      for (const [i, certificate] of certificates.entries()) {
        one.commit({ certificates: [stored(certificate), stored(certificateFor('name0'))] })
        if (i % 7 === 0) t.equal(set.summary('').count, i + 1)
      }
      const deep = bytesToHex(certificates[3]?.registration.slot ?? new Uint8Array())
      for (const store of one.lives()) {
        const ranges = store.rangeSet()
        t.equal(ranges.count, 40)
        for (const length of [0, 1, 2, 3, 4, 5, 6, 9, 63, 64]) {
          const prefix = deep.slice(0, length)
          t.strictSame(ranges.summary(prefix), expected.summary(prefix), `'${prefix}'`)
          const pairs = expected.pairs(prefix).map(({ slot, id }) => ({ slot, id }))
          t.strictSame(ranges.pairs(prefix), pairs)
        }
        for (const prefix of ['0', 'f', 'ffff', '0'.repeat(64)]) {
          t.strictSame(ranges.summary(prefix), expected.summary(prefix), `'${prefix}'`)
        }
      }
    },
  )

  t.test(`${name}: certificates are served in their exact original encoding`, async (t) => {
    const one = begin(t)
    const certificate = certificateFor('ada')
    const encoded = encodeCertificate(certificate)
    const { slot } = certificate.registration
    t.equal(one.store.encodedCertificateOfSlot(slot), undefined)
    one.commit({ certificates: [{ certificate, storedAtMs: 7, encoded }] })
    for (const store of one.lives()) {
      t.strictSame(store.encodedCertificateOfSlot(slot), { bytes: encoded, storedAtMs: 7 })
      t.strictSame(store.certificateOf(slot), stored(certificate, 7))
      t.strictSame(store.newest('ada'), stored(certificate, 7))
    }
  })

  t.test(
    `${name}: a certificate removes the undecided slot, and a duplicate does not replace it`,
    async (t) => {
      const one = begin(t)
      const certificate = certificateFor('contested')
      one.commit({ slots: [richSlot, manifestSlotSample] })
      t.strictSame(certificate.registration.slot, richSlot.slot)
      one.commit({ certificates: [stored(certificate, 5)] })
      t.strictSame(keysOf(one.store), [manifestSlotSample.key])
      one.commit({ certificates: [stored(certificate, 9)] })
      t.strictSame(keysOf(one.reopen()), [manifestSlotSample.key])
      t.equal(
        one.store.certificateOf(richSlot.slot)?.storedAtMs,
        5,
        'the quarantine counts from it',
      )
      one.commit({ certificates: [stored(certificate, 3)] })
      t.equal(one.store.newest('contested')?.storedAtMs, 3, 'an earlier time takes its place')
      t.equal(one.reopen().certificateOf(richSlot.slot)?.storedAtMs, 3)
    },
  )

  t.test(`${name}: manifests are returned in chain order`, async (t) => {
    const one = begin(t)
    one.commit({ manifests: next.chain.slice(1) })
    const chain: readonly CertifiedManifest[] = next.chain
    t.strictSame(one.store.manifests(), chain)
    t.strictSame(one.reopen().manifests(), chain)
  })

  t.test(`${name}: CLOSEs are restored with their full content`, async (t) => {
    const one = begin(t)
    const names = Array.from({ length: 60 }, (_, i) => claimName(federation, `name${i}`)).sort(
      (a, b) => compareBytes(a.slot, b.slot),
    )
    const certified = names.slice(0, 5).map(({ slot, id }) => ({ slot, id }))
    const full = coveredClosing(2, { certified, locks: names.slice(5).map(lockOf) })
    const empty = coveredClosing(0, { certified: [], locks: [] })
    one.commit({ closings: [full] })
    one.commit({ closings: [empty] })
    one.commit({ closings: [full] })
    const byMember = (store: MemberStore) =>
      [...store.epochCloses(0)]
        .sort((a, b) => a.closing.member - b.closing.member)
        .map(({ closing, cover: { certified, locks } }) => {
          return { closing, cover: { certified: [...certified], locks } }
        })
    for (const store of one.lives()) {
      t.strictSame(byMember(store), [empty, full])
      t.strictSame(store.epochCloses(1), [])
    }
  })

  t.test(`${name}: large CLOSE content is written in pages before the CLOSE itself`, async (t) => {
    const one = begin(t)
    const names = Array.from({ length: 2 * partCertifiedMax + 5 }, (_, i) => {
      const slot = new Uint8Array(32)
      new DataView(slot.buffer).setUint32(0, i)
      return { slot, id: new Uint8Array(32).fill(i % 251) }
    })
    const lock = lockOf(claimName(federation, 'locked'))
    const { closing } = coveredClosing(2, { certified: names, locks: [lock] })
    const page = (from: number, certified = names.slice(from, from + partCertifiedMax)) => {
      return { epoch: 0, member: 2, from, certified }
    }
    // Leftovers of an earlier attempt that crashed.
    for (const from of [0, 1, 2, 3].map((i) => i * partCertifiedMax)) {
      one.commit({ coverPages: [page(from, names.slice(0, partCertifiedMax))], mayBeLost: true })
    }
    one.reopen()
    one.commit({ coverPages: [page(0), page(partCertifiedMax)], mayBeLost: true })
    one.commit({ coverPages: [page(2 * partCertifiedMax)], mayBeLost: true })
    t.strictSame(one.store.epochCloses(0), [], 'pages alone are no CLOSE')
    const certified = one.store.coverPages(0, 2, names.length)
    one.commit({ closings: [{ closing, cover: markAsVerified({ certified, locks: [lock] }) }] })
    const { closing: twin } = coveredClosing(1, { certified: names, locks: [] })
    one.commit({ closings: [{ closing: twin, cover: markAsVerified({ certified, locks: [] }) }] })
    for (const store of one.lives()) {
      const byMember = [...store.epochCloses(0)].sort((a, b) => a.closing.member - b.closing.member)
      t.ok(areSame(byMember[0]?.cover.certified, names), 'the same names on one set of pages')
      t.strictSame(byMember[0]?.cover.locks, [])
      const cover = byMember[1]?.cover
      t.equal(cover?.certified.length, names.length)
      t.ok(areSame(cover?.certified, names))
      const across = [partCertifiedMax - 2, partCertifiedMax + 3] as const
      t.strictSame(cover?.certified.slice(...across), names.slice(...across))
      t.strictSame(cover?.locks, [lock])
    }
  })

  t.test(
    `${name}: the settled epoch and batch numbers persist, and batch numbers never decrease`,
    async (t) => {
      const one = begin(t)
      one.commit({ manifests: next.chain.slice(1) })
      one.commit({ settled: 1 })
      const proven = { epoch: 0, member: 2, number: 5, vote: provenBatch(2, 5) }
      const own = { epoch: 0, member: 1, number: 7, vote: undefined }
      one.commit({ batchNumbers: [own, { ...proven, number: 2, vote: provenBatch(2, 2) }] })
      const ownLater = { epoch: 1, member: 1, number: 1, vote: undefined }
      one.commit({ batchNumbers: [{ ...own, number: 3 }, proven, ownLater] })
      one.commit({ batchNumbers: [{ ...proven, number: 4, vote: provenBatch(2, 4) }] })
      for (const store of one.lives()) {
        t.equal(store.settledEpoch(), 1)
        t.strictSame(store.batchNumber(0, 1), own)
        t.strictSame(store.batchNumber(0, 2), proven)
        t.strictSame(store.batchNumber(1, 1), ownLater)
        t.equal(store.batchNumber(1, 0), undefined)
      }
    },
  )

  t.test(`${name}: vouchers persist, and expire by their day`, async (t) => {
    const one = begin(t)
    t.strictSame(one.store.vouchers(), [])
    const later = signVoucher({ ...voucher, day: voucher.day + 1 }, testOwner('any'))
    one.commit({ vouchers: { taken: [voucher, later], firstDay: 0 }, mayBeLost: true })
    for (const store of one.lives())
      t.strictSame(new Set(store.vouchers()), new Set([voucher, later]))
    one.commit({ vouchers: { taken: [], firstDay: later.day } })
    t.strictSame(
      one
        .reopen()
        .vouchers()
        .filter(({ day }) => day >= later.day),
      [later],
    )
  })

  t.test(`${name}: evidence persists`, async (t) => {
    const one = begin(t)
    one.commit({ evidence: [proofOfTwoVotes] })
    t.strictSame(one.store.evidence(), [proofOfTwoVotes])
    t.strictSame(one.reopen().evidence(), [proofOfTwoVotes])
  })

  t.test(`${name}: the writes of a turn are atomic`, async (t) => {
    const one = begin(t)
    const certificate = certificateFor('ada')
    one.commit({ certificates: [stored(certificate)], slots: [manifestSlotSample] })
    const before = one.durable
    const { manifests, ...rest } = turn()
    t.throws(() =>
      one.commit({ manifests, ...rest, certificates: [...rest.certificates, rival()] }),
    )
    t.equal(one.durable, before, 'what failed is never called durable')
    const store = one.reopen()
    t.strictSame(store.manifests(), [genesis])
    t.strictSame(keysOf(store), [manifestSlotSample.key])
    t.strictSame(store.certificateAt('ada', 0), stored(certificate))
    t.equal(store.certificateAt('bob', 0), undefined)
    t.strictSame(store.epochCloses(0), [])
    t.equal(store.settledEpoch(), 0)
    t.equal(store.batchNumber(0, 1), undefined)
    t.strictSame(store.evidence(), [])

    one.commit(turn())
    t.equal(one.durable, before + 1)
    const after = one.reopen()
    t.equal(after.manifests().length, 2)
    t.strictSame(keysOf(after), [richSlot.key])
    t.ok(after.certificateAt('bob', 0))
    t.equal(after.epochCloses(0).length, 1)
    t.equal(after.settledEpoch(), 1)
    t.equal(after.batchNumber(0, 1)?.number, 4)
    t.strictSame(after.evidence(), [proofOfTwoVotes])
  })
}

/** Returns the writes of a turn that touches many kinds of data. */
function turn() {
  return {
    batchNumbers: [{ epoch: 0, member: 1, number: 4, vote: undefined }],
    slots: [richSlot],
    dropped: [manifestSlotSample.key],
    certificates: [stored(certificateFor('bob'))],
    manifests: next.chain.slice(1),
    closings: [coveredClosing(0, { certified: [], locks: [] })],
    settled: 1,
    evidence: [proofOfTwoVotes],
  }
}

/** Returns another owner's certificate for an already certified name, which every store must reject. */
function rival(): StoredCertificate {
  const owner = testOwner('rival')
  const content = claimContent(federation, 'ada', { ownerKey: owner.publicKey })
  return stored(certify(federation, signRegistration(content, owner, 0)))
}

/** Compares the lists directly, because tap takes half a minute to compare thousands of pairs. */
function areSame(list: CertifiedList | undefined, names: readonly CertifiedSlot[]): boolean {
  const all = [...(list ?? [])]
  const isAt = ({ slot, id }: CertifiedSlot, i: number) => {
    const named = names[i]
    return named !== undefined && equalBytes(named.slot, slot) && equalBytes(named.id, id)
  }
  return all.length === names.length && all.every(isAt)
}

function keysOf(store: MemberStore): string[] {
  return store
    .undecidedSlots()
    .map(({ key }) => key)
    .sort()
}

function keysOfClaims(slots: readonly ReturnType<typeof persistedPartOf>[], key: string): string[] {
  return [...(slots.find((slot) => slot.key === key)?.claims.keys() ?? [])]
}
