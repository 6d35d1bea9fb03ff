/**
 * The `server` commands: show and accept the signing key of a nymCHAT server. A server does not publish its key, so the
 * client recovers it from the signatures of its answers.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { fingerprintOf } from '../../library/helpers.js'
import { table } from '../../tui/text/table.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { type NymchatRunning, withNymchat } from './with-nymchat.js'

export function showServer(running: NymchatRunning): Promise<ExitCode> {
  return withNymchat(running, { isOffline: true }, async ({ ask }) => {
    const { server } = running
    const { serverKeys: keys } = await ask('nymchat.server', {})
    running.print({ ok: true, server, keys }, [
      ...table([['server', server], ...rowsOf('key', keys)]),
      textOf(keys),
    ])
    return exitCodes.ok
  })
}

/** Logs in, and trusts the key of whichever server answers at this address. */
export function acceptServer(running: NymchatRunning): Promise<ExitCode> {
  return withNymchat(running, { forgetServerKeys: true }, async ({ ask }) => {
    const { serverKeys: former } = await ask('nymchat.server', {})
    running.feedback.doing('Logging in')
    const { serverKeys: now } = await ask('nymchat.login', {})
    running.feedback.done()
    const [one = '', ...others] = now
    const isSame = others.length === 0 && former.includes(one)
    const data = { ok: true, server: running.server, changed: !isSame }
    running.print({ ...data, keys: now, formerKeys: former }, [
      isSame
        ? 'The server signs with the same key as before.'
        : 'The key of the server is accepted.',
      ...table([...rowsOf('key', now), ...(isSame ? [] : rowsOf('before', former))]),
    ])
    return exitCodes.ok
  })
}

function rowsOf(title: string, keys: readonly string[]): (readonly [string, string])[] {
  return keys.map((key) => [title, fingerprintOf(hexToBytes(key))] as const)
}

function textOf(keys: readonly string[]): string {
  if (keys.length === 0) return 'The server has not answered yet, so its key is not known.'
  if (keys.length === 1) return 'Answers signed with any other key are ignored.'
  return 'One of these is its key. The next answer will show which.'
}
