/** Prepares the data directory of a federation's only member, with every kind of file and a backup. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createMemoryNetwork } from '../../../client/mixnet/memory-carrier.js'
import { writeAddresses } from '../../../node/addresses/saved-addresses.js'
import { createBackupFile } from '../../../node/backup/make-backup.js'
import { withBackupRecord } from '../../../node/damage/records.js'
import { invitationSchema } from '../../../node/invitations/database.js'
import { type DataPaths, dataPaths } from '../../../node/keys/data-directory.js'
import { foundSingleMemberFederation } from '../../../node/membership/new-data-directory.js'
import { writeNymNodeLists } from '../../../node/nym-api/nym-node-lists-file.js'
import { openOrderStore } from '../../../node/orders/order-store.js'
import { pollSchema } from '../../../node/polls/database.js'
import { openPushKey } from '../../../node/push/push-key.js'
import { openLazyDatabase } from '../../../node/store/lazy-database.js'
import { type CleanUp, temporaryDirectory } from './directory.js'
import { startTestNode, type TestNodeOptions } from './node.js'
import { register } from './operators.js'
import { runInProcess } from './program.js'

export const runIn = ({ directory }: DataPaths, ...args: readonly string[]) =>
  runInProcess([...args, '--data', directory])

export function backUp(paths: DataPaths, file: string, passphrase?: Uint8Array) {
  const attempt = { paths, nowMs: Date.now(), signal: new AbortController().signal }
  return withBackupRecord(attempt, () =>
    createBackupFile({ ...attempt, file, passphrase, replace: true, onProgress() {}, costLog2: 4 }),
  )
}

/** The node has the names `name0` to `name19`. Tests work on copies of its directory. */
export async function prepareSoleMember(t: CleanUp) {
  const root = temporaryDirectory(t)
  const original = dataPaths(join(root, 'original'))
  const network = createMemoryNetwork()
  // Closing a damaged database can fail.
  const ignoringDamage: CleanUp = {
    teardown: (close) => t.teardown(() => Promise.resolve(close()).catch(String)),
  }
  const start = ({ directory }: DataPaths, options: TestNodeOptions = {}) =>
    startTestNode(ignoringDamage, {
      dataDirectory: directory,
      clock: Date.now,
      openCarrier: (events, identity) => network.open(events, identity),
      ...options,
    })
  foundSingleMemberFederation({
    dataDirectory: original.directory,
    admissionBits: 0,
    quarantineMs: 0,
  })
  const node = await start(original)
  for (let i = 0; i < 20; i++) await register(node, `name${i}`)
  const { address } = node
  openLazyDatabase(original.invitations, invitationSchema).close()
  openLazyDatabase(original.polls, pollSchema).close()
  const orders = openOrderStore(original.orders)
  orders.replaceNotices([])
  orders.close()
  openPushKey(original)
  writeNymNodeLists(original.nymNodes, [])
  writeAddresses(original, { current: { identity: 'mixnet-identity', address }, former: [] })
  writeFileSync(original.approvals, '{"approvals":[]}')
  writeFileSync(original.memberAddresses, '{}')
  writeFileSync(original.mirror, 'This member began as a mirror.')
  const backup = join(root, 'backup')
  await backUp(original, backup)
  await node.close()
  let copies = 0
  const newPaths = () => dataPaths(join(root, `copy${copies++}`))
  function copy(from = original): DataPaths {
    const paths = newPaths()
    mkdirSync(paths.directory, { mode: 0o700 })
    cpSync(from.directory, paths.directory, {
      recursive: true,
      filter: (path) => path !== from.operatorSocket,
    })
    return paths
  }
  return { original, address, backup, start, copy, newPaths }
}
