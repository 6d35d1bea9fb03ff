/**
 * Tests the name cache on top of the lookups that `Mail` remembers: no name is looked up twice, and contacts are
 * updated before a result is used.
 */
import t from 'tap'
import { deadlineIn } from '../../../client/core/deadlines.js'
import type { RecipientInfo } from '../../../client/messaging/mail/mail.js'
import { LookupCache } from '../../../client/messaging/mail/recipient-directory.js'
import { LookupNeeded, NameCache } from '../../../client/messaging/runtime/name-cache.js'

const phone = new Uint8Array(33).fill(1)
const laptop = new Uint8Array(33).fill(2)

function alice(sequence: number, devices: readonly Uint8Array[]): RecipientInfo {
  return { name: 'alice', sequence, issuedAtMs: 0, ownerKey: phone, devices, homeNodes: [] }
}

function rig(store = async () => {}) {
  let nowMs = 0
  const clock = { elapsedMs: () => nowMs, nowMs: () => nowMs, startTimer: () => () => {} }
  const remembered = new LookupCache(clock)
  const place = { truth: alice(0, [phone]), lookups: 0, followed: [] as number[] }
  const lookUp = () => {
    place.lookups += 1
    return remembered.cacheAndGetNewest(place.truth)
  }
  const cache = new NameCache({
    mail: {
      addressee: async (name, _deadline, { isFresh = false } = {}) =>
        (isFresh ? undefined : remembered.get(name)?.addressee) ?? lookUp(),
      remembered: (name) => remembered.get(name),
    },
    clock,
    wasUnlisted: () => false,
    onAnswer: async ({ sequence }) => {
      place.followed.push(sequence)
      await store()
    },
  })
  const ask = (isFresh: boolean) =>
    cache.lookUpAndNotify('alice', deadlineIn(clock, 1_000), { isFresh })
  const pass = (ms: number) => {
    nowMs += ms
  }
  return { place, cache, lookUp, ask, pass }
}

t.test('reuses a lookup made for an envelope, but updates the contacts first', async (t) => {
  const { place, cache, lookUp, ask, pass } = rig()
  t.throws(() => cache.cachedRegistrationOf('alice'), LookupNeeded)
  lookUp()
  t.throws(() => cache.cachedRegistrationOf('alice'), LookupNeeded, 'contacts do not know it yet')
  await ask(false)
  t.equal(cache.cachedRegistrationOf('alice')?.sequence, 0)
  t.strictSame(place, { truth: alice(0, [phone]), lookups: 1, followed: [0] })

  place.truth = alice(1, [phone, laptop])
  lookUp()
  t.throws(
    () => cache.isDeviceListed('alice', laptop),
    LookupNeeded,
    'it would be put out of its groups',
  )
  await ask(false)
  t.ok(cache.isDeviceListed('alice', laptop))
  t.strictSame([place.lookups, place.followed], [2, [0, 1]])

  pass(10 * 60_000)
  lookUp()
  pass(10 * 60_000)
  t.equal(cache.cachedRegistrationOf('alice')?.sequence, 1, 'the same registration, seen again')
  pass(6 * 60_000)
  t.throws(() => cache.cachedRegistrationOf('alice'), LookupNeeded, 'too old')
})

t.test('finds a device that was added seconds ago', async (t) => {
  const { place, cache, ask, pass } = rig()
  await ask(false)
  place.truth = alice(1, [phone, laptop])
  t.throws(
    () => cache.isDeviceListed('alice', laptop),
    new LookupNeeded('alice', { isFresh: true }),
  )
  await ask(true)
  t.ok(cache.isDeviceListed('alice', laptop))
  const unknown = new Uint8Array(33).fill(3)
  t.notOk(cache.isDeviceListed('alice', unknown), 'nodes were asked just now')
  pass(61_000)
  t.throws(
    () => cache.isDeviceListed('alice', unknown),
    new LookupNeeded('alice', { isFresh: true }),
  )
})

t.test('finds a device that is added right after the first message to its name', async (t) => {
  const { place, cache, ask } = rig()
  await ask(true)
  t.notOk(cache.isDeviceListed('alice', laptop))
  place.truth = alice(1, [phone, laptop])
  await ask(false)
  t.equal(place.lookups, 1, 'the next text asks nobody')
  t.throws(
    () => cache.isDeviceListed('alice', laptop),
    new LookupNeeded('alice', { isFresh: true }),
  )
  await ask(true)
  t.ok(cache.isDeviceListed('alice', laptop))
})

t.test('withholds a result while the contact is being stored', async (t) => {
  const { cache, ask } = rig(async () => {
    t.throws(() => cache.cachedRegistrationOf('alice'), LookupNeeded)
  })
  t.equal(await ask(false), cache.cachedRegistrationOf('alice'))
})
