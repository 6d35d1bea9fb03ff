/** Tests whom the contact picker offers, and how it searches. */
import t from 'tap'
import { knownPeople, matchesPerson, withoutSearchFor } from '../../client/web/page/known-people.js'

t.test('offers the people of accepted chats once, unless they are blocked', async (t) => {
  const people = knownPeople(
    [
      { key: '01', kind: 'group', standing: 'open', members: ['bob', 'eve', 'zoe'] },
      { key: '@zoe', kind: 'pair', standing: 'open', members: ['zoe'] },
      { key: '@silent', kind: 'pair', standing: 'open', members: [] },
      { key: '@b0b', kind: 'pair', standing: 'request', members: ['b0b'] },
      { key: '02', kind: 'group', standing: 'request', members: ['z0e'] },
    ],
    new Map([['eve', { isBlocked: true }]]),
  )
  t.strictSame(people, ['zoe', 'silent', 'bob'])
})

t.test('finds a person by either name, and removes the search from the typed names', async (t) => {
  const names = 'Jörg Bell jb7'
  t.strictSame(
    ['JORG b', '@jb', '', 'carol'].map((query) => matchesPerson(names, query)),
    [true, true, true, false],
  )
  t.strictSame(withoutSearchFor(names, ['carol', 'jorg', 'be']), ['carol'])
  t.strictSame(withoutSearchFor(names, ['carol']), ['carol'])
})
