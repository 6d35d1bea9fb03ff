/** This file runs on the runner's simulated clock. With real timers, each timeout of the first test would expire. */
import { scrypt } from 'node:crypto'
import { once } from 'node:events'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import t from 'tap'

/** Blocks the process, as a busy machine does. */
const stall = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

t.test('a timeout expires only once the process is idle', async (t) => {
  const pbkdf2 = { name: 'PBKDF2', hash: 'SHA-256', salt: new Uint8Array(8), iterations: 500_000 }
  const key = await crypto.subtle.importKey('raw', pbkdf2.salt, 'PBKDF2', false, ['deriveBits'])
  const kindsOfWork = {
    'one long stall': () => stall(100),
    async 'many short stalls'() {
      for (let turn = 0; turn < 20; turn++) await nextTurn(stall(5))
    },
    WebCrypto: () => crypto.subtle.deriveBits(pbkdf2, key, 256),
    scrypt: () => promisify(scrypt)('passphrase', 'salt', 32, { p: 3 }),
  }
  for (const [kind, work] of Object.entries(kindsOfWork)) {
    const startedMs = performance.now()
    const timeouts = [
      new Promise((resolve) => setTimeout(resolve, 40)),
      sleep(40),
      once(AbortSignal.timeout(40), 'abort'),
    ]
    await work()
    t.equal(await Promise.race([...timeouts, sleep(1, 'answered')]), 'answered', kind)
    await Promise.all(timeouts)
    t.equal(Math.round(performance.now() - startedMs), 40)
  }
})

t.test('timers fire in order, also while the process polls for them', async (t) => {
  const fired: string[] = []
  const interval = setInterval(() => fired.push('interval'), 4)
  setTimeout(() => fired.push('last'), 10)
  setTimeout(() => void Promise.resolve().then(() => fired.push('first')), 2)
  setTimeout((name) => fired.push(name), 2, 'second')
  clearTimeout(setTimeout(() => fired.push('cleared'), 1))
  while (!fired.includes('last')) await nextTurn()
  clearInterval(interval)
  t.strictSame(fired, ['first', 'second', 'interval', 'interval', 'last'])
})

t.test('a sleep can be aborted', async (t) => {
  await t.rejects(sleep(600_000, undefined, { signal: AbortSignal.timeout(1) }), {
    name: 'AbortError',
  })
})
