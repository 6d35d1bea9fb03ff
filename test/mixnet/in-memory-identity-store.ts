import type { IdentityStore } from '../../client/mixnet/transport.js'

export interface InMemoryIdentityStore extends IdentityStore {
  content: Uint8Array | undefined
  saves: number
}

/** Creates an in-memory identity store, for tests that need no file. */
export function createInMemoryIdentityStore(content?: Uint8Array): InMemoryIdentityStore {
  return {
    content,
    saves: 0,
    async load() {
      return this.content
    },
    async save(identity) {
      this.content = identity
      this.saves += 1
    },
  }
}
