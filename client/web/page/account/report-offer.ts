/** Finds out whether anybody receives reports of abuse. The last answer is stored, so that menus can use it at once. */
import type { Signal } from '@preact/signals'
import { reportRecipientCheckMs } from '../limits.js'
import type { Account } from './account.js'

export interface ReportOffer {
  readonly account: Pick<Account, 'waitForOnlineRookery'>
  readonly receivesReports: Signal<boolean>
}

const askedAtMs = new WeakMap<ReportOffer, number>()

/** Asks the nodes, unless they were asked recently. If they do not answer, the last answer stays, and the next call asks. */
export async function refreshReportOffer(offer: ReportOffer, nowMs = Date.now()): Promise<void> {
  const lastMs = askedAtMs.get(offer)
  if (lastMs !== undefined && nowMs - lastMs < reportRecipientCheckMs) return
  askedAtMs.set(offer, nowMs)
  try {
    const { contacts } = await offer.account.waitForOnlineRookery()
    offer.receivesReports.value = (await contacts.reportRecipient()) !== undefined
  } catch {
    askedAtMs.delete(offer)
  }
}
