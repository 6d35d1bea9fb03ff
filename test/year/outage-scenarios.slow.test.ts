/** Scenarios of `npm run year` in which users or nodes are offline. */
import t from 'tap'
import { testScenarios } from './year-program.js'

testScenarios(t, [
  'fork',
  'sender-away',
  'node-away',
  'newcomer',
  'stale',
  'order-gone',
  'missed-change',
  'old-welcome',
])
testScenarios(
  t,
  ['restored', 'direct-commit', 'moved-by-other-device', 'stranded-welcome'],
  ['sqlite'],
)
