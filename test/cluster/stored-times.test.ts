import t from 'tap'
import { StoredTimes } from '../../cluster/state/stored-times.js'

const unknown = Number.POSITIVE_INFINITY
const nodes = ['a', 'b', 'c', 'd']

function reportsTo(times: StoredTimes, faults: number) {
  return (key: string, member: string, storedAtMs: number) => {
    times.addTimeIfCollecting(key, member, storedAtMs)
    return times.agreedStoredAtMs(key, { nodes, faults })
  }
}

t.test('uses the (f+1)-th earliest time that members report', async (t) => {
  const times = new StoredTimes()
  const report = reportsTo(times, 1)
  t.equal(report('ab', 'a', 100), unknown, 'nobody has asked')
  times.startCollectingIfNew('ab')
  t.equal(report('ab', 'd', 1), unknown, 'one member may lie, so one is not enough')
  t.equal(report('ab', 'd', 2), unknown, 'nor is one that speaks twice')
  t.equal(report('ab', 'former', 3), unknown, 'a node that is no witness does not count')
  t.equal(report('ab', 'a', 700), 700)
  t.equal(report('ab', 'b', 500), 500)
  t.equal(report('ab', 'c', 900), 500, 'later ones change nothing')
  t.equal(report('cd', 'c', 900), unknown, 'each slot has its own')
})

t.test('uses the earliest time if no faults are tolerated', async (t) => {
  const times = new StoredTimes()
  const report = reportsTo(times, 0)
  times.startCollectingIfNew('ab')
  t.equal(report('ab', 'b', 500), 500)
  t.equal(report('ab', 'c', 400), 400)
})

t.test('tracks a bounded number of slots', async (t) => {
  const times = new StoredTimes()
  const report = reportsTo(times, 0)
  for (let i = 0; i <= 1_024; i++) times.startCollectingIfNew(`slot ${i}`)
  t.equal(report('slot 0', 'b', 500), unknown, 'the oldest is forgotten')
  t.equal(report('slot 1', 'b', 500), 500)
})
