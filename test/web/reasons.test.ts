/** The page translates the library's errors and reasons by their codes. */
import t from 'tap'
import { ClientError, describeReason, reasonOf } from '../../client/library/browser.js'
import { english, type Translations } from '../../client/web/page/i18n/english.js'
import { german } from '../../client/web/page/i18n/german.js'

function translate(source: unknown, { reasons }: Translations): string | undefined {
  const reason = reasonOf(source)
  return reason && describeReason(reason, reasons)
}

t.test('the parameters of an error appear in its translation', async (t) => {
  const error = new ClientError('invalid-input', {
    code: 'file-too-large',
    megabytes: '31.5',
    limit: '25',
  })
  t.equal(translate(error, german), 'Diese Datei ist zu groß: 31.5 MB, erlaubt sind 25 MB.')
  t.equal(translate(error, english), 'This file is too large: 31.5 MB, the limit is 25 MB.')
})

t.test('a stored reason and a refusal of a node are translated', async (t) => {
  const stored = "'ann.b' was offline too long to receive it."
  t.equal(translate(stored, german), 'ann.b war zu lange offline, um sie zu empfangen.')
  t.equal(translate(stored, english), 'ann.b was offline too long to receive it.')
  const refused = new ClientError('not-invited', 'This node is not a member.')
  t.match(translate(refused, german), /^Du kannst gerade niemanden einladen\./)
  t.match(translate(refused, english), /^You cannot invite anyone right now\./)
})

t.test('an untranslated refusal gets a German introduction and its English reason', async (t) => {
  t.equal(
    german.otherProblem('refused', 'The shelf is full.'),
    'Das wurde abgelehnt. Der Grund auf Englisch: The shelf is full.',
  )
  t.equal(german.otherProblem('', 'Die Seite ist nicht sicher.'), 'Die Seite ist nicht sicher.')
  t.equal(english.otherProblem('refused', 'The shelf is full.'), 'The shelf is full.')
})
