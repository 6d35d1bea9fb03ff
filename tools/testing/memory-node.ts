/**
 * A real node in this process, on an in-memory mixnet. Its files are in memory too, if the system has a folder for
 * that.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { createLoggers } from '../../node/loggers.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { defaultSettings, type NodeSettings } from '../../node/settings.js'
import { type NodeOptions, type RunningNode, startNode } from '../../node/start-node.js'

export interface MemoryNode {
  readonly node: RunningNode
  /** Stops the node and removes its files. */
  close(): Promise<void>
}

/** Settings with rate limits and quotas so high that they never apply. A test node has no abusers to keep out. */
export const unlimitedSettings: NodeSettings = {
  ...defaultSettings,
  requestsPerMinute: 60_000_000,
  requestBurst: 1_000_000,
  nodeRequestsPerSecond: 1_000_000,
  nodeRequestBurst: 1_000_000,
  mailboxes: {
    ...defaultSettings.mailboxes,
    recipientMessagesPerSecond: 1_000_000,
    recipientMessageBurst: 1_000_000,
    messagesPerName: 1_000_000,
    bytesPerName: 2 ** 31,
  },
}

/** Linux's in-memory folder. Its content is lost when the machine shuts down. */
const memoryFolder = '/dev/shm'

/** Starts a single-node federation that requires no proof of work for names. */
export async function startMemoryNode(
  openCarrier: NodeOptions['openCarrier'],
): Promise<MemoryNode> {
  const parentFolder = existsSync(memoryFolder) ? memoryFolder : tmpdir()
  const dataDirectory = mkdtempSync(join(parentFolder, 'rookery-'))
  const remove = () => rmSync(dataDirectory, { recursive: true, force: true })
  process.once('exit', remove)
  const cleanUp = () => {
    process.off('exit', remove)
    remove()
  }
  try {
    foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
    const node = await startNode({
      dataDirectory,
      settings: unlimitedSettings,
      loggers: createLoggers('silent', process.stderr),
      clock: Date.now,
      openCarrier,
    })
    return { node, close: () => node.close().finally(cleanUp) }
  } catch (error) {
    cleanUp()
    throw error
  }
}
