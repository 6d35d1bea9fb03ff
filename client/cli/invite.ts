/** The `invite` command: prints the invite with which others can join the federation of this home. */
import { formatInvite, formatShortInvite, HomeError, parseInvite } from '../library/helpers.js'
import { qrCodeLines, qrCodeWidth } from '../platform/files/qr-code.js'
import { UsageError } from '../rpc/failures.js'
import type { CommandContext } from './command-context.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withHomeCalls } from './home-calls.js'
import { buildLinkNamingInviter } from './inviter.js'
import { readHomeSettings } from './open-home.js'

/**
 * The number of node addresses in a short invite. With one, that node might be down; with more than two, the QR code
 * would not fit on the screen.
 */
const shortAddressesMax = 2

export async function printCurrentInvite(context: CommandContext): Promise<ExitCode> {
  const { invite } = await readHomeSettings(context)
  if (invite === undefined) {
    throw new HomeError('missing', 'You have not joined a federation yet. Run: rookery init INVITE')
  }
  const parsed = parseInvite(invite)
  const text = formatInvite(parsed)
  const short = formatShortInvite({
    ...parsed,
    addresses: parsed.addresses.slice(0, shortAddressesMax),
  })
  context.print({ ok: true, invite: text, ...(short && { short }) }, [text])
  if (short !== undefined && !context.options.json) showShortInvite(context, short)
  return exitCodes.ok
}

/**
 * Creates and prints an invitation link that lets one friend register a name.
 * @param nameInput The user's name that invites. If undefined, the home's only name.
 * @param page The address of a chat page. If given, the link opens a chat with the inviter there.
 */
export async function printFriendInvitationLink(
  context: CommandContext,
  nameInput: string | undefined,
  page: string | undefined,
): Promise<ExitCode> {
  // Validate the address first, so that a typo does not use up one of the few invitations.
  const address = page === undefined ? undefined : parsePageAddress(page)
  return withHomeCalls(context, { as: nameInput }, async ({ ask, name }) => {
    const { links, left } = await ask('inviteFriend', {})
    const [made = ''] = links
    const link = buildLinkNamingInviter(name, made, address)
    context.print({ ok: true, invite: link, ...(left !== undefined && { left }) }, [link])
    if (left !== undefined) {
      context.feedback.show(`It works for one person. You can invite ${left} more this month.`)
    }
    return exitCodes.ok
  })
}

/**
 * Parses `--page` and drops its query and fragment.
 * @throws UsageError
 */
function parsePageAddress(typed: string): string {
  const url = URL.parse(typed)
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return `${url.origin}${url.pathname}`
  throw new UsageError('--page must be the address of a chat page, such as https://chat.example/')
}

/** Shows the short invite and its QR code, but only in a terminal. Scripts read the full invite from stdout. */
function showShortInvite({ terminal: { screen, feedback } }: CommandContext, short: string): void {
  if (screen === undefined) return
  feedback.write(`Short version:\n${short}\n`)
  if (qrCodeWidth(short) <= screen.output.columns)
    feedback.write(`${qrCodeLines(short).join('\n')}\n`)
}
