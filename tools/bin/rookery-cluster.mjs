#!/usr/bin/env node
import { startProgram } from '../start-program.mjs'

await startProgram('tools/cluster/main.js')
