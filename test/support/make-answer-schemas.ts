/** Writes client/rpc/server/answer-schemas.ts. Run it when a result type of `rookery serve` changes. */
import { writeFileSync } from 'node:fs'
import { makeAnswerSchemas, schemasFile } from './answer-schemas.js'

writeFileSync(schemasFile, makeAnswerSchemas())
