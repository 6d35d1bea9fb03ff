/** Fills a data directory with sample data: a name, a contact, a group and some messages. */

import { unreadRowOf } from '../../client/messaging/conversations/unread-messages.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import type { PortableHome } from '../../client/store/portable-home.js'
import { explain } from '../../proto/reasons.js'
import { claim } from './rig.js'
import { filled, smallFederation } from './small-federation.js'

const federation = smallFederation()

export function text(number: number, more: Partial<HistoryRow> = {}): HistoryRow {
  return {
    key: `@bob/alice/${number}`,
    shelf: '@bob',
    place: number,
    conversation: '@bob',
    kind: 'text',
    direction: 'out',
    sender: 'alice',
    id: filled(number, 16),
    text: `text ${number} 👍\n\u200d`,
    sentAtMs: number,
    arrivedAtMs: number,
    ...more,
  }
}

/** @param home A new, empty data directory. */
export async function populateHome(home: PortableHome) {
  const owner = await home.keys.create({ name: 'alice', purpose: 'owner' })
  const device = await home.keys.create({ name: 'alice', purpose: 'device' })
  const registration = claim(
    federation,
    'alice',
    { ownerKey: owner.publicKey, devices: [device.publicKey] },
    owner,
  )
  await home.saveSettings({ invite: 'rookery:x', mixnet: '{}', 'shown abc': 'of this home alone' })
  await home.memory.saveManifests(federation.manifests)
  await home.memory.saveNodes([federation.presence(0, 'address')])
  await home.memory.saveCertificate(federation.certify(registration))
  await home.memory.saveCertificate(federation.certify(claim(federation, 'bob')))
  await home.memory.saveDraft(registration)
  const messages = await home.messages('alice', device.publicKey)
  const history = [
    // A row with every optional field.
    text(1, {
      deliveries: {
        bob: { state: 'delivered' },
        carol: { state: 'held', ...explain({ code: 'recipient-not-accepted', name: 'carol' }) },
      },
      reactions: { bob: { emoji: '👍', atMs: 2 } },
      versions: [{ id: filled(1, 16), text: 'before', atMs: 1 }],
      lostEditAtMs: 2,
      isDeleted: true,
      lifetime: { seconds: 86_400, setAtMs: 1 },
      endsAtMs: 9_000_000_000_000,
      file: {
        id: filled(1, 32),
        key: filled(2, 32),
        node: filled(3, 32),
        size: 5,
        pieces: 1,
        type: 'image/png',
        name: 'a.png',
        preview: filled(4, 9),
        width: 3,
        height: 2,
        durationMs: 1,
      },
    }),
    text(2, { deliveries: { bob: { state: 'waiting' } }, replyTo: filled(1, 16) }),
    text(3, { kind: 'note', direction: 'in', note: 'added', names: ['carol'], isDoubtful: true }),
  ]
  const pin = {
    key: 'bob',
    pinnedKey: filled(2, 33),
    ownerKey: filled(3, 33),
    sequence: 4,
    devices: [filled(5, 33)],
    firstSeenMs: 6,
    isBlocked: true,
  }
  const pair = {
    key: '@bob',
    kind: 'pair',
    title: '',
    creator: 'alice',
    standing: 'open',
    archived: 'always',
    isPinned: true,
    isMuted: true,
    markedAtMs: { pinned: 2, muted: 3, archived: 4 },
    deletedUntilMs: 1,
    lifetime: { seconds: 86_400, setAtMs: 1 },
  } as const
  const group = { key: 'ab'.repeat(32), kind: 'group', title: 'Friends', creator: 'bob' } as const
  const said = { id: filled(8, 16), hasPicture: true, setAtMs: 7, sinceMs: 8 }
  const own = { ...said, hasPicture: false, displayName: 'Alice Bell' }
  await messages.commit([
    { table: 'profiles', put: { key: 'bob', said: { ...said, displayName: 'Robert' }, told: {} } },
    { table: 'profiles', put: { key: 'alice', said: own } },
    { table: 'pictures', put: { key: 'bob', picture: filled(9, 50) } },
    ...history.map((put) => ({ table: 'history', put }) as const),
    { table: 'news', put: unreadRowOf(history[2] ?? text(3)) },
    {
      table: 'contacts',
      put: { ...pin, addresses: { x: { address: 'y', untilMs: 1 } }, toldUntilMs: 9 },
    },
    { table: 'conversations', put: { ...pair, groups: ['cd'], requestTexts: 3 } },
    {
      table: 'conversations',
      put: { ...group, standing: 'open', successor: 'ef', groups: ['ab'], requestTexts: 0 },
    },
    { table: 'states', put: { key: 'cd', state: filled(77, 50) } },
  ])
  return { owner, device, history, pin, pair, group, registration }
}
