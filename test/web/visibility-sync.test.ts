/**
 * Tests when a page asks the user's other devices for their messages: once each time it becomes visible, and never on a
 * timer.
 */
import { mock } from 'node:test'
import { signal } from '@preact/signals'
import t from 'tap'
import type { Rookery } from '../../client/library/rookery.js'
import { syncOnVisibilityChange } from '../../client/web/page/account/visibility-sync.js'
import { replaceGlobal } from './replace-global.js'

const seen = Object.assign(new EventTarget(), { visibilityState: 'visible' })
replaceGlobal(t, 'document', seen)

const settled = () => new Promise((resolve) => setImmediate(resolve))

async function look(state: 'visible' | 'hidden'): Promise<void> {
  seen.visibilityState = state
  seen.dispatchEvent(new Event('visibilitychange'))
  await settled()
}

t.test('a page asks the other devices when it becomes visible', async (t) => {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval'] })
  t.teardown(() => mock.timers.reset())
  const done: string[] = []
  const calls = {
    start: async () => {},
    requestCopies: async () => void done.push('asks'),
    flush: async () => void done.push('sends'),
  }
  let client: object | undefined
  const turn = signal(0)
  const rookery = async () => ({ client, name: 'alice', ...calls }) as unknown as Rookery
  const stop = syncOnVisibilityChange({ turn, rookery })
  await settled()
  t.strictSame(done, [], 'nobody can be reached')
  client = {}
  turn.value += 1
  await settled()
  t.strictSame(done, ['asks'], 'now somebody can')

  mock.timers.tick(10 * 3_600_000)
  for (let again = 0; again < 5; again++) {
    turn.value += 1
    await settled()
  }
  t.strictSame(
    done.splice(0),
    ['asks'],
    'it asks no more, however long it is in sight, and connects',
  )

  await look('hidden')
  t.strictSame(done.splice(0), ['sends'])
  await look('visible')
  t.strictSame(done.splice(0), ['asks'])
  stop()
  await look('hidden')
  t.strictSame(done, [])
})
