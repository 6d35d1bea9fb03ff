/**
 * A variant of rookery-node for testing what a node learns. `watched-node FILE ARGUMENTS…` records everything that it
 * receives in FILE.
 */

import { exitOnOutputError } from '../../node/cli/output-errors.js'
import { processTerminal } from '../../node/cli/process-terminal.js'
import { runCommandLine } from '../../node/cli/program.js'
import { createRecordingWriter, withRecording } from './recording.js'

exitOnOutputError('watched-node')
const [file = '', ...args] = process.argv.slice(2)
process.exitCode = await runCommandLine(args, processTerminal, (options) =>
  withRecording(options, createRecordingWriter(file)),
)
