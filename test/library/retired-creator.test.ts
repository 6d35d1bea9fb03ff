/** Programs keep using the key of a group after its creator has retired her name. */
import t from 'tap'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'

t.test('a group keeps its key after its creator has retired', async (t) => {
  const federation = await startMemoryFederation(t)
  const [alice, bob] = [await federation.register('alice'), await federation.register('bob')]
  const carol = await federation.register('carol')
  const { key } = await alice.groups.create('Walks', ['bob'])
  await bob.login()
  await until(async () => (await bob.groups.list()).length === 1, 'the invitation')
  await bob.groups.accept(key)
  await alice.client?.retire('alice')

  const next = await bob.groups.invite(key, ['carol'])
  t.equal(next.key, key)
  t.strictSame(next.members, ['carol'])
  t.equal((await bob.groups.send(key, 'It goes on')).conversation, next.key)
  await carol.login()
  const texts = async () => (await carol.history(next.key)).map(({ text }) => text)
  await until(
    async () => (await texts().catch((): string[] => [])).includes('It goes on'),
    'the message',
  )
})
