/** Writes test/vectors/proto.json, records.json, polls.json and checkpoints.json. Run it only after an intentional change of the protocol. */
import { writeFileSync } from 'node:fs'
import { repositoryFile } from '../support/vectors.js'
import { makeCheckpointVectors } from './checkpoint-vectors.js'
import { makePollVectors } from './poll-vectors.js'
import { makeRecordVectors } from './record-vectors.js'
import { makeVectors } from './vectors.js'

const files = {
  proto: makeVectors(),
  records: makeRecordVectors(),
  polls: makePollVectors(),
  checkpoints: makeCheckpointVectors(),
}
for (const [name, vectors] of Object.entries(files)) {
  writeFileSync(
    repositoryFile(`test/vectors/${name}.json`),
    `${JSON.stringify(vectors, undefined, 1)}\n`,
  )
}
