import type { Rookery } from '../../client/library/index.js'

/**
 * Waits for the next message, marks it as done and returns it.
 * @param notes Whether system messages are included.
 */
export async function nextMessage(rookery: Rookery, notes = false) {
  for await (const message of rookery.messages({ notes })) {
    await message.done()
    return message
  }
  throw new Error('It was closed.')
}
