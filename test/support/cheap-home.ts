/**
 * Data directories for tests that are not about the cost of scrypt. At the default cost, each unlock takes half a
 * second.
 */
import type { ScryptCost } from '../../client/store/cipher.js'
import { openHome } from '../../client/store/home.js'

export const scryptCost: ScryptCost = { costLog2: 4, blockSize: 8, parallelism: 1 }

/** Creates a data directory that is cheap to unlock, whichever program opens it later. */
export async function createCheapHome(
  folder: string,
  passphrase: string,
  settings: Readonly<Record<string, string>> = {},
): Promise<void> {
  const home = openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost })
  try {
    home.saveSettings(settings)
    // A data directory stores the cost when it is first unlocked, not when it is created.
    await home.keys.unlock()
  } finally {
    home.close()
  }
}
