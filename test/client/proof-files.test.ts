/** Tests `rookery lookup --proof` against real nodes, and `rookery check-proof` with valid and damaged files. */
import { existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { proofFileBytesMax } from '../../client/cli/limits.js'
import { runToExitCode } from '../../client/cli/run-to-exit-code.js'
import { checkProofFile } from '../../client/library/index.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { writeProofFile } from '../../proto/checkpoints/proof-file.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { proofFileManifestsMax } from '../../proto/limits.js'
import { Caller } from '../node/support/node.js'
import { proofFileCases } from '../proto/proof-file-cases.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'
import { temporaryFolder } from './local-federation.js'

const folder = temporaryFolder('rookery-proofs-')
t.teardown(folder.remove)
const missingHome = join(folder.path, 'no home')

/** Runs `check-proof` without a home and without a mixnet. */
async function check(...words: readonly string[]) {
  const stdout: string[] = []
  const stderr: string[] = []
  const exitCode = await runToExitCode(['check-proof', ...words], {
    env: { ROOKERY_HOME: missingHome },
    version: 'test',
    signal: new AbortController().signal,
    terminal: {
      folder: folder.path,
      screen: undefined,
      readAll: async () => '',
      passphrase: async () => '',
      written: async () => {},
      write: (text) => void stdout.push(text),
      feedback: { isTTY: false, write: (text) => void stderr.push(text) },
    },
  })
  return { exitCode, stdout: stdout.join(''), stderr: stderr.join('') }
}

function checkText(text: string, ...words: readonly string[]) {
  writeFileSync(join(folder.path, 'given.json'), text)
  return check('given.json', ...words)
}

function caseOf(why: string) {
  const found = proofFileCases.find((one) => one.why === why)
  if (found === undefined) throw new RangeError(`There is no case '${why}'.`)
  const invite = formatInvite({ ...found.expected, addresses: ['node'] })
  return { text: writeProofFile(found.file), invite }
}

t.test('a lookup writes a proof, also through another process', async (t) => {
  const checkpoints = { intervalMs: 1_000, lagMs: 300, takeoverMs: 200 }
  const place = await fourMembers(t, Date.now, () => ({ checkpoints }))
  const nodes = [0, 1, 2, 3].map(place.at)
  const hasCheckpoint = async (node: (typeof nodes)[number]) => {
    const answer = await new Caller(node, Date.now).ask({
      kind: 'lookup',
      name: 'zoe',
      withProofs: true,
    })
    return answer.kind === 'lookup' && answer.checkpoint !== undefined
  }
  await until(async () => (await Promise.all(nodes.map(hasCheckpoint))).every(Boolean))
  const { run, stay } = commandsOf(t, place, 'ann')
  matches(t, await run('register', 'ann'), { exitCode: 0 })
  const file = join(folder.path, 'ann.json')
  const federationId = bytesToHex(place.at(0).federationId)

  const found = JSON.parse((await run('lookup', 'ann', '--proof', file, '--json')).stdout)
  matches(t, found, { ok: true, file, proofFile: undefined })
  matches(t, JSON.parse((await check(file, '--federation', federationId, '--json')).stdout), {
    ok: true,
    name: 'ann',
    status: 'held',
    federationId,
    isFederationChecked: true,
    checkpoint: { epoch: 0, members: 4, quorum: 3 },
    registration: { sequence: found.sequence, ownerKey: found.ownerKey },
    suspension: undefined,
  })

  const written = readFileSync(file, 'utf8')
  const again = await run('lookup', 'zoe', '--proof', file)
  matches(t, again, { exitCode: 2, stderr: /already exists.*--force/, asked: [] })
  t.equal(readFileSync(file, 'utf8'), written)
  const nowhere = await run('lookup', 'zoe', '--proof', `${file}.missing/proof.json`)
  matches(t, nowhere, { exitCode: 1, stderr: /its folder does not exist/, asked: [] })
  const withQuorum = await run('lookup', 'zoe', '--proof', file, '--assurance', 'quorum')
  matches(t, withQuorum, { exitCode: 2, stderr: /use --assurance one/ })

  const stop = await stay('login', '--stay')
  matches(t, await run('lookup', 'zoe', '--proof', file, '--force'), {
    exitCode: 3,
    stderr: /Wrote /,
  })
  matches(t, await stop(), { exitCode: 0 })
  matches(t, await check(file), { exitCode: 0, stdout: /'zoe' was not registered/ })
  t.notOk(existsSync(missingHome), 'the check has created no home')
})

t.test('without a checkpoint, a lookup writes no file and says why', async (t) => {
  // No member proposes a checkpoint whose time would lie before 1970.
  const checkpoints = { intervalMs: 60_000, lagMs: 2 * Date.now(), takeoverMs: 5_000 }
  const { run } = commandsOf(t, await fourMembers(t, Date.now, () => ({ checkpoints })), 'ann')
  const file = join(folder.path, 'none.json')
  matches(t, await run('lookup', 'zoe', '--proof', file), {
    exitCode: 6,
    stdout: '',
    stderr: /No proof file was written\. No node has shown a checkpoint/,
  })
  t.notOk(existsSync(file))
})

t.test('the check says what is proved, and what it cannot know', async (t) => {
  const { text, invite } = caseOf('a suspended name')
  const { stdout } = await checkText(text)
  t.match(stdout, /'bob' was registered, and suspended since 2026-11-21.*reason: spam/)
  t.match(stdout, /^The federation was not checked/)
  t.notMatch(stdout, /is valid|yes, on this computer/)
  t.match(stdout, /complete +up to 2026-11-21T02:40:19\.123Z/)
  t.match(stdout, /cannot show what has happened since[\s\S]*add --federation/)
  matches(t, await checkText(text, '--invite', invite), {
    exitCode: 0,
    stdout: /^The proof is valid[\s\S]*a recovery\.\n$/,
  })
  t.match((await checkText(caseOf('a retired name').text)).stdout, /retired, and not suspended/)
  t.match((await checkText(caseOf('a lifted suspension').text)).stdout, /and not suspended/)

  const doubt = /Compare its fingerprint/
  const recovered = await checkText(caseOf('a recovery that a quorum has signed').text)
  matches(t, recovered, { stdout: doubt })
  const successor = caseOf('a successor that the reader trusts')
  matches(t, await checkText(successor.text), { exitCode: 2, stderr: /names that successor/ })
  const trusted = await checkText(successor.text, '--federation', successor.invite)
  matches(t, trusted, { exitCode: 0, stdout: /^recovery +[0-9a-f-]{49}$/m })
  t.notMatch(trusted.stdout, doubt)
})

t.test('damaged, foreign and oversized files are refused with the reason', async (t) => {
  const { text } = caseOf('a registered name')
  const json = JSON.parse(text)
  const changed = (fields: object) => JSON.stringify({ ...json, ...fields })
  const refusals: [string, RegExp, ...string[]][] = [
    ['', /it is empty/],
    [text.slice(0, -200), /not JSON: line \d+/],
    ['null', /not a file from rookery lookup --proof/],
    [changed({ format: 'rookery-poll-result' }), /not a file from rookery lookup --proof/],
    [changed({ version: 2 }), /newer version/],
    [changed({ version: undefined }), /"version" is missing or damaged/],
    [changed({ name: 7 }), /"name" is missing or damaged/],
    [changed({ checkpoint: json.checkpoint.slice(1) }), /"checkpoint" is missing or damaged/],
    [
      changed({ checkpoint: json.checkpoint.slice(0, -4) }),
      /checkpoint in the proof file is invalid/,
    ],
    [changed({ certificate: undefined }), /name proof in the proof file is invalid/],
    [changed({ manifests: Array(proofFileManifestsMax + 1).fill('') }), /more than 4096 manifests/],
    [text, /is from federation 200e.*not from 0{64}/, '--federation', '0'.repeat(64)],
    [text, /id of 64 hex digits/, '--federation', '200e'],
    [text, /id of 64 hex digits/, '--federation', ''],
  ]
  for (const [given, stderr, ...words] of refusals) {
    matches(t, await checkText(given, ...words), { exitCode: 2, stdout: '', stderr }, `${stderr}`)
  }
  truncateSync(join(folder.path, 'given.json'), proofFileBytesMax + 1)
  matches(t, await check('given.json'), { stdout: '', stderr: /longer than 16777216 bytes/ })
  matches(t, await check('nothing.json'), { exitCode: 2, stderr: /nothing\.json/ })
  await t.rejects(checkProofFile(json), { code: 'invalid-input', message: /must be strings/ })
  t.equal((await checkProofFile(`\ufeff${text.replaceAll('\n', '\r\n')}`)).status, 'held')
})
