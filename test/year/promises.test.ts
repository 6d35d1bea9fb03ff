/** Tests the deadlines, the excuses and the device views with which the year simulation judges the six promises. */

import t from 'tap'
import { standbyNodesOf } from '../../client/messaging/send/log-copies.js'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { DeliveryLedger, isValidTransition, type TrackedMessage } from '../../tools/year/ledger.js'
import { DeliveryChecks } from '../../tools/year/promises/delivery-checks.js'
import { DeviceView } from '../../tools/year/promises/device-view.js'
import {
  hasWriterLeft,
  isRejoiningWithoutSequencer,
  isRepairCutOff,
  showsLostEdit,
} from '../../tools/year/promises/excuse-conditions.js'
import { Facts, logNodesOf } from '../../tools/year/promises/facts.js'
import { awake, OnlineTimes, running } from '../../tools/year/promises/online-times.js'
import { Verdicts } from '../../tools/year/promises/verdicts.js'
import { formatFindings } from '../../tools/year/report.js'
import { dayMs, minuteMs } from '../../tools/year/simulated-time.js'

/** Each party comes online and goes offline in turn, at the given times. */
function onlineAt(parties: Record<string, readonly number[]>): OnlineTimes {
  const online = new OnlineTimes()
  for (const [party, times] of Object.entries(parties))
    for (const [i, atMs] of times.entries()) online.record(party, atMs, { isOnline: i % 2 === 0 })
  return online
}

t.test('short visits add up, but only while the node is on', async (t) => {
  const online = onlineAt({ phone: [0, 2, 10, 12, 20, 22, 30, 32], node: [0, 5, 21] })
  t.equal(online.afterTogether(['phone'], 0, 5), 21)
  t.equal(online.afterTogether(['phone', 'node'], 0, 5), 32)
  t.equal(online.afterTogether(['phone', 'node'], 1, 5), Infinity)
  t.equal(online.afterTogether(['node'], 0, 100), 116)
  t.equal(online.afterTogether(['unknown'], 0, 1), Infinity)
})

t.test('devices that are never online together still take turns', async (t) => {
  const online = onlineAt({ a: [0, 10, 40, 50], b: [20, 30, 60] })
  t.equal(online.afterTurns(['a', 'b', 'a', 'b'], 0, 5), 65)
  t.equal(online.afterTurns(['b', 'a', 'b', 'a'], 0, 5), Infinity)
})

t.test('a leap is no time for work, and counts as 15 minutes of waiting', async (t) => {
  const online = new OnlineTimes()
  online.recordLeap(0, dayMs)
  t.equal(online.afterTogether([awake], 0, 20 * minuteMs), dayMs + 20 * minuteMs)
  t.equal(online.afterTogether([running], 0, 20 * minuteMs), dayMs + 5 * minuteMs)
})

t.test('an excuse is counted once, and does not outlast its cause', async (t) => {
  const time = { elapsedMs: 0 }
  const verdicts = new Verdicts(time, () => {})
  const expectation = { sinceMs: 0 }
  const starts = (['node off', 'node off', undefined, undefined] as const).map((excuse) => {
    time.elapsedMs += 1
    verdicts.postpone(expectation, excuse, 'one message')
    return expectation.sinceMs
  })
  t.strictSame(starts, [1, 2, 3, 3])
  t.equal(verdicts.countOf('node off'), 1)
})

t.test('leaving waives only the messages that were written before', async (t) => {
  const ledger = new DeliveryLedger(() => {})
  const write = (text: string): TrackedMessage => {
    ledger.write({ text, from: 'alice', device: 'alice-1', conversation: 'ab', atMs: 0 }, ['bob'])
    return ledger.find(text) as TrackedMessage
  }
  const before = write('before')
  ledger.remove('ab', 'bob', 0)
  ledger.rights.recordMembersAdded('ab', ['bob'])
  t.equal(ledger.waiverOf(write('after'), 'bob'), undefined)
  t.equal(ledger.waiverOf(before, 'bob'), 'reader left')
  t.equal(ledger.waiverOf(before, 'carol'), undefined)
})

t.test('a confirmation is final, whatever the reason says', async (t) => {
  const confirmed = { state: 'delivered', isConfirmed: true, reason: 'any', atMs: 0 } as const
  t.ok(isValidTransition({ ...confirmed, isConfirmed: false }, confirmed))
  t.notOk(isValidTransition(confirmed, { ...confirmed, isConfirmed: false }))
  t.notOk(isValidTransition(confirmed, { ...confirmed, state: 'expired' }))
})

t.test('a message that comes back after its deletion is noticed', async (t) => {
  const row: HistoryRow = {
    key: '@bob/bob/1',
    conversation: '@bob',
    place: 5,
    kind: 'text',
    direction: 'in',
    sender: 'bob',
    id: new Uint8Array(16),
    text: 'bob 1',
    sentAtMs: 0,
    arrivedAtMs: 0,
  }
  const table = 'history'
  const isRevivedAfter = (change: RowChange): boolean => {
    const view = new DeviceView(0)
    for (const one of [{ table, put: row } as const, change, { table, put: row } as const])
      view.apply([one], 0)
    return view.revived.has('bob 1')
  }
  t.ok(isRevivedAfter({ table, put: { ...row, text: '', isDeleted: true } }))
  t.ok(isRevivedAfter({ table, remove: row.key }))
  t.ok(isRevivedAfter({ table, shelf: '@bob', removeBelow: 6 }))
  t.notOk(isRevivedAfter({ table, shelf: '@bob', removeBelow: 5 }))
})

t.test('an epoch ends when the device first reaches a later one', async (t) => {
  const view = new DeviceView(0)
  for (const [atMs, epoch] of [1, 1, 2, 2, 5].entries())
    view.apply([{ table: 'groups', put: { key: 'ab', epoch } }], atMs)
  t.strictSame(
    [1, 2, 3, 5].map((epoch) => view.epochEndedAtMs('ab', epoch)),
    [2, 4, 4, Infinity],
  )
})

t.test('the limit of a request counts what all writers have in that chat now', async (t) => {
  const view = new DeviceView(0)
  for (const [conversation, sender] of [
    ['ab', 'bob'],
    ['ab', 'carol'],
    ['cd', 'dave'],
  ]) {
    const put = {
      key: sender,
      conversation,
      sender,
      kind: 'text',
      text: sender,
      id: new Uint8Array(16),
    }
    view.apply([{ table: 'history', put }], 0)
  }
  t.equal(view.countShownIn('ab'), 2)
  view.apply([{ table: 'history', remove: 'bob' }], 0)
  t.equal(view.countShownIn('ab'), 1)
})

t.test('an edit may wait only if its message has just come in a large gap', async (t) => {
  const copies = new Map()
  const forgotten = new Set()
  const facts = {
    nowMs: 30 * dayMs,
    simulation: {},
    viewOf: () => ({ copies, forgotten }),
    countRepairsSince: () => 0,
    chatKeyFor: () => 'ab',
    chatOn: () => ({ standing: 'open' }),
    arrivalsOf: () => [],
  }
  const checks = new DeliveryChecks(facts, {})
  const reader = { id: 'bob-1', name: 'bob' }
  const show = (text: string, characters: number, shownAtMs: number) => {
    const message = {
      text,
      characters,
      from: 'alice',
      conversation: 'ab',
      atMs: 0,
      readers: [reader],
    }
    copies.set(text, { shownAtMs })
    checks.recordWritten(message)
    checks.check()
    return message
  }
  const [prompt, late] = [show('prompt', 10, minuteMs), show('late', 10, facts.nowMs)]
  t.notOk(checks.isInLargeGap(late, reader), 'the gap is small')
  show('long', 350_000, facts.nowMs)
  t.ok(checks.isInLargeGap(late, reader))
  t.notOk(checks.isInLargeGap(prompt, reader), 'the reader had the message before the gap')
  facts.nowMs += 2 * dayMs
  t.notOk(checks.isInLargeGap(late, reader), 'the author has had time to go on')
})

t.test('findings are grouped by promise', async (t) => {
  const fault = { kind: 'a', about: 'a', day: 2, times: 1 }
  const lines = formatFindings([
    { ...fault, sentence: 'forged' },
    { ...fault, sentence: 'differs', promise: 3, times: 4 },
  ])
  t.equal(
    lines.join('\n'),
    'Promise 3: All devices agree\n  day 2: differs (4 times)\n\nOther checks\n  day 2: forged\n',
  )
})

t.test(
  'an answer at a node that is off is an excuse only until its reader has had a turn',
  async (t) => {
    const time = { elapsedMs: 0, beforeAdvance() {} }
    const node = { directory: 'node', isOn: true, stoppedAtMs: 0 }
    const mailboxes = {}
    const facts = new Facts({ town: { time, nodes: [node] } }, mailboxes)
    const id = Uint8Array.of(1)
    const [alice, bob] = [{ id: 'alice' }, { id: 'bob', signer: { publicKey: id } }]
    facts.recordSaved(alice, [
      {
        table: 'groups',
        put: { key: 'ab', conversation: 'ab', sequencer: id, members: [{ deviceKey: id }] },
      },
      {
        table: 'outbox',
        put: { group: 'ab', lane: 'ab>bob>aside', messageId: id, wantsLongRetention: true },
      },
    ])
    mailboxes.onQueueChange({ node: 'node', envelope: '01', deviceKey: '01', change: 'added' })
    t.notOk(isRepairCutOff(facts, alice, 'ab', bob))
    node.isOn = false
    t.ok(isRepairCutOff(facts, alice, 'ab', bob))
    t.notOk(isRepairCutOff(facts, alice, 'cd', bob))
    facts.online.record('bob', 0, { isOnline: true })
    time.elapsedMs = 45 * minuteMs
    t.notOk(isRepairCutOff(facts, alice, 'ab', bob))
  },
)

t.test('a standby node counts only after the creator has left the latest sequencer', async (t) => {
  const [first, ...homes] = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte))
  const [standby, spare] = standbyNodesOf(homes, 'ab', first)
  const nodesOf = (sequencers, homeNodes) =>
    logNodesOf(
      sequencers.map((sequencer) => ({ key: 'ab', creator: 'alice', sequencer })),
      new Map([['alice', homeNodes]]),
    )
  t.strictSame(nodesOf([first], [first, ...homes]), [first])
  t.strictSame(nodesOf([first], homes), [first, standby])
  t.strictSame(nodesOf([first, spare], homes), [first, spare])
})

t.test('a removal from a recreated group also counts in the old one', async (t) => {
  const ledger = new DeliveryLedger(() => {})
  const facts = new Facts({ town: { time: { beforeAdvance() {} } }, ledger }, {})
  ledger.write({ text: 'one', from: 'alice', device: 'alice-1', conversation: 'ab', atMs: 0 }, [])
  const message = { ...ledger.find('one'), writer: {} }
  facts.viewOf(message.writer).chats = [{ key: 'ab', successor: 'cd' }]
  ledger.remove('ef', 'alice', 0)
  t.notOk(hasWriterLeft(facts, message))
  ledger.remove('cd', 'alice', 0)
  t.ok(hasWriterLeft(facts, message))
})

t.test('answers without a new message count as a large gap only after a restore', async (t) => {
  const isInLargeGap = (forgotten: readonly string[], answers: number) => {
    const copies = new Map([['late', { shownAtMs: 30 * dayMs }]])
    const facts = {
      nowMs: 30 * dayMs,
      viewOf: () => ({ copies, forgotten: new Set(forgotten) }),
      countRepairsSince: () => answers,
    }
    return new DeliveryChecks(facts, {}).isInLargeGap({ text: 'late', atMs: 0 }, { id: 'bob-1' })
  }
  t.ok(isInLargeGap(['lost'], 26))
  t.notOk(isInLargeGap(['lost'], 25))
  t.notOk(isInLargeGap([], 100))
})

t.test(
  'a missing edit is excused only with a true mark, if its author has lost the message',
  async (t) => {
    const isExcused = ({
      isEditMissing = true,
      hasEnded = true,
      deletedBy = '',
      editedAtMs = 1,
      deletedForAll = [],
      ownCopy = undefined,
    }) => {
      const ledger = {
        isDeletedBy: (_, name) => name === deletedBy,
        deletedForAll: new Set(deletedForAll),
      }
      const lifetimes = { hasEndedForAuthor: () => hasEnded }
      const [reader, laptop] = [{ name: 'bob' }, { name: 'bob' }]
      const people = [{ name: 'bob', owned: [{ device: reader }, { device: laptop }] }]
      const facts = new Facts(
        { town: { time: { beforeAdvance() {} } }, people, ledger, lifetimes },
        {},
      )
      if (ownCopy) facts.viewOf(laptop).copies.set('one', ownCopy)
      const message = { kind: 'text', isEditMissing, edited: { atMs: editedAtMs } }
      facts.viewOf(reader).copies.set('one', { message, isRemoved: false })
      facts.viewOf({ name: 'alice' }).copies.set('one', { message: { edited: { atMs: 2 } } })
      return showsLostEdit(facts, reader, { text: 'one', from: 'alice' })
    }
    t.ok(isExcused({}))
    t.ok(isExcused({ hasEnded: false, deletedBy: 'alice' }))
    t.notOk(isExcused({ hasEnded: false, deletedBy: 'carol' }))
    t.notOk(isExcused({ isEditMissing: false }))
    t.notOk(isExcused({ editedAtMs: 2 }))
    t.notOk(isExcused({ deletedForAll: ['one'] }))
    const copyEditedAt = (atMs) => ({
      message: { kind: 'text', edited: { atMs } },
      isRemoved: false,
    })
    t.notOk(isExcused({ ownCopy: copyEditedAt(2) }), 'an own device has the edit')
    t.ok(isExcused({ ownCopy: copyEditedAt(1) }))
    t.ok(isExcused({ ownCopy: { ...copyEditedAt(2), isRemoved: true } }))
  },
)

t.test(
  'a restored device may wait for eight hours to rejoin, if the sequencer is off',
  async (t) => {
    const isExcused = ({ lost = ['walks'], isSequencerOff = true, hours = 7 }) => {
      const time = { elapsedMs: 0, beforeAdvance() {} }
      const ledger = { rights: { firstGroupInSuccessorChain: (key) => key } }
      const facts = new Facts({ town: { time }, ledger }, {})
      facts.isPresentSequencerOff = () => isSequencerOff
      const device = { id: 'bob-1' }
      facts.viewOf(device).groupsWithLostCommit = new Set(lost)
      facts.online.record(device.id, 0, { isOnline: true })
      time.elapsedMs = hours * 3_600_000
      return isRejoiningWithoutSequencer(facts, device, 'walks')
    }
    t.ok(isExcused({}))
    t.notOk(isExcused({ hours: 9 }))
    t.notOk(isExcused({ isSequencerOff: false }))
    t.notOk(isExcused({ lost: ['choir'] }))
  },
)
