/**
 * Benchmarks what users get on the public network: clients with their public defaults, on a mixnet with the same delay
 * and loss. Most figures are compared with a release.
 */

import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { installRelease } from '../../release/installed-release.js'
import type { Row } from '../measure.js'
import { createTemporaryFolder } from '../temporary-folder.js'
import { benchCapacity } from './capacity.js'
import { benchCommand } from './command.js'
import { measureCurrentAndRelease } from './comparison.js'
import { benchConnection } from './connection/index.js'
import { benchContacts } from './contacts.js'
import { conversationRows, measureConversation } from './conversation.js'
import { benchGroups } from './groups/index.js'
import { startMixnetAndNodes } from './network.js'
import { benchSlowPage } from './slow-page.js'
import { benchTrafficModes } from './traffic.js'

/** These parts share one federation. */
const federationParts = [
  'traffic',
  'conversation',
  'command',
  'contacts',
  'page',
  'capacity',
] as const
export const publicParts = [...federationParts, 'connection', 'groups'] as const
type Part = (typeof federationParts)[number]

const current = { name: 'current', folder: fileURLToPath(new URL('../../../..', import.meta.url)) }

export async function benchOnPublicLikeMixnet({
  part: chosen = publicParts,
}: {
  readonly part?: readonly string[] | undefined
}): Promise<Row[]> {
  const rows = federationParts.some((part) => chosen.includes(part))
    ? await benchFederation(chosen)
    : []
  for (const [part, bench] of Object.entries({
    connection: benchConnection,
    groups: benchGroups,
  })) {
    if (!chosen.includes(part)) continue
    process.stderr.write(`  ${part} …\n`)
    rows.push(...(await bench(current)))
  }
  return rows
}

async function benchFederation(chosen: readonly string[]): Promise<Row[]> {
  const release = { name: 'f24a687', folder: await installRelease('f24a687') }
  const folder = createTemporaryFolder()
  const network = await startMixnetAndNodes(folder.path)
  const setting = { network, current, release }
  const startedMs = performance.now()
  const shouldRun = (part: Part): boolean => {
    // The capacity is derived from the cost of a message, so it needs the conversation part too.
    const isRun = chosen.includes(part) || (part === 'conversation' && chosen.includes('capacity'))
    if (isRun)
      process.stderr.write(
        `  ${part}, after ${Math.round((performance.now() - startedMs) / 1_000)} s …\n`,
      )
    return isRun
  }
  try {
    const traffic = shouldRun('traffic') ? await benchTrafficModes(setting) : undefined
    const conversation = shouldRun('conversation')
      ? await measureCurrentAndRelease(setting, measureConversation)
      : undefined
    return [
      ...(conversation ? conversationRows(conversation) : []),
      ...(shouldRun('command') ? await benchCommand(setting) : []),
      ...(shouldRun('contacts') ? await benchContacts(setting) : []),
      ...((await traffic?.rows) ?? []),
      ...(shouldRun('page') ? await benchSlowPage(network) : []),
      ...(conversation && shouldRun('capacity') ? await benchCapacity(setting, conversation) : []),
    ]
  } finally {
    await network.close()
    folder.remove()
  }
}
