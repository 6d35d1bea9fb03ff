/** The chat's command `/federation`, with which the user decides about a recovery of the federation. */
import { normalizeName } from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import { formatConflict, formatRecoveryStatus } from './text/federation-recovery.js'
import { dismissCommand } from './text/notices.js'

const usage =
  'Use: /federation show [NAME], show --invite INVITE, accept FINGERPRINT, accept-name NAME or repeat NAME'

/** Rewrites the commands that a warning suggests to those of the chat. */
export function withChatCommands(warning: string): string {
  return warning
    .replaceAll('rookery federation', '/federation')
    .replace(new RegExp(`${dismissCommand}.*(?=\\)$)`), '/dismiss-warnings')
}

/**
 * Runs the command, and returns the notice to show.
 * @param input The text after the command word.
 */
export async function runFederationCommand(
  { ask }: Pick<HomeCalls, 'ask'>,
  input: string,
): Promise<string> {
  const [action = 'show', first = '', second = ''] = input
    .split(/\s+/)
    .filter((word) => word !== '')
  const show = (status: Parameters<typeof formatRecoveryStatus>[0]): string =>
    formatRecoveryStatus(status, '/federation').join('\n')
  if (action === 'show') {
    const params = first === '--invite' ? { invite: second } : first === '' ? {} : { name: first }
    return show(await ask('federationRecovery.check', params))
  }
  if (first === '') throw new UsageError(usage)
  if (action === 'accept') {
    return show(await ask('federationRecovery.accept', { fingerprint: first }))
  }
  const name = normalizeName(first)
  if (action === 'repeat') {
    await ask('federationRecovery.repeatChanges', { name })
    return `The lost changes of '${name}' are registered again.`
  }
  if (action !== 'accept-name') throw new UsageError(usage)
  if (second === 'yes') {
    await ask('federationRecovery.acceptName', { name })
    return `This device now uses what the federation has for '${name}'.`
  }
  const { conflicts } = await ask('federationRecovery.check', { name })
  const conflict = conflicts.find((one) => one.name === name)
  if (conflict === undefined) return `No lost change of '${name}' is known.`
  const confirmation = `To use what the federation has, type /federation accept-name ${name} yes`
  return [...formatConflict(conflict), confirmation].join('\n')
}
