/** Scenarios of `npm run year` about strangers and their messages. */
import t from 'tap'
import { testScenarios } from './year-program.js'

testScenarios(t, ['held', 'two-devices', 'blocked', 'new-device', 'left'])
