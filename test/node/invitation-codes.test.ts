/** Tests a member's invitation store: clock jumps, restores, and the privacy of the users who deposited codes. */

import { statSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { setFirstVoucherDay } from '../../node/invitations/database.js'
import { InvitationCodeStore } from '../../node/invitations/invitations.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { parseInvitationCode } from '../../proto/invites/invitation-code.js'
import { labelBytes, testSigner, testTimeMs } from '../support/federation.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'

const dayMs = 86_400_000
const [ann, bob, cay] = ['ann', 'bob', 'cay'].map((label) => labelBytes(label))
if (!ann || !bob || !cay) throw new Error('three registrations')

function openInvitations(t: CleanUp, path = join(temporaryDirectory(t), 'invitations.sqlite')) {
  const certified = { isThere: false, looks: 0 }
  const open = () => {
    const invitations = new InvitationCodeStore({
      path,
      federationId: labelBytes('federation'),
      nodeKey: testSigner('node'),
      issuedAtAgeMs: dayMs,
      oldestEpoch: () => 0,
      names: {
        certificateAt: () => undefined,
        hasCertified() {
          certified.looks += 1
          return certified.isThere
        },
      },
    })
    t.teardown(() => invitations.close())
    return invitations
  }
  const invitations = open()
  const codes = invitations.make(3).flatMap((code) => parseInvitationCode(code)?.secret ?? [])
  return { open, invitations, codes, certified }
}

t.test('copes with a clock that was temporarily far ahead', async (t) => {
  const { invitations, codes } = openInvitations(t)
  const [one, two, three] = codes
  if (!one || !two || !three) throw new Error('three codes')
  const aheadMs = testTimeMs + 365 * dayMs
  const today = utcDayNumberOf(testTimeMs)
  const vouch = (code: Uint8Array, registrationId: Uint8Array, nowMs = testTimeMs) => {
    const { day, number } = invitations.vouch({ code, registrationId }, nowMs)
    return { day, number }
  }
  t.strictSame(vouch(one, ann), { day: today, number: 1 })
  t.strictSame(vouch(two, bob, aheadMs), { day: today + 365, number: 1 })
  t.strictSame(vouch(three, cay), { day: today, number: 2 }, 'no number of today is used twice')
  t.strictSame(vouch(two, bob), { day: today, number: 3 }, 'members take this one')
  vouch(two, bob, aheadMs)
  t.ok(vouch(two, labelBytes('dan')), 'the code is not lost for a year')
})

t.test('the disk does not reveal which codes a name has deposited', async (t) => {
  const path = join(temporaryDirectory(t), 'invitations.sqlite')
  const { invitations } = openInvitations(t, path)
  t.equal(invitations.leave('ada', [ann, bob], testTimeMs), 1)
  t.equal(statSync(`${path}-wal`).size, 0, 'its log would')
})

t.test('repeated requests make the node scan all names only once', async (t) => {
  const { invitations, open, codes, certified } = openInvitations(t)
  const [code] = codes
  if (!code) throw new Error('a code')
  invitations.vouch({ code, registrationId: ann }, testTimeMs)
  const ask = (of: InvitationCodeStore) => of.vouch({ code, registrationId: bob }, testTimeMs)
  t.throws(() => ask(invitations), { message: /is being used right now/ })
  t.equal(certified.looks, 0, 'it would have heard of it')
  const again = open()
  for (let i = 0; i < 3; i++) t.throws(() => ask(again), { message: /is being used right now/ })
  t.equal(certified.looks, 1)
  certified.isThere = true
  t.throws(() => ask(open()), { message: /already used/ }, 'it was certified when nobody listened')
  t.throws(() => ask(again), { message: /already used/ })
})

t.test('reuses no voucher number after a restore, whenever the backup was made', async (t) => {
  const path = join(temporaryDirectory(t), 'invitations.sqlite')
  const today = utcDayNumberOf(testTimeMs)
  const dayOfNext = (path: string) => {
    const { invitations } = openInvitations(t, path)
    return invitations.vouchForOperator(ann, testTimeMs).day
  }
  setFirstVoucherDay(path, today + 1)
  t.equal(dayOfNext(path), today + 1, 'names were open when it was made')
  const other = `${path}-2`
  setFirstVoucherDay(other, today + 365)
  t.equal(dayOfNext(other), today, 'the clock was wrong then')
})
