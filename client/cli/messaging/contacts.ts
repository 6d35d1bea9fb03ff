/** The `contacts` commands: list, show, accept and block contacts, and check whether their keys have changed. */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf, normalizeName } from '../../library/helpers.js'
import type { contactToJson } from '../../rpc/answers/json-results.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { keyChangeTexts, splitSafetyNumber } from '../../tui/text/format-messages.js'
import { formatSuspension } from '../../tui/text/suspension-lines.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'

type As = string | undefined
type ContactData = ReturnType<typeof contactToJson>

export function listContacts(context: CommandContext, as: As): Promise<ExitCode> {
  return withHomeCalls(context, { as, isOfflineToo: true }, async ({ name, ask }) => {
    const result = await ask('contacts.list', {})
    const contacts = result.contacts.toSorted((a, b) => (a.name < b.name ? -1 : 1))
    const none = 'No contacts yet. Write to somebody: rookery send NAME TEXT'
    const rows = contacts.map((one) => {
      const displayNameSuffix =
        one.displayName === undefined ? '' : `, display name ${one.displayName}`
      return [one.name, describeContactState(context, one) + displayNameSuffix] as const
    })
    context.print(
      { ok: true, name, contacts },
      rows.length === 0
        ? [addHomeOption(none, context.options.typedHome)]
        : formatLabelValueTable(rows),
    )
    return exitCodes.ok
  })
}

/** Looks up the contact's current key, if the home is online, and shows the safety number. */
export function showContactSafetyNumber(
  context: CommandContext,
  as: As,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return withHomeCalls(context, { as, isOfflineToo: true }, async ({ ask, isOnline }) => {
    context.feedback.doing('Checking the current key')
    const contact = await ask(isOnline ? 'contacts.check' : 'contacts.show', { name })
    context.feedback.done()
    const { keyChange, trustedKey, ownerKey, knownSince, safetyNumber, displayName } = contact
    context.print({ ok: true, ...contact }, [
      ...formatLabelValueTable([
        ['name', name],
        ['known since', knownSince],
        ...(displayName ? [['display name', displayName] as const] : []),
        ['state', describeContactState(context, contact)],
        ...(keyChange ? [['why', keyChangeTexts[keyChange]] as const] : []),
        ['trusted key', fingerprintOfHex(trustedKey)],
        ['current key', fingerprintOfHex(ownerKey)],
        ['safety number', splitSafetyNumber(safetyNumber)],
      ]),
      `Compare the safety number with '${name}' in person or in a call. It must be the same for both of you.`,
    ])
    return exitCodes.ok
  })
}

/** Trusts the contact's current owner key, and accepts its message request if there is one. */
export function acceptContactKeyAndRequest(
  context: CommandContext,
  as: As,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const before = await getContact(calls, name)
    const contact = await calls.ask('contacts.accept', { name })
    const changed = before.state === 'changed' || before.isRequest
    context.print({ ok: true, changed, ...contact }, [
      changed ? `Accepted '${name}'.` : `'${name}' is already accepted.`,
      ...formatLabelValueTable([['trusted key', fingerprintOfHex(contact.trustedKey)]]),
    ])
    return exitCodes.ok
  })
}

/** Deletes a stranger's message request. */
export function dismissMessageRequest(
  context: CommandContext,
  as: As,
  typed: string,
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return withHomeCalls(context, { as, isOfflineToo: true }, async ({ ask }) => {
    await ask('contacts.dismiss', { name })
    context.print({ ok: true, name }, [`Deleted the message request from '${name}'.`])
    return exitCodes.ok
  })
}

export function setContactBlocked(
  context: CommandContext,
  as: As,
  typed: string,
  { isBlocked }: { readonly isBlocked: boolean },
): Promise<ExitCode> {
  const name = normalizeName(typed)
  return withHomeCalls(context, { as, isOfflineToo: true }, async (calls) => {
    const changed = (await getContact(calls, name)).isBlocked !== isBlocked
    const contact = await calls.ask(isBlocked ? 'contacts.block' : 'contacts.unblock', { name })
    const now = isBlocked ? 'blocked' : 'not blocked'
    context.print({ ok: true, changed, ...contact }, [
      `'${name}' ${changed ? 'is' : 'was'} ${now}${changed || !isBlocked ? '' : ' already'}.`,
    ])
    return exitCodes.ok
  })
}

/**
 * Returns the stored contact.
 * @throws `unknown-name`
 */
function getContact({ ask }: HomeCalls, name: string): Promise<ContactData> {
  return ask('contacts.show', { name })
}

function describeContactState(
  { options }: CommandContext,
  { name, state, isBlocked, isRequest, suspension }: ContactData,
): string {
  const describe = () => {
    if (isBlocked) return `blocked; to unblock: rookery contacts unblock ${name}`
    if (state === 'changed')
      return `KEY CHANGED; compare it: rookery contacts show ${name}, then accept`
    return isRequest
      ? `message request: rookery contacts accept ${name}, dismiss or block`
      : 'known'
  }
  const prefix = suspension ? `suspended ${formatSuspension(suspension)}; ` : ''
  return prefix + addHomeOption(describe(), options.typedHome)
}

function fingerprintOfHex(key: string): string {
  return fingerprintOf(hexToBytes(key))
}
