/** Tests `records`, `resolve`, `sign` and `verify` on a local mixnet, with a home and without. */
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import t from 'tap'
import { requests } from '../../client/rpc/server/methods.js'
import { formatInvite, parseInvite } from '../../proto/invites/invite.js'
import { startCluster } from '../../tools/testing/index.js'
import { sampleValues } from '../proto/record-vectors.js'
import { createCheapHome } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { rookeryInProcess } from './rookery-in-process.js'

t.test('a name publishes and signs, and anybody checks it', async (t) => {
  const cluster = await startCluster()
  t.teardown(() => cluster.close())
  const { invite, mixnet } = cluster
  const folder = t.testdir({
    'key.pub': `\ufeff# laptop\r\n${sampleValues.ssh} ann@laptop\r\n`,
    key: '-----BEGIN OPENSSH PRIVATE KEY-----\nsecret\n',
    release: 'version 1',
    other: 'version 2',
  })
  const path = (name: string) => join(folder, name)
  writeFileSync(path('passphrase'), 'correct horse\n', { mode: 0o600 })
  await createCheapHome(path('shop'), 'correct horse', { invite, mixnet: JSON.stringify(mixnet) })
  const env = { ROOKERY_MIXNET: 'local', ROOKERY_MIXNET_API: mixnet.apiUrl, ROOKERY_TIMEOUT: '120' }
  const shop = (...words) =>
    rookeryInProcess(words, {
      ...env,
      ROOKERY_HOME: path('shop'),
      ROOKERY_PASSPHRASE_FILE: path('passphrase'),
    })
  const guest = (...words) => rookeryInProcess(words, { ...env, ROOKERY_HOME: path('none') })
  let published = invite
  const server = createServer((_, response) => response.end(published)).listen(0, '127.0.0.1')
  t.teardown(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const atSite = `shop@127.0.0.1:${server.address().port}`
  await shop('register', 'shop')

  await t.test('records are set from a value or a file', async (t) => {
    matches(t, await shop('records', 'set', 'nym', sampleValues.nym), {
      exitCode: 0,
      stderr: /Warning: .*gateway/,
    })
    matches(t, await shop('records', 'set', 'ssh', '--file', path('key.pub')), { exitCode: 0 })
    matches(t, await shop('records', 'add', 'text', '--file', path('key')), {
      exitCode: 2,
      stderr: /private key/,
    })
    matches(t, await shop('records', 'set', 'text'), { exitCode: 2 })
    const { stdout } = await shop('records')
    t.match(stdout, /stored at +1 of 1 home node\n/)
    t.ok(stdout.endsWith(`ssh  ${sampleValues.ssh}\n`), stdout)
    matches(t, await shop('resolve', 'shop', 'age'), { exitCode: 3 })
    matches(t, await shop('resolve', 'shop', '--owner', '1'.repeat(30)), { exitCode: 4 })
  })

  await t.test('an invite or a site is enough to ask', async (t) => {
    t.equal(
      (await guest('resolve', 'shop', 'nym', '--invite', invite)).stdout,
      `${sampleValues.nym}\n`,
    )
    matches(t, await guest('lookup', atSite), { exitCode: 0, stderr: /your network address/ })
    matches(t, await guest('resolve', 'shop'), { exitCode: 2 })
    t.equal(existsSync(path('none')), false)
  })

  await t.test("a home pins a site's federation", async (t) => {
    matches(t, await shop('resolve', atSite), { exitCode: 0 })
    published = formatInvite({ ...parseInvite(invite), federationId: new Uint8Array(32) })
    matches(t, await shop('resolve', atSite), { exitCode: 4, stderr: /another federation/ })
  })

  await t.test('a file is signed and verified', async (t) => {
    matches(t, await shop('sign', path('release')), { exitCode: 0 })
    matches(t, await shop('sign', path('release')), { exitCode: 2, stderr: /--force/ })
    matches(t, await shop('sign', path('missing')), { exitCode: 2, stderr: /cannot be read/ })
    const verified = await guest('verify', path('release'), '--signer', 'shop', '--invite', invite)
    matches(t, verified, { exitCode: 0, stdout: /'shop' has signed/ })
    matches(t, await shop('verify', path('other'), path('release.sig')), { exitCode: 6 })
    matches(t, await shop('verify', path('release'), '--namespace', 'login'), { exitCode: 6 })
  })

  await t.test('the methods of serve watch a name and verify a proof', async (t) => {
    const rookery = await cluster.open()
    const call = { signal: new AbortController().signal }
    const ask = (method, params) => requests[method].answer(params, { rookery }, call)
    const { state } = await ask('watch', { name: 'shop' })
    const next = ask('watch', { name: 'shop', after: state, intervalMs: 1_000 })
    await shop('records', 'remove', 'nym')
    t.strictSame((await next).resolved.records, [{ type: 'ssh', value: sampleValues.ssh }])
    await until(
      async () =>
        (await guest('lookup', 'shop', '--invite', invite, '--proof', path('proof'))).exitCode ===
        0,
    )
    const proofFile = readFileSync(path('proof'), 'utf8')
    matches(t, await ask('verifyProof', { proofFile, federation: invite }), { status: 'held' })
  })
})
