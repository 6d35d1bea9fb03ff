/** Tests the command line end to end, with a local mixnet, a real node and two data directories. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { openHome } from '../../client/store/home.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { createCheapHome } from '../support/cheap-home.js'
import { exampleOf } from '../support/manual.js'
import { matches } from '../support/matches.js'
import { startLocalFederation } from './local-federation.js'
import { rookery, start } from './rookery.js'
import { rookeryInProcess } from './rookery-in-process.js'

t.test('the life of a name, from the invite to its retirement', async (t) => {
  const folder = t.testdir()
  const passphraseFile = join(folder, 'passphrase')
  writeFileSync(passphraseFile, 'correct horse battery staple\n', { mode: 0o600 })
  const federation = await startLocalFederation()
  t.teardown(() => federation.close())
  const { apiUrl, node } = federation
  const of =
    (home: string) =>
    (...words: string[]) =>
      rookeryInProcess([...words, '--home', join(folder, home), '--timeout', '120'], {
        ROOKERY_PASSPHRASE_FILE: passphraseFile,
      })
  const [alice, bob] = [of('alice'), of('bob')]
  // `init` creates bob's data directory, with the default scrypt cost.
  await createCheapHome(join(folder, 'alice'), 'correct horse battery staple')

  const init = ['init', '--invite', node.invite, '--mixnet', 'local', '--mixnet-api', apiUrl]
  matches(t, await alice(...init), {
    exitCode: 0,
    stdout: /list of members matches the federation id/,
  })
  const joined = await bob(...init, '--json')
  matches(t, joined.json(), {
    ok: true,
    epoch: 0,
    members: 1,
    quorum: 1,
    nodes: [{ role: 'member' }],
  })
  const stranger = `rookery:${'ab'.repeat(32)}@${node.address}`
  matches(t, await alice('init', '--invite', stranger), {
    exitCode: 2,
    stderr: /belongs to federation [0-9a-f]{64}/,
  })

  matches(t, await bob('lookup', 'alice', '--json'), { exitCode: 3 })
  const registered = await alice('register', 'Alice', '--json')
  t.equal(registered.exitCode, 0, registered.stderr)
  const held = registered.json() as { ownerKey: string; fingerprint: string }
  matches(t, held, {
    ok: true,
    verified: true,
    changed: true,
    name: 'alice',
    sequence: 0,
    certifiedBy: { votes: 1, quorum: 1, members: 1 },
  })

  const found = await bob('lookup', 'alice', '--json')
  t.equal(found.exitCode, 0, found.stderr)
  matches(t, found.json(), { ok: true, status: 'held', verified: true, ownerKey: held.ownerKey })
  const shown = await bob('lookup', 'alice')
  t.match(shown.stdout, new RegExp(`owner key +${held.fingerprint}`))
  t.match(shown.stdout, /certified by +1 of 1 members \(quorum 1\), epoch 0/)

  const sure = await bob('lookup', 'alice', '--assurance', 'quorum')
  matches(t, sure, { exitCode: 0, stdout: /newest +1 of 1 members agree \(quorum 1\), epoch 0/ })
  const nobody = await bob('lookup', 'nobody', '--assurance', 'quorum', '--json')
  matches(t, nobody.json(), {
    ok: false,
    status: 'absent',
    verified: true,
    assurance: 'quorum',
    quorum: { needed: 1, agreeing: 1, answers: [{ member: 0, said: 'absent' }] },
  })

  const taken = await bob('register', 'alice', '--json')
  matches(t, taken, { exitCode: 4, stderr: /taken\. It has belonged to key .* since / })
  matches(t, taken.json(), {
    ok: false,
    error: { code: 'taken', holder: { fingerprint: held.fingerprint, sequence: 0 } },
  })
  matches(t, await bob('rotate', 'alice'), { exitCode: 4, stderr: /does not have the private key/ })
  matches(t, await bob('retire', 'nobody'), { exitCode: 3, stderr: /'nobody' is not registered/ })
  const outside = await bob('lookup', 'x')
  matches(t, outside, {
    exitCode: 3,
    stderr: /Nobody can register this name in this federation: .* at least 2/,
  })
  matches(t, await alice('register', 'x'), { exitCode: 2, stderr: /at least 2/ })
  matches(t, await alice('register', 'a..b'), { exitCode: 2, stderr: /"a..b" is not a valid name/ })

  matches(t, (await alice('rotate', 'alice', '--json')).json(), { ok: true, sequence: 1 })
  const changed = await bob('lookup', 'alice', '--json')
  t.match(changed.stderr, /Warning: the owner key of 'alice' changed/)
  matches(t, changed.json(), { keyChanged: true, formerFingerprint: held.fingerprint, sequence: 1 })
  matches(t, (await alice('whoami', '--json')).json(), {
    names: [{ name: 'alice', status: 'held', sequence: 1 }],
  })
  matches(t, await alice('nodes'), { exitCode: 0, stdout: new RegExp(node.address) })
  const asked = await alice('nodes', '--ask', '--json')
  matches(t, asked.json(), { nodes: [{ member: 0, role: 'member', answers: true }], missing: [] })

  matches(t, (await alice('retire', 'alice', '--json')).json(), { ok: true, action: 'retire' })
  const gone = await bob('lookup', 'alice', '--json')
  matches(t, gone, { exitCode: 3 })
  matches(t, gone.json(), { ok: false, status: 'retired', verified: true, sequence: 2 })

  const killed = start(['register', 'carol', '--home', join(folder, 'alice'), '--verbose'], {
    ROOKERY_PASSPHRASE_FILE: passphraseFile,
  })
  await killed.says('Registering\n')
  killed.process.kill('SIGKILL')
  matches(t, await killed.ended, { signal: 'SIGKILL' })
  const draft = await draftIn(join(folder, 'alice'), 'carol')
  t.ok(draft, 'it was signed and is kept')
  const again = await alice('register', 'carol', '--json')
  t.equal(again.exitCode, 0, again.stderr)
  matches(t, again.json(), { registrationId: draft && bytesToHex(draft.id) })

  matches(t, await runExample(folder, node.invite, apiUrl), {
    status: 0,
    stdout: /registered alice\nheld by (\d{5} ){5}\d{5}\n/,
  })

  await node.close()
  const silent = await rookery(
    ['lookup', 'alice', '--home', join(folder, 'bob'), '--timeout', '5', '--json'],
    {},
  )
  matches(t, silent, { exitCode: 5 })
  // On a busy machine the mixnet itself may take that long.
  matches(t, silent.json(), { ok: false, error: { code: /^(timeout|unreachable)$/ } })
})

async function draftIn(folder: string, name: string) {
  const home = openHome({ folder, create: false, passphrase: async () => '' })
  try {
    return await home.memory.loadDraft(name)
  } finally {
    home.close()
  }
}

/** Runs the manual's example of `connect` as it is printed there. */
async function runExample(folder: string, invite: string, apiUrl: string) {
  const example = exampleOf('docs/library.md', 'await connect(')
  const compiled = new URL('../../', import.meta.url).href
  const file = join(folder, 'example.mjs')
  writeFileSync(file, example.replaceAll("'./dist/", `'${compiled}`))
  const child = spawn(process.execPath, [file], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, INVITE: invite, NYM_API: apiUrl },
  })
  let stdout = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text
  })
  const [status] = await once(child, 'close')
  return { status, stdout }
}
