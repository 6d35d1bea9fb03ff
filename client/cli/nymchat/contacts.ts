/**
 * The `greet` and `contacts` commands at a nymCHAT server: list contacts, and check whether their keys have changed.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { parseNymchatName } from '../../rpc/nymchat/names.js'
import type { NymchatAnswer } from '../../rpc/nymchat/requests.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { type NymchatCommandContext, withNymchatCalls } from './with-nymchat.js'

type Contact = NymchatAnswer<'nymchat.contacts.list'>['contacts'][number]

export function shareOwnAddressWithContact(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const typed = parseNymchatName(nameInput)
  return withNymchatCalls(context, {}, async ({ ask }) => {
    context.feedback.doing('Sending')
    const { name, address } = await ask('nymchat.greet', { name: typed })
    context.feedback.done()
    context.print({ ok: true, name, address }, [
      `accepted by the server: '${name}' can now write to you directly, at ${address}`,
    ])
    return exitCodes.ok
  })
}

export function listContacts(context: NymchatCommandContext): Promise<ExitCode> {
  return withNymchatCalls(context, { isOffline: true }, async ({ ask, name }) => {
    const { contacts } = await ask('nymchat.contacts.list', {})
    const rows = contacts.map((one) => [one.name, formatKeyAndDirectFlag(one)] as const)
    context.print(
      { ok: true, server: context.server, name, contacts },
      rows.length === 0
        ? ['No contacts yet. Write to somebody: send NAME TEXT']
        : formatLabelValueTable(rows),
    )
    return exitCodes.ok
  })
}

/** Compares the contact's pinned key with the key that the server currently has. It changes nothing. */
export function showPinnedAndServerKey(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const typed = parseNymchatName(nameInput)
  return withNymchatCalls(context, {}, async ({ ask }) => {
    context.feedback.doing('Asking the server')
    const contact = await ask('nymchat.contacts.check', { name: typed })
    context.feedback.done()
    const { name, state, trustedKey, keyNow, address } = contact
    context.print({ ok: true, ...contact }, [
      ...formatLabelValueTable([
        ['name', name],
        ['state', stateTexts[state]],
        ['trusted key', fingerprintOfHex(trustedKey)],
        ['current key', keyNow === undefined ? 'none' : fingerprintOfHex(keyNow)],
        ['direct', address ?? 'no direct address known'],
      ]),
      `The server cannot prove that this key is right. Compare it with '${name}' in person or in a call.`,
    ])
    return exitCodes.ok
  })
}

/** Pins the key that the server currently has for the contact, replacing any earlier one. */
export function pinCurrentContactKey(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const typed = parseNymchatName(nameInput)
  return withNymchatCalls(context, {}, async ({ ask }) => {
    context.feedback.doing('Asking the server')
    const accepted = await ask('nymchat.contacts.accept', { name: typed })
    context.feedback.done()
    const { name, changed, trustedKey, formerKey } = accepted
    context.print({ ok: true, ...accepted }, [
      changed ? `Accepted the key of '${name}'.` : `The key of '${name}' is already accepted.`,
      ...formatLabelValueTable([
        ['trusted key', fingerprintOfHex(trustedKey)],
        ...(formerKey === undefined || !changed
          ? []
          : [['before', fingerprintOfHex(formerKey)] as const]),
      ]),
    ])
    return exitCodes.ok
  })
}

const stateTexts = {
  known: 'known',
  changed: 'KEY CHANGED: compare it with its owner, then accept it',
  gone: 'no longer registered at this server',
} as const

function formatKeyAndDirectFlag({ trustedKey, address }: Contact): string {
  const known = trustedKey === undefined ? 'no key known' : fingerprintOfHex(trustedKey)
  return address === undefined ? known : `${known}  direct`
}

function fingerprintOfHex(key: string): string {
  return fingerprintOf(hexToBytes(key))
}
