/**
 * Tests `rookery --nymchat` end to end, with a local mixnet, a real node as the server, and two data directories. One
 * of them connects through the websocket of a nym-client.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { openHome } from '../../client/store/home.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { startProgramUntilReady } from '../../tools/cluster/child-program.js'
import { createCheapHome } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { startLocalFederation } from './local-federation.js'
import { rookeryInProcess } from './rookery-in-process.js'
import { filled } from './small-federation.js'

t.test('register, lookup, send and inbox at a nymCHAT server', async (t) => {
  const folder = t.testdir()
  const passphraseFile = join(folder, 'passphrase')
  writeFileSync(passphraseFile, 'correct horse battery staple\n', { mode: 0o600 })
  const federation = await startLocalFederation()
  t.teardown(() => federation.close())
  const { apiUrl, node } = federation
  const nymClient = await startProgramUntilReady({
    program: 'rookery-cluster',
    args: ['nym-client', '--json', '--port', '0', '--api', apiUrl],
    logFile: join(folder, 'nym-client.log'),
  })
  t.teardown(() => nymClient.stop())
  const of =
    (home: string, ...mixnet: string[]) =>
    (...words: string[]) =>
      rookeryInProcess(
        ['--nymchat', node.address, '--home', join(folder, home), '--mixnet', ...mixnet, ...words],
        { ROOKERY_PASSPHRASE_FILE: passphraseFile, ROOKERY_TIMEOUT: '60' },
      )
  const alice = of('alice', 'local', '--mixnet-api', apiUrl)
  const bob = of('bob', 'nym-client', '--nym-client', String(nymClient.ready.url))
  const newcomer = of('newcomer', 'local', '--mixnet-api', apiUrl)
  for (const home of ['alice', 'bob']) await createCheapHome(join(folder, home), await passphrase())

  matches(t, await newcomer('lookup', 'bob'), { exitCode: 2, stderr: /There is no home/ })
  matches(t, await newcomer('register', 'carol'), { exitCode: 0, stdout: /Registered\./ })
  matches(t, await rookeryInProcess(['--nymchat', 'nowhere', 'login']), {
    exitCode: 2,
    stderr: /--nymchat must be a complete mixnet address/,
  })
  matches(t, await alice('rotate', 'alice'), { exitCode: 2, stderr: /Unknown/ })
  matches(t, await alice('register', 'a b'), { exitCode: 2, stderr: /letters, digits/ })

  const registered = await alice('register', 'alice', '--json')
  t.equal(registered.exitCode, 0, registered.stderr)
  matches(t, registered.json(), { ok: true, name: 'alice', changed: true })
  matches(t, await alice('register', 'alice'), { exitCode: 0, stdout: /already have this name/ })
  matches(t, await bob('register', 'alice', '--json'), {
    exitCode: 4,
    stderr: /The server says: error: username already in use/,
  })
  matches(t, await bob('register', 'bob'), { exitCode: 0, stdout: /Registered\./ })

  const found = await bob('lookup', 'alice', '--as', 'bob', '--json')
  const { fingerprint } = registered.json() as { fingerprint: string }
  matches(t, found.json(), { ok: true, verified: false, fingerprint })
  matches(t, await alice('lookup', 'nobody'), {
    exitCode: 3,
    stdout: /not registered at this server/,
  })
  matches(t, await alice('send', 'nobody', 'hello'), { exitCode: 3 })
  matches(t, await alice('send', 'bob', 'hello', 'bob'), { exitCode: 0, stdout: /accepted/ })
  matches(t, await bob('inbox', '--as', 'bob', '--json'), {
    exitCode: 0,
    stdout: /"peer":"alice","direction":"in","text":"hello bob"/,
  })
  t.equal(node.status().messages.waiting, 0, 'the server was told that it arrived')
  matches(
    t,
    await bob('inbox', '--as', 'bob'),
    { exitCode: 0, stdout: 'No new messages.\n' },
    'once',
  )
  matches(t, await bob('inbox', '--as', 'bob', '--all'), { stdout: /^alice: hello bob\n$/ })

  // Direct messages work once the recipient's address is known.
  matches(t, await alice('send', '--direct', 'bob', 'straight'), {
    exitCode: 1,
    stderr: /no direct address of 'bob'/,
  })
  matches(t, await bob('greet', 'alice', '--as', 'bob'), {
    exitCode: 0,
    stdout: /can now write to you/,
  })
  matches(
    t,
    await alice('inbox'),
    { exitCode: 0, stdout: 'No new messages.\n' },
    'a greeting is no text',
  )
  matches(t, await alice('contacts'), { exitCode: 0, stdout: /^bob .* direct\n$/ })
  matches(t, await alice('send', '--direct', 'bob', 'straight'), {
    exitCode: 0,
    stdout: /without confirmation of delivery/,
  })
  matches(t, await bob('inbox', '--as', 'bob', '--json'), { stdout: /"straight".*"isDirect":true/ })

  // A contact's key differs from the stored one.
  const bobKey = await changeKeys(join(folder, 'alice'), node.address)
  matches(t, await alice('lookup', 'bob', '--json'), {
    exitCode: 4,
    stderr: /a different key for 'bob' than before\. Compare it: .* contacts show --home .* NAME/,
    stdout: /"code":"key-changed"/,
  })
  matches(t, (await alice('contacts', 'show', 'bob', '--json')).json(), {
    state: 'changed',
    keyNow: bobKey,
  })
  matches(t, (await alice('contacts', 'accept', 'bob', '--json')).json(), {
    changed: true,
    trustedKey: bobKey,
  })
  matches(t, await alice('contacts', 'show', 'bob'), { stdout: /state +known/ })
  matches(t, await alice('contacts', 'accept', 'bob'), { stdout: /already accepted/ })

  // The server's key differs too. A server with a changed key is ignored until the user accepts it.
  await changeServerKey(join(folder, 'alice'), node.address)
  matches(t, await alice('server', 'accept', '--json'), { stdout: /"changed":true/ })
  matches(t, await alice('server', 'accept'), { stdout: /same key as before/ })
  matches(t, await alice('login'), { exitCode: 0 })
})

const passphrase = async () => 'correct horse battery staple'

/**
 * Replaces the stored key of bob, as if he had been seen with another key before.
 * @returns The original key, in hex.
 */
async function changeKeys(folder: string, server: string): Promise<string> {
  const home = openHome({ folder, create: false, passphrase })
  const { contacts } = (await home.nymchat(server)).memory('alice')
  const key = await contacts.keyOf('bob')
  await contacts.replace('bob', filled(7, 33))
  home.close()
  return bytesToHex(key ?? new Uint8Array())
}

async function changeServerKey(folder: string, server: string): Promise<void> {
  const home = openHome({ folder, create: false, passphrase })
  const accounts = await home.nymchat(server)
  const [account] = accounts.list()
  if (account === undefined) throw new Error('alice has no account')
  accounts.save({ ...account, serverKeys: [filled(8, 33)] })
  home.close()
}
