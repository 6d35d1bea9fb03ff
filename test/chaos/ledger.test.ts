/** Tests the ledger of the chaos tool, which detects names and messages that are lost, changed or duplicated. */
import t from 'tap'
import { ChaosLedger, type DecidedRegistration } from '../../tools/chaos/ledger.js'
import { matches } from '../support/matches.js'

const zoe: DecidedRegistration = { name: 'zoe', sequence: 0, id: 'aa' }
const retired: DecidedRegistration = { name: 'zoe', sequence: 1, id: 'bb' }
const hello = { from: 'ann', to: 'bob', text: 'hello' }

t.test('reports nothing if all names and messages are present', (t) => {
  const ledger = new ChaosLedger()
  for (const one of [zoe, retired, zoe]) ledger.recordDecided(one)
  ledger.recordSent(hello)
  t.equal(ledger.underway, 1)
  ledger.recordReceived(hello)
  t.equal(ledger.underway, 0)
  const stores = new Map([
    ['node-1', [zoe, retired]],
    ['node-2', [retired, zoe, { ...zoe, name: 'later' }]],
  ])
  t.strictSame(ledger.checkNamesAndDeliveries(stores), { passed: 5, faults: [] })
  t.end()
})

t.test('reports each kind of loss', (t) => {
  const table: readonly [
    string,
    (ledger: ChaosLedger) => void,
    readonly DecidedRegistration[],
    RegExp,
  ][] = [
    ['a name', () => {}, [], /^node-1 has lost a name: zoe, change 0\.$/],
    ['another owner', () => {}, [{ ...zoe, id: 'cc' }], /has lost a name/],
    ['two owners', (one) => one.recordDecided({ ...zoe, id: 'cc' }), [zoe], /^Two owners: zoe/],
    ['a text', (one) => one.recordSent(hello), [zoe], /^bob got 'hello' of ann 0 times\.$/],
    [
      'a text that came twice',
      (one) => {
        one.recordSent(hello)
        one.recordReceived(hello)
        one.recordReceived(hello)
      },
      [zoe],
      /2 times/,
    ],
  ]
  for (const [what, happens, store, fault] of table) {
    const ledger = new ChaosLedger()
    ledger.recordDecided(zoe)
    happens(ledger)
    const { faults } = ledger.checkNamesAndDeliveries(new Map([['node-1', store]]))
    t.equal(faults.length, 1, what)
    matches(t, faults[0], fault)
  }
  t.end()
})
