#!/usr/bin/env -S node --no-parallel-scavenge --min-semi-space-size=16 --max-semi-space-size=16 --heap-growing-percent=30
import { exitOnOutputError } from './cli/output-errors.js'
/** The executable rookery-node, which runs cli/program.ts. */
import { processTerminal } from './cli/process-terminal.js'
import { runCommandLine } from './cli/program.js'

exitOnOutputError('rookery-node')
process.exitCode = await runCommandLine(process.argv.slice(2), processTerminal)
