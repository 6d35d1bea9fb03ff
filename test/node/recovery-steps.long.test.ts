/** The steps of `rookery-node recover` on stopped nodes: locks, mistakes of operators, and crashes. */
import {
  copyFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { acquireExclusiveFileLock } from '../../client/platform/sqlite/file-lock.js'
import { openSlot } from '../../cluster/rules/slot-opening.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { openKeyFile } from '../../node/keys/key-file.js'
import { openVotingKeyFiles } from '../../node/keys/voting-keys.js'
import { signMemberCard } from '../../node/membership/card.js'
import {
  cardRecord,
  type FileRecord,
  RecordFile,
  recordKinds,
  writeRecordFile,
} from '../../node/recovery/files.js'
import { installRecovery } from '../../node/recovery/install.js'
import { openNameStore } from '../../node/store/store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type Phase, signBatch } from '../../proto/decisions/votes.js'
import { signPresence } from '../../proto/members/presence.js'
import { precommitVoteOf } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { claimName, labelBytes } from '../support/federation.js'
import { matches } from '../support/matches.js'
import type { CleanUp } from './support/directory.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { runInProcess } from './support/program.js'
import { approveAndCombine, planRecovery, runRecoveryStep } from './support/recovery.js'

const noWrites = { batchNumbers: [], dropped: [], manifests: [], closings: [], evidence: [] }
const run = (directory: string, ...args: string[]) => runInProcess([...args, '--data', directory])

/** Founds four members that never run. The test writes their certificates and locks. */
function foundStoppedMembers(t: CleanUp) {
  const { root, directories, founded } = foundTestNodeCluster(t, 4)
  const [a = '', b = '', c = '', d = ''] = directories
  const { genesis } = founded
  const { federationId, members } = genesis.manifest
  const signers = [a, b, c].flatMap((one) => openVotingKeyFiles(dataPaths(one)).signer(0) ?? [])
  const claimOf = (name: string) => claimName({ federationId, chain: [genesis], members: [] }, name)
  function proofsOf(registration: Registration, phase: Phase) {
    const vote = { ...precommitVoteOf({ registration, epoch: 0, round: 0, precommits: [] }), phase }
    return signers.flatMap((signer, i) => signBatch([vote], i, 1, signer).proofs)
  }
  function store(directory: string, names: readonly string[], lockedName?: string): void {
    const nodeKey = members[directories.indexOf(directory)]?.nodeKey ?? new Uint8Array()
    const opened = openNameStore(dataPaths(directory).store, { nodeKey })
    const certificates = names.map(claimOf).map((registration) => {
      const precommits = proofsOf(registration, 'precommit')
      return { certificate: { registration, epoch: 0, round: 0, precommits }, storedAtMs: 7 }
    })
    const slots = (lockedName ? [claimOf(lockedName)] : []).map((registration) => {
      const prevotes = proofsOf(registration, 'prevote')
      const locked = { value: bytesToHex(registration.id), epoch: 0, round: 0, prevotes }
      const claim = markAsVerified({ kind: 'registration', registration } as const)
      return { ...openSlot(claim, 0), locked, valid: locked }
    })
    opened.commit({ ...noWrites, certificates, slots }, () => undefined)
    opened.close()
  }
  return { root, a, b, c, d, store, federationId }
}

t.test('a lock is recovered, and a new member and a mirror install', async (t) => {
  const { root, a, b, store } = foundStoppedMembers(t)
  // With the lock and the name of `b`, these fill more than one batch.
  store(
    a,
    Array.from({ length: 63 }, (_, i) => `name${i}`),
  )
  store(b, ['zoe'], 'locked')
  const genesis = join(root, 'genesis.json')
  const [newcomer, mirror] = [join(root, 'newcomer'), join(root, 'mirror')]
  await run(a, 'manifest', '--out', genesis)
  await run(newcomer, 'init', '--member', '--genesis', genesis)
  await run(mirror, 'init', '--mirror', '--genesis', genesis)
  const planned = await planRecovery([a, b, newcomer], { alsoExporting: [mirror] })
  const { file, fingerprint, ...combined } = await approveAndCombine([a, b, newcomer], planned)
  matches(t, combined, { registrations: 65, added: [String], removed: [String, String] })
  matches(t, combined, { support: 'fewer', isAboveThreshold: true })

  const roles = [
    [a, 'voter'],
    [newcomer, 'voter'],
    [mirror, 'mirror'],
  ] as const
  for (const [directory, role] of roles) {
    matches(t, await runRecoveryStep(directory, 'install', file, '--recovery', fingerprint), {
      role,
    })
    matches(t, await run(directory, 'verify'), { stdout: /^65 certificates up to epoch 1, all/ })
  }
  const installed = openNameStore(dataPaths(a).store)
  t.teardown(() => installed.close())
  t.equal(installed.newest('locked')?.certificate.epoch, 1)
  t.equal(installed.newest('name0')?.storedAtMs, 7, 'a name keeps its age')
  t.equal(installed.batchNumber(1, 0)?.number, 2, 'later votes get new batch numbers')
})

t.test('mistakes are refused, and change nothing', async (t) => {
  const { root, a, b, c, store } = foundStoppedMembers(t)
  store(a, ['ada'])
  const { folder, plan, fingerprint } = await planRecovery([a, b, c])
  const out = join(root, 'out')
  const approve = (directory: string, file: string, given = fingerprint) =>
    run(directory, 'recover', 'approve', file, '--recovery', given, '--out', out)
  const refuses = async (running: ReturnType<typeof run>, code: number, stderr: RegExp) => {
    matches(t, await running, { code, stdout: '', stderr })
    t.equal(existsSync(out), false)
  }
  const rewritePlan = (name: string, keep: (record: FileRecord) => boolean) => {
    const records = [...new RecordFile(plan, ['plan']).records()].filter(keep)
    writeRecordFile(join(root, name), 'plan', records)
    return join(root, name)
  }

  await refuses(run(a, 'recover'), 2, /In order, they are: export; prepare/)
  await refuses(run(a, 'recover', 'approve', plan, '--out', out), 2, /Member .*--recovery FING/s)
  await refuses(approve(a, plan, '0000'), 2, /another fingerprint/)
  await refuses(approve(a, join(root, 'missing')), 1, /does not exist/)
  await refuses(approve(a, join(folder, '0.export')), 1, /is an export .* needs a plan/)
  await refuses(run(a, 'recover', 'install', plan), 1, /is a plan .* needs a list of names/)
  await refuses(run(a, 'recover', 'export', '--out', plan), 2, /already exists/)
  const cut = join(root, 'cut')
  writeFileSync(cut, readFileSync(plan).subarray(0, -1))
  await refuses(approve(a, cut), 1, /damaged or incomplete/)
  await refuses(approve(foundStoppedMembers(t).a, plan), 1, /another federation/)
  const shortened = rewritePlan('short', ({ kind }) => kind !== recordKinds.certificate)
  await refuses(approve(a, shortened), 1, /lacks registration 0 of ada/)
  await refuses(approve(b, shortened), 1, /does not have the registrations that its record names/)
  const unsigned = rewritePlan('unsigned', ({ kind }) => kind !== recordKinds.card)
  await refuses(approve(a, unsigned), 1, /voting key that the member has not offered/)
  const lock = acquireExclusiveFileLock(dataPaths(a).lock)
  await refuses(approve(a, plan), 1, /is running/)
  lock.release()
  store(b, [], 'late')
  await refuses(approve(b, plan), 1, /lacks registration 0 of late/)
  for (const one of [a, b]) t.ok(existsSync(dataPaths(one).votingKey(0)), 'it can still vote')

  matches(t, await approve(a, plan), { code: 0 })
  t.equal(existsSync(dataPaths(a).votingKey(0)), false, 'it has stopped voting')
  const first = readFileSync(out)
  matches(t, await approve(a, plan), { code: 0 })
  t.strictSame(readFileSync(out), first, 'approving again gives the same file')
  const combine = (file: string) => run(a, 'recover', 'combine', file, out, out, '--out', cut + 2)
  matches(t, await combine(plan), { code: 1, stderr: /Only 1 of the 3 new members/ })

  const exports = [0, 1, 2].map((i) => join(folder, `${i}.export`))
  const stale = join(root, 'stale')
  const again = await runRecoveryStep(a, 'prepare', ...exports.slice(0, 2), '--out', stale)
  matches(t, await approve(a, stale, String(again.fingerprint)), { stderr: /serves one plan/ })
  matches(t, await combine(stale), { code: 1, stderr: /approves another plan/ })
  const second = await approveAndCombine([a, b, c], await planRecovery([a, b, c]))
  matches(t, second, { registrations: 2, signedWithVotingKey: [String, String, String] })
})

t.test('a damaged key of an unfinished recovery is named, and its remedy works', async (t) => {
  const { root, a, b, c, d, store } = foundStoppedMembers(t)
  store(a, ['ada'])
  async function damageAndFollowRemedy(key: RegExp, ...step: string[]) {
    const folder = join(a, readdirSync(a).find((name) => name.startsWith('recovery-')) ?? '')
    const path = join(folder, readdirSync(folder).find((name) => key.test(name)) ?? '')
    writeFileSync(path, '')
    const failed = await run(a, 'recover', ...step)
    matches(t, failed, { code: 1, stderr: /delete it and repeat this command/ })
    t.ok(failed.stderr.includes(`${path} is damaged`))
    rmSync(path)
    return runRecoveryStep(a, ...step)
  }
  await runRecoveryStep(a, 'export', '--out', join(root, 'first'))
  await damageAndFollowRemedy(/^offered/, 'export', '--out', join(root, 'second'))

  const planned = await planRecovery([a, b, c, d])
  const confirmed = ['--recovery', planned.fingerprint]
  const approve = ['approve', planned.plan, ...confirmed, '--out', join(root, 'approval')]
  await runRecoveryStep(a, ...approve)
  await damageAndFollowRemedy(/^voting-0/, ...approve)

  const { file } = await approveAndCombine([a, b, c, d], planned)
  const installed = await damageAndFollowRemedy(/^[0-9a-f]{64}/, 'install', file, ...confirmed)
  matches(t, installed, { role: 'member-without-key' })
  matches(t, await run(a, 'verify'), { code: 0, stdout: /^1 certificates? up to epoch 1, all/ })
})

t.test('only a plan with its own voting key shows a member the fingerprint', async (t) => {
  const { root, a, b, c, d } = foundStoppedMembers(t)
  const stolen = join(root, 'stolen')
  cpSync(c, stolen, { recursive: true })
  await runRecoveryStep(c, 'export', '--out', join(root, 'c.export'))
  const { plan, fingerprint } = await planRecovery([a, b, stolen], {
    announce: { [b]: '/ip4/127.0.0.1/tcp/7012' },
  })
  const show = (directory: string) =>
    run(directory, 'recover', 'approve', plan, '--out', join(root, 'out'))
  const refused = await show(c)
  matches(t, refused, { code: 1, stdout: '', stderr: /voting key that it does not offer/ })
  t.equal(refused.stderr.includes(fingerprint), false)
  matches(t, await show(b), {
    code: 2,
    stderr:
      /voting key that it has offered.*at \/ip4\/127.0.0.1\/tcp\/7012.*each of them directly/s,
  })
  matches(t, await show(d), { code: 2, stderr: /does not list this node/ })
})

t.test("no file replaces another member's offer", async (t) => {
  const { root, a, b, federationId } = foundStoppedMembers(t)
  const { folder, plan, fingerprint } = await planRecovery([a, b])
  const [ofA = '', ofB = ''] = [0, 1].map((i) => join(folder, `${i}.export`))
  const [changed, out] = [join(root, 'changed'), join(root, 'out')]
  const nodeKey = openKeyFile(dataPaths(b).nodeKey, 'node key', undefined)
  const [card] = new RecordFile(ofB, ['export']).cards(1, federationId)
  if (card?.nextVotingKey === undefined) throw new Error('A member offers a voting key.')
  const offer = { ...card, votingKey: card.nextVotingKey, issuedAtMs: card.issuedAtMs + 1 }
  const original = Buffer.from(cardRecord(card).bytes)
  function replaceCard(
    path: string,
    kind: 'export' | 'plan',
    other: NonNullable<typeof card>,
  ): string {
    const records = [...new RecordFile(path, [kind]).records()]
    writeRecordFile(
      changed,
      kind,
      records.map((one) => (original.equals(one.bytes) ? cardRecord(other) : one)),
    )
    return changed
  }
  const prepare = (other: typeof card) =>
    run(a, 'recover', 'prepare', ofA, ofB, replaceCard(ofB, 'export', other), '--out', out)

  const moved = signMemberCard({ ...offer, multiaddrs: ['/ip4/127.0.0.1/tcp/7099'] }, nodeKey)
  for (const other of [
    moved,
    signMemberCard({ ...offer, votingKey: labelBytes('other') }, nodeKey),
  ]) {
    matches(t, await prepare(other), {
      code: 1,
      stderr: /1\.export and .*changed have different offers/,
    })
  }
  const foreign = signMemberCard({ ...offer, federationId: labelBytes('foreign') }, nodeKey)
  for (const other of [foreign, signPresence({ ...card, role: 'member' }, nodeKey)]) {
    matches(t, await prepare(other), { code: 1, stderr: /changed is not valid: .* not an offer/ })
  }
  const approve = ['approve', replaceCard(plan, 'plan', moved), '--recovery', fingerprint]
  matches(t, await run(a, 'recover', ...approve, '--out', out), {
    code: 1,
    stderr: /an address .* has not offered/,
  })
  matches(t, await prepare(signMemberCard(offer, nodeKey)), { code: 0 }, 'a repeated export')
})

t.test('installing again completes an installation that has crashed', async (t) => {
  const { root, a, b, c, store } = foundStoppedMembers(t)
  store(a, ['ada'])
  const { file } = await approveAndCombine([a, b, c], await planRecovery([a, b, c]))
  for (const crashAt of ['built', 'stopped-voting', 'replaced', 'key-moved']) {
    const copy = join(root, crashAt)
    cpSync(a, copy, { recursive: true })
    const paths = dataPaths(copy)
    const onStage = (stage: string) => {
      if (stage === crashAt) throw new Error('crash')
    }
    const options = { paths, file, onStage, nowMs: 0, confirm() {}, onProgress() {} }
    t.throws(() => installRecovery(options), { message: 'crash' })
    if (crashAt === 'built') copyFileSync(file, `${paths.store}.new-wal`)
    matches(t, await runRecoveryStep(copy, 'install', file), { role: 'voter' }, crashAt)
    matches(t, await run(copy, 'verify'), { stdout: /^1 certificate up to epoch 1, all valid/ })
  }

  for (const one of [a, b]) await runRecoveryStep(one, 'install', file)
  const next = await approveAndCombine([a, b], await planRecovery([a, b]))
  matches(t, await runRecoveryStep(a, 'install', file), {
    wasInstalled: true,
    role: 'member-without-key',
  })
  matches(t, await runRecoveryStep(a, 'install', next.file), { epoch: 2, role: 'voter' })
})
