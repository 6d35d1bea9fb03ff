/** Runs clients with their default settings on a mixnet with the public network's delay and loss. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { type IncomingMessage, openRookery, type Rookery } from '../../client/library/index.js'
import type { ClusterOverview } from '../../tools/cluster/cluster.js'
import { clusterPaths } from '../../tools/cluster/cluster-plan.js'
import { askCluster } from '../../tools/cluster/control-client.js'
import type { LocalnetCounters } from '../../tools/localnet/index.js'
import { clusterUp } from '../support/attached-cluster.js'
import { runProgram } from '../support/run-program.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { repositoryFile } from '../support/vectors.js'

const program = 'dist/tools/cluster/main.js'
const folder = mkdtempSync(join(tmpdir(), 'rookery-public-'))
t.teardown(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
const data = join(folder, 'c')
const connectionsFile = join(folder, 'connections')
// Child processes and worker threads inherit these.
process.env.ROOKERY_TEST_CONNECTIONS = connectionsFile
process.env.NODE_OPTIONS = `--import=${repositoryFile('dist/test/support/record-connections.js').href}`
/** A timeout that only ends a broken test. */
const timeoutMs = 300_000

async function gatewaysOf({ mixnet }: ClusterOverview) {
  const { nodes } = (await (await fetch(mixnet.countersUrl)).json()) as LocalnetCounters
  return {
    opened: nodes.reduce((sum, { traffic }) => sum + (traffic?.connections ?? 0), 0),
    open: nodes.reduce((sum, { clients }) => sum + (clients?.connected ?? 0), 0),
  }
}

async function receive(
  rookery: Rookery,
  fits: (message: IncomingMessage) => boolean,
): Promise<IncomingMessage> {
  for await (const message of rookery.messages({ signal: AbortSignal.timeout(timeoutMs) })) {
    if (fits(message)) return message
  }
  throw new Error('The message has not arrived.')
}

t.test(
  'two users exchange messages through one gateway connection each, and only on loopback',
  async (t) => {
    await clusterUp(t, fileURLToPath(repositoryFile(program)), [
      '--like-public',
      '--nodes',
      '1',
      '--data',
      data,
    ])
    const cluster = (await askCluster(clusterPaths(data), { ask: 'status' })) as ClusterOverview
    const { kind, apiUrls: apiUrl } = cluster.mixnet
    t.equal(kind, 'nym')
    const page = await (await fetch(new URL('configuration.json', cluster.web))).json()
    t.strictSame((page as { mixnet: unknown }).mixnet, { kind, apiUrl }, 'the page gets the same')

    const open = async () => {
      const rookery = await openRookery({
        memory: true,
        invite: cluster.invite,
        mixnet: { kind: 'nym', apiUrl },
        timeoutMs,
      })
      t.teardown(() => rookery.close())
      return rookery
    }
    const [ann, bob] = await Promise.all([open(), open()])
    const { opened } = await gatewaysOf(cluster)
    await Promise.all([ann.register('ann'), bob.register('bob')])

    const [question] = await Promise.all([
      receive(bob, () => true),
      ann.send('bob', 'Are you there?'),
    ])
    t.equal(question.text, 'Are you there?')
    const [answer] = await Promise.all([receive(ann, () => true), bob.send('ann', 'Yes.')])
    t.equal(answer.text, 'Yes.')
    const picture = smallJpeg()
    const [{ key }] = await Promise.all([
      receive(bob, ({ file }) => file !== undefined),
      ann.sendFile('bob', picture, { name: 'lake.jpg', keepDetails: true }),
    ])
    const parts: Uint8Array[] = []
    for await (const part of bob.fileOf(key)) parts.push(part)
    t.strictSame(Buffer.concat(parts), Buffer.from(picture))
    t.strictSame(
      await gatewaysOf(cluster),
      { opened, open: 3 },
      'the node and each user have kept one connection',
    )

    const connections = readFileSync(connectionsFile, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { pid: number; host: string })
    t.strictSame([...new Set(connections.map(({ host }) => host))], ['127.0.0.1'])
    for (const pid of [process.pid, cluster.mixnet.pid, cluster.nodes[0]?.pid]) {
      t.ok(
        connections.some((one) => one.pid === pid),
        'the record covers users, mixnet and node',
      )
    }
  },
)

t.test('--like-public rejects a custom mix delay', async (t) => {
  const { code, stderr } = await runProgram(program, [
    'up',
    '--like-public',
    '--mean-delay-ms',
    '0',
    '--data',
    data,
  ])
  t.equal(code, 2)
  t.match(stderr, /--mean-delay-ms does not work with --like-public/)
})
