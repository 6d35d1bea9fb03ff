import type { ComponentChildren } from 'preact'
import { useEffect } from 'preact/hooks'
import { type ReportOffer, refreshReportOffer } from '../account/report-offer.js'

interface IfReportsReceivedProps {
  readonly session: ReportOffer
  readonly children: ComponentChildren
}

/** Shows its children only if the operators have announced a name that receives reports of abuse. */
export function IfReportsReceived({ session, children }: IfReportsReceivedProps) {
  useEffect(() => void refreshReportOffer(session), [session])
  return <>{session.receivesReports.value && children}</>
}
