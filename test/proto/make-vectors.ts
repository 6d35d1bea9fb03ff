/** Writes test/vectors/proto.json and polls.json. Run it only after an intentional change of the protocol. */
import { writeFileSync } from 'node:fs'
import { repositoryFile } from '../support/vectors.js'
import { makePollVectors } from './poll-vectors.js'
import { makeVectors } from './vectors.js'

for (const [name, vectors] of Object.entries({ proto: makeVectors(), polls: makePollVectors() })) {
  writeFileSync(
    repositoryFile(`test/vectors/${name}.json`),
    `${JSON.stringify(vectors, undefined, 1)}\n`,
  )
}
