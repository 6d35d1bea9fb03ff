/** Chooses the directory for a run's temporary files, in memory if the system offers that. */
import { accessSync, constants, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'

const inMemory = '/dev/shm'
/** The free space that /dev/shm must have. Containers often give it only 64 MiB. */
const bytesMin = 2 ** 30

/**
 * Returns the directory for temporary files, preferably a RAM disk. Each messenger syncs every step to disk. Fifty real
 * users would have fifty disks, but here they would share one, and the run would measure little else. Writes of a
 * killed process survive in either place.
 */
export function ramDiskOrTempDirectory(): string {
  if (process.env.TMPDIR !== undefined) return tmpdir()
  try {
    accessSync(inMemory, constants.W_OK)
    const { bavail, bsize } = statfsSync(inMemory)
    return bavail * bsize >= bytesMin ? inMemory : tmpdir()
  } catch {
    return tmpdir()
  }
}
