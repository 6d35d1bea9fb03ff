/** Tests that the page's account closes at any stage of connecting. Another tab waits for that before it opens. */
import { mock } from 'node:test'
import t, { type Test } from 'tap'
import { Account } from '../../client/web/page/account/account.js'
import { replaceGlobal } from './replace-global.js'

replaceGlobal(t, 'addEventListener', () => {})
replaceGlobal(t, 'removeEventListener', () => {})

const settled = () => new Promise((resolve) => setImmediate(resolve))

/** Creates an account whose connection opens when `finishConnecting` is called. `closed` lists what has been closed. */
function createAccount(t: Test) {
  // Timers never fire, so `close` cannot finish by waiting out a retry delay.
  mock.timers.enable({ apis: ['setTimeout'] })
  t.teardown(() => mock.timers.reset())
  const closed: string[] = []
  const connecting = Promise.withResolvers<void>()
  const home = {
    onEvent: () => () => {},
    resume: async () => {},
    close: async () => void closed.push('home'),
    async openRookery({ connection }) {
      if (connection) await connecting.promise
      return {
        async close() {
          closed.push(connection ? 'online' : 'offline')
          connection?.onState('closed')
        },
      }
    },
  }
  const account = new Account({ traffic: {} }, home, undefined, undefined)
  return { account, closed, finishConnecting: connecting.resolve }
}

t.test('a connection that opens while the account is closing is closed', async (t) => {
  const { account, closed, finishConnecting } = createAccount(t)
  void account.close()
  await settled()
  finishConnecting()
  await settled()
  t.strictSame(closed, ['offline', 'online', 'home'])
})

t.test('a connected account closes without a delay', async (t) => {
  const { account, closed, finishConnecting } = createAccount(t)
  finishConnecting()
  await settled()
  void account.close()
  await settled()
  t.strictSame(closed, ['offline', 'online', 'home'])
})
