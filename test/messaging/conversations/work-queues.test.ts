/** Tests work queues: pauses after failures, jumps of the clock, and waiting until they are idle. */
import t from 'tap'
import { systemClock } from '../../../client/core/ports.js'
import { type WorkQueue, WorkQueues } from '../../../client/messaging/runtime/work-queues.js'
import { virtualClock } from './virtual-clock.js'

function queuesOf(due: () => readonly WorkQueue[], run: (queue: string) => Promise<void>) {
  const clock = virtualClock()
  const faults: unknown[] = []
  const onFault = (fault: unknown) => faults.push(fault)
  const queues = new WorkQueues({ clock, runningMax: 2, pauseMs: () => 60_000, due, run, onFault })
  return { clock, queues, faults }
}

t.test('a failed queue pauses by elapsed time, however the clock is set', async (t) => {
  let runs = 0
  const { clock, queues, faults } = queuesOf(
    () => (runs < 2 ? [{ queue: 'one', dueAtMs: 0 }] : []),
    async () => {
      runs += 1
      if (runs === 1) throw new Error('Broken.')
    },
  )
  queues.startDueQueues()
  await clock.settle()
  t.equal(faults.length, 1)
  clock.shift(86_400_000)
  queues.startDueQueues()
  await clock.settle()
  t.equal(runs, 1, 'a clock that is set forward ends no pause')
  clock.shift(-2 * 86_400_000)
  queues.startDueQueues()
  await clock.pass(59_000)
  t.equal(runs, 1)
  await clock.pass(2_000)
  t.equal(runs, 2, 'nor does one that is set back prolong it')
  await queues.close()
})

t.test('becomes idle when no queue is due', async (t) => {
  const left = ['a', 'b', 'c', 'd']
  const { clock, queues } = queuesOf(
    () => [...left.map((queue) => ({ queue, dueAtMs: 0 })), { queue: 'later', dueAtMs: 1e15 }],
    async (queue) => {
      await clock.sleep(1_000)
      left.splice(left.indexOf(queue), 1)
    },
  )
  await queues.idle()
  queues.startDueQueues()
  let isIdle = false
  void queues.idle().then(() => {
    isIdle = true
  })
  await clock.until(() => isIdle, 'idle', 10_000)
  t.strictSame(left, [])
  await queues.close()
})

t.test('a queue that is always due does not starve timers', async (t) => {
  let runs = 0
  const due = () => [{ queue: 'one', dueAtMs: 0 }]
  const run = async () => {
    runs += 1
  }
  const onFault = () => {}
  const queues = new WorkQueues({
    clock: systemClock,
    runningMax: 2,
    pauseMs: () => 60_000,
    due,
    run,
    onFault,
  })
  queues.startDueQueues()
  await new Promise((resolve) => setTimeout(resolve, 20))
  t.ok(runs >= 256, 'it goes on')
  t.notOk(queues.isIdle)
  await queues.close()
  const before = runs
  await new Promise((resolve) => setTimeout(resolve, 20))
  t.equal(runs, before, 'until it is closed')
})
