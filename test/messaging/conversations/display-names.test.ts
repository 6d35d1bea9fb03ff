import t from 'tap'
import {
  displayNameFault,
  findDisplayNameProblem,
  findLookAlike,
  lookAlikeKeysOf,
  normalizeDisplayName,
} from '../../../client/messaging/contacts/display-names.js'

t.test('accepts display names in many scripts', async (t) => {
  for (const name of [
    'Anna Bell',
    'Dr. Søren O’Neill, Jr.',
    'Jean-Luc',
    'Анна Белова',
    'Ελένη',
    '李明',
    'محمد علی\u200cزاده',
    'श्री राम',
    'นภา',
    'Łukasz Żak',
    'Anna 2',
    'alice',
  ]) {
    t.equal(displayNameFault(normalizeDisplayName(name), 'alice'), undefined, name)
  }
})

t.test('gives a typed name the spelling that released clients show', async (t) => {
  for (const [typed, saved] of [
    ['കുമാര്\u200d', 'കുമാ\u0d7c'],
    ['രാജന്\u200d പിള്ള', 'രാജ\u0d7b പിള്ള'],
    ['শরত্\u200d', 'শর\u09ce'],
    ['علی\u200c', 'علی'],
    ['\u202aAnna Bell\u202c', 'Anna Bell'],
    ['\u2068דנה\u2069\u200f', 'דנה'],
    ['\ufeffAn\u00adna \u200b Bell', 'Anna Bell'],
    ['葛\u{e0100}城', '葛城'],
    ['O´Neill O‘Hara', 'O’Neill O’Hara'],
    ['Jean\u2011Luc', 'Jean-Luc'],
    ['ジョン・スミス', 'ジョン スミス'],
    // Released clients send a joiner inside a word, so that spelling must stay valid.
    ['വര്\u200dമ്മ', 'വര്\u200dമ്മ'],
  ] as const) {
    t.equal(normalizeDisplayName(typed), saved, saved)
    t.equal(displayNameFault(saved, 'alice'), undefined, saved)
  }
})

t.test('says what is wrong with a refused name', async (t) => {
  for (const [typed, problem] of [
    ['007', { kind: 'no-letter' }],
    ['DJ Ωmega', { kind: 'alphabets', word: 'Ωmega' }],
    ['Anna 🔒', { kind: 'character', character: '🔒' }],
    ['X'.repeat(41), { kind: 'long' }],
    [`\u202a${'X'.repeat(40)}\u202c`, undefined],
    ['Z\u0351\u0351\u0351\u0351algo', { kind: 'marks' }],
    ['an\u200bna', { kind: 'registered' }],
  ] as const) {
    t.strictSame(findDisplayNameProblem(typed, 'alice'), problem, typed)
  }
})

t.test('rejects display names that could deceive', async (t) => {
  const odd = {
    characters: [
      '',
      ' Anna',
      'Anna  Bell',
      'Anna\u200b',
      'An\u200dna',
      'Anna\u202eBell',
      'Anna\u3164',
      'Anna ✓',
      'Anna 🔒',
      '@anna',
      '12 34',
      'x'.repeat(41),
      'Z\u0351\u0351\u0351\u0351algo',
      'Аnna',
      '𝐀𝐧𝐧𝐚',
      'Anna\nBell',
      'anna_bell',
    ],
    registered: ['anna', 'anna.bell', 'b0b', 'сора', 'ánna'],
  }
  for (const [fault, names] of Object.entries(odd)) {
    for (const name of names) t.equal(displayNameFault(name, 'alice'), fault, JSON.stringify(name))
  }
})

t.test('detects look-alike names across scripts', async (t) => {
  const isAlike = (one: string, other: string) =>
    lookAlikeKeysOf(one).some((look) => lookAlikeKeysOf(other).includes(look))
  for (const [one, other] of [
    ['Anna Bell', 'anna.bell'],
    ['Ánna Bell', 'annabe11'],
    ['АННА', 'anna'.replace('nn', 'hh')],
    ['ВОВ', 'bob'],
    ['Воb', 'bob'],
    ['Lisa', '1isa'],
    ['വര്\u200dമ്മ', 'വ\u0d7cമ്മ'],
    ['李明', '李明'],
  ] as const) {
    t.ok(isAlike(one, other), `${one} and ${other}`)
  }
  for (const [one, other] of [
    ['Anna', 'hanna'],
    ['Anna Bell', 'anna'],
    ['李明', '李月'],
  ] as const) {
    t.notOk(isAlike(one, other), `${one} and ${other}`)
  }
})

t.test('allows emoji, unless they suggest verification or disguise another name', async (t) => {
  for (const name of ['Anna 🌻', '❤️Anna', 'Anna 👩🏽‍💻', 'Anna 🏳️‍🌈🇩🇪', 'alice 🌻'])
    t.equal(displayNameFault(name, 'alice'), undefined, name)
  for (const name of [
    'Anna ✔️',
    'Anna ☑',
    'Anna 🛡️',
    'Anna 🔑',
    'Anna 🌻\u200d✅',
    'Anna 🗸',
    'B⭕b',
    '🅱️ob',
    '🌻',
    'Anna 🌻\u200d',
  ])
    t.equal(displayNameFault(name, 'alice'), 'characters', name)
  t.equal(displayNameFault('bob 🌻', 'alice'), 'registered')
  t.equal(findLookAlike(['bob'], 'B🌻ob ❤️'), 'bob')
})
