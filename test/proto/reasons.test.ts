import { readFileSync } from 'node:fs'
import t from 'tap'
import { ClientError, reasonOf } from '../../client/core/errors.js'
import { RefusedError } from '../../proto/errors.js'
import { reasonFromEnglishText } from '../../proto/legacy/english-reasons.js'
import { describeReason, reasonTemplates } from '../../proto/reasons.js'
import { repositoryFile } from '../support/vectors.js'

// Stored rows and older nodes have these texts. Add a line for a new reason, and never change one.
const released = readFileSync(repositoryFile('test/fixtures/released-reasons.txt'), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => ({
    code: line.slice(0, line.indexOf(' ')),
    text: line.slice(line.indexOf(' ') + 1),
  }))

t.test('every released text keeps its code and its wording', async (t) => {
  t.strictSame(released.map(({ code }) => code).sort(), Object.keys(reasonTemplates).sort())
  for (const { code, text } of released) {
    const reason = reasonFromEnglishText(text)
    t.equal(reason?.code, code)
    t.equal(reason && describeReason(reason), text)
  }
})

t.test('a parameter may contain any characters', async (t) => {
  const reason = { code: 'still-group-member', title: "$& {title}\n(it's)" } as const
  const text = "You are a member of the group '$& {title}\n(it's)'. Leave it first."
  t.equal(describeReason(reason), text)
  t.strictSame(reasonFromEnglishText(text), reason)
})

t.test('a text that only resembles a reason has no code', async (t) => {
  t.equal(reasonFromEnglishText('You are not in this group. Or are you?'), undefined)
  t.equal(reasonFromEnglishText('Sorry. You are not in this group.'), undefined)
  t.equal(reasonFromEnglishText('You are not in this group!'), undefined)
  t.equal(
    reasonFromEnglishText("Confirmed by the home node of 'ann', not yet by 'bob'."),
    undefined,
  )
})

t.test('an error carries its reason beside its code and its English message', async (t) => {
  // The message is shortened, so the title cannot come from parsing it.
  const reason = { code: 'still-group-member', title: 'x'.repeat(3_000) } as const
  const error = new ClientError('invalid-input', reason)
  t.equal(error.code, 'invalid-input')
  t.match(error.message, /^You are a member of the group 'x+…x+'\. Leave it first\.$/)
  t.strictSame(reasonOf(error), reason)
  t.notMatch(JSON.stringify(error), /reason/)
})

t.test('the reason of an error that was made from a text is recovered', async (t) => {
  const text = "'bob' is not registered."
  const reason = { code: 'name-not-registered', name: 'bob' }
  t.strictSame(new ClientError('unknown-name', text).translatable, reason)
  t.strictSame(reasonOf(new RefusedError('unknown-name', text)), reason)
  t.equal(reasonOf(new ClientError('refused', 'The shelf is full.')), undefined)
  t.equal(reasonOf(undefined), undefined)
})

t.test('the text of a delivery is parsed only if no code was stored', async (t) => {
  const older = { state: 'failed', reason: "'bob' is not registered." }
  t.strictSame(reasonOf(older), { code: 'name-not-registered', name: 'bob' })
  t.strictSame(reasonOf({ ...older, translatable: { code: 'own-leave' } }), { code: 'own-leave' })
  t.equal(reasonOf({ state: 'stored' }), undefined)
})
