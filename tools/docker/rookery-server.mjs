#!/usr/bin/env node
// The Dockerfile puts this file into tools/bin of the image. The npm package does not offer the program.
import { startProgram } from '../start-program.mjs'

await startProgram('tools/server/main.js')
