import { readFileSync } from 'node:fs'

/** The program's version, read from its package.json. */
export const programVersion: string = JSON.parse(
  readFileSync(new URL('../../package.json', import.meta.url), 'utf8'),
).version
