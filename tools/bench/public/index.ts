/**
 * Benchmarks what users get on the public network: clients with their public defaults, on a mixnet with the same delay
 * and loss. Each figure is compared with the release f24a687.
 */
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { installRelease } from '../../release/installed-release.js'
import type { Row } from '../measure.js'
import { createTemporaryFolder } from '../temporary-folder.js'
import { benchCapacity } from './capacity.js'
import { benchCommand } from './command.js'
import { measureCurrentAndRelease } from './comparison.js'
import { benchContacts } from './contacts.js'
import { conversationRows, measureConversation } from './conversation.js'
import { startMixnetAndNodes } from './network.js'
import { benchTrafficModes } from './traffic.js'

export const publicParts = ['traffic', 'conversation', 'command', 'contacts', 'capacity'] as const
type Part = (typeof publicParts)[number]

export async function benchOnPublicLikeMixnet({
  part: chosen = publicParts,
}: {
  readonly part?: readonly string[] | undefined
}): Promise<Row[]> {
  const current = {
    name: 'current',
    folder: fileURLToPath(new URL('../../../..', import.meta.url)),
  }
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
      ...(conversation && shouldRun('capacity') ? await benchCapacity(setting, conversation) : []),
    ]
  } finally {
    await network.close()
    folder.remove()
  }
}
