/**
 * Tests a node that, while catching up, receives a name's older registrations after the newest one. The rest of the
 * node is mocked.
 */

import { join } from 'node:path'
import t from 'tap'
import type { StoredCertificate } from '../../cluster/ports.js'
import { openMailboxDatabase } from '../../node/mailboxes/database.js'
import { defaultMailboxSettings } from '../../node/mailboxes/settings.js'
import { createMessageService } from '../../node/messages/message-service.js'
import { ReplyRoutes } from '../../node/mixnet/reply-routes.js'
import { openPushDatabase } from '../../node/push/database.js'
import { createPushNotificationService } from '../../node/push/push-notification-service.js'
import { defaultPushSettings } from '../../node/push/settings.js'
import { realTimers } from '../../node/timers.js'
import { certify, claimName, labelBytes, testFederation } from '../support/federation.js'
import { noOrders } from '../support/orders.js'
import { temporaryDirectory } from './support/directory.js'
import { laptop, messageTo, phone, retentionMs, startMs } from './support/mailboxes.js'

t.test('a late older certificate does not delete the data stored for a new device', async (t) => {
  const directory = temporaryDirectory(t)
  const database = openMailboxDatabase(join(directory, 'messages.sqlite'))
  const ringDatabase = openPushDatabase(join(directory, 'rings.sqlite'))
  const federation = testFederation(1)
  const { federationId: id, chain, members } = federation
  const [self] = members
  if (self === undefined) throw new Error('one member')
  const first = claimName(federation, 'ada', { devices: [phone] })
  const second = claimName(federation, 'ada', {
    devices: [phone, laptop],
    action: 'update',
    sequence: 1,
    previous: first.id,
  })
  const newest: StoredCertificate = { certificate: certify(federation, second), storedAtMs: 0 }
  const names = { newest: () => newest }
  const faults: unknown[] = []
  const timers = realTimers(() => startMs)
  const onFault = (fault: unknown) => faults.push(fault)
  const messages = createMessageService({
    orders: noOrders,
    database,
    names,
    timers,
    onFault,
    settings: defaultMailboxSettings,
    federation: { id, chain, current: chain[0].manifest, nodeKey: self.node },
    look: () => ({ kind: 'unsettled' }),
    routes: new ReplyRoutes({ sessionSeconds: 1, routesMax: 1, noticeSeconds: 1 }, startMs),
    elapsedMs: () => 0,
    nodeKey: self.node.publicKey,
    presences: { of: () => undefined, all: () => [] },
    overlay: { peers: () => [], relay: () => Promise.reject(new Error('nobody is there')) },
    push: () => undefined,
  })
  const rings = createPushNotificationService({
    orders: noOrders,
    messages,
    names,
    timers,
    onFault,
    database: ringDatabase,
    settings: defaultPushSettings,
    push: undefined,
    ringAt: async () => true,
  })
  t.teardown(async () => {
    await rings.close()
    await messages.close()
    ringDatabase.close()
    database.close()
  })
  const devices = [phone, laptop]
  await messages.mailboxes.store(messageTo('ada'), { devices, retentionMs, nowMs: startMs })
  const place = { node: labelBytes('node'), number: labelBytes('number') }
  await rings.keepNumber({ name: 'ada', device: laptop }, place)

  const older = certify(federation, first)
  for (const one of [messages, rings]) one.onCertified(older)
  await Promise.all([database.waitForQueuedWrites(), ringDatabase.waitForQueuedWrites()])
  t.equal(messages.mailboxes.countWaitingMessages('ada', laptop), 1)
  t.equal(rings.counts().devices, 1)
  t.strictSame(faults, [])
})
