/** Tests where a receiver looks for a file that the named node lacks. */
import t from 'tap'
import { FileNodes, type FileTransfersDeps } from '../../../client/messaging/files/file-nodes.js'

t.test("a receiver asks the home nodes of the group's creator and of the sender", async (t) => {
  const keys = (...nodes: number[]) => nodes.map((node) => Uint8Array.of(node))
  const homes: Record<string, Uint8Array[]> = { eve: keys(1, 2), ann: keys(2, 3), bob: keys(4) }
  const nodes = new FileNodes({
    name: 'bob',
    messenger: { conversation: () => ({ creator: 'eve', members: ['eve', 'ann'] }) },
    homesOf: async (name: string) => homes[name],
  } as unknown as FileTransfersDeps)
  const fallbackIn = (conversation: string) =>
    nodes.fallbackNodesForFile({ conversation, sender: 'ann' }, new AbortController().signal)
  t.strictSame(await fallbackIn('walks'), keys(1, 2, 3))
  t.strictSame(await fallbackIn('@ann'), keys(4))
})
