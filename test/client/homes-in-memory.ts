/** Data directories of users at one real node on the in-memory mixnet. Commands run in this process. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { createCheapHome } from '../support/cheap-home.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { type Homes, passphrase, type Run } from './homes-on-network.js'
import { rookeryInProcess } from './rookery-in-process.js'

export interface MemoryHomes extends Pick<Homes, 'folder' | 'env' | 'of' | 'join'> {
  /** Returns a function that runs commands in a data directory with the given text on stdin. */
  piping(home: string, stdin: string): Run
  /** Returns a function that runs commands in a data directory while the mixnet is unreachable. */
  offline(home: string): Run
}

export async function homesInMemory(t: Test): Promise<MemoryHomes> {
  const folder = t.testdir()
  const passphraseFile = join(folder, 'passphrase')
  writeFileSync(passphraseFile, `${passphrase}\n`, { mode: 0o600 })
  const { ways, settings } = await startMemoryFederation(t)
  const env = {
    ROOKERY_PASSPHRASE_FILE: passphraseFile,
    ROOKERY_TIMEOUT: '120',
    ROOKERY_RECEIPT_DELAY: '1',
  }
  const runner =
    (home: string, extras: Parameters<typeof rookeryInProcess>[2]): Run =>
    (...words) =>
      rookeryInProcess([...words, '--home', join(folder, home)], env, extras)
  const of = (home: string) => runner(home, { ways })
  return {
    folder,
    env,
    of,
    piping: (home, stdin) => runner(home, { ways, stdin }),
    offline: (home) => runner(home, {}),
    async join(home) {
      await createCheapHome(join(folder, home), passphrase, settings)
      return of(home)
    },
  }
}
