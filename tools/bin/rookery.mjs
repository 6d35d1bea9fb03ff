#!/usr/bin/env node
import { startProgram } from '../start-program.mjs'

await startProgram('client/cli/main.js')
