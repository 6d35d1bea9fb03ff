/** Passes the node's current invite to the web server through a file, so that the web server needs no access to the node. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataPaths } from '../../node/keys/data-directory.js'
import { writeDurably } from '../../node/keys/durable-file.js'
import { askOperatorJson } from '../../node/operator/client.js'
import type { ServerFolders } from './settings.js'

/** Returns the invite that was published last, if any. */
export function readPublishedInvite(folders: ServerFolders): string | undefined {
  const file = inviteFileOf(folders)
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined
}

/**
 * Publishes the running node's invite if it has changed. While the node is stopped, the last invite stays: it may list
 * other members.
 * @returns Whether a new invite was published.
 * @throws OperatorError if the node is still starting or does not answer, or a system error
 */
export async function publishInvite(folders: ServerFolders): Promise<boolean> {
  const answer = await askOperatorJson(dataPaths(folders.data).operatorSocket, 'invite')
  const invite = answer?.invite
  if (typeof invite !== 'string' || invite === readPublishedInvite(folders)) return false
  writeDurably(inviteFileOf(folders), invite, { replace: true, mode: 0o644 })
  return true
}

function inviteFileOf({ published }: ServerFolders): string {
  return join(published, 'invite')
}
