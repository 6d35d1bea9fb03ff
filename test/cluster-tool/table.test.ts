/** Tests the status table in a terminal: columns, truncation, and lines that are redrawn in place. */
import t from 'tap'
import { createLiveRegion } from '../../tools/cluster/live-region.js'
import { isNodeHealthy, nodeTableRowOf } from '../../tools/cluster/node-status.js'
import { formatAge, tableLines, truncateLine } from '../../tools/cluster/table.js'
import { matches } from '../support/matches.js'

const base = {
  role: 'member',
  event: 'ready after 1.0 s',
  eventAtMs: 1_000,
  data: 'd',
  log: 'l',
} as const
const status = {
  state: 'serving',
  voting: true,
  epoch: 2,
  synced: true,
  names: 12,
  undecided: 0,
  mixnet: 'connected',
  peers: [{ connected: true }, { connected: false }, { connected: true }],
}

t.test('shows a row for each node', async (t) => {
  const rows = [
    nodeTableRowOf({ ...base, name: 'node-1', state: 'running', pid: 7, status }, 3, 6_000),
    nodeTableRowOf(
      {
        ...base,
        name: 'node-10',
        state: 'killed',
        pid: undefined,
        event: 'killed',
        status: undefined,
      },
      3,
      200_000,
    ),
  ]
  t.strictSame(tableLines(rows), [
    'node     pid  state    role    epoch  peers  synced  names  undecided  mixnet     last event',
    'node-1     7  running  member      2    2/3  yes        12          0  connected  ready after 1.0 s, 5 s ago',
    'node-10    -  killed   member      -      -  -           -          -  -          killed, 3 min ago',
  ])
  t.strictSame(
    tableLines(rows, 20).map((line) => line.length),
    [20, 20, 20],
  )
})

t.test('a node is healthy if it runs, serves and is in sync with the others', async (t) => {
  t.ok(isNodeHealthy({ state: 'running', status }))
  t.ok(isNodeHealthy({ state: 'running', status: { ...status, synced: undefined } }), 'alone')
  t.notOk(isNodeHealthy({ state: 'running', status: { ...status, synced: false } }))
  t.notOk(isNodeHealthy({ state: 'running', status: { ...status, state: 'synchronising' } }))
  t.notOk(isNodeHealthy({ state: 'running', status: undefined }), 'it does not answer')
  t.notOk(isNodeHealthy({ state: 'killed', status }))
  const member = (connected: boolean) => ({ member: 1, connected })
  const among = (role: string, ...peers: object[]) =>
    isNodeHealthy({ state: 'running', status: { ...status, role, quorum: 3, peers } })
  t.ok(among('member', member(true), member(true), member(false)))
  t.notOk(among('member', member(true), member(false)), 'two of three')
  t.notOk(
    among('member', member(true), { member: null, connected: true }),
    'mirrors decide nothing',
  )
  t.notOk(among('mirror', member(true), member(true)))
})

t.test('a row shows that a node does not vote, or is not synced', async (t) => {
  const node = { ...base, name: 'node-1', state: 'running', pid: 7 }
  const row = nodeTableRowOf(
    { ...node, status: { ...status, voting: 'it is a mirror', synced: false, peers: 'odd' } },
    3,
    1_000,
  )
  matches(t, row, { role: 'member, not voting', synced: 'no', peers: undefined })
})

t.test('formats times, and truncates text', async (t) => {
  t.strictSame([0, 60_000, 600_000, 7_200_000].map(formatAge), [
    'just now',
    '60 s ago',
    '10 min ago',
    '2 h ago',
  ])
  t.strictSame(
    [truncateLine('abc', 3), truncateLine('abcd', 3), truncateLine('abc', 1)],
    ['abc', 'ab…', '…'],
  )
})

t.test('lines are redrawn in place, and messages stay above them', async (t) => {
  let text = ''
  const write = (more: string) => {
    text += more
  }
  const lines = createLiveRegion({ columns: 10, rows: 4, write })
  lines.draw(['one', 'two'])
  lines.say('hello')
  lines.draw(['a line that is too long', 'b', 'c', 'd', 'e'])
  lines.leave()
  lines.draw(['below'])
  t.equal(
    text,
    'one\ntwo\n\u001b[2A\u001b[Jhello\none\ntwo\n\u001b[2A\u001b[Ja line th…\nb\nc\nbelow\n',
  )
})
