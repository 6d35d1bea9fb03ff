/** The `invitations` command, for federations whose names are by invitation, and the `reserve` command. */
import { entropyToMnemonic } from '@scure/bip39'
import { wordlist } from '@scure/bip39/wordlists/english.js'
import { qrCodeSvg } from '../../client/platform/files/qr-code.js'
import { hexToBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { formatInvite, withInvitationCode } from '../../proto/invites/invite.js'
import { formatShortInvite } from '../../proto/invites/short-invite.js'
import type { ReservedName } from '../invitations/reserve-names.js'
import { writeDurably } from '../keys/durable-file.js'
import { askRunningNode, requireInitialisedDataPaths } from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { inviteForQrCode } from './qr-invite.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

/**
 * Creates, cancels or counts invitations. The arguments are a number of codes to create, or `stop` or `allow` followed
 * by codes, names or `all`. Without arguments, it prints the counts.
 */
export async function runInvitationsCommand(
  cliOptions: CliOptions,
  words: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const [first, ...rest] = words
  if (first !== undefined && /^\d+$/.test(first) && rest.length === 0) {
    return createInvitations(cliOptions, Number(first), json, terminal)
  }
  if (first !== undefined && first !== 'stop' && first !== 'allow') {
    throw new UsageError(
      'Give a number, for example: rookery-node invitations 50. Or use: stop CODE…, stop NAME…, stop all, allow NAME…, allow all.',
    )
  }
  if (first !== undefined && rest.length === 0) {
    throw new UsageError(
      `Missing code or name. Use: rookery-node invitations ${first} CODE…, NAME… or all.`,
    )
  }
  const request = first === undefined ? {} : { [first]: rest }
  const answer = await askRunningNode(
    requireInitialisedDataPaths(cliOptions),
    'invitations',
    request,
  )
  if (json) terminal.data(JSON.stringify(answer))
  else for (const line of formatInvitationsAnswer(answer)) terminal.data(line)
  return exitCodes.done
}

function formatInvitationsAnswer(answer: Readonly<Record<string, unknown>>): readonly string[] {
  if (typeof answer.stopped === 'number') {
    return [`Cancelled ${countWithNoun(answer.stopped, 'invitation')}.`]
  }
  const stopped = Array.isArray(answer.stopped) ? answer.stopped.join(', ') : ''
  return [
    `invitations needed: ${answer.areNeeded ? 'yes' : 'no'}`,
    `open: ${answer.open} created by you, ${answer.openOfMembers} by users`,
    `used: ${answer.used}`,
    `newcomers today: ${answer.vouchedToday}`,
    `names that cannot invite: ${stopped || 'none'}`,
  ]
}

async function createInvitations(
  cliOptions: CliOptions,
  count: number,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const out = cliOptions.text('out')
  const paths = requireInitialisedDataPaths(cliOptions)
  // Fetch the invite first. If that failed later, there would be valid codes that the operator never saw.
  const invite = String((await askRunningNode(paths, 'invite')).invite)
  const { codes, areNeeded } = await askRunningNode(paths, 'invitations', { make: count })
  const cards = (Array.isArray(codes) ? codes.map(String) : []).map((code) => {
    return buildInvitationCard(invite, code, cliOptions.text('page'))
  })
  try {
    if (out !== undefined) {
      writeDurably(out, renderPrintSheet(cards, cliOptions.text('page')), { replace: false })
    }
  } catch (error) {
    // Cancel the codes, since the operator has not seen them.
    await askRunningNode(paths, 'invitations', { stop: codes })
    throw error
  }
  if (json) {
    const invitations = cards.map(({ code, link }) => ({ code, link }))
    terminal.data(JSON.stringify({ invitations, ...(out && { file: out }) }))
  } else if (out === undefined) for (const { link } of cards) terminal.data(link)
  else terminal.data(out)
  if (!json) terminal.notice('Each works for one name. Save them now: they are not shown again.')
  if (!areNeeded) {
    terminal.notice(
      'Nobody needs an invitation yet, because registration is open. To change that: rookery-node propose policy --names invited',
    )
  }
  return exitCodes.done
}

interface InvitationCard {
  readonly code: string
  /** The link to send to the invited person. */
  readonly link: string
  /** The text encoded in the QR code. */
  readonly shown: string
}

/**
 * Builds the link and the QR code text for an invitation code.
 * @param page The URL of a chat page that the link should open, if any.
 */
function buildInvitationCard(
  invite: string,
  code: string,
  page: string | undefined,
): InvitationCard {
  const long = withInvitationCode(invite, code)
  const reduced = inviteForQrCode(invite)
  if (page !== undefined) {
    const prefix = `${page.replace(/#.*$/, '')}#/?`
    const shown = withInvitationCode(formatInvite(reduced), code)
    return { code, link: `${prefix}${long}`, shown: `${prefix}${shown}` }
  }
  const short = formatShortInvite(reduced)
  return { code, link: long, shown: short ? withInvitationCode(short, code) : long }
}

/** Returns an HTML page of invitation cards to print and cut up. */
function renderPrintSheet(cards: readonly InvitationCard[], page: string | undefined): string {
  const advice =
    page === undefined
      ? 'Scan this code, and type the text after <code>rookery init</code>.'
      : `Point your camera here, and choose a name at <b>${new URL(page).host}</b>.`
  const shown = cards.map(({ code, shown }) => {
    const groups = code.match(/.{20}/g)?.map((half) => half.match(/.{5}/g)?.join(' ')) ?? [code]
    return `<li>${qrCodeSvg(shown)}<p>You are invited. ${advice}</p><p>Good for one name:<br><code>${groups.join('<br>')}</code></p></li>`
  })
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Invitations</title>
<style>
  body { font: 10pt/1.3 system-ui, sans-serif; margin: 0 }
  ul { display: grid; grid-template-columns: 1fr 1fr; list-style: none; margin: 0; padding: 0 }
  li { border: 1px dashed #999; break-inside: avoid; padding: 8mm; text-align: center }
  svg { width: 55mm; height: 55mm }
  p { margin: 2mm 0 }
  code { font-size: 9pt }
</style>
<ul>
${shown.join('\n')}
</ul>
</html>
`
}

/**
 * Registers names for the community, and prints a recovery phrase for each. With the phrase, the operator can hand the
 * name to a user later.
 */
export async function reserveNamesAndPrintPhrases(
  cliOptions: CliOptions,
  names: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const answer = await askRunningNode(
    requireInitialisedDataPaths(cliOptions),
    'reserve',
    { names },
    (progress) => {
      const { name, outcome } = progress as ReservedName
      if (!json) terminal.notice(`${name}: ${outcome}`)
    },
  )
  const reserved = (answer.reserved as readonly ReservedName[]).map(({ privateKey, ...one }) => ({
    ...one,
    ...(privateKey && { words: entropyToMnemonic(hexToBytes(privateKey), wordlist) }),
  }))
  if (json) terminal.data(JSON.stringify({ reserved }))
  else {
    for (const { name, words, reason } of reserved) {
      terminal.data(`${name}: ${words ?? reason ?? 'already taken'}`)
    }
    terminal.notice(
      'Keep the 24 words safe: anybody who has them can take the name with rookery recover NAME.',
    )
  }
  return reserved.every(({ outcome }) => outcome === 'reserved') ? exitCodes.done : exitCodes.failed
}
