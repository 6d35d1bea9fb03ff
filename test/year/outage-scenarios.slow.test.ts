/** Scenarios of `npm run year` in which people or nodes are away. */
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
])
