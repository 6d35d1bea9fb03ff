/** What a node can conclude: an observer who finds nothing must have been able to find something. */
import t from 'tap'
import { conclude, type Fact, pairOf } from '../../tools/observe/joins.js'

const login = (tag: string, own: string): Fact => ({ marks: [`tag ${tag}`, `device ${own}`], own })
const asks = (tag: string, ...asked: string[]): Fact => ({ marks: [`tag ${tag}`], asked })
const named = (facts: readonly Fact[]) => [...conclude(facts).named].sort()

t.test('who asks where he logs in names his contact', async (t) => {
  const { named, crowdedMarks } = conclude([login('1', 'ann'), asks('1', 'ann'), asks('1', 'ben')])
  t.strictSame([...named], [pairOf('ben', 'ann')])
  t.strictSame(crowdedMarks, ['tag 1'])
})

t.test('a tag for each name says nothing', async (t) => {
  const facts = [login('1', 'ann'), asks('2', 'ben'), asks('3', 'carl'), login('4', 'ben')]
  const { named, nameless, crowdedMarks } = conclude(facts)
  t.strictSame([[...named], [...nameless], crowdedMarks], [[], [], []])
})

t.test('whoever asks for two names without a name shows that they belong together', async (t) => {
  const { named, nameless } = conclude([asks('1', 'ben'), asks('1', 'carl'), login('2', 'ann')])
  t.strictSame([[...named], [...nameless]], [[], ['ben carl']])
})

t.test('people are known again by a device, a message, a name, and a group', async (t) => {
  const ofMessage = (tag: string, asked: string): Fact => ({
    ...asks(tag, asked),
    marks: [`tag ${tag}`, 'message 5'],
  })
  t.strictSame(named([login('1', 'ann'), ofMessage('1', 'ann'), ofMessage('2', 'ben')]), [
    'ann ben',
  ])
  const newDevice = { ...login('2', 'ann'), marks: ['tag 2', 'device 9'] }
  t.strictSame(named([login('1', 'ann'), newDevice, asks('2', 'ben')]), ['ann ben'], 'two devices')
  const inGroup = (tag: string, own: string): Fact => ({ ...login(tag, own), group: '7' })
  t.strictSame(named([inGroup('1', 'ann'), inGroup('2', 'ben'), login('3', 'carl')]), ['ann ben'])
})

t.test('what comes without a sender belongs to nobody', async (t) => {
  const letter = (id: string, to: string): Fact => ({ marks: [`message ${id}`], asked: [to] })
  const facts = [login('1', 'ann'), letter('1', 'ben'), letter('2', 'carl'), { marks: [] }]
  t.strictSame(named(facts), [])
})
