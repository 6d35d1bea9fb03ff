/** The `contacts report` command: shows a report of abuse and its recipient, and sends it once the user agrees. */
import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import { ClientError, inputLimits, normalizeName } from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import type { CommandContext } from '../command-context.js'
import { askYesOrNo, canPrompt } from '../confirm.js'
import type { ExitCode } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { selectedOrAllConversations } from './inbox.js'
import { printDeliveryStates } from './send.js'

export interface AbuseReportArguments {
  readonly as: string | undefined
  readonly name: string
  readonly group: string | undefined
  /** The number of the person's latest messages to include. */
  readonly last: number | undefined
  /** The ids of the messages to include, or their beginnings. */
  readonly message: readonly string[] | undefined
  readonly comment: string | undefined
  readonly yes: boolean
}

type Message = ResultOf<'history'>['messages'][number]

const lastDefault = 5
/** The number of digits of a message's id that the preview shows. */
const shownIdDigits = 8

export function reportAbuse(
  context: CommandContext,
  given: AbuseReportArguments,
): Promise<ExitCode> {
  const name = normalizeName(given.name)
  const { as, last = lastDefault, comment } = given
  const { reportedMessagesMax } = inputLimits
  if (!Number.isInteger(last) || last < 0 || last > reportedMessagesMax) {
    throw new UsageError(`--last must be a whole number from 0 to ${reportedMessagesMax}.`)
  }
  return withHomeCalls(context, { as, isWriting: true }, async (calls) => {
    const messages = await chooseMessages(calls, { ...given, name, last })
    context.feedback.doing('Asking the nodes who receives reports')
    const { name: to } = await calls.ask('contacts.reportRecipient', {})
    context.feedback.done()
    if (to === undefined) {
      throw new ClientError(
        'refused',
        'The operators of this federation have not announced a name for reports.',
      )
    }
    for (const line of previewLines(name, to, messages)) context.feedback.show(line)
    if (!given.yes && !(await askYesOrNo(context, `Send this report to '${to}'`))) {
      throw new UsageError(
        `Nothing was sent.${canPrompt(context) ? '' : ' To send it, add --yes.'}`,
      )
    }
    context.feedback.doing('Sending')
    const sent = await calls.ask('contacts.report', {
      name,
      to,
      messages: messages.map(({ key }) => key),
      ...(comment !== undefined && { comment }),
    })
    return printDeliveryStates(context, [sent], 'stored')
  })
}

/**
 * Returns the messages to report, oldest first.
 * @throws UsageError if an id does not match exactly one message
 */
async function chooseMessages(
  calls: HomeCalls,
  { name, group, last, message: ids }: AbuseReportArguments & { readonly last: number },
): Promise<readonly Message[]> {
  if (ids === undefined && last === 0) return []
  const [chat] = await selectedOrAllConversations(calls, { name, group })
  const page = { conversation: chat?.key ?? '', limit: inputLimits.historyPageMax }
  const received: Message[] = []
  let before = Number.MAX_SAFE_INTEGER
  while (ids !== undefined || received.length < last) {
    const { messages } = await calls.ask('history', { ...page, before })
    if (messages[0] === undefined) break
    before = messages[0].place
    received.unshift(...messages.filter(({ kind, sender }) => kind === 'text' && sender === name))
  }
  if (ids === undefined) return received.slice(-last)
  const chosen = ids.map((id) => {
    const [found, ...others] = received.filter((one) => one.id.startsWith(id.toLowerCase()))
    if (found !== undefined && others.length === 0) return found
    throw new UsageError(
      `${found ? 'Several messages' : 'No message'} from '${name}' with id ${id}.`,
    )
  })
  return received.filter((one) => chosen.includes(one))
}

function previewLines(name: string, to: string, messages: readonly Message[]): string[] {
  const quoted = messages.flatMap(({ id, text, file }) => {
    const body = file === undefined ? text : `[${file.name || 'file'}] ${text}`
    const label = id.slice(0, shownIdDigits)
    return body
      .split('\n')
      .map((line, i) => `  ${i === 0 ? label : ' '.repeat(label.length)}  ${line}`)
  })
  return [
    `Report about '${name}', with ${countWithNoun(messages.length, 'message')}:`,
    ...quoted,
    `It goes to '${to}', whom the operators have named, as an end-to-end encrypted message from you.`,
    'Earlier versions of edited messages are included. Files are only named.',
    'A report does not prove who wrote the messages.',
  ]
}
