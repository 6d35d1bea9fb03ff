/** The delivery states as the commands and the terminal chat print them. */
import t from 'tap'
import type { Delivery } from '../../client/library/index.js'
import { deliveryFieldsOf } from '../../client/messaging/conversations/delivery-states.js'
import {
  formatDeliveryPerRecipient,
  formatDeliveryState,
  formatStatusRemarks,
} from '../../client/tui/text/format-messages.js'

const confirmed = { state: 'delivered' } as const
const fetched = { state: 'delivered', reason: 'A node says so.' } as const
const expired = { state: 'expired', reason: 'Away.' } as const
const uncertain = { ...expired, isConfirmed: false }
const shown = (stored: Record<string, Delivery>) => formatDeliveryState(deliveryFieldsOf(stored))

t.test('only a receipt is printed as delivered', async (t) => {
  t.equal(shown({ bob: confirmed }), 'delivered')
  t.equal(shown({ bob: fetched }), 'fetched')
  t.equal(shown({ bob: confirmed, eve: confirmed }), 'delivered')
  t.equal(shown({ bob: confirmed, eve: fetched }), 'fetched, delivered to 1 of 2')
  t.equal(shown({ bob: { state: 'stored' }, eve: fetched }), 'stored, delivered to 0 of 2')
  const fromOlderServer = { state: 'delivered', deliveries: { bob: fetched } } as const
  t.equal(formatDeliveryState(fromOlderServer), 'fetched')
})

t.test('a message that may have arrived is not printed as expired', async (t) => {
  t.equal(shown({ bob: uncertain }), 'not confirmed')
  t.equal(shown({ bob: expired }), 'expired: Away.')
  t.equal(shown({ bob: uncertain, eve: expired }), 'expired, delivered to 0 of 2: Away.')
})

t.test('the line of each recipient uses the same words', async (t) => {
  const { deliveries } = deliveryFieldsOf({ a: confirmed, b: fetched, c: uncertain, d: expired })
  t.strictSame(formatDeliveryPerRecipient(deliveries), [
    'a: delivered',
    'b: fetched',
    'c: not confirmed',
    'd: expired (Away.)',
  ])
})

t.test('a message that lacks an edit says so', async (t) => {
  t.equal(formatStatusRemarks({ isEditMissing: true }), 'an edit did not arrive')
  t.equal(
    formatStatusRemarks({ edited: {}, isEditMissing: true }),
    'edited, an edit did not arrive',
  )
})
