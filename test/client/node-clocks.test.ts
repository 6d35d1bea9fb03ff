/** Tests the estimate of the current time when clocks differ, are changed, or stand still while the computer sleeps. */
import t from 'tap'
import {
  type ClockSample,
  earliestTimeMs,
  NodeClocks,
  timeByNodesMs,
} from '../../client/core/nodes/node-clocks.js'

const second = 1_000
const day = 86_400 * second
const startMs = 1_000 * day

/** Returns a sample taken at the start from a node whose clock was `offsetMs` ahead of the local one. */
const met = (offsetMs: number): ClockSample => ({ aheadMs: -offsetMs, atMs: 0, wallAtMs: startMs })

t.test('uses the time of the nodes if the local clock differs from it', (t) => {
  const cases: [what: string, offsets: number[], aheadMs: number][] = [
    ['nobody was met', [], 0],
    ['all agree', [0, 0, 0], 0],
    ['this clock is behind', [100 * second], 100 * second],
    ['all but agree', [second, -second], 0],
    ['this clock is a year ahead', [-365 * day, -365 * day], -365 * day],
    ['one of three lies', [0, 0, 9_999 * day], 0],
    ['one of two lies', [0, 9_999 * day], 0],
    ['one of two lies the other way', [-9_999 * day, 100 * second], 100 * second],
  ]
  for (const [what, offsets, aheadMs] of cases) {
    const clock = { nowMs: () => startMs + 5, elapsedMs: () => 5 }
    t.equal(timeByNodesMs(clock, offsets.map(met)) - clock.nowMs(), aheadMs, what)
  }
  t.end()
})

t.test('accounts for changes of the local clock since a node was sampled', (t) => {
  const hour = 3_600 * second
  const cases: [what: string, offsetMs: number, setByMs: number, aheadMs: number][] = [
    ['it was set right', 20_000 * day, 20_000 * day, 0],
    ['it was set right, but for a second', -hour, -hour + second, 0],
    ['it is wrong, and the computer slept', 100 * second, 8 * hour, 100 * second],
    ['it is right, and the computer slept', 0, 8 * hour, 0],
    ['it was right, and was put back', 0, -60 * day, 60 * day],
  ]
  for (const [what, offsetMs, setByMs, aheadMs] of cases) {
    const clock = { nowMs: () => startMs + hour + setByMs, elapsedMs: () => hour }
    t.equal(timeByNodesMs(clock, [met(offsetMs)]) - clock.nowMs(), aheadMs, what)
  }
  t.end()
})

t.test('estimates the earliest possible time until a node is sampled again', (t) => {
  const cases: [what: string, offsetMs: number, setByMs: number, aheadMs: number][] = [
    ['nothing has happened', 0, 0, 0],
    ['it was put ahead, or the computer slept', 0, 60 * day, -60 * day],
    ['it is wrong, and was put ahead', 100 * second, 60 * day, -60 * day + 100 * second],
    ['it was put back', 0, -60 * day, 60 * day],
    ['it was set right', 60 * day, 60 * day, 0],
  ]
  for (const [what, offsetMs, setByMs, aheadMs] of cases) {
    const clock = { nowMs: () => startMs + day + setByMs, elapsedMs: () => day }
    t.equal(earliestTimeMs(clock, [met(offsetMs)]) - clock.nowMs(), aheadMs, what)
  }
  const late = { nowMs: () => startMs + 61 * day, elapsedMs: () => day }
  const again = { aheadMs: 60 * day, atMs: day, wallAtMs: startMs + 61 * day }
  t.equal(earliestTimeMs(late, [again]), startMs + day, 'a node says that it was put ahead')
  t.end()
})

t.test(
  'one new sample shows that the local clock was changed, even if other nodes are silent',
  (t) => {
    const local = { wallMs: startMs, elapsedMs: 0 }
    const seen = new NodeClocks({ nowMs: () => local.wallMs, elapsedMs: () => local.elapsedMs })
    for (const node of ['a', 'b', 'c']) seen.recordClockOffset(node, 0)
    Object.assign(local, { wallMs: startMs + 61 * day, elapsedMs: day })
    t.equal(seen.timeMs, startMs + 61 * day, 'it may have slept')
    t.equal(seen.earliestTimeMs, startMs + day)
    seen.recordClockOffset('a', 60 * day)
    t.equal(seen.timeMs, startMs + day)
    seen.recordClockOffset('a', 0)
    t.equal(seen.timeMs, startMs + 61 * day, 'it has slept')
    t.end()
  },
)

t.test('a computer that sleeps every night takes the time from the node it sampled last', (t) => {
  const night = 8 * 3_600 * second
  const local = { wallMs: startMs, elapsedMs: 0 }
  const seen = new NodeClocks({ nowMs: () => local.wallMs, elapsedMs: () => local.elapsedMs })
  for (const node of ['a', 'b', 'c', 'd']) seen.recordClockOffset(node, 0)
  for (let nights = 1; nights <= 10; nights++) {
    local.wallMs += day
    local.elapsedMs += day - night
    t.equal(seen.earliestTimeMs, local.wallMs - night, 'it may have been put ahead')
    seen.recordClockOffset('a', 0)
    t.equal(seen.earliestTimeMs, local.wallMs)
  }
  t.end()
})

t.test('a new sample is needed after a wrong clock has been corrected', (t) => {
  const cases: [what: string, aheadMs: number, jumpMs: number, isDoubtful: boolean][] = [
    ['nothing has happened', 0, 0, false],
    ['it slept for a night', 0, 10 * 3_600 * second, false],
    ['it slept for days, or was put ahead', 0, 2 * day, true],
    ['it was behind by years, and was put right', -1_800 * day, 1_800 * day, true],
    ['it is still behind', -1_800 * day, 0, false],
  ]
  for (const [what, aheadMs, jumpMs, isDoubtful] of cases) {
    const local = { wallMs: startMs, elapsedMs: 0 }
    const seen = new NodeClocks({ nowMs: () => local.wallMs, elapsedMs: () => local.elapsedMs })
    seen.recordClockOffset('a', aheadMs)
    Object.assign(local, { wallMs: startMs + second + jumpMs, elapsedMs: second })
    t.equal(seen.needsNewSample('a'), isDoubtful, what)
  }
  t.end()
})
