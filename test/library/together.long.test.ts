/** Tests `openTogether`, which provides in-memory users for quick tests of programs. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import type { Rookery } from '../../client/library/rookery.js'
import { openTogether } from '../../tools/testing/index.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'

async function heardBy(rookery: Rookery) {
  for await (const message of rookery.messages()) {
    await message.done()
    return message
  }
  throw new Error('It was closed.')
}

t.test('the example in the manual runs', (t) => {
  const manual = readFileSync(repositoryFile('docs/library.md'), 'utf8')
  const example = /```js\n(import \{ openTogether[\s\S]*?)```/.exec(manual)?.[1] ?? ''
  const words = ['--input-type=module', '--eval', example]
  const root = fileURLToPath(repositoryFile('.'))
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd: root, encoding: 'utf8' })
  t.strictSame([stdout, stderr], ['hello\n', ''])
  t.end()
})

t.test(
  'users exchange messages and form groups, and each call is isolated from the others',
  async (t) => {
    const [here, there] = await Promise.all([
      openTogether(['alice', 'bob', 'carol']),
      openTogether(['alice']),
    ])
    const { alice, bob, carol } = here
    await alice.send('bob', 'tea?')
    const asked = await heardBy(bob)
    matches(t, await asked.reply('gladly'), { state: 'stored' })
    matches(t, await heardBy(alice), { text: 'gladly', sender: 'bob' })
    const group = await alice.groups.create('Tea', ['bob', 'carol'])
    await alice.groups.send(group.key, 'at four')
    matches(t, await heardBy(carol), { text: 'at four', group: { title: 'Tea' } })
    matches(t, await there.alice.lookup('bob'), { status: 'absent' })
    await there[Symbol.asyncDispose]()
    await alice.close()
    await bob.close()
    matches(t, await carol.lookup('alice'), { status: 'held' }, 'the node stays for the last one')
    await here[Symbol.asyncDispose]()
    await t.rejects(carol.lookup('alice'), { code: 'closed' })
  },
)

t.test('rejects invalid lists of names', async (t) => {
  await t.rejects(openTogether([]), { code: 'invalid-input' })
  await t.rejects(openTogether(['ann', 'Ann']), { code: 'invalid-input' })
  await t.rejects(openTogether('ann' as never), { code: 'invalid-input', message: /'names'/ })
  await t.rejects(openTogether(['ann', 'no name']), { code: 'invalid-name' })
})
