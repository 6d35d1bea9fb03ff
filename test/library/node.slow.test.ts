/** Tests a discovery node that is embedded in a program. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { openRookery } from '../../client/library/index.js'
import { openNode } from '../../node/library.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { temporaryFolder } from '../client/local-federation.js'
import { matches } from '../support/matches.js'

t.test(
  'creates its data directory, serves requests and keeps its state across a restart',
  async (t) => {
    const folder = temporaryFolder('rookery-node-')
    const localnet = await startLocalnet({ dataDirectory: join(folder.path, 'mixnet') })
    t.teardown(async () => {
      await localnet.close()
      folder.remove()
    })
    const mixnet = { kind: 'local', apiUrl: localnet.apiUrl } as const
    const options = { data: join(folder.path, 'node'), mixnet, passphrase: 'horse' }
    const lines: string[] = []
    const first = await openNode({
      ...options,
      founding: { admissionBits: 1 },
      onLog: (line) => lines.push(JSON.parse(line).msg),
    })
    matches(t, first.status(), { role: 'alone', state: 'serving' })
    t.ok(lines.includes('serving'))
    const alice = await openRookery({ memory: true, invite: first.invite, mixnet })
    matches(t, await alice.register('alice'), { homes: [{ state: 'live' }] })
    await alice.close()
    const { invite } = first
    await first.close()
    await t.rejects(openNode({ ...options, passphrase: 'cow' }), /passphrase/)
    const second = await openNode(options)
    t.equal(second.invite, invite)
    t.equal(second.status().names, 1)
    await second[Symbol.asyncDispose]()
  },
)

t.test('rejects invalid options before it creates a directory', async (t) => {
  const folder = t.testdir()
  const data = join(folder, 'node')
  await t.rejects(openNode({ data, mixnet: { kind: 'local' } as never }), { code: 'configuration' })
  await t.rejects(openNode({ data, listen: ['nowhere'] }), { name: 'MultiaddrError' })
  await t.rejects(openNode({ data: join(data, 'x'.repeat(200)) }), { message: /shorter path/ })
  t.strictSame(readdirSync(folder), [])
})
