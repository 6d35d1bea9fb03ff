/** A program that has installed the package can follow the manual's advice about the parts below the library. */
import { readFileSync } from 'node:fs'
import t from 'tap'
import type { Client } from '../../client/core/connect.js'
import { rig } from '../client/rig.js'
import { createCheapHome } from '../support/cheap-home.js'
import { exampleOf } from '../support/manual.js'
import { repositoryFile } from '../support/vectors.js'

const read = (path: string) => readFileSync(repositoryFile(path), 'utf8')

t.test('each module and folder that the manual recommends is exported', async (t) => {
  const exported = Object.keys(JSON.parse(read('package.json')).exports)
  const named = read('docs/library.md').match(/\bclient\/[\w/-]+(\.[jt]s)?/g) ?? []
  // A path that ends in .ts is a source file to read.
  const paths = new Set(named.filter((path) => !path.endsWith('.ts')))
  t.ok(paths.has('client/store/home.js'))
  for (const path of paths)
    t.ok(
      exported.some((one) => one.startsWith(`./dist/${path}`)),
      path,
    )
})

t.test('the store has the exports of 0.2.0', async (t) => {
  const store = await import('rookery/dist/client/store/home.js')
  for (const name of ['defaultHome', 'hasHome', 'openHome', 'makeHomeWhole', 'expectNoHome']) {
    t.type(store[name], 'function', name)
  }
})

t.test("the manual's example keeps a name's key between two runs", async (t) => {
  const example = exampleOf('docs/library.md', 'openHome(').replace(/'(rookery\/.*)'/g, (_, path) =>
    JSON.stringify(import.meta.resolve(path)),
  )
  const { withStoredClient } = await import(`data:text/javascript,${encodeURIComponent(example)}`)
  const { HomeError } = await import('rookery/dist/client/store/errors.js')
  const { network, federation, node } = await rig(t)
  const options = {
    folder: `${t.testdir()}/home`,
    passphrase: 'correct horse',
    invite: { federationId: federation.id, addresses: [node.address] },
    open: network.open.bind(network),
  }
  await createCheapHome(options.folder, options.passphrase)
  await withStoredClient(options, (client: Client) => client.register('alice'))
  const retire = (client: Client) => client.retire('alice')
  await t.rejects(withStoredClient({ ...options, passphrase: 'wrong' }, retire), HomeError)
  await withStoredClient(options, retire)
  t.equal(node.names.get('alice')?.registration.action, 'retire')
})
