/** Runs `rookery doctor` and `rookery-node doctor` beside a running client and node. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import type { Diagnosis } from '../../client/doctor/report.js'
import { startLocalFederation, temporaryFolder } from '../client/local-federation.js'
import { rookery, start } from '../client/rookery.js'
import { runInProcess } from '../node/support/program.js'
import { createCheapHome } from '../support/cheap-home.js'

const { apiUrl, node, dataDirectory, close } = await startLocalFederation()
t.teardown(close)
const folder = temporaryFolder('rookery-doctor-')
t.teardown(folder.remove)
const home = join(folder.path, 'home')
const passphraseFile = join(folder.path, 'passphrase')
const local = ['--mixnet', 'local', '--mixnet-api', apiUrl]
const doctor = (...words: string[]) => rookery(['doctor', '--home', home, ...local, ...words])
const privateData = /annika|rookery-(doctor|net)-|127\.0\.0\.1|\w{20}/

await t.test(
  'checks an invite without creating a home, and does not quote a broken one',
  async (t) => {
    const checked = await doctor(node.invite, '--json')
    const { ok, checks } = JSON.parse(checked.stdout) as Diagnosis
    t.strictSame([checked.exitCode, ok], [0, true])
    t.strictSame(
      checks.filter(({ ms }) => ms !== undefined).map(({ step }) => step),
      ['clock', 'nym-api', 'gateway', 'bandwidth', 'loop', 'node', 'lookup'],
    )
    t.notOk(existsSync(home))
    const broken = await doctor(node.invite.slice(0, -30))
    t.equal(broken.exitCode, 2)
    t.notMatch(checked.stdout + checked.stderr + broken.stderr, privateData)
  },
)

await t.test('checks the gateway of a home that another program is using', async (t) => {
  await createCheapHome(home, 'correct horse', {
    invite: node.invite,
    mixnet: JSON.stringify({ kind: 'local', apiUrl }),
  })
  writeFileSync(passphraseFile, 'correct horse', { mode: 0o600 })
  const env = { ROOKERY_HOME: home, ROOKERY_PASSPHRASE_FILE: passphraseFile }
  t.equal((await rookery(['register', 'annika', ...local], env)).exitCode, 0)
  const staying = start(['login', '--stay', ...local], env)
  t.teardown(() => staying.process.kill())
  await staying.says('Online.')
  const identityFile = join(home, 'mixnet-identity')
  const identity = readFileSync(identityFile, 'utf8')
  const { stdout, stderr } = await doctor()
  t.match(stdout, /^ok +gateway login +\d+ ms, your gateway/m)
  t.match(stdout, /^ok +confirmed lookup/m)
  t.notMatch(stdout + stderr, privateData)
  t.equal(readFileSync(identityFile, 'utf8'), identity)
  const shared = await rookery(['doctor', '--nym-client', apiUrl.replace('http', 'ws')], env)
  t.match(shared.stderr, /serves one program at a time/)
  staying.process.kill()
  await staying.ended

  writeFileSync(identityFile, 'damaged')
  const damaged = await doctor()
  t.equal(damaged.exitCode, 1)
  t.match(damaged.stdout, /Remove the file mixnet-identity/)
})

await t.test('checks a running node, which stays connected', async (t) => {
  const { reachableSince } = node.status().reachability
  const words = ['doctor', '--data', dataDirectory]
  const { code, stdout, stderr } = await runInProcess([...words, ...local])
  t.equal(code, 0)
  t.match(stdout, /your gateway.*\nok +this node +\d+ ms\nok +confirmed lookup/s)
  t.notMatch(stdout + stderr, privateData)
  t.type(reachableSince, 'string')
  t.equal(node.status().reachability.reachableSince, reachableSince)
  const shared = await runInProcess([
    ...words,
    '--mixnet',
    'nym-client',
    '--nym-client',
    apiUrl.replace('http', 'ws'),
  ])
  t.match(shared.stderr, /serves one program at a time/)
})
