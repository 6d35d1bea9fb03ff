/** Holds the delays and packet counts of groups and outages, in the model of `tools/bench/public/groups`. */
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { runModel } from '../../tools/bench/public/groups/index.js'

const folder = fileURLToPath(new URL('../../..', import.meta.url))

t.test('a group of 20 keeps up with five quick messages and a lively chat', async (t) => {
  const { joinInUse, burst, lively } = await runModel({
    folder,
    people: 20,
    scenes: ['joinInUse', 'burst', 'lively'],
  })
  t.ok(
    joinInUse.storedSeconds < 25,
    `a newcomer's message is stored after ${joinInUse.storedSeconds} s`,
  )
  t.ok(burst.lastSeconds < 15, `the fifth message is shown after ${burst.lastSeconds} s`)
  t.ok(lively.medianSeconds < 10, `half of a lively chat is shown after ${lively.medianSeconds} s`)
})

t.test('a group of 10 needs few packets, and recovers quickly', async (t) => {
  const { packets, restart, reconnect } = await runModel({
    folder,
    people: 10,
    scenes: ['packets', 'restart', 'reconnect'],
  })
  t.ok(packets.fromNodes < 180, `a message costs nodes ${packets.fromNodes} packets`)
  t.ok(packets.byKind.fetch < 20, `${packets.byKind.fetch} of them answer a Fetch`)
  t.ok(packets.byKind.lookup < 16, `${packets.byKind.lookup} of them answer a Lookup`)
  t.ok(restart.medianSeconds < 25, `a restart delays a message by ${restart.medianSeconds} s`)
  const { received, sent } = reconnect
  t.ok(
    received.medianSeconds < 10,
    `half of the waiting messages are shown after ${received.medianSeconds} s`,
  )
  t.ok(received.lastSeconds < 30, `all are shown after ${received.lastSeconds} s`)
  t.ok(sent.lastSeconds < 30, `an unsent message arrives after ${sent.lastSeconds} s`)
})

t.test('an outage of nodes costs no more packets than normal operation', async (t) => {
  const { outage } = await runModel({ folder, people: 6, scenes: ['outage'] })
  t.ok(
    outage.oneDown <= outage.normal,
    `${outage.oneDown} with one node down, and ${outage.normal} normally`,
  )
  t.ok(outage.allDown <= outage.normal, `${outage.allDown} with all nodes down`)
})
