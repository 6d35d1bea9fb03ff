/** Saving a file on a disk without hard links, such as a memory card with FAT. */
import { promises, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import t from 'tap'
import { saveFile } from '../../client/library/chats/save-file.js'
import type { Message } from '../../client/messaging/events.js'
import { temporaryDirectory } from '../node/support/directory.js'

t.test('an existing file is not overwritten', async (t) => {
  const { link } = promises
  let refusals = 0
  promises.link = async () => {
    refusals += 1
    throw Object.assign(new Error('This disk has no hard links.'), { code: 'EPERM' })
  }
  syncBuiltinESMExports()
  t.teardown(() => {
    promises.link = link
    syncBuiltinESMExports()
  })

  const folder = temporaryDirectory(t)
  const existing = join(folder, 'notes.txt')
  writeFileSync(existing, 'mine')
  const file = { name: 'notes.txt', type: 'text/plain', size: 6 } as Message['file']
  const rookery = {
    async *fileOf() {
      yield new TextEncoder().encode('theirs')
    },
  }
  const save = (to: string) => saveFile(rookery, { key: 'message', file }, to)
  t.equal(await save(folder), join(folder, 'notes (2).txt'))
  await t.rejects(save(existing), { code: 'invalid-input' })
  const contents = readdirSync(folder).map((name) => [
    name,
    readFileSync(join(folder, name), 'utf8'),
  ])
  t.strictSame(Object.fromEntries(contents), { 'notes.txt': 'mine', 'notes (2).txt': 'theirs' })
  t.ok(refusals > 0, 'the disk was asked for a link')
})
