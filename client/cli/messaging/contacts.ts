/** The `contacts` commands: list, show, accept and block contacts, and check whether their keys have changed. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf, normalName } from '../../library/helpers.js'
import type { contactData } from '../../rpc/answers/answer-data.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { halvesOf, keyChangeTexts } from '../../tui/text/show-messages.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'

type As = string | undefined
type Shown = ReturnType<typeof contactData>

export function listContacts(running: Running, as: As): Promise<ExitCode> {
  return withCalls(running, { as, isOfflineToo: true }, async ({ name, ask }) => {
    const told = await ask('contacts.list', {})
    const contacts = told.contacts.toSorted((a, b) => (a.name < b.name ? -1 : 1))
    const none = 'No contacts yet. Write to somebody: rookery send NAME TEXT'
    const rows = contacts.map((one) => {
      const called = one.displayName === undefined ? '' : `, display name ${one.displayName}`
      return [one.name, stateText(running, one) + called] as const
    })
    running.print(
      { ok: true, name, contacts },
      rows.length === 0 ? [forHome(none, running.options.typedHome)] : table(rows),
    )
    return exitCodes.ok
  })
}

/** Looks up the contact's current key, if the home is online, and shows the safety number. */
export function showContact(running: Running, as: As, typed: string): Promise<ExitCode> {
  const name = normalName(typed)
  return withCalls(running, { as, isOfflineToo: true }, async ({ ask, isOnline }) => {
    running.feedback.doing('Checking the current key')
    const contact = await ask(isOnline ? 'contacts.check' : 'contacts.show', { name })
    running.feedback.done()
    const { keyChange, trustedKey, ownerKey, knownSince, safetyNumber, displayName } = contact
    running.print({ ok: true, ...contact }, [
      ...table([
        ['name', name],
        ...(displayName ? [['display name', displayName] as const] : []),
        ['state', stateText(running, contact)],
        ...(keyChange ? [['why', keyChangeTexts[keyChange]] as const] : []),
        ['trusted key', fingerprintIn(trustedKey)],
        ['current key', fingerprintIn(ownerKey)],
        ['known since', knownSince],
        ['safety number', halvesOf(safetyNumber)],
      ]),
      `Compare the safety number with '${name}' in person or in a call. It must be the same for both of you.`,
    ])
    return exitCodes.ok
  })
}

/** Trusts the contact's current owner key, and accepts its message request if there is one. */
export function acceptContact(running: Running, as: As, typed: string): Promise<ExitCode> {
  const name = normalName(typed)
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const before = await shown(calls, name)
    const contact = await calls.ask('contacts.accept', { name })
    const changed = before.state === 'changed' || before.isRequest
    running.print({ ok: true, changed, ...contact }, [
      changed ? `Accepted '${name}'.` : `'${name}' is already accepted.`,
      ...table([['trusted key', fingerprintIn(contact.trustedKey)]]),
    ])
    return exitCodes.ok
  })
}

/** Deletes a stranger's message request. */
export function dismissContact(running: Running, as: As, typed: string): Promise<ExitCode> {
  const name = normalName(typed)
  return withCalls(running, { as, isOfflineToo: true }, async ({ ask }) => {
    await ask('contacts.dismiss', { name })
    running.print({ ok: true, name }, [`Deleted the message request from '${name}'.`])
    return exitCodes.ok
  })
}

export function blockContact(
  running: Running,
  as: As,
  typed: string,
  { isBlocked }: { readonly isBlocked: boolean },
): Promise<ExitCode> {
  const name = normalName(typed)
  return withCalls(running, { as, isOfflineToo: true }, async (calls) => {
    const changed = (await shown(calls, name)).isBlocked !== isBlocked
    const contact = await calls.ask(isBlocked ? 'contacts.block' : 'contacts.unblock', { name })
    const now = isBlocked ? 'blocked' : 'not blocked'
    running.print({ ok: true, changed, ...contact }, [
      `'${name}' ${changed ? 'is' : 'was'} ${now}${changed ? '' : ' already'}.`,
    ])
    return exitCodes.ok
  })
}

/**
 * Returns the stored contact.
 * @throws `unknown-name`
 */
function shown({ ask }: HomeCalls, name: string): Promise<Shown> {
  return ask('contacts.show', { name })
}

function stateText({ options }: Running, { name, state, isBlocked, isRequest }: Shown): string {
  const said = () => {
    if (isBlocked) return `blocked; to unblock: rookery contacts unblock ${name}`
    if (state === 'changed')
      return `KEY CHANGED; compare it: rookery contacts show ${name}, then accept`
    return isRequest
      ? `message request: rookery contacts accept ${name}, dismiss or block`
      : 'known'
  }
  return forHome(said(), options.typedHome)
}

function fingerprintIn(key: string): string {
  return fingerprintOf(hexToBytes(key))
}
