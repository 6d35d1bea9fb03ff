/**
 * Tests when a home node requests a push notification for a device. Time and the push relay are simulated; the database
 * is real.
 */
import { join } from 'node:path'
import t from 'tap'
import { openPushDatabase } from '../../node/push/database.js'
import { createPushScheduler } from '../../node/push/push-scheduler.js'
import { PushTokens } from '../../node/push/push-tokens.js'
import { defaultPushSettings } from '../../node/push/settings.js'
import { createVirtualTime } from '../../tools/clock/virtual-time.js'
import { labelBytes } from '../support/federation.js'
import { temporaryDirectory } from './support/directory.js'
import { startMs } from './support/mailboxes.js'

const hourMs = 3_600_000

t.test('a message that arrives while a push is in flight keeps another push due', async (t) => {
  const database = openPushDatabase(join(temporaryDirectory(t), 'rings.sqlite'))
  t.teardown(() => database.close())
  const numbers = new PushTokens(database, defaultPushSettings.keepMs)
  const device = { name: 'ada', device: labelBytes('phone') }
  const place = { node: labelBytes('node'), number: labelBytes('number') }
  await numbers.setOrClearPushTarget(device, place, startMs)
  const time = createVirtualTime(1_000)
  const faults: unknown[] = []
  const rings: ((isRung: boolean) => void)[] = []
  const waker = createPushScheduler({
    numbers,
    settings: defaultPushSettings,
    waiting: () => 1,
    ring: () => new Promise((resolve) => rings.push(resolve)),
    timers: time,
    now: () => startMs + time.nowMs,
    random: () => 0,
    onFault: (fault) => faults.push(fault),
  })
  const arrive = () => waker.arrived('ada', [{ device: device.device, place: 1, waiting: 1 }])
  const answer = async (isRung: boolean) => {
    rings.at(-1)?.(isRung)
    await new Promise((resolve) => setImmediate(resolve))
    await database.waitForQueuedWrites()
  }
  const pass = (ms: number) => time.runUntil(time.nowMs + ms)

  arrive()
  pass(hourMs)
  t.equal(rings.length, 1)
  arrive()
  await answer(false)
  pass(hourMs)
  t.equal(rings.length, 2, 'one ring is to come for both')
  arrive()
  await answer(true)
  t.equal(numbers.devicesDueForNotification().length, 1, 'also after a restart')
  await waker.close()
  pass(hourMs)
  t.equal(rings.length, 2, 'nobody is rung any more')
  t.strictSame(faults, [])
})
