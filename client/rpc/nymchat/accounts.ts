/** Selects the account at a nymCHAT server that a command acts as. */
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import type { NymchatAccount } from '../../library/home.js'
import { UsageError } from '../failures.js'
import { matchKnownName, parseNymchatName } from './names.js'

/**
 * Returns the account with the given name, or the only account if no name is given.
 * @throws UsageError if there is no such account, or there are several and no name was given
 */
export function selectAccount(
  accounts: readonly NymchatAccount[],
  typed: string | undefined,
): NymchatAccount {
  const names = accounts.map(({ name }) => name).sort()
  const selectedName =
    typed === undefined ? undefined : matchKnownName(parseNymchatName(typed), names)
  const [only, ...others] = names
  if (only === undefined) {
    throw new UsageError(
      'You have no name at this server yet. Register one: rookery --nymchat ADDRESS register NAME',
    )
  }
  if (selectedName === undefined && others.length > 0) {
    throw new UsageError(
      `You have several names at this server: ${names.join(', ')}. Choose one with --as NAME`,
    )
  }
  const account = accounts.find(({ name }) => name === (selectedName ?? only))
  if (account !== undefined) return account
  throw new UsageError(
    `You do not have the name '${truncateMiddle(selectedName ?? '')}' at this server.`,
  )
}
