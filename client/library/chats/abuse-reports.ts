/** Implements `contacts.reportRecipient` and `contacts.report`. It is loaded on first use. */
import { contextOf } from '../../core/client-context.js'
import type { CallOptions } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import { findReportRecipient } from '../../core/nodes/report-recipient.js'
import { inputLimits } from '../input-limits.js'
import type { AbuseReportOptions } from '../interface/contacts.js'
import type { SentMessage } from '../interface/messages.js'
import type { ActiveName } from '../messenger/active-name.js'
import { abuseReportText } from './abuse-report-text.js'
import type { MessageSender } from './message-sender.js'

export async function askForReportRecipient(
  activeName: ActiveName,
  call: CallOptions,
): Promise<string | undefined> {
  const context = contextOf(activeName.requireClient())
  const deadline = deadlineIn(context.clock, call.timeoutMs ?? activeName.timeoutMs, call.signal)
  // With new sender tags, a home node does not see which of its users is about to make a report.
  const lane = await context.openFresh(deadline)
  try {
    return await findReportRecipient(lane.federation, deadline)
  } finally {
    await lane.close()
  }
}

export async function sendAbuseReport(
  { activeName, sender }: { readonly activeName: ActiveName; readonly sender: MessageSender },
  typedName: string,
  to: string,
  { messages = [], comment = '', ...call }: AbuseReportOptions,
): Promise<SentMessage> {
  const name = normalizeName(typedName)
  const keys = [...new Set(messages)]
  const { reportedMessagesMax, reportCommentLengthMax } = inputLimits
  if (keys.length > reportedMessagesMax) {
    throw new ClientError('invalid-input', `A report has at most ${reportedMessagesMax} messages.`)
  }
  if (comment.length > reportCommentLengthMax) {
    const reason = `The comment of a report has at most ${reportCommentLengthMax} characters.`
    throw new ClientError('invalid-input', reason)
  }
  const messenger = await activeName.getOrOpenMessenger()
  const reading = keys.map(async (key) => {
    const message = await messenger.message(key)
    if (message?.kind === 'text' && message.sender === name) return message
    throw new ClientError('invalid-input', `This device has no such message from '${name}'.`)
  })
  const chosen = (await Promise.all(reading)).sort((a, b) => a.arrivedAtMs - b.arrivedAtMs)
  return sender.send(to, abuseReportText(name, chosen, comment.trim()), call)
}
