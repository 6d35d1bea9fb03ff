/** Tests how the service worker handles a push notification while pages are open. */
import t from 'tap'
import {
  askPagesToFetch,
  type PushTargetPage,
} from '../../client/web/page/account/push-to-pages.js'

/**
 * Creates a fake page.
 * @param answers Whether the page is awake enough to fetch its messages.
 */
function page(visibilityState: DocumentVisibilityState, answers: boolean) {
  const told: unknown[] = []
  const one: PushTargetPage = {
    visibilityState,
    postMessage(message, [port]) {
      told.push(message)
      if (answers) (port as MessagePort).postMessage('fetched')
      else (port as MessagePort).close()
    },
  }
  return { one, told }
}

t.test(
  'shows no notification if a page is visible, or if a hidden page fetches and notifies by itself',
  async (t) => {
    const seen = page('visible', false)
    t.equal(await askPagesToFetch([seen.one], 10), true)
    t.strictSame(seen.told, [{ kind: 'ring' }], 'it fetches all the same')
    t.equal(await askPagesToFetch([page('hidden', true).one], 60_000), true)
  },
)

t.test('shows a notification if no page can fetch', async (t) => {
  t.equal(await askPagesToFetch([], 60_000), false)
  t.equal(
    await askPagesToFetch([page('hidden', false).one], 10),
    false,
    'the browser has frozen it',
  )
})
