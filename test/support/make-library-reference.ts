/** Writes docs/library-reference.md. Run it, after a build, when the library's exports or their comments change. */
import { writeFileSync } from 'node:fs'
import { makeLibraryReference, referenceFile } from './library-reference.js'

writeFileSync(referenceFile, makeLibraryReference())
