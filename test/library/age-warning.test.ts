/** Tests the warning that the creator of a poll gets if their own name is below the poll's minimum age. */
import t from 'tap'
import { ageWarningFor } from '../../client/library/polls/age-warning.js'
import { matches } from '../support/matches.js'

const nowMs = Date.parse('2027-01-20T15:00Z')
const firstTooNewMs = Date.parse('2027-01-13T00:00Z')

t.test(
  'warns unless the name has reached the minimum age when the first day of the poll begins',
  async (t) => {
    t.equal(ageWarningFor({ sequence: 0, issuedAtMs: firstTooNewMs - 1 }, 7, nowMs), undefined)
    matches(t, ageWarningFor({ sequence: 0, issuedAtMs: firstTooNewMs }, 7, nowMs), {
      code: 'too-young',
      lastDayMs: Date.parse('2027-01-12'),
      sentence: /on 2027-01-12 or earlier can vote, and yours is newer/,
    })
  },
)

t.test('warns that the age is unknown if the registration was updated recently', async (t) => {
  matches(t, ageWarningFor({ sequence: 1, issuedAtMs: nowMs }, 7, nowMs), {
    code: 'maybe-too-young',
    sentence: /yours may be newer/,
  })
})

t.test('does not warn if the poll has no minimum age', async (t) => {
  t.equal(ageWarningFor({ sequence: 0, issuedAtMs: nowMs }, 0, nowMs), undefined)
})
