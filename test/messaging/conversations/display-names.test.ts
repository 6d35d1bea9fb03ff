import t from 'tap'
import {
  displayNameFault,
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
