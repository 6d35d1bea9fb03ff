/** Damages, empties and removes every file of a node, and runs the command that the node's message gives. */

import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import t from 'tap'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import type { DataPaths } from '../../node/keys/data-directory.js'
import { mishaps, zeroPage } from '../support/damage.js'
import { containing, matches } from '../support/matches.js'
import { prepareSoleMember, runIn } from './support/damaged-node.js'
import { register } from './support/operators.js'
import { runInProcess } from './support/program.js'

/** The node gives a `command`, goes on with a `warning`, or has lost `nothing`. */
type Reaction = 'command' | 'warning' | 'nothing'
type Reactions = readonly [damaged: Reaction, empty: Reaction, missing: Reaction]
const backedUp: Reactions = ['command', 'command', 'command']
const derived: Reactions = ['warning', 'warning', 'nothing']
const stateless: Reactions = ['nothing', 'nothing', 'nothing']

const files: Readonly<Record<string, Reactions>> = {
  'node.key': backedUp,
  'voting-0.key': backedUp,
  'voting-1.key': ['command', 'command', 'nothing'],
  'nymchat.key': backedUp,
  'push.key': ['command', 'command', 'warning'],
  'names.sqlite': backedUp,
  'messages.sqlite': backedUp,
  'invitations.sqlite': backedUp,
  'polls.sqlite': backedUp,
  'orders.sqlite': backedUp,
  'shelf.sqlite': ['command', 'warning', 'warning'],
  'rings.sqlite': ['command', 'warning', 'warning'],
  'approvals.json': ['command', 'command', 'warning'],
  'nym-nodes.json': backedUp,
  'mixnet-addresses.json': backedUp,
  'mixnet-identity': backedUp,
  mirror: ['nothing', 'nothing', 'command'],
  'mixnet-address': derived,
  'member-addresses.json': derived,
  'files.json': derived,
  'last-backup.json': derived,
  'last-vote.json': derived,
  lock: stateless,
  'operator.sock': stateless,
}

const { original, address, backup, start, copy } = await prepareSoleMember(t)

/** Returns the error with which the node refuses to start, or else its warnings. */
async function messageAtStart(paths: DataPaths): Promise<string> {
  const node = await start(paths).catch((error: Error) => error)
  if (node instanceof Error) return node.message
  try {
    return node.status().warnings.join('\n')
  } catch (error) {
    return `Status failed: ${error}`
  } finally {
    await node.close().catch((error: Error) => assert.match(error.message, /rookery-node repair/))
  }
}

t.test('the table has every file', async (t) => {
  const { directory, votingKey: _, ...named } = original
  const onDisk = readdirSync(directory).filter((name) => !/-(wal|shm)$/.test(name))
  const all = new Set([...onDisk, ...Object.values(named).map((path) => basename(path))])
  t.strictSame([...all].sort(), Object.keys(files).sort())
})

for (const [file, reactions] of Object.entries(files)) {
  const cases = Object.entries(mishaps).map(([state, harm], i) => ({
    state,
    harm,
    reaction: reactions[i],
  }))
  if (file.endsWith('.sqlite'))
    cases.push({ state: 'damaged', harm: zeroPage, reaction: 'command' })
  for (const { state, harm, reaction } of cases) {
    t.test(`${file}: ${harm.name}`, async (t) => {
      const paths = copy()
      const path = join(paths.directory, file)
      harm(path)
      const message = await messageAtStart(paths)
      if (reaction === 'nothing') t.equal(message, '')
      else matches(t, message.replace(' was ', ' is '), containing(`${path} is ${state}`))
      const command = /rookery-node (repair \S+ --data \S+( --backup FILE)?)/.exec(message)?.[1]
      t.equal(command !== undefined, reaction === 'command')
      if (command !== undefined)
        matches(t, await runInProcess(command.replace(/FILE$/, backup).split(' ')), { code: 0 })
      const node = await start(paths)
      t.teardown(() => node.close())
      matches(t, node.status(), { warnings: [], names: 20, mixnetAddress: address })
      t.strictSame(
        [await register(node, 'name7'), await register(node, 'fresh')],
        ['taken', 'certified'],
      )
    })
  }
}

t.test('without a backup, the node goes on without all but its names and keys', async (t) => {
  const paths = copy()
  for (const [file, reactions] of Object.entries(files)) {
    if (reactions !== backedUp || /^(node|voting|names)/.test(file)) continue
    matches(t, await runIn(paths, 'repair', file), { code: 1, stderr: /No damage was found/ })
    mishaps.damaged?.(join(paths.directory, file))
    matches(t, await runIn(paths, 'repair', file), {
      code: 0,
      stderr: /goes on without.*\nThe old file is in/,
    })
  }
  t.equal(await messageAtStart(paths), '')
  matches(t, await runIn(paths, 'repair', 'node.key'), { code: 1, stderr: /--backup/ })
  for (const wrong of ['notes.txt', original.store])
    matches(t, await runIn(paths, 'repair', wrong), { code: 2, stderr: /not a file of this node/ })
})

t.test('a node that has lost its tickets and voucher numbers issues none again', async (t) => {
  const paths = copy()
  for (const path of [paths.polls, paths.invitations]) mishaps.missing?.(path)
  await messageAtStart(paths)
  for (const path of [paths.polls, paths.invitations]) {
    const database = openSqlite(path)
    t.equal(database.prepare('SELECT key FROM settings').pluck().get(), 'first_day')
    database.close()
  }
})
