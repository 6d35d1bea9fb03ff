/**
 * The `server` commands: show and accept the signing key of a nymCHAT server. A server does not publish its key, so the
 * client recovers it from the signatures of its answers.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { type NymchatCommandContext, withNymchatCalls } from './with-nymchat.js'

export function showServerAddressAndKeys(context: NymchatCommandContext): Promise<ExitCode> {
  return withNymchatCalls(context, { isOffline: true }, async ({ ask }) => {
    const { server } = context
    const { serverKeys: keys } = await ask('nymchat.server', {})
    context.print({ ok: true, server, keys }, [
      ...formatLabelValueTable([['server', server], ...keyFingerprintRows('key', keys)]),
      explainServerKeyTrust(keys),
    ])
    return exitCodes.ok
  })
}

/** Logs in, and trusts the key of whichever server answers at this address. */
export function trustCurrentServerKey(context: NymchatCommandContext): Promise<ExitCode> {
  return withNymchatCalls(context, { forgetServerKeys: true }, async ({ ask }) => {
    const { serverKeys: former } = await ask('nymchat.server', {})
    context.feedback.doing('Logging in')
    const { serverKeys: currentKeys } = await ask('nymchat.login', {})
    context.feedback.done()
    const [one = '', ...others] = currentKeys
    const isSame = others.length === 0 && former.includes(one)
    const data = { ok: true, server: context.server, changed: !isSame }
    context.print({ ...data, keys: currentKeys, formerKeys: former }, [
      isSame
        ? 'The server signs with the same key as before.'
        : 'The key of the server is accepted.',
      ...formatLabelValueTable([
        ...keyFingerprintRows('key', currentKeys),
        ...(isSame ? [] : keyFingerprintRows('before', former)),
      ]),
    ])
    return exitCodes.ok
  })
}

function keyFingerprintRows(title: string, keys: readonly string[]): (readonly [string, string])[] {
  return keys.map((key) => [title, fingerprintOf(hexToBytes(key))] as const)
}

function explainServerKeyTrust(keys: readonly string[]): string {
  if (keys.length === 0) return 'The server has not answered yet, so its key is not known.'
  if (keys.length === 1) return 'Answers signed with any other key are ignored.'
  return 'One of these is its key. The next answer will show which.'
}
