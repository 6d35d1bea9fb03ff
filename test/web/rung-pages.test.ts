/** What the service worker does with a ring while pages are open. */
import t from 'tap'
import { havePagesFetch, type RungPage } from '../../client/web/page/account/rung-pages.js'

/** @param answers whether it is awake enough to fetch */
function page(visibilityState: DocumentVisibilityState, answers: boolean) {
  const told: unknown[] = []
  const one: RungPage = {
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
  'who sees the page needs no notification, and a page that fetches tells by itself',
  async (t) => {
    const seen = page('visible', false)
    t.equal(await havePagesFetch([seen.one], 10), true)
    t.strictSame(seen.told, [{ kind: 'ring' }], 'it fetches all the same')
    t.equal(await havePagesFetch([page('hidden', true).one], 60_000), true)
  },
)

t.test('where no page can fetch, a notification says so', async (t) => {
  t.equal(await havePagesFetch([], 60_000), false)
  t.equal(await havePagesFetch([page('hidden', false).one], 10), false, 'the browser has frozen it')
})
