/** Tests which messages a home node accepts, from clients and from other nodes. */

import t from 'tap'
import type { Suspensions } from '../../cluster/orders/order-book.js'
import type { NameLookupResult } from '../../cluster/ports.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { createHomeNode } from '../../node/mailboxes/home-node.js'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import type { QueuedMessageArrival } from '../../node/mailboxes/store-message.js'
import { federationFromVerifiedManifests } from '../../node/membership/federation.js'
import { createMessageRates } from '../../node/messages/message-rates.js'
import { RefusedError } from '../../proto/errors.js'
import { suspendedError } from '../../proto/orders/refusal.js'
import { certify, claimName, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { noOrders } from '../support/orders.js'
import type { CleanUp } from './support/directory.js'
import { messageTo, openTestMailboxes, type TestMailboxesOptions } from './support/mailboxes.js'
import { testClock } from './support/node.js'

const federation = testFederation(1)
const [member] = federation.members
if (member === undefined) throw new Error('a federation of one')
const { node: nodeKey } = member

/** Creates a home node with real mailboxes, whose name lookups are answered from `known`. */
function homeOf(
  t: CleanUp,
  known: Readonly<Record<string, NameLookupResult>>,
  options: TestMailboxesOptions,
  orders: Suspensions = noOrders,
) {
  const box = openTestMailboxes(t, options)
  const told: QueuedMessageArrival[] = []
  const faults: unknown[] = []
  const clock = testClock()
  const home = createHomeNode({
    orders,
    federation: federationFromVerifiedManifests(federation.chain, nodeKey, nodeSignatures),
    look: (name) => known[name] ?? { kind: 'absent', epoch: 0 },
    mailboxes: box.mailboxes,
    rates: createMessageRates({ ...defaultMailboxSettings, ...options.settings }),
    arrivals: { hint: (_message, arrivals) => told.push(...arrivals) },
    onStored: () => undefined,
    clock: { now: clock, lead: () => ({ byClockMs: 0, atMostMs: 0, highestMs: 0 }) },
    onFault: (fault: unknown) => faults.push(fault),
  })
  return { box, home, told, faults, clock }
}

function certified(name: string, homeNodes: readonly Uint8Array[]): NameLookupResult {
  const certificate = certify(federation, claimName(federation, name, { homeNodes }))
  return { kind: 'certificate', certificate, settled: true, epoch: 0 }
}

const ada = certified('ada', [nodeKey.publicKey])

t.test('stores a relayed message like one from a client, and only once', async (t) => {
  const { home, told, box } = homeOf(t, { ada }, {})
  const message = messageTo('ada')
  const { recipient, messageId } = message
  t.strictSame(await home.handleRelayed(message), { recipient, messageId })
  t.strictSame(await home.handleRelayed(message), { recipient, messageId }, 'again')
  t.equal(told.length, 1, 'its devices are told once')
  t.equal(box.count('messages'), 1)
  t.strictSame(home.counts, { stored: 1, refused: 0 })
})

t.test('returns a refusal to the relaying node, and says whether a retry may help', async (t) => {
  const settings = { messagesPerName: 1, recipientMessageBurst: 3 }
  const claim = claimName(federation, 'late')
  const known: Record<string, NameLookupResult> = {
    ada,
    moved: certified('moved', [new Uint8Array(32).fill(5)]),
    late: { kind: 'pending', value: claim.id, epoch: 0 },
    early: { kind: 'unsettled' },
  }
  const { home, clock } = homeOf(t, known, { settings })
  const refusalOf = async (recipient: string, sentAtMs = clock()) =>
    (await home.handleRelayed(messageTo(recipient, { sentAtMs }))).refusal
  matches(t, await refusalOf('nobody'), { code: 'unknown-name', retry: false })
  matches(t, await refusalOf('moved'), { code: 'not-home', retry: false })
  matches(t, await refusalOf('late'), { code: 'not-ready', retry: true })
  matches(t, await refusalOf('early'), { code: 'not-ready', retry: true })
  matches(t, await refusalOf('ada', 1), { code: 'stale', retry: false })
  t.equal(await refusalOf('ada'), undefined)
  matches(t, await refusalOf('ada'), { code: 'mailbox-full', retry: true })
  matches(t, await refusalOf('ada'), { code: 'rate-limited', retry: true })
})

t.test('a store fault produces no outcome, so that the relaying node retries', async (t) => {
  const { home, box, faults } = homeOf(t, { ada }, {})
  box.database.close()
  await t.rejects(home.handleRelayed(messageTo('ada')), { name: 'StoreFault' })
  t.equal(faults.length, 1)
})

t.test('gives a client the right refusal for a name that is pending or unsettled', (t) => {
  const known: Record<string, NameLookupResult> = {
    late: { kind: 'pending', value: new Uint8Array(32), epoch: 0 },
    early: { kind: 'unsettled' },
  }
  const { home } = homeOf(t, known, {})
  const codeOf = (name: string) => {
    try {
      home.registration(name)
    } catch (error) {
      if (error instanceof RefusedError) return error.code
      throw error
    }
    return 'known'
  }
  t.strictSame(['late', 'early', 'nobody'].map(codeOf), ['not-ready', 'not-ready', 'unknown-name'])
  t.end()
})

t.test('refuses a relayed message for a suspended name', async (t) => {
  const assertNotSuspended = (name: string) => {
    throw suspendedError(name, 'spam')
  }
  const { home, told } = homeOf(t, { ada }, {}, { isSuspended: () => true, assertNotSuspended })
  t.equal((await home.handleRelayed(messageTo('ada'))).refusal?.code, 'not-owner')
  t.strictSame(told, [])
})
