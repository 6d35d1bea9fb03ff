/** Tests that old voting keys, polls and removed members' rights end with a recovery or an abandoned attempt. */
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { OwnMembership } from '../../cluster/state/own-membership.js'
import type { Turn } from '../../cluster/state/turn.js'
import { Vouchers } from '../../cluster/state/vouchers.js'
import { nodeSignatures as signatures } from '../../node/keys/signatures.js'
import { pollSchema } from '../../node/polls/database.js'
import type { BodyOf, HandlerDeps, RequestContext } from '../../node/requests/context.js'
import { answerRegister } from '../../node/requests/register.js'
import { LazyDatabase } from '../../node/store/lazy-database.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { signVoucher, type Voucher } from '../../proto/members/voucher.js'
import { decodePollHead } from '../../proto/polls/poll-file.js'
import { newDisk } from '../cluster/driver-rig.js'
import {
  claimName,
  testFederation,
  testPolicy,
  testSigner,
  testTimeMs,
} from '../support/federation.js'
import { matches } from '../support/matches.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { until } from '../support/until.js'
import { Caller, newOwner } from './support/node.js'
import { changeMembers, restoreElsewhere, startFourMembers } from './support/operators.js'
import { keysOfNode, signedHead } from './support/polls.js'
import {
  approveAndCombine,
  planRecovery,
  recoverDirectories,
  runRecoveryStep,
} from './support/recovery.js'

t.test('a federation renews after an abandoned attempt, and turns out to be a fork', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t)
  const olga = { name: 'olga', device: newOwner() }
  await new Caller(a, Date.now).claim(olga.name, olga.device)
  await until(() => [a, b, c, d].every((node) => node.status().names === 1))
  const restored = await restoreElsewhere(a)

  await t.test('the moved voting key is erased when its epoch ends', async (t) => {
    const { directory } = d.paths
    await d.close()
    await approveAndCombine([directory], await planRecovery([directory]))
    const folder = readdirSync(directory).find((name) => name.startsWith('recovery-')) ?? ''
    const moved = join(directory, folder, 'voting-0.key')
    const stopped = await cluster.start(directory)
    t.equal(existsSync(moved), true, 'another attempt may need it')
    await changeMembers([a, b, c], { change: 'renew' }, [a, b, c, stopped])
    t.equal(existsSync(moved), false)
    await stopped.close()
    writeFileSync(moved, 'left by a crash')
    await (await cluster.start(directory)).close()
    t.equal(existsSync(moved), false, 'also at startup')
  })

  await t.test('installing deletes the polls of discarded epochs', async (t) => {
    const headOf = (epoch: number) => signedHead(a, olga, Date.now(), { epoch })
    const late = headOf(0)
    for (const epoch of [0, 1]) await keysOfNode(new Caller(a, Date.now), headOf(epoch))
    await Promise.all([a, b, c].map((node) => node.close()))
    const { file, fingerprint } = await recoverDirectories([restored])
    await runRecoveryStep(a.paths.directory, 'install', file, '--recovery', fingerprint)
    const tables = new LazyDatabase(a.paths.polls, pollSchema)
    const rows = tables.all<{ head: Uint8Array }>('SELECT head FROM polls')
    tables.close()
    t.strictSame(
      rows.map(({ head }) => decodePollHead(head).epoch),
      [0],
    )

    const caller = new Caller(await cluster.start(restored), Date.now)
    matches(t, await caller.ask({ kind: 'open-poll', ...late, day: 0 }), { code: 'old-epoch' })
  })
})

t.test('a member that a recovery has removed vouches for no name', async (t) => {
  const before = testFederation(4)
  const { chain, entry, federationId } = recoverFederation(before, {
    members: before.members.slice(0, 2),
    content: { policy: { ...testPolicy, isByInvitation: true } },
  })
  const registration = claimName(before, 'ada')
  function voucherBy(member: number): Voucher {
    const signer = testSigner(`test ${member} node`)
    const content = { federationId, nodeKey: signer.publicKey, registrationId: registration.id }
    return signVoucher({ ...content, day: utcDayNumberOf(testTimeMs), number: 1 }, signer)
  }
  const [kept, removed] = [voucherBy(1), voucherBy(3)]
  const notInvited = { code: 'not-invited' }

  const nodeKey = testSigner('test 0 node').publicKey
  const keys = { signer: () => undefined, erase() {} }
  const store = newDisk(chain[0], 0)
  const membership = new OwnMembership({ nodeKey, keys, store }, chain)
  const vouchersWith = (...stored: Voucher[]) =>
    new Vouchers({ store: { vouchers: () => stored }, membership, signatures })
  t.throws(() => vouchersWith(removed).expectValidVoucherFor(registration, testTimeMs), notInvited)
  const vouchers = vouchersWith(kept)
  t.throws(() => vouchers.verifyAndStoreIfNew(removed, { nowMs: testTimeMs } as Turn), notInvited)
  t.doesNotThrow(() => vouchers.expectValidVoucherFor(registration, testTimeMs))

  // The voucher is checked before the handler uses any other dependency.
  const deps = {
    federation: { chain, current: entry.manifest },
    challenges: { open() {} },
    names: { newest: () => undefined },
    signatures,
  } as unknown as HandlerDeps
  const body = { registration, voucher: removed } as BodyOf<'register'>
  await t.rejects(
    async () => answerRegister(deps, { nowMs: testTimeMs } as RequestContext, body),
    notInvited,
  )
})
