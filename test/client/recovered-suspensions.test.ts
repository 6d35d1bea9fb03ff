/** Tests that a federation recovery ends the suspensions that a client has stored. */
import t from 'tap'
import { contextOf } from '../../client/core/client-context.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { acceptRecovery } from '../../client/core/federation-recovery/decisions.js'
import { KnownSuspensions } from '../../client/core/names/known-suspensions.js'
import { verifyNameOrder } from '../../client/core/names/name-orders.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import { extendFederation } from '../support/federation.js'
import { testOrderProof } from '../support/orders.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { startRecoveringMembers } from './recovering-members.js'

const suspend = { kind: 'suspend', name: 'eve', reason: 'spam' } as const
const spam = { reason: 'spam', sinceMs: 1_000 }

t.test('accepting a recovery ends a suspension, and tells the listeners', async (t) => {
  const members = await startRecoveringMembers(t)
  const client = await members.enter()
  const context = contextOf(client)
  const learnOf = (proof: Uint8Array) =>
    context.suspensions.remember([verifyNameOrder(context, 'eve', proof, 'node')])
  await learnOf(testOrderProof(members.genesis, suspend, 1_000))
  const recovered = recoverFederation(members.genesis)
  members.serve(recovered, [])
  const deadline = deadlineIn(context.clock, 60_000)
  await context.federation.answers.hello(members.invite.addresses[0] ?? '', deadline)
  await acceptRecovery(context, recoveryFingerprintOf(recovered.entry.recovery.id), deadline)
  t.strictSame(
    members.events.flatMap((one) => (one.kind === 'suspension-changed' ? [one.suspension] : [])),
    [spam, undefined],
  )
  t.strictSame(await members.memory.loadNameOrders?.(), [])
  await learnOf(testOrderProof(recovered, suspend, 1_000))
  t.strictSame(contextOf(await members.enter()).suspensions.of('eve'), spam, 'a new order counts')
})

t.test('an order of a discarded epoch is void, even if it was not deleted', async (t) => {
  const members = await startRecoveringMembers(t)
  const discarded = extendFederation(members.genesis, members.genesis.members)
  members.serve(discarded, [])
  const context = contextOf(await members.enter())
  const order = verifyNameOrder(context, 'eve', testOrderProof(discarded, suspend, 1_000), 'node')
  await context.suspensions.remember([order])
  t.strictSame(context.suspensions.of('eve'), spam)
  const restarted = await KnownSuspensions.load(members.memory, recoverFederation(members.genesis))
  t.equal(restarted.of('eve'), undefined)
  restarted.onChange(() => t.fail('a lookup that began before the recovery has changed something'))
  await restarted.remember([order])
})
