import t from 'tap'
import {
  type UndeliveredReason,
  undeliveredReasonOf,
  undeliveredReasons,
} from '../../../client/messaging/mail/undelivered-reasons.js'
import { german } from '../../../client/web/page/i18n/german.js'

t.test('the page can translate every reason for an undelivered message', async (t) => {
  for (const code of Object.keys(undeliveredReasons) as UndeliveredReason[]) {
    const sentence = undeliveredReasons[code]('bob')
    t.equal(undeliveredReasonOf(sentence, 'bob'), code)
    t.not(german.undelivered[code]('bob'), sentence)
  }
  t.equal(undeliveredReasonOf('The node said no.', 'bob'), undefined)
  t.equal(undeliveredReasonOf(undeliveredReasons.away('bob'), 'ann'), undefined)
})
