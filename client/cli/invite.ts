/** `invite`: how somebody else joins the federation of this home. */
import { formatInvite, formatShortInvite, HomeError, parseInvite } from '../library/helpers.js'
import { qrCodeLines, qrCodeWidth } from '../platform/files/qr-code.js'
import { UsageError } from '../rpc/failures.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withCalls } from './home-calls.js'
import { friendLink } from './inviter.js'
import { settingsFor } from './open-home.js'
import type { Running } from './running.js'

/** One node may be down when the invite is used; with more the QR code leaves the screen. */
const shortAddressesMax = 2

export async function invite(running: Running): Promise<ExitCode> {
  const { invite: stored } = await settingsFor(running)
  if (stored === undefined) {
    throw new HomeError('missing', 'You have not joined a federation yet. Run: rookery init INVITE')
  }
  const { federationId, addresses } = parseInvite(stored)
  const text = formatInvite({ federationId, addresses })
  const few = addresses.slice(0, shortAddressesMax)
  const short = formatShortInvite({ federationId, addresses: few })
  running.print({ ok: true, invite: text, ...(short && { short }) }, [text])
  if (short !== undefined && !running.options.json) showShort(running, short)
  return exitCodes.ok
}

/**
 * A link that lets one friend in.
 * @param asked undefined: the only name of the home
 * @param page the address of a chat page, where the link then opens the chat with us
 */
export async function inviteFriend(
  running: Running,
  asked: string | undefined,
  page: string | undefined,
): Promise<ExitCode> {
  // Before one of few invitations is spent.
  const address = page === undefined ? undefined : pageAddressOf(page)
  return withCalls(running, { as: asked }, async ({ ask, name }) => {
    const { links, left } = await ask('inviteFriend', {})
    const [made = ''] = links
    const link = friendLink(name, made, address)
    running.print({ ok: true, invite: link, ...(left !== undefined && { left }) }, [link])
    if (left !== undefined) {
      running.feedback.show(`It works for one person. You can invite ${left} more this month.`)
    }
    return exitCodes.ok
  })
}

/** @throws UsageError */
function pageAddressOf(typed: string): string {
  const url = URL.parse(typed)
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return `${url.origin}${url.pathname}`
  throw new UsageError('--page must be the address of a chat page, such as https://chat.example/')
}

/** For a person at a terminal; others take the line of data. */
function showShort({ terminal: { screen, feedback } }: Running, short: string): void {
  if (screen === undefined) return
  feedback.write(`Short version:\n${short}\n`)
  if (qrCodeWidth(short) <= screen.output.columns)
    feedback.write(`${qrCodeLines(short).join('\n')}\n`)
}
