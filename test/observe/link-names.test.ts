/** Tests which names a node can link. An observer that finds nothing is only convincing if it can find real links. */
import t from 'tap'
import {
  inferContactPairs,
  type ObservedUserAction,
  sortedNamePair,
} from '../../tools/observe/link-names.js'

const login = (tag: string, own: string): ObservedUserAction => ({
  marks: [`tag ${tag}`, `device ${own}`],
  own,
})
const asks = (tag: string, ...asked: string[]): ObservedUserAction => ({
  marks: [`tag ${tag}`],
  asked,
})
const named = (facts: readonly ObservedUserAction[]) => [...inferContactPairs(facts).named].sort()

t.test('a lookup under the sender tag of a login reveals a contact', async (t) => {
  const { named, crowdedMarks } = inferContactPairs([
    login('1', 'ann'),
    asks('1', 'ann'),
    asks('1', 'ben'),
  ])
  t.strictSame([...named], [sortedNamePair('ben', 'ann')])
  t.strictSame(crowdedMarks, ['tag 1'])
})

t.test('a separate sender tag for each name reveals nothing', async (t) => {
  const facts = [login('1', 'ann'), asks('2', 'ben'), asks('3', 'carl'), login('4', 'ben')]
  const { named, nameless, crowdedMarks } = inferContactPairs(facts)
  t.strictSame([[...named], [...nameless], crowdedMarks], [[], [], []])
})

t.test('two lookups under one anonymous sender tag link the two names', async (t) => {
  const { named, nameless } = inferContactPairs([
    asks('1', 'ben'),
    asks('1', 'carl'),
    login('2', 'ann'),
  ])
  t.strictSame([[...named], [...nameless]], [[], ['ben carl']])
})

t.test('users are recognised by a device, a message, a name or a group', async (t) => {
  const ofMessage = (tag: string, asked: string): ObservedUserAction => ({
    ...asks(tag, asked),
    marks: [`tag ${tag}`, 'message 5'],
  })
  t.strictSame(named([login('1', 'ann'), ofMessage('1', 'ann'), ofMessage('2', 'ben')]), [
    'ann ben',
  ])
  const newDevice = { ...login('2', 'ann'), marks: ['tag 2', 'device 9'] }
  t.strictSame(named([login('1', 'ann'), newDevice, asks('2', 'ben')]), ['ann ben'], 'two devices')
  const inGroup = (tag: string, own: string): ObservedUserAction => ({
    ...login(tag, own),
    group: '7',
  })
  t.strictSame(named([inGroup('1', 'ann'), inGroup('2', 'ben'), login('3', 'carl')]), ['ann ben'])
})

t.test('requests without a sender tag are not linked to any user', async (t) => {
  const letter = (id: string, to: string): ObservedUserAction => ({
    marks: [`message ${id}`],
    asked: [to],
  })
  const facts = [login('1', 'ann'), letter('1', 'ben'), letter('2', 'carl'), { marks: [] }]
  t.strictSame(named(facts), [])
})
