/** Writes client/rpc/server/answer-schemas.ts. Run it when `rookery serve` answers something else than before. */
import { writeFileSync } from 'node:fs'
import { makeAnswerSchemas, schemasFile } from './answer-schemas.js'

writeFileSync(schemasFile, makeAnswerSchemas())
