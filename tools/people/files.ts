/** File transfers for a simulated user, set up as in the chat page: small pictures are downloaded automatically. */
import { contextOf } from '../../client/core/connect.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { FileTransfers } from '../../client/messaging/files/file-transfers.js'
import { createRecipientDirectory } from '../../client/messaging/mail/recipient-directory.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import { type ConnectedUser, ownDeviceKeyFor, timeoutMs } from './person.js'

/**
 * Opens the user's file transfers, and resumes those that an earlier run left unfinished. The caller must close the
 * result before the messenger.
 */
export async function openFileTransfers(
  { name, home, client }: ConnectedUser,
  messenger: Messenger,
): Promise<FileTransfers> {
  const context = contextOf(client)
  const { clock, random } = context
  const recipients = createRecipientDirectory(context)
  const files = await FileTransfers.open({
    name,
    messenger,
    memory: await home.messages(name, await ownDeviceKeyFor(home, client, name)),
    context,
    clock,
    random,
    fetchesPictures: true,
    async homesOf(owner, { signal }) {
      const found = await recipients.find(owner, deadlineIn(clock, timeoutMs, signal))
      return found.homeNodes
    },
  })
  files.resumeUploads()
  return files
}
