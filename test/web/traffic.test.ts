/** Tests how the page controls its cover traffic and counts the data used today. */
import { mock } from 'node:test'
import t, { type Test } from 'tap'
import { settings } from '../../client/web/page/account/settings.js'
import { PageTraffic } from '../../client/web/page/account/traffic.js'
import { refreshTodaySignal } from '../../client/web/page/today.js'
import { emptyStorage } from './page-interruption.js'
import { replaceGlobal } from './replace-global.js'

const publicNetwork = { kind: 'nym', workerUrl: 'worker.js' } as const
const initialSettings = settings.value

function setUpBrowser(t: Test, { saveData = false, reducedData = false } = {}) {
  const document = Object.assign(new EventTarget(), { visibilityState: 'visible' })
  replaceGlobal(t, 'document', document)
  replaceGlobal(t, 'localStorage', emptyStorage())
  replaceGlobal(t, 'navigator', saveData ? { connection: { saveData } } : {})
  replaceGlobal(t, 'matchMedia', (query: string) => ({
    matches: reducedData && query === '(prefers-reduced-data: reduce)',
  }))
  settings.value = initialSettings
  return document
}

for (const [browser, kind, mode] of [
  [{}, 'nym', 'balanced'],
  [{ saveData: true }, 'nym', 'save-data'],
  [{ reducedData: true }, 'nym', 'save-data'],
  [{}, 'local', 'save-data'],
] as const) {
  t.test(`the default on ${kind} with ${JSON.stringify(browser)} is ${mode}`, async (t) => {
    setUpBrowser(t, browser)
    const traffic = new PageTraffic({ ...publicNetwork, kind })
    t.equal(traffic.mode.value, mode)
    settings.value = { ...initialSettings, trafficMode: 'of a later version' as never }
    t.equal(traffic.mode.value, mode)
    settings.value = { ...initialSettings, trafficMode: 'maximum' }
    t.equal(traffic.mode.value, 'maximum', 'the choice of the user takes precedence')
  })
}

t.test(
  'cover traffic starts once there is a name, and follows the setting immediately',
  async (t) => {
    setUpBrowser(t)
    settings.value = { ...initialSettings, trafficMode: 'maximum' }
    const traffic = new PageTraffic(publicNetwork)
    traffic.trackUserActivity()
    t.equal(traffic.control.pace, undefined)
    traffic.startCoverTraffic()
    t.equal(traffic.control.mode, 'maximum')
    settings.value = { ...initialSettings, trafficMode: 'balanced' }
    t.equal(traffic.control.mode, 'balanced')
    traffic.close()
  },
)

t.test('input counts as activity, and a hidden page sends no cover traffic', async (t) => {
  const document = setUpBrowser(t)
  document.visibilityState = 'hidden'
  const traffic = new PageTraffic(publicNetwork)
  const reports = t.capture(traffic.control, 'noteActivity')
  const reportsOf = (type: string): number => {
    document.dispatchEvent(new Event(type))
    return reports().length
  }
  traffic.startCoverTraffic()
  traffic.trackUserActivity()
  t.equal(traffic.control.pace, undefined, 'it was opened in the background')
  document.visibilityState = 'visible'
  t.equal(reportsOf('visibilitychange'), 1)
  t.equal(traffic.control.pace?.slotMs, 250)
  t.strictSame(['pointerdown', 'keydown', 'wheel', 'touchmove'].map(reportsOf), [1, 1, 1, 1])
  t.equal(reportsOf('scroll'), 0, 'an incoming message can scroll the chat')
  document.visibilityState = 'hidden'
  t.equal(reportsOf('visibilitychange'), 0)
  t.equal(traffic.control.pace, undefined)
  traffic.close()
  t.equal(reportsOf('keydown'), 0)
})

t.test('the data used today survives a reload, and is reset at local midnight', async (t) => {
  setUpBrowser(t)
  mock.timers.enable({ apis: ['Date'], now: new Date(2027, 2, 27, 23, 59, 59) })
  t.teardown(() => mock.timers.reset())
  const first = new PageTraffic(publicNetwork)
  first.control.addBytes({ sentBytes: 100, receivedBytes: 20 })
  first.control.addBytes({ sentBytes: 3, receivedBytes: 0 })
  t.equal(first.bytesToday.value, 123)
  const reloaded = new PageTraffic(publicNetwork)
  reloaded.control.addBytes({ sentBytes: 1_000, receivedBytes: 0 })
  t.equal(reloaded.bytesToday.value, 1_123)

  mock.timers.tick(1_000)
  refreshTodaySignal()
  t.strictSame([reloaded.bytesToday.value, new PageTraffic(publicNetwork).bytesToday.value], [0, 0])
  reloaded.control.addBytes({ sentBytes: 0, receivedBytes: 7 })
  t.equal(new PageTraffic(publicNetwork).bytesToday.value, 7)

  localStorage.setItem('rookery data used', `${Date.now()} much`)
  t.equal(new PageTraffic(publicNetwork).bytesToday.value, 0, 'a damaged note is ignored')
})

t.test('Save data, a muted chat and the setting each stop automatic downloads', async (t) => {
  setUpBrowser(t)
  const traffic = new PageTraffic(publicNetwork)
  t.equal(traffic.downloadsPicturesIn({ isMuted: false }), true)
  t.equal(traffic.downloadsPicturesIn({ isMuted: true }), false)
  settings.value = { ...initialSettings, downloadsPictures: false }
  t.equal(traffic.downloadsPicturesIn({ isMuted: false }), false)
  settings.value = { ...initialSettings, downloadsPictures: true, trafficMode: 'save-data' }
  t.equal(traffic.downloadsPicturesIn({ isMuted: false }), false)
  settings.value = initialSettings
})
