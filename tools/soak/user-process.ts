/** A process of the soak test's users. After it was killed, it can be opened again with the same data directories. */
import { UserProcess } from '../people/user-process.js'
import type { SoakCalls } from './people-process.js'
import type { UserConfig } from './user-process-requests.js'

export class SoakProcess extends UserProcess<SoakCalls> {
  readonly homes: readonly UserConfig[]

  constructor(homes: readonly UserConfig[]) {
    super(new URL('people-process.js', import.meta.url))
    this.homes = homes
  }

  /** Starts the process, and resolves when all its users are connected and have registered their names. */
  async open(): Promise<void> {
    await this.start()
    await this.call('open', this.homes)
  }

  async close(): Promise<void> {
    await this.call('close').catch(() => undefined)
    await this.kill()
  }
}
