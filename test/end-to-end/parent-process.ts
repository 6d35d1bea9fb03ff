/** Starts a mixnet and a node in the given folder, prints their process ids, and keeps running. */
import { join } from 'node:path'
import process from 'node:process'
import { startProgramUntilReady } from '../../tools/cluster/child-program.js'
import { startLocalNode } from '../../tools/cluster/local-node.js'

const folder = process.argv[2] ?? ''
const mixnet = await startProgramUntilReady({
  program: 'rookery-cluster',
  args: ['mixnet', '--json', '--api-port', '0', '--data', join(folder, 'mixnet')],
  logFile: join(folder, 'mixnet.log'),
})
const node = await startLocalNode({
  dataDirectory: join(folder, 'node'),
  apiUrl: String(mixnet.ready.apiUrl),
  logFile: join(folder, 'node.log'),
})
process.stdout.write(`${JSON.stringify([mixnet.pid, node.child.pid])}\n`)
setInterval(() => {}, 60_000)
