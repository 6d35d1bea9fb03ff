import { signal } from '@preact/signals'
import t from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { refreshReportOffer } from '../../client/web/page/account/report-offer.js'
import { reportRecipientCheckMs as hour } from '../../client/web/page/limits.js'

t.test('Report is offered while the nodes announce a recipient', async (t) => {
  const contacts = { reportRecipient: async (): Promise<string | undefined> => undefined }
  const account = { waitForOnlineRookery: async () => ({ contacts }) as Rookery }
  const offer = { account, receivesReports: signal(false) }
  const isOfferedAt = async (nowMs: number, answer: typeof contacts.reportRecipient) => {
    contacts.reportRecipient = answer
    await refreshReportOffer(offer, nowMs)
    return offer.receivesReports.value
  }
  t.equal(await isOfferedAt(0, async () => undefined), false)
  t.equal(await isOfferedAt(hour - 1, async () => 'mods'), false, 'not every menu asks')
  t.equal(await isOfferedAt(hour, async () => 'mods'), true)
  t.equal(await isOfferedAt(2 * hour, () => Promise.reject(new Error('timeout'))), true)
  t.equal(await isOfferedAt(2 * hour, async () => undefined), false, 'a failure is retried')
})
