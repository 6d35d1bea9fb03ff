/** Tests what the page shows about a message: the delivery state of its latest version, and its reactions. */

import t from 'tap'
import type { Message } from '../../client/library/index.js'
import { formatDeliveryState } from '../../client/tui/text/format-messages.js'
import {
  hasUploadFailed,
  iconStateOf,
  overallDeliveryText,
  shownTextDeliveryProgress,
} from '../../client/web/page/views/message-state.js'
import { groupReactionsByEmoji } from '../../client/web/page/views/reactions.js'
import { matches } from '../support/matches.js'

const message = { conversation: '@bob', state: 'delivered', deliveries: {} } as unknown as Message

t.test('an edit does not count as delivered because the original was', async (t) => {
  t.equal(shownTextDeliveryProgress(message, undefined).state, 'delivered')
  const edited = { atMs: 1, earlier: [], state: 'sent', deliveries: {} } as const
  t.equal(shownTextDeliveryProgress({ ...message, edited }, undefined).state, 'sent')
  const edit = { number: 1, conversation: '@bob', key: 'a', text: 'b' }
  t.equal(shownTextDeliveryProgress({ ...message, edited }, edit).state, 'waiting')
  const failed = shownTextDeliveryProgress(message, { ...edit, problem: new Error('No room') })
  matches(t, failed, { state: 'failed', deliveries: { '@bob': { reason: 'No room' } } })
})

t.test('a picture does not count as delivered because its caption was', async (t) => {
  const waiting = shownTextDeliveryProgress({ ...message, upload: { state: 'waiting' } }, undefined)
  t.equal(waiting.state, 'waiting')
  const upload = { state: 'failed', reason: 'Stopped.' } as const
  matches(t, shownTextDeliveryProgress({ ...message, upload }, undefined), {
    state: 'failed',
    deliveries: { '@bob': { reason: 'Stopped.' } },
  })
  t.ok(hasUploadFailed({ ...message, upload }))
  t.notOk(hasUploadFailed({ ...message, upload, state: 'expired' }), 'the words come first')
})

t.test('reactions keep their order when users add or withdraw theirs', async (t) => {
  const bob = { name: 'bob', emoji: '👍' }
  const carol = { name: 'carol', emoji: '❤️' }
  const ours = { name: 'dora', emoji: '👍' }
  t.strictSame(groupReactionsByEmoji([bob, carol, ours], 'dora'), [
    { emoji: '❤️', names: ['carol'], isOurs: false },
    { emoji: '👍', names: ['dora', 'bob'], isOurs: true },
  ])
  t.strictSame(
    groupReactionsByEmoji([bob, carol], 'dora').map(({ emoji }) => emoji),
    ['❤️', '👍'],
  )
})

t.test('a message is shown as delivered only for a receipt', async (t) => {
  const confirmed = { state: 'delivered', isConfirmed: true } as const
  const fetched = { state: 'delivered', isConfirmed: false } as const
  const shown = (deliveries: NonNullable<Message['deliveries']>) =>
    [iconStateOf, overallDeliveryText].map((show) => show({ state: 'delivered', deliveries }))
  t.strictSame(shown({ bob: confirmed }), ['delivered', 'Delivered'])
  t.strictSame(shown({ bob: fetched }), ['stored', 'Fetched, not confirmed yet'])
  t.strictSame(shown({ bob: confirmed, carol: fetched }), [
    'stored',
    'Fetched, not confirmed yet. Delivered to 1 of 2',
  ])
})

t.test('a message without recipients is not shown as delivered', async (t) => {
  t.equal(overallDeliveryText(message), 'No recipients')
  t.not(iconStateOf(message), 'delivered')
  t.equal(formatDeliveryState(message), 'no recipients')
})
