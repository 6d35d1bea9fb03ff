/** A preload that writes the exit code of a process to `exit-<pid>` in `EXIT_FOLDER`. A killed process writes nothing. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { isMainThread } from 'node:worker_threads'

const path = join(process.env.EXIT_FOLDER ?? '', `exit-${process.pid}`)
if (isMainThread) process.once('exit', (code) => writeFileSync(path, `${code}`))
