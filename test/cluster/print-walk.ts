/** Runs the example of docs/protocol/deciding.md through the rules and prints the result. */
import process from 'node:process'
import { walk } from './walk.js'

process.stdout.write(`${walk().text}\n`)
