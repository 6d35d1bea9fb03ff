import type { Rookery } from '../../client/library/index.js'

/**
 * Waits for the next message, and marks it as dealt with.
 * @param notes whether system messages count
 */
export async function heardBy(rookery: Rookery, notes = false) {
  for await (const message of rookery.messages({ notes })) {
    await message.done()
    return message
  }
  throw new Error('It was closed.')
}
