#!/usr/bin/env -S node --no-parallel-scavenge --min-semi-space-size=16 --max-semi-space-size=16 --heap-growing-percent=30
import { startProgram } from '../start-program.mjs'

await startProgram('node/main.js')
