/** Tests open polls, which are ordinary text messages that older clients display unchanged. */
import t from 'tap'
import { isSingleEmoji } from '../../client/messaging/content/emoji.js'
import {
  openPollText,
  openPollVotes,
  readOpenPoll,
} from '../../client/messaging/conversations/open-poll.js'

t.test('formats a poll as text and parses it back', async (t) => {
  const text = openPollText(' Where\n to? ', ['Lake', 'Wood'])
  t.equal(text, '📊 Where to?\n1️⃣ Lake\n2️⃣ Wood')
  const poll = readOpenPoll(text)
  t.strictSame(poll, {
    question: 'Where to?',
    choices: [
      { emoji: '1️⃣', text: 'Lake' },
      { emoji: '2️⃣', text: 'Wood' },
    ],
  })
  t.strictSame(readOpenPoll(`${text.replaceAll('\ufe0f', '')}\n`), poll, 'of other keyboards')
  const ten = Array.from({ length: 10 }, (_, i) => `choice ${i}`)
  const long = readOpenPoll(openPollText('Which?', ten))
  t.strictSame(
    long?.choices.map((one) => one.text),
    ten,
  )
  t.ok(
    long?.choices.every(({ emoji }) => isSingleEmoji(emoji)),
    'anybody can react with them',
  )
})

t.test('derives the votes from reactions', async (t) => {
  const poll = readOpenPoll(openPollText('Where?', ['Lake', 'Wood']))
  if (poll === undefined) throw new Error('It is one.')
  const reactions = [
    { name: 'ann', emoji: '1️⃣' },
    { name: 'bob', emoji: '1\u20e3' },
    { name: 'cat', emoji: '🎉' },
  ]
  t.strictSame(openPollVotes(poll, reactions), [['ann', 'bob'], []])
  t.strictSame(openPollVotes(poll), [[], []])
})

t.test('does not parse other texts as polls', async (t) => {
  for (const text of [
    '',
    '📊',
    '📊 Sales went up',
    '📊 Sales\n1️⃣ up',
    '📊 \n1️⃣ a\n2️⃣ b',
    '📊 Where?\n1️⃣ a\n3️⃣ b',
    '📊 Where?\n1️⃣ a\n2️⃣ a',
    '📊 Where?\n1️⃣ a\n2️⃣ b\nthe rest',
    'Where?\n1️⃣ a\n2️⃣ b',
  ]) {
    t.equal(readOpenPoll(text), undefined, text)
  }
  const many = Array.from({ length: 11 }, (_, i) => `${i}`)
  for (const choices of [
    [],
    ['one'],
    ['one', ' '],
    ['one', ' one'],
    many,
    ['one', 'x'.repeat(101)],
  ]) {
    t.throws(() => openPollText('Where?', choices), { code: 'invalid-input' })
  }
  t.throws(() => openPollText(' ', ['a', 'b']), { code: 'invalid-input' })
})
