/** Tests that the year simulation detects what a device accepts from a sender without the right. */

import t from 'tap'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { DeliveryLedger, type SimulationFault } from '../../tools/year/ledger.js'
import {
  contactSubject,
  type DeviceMoment,
  deviceSubject,
  lossNoticeMs,
  noticeMs,
} from '../../tools/year/rights.js'
import { dayMs, minuteMs } from '../../tools/year/simulated-time.js'
import { checkRowChangesAgainstRights, trace } from '../../tools/year/traces.js'

const removedAtMs = 10 * dayMs

/** Returns a ledger in which carol was removed from the group `walks`. */
function afterRemoval() {
  const faults: SimulationFault[] = []
  const ledger = new DeliveryLedger((fault) => faults.push(fault))
  ledger.rights.recordMembersAdded('walks', ['alice', 'bob', 'carol'])
  ledger.remove('walks', 'carol', removedAtMs)
  const kinds = () => faults.splice(0).map(({ kind }) => kind)
  return { ledger, rights: ledger.rights, kinds }
}

const witness = (device: string, laterMs = 0): DeviceMoment => ({
  device,
  nowMs: removedAtMs + laterMs,
  onlineSinceMs: 0,
})

function saved(fields: Partial<HistoryRow>): RowChange {
  const row = {
    key: '',
    conversation: 'walks',
    kind: 'text',
    direction: 'in',
    sender: 'carol',
    text: '',
  } as const
  return {
    table: 'history',
    put: { ...row, id: Uint8Array.of(1), sentAtMs: 0, arrivedAtMs: removedAtMs, ...fields },
  }
}

function savedGroup(fields: object): RowChange {
  const row = {
    key: 'walks',
    kind: 'group',
    title: '',
    creator: 'alice',
    standing: 'open',
  } as const
  return { table: 'conversations', put: { ...row, groups: [], requestTexts: 0, ...fields } }
}

const removalNote = saved({ kind: 'note', note: 'removed', sender: 'alice', names: ['carol'] })

t.test('a message must not be shown to a non-member', async (t) => {
  const { ledger, rights, kinds } = afterRemoval()
  let count = 0
  const show = (conversation: string, reader: string, writer: DeviceMoment) => {
    const text = `text ${++count}`
    const facts = { text, from: 'alice', device: writer.device, conversation, atMs: 0 }
    ledger.write({ ...facts, revoked: rights.revocationsKnownTo(writer) }, ['bob'])
    ledger.show(text, reader, `${reader}-1`, deviceSubject(`${reader}-1`))
    return kinds()
  }
  const fault = ['shown to a non-member']
  t.strictSame(show('walks', 'bob', witness('alice-1')), [])
  t.strictSame(show('walks', 'dave', witness('alice-1')), fault, 'dave was never invited')
  t.strictSame(show('@bob', 'dave', witness('alice-1')), fault, 'a direct conversation')
  t.strictSame(show('walks', 'carol', witness('alice-1', noticeMs)), [], 'alice has not heard yet')
  t.strictSame(show('walks', 'carol', witness('alice-1', noticeMs + 1)), fault, 'she must have')
  checkRowChangesAgainstRights(rights, [removalNote], 'alice', witness('alice-1'))
  t.strictSame(show('walks', 'carol', witness('alice-1')), fault, 'she has')

  checkRowChangesAgainstRights(
    rights,
    [savedGroup({ continuedIn: 'next' })],
    'alice',
    witness('alice-1'),
  )
  t.strictSame(show('next', 'bob', witness('alice-1')), [], 'a successor has the same members')
  t.strictSame(show('next', 'carol', witness('alice-1')), fault, 'and the same former members')
  rights.recordMembersAdded('next', ['carol'])
  t.strictSame(show('next', 'carol', witness('alice-1')), [], 'carol was invited again')

  rights.revoke(deviceSubject('bob-1'), removedAtMs, lossNoticeMs)
  t.strictSame(show('@bob', 'bob', witness('alice-1', lossNoticeMs + 1)), [
    'shown on a lost device',
  ])
})

t.test(
  'a device that has read only the first of two removals does not know of the second',
  async (t) => {
    const returnNote = saved({ kind: 'note', note: 'added', sender: 'alice', names: ['carol'] })
    const mayCarolRead = (isInvitedAgain: boolean, notes: RowChange[]) => {
      const { rights } = afterRemoval()
      if (isInvitedAgain) rights.recordMembersAdded('walks', ['carol'])
      rights.revoke(rights.membershipRightOf('walks', 'carol'), removedAtMs)
      for (const note of notes)
        checkRowChangesAgainstRights(rights, [note], 'bob', witness('bob-1'))
      return rights.mayRead('walks', 'carol', rights.revocationsKnownTo(witness('bob-1')))
    }
    t.ok(mayCarolRead(true, [removalNote, returnNote]))
    t.notOk(mayCarolRead(true, [removalNote, returnNote, removalNote]))
    t.notOk(mayCarolRead(false, [removalNote, returnNote]), 'nobody has invited her again')
  },
)

t.test('a former member may only send marked messages, for 15 minutes', async (t) => {
  const accepts = (laterMs: number, row: Partial<HistoryRow>, notices = [removalNote]) => {
    const { rights, kinds } = afterRemoval()
    const subject = rights.membershipRightOf('walks', 'carol')
    const traces = [trace.text('carol', 'Pay')]
    rights.trackForgery({ description: 'a text', traces, sentAtMs: removedAtMs + laterMs, subject })
    checkRowChangesAgainstRights(
      rights,
      [...notices, saved({ text: 'Pay', ...row })],
      'bob',
      witness('bob-1', laterMs),
    )
    return kinds().length === 0
  }
  t.equal(accepts(-1, {}), true, 'before the removal')
  t.equal(accepts(0, {}), false, 'without a mark')
  t.equal(accepts(15 * minuteMs, { isAfterRemoval: true }), true)
  t.equal(accepts(15 * minuteMs + 1, { isAfterRemoval: true }), false)
  t.equal(accepts(noticeMs, {}, []), true, 'bob has not heard yet')
  t.equal(accepts(noticeMs + 1, {}, []), false, 'he must have')
})

t.test('every unauthorised change is a fault, once on each device', async (t) => {
  const door = { id: Uint8Array.of(7), setAtMs: 0, former: [], knocks: [] }
  const cases: readonly [string, RowChange][] = [
    [
      trace.text('carol', 'Edited'),
      saved({ versions: [{ id: Uint8Array.of(2), text: 'Edited', atMs: 1 }] }),
    ],
    [trace.deletion('carol', '01'), saved({ isDeleted: true })],
    [trace.reaction('dave', '01', 5), saved({ reactions: { dave: { emoji: '👍', atMs: 5 } } })],
    [trace.removal('walks', 'alice', 'carol'), removalNote],
    [trace.label('Mine'), savedGroup({ title: 'Mine' })],
    [trace.timer(60, 5), savedGroup({ lifetime: { seconds: 60, setAtMs: 5 } })],
    [trace.id('07'), savedGroup({ door })],
    [trace.id('08'), savedGroup({ successor: '08' })],
    [trace.joined('bob', 'walks'), savedGroup({})],
  ]
  for (const [forbidden, change] of cases) {
    const { rights, kinds } = afterRemoval()
    rights.trackForgery({ description: 'a change', traces: [forbidden], sentAtMs: 0 })
    const unrelated = [saved({ text: 'Hello' }), savedGroup({ standing: 'left' })]
    checkRowChangesAgainstRights(rights, unrelated, 'bob', witness('bob-1'))
    t.strictSame(kinds(), [])
    checkRowChangesAgainstRights(rights, [change, change], 'bob', witness('bob-1'))
    t.strictSame(kinds(), ['forgery accepted'], forbidden)
  }
})

t.test('only the new devices of a recovered name may accept a blocked sender', async (t) => {
  const { rights, kinds } = afterRemoval()
  const accept = (person: string, device: string) => {
    const subject = contactSubject(person, 'pest')
    rights.trackForgery({ description: 'a text', traces: [device], sentAtMs: removedAtMs, subject })
    rights.observe(device, witness(device, 4 * dayMs))
    return kinds()
  }
  for (const person of ['bob', 'bobby']) rights.revoke(contactSubject(person, 'pest'), removedAtMs)
  rights.notice(contactSubject('bob', 'pest'), 'bob-1')
  const fault = ['forgery accepted']
  t.strictSame(accept('bob', 'bob-2'), fault, 'a further device must learn of the block')
  rights.recordBlocksLost('bob')
  t.strictSame(accept('bob', 'bob-3'), [])
  t.strictSame(accept('bob', 'bob-1'), fault, 'the old device knows of the block')
  t.strictSame(accept('bobby', 'bobby-1'), fault, 'another user')
})

t.test('a genuine removal is no forgery, until the name is invited again', async (t) => {
  const { rights, kinds } = afterRemoval()
  const removal = trace.removal('walks', 'alice', 'carol')
  const forgeAndSave = () => {
    rights.trackForgery({ description: 'a removal', traces: [removal], sentAtMs: removedAtMs })
    checkRowChangesAgainstRights(rights, [removalNote], 'bob', witness('bob-1', dayMs))
    return kinds()
  }
  rights.recordGenuine(removal, rights.membershipRightOf('walks', 'carol'))
  t.strictSame(forgeAndSave(), [])
  rights.recordMembersAdded('walks', ['carol'])
  t.strictSame(forgeAndSave(), ['forgery accepted'])
})

t.test('forged roles count only in an epoch in which the group did not have them', async (t) => {
  const { rights, kinds } = afterRemoval()
  const roles = { admins: ['alice', 'bob'], rights: [] }
  const save = (device: string, epoch: number) => {
    const change = { table: 'groups', put: { key: 'walks', epoch, roles } } as RowChange
    checkRowChangesAgainstRights(rights, [change], 'bob', witness(device))
    return kinds()
  }
  for (const epoch of [3, 4]) save('alice-1', epoch)
  const traces = [trace.roles('walks', roles.admins, roles.rights)]
  rights.trackForgery({ description: 'a promotion', traces, sentAtMs: removedAtMs })
  t.strictSame([...save('bob-1', 3), ...save('bob-1', 4)], [], 'the device catches up')
  t.strictSame(save('bob-1', 9), ['forgery accepted'])
})
